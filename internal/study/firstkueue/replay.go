package firstkueue

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/importer/manifests"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/workloads"
)

// This file makes the replay of the files. The search reads their text with the reader of manifests, and the advised scenario
// names the same files for the same reader. So no figure rests on another Kueue than the written one.

// Settings returns the paths and the values, in turn, that give a scenario the objects of the files. ofPolicy has those that make
// its policy Kueue with topology.
func (d *Design) Settings(s *scenario.Scenario, ofPolicy []string) ([]string, error) {
	pairs := slices.Concat(ofPolicy, d.withoutObjects())
	for i, n := range s.Parsed().Cluster.Nodes {
		if missing := lists.Find(d.Unlabelled, func(l *NodeLabels) bool { return l.Node == n.Name }); missing != nil {
			pairs = append(pairs, fmt.Sprintf("cluster.nodes[%d].labels", i), file.Inline(lists.Merged(n.Labels, missing.Labels)))
		}
	}
	base, err := with(s.Parsed(), pairs)
	if err != nil {
		return nil, err
	}

	objects, err := manifests.Parse(Folder, d.Objects())
	if err != nil {
		return nil, err
	}
	fields, err := manifests.KueueFields(base, s, objects)
	for _, field := range fields {
		pairs = append(pairs, field.Path, field.Value)
	}
	return pairs, err
}

// Naming returns a scenario that has had the Settings, but with the name of the files' folder in place of their objects.
func (d *Design) Naming(f *file.File) (*file.File, error) {
	return with(f, append(d.withoutObjects(), "manifests", Folder))
}

// withoutObjects returns the settings that remove from a scenario what manifests give.
func (d *Design) withoutObjects() (pairs []string) {
	for _, path := range manifests.FieldsOfKueue {
		pairs = append(pairs, path, "null")
	}

	routes := map[string]string{}
	for name, namespace := range d.routes {
		routes[name] = d.queueOf(namespace)
	}
	if d.MovesEveryTeam() {
		routes[file.AllOtherNames] = d.Shared
	}
	if len(routes) == 0 {
		return append(pairs, "workload.queues", "null")
	}
	return append(pairs, "workload.queues", file.Inline(routes))
}

// submittedWithoutQueues returns the key that a job has in workload.queues once its scenario has no ResourceQuotas.
func submittedWithoutQueues(j *workloads.Job) string {
	pooled := *j
	pooled.Queue = ""
	return workload.SubmittedTo(&pooled)
}

func with(f *file.File, pairs []string) (*file.File, error) {
	var overrides []file.Override
	for pair := range slices.Chunk(pairs, 2) {
		o, err := file.Set("advise", pair[0], pair[1])
		if err != nil {
			return nil, err
		}
		overrides = append(overrides, o)
	}
	return f.With(overrides...)
}

// ReplacedFields returns the top-level fields of a scenario that the files replace.
func ReplacedFields() []string { return manifests.FieldsOfKueue }
