package kube

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// requests holds amounts by resource name, in the units of Quantity.
type requests map[string]int64

// scaleOf returns how many of those units make one of a resource.
func scaleOf(name string) int64 {
	if r := ResourceOf(name); r == topology.GPU || r == topology.CPU {
		return topology.Milli
	}
	return 1
}

// requestsOf parses lists of quantities. A later list overrides an earlier one.
func requestsOf(lists ...Amounts) requests {
	r := requests{}
	for _, list := range lists {
		for name, text := range list {
			r[name], _ = Quantity(ResourceOf(name), text)
		}
	}
	return r
}

func (r requests) add(o requests) {
	for name, n := range o {
		r[name] = min(r[name]+n, unlimited)
	}
}

func (r requests) raise(o requests) {
	for name, n := range o {
		r[name] = max(r[name], n)
	}
}

// put makes r the requests of a PodSet. GPUs of every vendor count in its GPU total, and all but
// NVIDIA's also by name. A missing request means zero, not a default.
func (r requests) put(set *workloads.PodSet) {
	set.Request, set.Extended = topology.Resources{}, nil
	for name, n := range r {
		kind := ResourceOf(name)
		if kind != NoUnit {
			set.Request[kind] += n
		}
		if n >= scaleOf(name) && (kind == NoUnit || kind.String() != name) {
			if set.Extended == nil {
				set.Extended = map[string]int64{}
			}
			set.Extended[name] = n / scaleOf(name)
		}
	}
	set.Request[topology.Pods] = 1
	for _, kind := range []topology.Resource{topology.CPU, topology.Memory} {
		set.None[kind] = set.Request[kind] == 0
	}
}

// podRequests computes a pod's effective requests as kube-scheduler does: the maximum of all
// containers plus sidecars and of each init container plus earlier sidecars. Pod-level resources
// replace that value, and overhead is added. The LimitRanges of the namespace apply, if it is not "".
func (d *Dump) podRequests(namespace string, spec *PodSpec) requests {
	running, most := requests{}, requests{}
	for i := range spec.InitContainers {
		r := d.containerRequests(namespace, &spec.InitContainers[i])
		r.add(running)
		if most.raise(r); spec.InitContainers[i].RestartPolicy == "Always" {
			running = r
		}
	}
	for i := range spec.Containers {
		running.add(d.containerRequests(namespace, &spec.Containers[i]))
	}
	most.raise(running)
	for name, n := range requestsOf(spec.Resources.Limits, spec.Resources.Requests) {
		if name == "cpu" || name == "memory" {
			most[name] = n
		}
	}
	d.checkLimits(namespace, "Pod", most)
	if c := find(d.runtimeClasses, "RuntimeClass", "", spec.RuntimeClassName); c != nil && spec.Overhead == nil {
		most.add(requestsOf(c.Overhead.PodFixed))
	}
	most.add(requestsOf(spec.Overhead))
	return most
}

// containerRequests defaults a request to the container's limit, and then to a LimitRange's.
func (d *Dump) containerRequests(namespace string, c *Container) requests {
	var lists []Amounts
	for _, l := range slices.Backward(d.limitsOf(namespace, "Container")) {
		lists = append(lists, l.Min, l.Max, l.Default, l.DefaultRequest)
	}
	r := requestsOf(append(lists, c.Resources.Limits, c.Resources.Requests)...)
	d.checkLimits(namespace, "Container", r)
	return r
}

func (d *Dump) limitsOf(namespace, kind string) (items []limitRangeItem) {
	for i := range d.limitRanges {
		for _, l := range d.limitRanges[i].T.Spec.Limits {
			if d.limitRanges[i].Namespace == namespace && l.Type == kind {
				items = append(items, l)
			}
		}
	}
	return items
}

func (d *Dump) checkLimits(namespace, kind string, r requests) {
	for _, l := range d.limitsOf(namespace, kind) {
		least, most := requestsOf(l.Min), requestsOf(l.Max)
		for _, name := range sortedKeys(r) {
			if limit, ok := most[name]; r[name] < least[name] || ok && r[name] > limit {
				d.unknown.add("the bounds on " + name + " of the LimitRange of " + namespace + ": pods outside them run")
			}
		}
	}
}

// completePod sets what a PodSet takes from other objects, so it runs after all files are read.
// booked is the quota that Kueue charged for one pod, or nil. It stands in for the LimitRanges and
// claim templates that have since changed or that the dump lacks.
func (d *Dump) completePod(namespace string, spec *PodSpec, booked requests, set *workloads.PodSet) {
	limits := namespace
	if booked != nil {
		limits = ""
	}
	r := d.podRequests(limits, spec)
	missing := d.addClaims(namespace, spec, r)
	if missing != "" && booked == nil {
		d.unknown.add("the devices of " + missing + ", which is not among the objects")
	}
	for name, n := range booked {
		switch _, requested := r[name]; {
		case d.isOutput(name):
		case requested || missing != "" || name == "cpu" || name == "memory" || name == "ephemeral-storage":
			r[name] = max(r[name], n)
		case name != "pods" && n > 0:
			d.unknown.add("quota that Kueue booked for resources that the pods do not request: add its Configuration to the files")
		}
	}
	r.put(set)
	set.NodeSelector = append(slices.Clip(set.NodeSelector), d.claimedModels(namespace, spec)...)
	if c := find(d.runtimeClasses, "RuntimeClass", "", spec.RuntimeClassName); c != nil {
		set.NodeSelector = slices.Concat(set.NodeSelector, podsets.Equalities(c.Scheduling.NodeSelector))
		set.Tolerations = slices.Concat(set.Tolerations, TolerationsOf(c.Scheduling.Tolerations))
	} else if spec.RuntimeClassName != "" {
		d.unknown.add("RuntimeClass " + spec.RuntimeClassName + ", which is not among the objects")
	}
}

// isOutput reports whether Kueue computes the quota of a resource from something else.
func (d *Dump) isOutput(name string) bool {
	if d.Configuration == nil || d.Configuration.T.Resources == nil {
		return false
	}
	for _, t := range d.Configuration.T.Resources.Transformations {
		if t.Outputs[name] != "" {
			return true
		}
	}
	for _, m := range d.Configuration.T.Resources.DeviceClassMappings {
		if m.Name == name && len(m.Sources) > 0 {
			return true
		}
	}
	return false
}

// notePod reports the values of a pod's fields that are not modelled.
func (d *Dump) notePod(spec *PodSpec) {
	for _, c := range spec.Containers {
		for _, p := range c.Ports {
			if p.HostPort != 0 || spec.HostNetwork {
				d.unknown.add("host ports: pods that use the same one may share a node")
			}
		}
	}
	for _, t := range spec.Tolerations {
		if t.Operator == "Lt" || t.Operator == "Gt" {
			d.unknown.add("tolerations with the operator " + t.Operator + ": it counts as Equal")
		}
	}
}
