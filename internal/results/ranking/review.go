package ranking

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file gives the answer on some runs what the slides of a review need.

// ReviewOf begins the review of an answer with the facts of any of its runs.
func ReviewOf(r *metrics.Run) answer.Review {
	return answer.Review{Log: r.Log, Currency: Currency(r), IsNewCluster: r.Setup != nil && r.Setup.Expected != nil}
}

// addReview gives a brief the review of a finding.
func (f *Finding) addReview(b *answer.Brief) {
	b.Review = func() answer.Review {
		all := Candidates(f)
		if len(all) == 0 {
			return answer.Review{}
		}
		review := ReviewOf(all[0].Runs[0])
		review.Changes = ChangeSteps(b.Ruling)

		if f.steps != nil {
			d := f.steps.decision()
			review.Options, review.Concerns = OptionsOfChanges(b.Rows), d.Concerns
			if d.HasChanges() {
				review.IsPlain, review.Action = !d.BlockingDecides, d.Action
			}
			return review
		}

		review.Options = OptionsOfPolicies(b.Rows)
		review.IsPlain = f.Outcome != Unranked && f.offersChoice() && !differInCluster(f.all) && !slices.ContainsFunc(b.Rows, isOfScenario)
		return review
	}
}

// SchedulerInWords names the scheduler of a row as its makers do, whatever label the user has typed.
func SchedulerInWords(row answer.Row) string {
	if row.Kind == answer.PackedRow {
		return WithPacking(SchedulerOf(row.Policy))
	}
	return SchedulerOf(row.Policy)
}

// isOfScenario reports whether the name of a row says more than its scheduler.
func isOfScenario(row answer.Row) bool {
	return !slices.Contains([]string{row.Policy, WithPacking(row.Policy), SchedulerInWords(row)}, row.Name)
}

// OptionsOfPolicies returns the key rows of a comparison. Of the packed rows, only an advised one is among them.
func OptionsOfPolicies(rows []answer.Row) []answer.Row {
	options := answer.KeyRows(lists.Filter(rows, func(row answer.Row) bool { return row.Kind != answer.PackedRow || row.Advised || row.IsBase }))
	advised := lists.Find(rows, func(row *answer.Row) bool { return row.Advised })
	for i, row := range options {
		if !isOfScenario(row) {
			options[i].Name = SchedulerInWords(row)
		}
		switch {
		case row.IsLikeToday:
			options[i].Name += ", like today"
		case row.IsToday:
			options[i].Name += ", as today"
		case row.Policy == "gang-topology" && !row.Advised && advised != nil && advised.Policy == "gang":
			options[i].Name += ", which is a bigger change"
		}
	}
	return options
}

// OptionsOfChanges returns the key rows among today's settings and some changes to them.
func OptionsOfChanges(rows []answer.Row) []answer.Row {
	options := answer.KeyRows(rows)
	for i, row := range options {
		switch {
		case !row.IsBase:
			options[i].Name = "With " + row.Name
		case row.IsToday:
			options[i].Name = "Today, under " + row.Name
		}
	}
	return options
}

// ChangeSteps has a step for each change of a ruling, and for each value that it chooses.
func ChangeSteps(ruling answer.Ruling) (steps []answer.Step) {
	for _, change := range ruling.Changes {
		what := fmt.Sprintf("Run %s with %s.", SchedulerOf(ruling.Policy), wordsOf(change, ruling.Policy, ruling.Changes).noun)
		if change == gangAdmission && installsKueue(ruling.Policy, ruling.Changes) {
			what = "Install Kueue, and try it in one namespace first."
		}
		if meaning := changeWords[change].meaning; meaning != "" {
			what += " Then " + meaning + "."
		}
		steps = append(steps, answer.Step{When: answer.Now, What: what})
	}
	for _, axis := range slices.Sorted(maps.Keys(ruling.Values)) {
		if ruling.Kind == answer.Use && axis != "policy" {
			steps = append(steps, answer.Step{When: answer.Now, What: "Set " + axis + " to " + ruling.Values[axis] + "."})
		}
	}
	return steps
}

// review returns what a summary needs of an effect.
func (e *Effect) review() *answer.EffectReview {
	figures := func(side EffectSide) answer.EffectFigures {
		return answer.EffectFigures{Name: side.Name, P95WaitSeconds: side.P95WaitSeconds, DelayText: side.DelayText(), IsEstimate: side.ExpectedWait != nil}
	}
	r := &answer.EffectReview{Change: e.Change, Action: e.quotaMove(), Before: figures(e.Before), After: figures(e.After)}
	if e.InsteadOf != "" {
		r.Change, r.Action, r.Before.Name = e.Change+" instead of "+e.InsteadOf, "", "with "+e.InsteadOf
	}
	if e.Scheduler != "" {
		r.Change, r.Action = r.Change+" under "+e.Scheduler, ""
	}
	r.Delays = direction(e.Before.WorkDelaySeconds, e.After.WorkDelaySeconds)
	if o := e.Outage; e.leadsWithOutage() {
		r.Jobs, r.Before.P95WaitSeconds, r.After.P95WaitSeconds = "the jobs around the outage", o.Before.P95WaitSeconds, o.After.P95WaitSeconds
		r.Delays = direction(o.Before.WorkDelaySeconds, o.After.WorkDelaySeconds)
	}
	r.Waits = direction(r.Before.P95WaitSeconds, r.After.P95WaitSeconds)

	after := e.After.Setup
	r.DropsWork = e.strandedJobs() > 0 || after.setup().EndsJobsEarly
	if e.waitIsLowerBound() {
		r.LeastWaitSeconds = r.After.P95WaitSeconds
		if expected := e.After.ExpectedWait; expected != nil && r.Jobs == "" {
			r.LeastWaitSeconds = &expected.LowSeconds
		}
	}
	losesWork := after.Amount(metrics.UndoneJobs) != e.Before.Setup.Amount(metrics.UndoneJobs) || e.Shortfalls != nil || after.setup().EndsJobsEarly
	hasWaits := r.Before.P95WaitSeconds != nil && r.After.P95WaitSeconds != nil && !e.waitIsLowerBound()
	r.IsPlain = hasWaits && !losesWork && after.jobStart() == nil && !e.changesPreemption()
	return r
}

// direction is -1 if a time clearly falls, 1 if it clearly rises, and otherwise 0. Either time may be nil.
func direction(before, after *float64) int {
	if before == nil || after == nil || !FarApart(*before, *after) {
		return 0
	}
	return cmp.Compare(*after, *before)
}

// quotaMove words a what-if that only moves quota from one queue to another. It is "" for any other.
func (e *Effect) quotaMove() string {
	before, after := quotasOf(e.Before.Setup), quotasOf(e.After.Setup)
	changed := lists.Filter(slices.Sorted(maps.Keys(before)), func(queue string) bool { return before[queue] != after[queue] })
	if len(changed) != 2 || len(e.Names) != 2 || len(before) != len(after) || e.Before.Setup.lastingGPUs() != e.After.Setup.lastingGPUs() {
		return ""
	}

	from, to := changed[0], changed[1]
	if after[from] > before[from] {
		from, to = to, from
	}
	moved := before[from] - after[from]
	namesQueue := func(queue string) bool {
		return slices.ContainsFunc(e.Names, func(name string) bool { return strings.HasSuffix(name, " "+queue) })
	}
	if moved != after[to]-before[to] || !namesQueue(from) || !namesQueue(to) {
		return ""
	}
	return fmt.Sprintf("moving %s of quota from %s to %s", text.Count(int(moved), "GPU"), text.OneLine(from), text.OneLine(to))
}
