package ranking

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/dev/reporttest"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim/ledger"
)

// rowOf is a run on 64 GPUs with both delays in minutes. Its badput is as many GPU-hours, at 2 each.
func rowOf(policy string, step metrics.StepName, start metrics.Start, minutes float64) metrics.Run {
	r := metrics.Run{Policy: policy, Digest: policy + string(step), Setup: &metrics.Setup{}, Metrics: metrics.Values{
		{Name: "work.jobs", Number: 100}, {Name: metrics.UndoneJobs}, {Name: metrics.UndoneWork}, {Name: "gpus.capacity", Number: 64},
		{Name: metrics.WorkDelay, Number: 60 * minutes}, {Name: metrics.JobDelay, Number: 60 * minutes},
		{Name: badputMetric, Number: minutes}, {Name: "cost.badput", Number: 2 * minutes}, {Name: accountMetric(ledger.Starting), Number: minutes},
	}}
	r.Cost = &metrics.Cost{Causes: map[string]float64{ledger.Starting.String(): 2 * minutes}}
	if step != "" {
		r.Setup.Step = &metrics.Step{Name: step, Start: start, HasGangs: true}
	}
	return r
}

func fromToday(policy string, step metrics.StepName, minutes float64) metrics.Run {
	return rowOf(policy, step, metrics.AtToday, minutes)
}

func borrowingWithPacking(minutes float64) metrics.Run {
	return fromToday("gang", metrics.CombinedRow, minutes)
}

// recommend stores with a first step the changes that lead to a row.
func recommend(first, row metrics.Run, action string, changes ...string) {
	first.Setup.Step.Recommendation = &metrics.Recommendation{Policy: first.Policy, Changes: changes, Action: action,
		Before: metrics.DelaysOf(first.Metrics), After: metrics.DelaysOf(row.Metrics)}
}

// withPackingAdvised is besideKubernetes with a recommendation to pack.
func withPackingAdvised(today, packed metrics.Run) *Finding {
	recommend(today, packed, "pack pods", "packing")
	return besideKubernetes(today, packed)
}

// besideKubernetes ranks the three policies, with 50, 20 and 20 minutes, and some further rows. The first is to be kept, unless
// it has a recommendation.
func besideKubernetes(rows ...metrics.Run) *Finding {
	if rows[0].Setup.Step.Recommendation == nil {
		recommend(rows[0], rows[0], "")
	}
	runs := []metrics.Run{rowOf("per-pod", "", "", 50), rowOf("gang", "", "", 20), rowOf("gang-topology", "", "", 20)}
	runs[2].Further = rows
	return Rank(ByPolicy(runs))
}

// pinConclusion compares the sentences of a finding with a golden file.
func pinConclusion(t *testing.T, name string, f *Finding) {
	t.Helper()
	reporttest.Golden(t, name+".golden", strings.Join(conclusionOf(f), "\n")+"\n")
}

func TestAWhatIfNeverLeads(t *testing.T) {
	f := besideKubernetes(fromToday("backfill", metrics.DefaultStep, 25), fromToday("backfill", metrics.TopologyStep, 25))
	pinConclusion(t, "move-not-advised", f)
	var labels []string
	for _, row := range Brief(f).Table.Rows {
		labels = append(labels, row.Label())
	}
	if want := []string{"backfill", "topology", "kube-scheduler", "Kueue", "Kueue with topology"}; !slices.Equal(labels, want) {
		t.Errorf("got the rows %q, want %q", labels, want)
	}

	pinConclusion(t, "move-pays", besideKubernetes(fromToday("backfill", metrics.DefaultStep, 30)))
}

func TestAWhatIfMustAlsoBeatExactTimeLimits(t *testing.T) {
	today := fromToday("backfill", metrics.DefaultStep, 40)
	today.Setup.Estimates = &metrics.Estimates{WithoutLimit: 1}
	if !besideKubernetes(today).steps.All[0].LacksTimeLimits() {
		t.Error("a log without time limits raises no doubt")
	}

	pinConclusion(t, "move-beats-exact-limits", besideKubernetes(today, fromToday("backfill", metrics.ExactTimesRow, 35)))
	pinConclusion(t, "move-needs-limits", besideKubernetes(today, fromToday("backfill", metrics.ExactTimesRow, 22)))

	today.Setup.Estimates.WithoutLimit = 0.1
	if besideKubernetes(today).steps.All[0].LacksTimeLimits() {
		t.Error("a log with time limits raises a doubt")
	}
}

