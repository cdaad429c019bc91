package size

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
)

// labelsIn returns the policies to search, or nil for those of a scenario. A comparison for a log includes the scheduler that
// plan takes the cluster to run, because the sizes of the others may be far from that of the plan.
func (q *Question) labelsIn(s *scenario.Scenario) []string {
	comparesPolicies := q.Labels == nil && len(s.Policies) > 1
	if !comparesPolicies || !q.hasLog || !q.buysNodes() {
		return q.Labels
	}
	labels := lists.Map(s.Policies, func(c scenario.PolicyChoice) string { return c.Label })
	return lists.AppendNew(labels, s.Today().Policy)
}

// onlyLabel is "" unless the question names exactly one policy.
func (q *Question) onlyLabel() string {
	if len(q.Labels) != 1 {
		return ""
	}
	return q.Labels[0]
}

// underTodaysPolicy returns the result that leads a comparison for a log or a whole cluster, as plan decides under that policy alone. It may be nil.
func (a *Answer) underTodaysPolicy() *PolicyResult {
	q := a.question
	if !q.hasLog && !q.isWhole || !q.buysNodes() || q.rents || q.Labels != nil {
		return nil
	}
	return lists.Find(a.Policies, func(f *PolicyResult) bool { return f.Policy == q.given.Today().Policy })
}

// leader returns the result whose decision is the headline, or nil if the policies are only compared.
func (a *Answer) leader() *PolicyResult {
	supportsPurchase := func(f PolicyResult) bool { return f.Refusal == nil }
	if today := a.underTodaysPolicy(); today != nil {
		return today
	}
	if len(a.Policies) == 1 || !slices.ContainsFunc(a.Policies, supportsPurchase) {
		return &a.Policies[0]
	}
	return nil
}

// refusal returns that of the leader, or nil.
func (a *Answer) refusal() *Refusal {
	if leader := a.leader(); leader != nil {
		return leader.Refusal
	}
	return nil
}

// comparedAnswers is the conclusion for several policies, of which none leads.
func (a *Answer) comparedAnswers() conclusion {
	c := conclusion{headline: a.comparedToday()}
	role := answer.Figures
	if c.headline == nil {
		role = answer.Decision
	}
	if !slices.ContainsFunc(a.Policies, func(f PolicyResult) bool { return f.Met }) {
		c.headline = append(c.headline, role.Of(fmt.Sprintf("No %s that gangplan tried meets the target under any policy.", a.question.valueNoun()))...)
		return c
	}

	c.headline = append(c.headline, role.Of(a.neededSentence(a.Policies))...)
	if q := a.question; q.catalogue != nil && q.catalogue.offers != nil && !q.rents {
		c.also = []string{"These are more of today's nodes; --policy NAME compares the offers."}
	}
	c.also = append(c.also, a.comparedGrowth()...)
	return c
}

// underOtherPolicies follows the decision of the leader. It is nil if none of them has a size.
func (a *Answer) underOtherPolicies(leader *PolicyResult) []string {
	others := lists.Filter(a.Policies, func(f PolicyResult) bool { return f.Policy != leader.Policy })
	if leader.Refusal != nil || !slices.ContainsFunc(others, func(f PolicyResult) bool { return f.Met }) {
		return nil
	}
	return []string{a.neededSentence(others)}
}

const onOtherPolicies notice.Code = "on-other-policies"

// otherSchedulers returns all that a brief can leave out because it concerns schedulers which the site is known not to run. It is nil
// if one of those would need fewer nodes than today's scheduler, and for an answer that was read.
func (a *Answer) otherSchedulers() *answer.Omission {
	if a.question == nil || len(a.Policies) == 1 || a.Doubts != nil {
		return nil
	}
	today := a.underTodaysPolicy()
	if today == nil || !a.question.hasLog || !a.question.given.Today().IsKnown() {
		return nil
	}
	savesNodes := func(f PolicyResult) bool {
		return f.sufficient != nil && (today.sufficient == nil || f.sufficient.Nodes() < today.sufficient.Nodes())
	}
	if !a.eachPolicyIsTodays() && slices.ContainsFunc(a.Policies, savesNodes) {
		return nil
	}

	others := &answer.Omission{Codes: []notice.Code{onOtherPolicies}, Policies: []string{today.Policy}}
	ofToday := (&Answer{Policies: []PolicyResult{*today}}).AssumedClauses()
	for _, clause := range a.AssumedClauses() {
		if !slices.ContainsFunc(ofToday, func(own answer.Sentence) bool { return own.Code == clause.Code }) {
			others.Codes = append(others.Codes, clause.Code)
		}
	}
	return others
}

