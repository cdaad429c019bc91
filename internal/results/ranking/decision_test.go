package ranking

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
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
	const fewForNodes = ": only 20% of the real waiting was clearly for lack of nodes."
	mostly := func(cause metrics.RecordedCause) metrics.RecordedWaiting {
		return metrics.RecordedWaiting{NodesShare: 0.2, OtherShare: 0.7, OtherCause: cause}
	}
	held := func(replayP95, nodesShare float64) metrics.RecordedWaiting {
		detail := &metrics.CauseDetail{P95Seconds: 9000, Held: &metrics.HeldJobs{User: "a"}}
		return metrics.RecordedWaiting{NodesShare: nodesShare, OtherShare: 0.6, CauseShare: 0.3, Detail: detail, ReplayP95Seconds: &replayP95}
	}
	unclear := metrics.RecordedWaiting{NodesShare: 0.2, OtherShare: 0.3, OtherCause: metrics.WaitedForLimits}
	forNodes := metrics.RecordedWaiting{NodesShare: 0.7, OtherShare: 0.3, OtherCause: metrics.WaitedForLimits}

	for _, c := range []struct {
		waiting   metrics.RecordedWaiting
		simulated float64 // of a recorded mean wait of 9,000 s
		want      string
	}{
		{mostly(metrics.WaitedWithRoom), 4000, "Look for limits, reservations or drained nodes" + fewForNodes},
		{mostly(metrics.WaitedForOutages), 4000, "Look at maintenance and outages" + fewForNodes},
		{unclear, 1000, "Check the limits of users and queues" + fewForNodes},
		{unclear, 4000, "Keep the scheduler: work finishes 10m late."},
		{metrics.RecordedWaiting{NodesShare: 1, InOrder: true}, 3000, "Let jobs pass a blocked one, as backfill and BestEffortFIFO do: none in the log did, and the mean wait falls from 2.5h to 50m."},
		{metrics.RecordedWaiting{QuotaShare: 0.9}, 1000, "Check the quotas, which may be smaller than stated: 90% of the real waiting was at them."},
		{held(3000, 0.1), 4000, "Look up why jobs waited while GPUs were free, first those of user a: without that cause, the p95 wait of 2.5h would be about 50m."},
		{held(8000, 0.1), 4000, "Keep the scheduler: work finishes 10m late."},
		{held(3000, 0.4), 4000, "Keep the scheduler: work finishes 10m late."},
		{forNodes, 1000, "Look at the size of the cluster first: 70% of the real waiting was for lack of nodes."},
		{forNodes, 4000, "Keep the scheduler: work finishes 10m late, and 70% of the real waiting was for lack of nodes."},
	} {
		today := fromToday("gang-topology", metrics.DefaultStep, 10)
		today.Metrics = append(today.Metrics, metrics.Value{Name: "wait.mean_seconds", Number: c.simulated})
		today.Setup.Step.MissedWaitSeconds, today.Setup.Step.RecordedWaiting = 9000, &c.waiting
		if got := besideKubernetes(today).steps.Headline()[0]; got != c.want {
			t.Errorf("%+v with a mean wait of %v s: %s", c.waiting, c.simulated, got)
		}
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
		if got := besideKubernetes(today).steps.waitsForGPUs(); got != want {
			t.Errorf("if the quota is the cluster (%v): got %v", isCluster, got)
		}
	}
}

func TestAChangeThatOnlyExactTimeLimitsShowLeads(t *testing.T) {
	today := fromToday("slurm", metrics.DefaultStep, 20)
	today.Setup.Step.WithExactLimits = "let the queues borrow"
	f := besideKubernetes(today)
	wantConclusion(t, f, "First export the log with its time limits, as the table has none. With exact ones, let the queues borrow.")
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
	today.Setup.Step.OtherStart = &metrics.OtherStart{WorkDelaySeconds: 600, Changed: &metrics.ChangedDelays{Changes: []string{"packing"}, WorkDelaySeconds: 120.0}, NeedsChange: true}
	setting.Setup.Step.Setting, setting.Setup.Step.Action = "strategy", "admit jobs strictly in order"

	const want = "Or only pack pods onto few nodes: work finishes 30m late instead of 50m."
	if got := besideKubernetes(today, fromToday("gang", metrics.PackingStep, 30), setting).steps.alternative(); got != want {
		t.Error(got)
	}
}

// withDelays is fromToday with a work delay and a job delay that differ, in minutes.
func withDelays(policy string, step metrics.StepName, work, job float64) metrics.Run {
	r := fromToday(policy, step, work)
	at := slices.IndexFunc(r.Metrics, func(v metrics.Value) bool { return v.Name == metrics.JobDelay })
	r.Metrics[at].Number = 60 * job
	return r
}

func TestASmallCostIsNoTradeOffBesideAHalvedWorkDelay(t *testing.T) {
	for _, c := range []struct {
		work, job float64 // with packing, against 160 and 30 minutes
		want      verdict
	}{{35, 36, clearChange}, {100, 36, onlyTradeOff}, {35, 50, onlyTradeOff}} {
		steps := besideKubernetes(withDelays("gang", metrics.DefaultStep, 160, 30), withDelays("gang", metrics.PackingStep, c.work, c.job)).steps
		if got := steps.Verdict(); steps.verdict() != c.want || !strings.Contains(got, "but with it, the average job") {
			t.Errorf("%+v: %s", c, got)
		}
	}
}

