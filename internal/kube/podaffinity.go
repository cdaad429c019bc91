package kube

import (
	"maps"
	"reflect"
	"slices"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// setTolerate gives a job the time for which one of its pods tolerates an unreachable node.
func setTolerate(j *workloads.Job, spec *PodSpec) {
	for _, given := range spec.Tolerations {
		if given.Key == "node.kubernetes.io/unreachable" && given.Seconds != nil {
			j.Tolerate = workloads.DelayOf(min(max(0, *given.Seconds), workloads.MaxTime/1e9) * 1e9)
		}
	}
}

// termsOf converts the labels, pod affinity and spread constraints of the template at p. Levels
// remain topology keys.
func termsOf(o *Object, p Path, t *PodTemplate) (out *workloads.Terms, err error) {
	out = &workloads.Terms{Labels: t.Metadata.Labels}
	p = p.To("spec")
	if out.Affinity, err = podTerms(o, p.To("affinity", "podAffinity"), t.Spec.Affinity.PodAffinity); err != nil {
		return nil, err
	}
	if out.AntiAffinity, err = podTerms(o, p.To("affinity", "podAntiAffinity"), t.Spec.Affinity.PodAntiAffinity); err != nil {
		return nil, err
	}
	for i := range t.Spec.Spread {
		s, err := spread(o, p.To("topologySpreadConstraints", i), &t.Spec.Spread[i])
		if err != nil {
			return nil, err
		}
		out.Spread = append(out.Spread, s)
	}
	return out, nil
}

func sameConstraints(a, b workloads.Terms) bool {
	a.Labels, b.Labels = nil, nil
	return reflect.DeepEqual(a, b)
}

// commonLabels returns the labels that both have, or nil.
func commonLabels(a, b map[string]string) map[string]string {
	a = maps.Clone(a)
	maps.DeleteFunc(a, func(key, value string) bool {
		other, ok := b[key]
		return !ok || other != value
	})
	return lists.Merged(a)
}

// hoistTerms moves to a job the labels and constraints that termsOf gave all its PodSets.
func hoistTerms(j *workloads.Job) {
	first, same := *j.PodSets[0].Terms, true
	j.Labels = lists.Merged(first.Labels)
	for _, s := range j.PodSets[1:] {
		j.Labels, same = commonLabels(j.Labels, s.Terms.Labels), same && sameConstraints(first, *s.Terms)
	}
	if same {
		j.Affinity, j.AntiAffinity, j.Spread = first.Affinity, first.AntiAffinity, append(j.Spread, first.Spread...)
	}
	for i := range j.PodSets {
		own := *j.PodSets[i].Terms
		if same {
			own = workloads.Terms{Labels: own.Labels}
		}
		if len(own.Labels) == len(j.Labels) {
			own.Labels = nil
		}
		j.PodSets[i].Terms = podsets.OrNil(own)
	}
}

func podTerms(o *Object, p Path, a *PodAffinity) (terms []workloads.PodTerm, err error) {
	if a == nil {
		return nil, nil
	}
	add := func(p Path, t *PodTerm, weight int32) error {
		out := workloads.PodTerm{Level: t.TopologyKey, Weight: weight}
		out.Of, err = termSelector(o, p, t)
		terms = append(terms, out)
		return err
	}
	for i := range a.Required {
		if err := add(p.To("requiredDuringSchedulingIgnoredDuringExecution", i), &a.Required[i], 0); err != nil {
			return nil, err
		}
	}
	for i := range a.Preferred {
		at := p.To("preferredDuringSchedulingIgnoredDuringExecution", i, "podAffinityTerm")
		if err := add(at, &a.Preferred[i].Term, a.Preferred[i].Weight); err != nil {
			return nil, err
		}
	}
	return terms, nil
}

// termSelector returns a term's pod selector. Only an empty namespaceSelector,
// which matches all, is supported.
func termSelector(o *Object, p Path, t *PodTerm) (*workloads.PodSelector, error) {
	out := &workloads.PodSelector{Namespaces: t.Namespaces}
	if s := t.NamespaceSelector; s != nil {
		if len(s.MatchLabels)+len(s.MatchExpressions) > 0 {
			return nil, o.Fail(p.To("namespaceSelector"), "labels of namespaces are not known: expected namespaces, or the empty selector for all")
		}
		out.Namespaces = []string{workloads.AllNamespaces}
	}
	return out, setLabelSelector(o, p.To("labelSelector"), t.LabelSelector, out)
}

// setLabelSelector converts a label selector. A nil selector matches no pod.
func setLabelSelector(o *Object, p Path, s *LabelSelector, out *workloads.PodSelector) (err error) {
	if out.None = s == nil; s != nil {
		out.Match, err = requirements(o, p, s)
	}
	return err
}

func requirements(o *Object, p Path, s *LabelSelector) (list []topology.Requirement, err error) {
	list = podsets.Equalities(s.MatchLabels)
	for i := range s.MatchExpressions {
		q, err := requirement(o, p.To("matchExpressions", i), &s.MatchExpressions[i])
		if err != nil {
			return nil, err
		}
		list = append(list, q)
	}
	return list, nil
}

func requirement(o *Object, p Path, e *Expression) (topology.Requirement, error) {
	q := topology.Requirement{Key: e.Key, Operator: topology.Operator(max(0, slices.Index(labels.Operators, e.Operator))), Values: e.Values}
	if wrong, problem := q.Problem(); problem != "" {
		return q, o.Fail(p.To(wrong), "%s", problem)
	}
	return q, nil
}

func spread(o *Object, p Path, s *SpreadConstraint) (out workloads.SpreadConstraint, err error) {
	out = workloads.SpreadConstraint{Level: s.TopologyKey, MaxSkew: s.MaxSkew, Soft: s.WhenUnsatisfiable == "ScheduleAnyway",
		AllNodes: s.NodeAffinityPolicy == "Ignore", Taints: s.NodeTaintsPolicy == "Honor"}
	if s.MinDomains != nil {
		out.MinDomains = *s.MinDomains
	}
	out.Of = &workloads.PodSelector{}
	return out, setLabelSelector(o, p.To("labelSelector"), s.LabelSelector, out.Of)
}