// neededSentence gives the answers under some policies.
func (a *Answer) neededSentence(results []PolicyResult) string {
	var each []string
	for _, same := range lists.GroupBy(results, func(f PolicyResult) string { return f.needed() }) {
		if a.eachPolicyIsTodays() {
			each = append(each, fmt.Sprintf("%s if the cluster already runs %s", same[0].needed(), strings.Join(policiesOf(same), " or ")))
		} else {
			each = append(each, fmt.Sprintf("%s under %s", same[0].needed(), text.List(policiesOf(same))))
		}
	}
	values := strings.Join(each, "; ")

	switch q := a.question; {
	case q.rents:
		return fmt.Sprintf("The owned nodes with the least total cost are %s.", values)
	case q.buysNodes():
		return fmt.Sprintf("Without headroom, the number of nodes that you need is %s.", values)
	default:
		return fmt.Sprintf("The %s %s that meets the target is %s.", q.Extreme, q.valueNoun(), values)
	}
}

// eachPolicyIsTodays reports whether each policy's waits are corrected as if the log had been recorded under it. The sizes
// then do not say what a change of policy would save: the worst policy can have the smallest.
func (a *Answer) eachPolicyIsTodays() bool {
	return !slices.ContainsFunc(a.Policies, func(f PolicyResult) bool {
		return f.Record == nil || f.Corrected == nil || f.Corrected.Policy != f.Policy
	})
}

// comparedGrowth says how long the recommended nodes would last under the first policy that has some.
func (a *Answer) comparedGrowth() []string {
	hasLifetimes := func(f *PolicyResult) bool { return f.Purchase != nil && f.Purchase.Lifetimes != nil }
	f := lists.Find(a.Policies, hasLifetimes)
	if f == nil {
		return nil
	}
	l := f.Purchase.Lifetimes[len(f.Purchase.Lifetimes)-1]
	return []string{answer.Under([]string{ranking.SchedulerOf(f.Policy)}, l.OfTarget(a.question.Growth))}
}

// needed is the Answer in words.
func (f *PolicyResult) needed() string {
	switch {
	case f.Met:
		return label(f.Answer)
	case f.Mix != nil, f.Corrected != nil, f.Refusal != nil:
		return "unknown"
	}
	return "none"
}

func policiesOf(results []PolicyResult) []string {
	return lists.Map(results, func(f PolicyResult) string { return ranking.SchedulerOf(f.Policy) })
}

// ownNotes joins the notes of all policies. With several policies each note names those that it concerns.
func (a *Answer) ownNotes() (notes notice.List) {
	if len(a.Policies) == 1 || a.Doubts != nil {
		return a.Policies[0].Notes
	}

	// The faults of another policy cannot reverse the decision of the leader.
	leader := a.leader()
	if leader != nil {
		notes = slices.Clone(leader.Notes)
	}
	var all notice.List
	for i := range a.Policies {
		for _, n := range a.Policies[i].Notes {
			if leader != nil && slices.Contains(ranking.LoopCodes, n.Code) { // the headline would take it for the leader's
				continue
			}
			n.Policies = []string{a.Policies[i].Policy}
			if leader != nil {
				n.Weight = min(n.Weight, notice.MayChange)
			}
			if !notes.Has(n.Code) {
				all = append(all, n)
			}
		}
	}

	var joined notice.List
	for _, same := range lists.GroupBy(all, notice.Note.String) {
		n := slices.MaxFunc(same, func(x, y notice.Note) int { return cmp.Compare(x.Weight, y.Weight) })
		n.Policies = lists.Distinct(lists.Map(same, func(n notice.Note) string { return n.Policies[0] }))
		if len(n.Policies) < len(a.Policies) {
			n.Short = answer.Under(lists.Map(n.Policies, ranking.SchedulerOf), n.Brief())
		}
		joined = append(joined, n)
	}

	// A screen has room for the figures of only one policy in each kind of note.
	for _, kind := range lists.GroupBy(joined, func(n notice.Note) notice.Code { return n.Code }) {
		others := lists.Distinct(slices.Concat(lists.Map(kind[1:], func(n notice.Note) []string { return n.Policies })...))
		isOnePerPolicy := !slices.ContainsFunc(kind[0].Policies, func(policy string) bool { return slices.Contains(others, policy) })
		for _, n := range kind {
			if others != nil && isOnePerPolicy {
				n.Short = kind[0].Brief() + " Likewise under " + text.List(lists.Map(others, ranking.SchedulerOf)) + "."
			}
			notes = append(notes, n)
		}
	}
	return notes
}
