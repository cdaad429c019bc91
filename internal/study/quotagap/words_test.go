package quotagap

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/study/record"
)

func TestACohortNamedAllIsNoLimitOnAllJobs(t *testing.T) {
	for kind, isOnAllJobs := range map[Kind]bool{OfQueue: true, OfCohort: false} {
		gpus := Raised{Place: Place{Kind: kind, Resource: GPU}, To: 8000}
		action := RaiseAction(&Gap{Raises: []Raise{{Name: record.AllJobs, Amounts: []Raised{gpus}}}})
		if strings.Contains(action, ownerOfQuota(record.AllJobs)) != isOnAllJobs {
			t.Errorf("kind %d: action = %q", kind, action)
		}
	}
}
