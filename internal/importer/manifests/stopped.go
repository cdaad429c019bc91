package manifests

import (
	"fmt"
	"strings"
)

func queuesThatAdmitNothing(s *Set) (all []outage) {
	hasLocalQueue := map[string]bool{}
	for key, o := range s.objects {
		if key.kind == "LocalQueue" {
			hasLocalQueue[textAt(o.body, "spec", "clusterQueue")] = true
		}
	}
	for _, key := range s.keys() {
		onlyLends := key.kind == "ClusterQueue" && len(hasLocalQueue) > 0 && !hasLocalQueue[key.name]
		why := s.whyAdmitsNothing(key)
		if why != "" && !onlyLends {
			missing := textAt(s.objects[key].body, "spec", "clusterQueue")
			all = append(all, outage{key: key, reason: "admits nothing, because " + why, missing: missing})
		}
	}
	return all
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

// stoppedQueues returns today's queues that the change stops, whether or not the log has jobs in them.
func (u *update) stoppedQueues() (all []outage) {
	p := u.imported
	if p == nil {
		return newStopPolicies(u.differences)
	}
	was, is := p.before.stopped(), p.after.stopped()
	for _, key := range p.after.keys() {
		name := strings.TrimPrefix(key.namespace+"/"+key.name, "/")
		isExistingQueue := strings.HasSuffix(key.kind, "Queue") && p.before.objects[key] != nil
		if !isExistingQueue || !is[name] || was[name] {
			continue
		}
		why := "it is stopped"
		if key.kind == "LocalQueue" && !strings.HasPrefix(textAt(p.after.objects[key].body, "spec", "stopPolicy"), "Hold") {
			why = "its ClusterQueue does not select its namespace"
		}
		all = append(all, outage{key: key, reason: "admits nothing, because " + why})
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

// newStopPolicies finds stopped queues without an import.
func newStopPolicies(changes []difference) (all []outage) {
	holds := func(policy any) bool { return strings.HasPrefix(textAt(policy), "Hold") }
	for _, d := range changes {
		if d.path.String() == "spec.stopPolicy" && holds(d.after) && !holds(d.before) {
			all = append(all, outage{key: d.key, reason: "admits nothing, because it is stopped"})
		}
	}
	return all
}
