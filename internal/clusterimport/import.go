package clusterimport

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/text"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/traces/kube"
	"github.com/gangplan/gangplan/workloads"
)

// TraceFile is the file of jobs that an imported scenario names.
const TraceFile = "workloads.jsonl"

// Import is the result of importing a dump.
type Import struct {
	File     *scenario.File
	Jobs     []workloads.Job // from the Workloads; empty if the workload is synthetic
	Scenario *scenario.Scenario

	Notes []string // omissions and assumptions, one sentence each

	trace []byte // content of TraceFile
}

type importer struct {
	dump    *kube.Dump
	file    scenario.File
	levels  map[string]string // name of a level by its node label
	labels  []string          // node label of each level, outermost first
	given   []LevelLabel      // user-supplied levels, which override a Topology
	keys    map[string]bool   // node labels used by any selector or flavor
	origins []origin          // source objects of scenario fields, for errors
	notes   []*note
	errs    kube.Errors
	Import
}

// New imports a dump. Levels default to those of a Topology, or are inferred from node labels.
// Validation errors are a kube.Errors positioned in the source objects.
func New(d *kube.Dump, name string, levels ...LevelLabel) (*Import, error) {
	im := &importer{dump: d, levels: map[string]string{}, keys: map[string]bool{}, given: levels}
	im.file = scenario.File{APIVersion: scenario.APIVersion, Kind: scenario.Kind, Name: name}
	if len(d.Nodes) == 0 {
		return nil, fmt.Errorf("no nodes: expected the output of `kubectl get nodes -o json` among the files%s", describeObjects(d))
	}
	im.checkNames()
	im.nameLevels()
	im.readLevels()
	im.readJobs()
	if len(im.errs) > 0 {
		return nil, im.errs[:min(len(im.errs), kube.MaxErrors)]
	}
	im.readFlavors()
	im.readQueues()
	im.needQueues()
	if err := im.readNodes(); err != nil {
		return nil, err
	}
	im.readConfiguration()
	im.readQuotaCheck()
	im.readPolicies()
	im.readFabric()
	im.noteObjects()
	return im.finish()
}

// describeObjects summarises the objects of a dump without nodes.
func describeObjects(d *kube.Dump) string {
	var have []string
	for _, list := range []struct {
		kind  string
		count int
	}{
		{"ClusterQueue", len(d.Queues)}, {"Cohort", len(d.Cohorts)}, {"LocalQueue", len(d.LocalQueues)}, {"ResourceFlavor", len(d.Flavors)},
		{"Topology", len(d.Topologies)}, {"Workload", len(d.Workloads)},
	} {
		if list.count > 0 {
			have = append(have, fmt.Sprintf("%d %s", list.count, list.kind))
		}
	}
	for _, k := range d.Ignored {
		have = append(have, fmt.Sprintf("%d %s", k.Count, k.Name))
	}
	if len(have) == 0 {
		return ", which have no objects"
	}
	return ", which have " + text.Few(have, maxListed)
}

func (im *importer) report(e *kube.Error) { im.errs = append(im.errs, e) }

// finish resolves the generated scenario to validate it.
func (im *importer) finish() (*Import, error) {
	im.file.NotModelled = im.dump.NotModelled()
	if err := im.writeTrace(); err != nil {
		return nil, err
	}
	s, err := im.file.ResolveFS(traceFS(im.trace), ".")
	if err != nil && im.dropFabric(err) {
		s, err = im.file.ResolveFS(traceFS(im.trace), ".")
	}
	if err != nil {
		return nil, im.locate(err)
	}
	im.File, im.Scenario, im.Notes = &im.file, s, im.sentences()
	return &im.Import, nil
}

// readJobs converts the Workloads and records the node labels that they select.
func (im *importer) readJobs() {
	jobs, notes, err := im.dump.Jobs(im.levels)
	if list, ok := err.(kube.Errors); ok {
		im.errs = append(im.errs, list...)
		return
	}
	for _, text := range notes {
		im.note("%s", text)
	}
	im.Jobs = im.inQueues(jobs)
	if len(im.Jobs) == 0 {
		im.placeholderWorkload()
		return
	}
	im.file.Workload.Trace = &scenario.Trace{File: TraceFile}
	for i := range im.Jobs {
		im.fitLevels(&im.Jobs[i])
		for s := range im.Jobs[i].PodSets {
			im.recordLabelKeys(&im.Jobs[i].PodSets[s])
		}
	}
}

