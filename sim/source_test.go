package sim

import (
	"testing"

	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/workloads"
)

func TestARecordedWaitIsFoundInASourceAsInASlice(t *testing.T) {
	for _, lastWait := range []workloads.Delay{0, 1} {
		jobs := &joblist.List{}
		jobs.Append(&workloads.Job{ID: "first"})
		jobs.Append(&workloads.Job{ID: "last", RecordedWait: lastWait})
		c := &Config{Source: jobs}

		inSource, inSlice := c.HasRecordedWaits(), c.Expanded().HasRecordedWaits()
		if want := lastWait != 0; inSource != want || inSlice != want {
			t.Errorf("HasRecordedWaits = %v in a source and %v in a slice, want %v", inSource, inSlice, want)
		}
	}
}
