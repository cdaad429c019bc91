package workload

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestAnAssumedUnitStopsNoScenarioOfARelease(t *testing.T) {
	ofReader := notice.List{{Code: notice.AssumedUnit, Weight: notice.StopsAnswer}, {Code: "other", Weight: notice.StopsAnswer}}
	for logged, want := range map[*file.Logged]notice.Weight{nil: notice.MayReverse, {}: notice.StopsAnswer} {
		got := warningsOfLog(ofReader, &file.Workload{Logged: logged})
		if got[0].Weight != want || got[1].Weight != notice.StopsAnswer {
			t.Errorf("with logged %v: %+v", logged, got)
		}
	}
}
