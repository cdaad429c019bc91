package size

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/record"
)

// A doubt is a fact that could reverse the answer of one policy.
type doubt struct {
	clause   string // stands for it beside the names of policies
	sentence string
}

// fewestLoggedJobs is the number of jobs below which a p95 is the maximum.
const fewestLoggedJobs = 20

// doubtsOf returns all that a brief must say beside an answer.
func (f *PolicyResult) doubtsOf(q *Question) (doubts []doubt) {
	add := func(clause string, sentences ...string) {
		if len(sentences) > 0 {
			doubts = append(doubts, doubt{clause, strings.Join(sentences, " ")})
		}
	}
	p := f.decisive()
	add("the record is taken to include your changes", f.overrideSentences(q)...)
	add("gangs can deadlock", f.deadlockSentences(q)...)
	// Point.Undone also counts the jobs that until merely cuts off.
	_, undone := p.extremes(func(s *Seed) float64 {
		jobs, _ := s.outline.Metrics.Get(metrics.UndoneJobs)
		return jobs
	})
	if undone > 0 {
		add("some jobs never finish", fmt.Sprintf("At %s, %s can never finish; run says why.", label(p.Values), text.Count(int(math.Ceil(undone)), "job")))
	}
	if f.answer >= 0 && p.isOverloaded() {
		add("the answer is overloaded", fmt.Sprintf("At %s jobs ask for %.0f%% of the cluster, so this holds only for a burst.", label(p.Values), 100*p.steadyLoad()))
	}
	if f.answer < 0 && slices.ContainsFunc(f.Curve, func(p Point) bool { return p.onlyOverloaded }) {
		add("only overloaded values meet the target", f.overloadSentences()...)
	}
	if f.answer < 0 && slices.ContainsFunc(f.Curve, func(p Point) bool { return p.passedOver }) {
		add("the target holds only where jobs never fit", "The target holds only where some jobs never fit; --allow-never-fits accepts that.")
	}
	if f.unconfirmed && (f.Mix != nil && f.Met || f.Offers.Cheapest() != nil) {
		add("the record does not confirm the answer", unconfirmedSentence)
	}
	if f.Match == record.Poor && !f.saysUnexplained(q) {
		add("the simulation matches the record poorly", f.Record.Short())
	}
	if f.Purchase != nil && f.Purchase.quotaCap != nil {
		c := f.Purchase.quotaCap
		add("the quotas must grow too", fmt.Sprintf("The quotas must grow too: they cover %s of the %s GPUs. See --set scale.quotas=proportional.",
			text.Number(c.quota, 0), text.Number(c.cluster, 0)))
	}
	switch quota := f.quotaSentences(q); {
	case quota != nil && f.answer >= 0:
		add("jobs wait mostly for quota", "Jobs wait mostly for quota, so borrowing may save nodes: run advise first.")
	default:
		add("jobs wait mostly for quota", quota...)
	}
	if f.lateLoadSentences(q) != nil {
		add("the load at the end of the log is too high", "The load rises in the last quarter of the log. If it stays there, this answer is too small.")
	}
	if o := f.OtherStart; o != nil {
		other := "no size meets the target"
		if o.Nodes != nil {
			other = "the fewest are " + text.Count(*o.Nodes, "node")
		}
		add("the start of the log decides", fmt.Sprintf("If the cluster starts %s, %s. A real wait, as in --recorded mean=31m, tells which start is right.", o.Start, other))
	}
	if f.emptyStartSentences() != nil {
		add("the empty start is too optimistic", "The cluster starts empty, which is too optimistic for jobs this long; try --set workload.start=warm.")
	}
	if !f.Monotone && f.answer >= 0 {
		steady := "and no value is safe from there on"
		if f.Steady != nil {
			steady = "but all from " + label(f.Steady) + " on meet it"
		}
		add("some later values miss the target", "Some values after "+label(f.Answer)+" miss the target, "+steady+".")
	}
	if jobs := p.Seeds[0].demand.Jobs; f.Purchase != nil && q.hasLog && jobs < fewestLoggedJobs {
		add("the log is too short", "A log of "+text.Count(jobs, "job")+" hardly shows the demand: size a longer one.")
	}
	if f.Purchase != nil && f.Purchase.pooledLog {
		add("all jobs share one pool", "All jobs share one pool here. Limits and outages make real waits longer.")
	}
	add("settings of the scenario are ignored", f.ignoredSentences()...)
	add("the failures are uncertain", f.failureSentences()...)
	return doubts
}

