package scenario

import (
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

var effects = []string{"NoSchedule", "NoExecute", "PreferNoSchedule"}

// taintsOf converts taints. problem is empty on success.
func taintsOf(given []file.Taint) (taints []topology.Taint, problem string) {
	for _, t := range given {
		if !slices.Contains(effects, t.Effect) {
			return nil, decode.Quote(t.Effect) + ": expected the effect NoSchedule, NoExecute or PreferNoSchedule" + text.Hint(t.Effect, effects)
		}
		taints = append(taints, topology.Taint(t))
	}
	return taints, ""
}

// selector converts required labels to requirements, sorted by key.
func selector(given map[string]string) (list []topology.Requirement) {
	for _, key := range slices.Sorted(maps.Keys(given)) {
		list = append(list, topology.Requirement{Key: key, Operator: topology.In, Values: []string{given[key]}})
	}
	return list
}

func (r *resolver) tolerations(p decode.Path, given []file.Toleration) (list []topology.Toleration) {
	for i, t := range given {
		at := p.To(i)
		exists := enum(r, at.To("operator"), t.Operator, []string{"Equal", "Exists"}, false, true)
		switch {
		case t.Effect != "" && !slices.Contains(effects, t.Effect):
			r.fail(at.To("effect"), "%s: expected NoSchedule, NoExecute or PreferNoSchedule%s", decode.Quote(t.Effect), text.Hint(t.Effect, effects))
		case exists && t.Value != "":
			r.fail(at.To("value"), "expected none where the operator is Exists")
		case !exists && t.Key == "":
			r.fail(at.To("key"), "missing: expected the key of a taint, or the operator Exists to tolerate all")
		}
		list = append(list, topology.Toleration{Key: t.Key, Value: t.Value, Effect: t.Effect, Exists: exists})
	}
	return list
}

// operators is indexed by topology.Operator.
var operators = []string{"In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt"}

func (r *resolver) nodeAffinity(p decode.Path, given *file.NodeAffinity) (a topology.NodeAffinity) {
	if given == nil {
		return a
	}
	if len(given.Required)+len(given.Preferred) == 0 {
		r.fail(p, "expected terms that are required or preferred")
	}
	for i := range given.Required {
		t := &given.Required[i]
		if t.Weight != 0 {
			r.fail(p.To("required", i, "weight"), "expected none: only preferred terms have a weight")
		}
		a.Required = append(a.Required, r.nodeTerm(p.To("required", i, "matchExpressions"), t))
	}
	for i := range given.Preferred {
		t := &given.Preferred[i]
		if t.Weight < 1 || t.Weight > maxWeight {
			r.fail(p.To("preferred", i, "weight"), "expected a weight from 1 to %d", maxWeight)
		}
		a.Preferred = append(a.Preferred, topology.PreferredTerm{Weight: t.Weight, Term: r.nodeTerm(p.To("preferred", i, "matchExpressions"), t)})
	}
	return a
}

func (r *resolver) nodeTerm(p decode.Path, t *file.NodeTerm) (term topology.Term) {
	if len(t.MatchExpressions) == 0 {
		r.fail(p, "the list is empty: expected at least one")
	}
	for i, e := range t.MatchExpressions {
		if q, ok := r.requirement(p.To(i), &e); ok {
			term = append(term, q)
		}
	}
	return term
}

func (r *resolver) requirement(p decode.Path, e *file.Expression) (q topology.Requirement, ok bool) {
	op := slices.Index(operators, e.Operator)
	if op < 0 {
		r.fail(p.To("operator"), "%s: expected one of %s%s", decode.Quote(e.Operator), strings.Join(operators, ", "), text.Hint(e.Operator, operators))
		return q, false
	}
	q = topology.Requirement{Key: e.Key, Operator: topology.Operator(op), Values: e.Values}
	if field, problem := q.Problem(); problem != "" {
		r.fail(p.To(field), "%s", problem)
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
