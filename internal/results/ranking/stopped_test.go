package ranking

import "testing"

func TestAStoppedCandidateHasItsOwnReasonForLackingDelays(t *testing.T) {
	whole := measuredAs("gang", 0, nil)
	stopped := whole
	stopped.IsStopped = true

	if stopped.FaultClause() == whole.FaultClause() {
		t.Errorf("both candidates say %q", whole.FaultClause())
	}
	if stopped.OnMostWork() != stopped.FaultClause() || whole.OnMostWork() != "" {
		t.Errorf("clauses = %q and %q, want the stop and none", stopped.OnMostWork(), whole.OnMostWork())
	}
}