func TestLongWaitsOfAnyCauseGetARunOnMoreNodes(t *testing.T) {
	for _, cause := range []string{capacityWait, quotaWait} {
		today := fromToday("gang", metrics.DefaultStep, 20)
		today.WaitingTime = &metrics.WaitingTime{Metrics: metrics.Values{{Name: cause, Number: 9}, {Name: metrics.WaitingTotal, Number: 10}}}
		today.Metrics = append(today.Metrics, metrics.Value{Name: "wait.p95_seconds", Number: 9000})
		if !besideKubernetes(today).steps.LeavesLongWaits() {
			t.Errorf("%s: more nodes are not tried", cause)
		}
		if withPackingAdvised(today, fromToday("gang", metrics.PackingStep, 5)).steps.LeavesLongWaits() {
			t.Errorf("%s: nodes are needed although packing helps", cause)
		}
	}
}

func TestTopologyThatLeavesJobsOfSeparateQueuesPointsToBorrowing(t *testing.T) {
	for _, hasQuotas := range []bool{false, true} {
		today, topology := fromToday("gang", metrics.DefaultStep, 20), fromToday("gang-topology", metrics.TopologyStep, 10)
		today.Setup.Step.HasQuotas = hasQuotas
		topology.Metrics[1].Number, topology.Metrics[2].Number = 20, 500
		got := strings.Join(Notes(besideKubernetes(today, topology)).Sentences(), " ")
		if strings.Contains(got, "unless the teams can also borrow") != hasQuotas {
			t.Errorf("with quotas %v: %s", hasQuotas, got)
		}
	}
}

func TestAWhatIfWithMoreBlockedGangsIsNotNamed(t *testing.T) {
	for interventions, want := range map[float64]int{0: 1, 2: 0} {
		today, whatIf := fromToday("yunikorn", metrics.DefaultStep, 60), rowOf("per-pod", "", "", 20)
		whatIf.Metrics = append(whatIf.Metrics, metrics.Value{Name: metrics.Interventions, Number: interventions})
		if got := NewSteps([]*Candidate{{Runs: []*metrics.Run{&today}}, {Runs: []*metrics.Run{&whatIf}}}, nil).FasterWhatIfs(); len(got) != want {
			t.Errorf("with %v interventions, %d are named", interventions, len(got))
		}
	}
}

func TestKueueAfterKubeSchedulerIsNamedWithItsBorrowing(t *testing.T) {
	today := fromToday("per-pod", metrics.DefaultStep, 50)
	today.Setup.Step.HasQuotas = true
	steps := besideKubernetes(today, fromToday("gang", metrics.GangStep, 10)).steps
	if got := strings.Join(answer.Texts(steps.Assumed(steps.All)), "; "); !strings.Contains(got, "under Kueue, the teams borrow") {
		t.Error(got)
	}
}

func TestAJobThatNeverFitsDoesNotAlsoStarve(t *testing.T) {
	for starving, want := range map[string]bool{"huge": false, "small": true} {
		r := rowOf("gang", "", "", 30)
		r.Verdicts = []metrics.Verdict{{Kind: neverFits, Jobs: []string{"huge"}}, {Kind: starvation, Jobs: []string{starving}}}
		got := verdictNotes([]*Candidate{{Runs: []*metrics.Run{&r}}})[0].Brief()
		if strings.Contains(got, "waits very long") != want {
			t.Errorf("if %s starves: %s", starving, got)
		}
	}
}

