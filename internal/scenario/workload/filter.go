package workload

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

func nodeAffinityOf(p decode.Path, given *file.NodeAffinity, r *stage.Report) (a topology.NodeAffinity) {
	if given == nil {
		return a
	}
	if len(given.Required)+len(given.Preferred) == 0 {
		r.Fail(p, "expected terms that are required or preferred")
	}
	for i := range given.Required {
		t := &given.Required[i]
		if t.Weight != 0 {
			r.Fail(p.To("required", i, "weight"), "expected none: only preferred terms have a weight")
		}
		a.Required = append(a.Required, nodeTerm(p.To("required", i, "matchExpressions"), t, r))
	}
	for i := range given.Preferred {
		t := &given.Preferred[i]
		if t.Weight < 1 || t.Weight > maxWeight {
			r.Fail(p.To("preferred", i, "weight"), "expected a weight from 1 to %d", maxWeight)
		}
		a.Preferred = append(a.Preferred, topology.PreferredTerm{Weight: t.Weight, Term: nodeTerm(p.To("preferred", i, "matchExpressions"), t, r)})
	}
	return a
}

func nodeTerm(p decode.Path, t *file.NodeTerm, r *stage.Report) (term topology.Term) {
	if len(t.MatchExpressions) == 0 {
		r.Fail(p, "the list is empty: expected at least one")
	}
	for i, e := range t.MatchExpressions {
		if q, ok := requirementOf(p.To(i), &e, r); ok {
			term = append(term, q)
		}
	}
	return term
}

func requirementOf(p decode.Path, e *file.Expression, r *stage.Report) (q topology.Requirement, ok bool) {
	op := slices.Index(labels.Operators, e.Operator)
	if op < 0 {
		r.Fail(p.To("operator"), "%s: expected one of %s", decode.Quote(e.Operator), text.ListAndHint(e.Operator, labels.Operators))
		return q, false
	}
	q = topology.Requirement{Key: e.Key, Operator: topology.Operator(op), Values: e.Values}
	if field, problem := q.Problem(); problem != "" {
		r.Fail(p.To(field), "%s", problem)
	}
	return q, true
}

// unreachableTaint is the taint that the node lifecycle controller puts on unreachable nodes.
var unreachableTaint = topology.Taint{Key: "node.kubernetes.io/unreachable", Effect: "NoExecute"}

// unreachableToleration returns how long a job's pods stay on an unreachable node: the shortest matching
// toleration, or zero for the timing's default.
func unreachableToleration(j *file.Job) workloads.Delay {
	lists := [][]file.Toleration{j.Pods.Tolerations}
	for i := range j.PodSets {
		lists = append(lists, j.PodSets[i].Pods.Tolerations)
	}
	least := workloads.Delay(0)
	for _, list := range lists {
		for _, t := range list {
			mine := topology.Toleration{Key: t.Key, Value: t.Value, Effect: t.Effect, Exists: t.Operator == "Exists"}
			if !mine.Tolerates(&unreachableTaint) {
				continue
			}
			d := workloads.DelayOf(workloads.MaxTime)
			if t.TolerationSeconds != nil {
				d = workloads.DelayOf(max(0, min(*t.TolerationSeconds, workloads.MaxTime/1e9)) * 1e9)
			}
			if least == 0 || d < least {
				least = d
			}
		}
	}
	return least
}
