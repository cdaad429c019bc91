package audit

import (
	"math"
	"testing"
)

func TestSlurmsReasonIsNamedForUnexplainedWaiting(t *testing.T) {
	held := func(user, reason string, submit, hours float64) Job {
		j := jobOf(user, 1, submit, submit+hours, submit+hours+1)
		j.Reason = reason
		return j
	}
	a := Of(logOf(held("ann", "QOSMaxGRESPerUser", 0, 6), held("bo", "Dependency", 11, 3), held("cy", "", 25, 3)))
	if r := a.Unexplained.Evidence.Held.Reason; r == nil || r.Name != "QOSMaxGRESPerUser" || math.Abs(r.Share-0.5) > 0.01 || a.LacksUsers {
		t.Errorf("reason = %+v and users are lacking = %t, want QOSMaxGRESPerUser with half of the waiting", r, a.LacksUsers)
	}

	a = Of(logOf(held("", "Dependency", 0, 0.5), held("", "", 11, 9)))
	if r := a.Unexplained.Evidence.Held.Reason; r != nil || !a.LacksUsers {
		t.Errorf("reason = %+v and users are lacking = %t, want no reason and no users", r, a.LacksUsers)
	}
}