// placeholderWorkload supplies a placeholder workload for a dump without Workloads.
func (im *importer) placeholderWorkload() {
	if slices.ContainsFunc(im.dump.Nodes, func(n kube.Item[kube.Node]) bool { return im.schedulable(&n) && im.hasGPUs(&n) }) {
		im.note("there are no Workloads: the workload is a synthetic mix")
		im.file.Workload.Synthetic = &scenario.SyntheticJobs{Mix: "deep-learning", Jobs: 1000, Load: 0.8}
		return
	}
	im.note("there are no Workloads, and no GPUs for a synthetic mix: the workload is one placeholder job")
	im.file.Workload.Jobs = []scenario.Job{{ID: "example", Duration: scenario.Duration(time.Hour), Pods: scenario.Pods{Pods: 1, GPUsPerPod: new(scenario.Milli)}}}
}

func (im *importer) recordLabelKeys(set *workloads.PodSet) {
	terms := append([]topology.Term{set.NodeSelector}, set.NodeAffinity.Required...)
	for _, t := range set.NodeAffinity.Preferred {
		terms = append(terms, t.Term)
	}
	for _, t := range terms {
		for _, r := range t {
			im.keys[r.Key] = true
		}
	}
}

func (im *importer) readFlavors() {
	for i := range im.dump.Flavors {
		f := &im.dump.Flavors[i]
		out := scenario.Flavor{Name: f.Name, NodeLabels: f.T.Spec.NodeLabels}
		for key := range maps.Keys(f.T.Spec.NodeLabels) {
			im.keys[key] = true
		}
		for _, t := range f.T.Spec.NodeTaints {
			out.NodeTaints = append(out.NodeTaints, scenario.Taint{Key: t.Key, Value: t.Value, Effect: t.Effect})
		}
		for _, t := range f.T.Spec.Tolerations {
			out.Tolerations = append(out.Tolerations, scenario.Toleration{Key: t.Key, Operator: t.Operator, Value: t.Value, Effect: t.Effect})
		}
		im.recordOrigin(&f.Object, nil, "flavors", i)
		im.file.Flavors = append(im.file.Flavors, out)
	}
}

// readPolicies lists the cluster's Kueue configuration, with plain kube-scheduler for comparison.
func (im *importer) readPolicies() {
	params := map[string]string{}
	if c := im.dump.Configuration; c != nil {
		im.fairSharing(c, params)
		im.gates(&c.T, params)
	}
	im.file.Policies = []scenario.Policy{{Name: "per-pod"}, {Name: "gang", Params: params}}
	if len(im.dump.Topologies) > 0 {
		im.file.Policies = append(im.file.Policies, scenario.Policy{Name: "gang-topology", Params: maps.Clone(params)})
	}
}

// needQueues drops flavors and cohorts if there is no ClusterQueue.
func (im *importer) needQueues() {
	if len(im.dump.Queues) > 0 {
		return
	}
	if len(im.file.Flavors)+len(im.file.Cohorts) > 0 {
		im.note("there are no ClusterQueues: one queue has all of the cluster, and flavors and cohorts are left out")
	}
	im.file.Flavors, im.file.Cohorts = nil, nil
}

// noteObjects adds notes for ignored and duplicate objects.
func (im *importer) noteObjects() {
	for _, k := range im.dump.Ignored {
		im.noteName("kind of object is not modelled: %s", "kinds of object are not modelled: %s", fmt.Sprintf("%d %s", k.Count, k.Name))
	}
	for i := range im.dump.Copies {
		im.noteName("object is an identical duplicate (%s): it counts once", "objects are identical duplicates (%s): they count once", im.dump.Copies[i].String())
	}
}

func sorted[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

// nameOf is the last part of a label, after the domain.
func nameOf(label string) string { return label[strings.LastIndexByte(label, '/')+1:] }
