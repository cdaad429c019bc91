package demand

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/workloads"
)

func TestTheQueueIsTheTeamOnlyIfNoJobHasATenant(t *testing.T) {
	pooled, listed, owned := &workloads.Job{Queue: "default", RecordedQueue: "llm"}, &workloads.Job{Queue: "speech"}, &workloads.Job{Queue: "q", Tenant: "ann"}
	for want, jobs := range map[string][]*workloads.Job{"llm,speech": {pooled, listed}, ",,ann": {pooled, listed, owned}} {
		if got := strings.Join(lists.Map(jobs, TeamRule(slices.Values(jobs))), ","); got != want {
			t.Errorf("teams = %q, want %q", got, want)
		}
	}
}
