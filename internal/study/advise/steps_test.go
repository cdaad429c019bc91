package advise

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
)

// longWaits returns n times two jobs of an hour, from an hour on. The second waits for the first whatever the settings,
// because each takes most CPUs of both nodes.
func longWaits(id string, n, from int) string {
	job := "  - {id: %s%s, queue: b, count: %d, submit: %dh, submitEvery: 3h, pods: 2, gpusPerPod: 4, cpuPerPod: 100, duration: 1h}\n"
	return fmt.Sprintf(job, id, "x", n, from) + fmt.Sprintf(job, id, "y", n, from)
}

func TestTheAdviceTakesBackNoStepOfAComparison(t *testing.T) {
	for _, c := range []struct {
		name, jobs         string
		fromSteps, refuted []string
	}{
		{"only the later jobs gain", longWaits("w", 60, 0) + pairs("p", 40, 180), []string{"borrowing"}, nil},
		{"only the first jobs gain", pairs("p", 60, 0) + longWaits("w", 40, 180), []string{"borrowing"}, nil},
		{"no jobs gain", longWaits("w", 100, 0), nil, nil},
	} {
		a := find(t, ask(parse(t, twoQueues+listed+c.jobs), "", "gang-topology"))
		var refuted []string
		if a.refuted != nil {
			refuted = a.refuted.names
		}
		if !slices.Equal(NamesOf(a.Changes), c.fromSteps) || !slices.Equal(a.FromSteps, c.fromSteps) || !slices.Equal(refuted, c.refuted) {
			t.Errorf("%s: advised %q, from the steps %q, refuted %q", c.name, NamesOf(a.Changes), a.FromSteps, refuted)
		}
		if c.fromSteps != nil && (a.Verdict != Change || a.Changes[0].Confirmed || a.MeasuresLastJobs()) {
			t.Errorf("%s: the verdict is %s, confirmed: %v", c.name, a.Verdict, a.Changes[0].Confirmed)
		}
		if a.notes.Has(refutedStep) != (c.refuted != nil) {
			t.Errorf("%s: the notes are %q", c.name, a.notes.Sentences())
		}
	}
}

func TestChangesGiveWayToStepsThatAreBetterOrSafer(t *testing.T) {
	s, kueue := searchWhereBorrowingHelps(t)
	topology := choice{step: must(s.apply("topology", kueue))}
	borrowing := choice{step: must(s.apply("borrowing", topology.to))}
	if !topology.isIrreversible() || borrowing.isIrreversible() {
		t.Error("expected that only topology cannot be undone")
	}

	proposed := []choice{{step: must(s.apply("borrowing", kueue))}}
	for _, c := range []struct {
		changes []choice
		want    []string
	}{
		{[]choice{topology}, []string{"borrowing"}},
		{[]choice{topology, borrowing}, []string{"borrowing"}},
		{[]choice{{step: must(s.apply("packing", kueue))}}, []string{"borrowing"}},
		{append(proposed[:1:1], choice{step: must(s.apply("reclaim", proposed[0].to))}), []string{"borrowing"}},
		{append(proposed[:1:1], choice{step: must(s.apply("packing", proposed[0].to))}), []string{"borrowing", "packing"}},
	} {
		if got := namesOf(must(s.betterOf(c.changes, proposed))); !slices.Equal(got, c.want) {
			t.Errorf("against %q: got %q, want %q", namesOf(c.changes), got, c.want)
		}
	}
}

func TestTheProposalHasASettingThatIsFarAhead(t *testing.T) {
	const blocked = `  - {id: long, count: 40, submitEvery: 20h, gpus: 8, duration: 10h}
  - {id: large, count: 40, submit: 1m, submitEvery: 20h, gpus: 16, duration: 10m}
  - {id: small, count: 40, submit: 5m, submitEvery: 20h, gpus: 8, duration: 4h}
`
	for strategy, want := range map[string][]string{"StrictFIFO": {"strategy"}, "BestEffortFIFO": nil} {
		cluster := "cluster: {synthetic: {hosts: 2, gpus: 8}}\nqueues: [{name: q, quota: {gpu: 16}, strategy: " + strategy + "}]\n"
		q := ask(parse(t, cluster+listed+blocked), "", "gang")
		given, _, err := q.evaluator.Resolve(nil)
		if err != nil {
			t.Fatal(err)
		}
		kueue := must(new(setup).with(q.resolve, onlyPolicy(&given.Policies[1])))
		parts, _ := splitOf(kueue.Config)
		s := &search{Question: q, ctx: t.Context(), answer: newAnswer(q, given, kueue), heldOut: parts.heldOutPart}

		got := namesOf(must(s.proposal(kueue)))
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", strategy, got, want)
		}

		runs := s.answer.Runs
		must(s.proposal(kueue))
		if s.answer.Runs != runs {
			t.Errorf("%s: the same trials count again: %d runs after %d", strategy, s.answer.Runs, runs)
		}
	}
}

