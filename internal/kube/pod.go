package kube

import (
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// setNodeConstraints copies the node selector, tolerations and node affinity of the spec at p.
func setNodeConstraints(o *Object, p Path, spec *PodSpec, set *workloads.PodSet) error {
	set.NodeSelector, set.Node = podsets.Equalities(spec.NodeSelector), spec.NodeName
	set.Tolerations = TolerationsOf(spec.Tolerations)
	a := spec.Affinity.NodeAffinity
	if a == nil {
		return nil
	}
	p = p.To("affinity", "nodeAffinity")
	if a.Required != nil {
		for i := range a.Required.Terms {
			term, err := termOf(o, p.To("requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms", i), &a.Required.Terms[i])
			if err != nil {
				return err
			}
			set.NodeAffinity.Required = append(set.NodeAffinity.Required, term)
		}
	}
	for i := range a.Preferred {
		term, err := termOf(o, p.To("preferredDuringSchedulingIgnoredDuringExecution", i, "preference"), &a.Preferred[i].Preference)
		if err != nil {
			return err
		}
		set.NodeAffinity.Preferred = append(set.NodeAffinity.Preferred, topology.PreferredTerm{Weight: a.Preferred[i].Weight, Term: term})
	}
	return nil
}

// TolerationsOf converts tolerations to package topology's type.
func TolerationsOf(given []Toleration) (list []topology.Toleration) {
	for _, t := range given {
		list = append(list, topology.Toleration{Key: t.Key, Value: t.Value, Effect: t.Effect, Exists: t.Operator == "Exists"})
	}
	return list
}

func termOf(o *Object, p Path, given *NodeTerm) (term topology.Term, err error) {
	for i := range given.MatchExpressions {
		e := &given.MatchExpressions[i]
		q, err := requirement(o, p.To("matchExpressions", i), &Expression{Key: e.Key, Operator: e.Operator, Values: e.Values})
		if err != nil {
			return nil, err
		}
		term = append(term, q)
	}
	for i, e := range given.MatchFields { // the only field is metadata.name
		q, err := requirement(o, p.To("matchFields", i), &Expression{Key: hostname, Operator: e.Operator, Values: e.Values})
		if err != nil {
			return nil, err
		}
		term = append(term, q)
	}
	return term, nil
}
