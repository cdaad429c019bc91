package kubernetes

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/workloads"
)

// checkNames validates the references between objects.
func (im *importer) checkNames() {
	im.checkTopologies()
	flavors := known(namesOf(im.dump.Flavors))
	for i := range im.dump.Queues {
		q := &im.dump.Queues[i]
		im.checkFlavors(&q.Object, q.T.Metadata.UID != "", q.T.Spec.ResourceGroups, flavors)
	}
	for i := range im.dump.Cohorts {
		c := &im.dump.Cohorts[i]
		im.checkFlavors(&c.Object, c.T.Metadata.UID != "", c.T.Spec.ResourceGroups, flavors)
	}
	im.checkLocalQueues()
	im.checkCycles()
}

func namesOf[T any](list []kube.Item[T]) []string {
	return lists.Map(list, func(item kube.Item[T]) string { return item.Name })
}

// names holds the object names of one kind, for lookups and suggestions.
type names struct {
	list []string
	has  map[string]bool
}

func known(list []string) *names {
	n := &names{list, map[string]bool{}}
	for _, name := range list {
		n.has[name] = true
	}
	return n
}

func (im *importer) checkTopologies() {
	topologies := known(namesOf(im.dump.Topologies))
	for i := range im.dump.Flavors {
		f := &im.dump.Flavors[i]
		if name := f.T.Spec.TopologyName; name != "" && !topologies.has[name] {
			if f.T.Metadata.UID != "" && len(topologies.list) > 0 {
				put(&im.inactive, f.Name, true)
				continue
			}
			im.missingReference(&f.Object, kube.At("spec", "topologyName"), "Topology", "topologies.kueue.x-k8s.io", name, topologies)
		}
	}
}

// missingReference reports a dangling reference.
func (im *importer) missingReference(o *kube.Object, p kube.Path, kind, resource, name string, among *names) {
	if len(among.list) == 0 {
		im.report(o.Fail(p, "%q: there is no %s: expected the output of `kubectl get %s` among the files", name, kind, resource))
		return
	}
	im.report(o.Fail(p, "%q: there is no such %s%s", name, kind, text.Hint(name, among.list)))
}

// checkFlavors validates references to flavors. A live cluster may have lost one.
func (im *importer) checkFlavors(o *kube.Object, served bool, groups []kube.ResourceGroup, flavors *names) {
	for i := range groups {
		for k := range groups[i].Flavors {
			switch name := groups[i].Flavors[k].Name; {
			case flavors.has[name], im.inactive[name]:
			case served && len(flavors.list) > 0:
				put(&im.inactive, name, true)
				im.dump.Flavors = append(im.dump.Flavors, kube.Item[kube.ResourceFlavor]{Object: kube.Object{Name: name}})
			default:
				im.missingReference(o, kube.At("spec", "resourceGroups", i, "flavors", k, "name"), "ResourceFlavor", "resourceflavors.kueue.x-k8s.io", name, flavors)
			}
		}
	}
}

// checkLocalQueues validates clusterQueue references. A live cluster can have LocalQueues whose
// ClusterQueue was deleted; they admit nothing and are skipped.
func (im *importer) checkLocalQueues() {
	queues := known(namesOf(im.dump.Queues))
	var kept []kube.Item[kube.LocalQueue]
	for i := range im.dump.LocalQueues {
		l := &im.dump.LocalQueues[i]
		switch name := l.T.Spec.ClusterQueue; {
		case queues.has[name]:
			kept = append(kept, *l)
		case l.T.Metadata.UID != "":
			im.noticeName(notice.KindNotImported, "queues-left-out", "LocalQueue names a missing ClusterQueue (%s): it is left out", "LocalQueues name missing ClusterQueues (%s): they are left out", l.Namespace+"/"+l.Name)
		default:
			im.missingReference(&l.Object, kube.At("spec", "clusterQueue"), "ClusterQueue", "clusterqueues.kueue.x-k8s.io", name, queues)
		}
	}
	im.dump.LocalQueues = kept
}

// checkCycles rejects cycles in the cohort tree.
func (im *importer) checkCycles() {
	parents := map[string]string{}
	for i := range im.dump.Cohorts {
		parents[im.dump.Cohorts[i].Name] = im.dump.Cohorts[i].T.ParentName()
	}
	for i := range im.dump.Cohorts {
		c := &im.dump.Cohorts[i]
		chain := []string{c.Name}
		for name := parents[c.Name]; name != "" && len(chain) <= len(parents); name = parents[name] {
			chain = append(chain, name)
			if name == c.Name {
				im.report(c.Fail(parentOf(c), "the cohort is its own ancestor: %s", strings.Join(chain, " is below ")))
				return
			}
		}
	}
}

func parentOf(c *kube.Item[kube.Cohort]) kube.Path {
	if c.T.Spec.ParentName != "" {
		return kube.At("spec", "parentName")
	}
	return kube.At("spec", "parent")
}

// inQueues returns the jobs whose queue exists. A dangling reference is skipped in a live
// cluster, where the Workload stays pending, and is an error in a manifest without a UID.
func (im *importer) inQueues(jobs []workloads.Job) (kept []workloads.Job) {
	var list []string
	for i := range im.dump.LocalQueues {
		list = append(list, im.dump.LocalQueues[i].Namespace+"/"+im.dump.LocalQueues[i].Name)
	}
	queues, volcano := known(list), im.dump.Batch("Queue")
	served := map[string]*kube.Item[kube.Workload]{}
	for i := range im.dump.Workloads {
		served[im.dump.Workloads[i].Namespace+"/"+im.dump.Workloads[i].Name] = &im.dump.Workloads[i]
	}
	hasKueue := len(im.dump.Queues) > 0
	listsLocalQueues := len(list) > 0 || im.dump.IsHistory() // otherwise the user may have forgotten them

	var lost lostWork
	kept = jobs[:0] // a copy of a large dump's jobs may not fit
	for i := range jobs {
		j := &jobs[i]
		w := served[j.ID]
		if im.dump.FollowsAdmission(j) {
			kept = append(kept, *j)
			continue
		}

		ofVolcano := func(q *kube.Object) bool { return q.Name == j.Queue }
		if hasKueue && !queues.has[j.Namespace+"/"+j.Queue] && slices.ContainsFunc(volcano, ofVolcano) {
			j.Queue = "" // Kueue's queues are the scenario's
		}
		if w == nil && j.Queue != "" {
			j.Queue = j.Namespace + "/" + j.Queue
		}
		ranBeforeKueueLeft := !hasKueue && im.dump.IsHistory() && kube.HasRun(j)
		switch {
		case queues.has[j.Queue], w == nil && (j.Queue == "" || !hasKueue), ranBeforeKueueLeft:
			kept = append(kept, *j)
		case j.Queue == "":
			im.noticeName(notice.KindNotImported, notice.JobsLeftOut, "Workload names no queue (%s): it is left out", "Workloads name no queue (%s): they are left out", j.ID)
		case w != nil && (w.T.Metadata.UID == "" || !listsLocalQueues):
			im.missingReference(&w.Object, kube.At("spec", "queueName"), "LocalQueue", "localqueues.kueue.x-k8s.io -A", j.Queue, queues)
		case kube.HasRun(j):
			lost.add(j)
		default:
			im.notModelled("the jobs of LocalQueue %s, which does not exist", j.Queue)
			im.noticeName(notice.KindNotImported, notice.JobsLeftOut, "Workload names a missing LocalQueue (%s): it is left out", "Workloads name missing LocalQueues (%s): they are left out", j.ID)
		}
	}
	im.noteLostWork(lost, kept)
	return kept
}