// Submitted within the jitter of the small jobs, the large one comes first in some replays, and then does not wait.
func TestTheProposalTakesMoreReplaysIfItsBudgetAllows(t *testing.T) {
	const fragmented = "cluster: {synthetic: {hosts: 2, gpus: 8}}\n" + listed +
		"  - {id: small, count: 2, gpus: 1, duration: 10h}\n  - {id: whole, submit: 10s, gpus: 8, duration: 1h}\n"
	for budget, want := range map[int][]string{DefaultRuns: {"packing"}, 50: nil} {
		q := ask(parse(t, fragmented), "", "gang")
		q.Runs = budget
		given, _, err := q.evaluator.Resolve(nil)
		if err != nil {
			t.Fatal(err)
		}
		kueue := must(new(setup).with(q.resolve, onlyPolicy(&given.Policies[1])))
		s := &search{Question: q, ctx: t.Context(), answer: newAnswer(q, given, kueue)}

		if got := namesOf(must(s.proposal(kueue))); !slices.Equal(got, want) || s.answer.Runs > budget {
			t.Errorf("with %d of %d runs: got %q", s.answer.Runs, budget, got)
		}
		if isNamed := slices.Contains(s.answer.Untried, Untried{"packing", overBudget}); isNamed != (want == nil) {
			t.Errorf("with %d runs, the untried are %q", budget, s.answer.Untried)
		}
	}
}

func TestFairShareIsTriedAmongTheUsersOfOneAccount(t *testing.T) {
	const jobs = `  - {id: many, tenant: lab, user: heavy, count: 20, gpus: 8, duration: 1h}
  - {id: one, tenant: lab, user: %s, queue: debug, count: 4, submit: 90m, submitEvery: 3h, gpus: 8, duration: 10m}
`
	const site = "cluster: {synthetic: {hosts: 1, gpus: 8}}\nqueues: [{name: gpu, quota: {gpu: 8}}, {name: debug, quota: {gpu: 8}}]\n"
	for _, policy := range []string{"backfill", "slurm"} {
		f := parse(t, site+listed+fmt.Sprintf(jobs, "light"))
		want(t, find(t, ask(f, "", policy)), Change, "fair-share")

		f = parse(t, site+listed+fmt.Sprintf(jobs, "heavy"))
		if a := find(t, ask(f, "", policy)); slices.ContainsFunc(a.Tried, func(t Tried) bool { return t.Name == "fair-share" }) {
			t.Errorf("%s tries fair share for one user", policy)
		}
	}
}

func TestAnAnswerWithoutAChangeAgreesWithTheWholeLog(t *testing.T) {
	asStep := func(name metrics.StepName, of *trial) *ranking.Candidate {
		row := of.shown(false)
		row.Runs[0].Setup = &metrics.Setup{Step: &metrics.Step{Name: name, Start: metrics.AtToday}}
		return row
	}
	today := withMinutes(60, 20)
	a := Answer{Verdict: Nothing, Before: measuresOf(today), whole: &wholeLog{steps: []*trial{today}}}
	a.compared = ranking.StepsAmong([]*ranking.Candidate{asStep(metrics.DefaultStep, today), asStep(metrics.PackingStep, withMinutes(20, 40))})
	if got := a.shortVerdict(); !strings.HasPrefix(got, "No setting is clearly better in the whole log. Packing is a trade-off: work finishes 20m") {
		t.Error(got)
	}
}

// Only every second of the later jobs waits, for eight minutes.
func TestALogWithLittleAtStakeIsNotTooShort(t *testing.T) {
	const brief = "  - {id: w%s, queue: a, count: 40, submit: %s, submitEvery: 3h, gpus: 8, duration: 1h}\n"
	jobs := singles("s", 60, 0) + fmt.Sprintf(brief, "x", "180h") + fmt.Sprintf(brief, "y", "180h52m")
	a := find(t, ask(parse(t, "cluster: {synthetic: {hosts: 1, gpus: 8}}\nqueues: [{name: a}]\n"+listed+jobs), "", "gang-topology"))
	if want(t, a, Nothing); a.first.hasDelay() || !a.Before.hasDelay() || a.shortVerdict() != "Change nothing: jobs are hardly delayed." {
		t.Errorf("%+v, %+v: %s", a.first, a.Before, a.shortVerdict())
	}
}