// saysUnexplained reports whether shortAnswer already says that the simulation lacks the real waits.
func (f *PolicyResult) saysUnexplained(q *Question) bool {
	c := f.Corrected
	return c != nil && c.Answer == nil && f.Purchase == nil && !f.unconfirmed && c.unreachable(q) != nil
}

// comparedAnswers is the conclusion for several policies.
func (a *Answer) comparedAnswers() (sentences []string) {
	q := a.question
	hasOwnRecord := func(f PolicyResult) bool { return f.Today != nil && f.Today.RecordedMet != nil && !f.isWhatIf(q) }
	if at := slices.IndexFunc(a.Policies, hasOwnRecord); at >= 0 {
		t := a.Policies[at].Today
		sentences = append(sentences, fmt.Sprintf("%s %s the target: %s.", q.todaysSubject(t.Nodes), meetOrMiss(t.Nodes, *t.RecordedMet), t.recordedFigure(q)))
	} else if a.Policies[0].Today != nil {
		sentences = append(sentences, a.comparedToday())
	}
	hasAnswer := func(f PolicyResult) bool { return f.needed() != unknown && f.needed() != noneInRange }
	if !slices.ContainsFunc(a.Policies, hasAnswer) {
		return append(sentences, "No "+q.valueNoun()+" is shown to meet the target under any policy.")
	}
	var parts []string
	for _, same := range lists.GroupBy(a.Policies, func(f PolicyResult) string { return f.needed() }) {
		parts = append(parts, same[0].needed()+" under "+text.List(policiesOf(same)))
	}
	what := fmt.Sprintf("The %s %s that meets the target is ", q.Extreme, q.valueNoun())
	if q.buysNodes() {
		what = "Before headroom, the nodes needed are "
	}
	if q.rents {
		what = "The owned nodes with the least total cost are "
	}
	sentences = append(sentences, what+strings.Join(parts, "; ")+".")
	if q.catalogue != nil {
		sentences = append(sentences, "These are more of today's nodes; --policy NAME compares the offers.")
	}
	return sentences
}

func (a *Answer) comparedToday() string {
	q, t := a.question, a.Policies[0].Today
	met := slices.DeleteFunc(slices.Clone(a.Policies), func(f PolicyResult) bool { return !f.Today.suffices() })
	s := q.todaysSubject(t.Nodes) + " " + meetOrMiss(t.Nodes, len(met) > 0) + " the target"
	if 0 < len(met) && len(met) < len(a.Policies) {
		s += " only under " + text.List(policiesOf(met))
	}
	if t.missedInRecord() {
		s += ". As recorded, without this scenario's changes, " + t.recordedFigure(q)
	}
	return s + "."
}

// What needed returns for a policy without an answer.
const unknown, noneInRange = "unknown", "none"

// needed is the one value that stands for a policy: the later of the simulated and the corrected answer,
// unless the record has decided.
func (f *PolicyResult) needed() string {
	switch {
	case f.Mix != nil && !f.Met:
		return unknown
	case f.Mix != nil, f.Purchase != nil && f.Purchase.Basis == ByRecord:
		return label(f.Recommended)
	case f.Corrected != nil && f.Corrected.Answer == nil:
		return unknown
	case f.Corrected != nil && (f.answer < 0 || f.Corrected.last > f.answer):
		return label(f.Corrected.Answer)
	case f.answer < 0:
		return noneInRange
	}
	return label(f.Answer)
}

func policiesOf(results []PolicyResult) []string {
	return lists.Map(results, func(f PolicyResult) string { return f.Policy })
}

// comparedDoubts names each doubt once, with the policies that it concerns.
func (a *Answer) comparedDoubts() []string {
	var clauses []string
	concerned := map[string][]string{}
	for i := range a.Policies {
		f := &a.Policies[i]
		doubts := f.doubtsOf(a.question)
		if f.saysUnexplained(a.question) {
			doubts = append(doubts, doubt{clause: "the recorded waits have a cause that is not simulated"})
		}
		for _, d := range doubts {
			clauses, concerned[d.clause] = append(clauses, d.clause), append(concerned[d.clause], f.Policy)
		}
	}
	var parts []string
	for _, clause := range lists.Distinct(clauses) {
		if len(concerned[clause]) < len(a.Policies) {
			clause = "under " + text.List(concerned[clause]) + " " + clause
		}
		parts = append(parts, clause)
	}
	if parts == nil {
		return nil
	}
	return []string{"Beware: " + strings.Join(parts, "; ") + ". --policy NAME says more."}
}
