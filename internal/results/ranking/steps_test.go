package ranking

import (
	"strconv"
	"testing"

	_ "github.com/gangplan/gangplan/internal/dev/seeded"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// stepRun has both delays in minutes.
type stepRun struct{ work, job, interventions, stalls float64 }

// policiesWith makes the three policies of the runs of the four steps and of Kueue alone.
func policiesWith(hasGangs bool, given [5]stepRun) []Candidate {
	runs := make([]metrics.Run, len(given))
	for i, r := range given {
		runs[i] = metrics.Run{Policy: []string{"per-pod", "per-pod", "gang", "gang-topology", "gang"}[i], Digest: strconv.Itoa(i),
			Setup: &metrics.Setup{GuessedModels: true}, Metrics: metrics.Values{
				{Name: "work.jobs", Number: 100}, {Name: metrics.UndoneJobs}, {Name: metrics.UndoneWork}, {Name: submittedWork, Number: 1000},
				{Name: metrics.WorkDelay, Number: 60 * r.work}, {Name: metrics.JobDelay, Number: 60 * r.job},
				{Name: metrics.Interventions, Number: r.interventions}, {Name: "gpu_hours.stall_contention", Number: r.stalls},
				{Name: badputMetric, Number: r.work}, {Name: "cost.badput", Number: 2 * r.work},
			}}
		if i < len(stepOrder) {
			runs[i].Setup.Step = &metrics.Step{Name: stepOrder[i], HasGangs: hasGangs}
		}
	}
	runs[0].Packed, runs[4].Packed = &runs[1], &runs[2]
	return ByPolicy([]metrics.Run{runs[0], runs[4], runs[3]})
}

func TestEvictionsThatEndAreNoLivelock(t *testing.T) {
	ended, stuck := metrics.Verdict{Kind: livelock, Recovered: true}, metrics.Verdict{Kind: livelock}
	for want, verdicts := range map[string][]metrics.Verdict{"repeated eviction": {ended}, livelock: {ended, stuck}} {
		got := VerdictName(livelock, &metrics.Run{Verdicts: verdicts})
		if got != want {
			t.Errorf("%v: got %q, want %q", verdicts, got, want)
		}
	}
}

// settingNamer names any cells by the setting of the first.
type settingNamer struct{}

func (settingNamer) Where(some, _ []*Candidate) string { return "with " + some[0].Setting }

func TestANoteOnSomeCellsTakesTheirNameFromTheSweep(t *testing.T) {
	all := []*Candidate{{Name: "a/x=1", Setting: "x=1"}, {Name: "b/x=1", Setting: "x=1"}, {Name: "a/x=2", Setting: "x=2"}, {Name: "b/x=2", Setting: "x=2"}}
	for _, c := range all {
		c.Runs = []*metrics.Run{{Metrics: metrics.Values{{Name: "gpus.capacity", Number: 8}}}}
	}
	all[2].Sweep = settingNamer{}
	for want, some := range map[string][]*Candidate{"with x=2": all[2:], "under b/x=1 and a/x=2": all[1:3]} {
		got := whichOf(some, all)
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestTwoPoliciesOfStoredStepsSayWhatPackingDoes(t *testing.T) {
	slow, fast := stepRun{work: 50, job: 50}, stepRun{work: 10, job: 10}
	all := policiesWith(true, [...]stepRun{slow, {work: 12, job: 12}, fast, fast, slow})
	all[0].Runs[0].Setup.Placement, all[2].Runs[0].Setup.Placement = "spreads", "packs"
	check := Rank([]Candidate{all[0], all[2]}).Packing
	if check == nil || check.Of != "per-pod" || check.Delays.WorkSeconds != 12*60 {
		t.Errorf("check = %+v, want a work delay of 12m under per-pod", check)
	}
}