func TestTheStepsOfAnotherSchedulerDoNotNameKueue(t *testing.T) {
	today, gangs := fromToday("volcano", metrics.DefaultStep, 50), fromToday("volcano", metrics.GangStep, 10)
	recommend(today, gangs, "pack pods and admit whole gangs", "packing", "gang-admission")
	f := besideKubernetes(today, fromToday("volcano", metrics.PackingStep, 50), gangs)
	pinConclusion(t, "steps-of-volcano", f)
	if got := f.steps.All[2].Name; got != "packing and gang admission" {
		t.Errorf("the row is %q", got)
	}
}

func TestARiseOfEitherDelayIsATrade(t *testing.T) {
	row := func(work, job float64) *Candidate {
		values := metrics.Values{{Name: metrics.WorkDelay, Number: 60 * work}, {Name: metrics.JobDelay, Number: 60 * job}}
		return &Candidate{Runs: []*metrics.Run{{Metrics: values}}}
	}
	today := row(200, 40)
	if !row(100, 60).tradesJobDelay(today) || row(190, 41).tradesJobDelay(today) || row(10, 50).tradesJobDelay(today) {
		t.Error("only a clear rise of over a tenth of the other delay's gain is a trade")
	}
}

func TestAnUncertainGainHasNoPrice(t *testing.T) {
	for name, doubt := range map[string]func(*Steps){
		"a poor match":      func(s *Steps) { s.Facts().MissedWaitSeconds = 1 },
		"a guessed start":   func(s *Steps) { s.All[0].setup().Holds = decidedByStart(false) },
		"a guessed network": func(s *Steps) { s.Recommendation.NeedsGuessedNetwork = true },
		"another scheduler": func(s *Steps) { s.Facts().Start = metrics.AtKubernetes },
	} {
		steps := withPackingAdvised(fromToday("gang", metrics.DefaultStep, 50), fromToday("gang", metrics.PackingStep, 10)).steps
		doubt(steps)
		if price := steps.price(); price != "" {
			t.Errorf("%s: %s", name, price)
		}
	}
}

