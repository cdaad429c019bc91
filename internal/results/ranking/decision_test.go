package ranking

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// withReplays is fromToday with both delays of each replay in minutes.
func withReplays(policy string, step metrics.StepName, minutes ...float64) metrics.Run {
	r := fromToday(policy, step, minutes[0])
	var later []metrics.Replay
	for _, m := range minutes[1:] {
		later = append(later, metrics.Replay{Metrics: fromToday(policy, step, m).Metrics})
	}
	metrics.AddReplays(&r, later)
	return r
}

func TestTheCauseOfTheRealWaitsLeadsIfTheReplayLacksThem(t *testing.T) {
	for cause, want := range map[metrics.RecordedCause]string{
		metrics.WaitedWithRoom:   "Look for limits, reservations or drained nodes: most of the real waiting was while GPUs were free.",
		metrics.WaitedForLimits:  "Check the limits of users and queues: most of the real waiting was for quota or another limit.",
		metrics.WaitedForOutages: "Look at maintenance and outages: most of the real waiting was for outages.",
	} {
		today := fromToday("backfill", metrics.DefaultStep, 25)
		today.WaitingTime = &metrics.WaitingTime{Metrics: metrics.Values{{Name: capacityWait, Number: 1e6}}}
		today.Setup.Step.MissedWaitSeconds, today.Setup.Step.MissedCause = 9000, cause
		wantConclusion(t, besideKubernetes(today), want)

		today.Metrics = append(today.Metrics, metrics.Value{Name: "wait.mean_seconds", Number: 4000})
		wantConclusion(t, besideKubernetes(today), want)
	}
}

func TestAnOverloadedClusterIsNotToldToKeepItsScheduler(t *testing.T) {
	for load, want := range map[float64]string{0.9: "Keep the scheduler", 1.5: "More GPUs are the largest lever"} {
		today := fromToday("gang", metrics.DefaultStep, 600)
		today.Metrics[0].Number = 1000
		today.Metrics = append(today.Metrics, metrics.Values{
			{Name: "wait.p95_seconds", Number: 9000}, {Name: "window.seconds", Number: 1e6}, {Name: "window.offered_load", Number: load},
		}...)
		today.WaitingTime = &metrics.WaitingTime{Metrics: metrics.Values{{Name: capacityWait, Number: 1e6}, {Name: metrics.WaitingTotal, Number: 1e6}}}
		if got := besideKubernetes(today).steps.Headline()[0]; !strings.HasPrefix(got, want) {
			t.Errorf("at a load of %v: %s", load, got)
		}
	}
}

func TestALargeShareOfAFewMinutesIsLittleBesideLongJobs(t *testing.T) {
	for jobMinutes, want := range map[float64]verdict{10: clearChange, 600: littleGain} {
		today := fromToday("gang", metrics.DefaultStep, 10)
		today.Metrics = append(today.Metrics, metrics.Value{Name: completion, Number: 60 * jobMinutes})
		if got := besideKubernetes(today, fromToday("gang", metrics.PackingStep, 7)).steps.verdict(); got != want {
			t.Errorf("with jobs of %v minutes, the verdict is %v", jobMinutes, got)
		}
	}
}

func TestAGainThatIsLittleHasNoTurningPoint(t *testing.T) {
	for minutes, isNamed := range map[float64]bool{85: false, 50: true} {
		steps := besideKubernetes(fromToday("gang", metrics.DefaultStep, 100), fromToday("gang-topology", metrics.TopologyStep, minutes)).steps
		steps.facts().GuessedUplinks = &metrics.Uplinks{Oversubscription: 4}
		steps.facts().Probes = []metrics.Probe{{Oversubscription: 1, Enough: metrics.TopologyStep}}
		if got := steps.whenTopologyPays(); (got != "") != isNamed {
			t.Errorf("with %v minutes under topology: %q", minutes, got)
		}
	}
}

func TestAFasterSchedulerStaysAboveTheTable(t *testing.T) {
	got := Brief(besideKubernetes(fromToday("backfill", metrics.DefaultStep, 30))).Headline
	if len(got) != 2 || !strings.HasPrefix(got[1], "Under Kueue, ") {
		t.Errorf("got %q", got)
	}
}

