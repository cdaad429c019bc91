package advise

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
)

// actions words each candidate as a part of a decision.
var actions = map[string]string{
	"packing":         "pack pods",
	"native-gangs":    "admit whole gangs with Kubernetes' own gang policy",
	"gang-admission":  "admit whole gangs",
	"topology":        "place jobs by topology",
	"locality":        "keep the pods of a job close together",
	"strategy":        "change the queueing strategy",
	"backfill-window": "widen the backfill window",
	"fair-share":      "change the fair-share setting",
	"borrowing":       "let the queues borrow",
	"quotas":          "raise the quotas to cover the cluster",
	"user-limits":     "raise the limits per user",
	"reclaim":         "let queues reclaim what they lend",
	"timeout":         "shorten the timeout for incomplete jobs",
	"longer-timeout":  "lengthen the timeout for incomplete jobs",
}

// action words the candidate of a step as precisely as its edit can.
func (st *step) action() string {
	e := st.edits[len(st.edits)-1]
	return cmp.Or(e.Action, Action(st.name, e.TurnsOn))
}

// Action is an imperative clause on a candidate, for which Advice.Action is more precise unless it is empty.
func Action(name string, timeoutIsOff bool) string {
	if name == "timeout" && timeoutIsOff {
		return "turn on the timeout for incomplete jobs"
	}
	return actions[name]
}

// action is an imperative clause with all levers of a setup, or "" for today's.
func (o *option) action() string {
	// Kueue's topology mode is one product to an operator, although it takes up to three levers.
	hasKueuesTopology := (o.has(levers.Topology) || o.has(levers.Locality) && o.FirstKueue != nil) && slices.Contains(levers.KueuePolicies, o.Policy().Root())

	var clauses []string
	for _, st := range o.steps {
		clause := st.action()
		if hasKueuesTopology && slices.Contains([]string{levers.GangAdmission, levers.Topology, levers.Locality}, st.name) {
			clause = "use Kueue with topology"
		}
		clauses = lists.AppendNew(clauses, clause)
	}
	return text.List(clauses)
}
