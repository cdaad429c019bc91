package kube

import (
	"cmp"
	"slices"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// A PodRule is a hard rule between pods: kube-scheduler enforces it, but Kueue's topology-aware
// scheduling assigns nodes without it.
type PodRule struct {
	Job string // namespace/name
	// Field is podAntiAffinity, podAffinity, topologySpreadConstraints, hostPort, or hostNetwork, which
	// makes every port a host port. It is schedulingConstraints for the topology that only a PodGroup requires.
	Field string
}

// PodRules returns one rule for each of the first few jobs that have any, including the jobs that
// Demand leaves out. The rules that a TrainJob takes from its runtime are known only after Demand.
func (d *Dump) PodRules() []PodRule { return d.podRules }

// notePodRule records a rule of a job whose pod templates are in source. It reads the YAML, because the
// conversion drops ports, PodSets without pods, unknown kinds and objects that cannot be simulated.
func (d *Dump) notePodRule(job, source *Object) {
	if len(d.podRules) == maxListed {
		return
	}
	budget := decode.MaxAliased
	field := findPodRule(decode.Child(source.node, "spec"), false, 0, &budget)
	if field == "" {
		return
	}
	// A Workload and a pod stand for their owner.
	name := cmp.Or(job.Name, job.text("metadata", "generateName"))
	if owners := decode.Items(decode.Child(job.node, "metadata", "ownerReferences")); len(owners) > 0 {
		name = cmp.Or(scalar(decode.Child(owners[0], "name")), name)
	}
	d.addPodRule(cmp.Or(job.Namespace, "default")+"/"+name, field)
}

func (d *Dump) addPodRule(job, field string) {
	name := decode.Printable(job)
	if len(d.podRules) < maxListed && !slices.ContainsFunc(d.podRules, func(r PodRule) bool { return r.Job == name }) {
		d.podRules = append(d.podRules, PodRule{Job: name, Field: field})
	}
}

// isOfKueue reports whether Kueue admits the pods of an object of any kind.
func isOfKueue(o *Object) bool {
	isWorkload := o.Kind == "Workload" && o.group() == kueueGroup
	return isWorkload || o.text("metadata", "labels", queueLabel) != "" || hasWorkloadMark(o)
}

// findPodRule returns the field of the first hard rule below n, or "". hostNetwork is that of the pod
// around n.
func findPodRule(n *yaml.Node, hostNetwork bool, depth int, budget *int) string {
	const maxDepth = 32
	if *budget--; n == nil || *budget < 0 || depth > maxDepth {
		return ""
	}
	n = decode.Resolve(n)
	for _, item := range decode.Items(n) {
		if field := findPodRule(item, hostNetwork, depth+1, budget); field != "" {
			return field
		}
	}
	hostNetwork = hostNetwork || isTrue(decode.Child(n, "hostNetwork"))
	for _, m := range decode.Members(n) {
		if field := podRuleOf(m.Key.Value, decode.Resolve(m.Value), hostNetwork); field != "" {
			return field
		}
		if field := findPodRule(m.Value, hostNetwork, depth+1, budget); field != "" {
			return field
		}
	}
	return ""
}

// podRuleOf returns the PodRule.Field for one key of a pod or container, or "" if it is no hard rule.
func podRuleOf(key string, value *yaml.Node, hostNetwork bool) string {
	const requiredTerms = "requiredDuringSchedulingIgnoredDuringExecution"
	switch {
	case key == "podAntiAffinity" && len(decode.Items(decode.Child(value, requiredTerms))) > 0:
		return "podAntiAffinity"
	case key == "podAffinity" && len(decode.Items(decode.Child(value, requiredTerms))) > 0:
		return "podAffinity"
	case key == "topologySpreadConstraints" && slices.ContainsFunc(decode.Items(value), isHardSpread):
		return "topologySpreadConstraints"
	case key == "ports" && slices.ContainsFunc(decode.Items(value), isHostPort):
		return "hostPort"
	case key == "ports" && hostNetwork && len(decode.Items(value)) > 0:
		return "hostNetwork"
	}
	return ""
}

func isHardSpread(constraint *yaml.Node) bool {
	return scalar(decode.Child(constraint, "whenUnsatisfiable")) != "ScheduleAnyway"
}

func isHostPort(port *yaml.Node) bool {
	number := scalar(decode.Child(port, "hostPort"))
	return number != "" && number != "0"
}

func isTrue(n *yaml.Node) bool {
	var value bool
	return n != nil && n.Decode(&value) == nil && value
}
