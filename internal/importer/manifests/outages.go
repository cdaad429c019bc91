package manifests

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/gate"
)

// An outage is a fault of an object that needs no simulation.
type outage struct {
	key    objectKey
	reason string // follows the object's name
}

func (s *Set) report(o outage) gate.Outage {
	at := s.objects[o.key]
	return gate.Outage{Object: o.key.String(), Reason: o.reason, File: at.file, Line: at.line}
}

// outagesNotIn returns the faults that another version lacks. One that both have is not the change's doing, and may
// only mean that an object is kept in another repository.
func (s *Set) outagesNotIn(other *Set) []outage {
	shared := map[outage]bool{}
	for _, o := range other.outages() {
		shared[o] = true
	}
	return lists.Filter(s.outages(), func(o outage) bool { return !shared[o] })
}

func (s *Set) outages() (all []outage) {
	hasLocalQueue := map[string]bool{}
	for key, o := range s.objects {
		if key.kind == "LocalQueue" {
			hasLocalQueue[textAt(o.body, "spec", "clusterQueue")] = true
		}
	}
	for _, key := range sortedKeys(s.objects) {
		o := s.objects[key]
		for _, version := range s.unservedVersions(key, o) {
			all = append(all, outage{key, "has the API version " + version + ", which is not served"})
		}
		onlyLends := key.kind == "ClusterQueue" && len(hasLocalQueue) > 0 && !hasLocalQueue[key.name]
		why := s.whyAdmitsNothing(key)
		if why != "" && !onlyLends {
			all = append(all, outage{key, "admits nothing, because " + why})
		}
		for _, partition := range partitionsOf(o.body) {
			all = append(all, yunikornContradictions(key, partition)...)
		}
	}
	return append(all, s.volcanoContradictions()...)
}

// whyAdmitsNothing returns "" unless an object is a queue of Kueue that lacks something to admit any job.
func (s *Set) whyAdmitsNothing(key objectKey) string {
	if key.group != kueueGroup || s.objects[key] == nil {
		return ""
	}
	lacks := func(kind, name string) bool {
		return s.objects[objectKey{group: kueueGroup, kind: kind, name: name}] == nil
	}
	spec := s.objects[key].body["spec"]
	target := textAt(spec, "clusterQueue")
	if key.kind == "LocalQueue" && len(s.dump.Queues) > 0 && lacks("ClusterQueue", target) {
		return fmt.Sprintf("its ClusterQueue %s does not exist", target)
	}
	if key.kind == "ClusterQueue" && valueAt(spec, "namespaceSelector") == nil {
		return "it has no namespaceSelector"
	}
	for _, check := range listAt(spec, "admissionChecksStrategy", "admissionChecks") {
		if lacks("AdmissionCheck", nameOfItem(check)) {
			return fmt.Sprintf("its AdmissionCheck %s does not exist", nameOfItem(check))
		}
	}
	return ""
}

// immutableFields are the fields of a spec that Kueue 0.19 does not let an update change. Those of a ResourceFlavor
// are immutable once it has a topology.
var immutableFields = map[string][]string{
	"LocalQueue":     {"clusterQueue"},
	"Topology":       {"levels"},
	"AdmissionCheck": {"controllerName"},
	"ResourceFlavor": {"nodeLabels", "tolerations", "topologyName"},
}

// rejectedUpdates returns the changes of immutable fields.
func rejectedUpdates(before *Set, changes []difference) (all []outage) {
	for _, d := range changes {
		if d.key.group != kueueGroup || len(d.path) < 2 || d.path[0] != "spec" {
			continue
		}
		field := fmt.Sprint(d.path[1])
		isPlainFlavor := d.key.kind == "ResourceFlavor" && textAt(before.objects[d.key].body, "spec", "topologyName") == ""
		if slices.Contains(immutableFields[d.key.kind], field) && !isPlainFlavor {
			all = append(all, outage{d.key, fmt.Sprintf("cannot be updated, because %s.spec.%s is immutable", d.key.kind, field)})
		}
	}
	return slices.Compact(all)
}

// stoppedQueues returns today's queues that the change stops, whether or not the log has jobs in them.
func (p *pair) stoppedQueues() (all []outage) {
	was, is := p.before.stopped(), p.after.stopped()
	for _, key := range sortedKeys(p.after.objects) {
		name := strings.TrimPrefix(key.namespace+"/"+key.name, "/")
		isExistingQueue := strings.HasSuffix(key.kind, "Queue") && p.before.objects[key] != nil
		if !isExistingQueue || !is[name] || was[name] {
			continue
		}
		why := "it is stopped"
		if key.kind == "LocalQueue" && !strings.HasPrefix(textAt(p.after.objects[key].body, "spec", "stopPolicy"), "Hold") {
			why = "its ClusterQueue does not select its namespace"
		}
		all = append(all, outage{key, "admits nothing, because " + why})
	}
	return all
}

func (v *version) stopped() map[string]bool {
	byName := map[string]bool{}
	for _, q := range v.sampled.File.Queues {
		byName[q.Name] = q.StopPolicy != ""
	}
	for _, l := range v.sampled.File.LocalQueues {
		byName[l.Name] = l.StopPolicy != ""
	}
	return byName
}
