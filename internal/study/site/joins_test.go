package site

import (
	"testing"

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
