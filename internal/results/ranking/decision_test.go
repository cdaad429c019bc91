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

func TestAClusterThatIsBookedNeedsNodes(t *testing.T) {
	for isCluster, want := range map[bool]bool{true: true, false: false} {
		today := fromToday("gang", metrics.DefaultStep, 20)
		today.Metrics = append(today.Metrics, metrics.Value{Name: bookedQuota, Number: 100})
		today.WaitingTime = &metrics.WaitingTime{QuotaIsCluster: isCluster, Metrics: metrics.Values{
			{Name: capacityWait, Number: 4}, {Name: quotaWait, Number: 4}, {Name: metrics.WaitingTotal, Number: 10},
		}}
		if got := besideKubernetes(today).steps.All[0].LacksGPUs(); got != want {
			t.Errorf("if the quota is the cluster (%v): got %v", isCluster, got)
		}
	}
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

// withDelays is fromToday with a work delay and a job delay that differ, in minutes.
func withDelays(policy string, step metrics.StepName, work, job float64) metrics.Run {
	r := fromToday(policy, step, work)
	at := slices.IndexFunc(r.Metrics, func(v metrics.Value) bool { return v.Name == metrics.JobDelay })
	r.Metrics[at].Number = 60 * job
	return r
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

func TestAMoveThatDoublesTheWorkDelayIsNotNamed(t *testing.T) {
	for work, isNamed := range map[float64]bool{15: true, 6: false} { // against 20 minutes under Kueue
		if got := besideKubernetes(withDelays("backfill", metrics.DefaultStep, work, 60)).steps.FasterScheduler(); (got != "") != isNamed {
			t.Errorf("with %v minutes today: %q", work, got)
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
