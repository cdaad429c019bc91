package site

import (
	"testing"

	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestNewRunsHaveTheRulesOfTheStoredOnes(t *testing.T) {
	rulesOf := func(stored *file.File) ([3]bool, *file.File) {
		base := settleOnNodes(t, nodesOfTwoModels, 0, Options{Quotas: "none", Purpose: Purpose{Joins: stored}}).Base
		return [3]bool{base.Notice.RejectUnfit, base.Workload.Trace.NamespaceIsTenant, base.Workload.Trace.FindQueues}, base
	}

	alone, current := rulesOf(nil)
	besideCurrent, _ := rulesOf(current)
	besideOlder, _ := rulesOf(&file.File{Notice: &file.Notice{}, Workload: file.Workload{Trace: &file.Trace{}}})
	if all := [3]bool{true, true, true}; alone != all || besideCurrent != all || besideOlder != [3]bool{} {
		t.Errorf("rules = %v alone, %v beside current runs and %v beside older ones", alone, besideCurrent, besideOlder)
	}
}

func TestNewRunsLackOnlyTheSwitchThatTheStoredOnesLack(t *testing.T) {
	for _, lacked := range quickstart.Switches {
		if lacked.IsOnIn == nil {
			continue
		}
		stored := settleAsAsked(t.Context(), t, limitedLog, Options{}, lacked.Path+"=null").Base
		joined := settleAsAsked(t.Context(), t, limitedLog, Options{Purpose: Purpose{Joins: stored}}).Base

		for _, s := range quickstart.Switches {
			if want := s.Path != lacked.Path; s.IsOnIn != nil && s.IsOnIn(joined) != want {
				t.Errorf("beside runs without %s: %s = %v, want %v", lacked.Path, s.Path, !want, want)
			}
		}
	}
}