func TestASchedulerThatGainsMoreThanTheProposalStaysAboveTheTable(t *testing.T) {
	for packed, sentences := range map[float64]int{70: 2, 40: 1} {
		f := besideKubernetes(fromToday("volcano", metrics.DefaultStep, 100), fromToday("volcano", metrics.PackingStep, packed))
		if got := Brief(f).Headline; len(got) != sentences || strings.Count(strings.Join(Conclusion(f), " "), "Under Kueue, ") != 1 {
			t.Errorf("with %v minutes after packing: %q", packed, Conclusion(f))
		}
	}
}

func TestAChangeThatBothStartsNeedHasTheRangesOfBoth(t *testing.T) {
	today := fromToday("gang", metrics.DefaultStep, 50)
	today.Setup.Step.OtherStart = &metrics.OtherStart{WorkDelaySeconds: 600, ChangedWorkDelaySeconds: new(120.0), NeedsChange: true}
	const want = "Pack pods onto few nodes: work finishes 2.0m to 10m late instead of 10m to 50m."
	if got := besideKubernetes(today, fromToday("gang", metrics.PackingStep, 10)).steps.Headline()[0]; got != want {
		t.Error(got)
	}
}

func TestAHalvedJobDelayIsCitedBeforeASmallGainInWorkDelay(t *testing.T) {
	today, packed, borrowing := fromToday("gang", metrics.DefaultStep, 50), fromToday("gang", metrics.PackingStep, 40), fromToday("gang", metrics.BorrowingRow, 43)
	borrowing.Metrics[5].Number = 20 * 60
	wantConclusion(t, besideKubernetes(today, packed, borrowing),
		"Let the queues borrow: the average job finishes 20m late instead of 50m. With packing alone, work finishes 40m late instead of 50m.")
}

func TestThePartsOfACombinationHaveTheDelayOfItsHeadline(t *testing.T) {
	today, packed, borrowing, both := fromToday("gang", metrics.DefaultStep, 50), fromToday("gang", metrics.PackingStep, 50),
		fromToday("gang", metrics.BorrowingRow, 50), borrowingWithPacking(43)
	borrowing.Metrics[5].Number, both.Metrics[5].Number = 40*60, 20*60
	wantConclusion(t, besideKubernetes(today, packed, borrowing, both), "Let the queues borrow, with packing: "+
		"the average job finishes 20m late instead of 50m. One part alone leaves 40m with borrowing, or 50m with packing.")
}

func TestALackOfGPUsDoesNotLeadOverAHalvedJobDelay(t *testing.T) {
	for jobMinutes, want := range map[float64]concern{400: tooFewGPUs, 200: noConcern} {
		today, packed := fromToday("gang", metrics.DefaultStep, 600), fromToday("gang", metrics.PackingStep, 700)
		today.Metrics = append(today.Metrics, metrics.Value{Name: "wait.p95_seconds", Number: 9000})
		today.WaitingTime = &metrics.WaitingTime{Metrics: metrics.Values{{Name: capacityWait, Number: 1e6}, {Name: metrics.WaitingTotal, Number: 1e6}}}
		packed.Metrics[5].Number = 60 * jobMinutes
		if got := besideKubernetes(today, packed).steps.concern(); got != want {
			t.Errorf("with a job delay of %v minutes, the concern is %v", jobMinutes, got)
		}
	}
}

func TestALackOfGPUsDoesNotLeadOverAMoveThatHalvesTheJobDelay(t *testing.T) {
	for jobMinutes, want := range map[float64]concern{400: tooFewGPUs, 200: noConcern} {
		today, whatIf := fromToday("yunikorn", metrics.DefaultStep, 600), rowOf("gang", "", "", 600)
		today.Metrics = append(today.Metrics, metrics.Values{{Name: "wait.p95_seconds", Number: 9000}, {Name: metrics.Interventions, Number: 3}}...)
		today.WaitingTime = &metrics.WaitingTime{Metrics: metrics.Values{{Name: capacityWait, Number: 1e6}, {Name: metrics.WaitingTotal, Number: 1e6}}}
		whatIf.Metrics[5].Number = 60 * jobMinutes
		if got := StepsAmong([]*Candidate{{Runs: []*metrics.Run{&today}}, {Runs: []*metrics.Run{&whatIf}}}).concern(); got != want {
			t.Errorf("with a job delay of %v minutes, the concern is %v", jobMinutes, got)
		}
	}
}

