package kube

import (
	"maps"

	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// setRequests computes a pod's effective requests as kube-scheduler does: the maximum of all containers
// plus sidecars and of each init container plus earlier sidecars. Pod-level resources replace that
// value, and overhead is added. A missing request means zero, not a default.
func (d *Dump) setRequests(o *Object, spec *PodSpec, set *workloads.PodSet) {
	var running, most topology.Resources
	for i := range spec.InitContainers {
		r := d.container(o, &spec.InitContainers[i])
		if spec.InitContainers[i].RestartPolicy == "Always" {
			running = running.Plus(r)
			r = topology.Resources{}
		}
		most = larger(most, running.Plus(r))
	}
	for i := range spec.Containers {
		running = running.Plus(d.container(o, &spec.Containers[i]))
	}
	sum := larger(most, running)
	whole := spec.Resources.requests()
	for _, name := range sortedKeys(whole) {
		if r := ResourceOf(name); r == topology.CPU || r == topology.Memory { // the only pod-level resources
			sum[r], _ = Quantity(r, whole[name])
		}
	}
	set.Request = sum.Plus(spec.Overhead.resources(o.Kind+".overhead", &d.unknown))
	set.Request[topology.Pods] = 1
	for _, r := range []topology.Resource{topology.CPU, topology.Memory} {
		set.None[r] = set.Request[r] == 0
	}
}

func larger(a, b topology.Resources) topology.Resources {
	for r := range a {
		a[r] = max(a[r], b[r])
	}
	return a
}

// requests returns the requests, defaulted from the limits.
func (r *Resources) requests() Amounts {
	requests := maps.Clone(r.Limits)
	if requests == nil {
		requests = Amounts{}
	}
	maps.Copy(requests, r.Requests)
	return requests
}

func (d *Dump) container(o *Object, c *Container) topology.Resources {
	return c.Resources.requests().resources(o.Kind+".resources", &d.unknown)
}

// setNodeConstraints copies the node selector, tolerations and node affinity of the spec at p.
func setNodeConstraints(o *Object, p Path, spec *PodSpec, set *workloads.PodSet) error {
	for _, key := range sortedKeys(spec.NodeSelector) {
		set.NodeSelector = append(set.NodeSelector, topology.Requirement{Key: key, Operator: topology.In, Values: []string{spec.NodeSelector[key]}})
	}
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

// operators is indexed by topology.Operator.
var operators = []string{"In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt"}

func termOf(o *Object, p Path, given *NodeTerm) (term topology.Term, err error) {
	for i := range given.MatchExpressions {
		q, err := requirement(o, p.To("matchExpressions", i), (*Expression)(&given.MatchExpressions[i]))
		if err != nil {
			return nil, err
		}
		term = append(term, q)
	}
	return term, nil
}
