package record

import (
	"fmt"
	"maps"
	"math"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/study"
)

// withChangingVictims has eleven days. On each, a victim holds all A100s for 6 hours while another job waits for them. That one then
// has them for 6 hours, and the victim those of a later model for 12.
func withChangingVictims(t *testing.T, laterModel, more string) *study.Evaluator {
	t.Helper()
	log := "job_id,submit_hours,start_hours,end_hours,gpus,state,gpu_model\n"
	for day := range 11 {
		at := 24 * day
		log += fmt.Sprintf("v%d,%[1]d,%[1]d,%d,32,Preempted,a100\nv%[1]d,%[1]d,%[2]d,%d,32,Completed,%s\n", at, at+6, at+18, laterModel)
		log += fmt.Sprintf("p%d,%[1]d,%d,%d,32,Completed,a100\n", at, at+6, at+12)
	}

	return onTwoModels(t, log, more)
}

func TestEachAttemptCountsForItsOwnModel(t *testing.T) {
	s := resolved(t, withChangingVictims(t, "h100", ""))
	if s.Config.NumJobs() != 22 || s.Warnings.Has(notice.LogExceedsCluster) {
		t.Errorf("got %d jobs and the warnings %q, want 22 that fit their nodes", s.Config.NumJobs(), s.Warnings)
	}

	want := map[string]float64{"h100": 0.5, "a100": 0.25} // discarded work does not count
	isNear := func(a, b float64) bool { return math.Abs(a-b) < 1e-9 }
	if got := HistoryOf(s).BusyByModel; !maps.EqualFunc(got, want, isNear) {
		t.Errorf("busy shares = %v, want %v", got, want)
	}
	if waiting := Audit(s).Waiting; waiting.Nodes < 0.99 {
		t.Errorf("waiting = %+v, want all for lack of nodes", waiting)
	}
}

func TestAVictimWasMeasuredOnTheModelOfItsWork(t *testing.T) {
	for laterModel, ofVictims := range map[string]string{"h100": "h100", "v100": "a100"} { // the V100s have no speed
		s := resolved(t, withChangingVictims(t, laterModel, "speeds: {a100: 1, h100: 2}"))
		for i := range s.Config.NumJobs() {
			j := s.Config.Job(i)
			want := map[byte]string{'v': ofVictims, 'p': "a100"}[j.ID[0]]
			if got := hardware.Of(s.Config).Speeds.MeasuredOn(&j); got != want {
				t.Errorf("with later attempts on %s: job %s was measured on %q, want %s", laterModel, j.ID, got, want)
			}
		}
	}
}