func TestASettingThatHalvesTheJobDelayLeadsOverAMoveThatOnlyDoesSo(t *testing.T) {
	today, setting := fromToday("backfill", metrics.DefaultStep, 20), fromToday("backfill", metrics.SettingRow, 28)
	today.Metrics[5].Number, setting.Metrics[5].Number = 50*60, 20*60
	setting.Setup.Step.Setting, setting.Setup.Step.Action = "fair-share", "turn on fair share"
	if got := besideKubernetes(today, setting).steps.Headline()[0]; !strings.HasPrefix(got, "It is a trade-off to turn on fair share") {
		t.Error(got)
	}

	setting.Metrics[5].Number = 24 * 60
	if got := besideKubernetes(today, setting).steps.verdict(); got != fasterScheduler {
		t.Errorf("where the move is better in both delays, the verdict is %v", got)
	}
}

func TestAClusterThatIsBookedNeedsNodes(t *testing.T) {
	for isCluster, want := range map[bool]bool{true: true, false: false} {
		today := fromToday("gang", metrics.DefaultStep, 20)
		today.Metrics = append(today.Metrics, metrics.Value{Name: bookedQuota, Number: 100})
		today.WaitingTime = &metrics.WaitingTime{QuotaIsCluster: isCluster, Metrics: metrics.Values{
			{Name: capacityWait, Number: 4}, {Name: quotaWait, Number: 4}, {Name: metrics.WaitingTotal, Number: 10},
		}}
		if got := besideKubernetes(today).steps.NeedsNodes(); got != want {
			t.Errorf("if the quota is the cluster (%v): got %v", isCluster, got)
		}
	}
}

func TestAChangeThatOnlyExactTimeLimitsShowLeads(t *testing.T) {
	today := fromToday("slurm", metrics.DefaultStep, 20)
	today.Setup.Step.WithExactLimits = "let the queues borrow"
	f := besideKubernetes(today)
	wantConclusion(t, f, "The log lacks time limits. With exact ones, let the queues borrow.")
	if !f.steps.WaitsForTimeLimits() {
		t.Error("the next command would not wait for the time limits")
	}
}

func TestOneRangeCoversTheTimeLimitsAndTheStart(t *testing.T) {
	today, setting := fromToday("backfill", metrics.DefaultStep, 100), fromToday("backfill", metrics.SettingRow, 19)
	today.Setup.Step.OtherStart = &metrics.OtherStart{WorkDelaySeconds: 120}
	got := besideKubernetes(today, setting, fromToday("backfill", metrics.ExactTimesRow, 20)).steps.Headline()[0]
	if !strings.HasPrefix(got, "Work finishes 2.0m to 1.7h late, depending on what ran before the log, and on the time limits") {
		t.Error(got)
	}
}

func TestSeveralChangesAreNotListedForMinutes(t *testing.T) {
	today := fromToday("gang", metrics.DefaultStep, 4)
	today.Metrics = append(today.Metrics, metrics.Value{Name: completion, Number: 36000})
	wantConclusion(t, besideKubernetes(today, fromToday("gang", metrics.PackingStep, 4), fromToday("gang", metrics.BorrowingRow, 4), borrowingWithPacking(0)),
		"There is little to gain: work finishes 4.0m late, and the average job 4.0m late.")
}

func TestAWhatIfWithASmallLeadSaysThatItEndsBlocking(t *testing.T) {
	today := fromToday("yunikorn", metrics.DefaultStep, 24)
	today.Metrics = append(today.Metrics, metrics.Value{Name: metrics.Interventions, Number: 3})
	today.Metrics[5].Number = 30 * 60

	const want = "Under Kueue, gangs never block each other, and the average job finishes 20m late instead of 30m."
	if got := besideKubernetes(today).steps.FasterScheduler(); got != want {
		t.Error(got)
	}
}