func TestAHoldNamesItsRowInWords(t *testing.T) {
	for want, c := range map[string]*Candidate{
		"With packing":  {Name: "packing", isSetting: true},
		"With nodes=44": {Name: "kube-scheduler/nodes=44", Setting: "nodes=44", Sweep: settingNamer{}},
		"Under Kueue":   {Name: "Kueue"},
	} {
		c.Runs = []*metrics.Run{{}}
		got := c.openingOfRow()
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestNoScreenLeavesOutALoser(t *testing.T) {
	withQueues := func(r metrics.Run, minutesOfB float64) metrics.Run {
		r.Groups = []metrics.Group{{Kind: metrics.ByQueue, Name: "a"},
			{Kind: metrics.ByQueue, Name: "b", Metrics: metrics.Values{{Name: metrics.JobDelay, Number: 60 * minutesOfB}}}}
		return r
	}
	for _, minutes := range [][2]float64{{5, 40}, {100, 170}} {
		today, borrowing := withQueues(fromToday("gang", metrics.DefaultStep, 50), minutes[0]), withQueues(fromToday("gang", metrics.BorrowingRow, 20), minutes[1])
		recommend(today, borrowing, "let the queues borrow", "borrowing")
		f := besideKubernetes(today, borrowing)
		if notes := f.steps.LossNotes(); len(notes) != 1 || !notes[0].InHeadline() {
			t.Errorf("with a delay of %v minutes: %+v", minutes, notes)
		}
	}
}

func TestAnOverloadLeavesTheHeadlineIfOnlyGuessedJobsCauseIt(t *testing.T) {
	for _, isOverloaded := range []bool{false, true} {
		today := fromToday("gang", metrics.DefaultStep, 20)
		today.Metrics[0].Number = 1000
		today.Metrics = append(today.Metrics, metrics.Value{Name: "window.seconds", Number: 1e6}, metrics.Value{Name: "window.offered_load", Number: 1.2})
		today.Setup.Holds = decidedByStart(isOverloaded)
		steps := besideKubernetes(today).steps
		a := &answer.Answer{Brief: steps.conclusion(), Findings: notice.Findings(steps.Notes())}
		a.SettleFindings()
		notes := notice.List(a.Findings).Only(notice.Overloaded)
		if leads := steps.conclusion().Overload != nil; leads != isOverloaded || len(notes) != 1 || notes[0].InHeadline() != isOverloaded {
			t.Errorf("with an overload under the other start (%v): %+v", isOverloaded, notes)
		}
	}
}

func TestAnOverloadNeedsABusyWindow(t *testing.T) {
	for unwanted, want := range map[float64]string{5: "The cluster is overloaded", 20: "Only a longer log can show an overload", 40: "Only a longer log can show an overload"} {
		today := fromToday("gang", metrics.DefaultStep, 20)
		today.Metrics[0].Number = 1000
		today.Metrics = append(today.Metrics, metrics.Values{{Name: "window.seconds", Number: 1e6}, {Name: "window.offered_load", Number: 2},
			{Name: "window.gpu_hours.capacity", Number: 100}, {Name: "window.gpu_hours.no_demand", Number: unwanted}}...)
		if got := besideKubernetes(today).steps.Notes().Only(notice.Overloaded)[0].Brief(); !strings.Contains(got, want) {
			t.Errorf("with %v%% of the GPU-hours without demand: %s", unwanted, got)
		}
	}
}

func TestAFewDaysOfALogShowOnlyALargeOverload(t *testing.T) {
	for load, want := range map[float64]string{2: "The cluster is overloaded", 1.04: "For 28h, jobs ask for 104% of the cluster. If that lasts"} {
		today := fromToday("gang", metrics.DefaultStep, 20)
		today.Log = &metrics.Log{}
		today.Metrics[0].Number = 1000
		today.Metrics = append(today.Metrics, metrics.Values{{Name: "window.seconds", Number: 1e5}, {Name: "window.offered_load", Number: load}}...)
		got := besideKubernetes(today).steps.Notes().Only(notice.Overloaded)[0].Brief()
		if !strings.HasPrefix(got, want) {
			t.Errorf("at a load of %v: %s", load, got)
		}
	}
}

func TestAnAssumedSchedulerGetsACondition(t *testing.T) {
	slow, fast := stepRun{work: 50, job: 50}, stepRun{work: 10, job: 10}
	all := policiesWith(true, [...]stepRun{slow, fast, fast, fast, slow})
	all[0].Runs[0].Setup.Step.Start = metrics.AtKubernetes
	recommend(*all[0].Runs[0], *all[0].Runs[0].Packed, "pack pods", "packing")
	pinConclusion(t, "assumed-scheduler", Rank(all))
}

func TestALongHoldIsNamedAndGetsNoPrice(t *testing.T) {
	for gpus, isDecisive := range map[float64]bool{56: true, 4: false} {
		today := fromToday("per-pod", metrics.DefaultStep, 50)
		today.Hold = &metrics.Hold{Job: "113", GPUs: gpus, Seconds: 3 * 86400}
		gangs := fromToday("gang", metrics.GangStep, 10)
		recommend(today, gangs, "admit whole gangs", "gang-admission")
		f := besideKubernetes(today, gangs)
		notes := Notes(f).Only(notice.LongHold)
		if len(notes) != 1 || !strings.Contains(notes[0].Brief(), " 113 holds") || notes[0].InHeadline() != isDecisive {
			t.Errorf("%v GPUs: the notes are %+v", gpus, notes)
		}
		if isPriced := strings.Contains(f.Sentences[0], "worth"); isPriced == isDecisive {
			t.Errorf("%v GPUs: %s", gpus, f.Sentences[0])
		}
	}
}

func TestIgnoringQuotasDoesNotWin(t *testing.T) {
	perPod := rowOf("per-pod", "", "", 5)
	perPod.Setup.Ignores = []string{"queue quotas"}
	gang, topology := rowOf("gang", "", "", 50), rowOf("gang-topology", "", "", 20)
	for want, runs := range map[string][]metrics.Run{"gang": {perPod, gang}, "gang-topology": {perPod, gang, topology}} {
		f := Rank(ByPolicy(runs))
		if !slices.Equal(f.Best, []string{want}) || !slices.Contains(f.Beaten, "per-pod") || len(Brief(f).Table.Rows) != len(runs) {
			t.Errorf("the best are %v, and the beaten %v", f.Best, f.Beaten)
		}
		if !strings.Contains(f.Sentences[0], "kube-scheduler ignores the quotas, so gangplan does not recommend it.") {
			t.Error(f.Sentences[0])
		}
	}
}

func TestStepsHaveNoSecondWinnerAndNoWarningWithoutARow(t *testing.T) {
	f := besideKubernetes(fromToday("gang", metrics.DefaultStep, 50))
	if got := strings.Join(f.Sentences, " "); strings.Contains(got, " tie") || strings.Contains(got, " wins") {
		t.Error(got)
	}
	quotas := notice.Setting{Name: "queue quotas"}
	if !f.steps.ExplainsIgnored("per-pod", quotas) || f.steps.ExplainsIgnored("gang", quotas) {
		t.Error("expected a warning for exactly the policies that have a row")
	}
}

func TestTheSubjectNamesTheLogAndItsPeriod(t *testing.T) {
	for _, c := range []struct {
		name   string
		medium answer.Medium
		want   string
	}{
		{"a.csv", answer.Text, "Replayed a.csv under Kueue on 64 GPUs: 100 jobs over 2 days from 2026-03-02."},
		{"a-name-that-fills-the-line.csv", answer.Text, "Replayed a-name-that-fills-the-line.csv under Kueue on 64 GPUs: 100 jobs over 2 days."},
		{"a-name-that-fills-the-line.csv", answer.Page, "Replayed a-name-that-fills-the-line.csv under Kueue on 64 GPUs: 100 jobs over 2 days from 2026-03-02."},
	} {
		r := rowOf("gang", "", "", 1)
		r.Log = &metrics.Log{Name: c.name, From: "2026-03-02", Seconds: 2 * 86400}
		a := answer.Answer{Brief: Brief(Rank(ByPolicy([]metrics.Run{r})))}
		if got := a.Screen(c.medium).Subject; got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestAWhatIfThatStarvesAJobIsNotNamed(t *testing.T) {
	const day = 24 * 3600
	for longest, want := range map[float64]bool{2.5 * day: true, 11 * day: false} {
		runs := []metrics.Run{rowOf("per-pod", "", "", 50), rowOf("gang", "", "", 20), rowOf("gang-topology", "", "", 20)}
		runs[1].Metrics = append(runs[1].Metrics, metrics.Value{Name: "wait.max_seconds", Number: longest})
		today := fromToday("backfill", metrics.DefaultStep, 30)
		today.Metrics = append(today.Metrics, metrics.Value{Name: "wait.max_seconds", Number: 2 * day})
		runs[2].Further = []metrics.Run{today}

		runs[2].Metrics = runs[1].Metrics
		steps := Rank(ByPolicy(runs)).steps
		if got := steps.FasterScheduler(); got == "" || (steps.FasterWhatIfs() != nil) != want {
			t.Errorf("with a longest wait of %v s: %q", longest, got)
		}
	}
}

func TestFairShareInPlaceMayGiveTheJobDelayOfAWhatIf(t *testing.T) {
	for _, hasFairShare := range []bool{false, true} {
		today := withDelays("backfill", metrics.DefaultStep, 20, 45)
		today.Setup.Step.HasFairShare = hasFairShare
		if got := besideKubernetes(today).steps.FasterWhatIfs(); (len(got) == 0) != hasFairShare {
			t.Errorf("with fair share %v: %d are advised", hasFairShare, len(got))
		}
	}
}

func conclusionOf(f *Finding) []string {
	return (&answer.Answer{Brief: Brief(f)}).Conclusion(nil)
}

// decidedByStart returns tests in which the other start changes the delays twofold.
func decidedByStart(isOverloaded bool) *metrics.Holds {
	return &metrics.Holds{Decision: metrics.SettingsKept, Tests: []metrics.Held{{Code: notice.OtherStart, Outcome: metrics.Shifts, IsOverloaded: isOverloaded}}}
}