func TestMoreNodesAreNamedOnlyIfTheyCureLongWaits(t *testing.T) {
	for _, c := range []struct {
		p95, workDelay float64 // today and on more nodes, in seconds
		facts          metrics.Step
		want           string
	}{
		{9000, 600, metrics.Step{}, "60m late, or 10m with 3 more nodes."},
		{9000, 600, metrics.Step{HasQuotas: true}, "60m late, or 10m with 3 more nodes and quotas to match."},
		{9000, 600, metrics.Step{OtherStart: &metrics.OtherStart{WorkDelaySeconds: 1500}}, "25m to 60m late, or at most 10m with 3 more nodes."},
		{9000, 600, metrics.Step{OtherStart: &metrics.OtherStart{WorkDelaySeconds: 300}}, "5.0m to 60m late, and no step helps."},
		{9000, 3000, metrics.Step{}, "60m late."},
		{600, 600, metrics.Step{}, "60m late."},
		{9000, 600, metrics.Step{MissedWaitSeconds: 1}, "60m late."},
	} {
		today := fromToday("gang", metrics.DefaultStep, 60)
		today.Metrics = append(today.Metrics, metrics.Values{{Name: "wait.p95_seconds", Number: c.p95}, {Name: "wait.mean_seconds", Number: 600}}...)
		facts := today.Setup.Step
		facts.MoreNodes = &metrics.MoreNodes{Added: 3, WorkDelaySeconds: c.workDelay}
		facts.HasQuotas, facts.MissedWaitSeconds, facts.OtherStart = c.facts.HasQuotas, c.facts.MissedWaitSeconds, c.facts.OtherStart
		if got := besideKubernetes(today).steps.Headline()[0]; got != "Keep the scheduler: work finishes "+c.want {
			t.Errorf("%+v: %s", c, got)
		}
	}
}

func TestTheOtherStartVouchesOnlyForTheChangesThatRanWithIt(t *testing.T) {
	for changes, want := range map[string]string{
		"packing":   "work finishes 10m late instead of 50m after a busy start, or 1.0m instead of 5.0m after an empty one.",
		"borrowing": "work finishes 10m late instead of 50m, after a busy start.",
	} {
		today := fromToday("gang", metrics.DefaultStep, 50)
		today.Setup.Step.OtherStart = &metrics.OtherStart{WorkDelaySeconds: 300, Changed: &metrics.ChangedDelays{Changes: []string{changes}, WorkDelaySeconds: 60}}
		wantConclusion(t, besideKubernetes(today, fromToday("gang", metrics.PackingStep, 10)), "Pack pods onto few nodes: "+want)
	}
}

func TestMoreNodesFollowAChangeThatGainsFarLess(t *testing.T) {
	for minutes, want := range map[float64]string{10: "With 3 more nodes instead, work finishes 10m late.", 35: ""} {
		today := fromToday("gang", metrics.DefaultStep, 60)
		today.Metrics = append(today.Metrics, metrics.Value{Name: "wait.p95_seconds", Number: 9000})
		today.Setup.Step.MoreNodes = &metrics.MoreNodes{Added: 3, WorkDelaySeconds: 60 * minutes}
		if got := besideKubernetes(today, fromToday("gang", metrics.PackingStep, 40)).steps.nodesInstead(); got != want {
			t.Errorf("with %v minutes on more nodes: %q", minutes, got)
		}
	}
}