func TestAWhatIfThatOnlySeemsFasterIsReplayed(t *testing.T) {
	for want, today := range map[int]metrics.Run{
		2: withReplays("backfill", metrics.DefaultStep, 10, 70),
		0: withReplays("backfill", metrics.DefaultStep, 10, 34),
	} {
		steps := besideKubernetes(today).steps
		if got := steps.WhatIfsToReplay(); len(got) != want || len(steps.FasterWhatIfs()) > 0 {
			t.Errorf("got %q, want %d", names(got), want)
		}
	}
}

func TestOnlyALargeGainThatMayBeChanceIsUnsettled(t *testing.T) {
	many := func(minutes ...float64) []float64 { return slices.Repeat(minutes, ManyReplays/len(minutes)) }
	for _, c := range []struct {
		name          string
		today, packed []float64
		want          bool
	}{
		{"the replays overlap", []float64{70, 130}, []float64{40, 80}, true},
		{"they do not", []float64{90, 110}, []float64{40, 80}, false},
		{"the gain is under a quarter", []float64{70, 130}, []float64{60, 100}, false},
		{"it is minutes", []float64{7, 13}, []float64{4, 8}, false},
		{"there are many", many(70, 130), many(80, 40), false},
	} {
		steps := besideKubernetes(withReplays("gang", metrics.DefaultStep, c.today...), withReplays("gang", metrics.PackingStep, c.packed...)).steps
		if got := steps.Unsettled(); strings.HasSuffix(got, "; try --replays 20.") != c.want {
			t.Errorf("%s: %q", c.name, got)
		}
	}
}

func TestAStepThatMayDoAsWellAsACombinationIsUnsettled(t *testing.T) {
	today, packed := withReplays("gang", metrics.DefaultStep, 70, 130), withReplays("gang", metrics.PackingStep, 40, 80)
	for minutes, want := range map[float64]bool{55: true, 30: false} {
		steps := besideKubernetes(today, packed, fromToday("gang", metrics.BorrowingRow, 100), borrowingWithPacking(minutes)).steps
		if got := steps.UnsettledRow() == steps.All[1]; got != want {
			t.Errorf("with %v minutes together, packing is unsettled: %v", minutes, got)
		}
	}
}

func TestARiskyChangeMustTakeOffAQuarterAndMinutes(t *testing.T) {
	for minutes, want := range map[[2]float64]bool{{100, 70}: true, {100, 80}: false, {8, 4}: false} {
		before, after := fromToday("gang", "", minutes[0]), fromToday("gang", "", minutes[1])
		if got := (&Candidate{Runs: []*metrics.Run{&after}}).OutweighsRisk(&Candidate{Runs: []*metrics.Run{&before}}); got != want {
			t.Errorf("%v: got %v", minutes, got)
		}
	}
}

func TestARiskyChangeMayInsteadFinishMoreJobs(t *testing.T) {
	for undone, want := range map[float64]bool{0: true, 1: false} {
		before, after := fromToday("gang", "", 100), fromToday("gang", "", 85)
		before.Metrics[1].Number, after.Metrics[1].Number = 1, undone
		if got := (&Candidate{Runs: []*metrics.Run{&after}}).OutweighsRisk(&Candidate{Runs: []*metrics.Run{&before}}); got != want {
			t.Errorf("with %v jobs undone after it: got %v", undone, got)
		}
	}
}

func TestAnAlternativeDoesNotTakeTheRangeOfTheProposal(t *testing.T) {
	today, setting := fromToday("gang", metrics.DefaultStep, 50), fromToday("gang", metrics.SettingRow, 10)
	today.Setup.Step.OtherStart = &metrics.OtherStart{WorkDelaySeconds: 600, ChangedWorkDelaySeconds: new(120.0), NeedsChange: true}
	setting.Setup.Step.Setting, setting.Setup.Step.Action = "strategy", "admit jobs strictly in order"

	const want = "Or only pack pods onto few nodes: work finishes 30m late instead of 50m."
	if got := besideKubernetes(today, fromToday("gang", metrics.PackingStep, 30), setting).steps.alternative(); got != want {
		t.Error(got)
	}
}
