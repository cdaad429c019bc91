package ranking

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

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

func TestTheSimplestStepThatSufficesIsEnough(t *testing.T) {
	slow, fast, blocked := stepRun{work: 50, job: 50}, stepRun{work: 10, job: 10}, stepRun{work: 10, job: 10, interventions: 3}
	stalled, mixed := stepRun{work: 50, job: 50, stalls: 30}, stepRun{work: 50, job: 5}
	for _, c := range []struct {
		runs   [5]stepRun
		enough metrics.StepName
		want   string
	}{
		{[...]stepRun{fast, fast, fast, fast, slow}, metrics.DefaultStep, "The scheduler is not the problem"},
		{[...]stepRun{fast, fast, mixed, mixed, slow}, metrics.DefaultStep, "Kueue is a trade-off: the average job"},
		{[...]stepRun{slow, fast, fast, fast, slow}, metrics.PackingStep, "10m late instead of 50m. That avoids 40.0 idle or stalled GPU-hours, worth 80 at your price."},
		{[...]stepRun{slow, blocked, fast, fast, slow}, metrics.GangStep, "Packing gives most of the gain, but then gangs block each other 3 times."},
		{[...]stepRun{slow, slow, fast, fast, fast}, metrics.GangStep, "Admit whole gangs: work finishes"},
		{[...]stepRun{blocked, blocked, slow, slow, slow}, metrics.GangStep, "It is a trade-off: gangs block each other 3 times; if you admit whole gangs, they never do, but work finishes 50m late instead of 10m."},
		{[...]stepRun{{work: 50, job: 10, interventions: 3}, blocked, {work: 10, job: 50}, {work: 10, job: 50}, {work: 10, job: 50}}, metrics.GangStep,
			"if you admit whole gangs, work finishes 10m late instead of 50m, but the average job finishes 50m late instead of 10m."},
		// Packing is too close to both neighbours to beat or to lose.
		{[...]stepRun{slow, {work: 46, job: 46}, {work: 43, job: 43}, {work: 43, job: 43}, slow}, metrics.GangStep, "43m late instead of 50m"},
		{[...]stepRun{blocked, blocked, blocked, blocked, slow}, metrics.DefaultStep, "No step helps, although gangs block each other 3 times."},
		{[...]stepRun{slow, slow, {work: 12, job: 12}, fast, slow}, metrics.TopologyStep, "Packing and Kueue give nearly all of that: work finishes 12m late."},
		{[...]stepRun{slow, {work: 10, job: 14}, {work: 10, job: 14}, fast, slow}, metrics.PackingStep,
			"With topology too, the average job finishes 10m late instead of 14m."},
		{[...]stepRun{slow, {work: 10, job: 30}, {work: 10, job: 30}, fast, slow}, metrics.TopologyStep, "Use Kueue with topology"},
		{[...]stepRun{slow, slow, slow, fast, slow}, metrics.TopologyStep, "not by a faster network"},
		{[...]stepRun{stalled, stalled, stalled, fast, slow}, metrics.TopologyStep, "instead of 50m, if the guessed training models are right."},
	} {
		f := Rank(policiesWith(true, c.runs))
		got := strings.Join(Conclusion(f), " ")
		if enough := f.steps.All[f.steps.Enough].Step(); enough != c.enough || !strings.Contains(got, c.want) {
			t.Errorf("%v: %s is enough, want %s and %q in %q", c.runs, enough, c.enough, c.want, got)
		}
	}
}

func TestSinglePodsCreditNeitherGangsNorTopology(t *testing.T) {
	credit := regexp.MustCompile(`(?i)gang|topology`)
	rapid.Check(t, func(t *rapid.T) {
		var runs [5]stepRun
		for i := range runs {
			runs[i] = stepRun{work: float64(rapid.IntRange(0, 60).Draw(t, "work")), job: float64(rapid.IntRange(0, 60).Draw(t, "job"))}
		}
		if got := strings.Join(Conclusion(Rank(policiesWith(false, runs))), " "); credit.MatchString(got) {
			t.Fatal(got)
		}
	})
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

func TestANoteOnEveryPolicyOfASettingNamesTheSetting(t *testing.T) {
	all := []*Candidate{{Name: "a/x=1", Setting: "x=1"}, {Name: "b/x=1", Setting: "x=1"}, {Name: "a/x=2", Setting: "x=2"}, {Name: "b/x=2", Setting: "x=2"}}
	for _, c := range all {
		c.Runs = []*metrics.Run{{Metrics: metrics.Values{{Name: "gpus.capacity", Number: 8}}}}
	}
	for want, some := range map[string][]*Candidate{"with x=2": all[2:], "under b/x=1 and a/x=2": all[1:3]} {
		got := whichOf(some, all)
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestStepsUnderQuotasDoNotClearTheScheduler(t *testing.T) {
	slow := stepRun{work: 50, job: 50}
	steps := Rank(policiesWith(true, [...]stepRun{slow, slow, slow, slow, slow})).steps
	steps.All = steps.All[1:] // quotas leave three steps
	steps.All[0].Runs[0].WaitingTime = &metrics.WaitingTime{Metrics: metrics.Values{{Name: quotaWait, Number: 1}, {Name: metrics.WaitingTotal, Number: 4}}}
	if got, want := steps.Headline()[0], "With these quotas, work finishes 50m late, and no step helps; advise tries other limits."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTwoPoliciesOfStoredStepsSayWhatPackingDoes(t *testing.T) {
	slow, fast := stepRun{work: 50, job: 50}, stepRun{work: 10, job: 10}
	all := policiesWith(true, [...]stepRun{slow, {work: 12, job: 12}, fast, fast, slow})
	all[0].Runs[0].Setup.Placement, all[2].Runs[0].Setup.Placement = "spreads", "packs"
	notes := Rank([]Candidate{all[0], all[2]}).packingNotes()
	const want = "With pods packed onto few nodes, work finishes 12m late under per-pod."
	if len(notes) != 1 || notes[0].Brief() != want {
		t.Errorf("got %+v, want %q", notes, want)
	}
}

func TestASchedulerThatPreemptsMayBeTheProblem(t *testing.T) {
	slow := stepRun{work: 50, job: 50}
	all := policiesWith(true, [...]stepRun{slow, slow, slow, slow, slow})
	first := all[0].Runs[0]
	first.Metrics = append(first.Metrics, metrics.Values{{Name: "preemptions", Number: 1}}...)
	const want = "With these priorities, work finishes 50m late, and no step helps."
	if got := Rank(all).steps.Headline()[0]; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
