package size

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
)

// partialGangs is what a run shows about gangs of which only some pods got a node. If those decide an
// answer, another policy may do what the answer asks of more GPUs.
type partialGangs struct {
	study.Deadlock
	// placesWhole is true if the policy admits a job only with a node for every pod.
	placesWhole bool
	// untimed is true if a gang waited under a policy without gangs, in a run where the pods of two jobs
	// cannot interleave.
	untimed bool
	// interventions counts how often the operator separated gangs.
	interventions int
	lacksOperator bool // the scenario has nobody who would do so
	lacksGangs    bool // the policy has no gang admission

	resourceQuotas   *metrics.ResourceQuotas // as in metrics.Setup
	lacksPoolFlavors bool                    // as in metrics.Setup
}

func partialGangsOf(outcome *study.Outcome) partialGangs {
	policy := outcome.New()
	untimed := policy.NoGangs && outcome.Setup.Excludes(metrics.InstantTiming) && gangsContend(outcome.Result)
	return partialGangs{Deadlock: outcome.Deadlock(), placesWhole: policy.TAS, untimed: untimed,
		interventions: outcome.Result.Interventions, lacksGangs: policy.NoGangs, resourceQuotas: outcome.Setup.ResourceQuotas,
		lacksPoolFlavors: outcome.Setup.LacksPoolFlavors, lacksOperator: outcome.Result.Config.Notice.After == 0}
}

// gangsContend reports whether there are two jobs of several pods, and one of them had to wait.
func gangsContend(r *sim.Result) bool {
	gangs, waited := 0, false
	for _, row := range r.Rows() {
		if row.Pods > 1 && row.State != sim.Future && !row.NeverFits {
			gangs++
			waited = waited || row.FirstStart != row.Submit+row.Held
		}
	}
	return gangs > 1 && waited
}

// partialGangsWhere returns those of the first seed that passes a test, or nil.
func (p *Point) partialGangsWhere(test func(*partialGangs) bool) *partialGangs {
	for i := range p.Seeds {
		if test(&p.Seeds[i].partial) {
			return &p.Seeds[i].partial
		}
	}
	return nil
}

// missingOperator follows a deadlock that the operator in the scenario of a log would have cleared.
const missingOperator = "Nobody clears blocked gangs here; --set 'notice={after: 1h, action: suspend}' adds an operator."

// deadlockNotes names the last value at which gangs block each other. Without one, it names a
// deadlock of another cause at the answer, or says that instant timing may hide one.
func (f *PolicyResult) deadlockNotes(q *Question) notice.List {
	const shownJobs = 3
	describe := func(p *Point, gangs *partialGangs) string {
		holders := fmt.Sprintf(text.Plural(len(gangs.Jobs), "job %s holds", "jobs %s hold"), text.Few(gangs.Jobs, shownJobs))
		description := fmt.Sprintf("With %s = %s, %s deadlocks: %s GPUs and can never start.", q.Field, label(p.Values), f.Policy, holders)
		if gangs.Mutual && gangs.lacksOperator {
			description += " " + missingOperator
		}
		return description
	}
	for i := range slices.Backward(f.Curve) {
		p := &f.Curve[i]
		gangs := p.partialGangsWhere(func(g *partialGangs) bool { return g.Mutual && !g.placesWhole })
		if gangs != nil {
			n := notice.Doubt(notice.Deadlocks, "%s With other arrival times, a deadlock can happen at other values too. More GPUs make "+
				"it rarer but do not rule it out.", describe(p, gangs))
			return notice.List{n.WithRemedy(", so ", "also size a policy that admits a job only with a node for every pod, such as gang-topology")}
		}
	}
	decisive := f.decisive()
	if gangs := decisive.partialGangsWhere(func(g *partialGangs) bool { return g.Jobs != nil }); gangs != nil {
		return notice.Each(partialGang, notice.MayReverse, describe(decisive, gangs))
	}
	if f.hasAnswer() && decisive.partialGangsWhere(func(g *partialGangs) bool { return g.untimed }) != nil {
		n := notice.Doubt(partialGang, "With %s = %s, gangs wait while %s binds their pods one by one. Instant timing hides the "+
			"deadlocks that this can cause.", q.Field, label(decisive.Values), f.Policy)
		return notice.List{n.WithRemedy(", so ", "check the answer with --set timing=kubernetes")}
	}
	return nil
}

// operatorNotes warns if today's nodes do not suffice, and the operator steps in on those or on more.
func (f *PolicyResult) operatorNotes() notice.List {
	if f.Today == nil || f.Today.suffices() {
		return nil
	}
	for _, p := range append([]Point{*f.Today.point}, f.Curve...) {
		gangs := p.partialGangsWhere(func(g *partialGangs) bool { return g.lacksGangs && g.interventions > 0 })
		if gangs != nil && p.Nodes() >= f.Today.Nodes {
			n := notice.Doubt(NeedsOperator, "On %s, partly started jobs block each other %s, so the sizes depend on how soon an admin steps in.",
				text.Count(p.Nodes(), "node"), text.Count(gangs.interventions, "time"))
			return notice.List{n.WithRemedy(". ", "Before you buy, run plan, which tries gang admission")}
		}
	}
	return nil
}

// NeedsOperator reports whether an operator has to separate gangs on today's nodes. It needs an answer of Find.
func (t *Today) NeedsOperator() bool {
	return t.point.partialGangsWhere(func(g *partialGangs) bool { return g.interventions > 0 }) != nil
}

// AssumedClauses is ranking.AssumedOperators and ranking.AssumedFlavors for an answer of Find. It counts the interventions
// in the first replays of today's nodes and of the decisive value.
func (a *Answer) AssumedClauses() []answer.Sentence {
	var seeds []Seed
	for i := range a.Policies {
		f := &a.Policies[i]
		seeds = append(seeds, f.decisive().Seeds...)
		if f.Today != nil {
			seeds = append(seeds, f.Today.point.Seeds...)
		}
	}

	var seconds, counts []float64
	for i := range seeds {
		if gangs := &seeds[i].partial; gangs.resourceQuotas != nil {
			seconds = append(seconds, gangs.resourceQuotas.OperatorSeconds)
			counts = append(counts, float64(gangs.interventions))
		}
	}

	clauses := ranking.OperatorClause(seconds, counts)
	if slices.ContainsFunc(seeds, func(s Seed) bool { return s.partial.lacksPoolFlavors }) {
		clauses = append(clauses, ranking.NoPoolFlavors)
	}
	return clauses
}