func TestSlurmWithoutRulesOfItsOwnLiftsTheQuotas(t *testing.T) {
	want(t, find(t, ask(parse(t, twoQueues+listed+pairs("p", 50, 0)), "", "slurm")), Change, "borrowing")
}

func TestTheStepsKeepToTheBudget(t *testing.T) {
	for budget := fewestRuns; budget < 70; budget += 4 {
		q := ask(parse(t, twoQueues+listed+longWaits("w", 30, 0)+pairs("p", 20, 90)), "", "gang-topology")
		q.Runs = budget
		if a := find(t, q); a.Runs > budget {
			t.Errorf("%d runs of %d", a.Runs, budget)
		}
	}
}

func TestTheHeadlineGivesTheWholeLogAsRunDoes(t *testing.T) {
	for _, jobs := range []string{pairs("p", 50, 0), pairs("p", 15, 0) + longWaits("w", 45, 50) + pairs("q", 40, 190)} {
		a := find(t, ask(parse(t, twoQueues+listed+jobs), "", "gang-topology"))
		if got := a.shortVerdict(); !a.MeasuresLastJobs() || !strings.Contains(got, "In the whole log, ") {
			t.Errorf("%s\n%s", jobs, got)
		}
		if today := a.brief().Table.Rows[0][1]; !strings.HasSuffix(a.shortVerdict(), "instead of "+today+".") {
			t.Errorf("the table has %s for today: %s", today, a.shortVerdict())
		}
	}
}

// withMinutes is a trial with two delays.
func withMinutes(work, job float64) *trial {
	values := metrics.Values{{Name: "work.jobs", Number: 9}, {Name: metrics.WorkDelay, Number: 60 * work}, {Name: metrics.JobDelay, Number: 60 * job}}
	return &trial{run: metrics.Run{Metrics: values}}
}

func TestAChangeThatCannotBeUndoneNeedsALargeGainOnALog(t *testing.T) {
	for _, c := range []struct {
		risk    RiskKind
		format  string
		minutes float64 // against 100
		want    Result
	}{
		{Irreversible, "csv", 85, TooSmall},
		{Irreversible, "csv", 70, Wins},
		{Irreversible, "", 85, Wins},
		{Evicts, "csv", 85, Wins},
	} {
		st := &step{name: "topology", edits: []*edit{{risks: []Risk{{Kind: c.risk}}}}, to: &setup{Scenario: &scenario.Scenario{TraceFormat: c.format}}}
		var a Answer
		got := a.addTried(Confirming, st, nil, withMinutes(c.minutes, c.minutes), withMinutes(100, 100))
		if got != c.want || got.Harms() || a.smallGainNotes().Has(smallGain) != (got == TooSmall) {
			t.Errorf("%+v: got %q and the notes %q", c, got, a.smallGainNotes().Sentences())
		}
	}
}

func TestTheAnswerNamesAProposedStepThatItLacks(t *testing.T) {
	for proposed, want := range map[*trial]string{
		withMinutes(50, 20): "What run proposes, with packing, does no better.",
		withMinutes(30, 25): "With packing, work finishes 30m late instead of 50m; but with it, the average job finishes 25m late instead of 20m.",
	} {
		a := Answer{Verdict: Change, Changes: []Advice{{Name: "reclaim", Includes: []string{"borrowing"}}}, proposed: []string{"packing", "borrowing"}}
		a.whole = &wholeLog{steps: []*trial{withMinutes(50, 20)}, proposed: proposed}
		if got := a.droppedSteps(); got != want {
			t.Error(got)
		}
	}
}

func TestChangesBelongTogetherIfOnlyTheFirstAloneHarms(t *testing.T) {
	today, better, worse := withMinutes(100, 100), withMinutes(10, 10), withMinutes(10, 300)
	for name, c := range map[string]struct {
		steps []*trial
		want  bool
	}{
		"the second cures the harm": {[]*trial{today, worse, better}, true},
		"the harm stays":            {[]*trial{today, worse, worse}, false},
		"no step harms":             {[]*trial{today, better, better}, false},
		"there is one change":       {[]*trial{today, better}, false},
	} {
		var a Answer
		a.steps = c.steps
		if got := a.harmsOnTheWay(); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
