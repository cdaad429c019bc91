package kubernetes

import (
	"slices"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestAServiceThatIsYoungerThanTheLogHoldsNoGPUsInIt(t *testing.T) {
	const before, after = "2026-03-01T00:00", "2026-03-22T00:00"
	pods := []file.ServicePod{{Job: "notebook", Since: after}, {Job: "ray", Since: before}, {Job: "ray", Since: after}, {Job: "undated"}}
	for last, want := range map[time.Time][]string{
		time.Date(2026, 3, 15, 0, 0, 0, 0, time.UTC): {"ray", "ray", "undated"},
		{}: {"notebook", "ray", "ray", "undated"},
	} {
		if got := lists.Map(withoutLater(pods, last), func(p file.ServicePod) string { return p.Job }); !slices.Equal(got, want) {
			t.Errorf("with a log until %v, the pods are those of %q, want %q", last, got, want)
		}
	}
}