func TestAChangeHarmsIfTheJobDelayPaysMoreThanTheWorkDelayGains(t *testing.T) {
	today := withDelays("gang", metrics.DefaultStep, 100, 30)
	for _, c := range []struct {
		work, job float64
		want      string
	}{{140, 30, metrics.WorkDelay}, {60, 90, metrics.JobDelay}, {10, 90, ""}, {95, 50, ""}} {
		changed := withDelays("gang", metrics.PackingStep, c.work, c.job)
		steps := besideKubernetes(today, changed).steps
		if got := steps.All[1].harmedDelay(steps.All[0]); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestReplaysAreAddedIfChanceMayDecide(t *testing.T) {
	for _, c := range []struct {
		name   string
		packed []float64 // against 90 to 110 minutes
		want   bool
	}{
		{"a steady gain", []float64{30, 40, 50}, false},
		{"a gain that varies twofold", []float64{20, 40, 60}, true},
		{"a lower mean that overlaps", []float64{75, 80, 95}, true},
		{"no lower mean", []float64{90, 98, 105}, false},
	} {
		steps := besideKubernetes(withReplays("gang", metrics.DefaultStep, 90, 100, 110), withReplays("gang", metrics.PackingStep, c.packed...)).steps
		if got := steps.NeedsMoreReplays(); got != c.want {
			t.Errorf("%s: got %v", c.name, got)
		}
	}
}

func TestJobsThatNeverFinishAreNoCureForBlockedGangs(t *testing.T) {
	for undone, want := range map[float64]int{0: 1, 500: 0} {
		today, topology := fromToday("gang", metrics.DefaultStep, 100), fromToday("gang-topology", metrics.TopologyStep, 100)
		today.Metrics = append(today.Metrics, metrics.Value{Name: metrics.Interventions, Number: 2})
		at := slices.IndexFunc(topology.Metrics, func(v metrics.Value) bool { return v.Name == metrics.UndoneWork })
		topology.Metrics[at].Number = undone
		if got := besideKubernetes(today, topology).steps.Enough; got != want {
			t.Errorf("with %v GPU-hours undone, step %d is enough", undone, got)
		}
	}
}

func TestAGainOfTopologyAtOneSizeIsNoChange(t *testing.T) {
	for isLucky, want := range map[bool]string{false: "Place jobs by topology", true: "The gain of topology is chance"} {
		today := fromToday("backfill", metrics.DefaultStep, 30)
		today.Setup.Step.GainsAtOneSize = isLucky
		steps := besideKubernetes(today, fromToday("backfill", metrics.TopologyStep, 15)).steps
		if got := steps.Headline()[0]; !strings.HasPrefix(got, want) || steps.ProposesTopologyAlone() == isLucky {
			t.Error(got)
		}
	}
}

func TestASmallGainAtAHighCostIsNoTradeOff(t *testing.T) {
	for job, want := range map[float64]verdict{36: onlyTradeOff, 90: nothingHelps} {
		steps := besideKubernetes(withDelays("gang", metrics.DefaultStep, 100, 30), withDelays("gang", metrics.PackingStep, 85, job)).steps
		if got := steps.verdict(); got != want {
			t.Errorf("with a job delay of %v minutes: %s", job, steps.Verdict())
		}
	}
}

func TestAMoveThatDoublesTheWorkDelayIsNotNamed(t *testing.T) {
	for work, isNamed := range map[float64]bool{15: true, 6: false} { // against 20 minutes under Kueue
		if got := besideKubernetes(withDelays("backfill", metrics.DefaultStep, work, 60)).steps.FasterScheduler(); (got != "") != isNamed {
			t.Errorf("with %v minutes today: %q", work, got)
		}
	}
}

func TestMoreNodesLeadOverATradeOffThatGainsFarLess(t *testing.T) {
	for _, c := range []struct {
		packedJobMinutes, nodesWorkMinutes, nodesJobMinutes float64
		want                                                concern
	}{
		{300, 100, 100, tooFewGPUs},
		{300, 200, 100, noConcern}, // packing comes close
		{300, 100, 250, noConcern}, // the nodes are a trade-off too
		{100, 100, 100, noConcern}, // packing is none
	} {
		today, packed := withDelays("gang", metrics.DefaultStep, 900, 200), withDelays("gang", metrics.PackingStep, 300, c.packedJobMinutes)
		today.Metrics = append(today.Metrics, metrics.Value{Name: "wait.p95_seconds", Number: 9000})
		today.WaitingTime = &metrics.WaitingTime{Metrics: metrics.Values{{Name: capacityWait, Number: 1e6}, {Name: metrics.WaitingTotal, Number: 1e6}}}
		today.Setup.Step.MoreNodes = &metrics.MoreNodes{Added: 2, WorkDelaySeconds: 60 * c.nodesWorkMinutes, JobDelaySeconds: 60 * c.nodesJobMinutes}

		if got := besideKubernetes(today, packed).steps.concern(); got != c.want {
			t.Errorf("%+v: the concern is %v", c, got)
		}
	}
}

func TestMoreNodesLeadOverAChangeThatLeavesAnOverload(t *testing.T) {
	for load, want := range map[float64]concern{0.9: noConcern, 1.2: tooFewGPUs} {
		today, packed := withDelays("gang", metrics.DefaultStep, 900, 200), withDelays("gang", metrics.PackingStep, 600, 150)
		today.Metrics = append(today.Metrics, metrics.Values{
			{Name: "wait.p95_seconds", Number: 9000},
			{Name: "window.seconds", Number: 1e6},
			{Name: "window.offered_load", Number: load},
		}...)
		today.Metrics = slices.Insert(today.Metrics, 0, metrics.Value{Name: "work.jobs", Number: 1000})
		today.WaitingTime = &metrics.WaitingTime{Metrics: metrics.Values{{Name: capacityWait, Number: 1e6}, {Name: metrics.WaitingTotal, Number: 1e6}}}
		today.Setup.Step.MoreNodes = &metrics.MoreNodes{Added: 2, WorkDelaySeconds: 6000, JobDelaySeconds: 600}

		if got := besideKubernetes(today, packed).steps.concern(); got != want {
			t.Errorf("at a load of %v, the concern is %v", load, got)
		}
	}
}

func TestARealOverloadLeadsIfTheWaitsRefuteASupposedScheduler(t *testing.T) {
	for start, want := range map[metrics.Start]concern{metrics.AtKubernetes: tooFewGPUs, metrics.AtToday: noConcern} {
		today, packed := withDelays("gang", metrics.DefaultStep, 900, 200), withDelays("gang", metrics.PackingStep, 300, 100)
		today.Metrics = append(today.Metrics, metrics.Values{{Name: "window.seconds", Number: 1e6}, {Name: "window.offered_load", Number: 1.2}}...)
		today.Metrics = slices.Insert(today.Metrics, 0, metrics.Value{Name: "work.jobs", Number: 1000})
		today.Setup.Step.RecordedWaiting = &metrics.RecordedWaiting{NodesShare: 0.9}

		steps := besideKubernetes(today, packed).steps
		steps.facts().Start = start
		if got := steps.concern(); got != want {
			t.Errorf("from %s, the concern is %v", start, got)
		}
	}
}

func TestKeepingTheSchedulerIsConditionalIfTheQuotasAreUnknown(t *testing.T) {
	today := fromToday("gang", metrics.DefaultStep, 60)
	today.Setup.Step.PoolsQueues = true
	wantConclusion(t, besideKubernetes(today), "If the queues share one pool, keep the scheduler: work finishes 60m late.")
}

func TestUnknownQuotasAreNamedBesideAChange(t *testing.T) {
	for _, isPooled := range []bool{false, true} {
		today := fromToday("gang", metrics.DefaultStep, 60)
		today.Setup.Step.PoolsQueues = isPooled
		reasons := besideKubernetes(today, fromToday("gang", metrics.PackingStep, 10)).steps.brief().Legend
		if slices.Contains(reasons, notice.QueuesPooledText) != isPooled {
			t.Errorf("pooled is %v: %q", isPooled, reasons)
		}
	}
}

func TestAPoorMatchStillGivesTheRangeOfMoreNodes(t *testing.T) {
	for high, want := range map[float64]string{
		7200:  "Keep the scheduler; more GPUs are the largest lever (70% of the real waiting): with 3 more nodes, the real p95 wait of 3.0h would be 30m to 2.0h.",
		10500: "Keep the scheduler: work finishes 60m late.",
	} {
		today := fromToday("gang", metrics.DefaultStep, 60)
		today.Metrics = append(today.Metrics, metrics.Value{Name: "wait.mean_seconds", Number: 600})
		today.Setup.Step.MissedWaitSeconds = 1500
		today.Setup.Step.MoreNodes = &metrics.MoreNodes{Added: 3, RealP95: &metrics.RealWait{RecordedSeconds: 10800, LowSeconds: 1800, HighSeconds: high,
			Waiting: metrics.RecordedWaiting{NodesShare: 0.7}}}
		if got := besideKubernetes(today).steps.Headline()[0]; got != want {
			t.Error(got)
		}
	}
}

func TestSizesComeAfterWaitingThatWasNotMainlyForNodes(t *testing.T) {
	for share, want := range map[float64]string{
		0.3: "Before you buy, find out why jobs waited: only 30% of the real waiting was clearly for lack of nodes.",
		0.7: "",
	} {
		today := fromToday("gang", metrics.DefaultStep, 60)
		today.Metrics = append(today.Metrics, metrics.Value{Name: "wait.mean_seconds", Number: 600})
		today.Setup.Step.MissedWaitSeconds, today.Setup.Step.RecordedWaiting = 1500, &metrics.RecordedWaiting{NodesShare: share}
		if got := besideKubernetes(today).steps.BeforeBuying(); got != want {
			t.Errorf("with a share of %v: %q", share, got)
		}
	}
}

func TestAHalvedDelayOfTheReplayDoesNotLeadOverWaitingThatItLacks(t *testing.T) {
	for hasQuotas, want := range map[bool]concern{false: missedWaits, true: noConcern} {
		today := fromToday("gang", metrics.DefaultStep, 60)
		facts := today.Setup.Step
		facts.HasQuotas, facts.MissedWaitSeconds = hasQuotas, 9000
		facts.RecordedWaiting = &metrics.RecordedWaiting{OtherShare: 0.9, OtherCause: metrics.WaitedForLimits}
		if got := besideKubernetes(today, fromToday("gang", metrics.PackingStep, 20)).steps.concern(); got != want {
			t.Errorf("with quotas %v, the concern is %v", hasQuotas, got)
		}

		facts.RecordedWaiting.CauseShare = 0.9
		if got := besideKubernetes(today, fromToday("gang", metrics.PackingStep, 20)).steps.concern(); got != missedWaits {
			t.Errorf("with quotas %v and most waiting at other limits, the concern is %v", hasQuotas, got)
		}
	}
}

func TestRealWaitingForNodesLeadsOverATradeOff(t *testing.T) {
	const onMoreNodes = "with 3 more nodes, the real p95 wait of 3.0h would be 30m to 2.0h"
	for share, want := range map[float64]string{0.7: "More GPUs are the largest lever: " + onMoreNodes, 0.3: "known lever (30% of the real waiting): " + onMoreNodes} {
		today := withDelays("gang", metrics.DefaultStep, 100, 30)
		p95 := &metrics.RealWait{RecordedSeconds: 10800, LowSeconds: 1800, HighSeconds: 7200, Waiting: metrics.RecordedWaiting{NodesShare: share}}
		today.Setup.Step.MoreNodes = &metrics.MoreNodes{Added: 3, RealP95: p95}
		if got := strings.Join(Conclusion(besideKubernetes(today, withDelays("gang", metrics.PackingStep, 85, 36))), " "); !strings.Contains(got, want) {
			t.Error(got)
		}
	}
}

func TestAnUnclearCauseNamesTheLargestOneWithWhatIsAtStake(t *testing.T) {
	const remedy = "avoid outages like that of day 3, which took 2.0h with its drain: "
	for replayed, want := range map[float64]string{
		1800: remedy + "without that cause, the p95 wait of 2.0h would be about 30m",
		7000: remedy + "20% of the real waiting was for outages, and 30% for nodes",
	} {
		detail := &metrics.CauseDetail{P95Seconds: 7200, Outages: &metrics.RecordedOutages{Count: 1, Seconds: 7200, LongestDay: 3}}
		if got := UnclearCause(&metrics.RecordedWaiting{NodesShare: 0.3, OtherCause: metrics.WaitedForOutages, OtherShare: 0.6, CauseShare: 0.2, Detail: detail, ReplayP95Seconds: &replayed}); got != want {
			t.Error(got)
		}
	}
}

func TestASmallRiseOfTheOtherDelayIsNamed(t *testing.T) {
	for work, want := range map[float64]string{108: "; but with it, work finishes 1.8h late instead of 1.7h", 101: ""} {
		rows := besideKubernetes(withDelays("gang", metrics.DefaultStep, 100, 30), withDelays("gang", metrics.PackingStep, work, 20)).steps.All
		if got := UnnamedCost(rows[0], rows[1]); got != want {
			t.Errorf("with a work delay of %v minutes: %q", work, got)
		}
	}
}

func TestWaitingWithoutAMainCauseComesBeforeMoreNodes(t *testing.T) {
	today := fromToday("gang", metrics.DefaultStep, 60)
	p95 := &metrics.RealWait{RecordedSeconds: 10800, LowSeconds: 1800, HighSeconds: 7200, Waiting: metrics.RecordedWaiting{NodesShare: 0.4}}
	today.Setup.Step.MoreNodes = &metrics.MoreNodes{Added: 3, RealP95: p95}
	wantConclusion(t, besideKubernetes(today),
		"Keep the scheduler; more GPUs are the largest known lever (40% of the real waiting): with 3 more nodes, the real p95 wait of 3.0h would be 30m to 2.0h. "+
			"Before you buy, find out why jobs waited: only 40% of the real waiting was clearly for lack of nodes.")

	p95.Waiting.OtherCause, p95.Waiting.CauseShare = metrics.WaitedWithRoom, 0.3
	const want = "Keep the scheduler, and see why GPUs were free in 30% of the waiting; with 3 more nodes, the real p95 wait of 3.0h would be 30m to 2.0h."
	if got := besideKubernetes(today).steps.Headline()[0]; got != want {
		t.Error(got)
	}

	p95.Waiting.NodesShare = 0.1
	if got := besideKubernetes(today).steps.HeadlineIf("so"); got != "if so, keep the scheduler, and see why GPUs were free in 30% of the waiting before you buy" {
		t.Error(got)
	}
}

func TestADrawbackOfAFewMinutesIsNotLarge(t *testing.T) {
	for job, want := range map[float64]bool{6: false, 20: true} {
		rows := besideKubernetes(withDelays("gang", metrics.DefaultStep, 100, 3), withDelays("gang", metrics.PackingStep, 60, job)).steps.All
		if !HasDrawback(rows[0], rows[1]) || HasLargeDrawback(rows[0], rows[1]) != want {
			t.Errorf("with a job delay of %v minutes: %v", job, !want)
		}
	}
}

func TestHalfTheWorkDelayOutweighsAThirdMoreJobDelay(t *testing.T) {
	row := func(work, job float64) *Candidate {
		return &Candidate{Runs: []*metrics.Run{new(withDelays("backfill", metrics.DefaultStep, work, job))}}
	}
	for delays, want := range map[[2]float64]bool{{80, 75}: false, {80, 90}: true, {200, 75}: true} {
		if got := HasLargeDrawback(row(260, 60), row(delays[0], delays[1])); got != want {
			t.Errorf("%v: got %v", delays, got)
		}
	}
}

func TestRealWaitingForNodesLeadsOverAnotherScheduler(t *testing.T) {
	today := withDelays("backfill", metrics.DefaultStep, 20, 60)
	if steps := besideKubernetes(today).steps; !steps.pointsToOtherScheduler() {
		t.Fatal(steps.Headline())
	}

	p95 := &metrics.RealWait{RecordedSeconds: 10800, LowSeconds: 1800, HighSeconds: 7200, Waiting: metrics.RecordedWaiting{NodesShare: 0.7}}
	today.Setup.Step.MoreNodes = &metrics.MoreNodes{Added: 3, RealP95: p95}
	if got := besideKubernetes(today).steps.Headline()[0]; !strings.HasPrefix(got, "More GPUs are the largest lever") {
		t.Error(got)
	}
}

func TestAHeadlineNamesAP95WaitThatDoubles(t *testing.T) {
	for hours, isNamed := range map[float64]bool{3.6: true, 2.5: false} {
		today, packed := withDelays("gang", metrics.DefaultStep, 180, 24), withDelays("gang", metrics.PackingStep, 48, 24)
		today.Metrics = append(today.Metrics, metrics.Value{Name: "wait.p95_seconds", Number: 1.4 * 3600})
		packed.Metrics = append(packed.Metrics, metrics.Value{Name: "wait.p95_seconds", Number: hours * 3600})
		got := besideKubernetes(today, packed).steps.Headline()[0]
		if strings.HasSuffix(got, "; but the p95 wait rises from 1.4h to 3.6h.") != isNamed || strings.Contains(got, "p95") != isNamed {
			t.Error(got)
		}
	}
}

func TestALimitThatProtectsTheOthersIsKept(t *testing.T) {
	for replayed, want := range map[float64]string{
		280000: "keep the limit of 32 GPUs, which mainly holds back user a: without it, the others' p95 wait of 2.0h could rise towards 3.2d",
		90000:  "raise the limit of 32 GPUs in steps, and do not remove it: user a waits at it, which causes the p95 wait of 3.5d, but without it the others' 2.0h could rise towards 25h",
		9000:   "review the limit of 32 GPUs at which 2 users waited: without that cause, the p95 wait of 3.5d would be about 2.5h",
	} {
		limit := &metrics.RecordedLimit{Kind: "user", Names: []string{"a", "b"}, GPUs: 32, OthersP95Seconds: new(7200.0)}
		waiting := &metrics.RecordedWaiting{OtherShare: 1, Detail: &metrics.CauseDetail{P95Seconds: 300000, Limit: limit}, ReplayP95Seconds: &replayed}
		if got := OtherCause(waiting); got != want {
			t.Error(got)
		}
	}
}

func TestAReplayThatLacksWaitingForNodesGivesTheirRange(t *testing.T) {
	today, waiting := fromToday("gang", metrics.DefaultStep, 60), metrics.RecordedWaiting{NodesShare: 0.4, CauseShare: 0.3}
	facts := today.Setup.Step
	facts.MissedWaitSeconds, facts.RecordedWaiting = 9000, &waiting
	facts.MoreNodes = &metrics.MoreNodes{Added: 3, RealP95: &metrics.RealWait{RecordedSeconds: 10800, LowSeconds: 1800, HighSeconds: 7200, Waiting: waiting}}
	wantConclusion(t, besideKubernetes(today), "Look at the size of the cluster first: with 3 more nodes, the real p95 wait of 3.0h would be 30m to 2.0h (40% of the waiting was clearly for nodes).")

	facts.MoreNodes.RealP95.HighSeconds = 10500
	if got := besideKubernetes(today).steps.Headline()[0]; strings.HasPrefix(got, "Look at the size") {
		t.Errorf("if more nodes may not help: %s", got)
	}

	waiting = metrics.RecordedWaiting{NodesShare: 0.1, QuotaShare: 0.9}
	if got := besideKubernetes(today).steps.Headline()[0]; !strings.HasPrefix(got, "Check the quotas") {
		t.Errorf("after waits at stated quotas: %s", got)
	}
}

func TestNobodyIsToldToKeepALimitBeforeBuying(t *testing.T) {
	limit := &metrics.RecordedLimit{Kind: "user", Names: []string{"a"}, Jobs: 3, OthersP95Seconds: new(0.0)}
	waiting := &metrics.RecordedWaiting{OtherShare: 1, Detail: &metrics.CauseDetail{Limit: limit}, ReplayP95Seconds: new(9000.0)}
	if got := BeforeYou("buy", waiting); !strings.HasPrefix(got, "keep the limit of 3 running jobs") {
		t.Error(got)
	}
}

func TestTheWaitWithoutACauseIsGivenWithPackingToo(t *testing.T) {
	for packedP95, want := range map[float64]string{600: "about 60m, or 10m if pods are packed.", 3000: "about 60m."} {
		today, packed := fromToday("gang", metrics.DefaultStep, 60), fromToday("gang", metrics.PackingStep, 50)
		today.Metrics = append(today.Metrics, metrics.Value{Name: "wait.p95_seconds", Number: 3600})
		packed.Metrics = append(packed.Metrics, metrics.Value{Name: "wait.p95_seconds", Number: packedP95})
		detail := &metrics.CauseDetail{P95Seconds: 9000, Outages: &metrics.RecordedOutages{Count: 1}}
		today.Setup.Step.RecordedWaiting = &metrics.RecordedWaiting{OtherShare: 1, CauseShare: 1, Detail: detail, ReplayP95Seconds: new(3600.0)}

		if got := besideKubernetes(today, packed).steps.Headline()[0]; !strings.HasSuffix(got, want) {
			t.Error(got)
		}
	}
}

func TestALargeCauseBesideNodesIsNamedBeforeAPurchase(t *testing.T) {
	const remedy = "efore you buy, look at maintenance and outages"
	for _, c := range []struct {
		nodes, outages float64
		leads, follows bool
	}{{0.1, 0.45, true, false}, {0.3, 0.45, false, true}, {0.6, 0.3, false, true}, {0.6, 0.1, false, false}} {
		waiting := metrics.RecordedWaiting{NodesShare: c.nodes, CauseShare: c.outages, OtherShare: c.outages, OtherCause: metrics.WaitedForOutages}
		today := fromToday("gang", metrics.DefaultStep, 60)
		today.Setup.Step.MoreNodes = &metrics.MoreNodes{Added: 3, RealP95: &metrics.RealWait{RecordedSeconds: 10800, LowSeconds: 1800, HighSeconds: 7200, Waiting: waiting}}

		steps := besideKubernetes(today).steps
		headline, reasons := steps.Headline()[0], strings.Join(steps.Reasons(), " ")
		if strings.Contains(headline, remedy) != c.leads || strings.Contains(reasons, "Before you buy") != c.follows || !strings.Contains(headline+reasons, "30m to 2.0h") {
			t.Errorf("%+v: %s %s", c, headline, reasons)
		}
	}
}

func TestDelaysThatRoundAlikeGetAFurtherUnit(t *testing.T) {
	rows := besideKubernetes(fromToday("gang", metrics.DefaultStep, 636), fromToday("gang", metrics.PackingStep, 683)).steps.All
	if got := changeOf(metrics.WorkDelay, rows[0], rows[1]); got != "work finishes 11h23m late instead of 10h36m" {
		t.Error(got)
	}
}

func TestAnyHeadlineWithoutAChangeNeedsOnePool(t *testing.T) {
	today := fromToday("backfill", metrics.DefaultStep, 30)
	today.Setup.Step.PoolsQueues = true
	if got := besideKubernetes(today).steps.Headline()[0]; !strings.HasPrefix(got, "If the queues share one pool, work finishes 30m late") {
		t.Error(got)
	}
}

func TestTheWaitWithoutACauseReachesUpToTheRecordedRest(t *testing.T) {
	for rest, want := range map[float64]string{0: "would be about 30m", 1850: "would be about 31m", 5400: "would be 30m to 1.5h"} {
		detail := &metrics.CauseDetail{P95Seconds: 7200, RestP95Seconds: rest, Outages: &metrics.RecordedOutages{Count: 1}}
		if got := OtherCause(&metrics.RecordedWaiting{OtherShare: 1, Detail: detail, ReplayP95Seconds: new(1800.0)}); !strings.HasSuffix(got, want) {
			t.Error(got)
		}
	}
}

func TestQuotasPromiseNoWaitThatTheReplayDoesNotShorten(t *testing.T) {
	further := []metrics.RecordedLimit{{Kind: metrics.OfAccount, Names: []string{"b"}, GPUs: 16}}
	detail := &metrics.CauseDetail{P95Seconds: 3600, Limit: &metrics.RecordedLimit{Kind: metrics.OfAccount, Names: []string{"a"}, GPUs: 8, Further: further}}
	waiting := &metrics.RecordedWaiting{OtherShare: 0.98, CauseShare: 0.98, OtherCause: metrics.WaitedForLimits, Detail: detail, ReplayP95Seconds: new(3700.0)}

	const want = "let the accounts borrow, whose GPUs seem limited to a=8, b=16: 98% of the real waiting was for quota or another limit, and 0% for nodes"
	if got := RealCause(waiting, 3600, 3700); got != want {
		t.Error(got)
	}
}

// More nodes leave three fifths of the work delay, which is enough to lead only in an overload.
func TestPendingJobsShowAnOverloadThatTheLogHides(t *testing.T) {
	for lacksPendingJobs, want := range map[bool]concern{false: noConcern, true: tooFewGPUs} {
		today, packed := withDelays("gang", metrics.DefaultStep, 7000, 4000), withDelays("gang", metrics.PackingStep, 6900, 2000)
		today.Metrics = append(today.Metrics, metrics.Value{Name: "wait.p95_seconds", Number: 600000})
		today.WaitingTime = &metrics.WaitingTime{Metrics: metrics.Values{{Name: capacityWait, Number: 1e6}, {Name: metrics.WaitingTotal, Number: 1e6}}}
		today.Setup.Step.MoreNodes = &metrics.MoreNodes{Added: 2, WorkDelaySeconds: 4200 * 60, JobDelaySeconds: 60000}
		today.Setup.Step.LacksPendingJobs = lacksPendingJobs

		steps := besideKubernetes(today, packed).steps
		if steps.concern() != want || steps.Notes().Has(notice.Overloaded) != lacksPendingJobs || steps.StaysOverloaded() != lacksPendingJobs {
			t.Errorf("with pending jobs (%v): %v, %v", lacksPendingJobs, steps.Headline(), steps.Notes())
		}
	}
}

func TestShortRealWaitsNeedNoCause(t *testing.T) {
	for p95, want := range map[float64]bool{900: false, 3600: true} {
		waiting := &metrics.RecordedWaiting{OtherShare: 1, CauseShare: 1, Detail: &metrics.CauseDetail{P95Seconds: p95, Held: &metrics.HeldJobs{}}}
		if got := LacksRealCause(waiting, 350, 10); got != want {
			t.Errorf("with a p95 wait of %v s: %v", p95, got)
		}
	}
}

func TestDrainedNodesLeadOverTheFaultsOfASupposedScheduler(t *testing.T) {
	for ceiling, want := range map[*metrics.Ceiling]bool{nil: false, {GPUs: 8}: true} {
		today, packed := withDelays("gang", metrics.DefaultStep, 180, 24), withDelays("gang", metrics.PackingStep, 48, 20)
		detail := &metrics.CauseDetail{P95Seconds: 36000, Held: &metrics.HeldJobs{Ceiling: ceiling}}
		facts := today.Setup.Step
		facts.HasQuotas, facts.MissedWaitSeconds = true, 9000
		facts.RecordedWaiting = &metrics.RecordedWaiting{OtherShare: 0.6, CauseShare: 0.6, Detail: detail}

		if steps := besideKubernetes(today, packed).steps; steps.MissesRecordedWaits() != want {
			t.Errorf("below %+v: %v", ceiling, steps.Headline())
		}
	}
}

func TestACheapTradeOffLeadsOverUnclearWaits(t *testing.T) {
	for workDelay, want := range map[float64]concern{278: noConcern, 400: unclearWaits} {
		today := withDelays("gang", metrics.DefaultStep, 258, 96)
		p95 := &metrics.RealWait{RecordedSeconds: 39600, LowSeconds: 16000, HighSeconds: 35000, Waiting: metrics.RecordedWaiting{NodesShare: 0.35}}
		today.Setup.Step.MoreNodes = &metrics.MoreNodes{Added: 3, RealP95: p95}

		if steps := besideKubernetes(today, withDelays("gang", metrics.PackingStep, workDelay, 50)).steps; steps.concern() != want {
			t.Errorf("with a work delay of %v: %v", workDelay, steps.Headline())
		}
	}
}

func TestTheLimitOfAQueueMayBeItsOwnNodes(t *testing.T) {
	limit := &metrics.RecordedLimit{Kind: "queue", Names: []string{"h100"}, GPUs: 96}
	got := OtherCause(&metrics.RecordedWaiting{OtherShare: 1, Detail: &metrics.CauseDetail{Limit: limit}})
	if !strings.HasPrefix(got, "let queue h100 borrow or grow beyond its 96 GPUs: ") {
		t.Error(got)
	}

	detail := &metrics.CauseDetail{P95Seconds: 36000, RestP95Seconds: 600, Limit: limit}
	if got := OtherCause(&metrics.RecordedWaiting{OtherShare: 1, Detail: detail, ReplayP95Seconds: new(7200.0)}); !strings.HasSuffix(got, "would be 10m to 2.0h") {
		t.Error(got)
	}
}

func TestAPlainCauseExplainsAPoorMatch(t *testing.T) {
	findings := notice.Findings{notice.Doubt(notice.PoorMatch, "poor match with the log: its mean wait was 5h, and here it is 1h")}
	for cause, want := range map[metrics.RecordedCause]string{
		metrics.WaitedForLimits: "The replay lacks that cause: the real mean wait was 5h, and here it is 1h.",
		metrics.WaitedWithRoom:  "Poor match with the log: its mean wait was 5h, and here it is 1h.",
	} {
		if got := WithExplainedMatch(findings, &metrics.RecordedWaiting{OtherCause: cause, CauseShare: 0.9})[0].Brief(); got != want {
			t.Errorf("%s: %s", cause, got)
		}
	}
	if got := WithExplainedMatch(findings, &metrics.RecordedWaiting{InOrder: true})[0].Brief(); !strings.HasPrefix(got, "The replay already lets jobs pass") {
		t.Errorf("in strict order: %s", got)
	}
}

func TestNodesAreNoLeverUnlessTheRealWaitSurelyFalls(t *testing.T) {
	for want, p95 := range map[string]metrics.RealWait{
		"do not count on more GPUs: on 5 nodes, ": {HighSeconds: 10500, Waiting: metrics.RecordedWaiting{NodesShare: 0.7}},
		"on 5 nodes, ": {HighSeconds: 7200, Waiting: metrics.RecordedWaiting{NodesShare: 0.3, QuotaShare: 0.6}},
	} {
		p95.RecordedSeconds, p95.LowSeconds = 10800, 1800
		if got := RealLever("on 5 nodes", &p95); !strings.HasPrefix(got, want) {
			t.Error(got)
		}
	}
}

func TestABurstLeadsUnlessAChangeClearlyHelps(t *testing.T) {
	today := fromToday("gang", metrics.DefaultStep, 60)
	burst := &metrics.RecordedBurst{User: "a", Jobs: 900, Share: 0.8, OthersP95Seconds: 7200}
	today.Setup.Step.Burst = burst
	headline := func() string { return besideKubernetes(today).steps.Headline()[0] }
	if got := headline(); got != "Keep the scheduler, and do not buy nodes for one burst: 900 jobs of user a had 80% of the real waiting, and the others' p95 wait was 2.0h." {
		t.Error(got)
	}

	burst.Limit = &metrics.RaisedLimit{GPUs: 64, OthersP95Seconds: 600}
	if got := headline(); !strings.Contains(got, "limit user a to 64 GPUs") || !strings.Contains(got, "would be 10m instead of 2.0h, and the burst would take longer") {
		t.Error(got)
	}
	if got := besideKubernetes(today, fromToday("gang", metrics.PackingStep, 20)).steps.concern(); got != noConcern {
		t.Errorf("beside a clear change, the concern is %v", got)
	}
}

func TestADailyRuleIsNamedBesideAChangeAndLeadsWithoutOne(t *testing.T) {
	const remedy = "review the daily rule that held 40 jobs until 18:00: without that cause, the p95 wait of 3.0h would be 60m to 2.0h."
	detail := &metrics.CauseDetail{P95Seconds: 10800, RestP95Seconds: 7200, Held: &metrics.HeldJobs{Daily: &metrics.DailyStart{Jobs: 40, Time: "18:00"}}}
	waiting := metrics.RecordedWaiting{NodesShare: 0.3, OtherShare: 0.4, CauseShare: 0.2, OtherCause: metrics.WaitedWithRoom, Detail: detail, ReplayP95Seconds: new(3600.0)}
	today := fromToday("gang", metrics.DefaultStep, 60)
	today.Setup.Step.MoreNodes = &metrics.MoreNodes{Added: 3, RealP95: &metrics.RealWait{RecordedSeconds: 10800, LowSeconds: 1800, HighSeconds: 7200, Waiting: waiting}}

	if got := besideKubernetes(today).steps.Headline()[0]; got != "Keep the scheduler; before you buy, "+remedy {
		t.Error(got)
	}
	if got := besideKubernetes(today, fromToday("gang", metrics.PackingStep, 40)).steps.Reasons(); !slices.Contains(got, "Before you buy, "+remedy) {
		t.Errorf("%q", got)
	}
}

func TestAStatedWaitThatOnePoolLacksAsksForTheQuotas(t *testing.T) {
	const want = "First give the limits of the queues with --quotas: as one pool, they would wait 10m on average, and the real mean was 30m."
	for isPooled, asks := range map[bool]bool{true: true, false: false} {
		today := fromToday("gang", metrics.DefaultStep, 60)
		today.Metrics = append(today.Metrics, metrics.Value{Name: "wait.mean_seconds", Number: 600})
		today.Setup.Step.MissedWaitSeconds, today.Setup.Step.PoolsQueues = 1800, isPooled
		if got := besideKubernetes(today).steps.Headline()[0]; (got == want) != asks {
			t.Error(got)
		}
	}
}
