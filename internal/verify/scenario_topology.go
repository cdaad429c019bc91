package verify

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// topologyPolicy configures gang-topology with a default topology request or a placement algorithm.
func topologyPolicy(p *file.Policy, base, variant string) {
	p.Name = "gang-topology"
	if name, ok := strings.CutPrefix(base, "TAS "); ok {
		if name == "Balanced" {
			p.Params["balanced"] = "on"
			return
		}
		p.Params["mode"], p.Params["placement"] = "unconstrained", name
		return
	}
	mode, level, _ := strings.Cut(variant, " ")
	switch mode {
	case "":
	case "required", "preferred", "unconstrained":
		p.Params["mode"] = mode
		if level != "" {
			p.Params["level"] = level
		}
	default:
		p.Params["placement"] = variant
	}
}

// convertRacks makes the nodes of racks that list their hosts.
func convertRacks(f *file.File, given any) error {
	racks, ok := given.([]any)
	if !ok {
		return cannot("racks that do not list their hosts")
	}
	f.Cluster.Levels = []string{"rack", "host"}
	for _, raw := range racks {
		rack, _ := raw.(map[string]any)
		if err := onlyKeys("rack", rack, "name", "hosts"); err != nil {
			return err
		}
		hosts, _ := rack["hosts"].([]any)
		for _, raw := range hosts {
			n, err := convertNode(raw, len(f.Cluster.Nodes))
			if err != nil {
				return err
			}
			n.Path = []string{asString(rack["name"])}
			f.Cluster.Nodes = append(f.Cluster.Nodes, n)
		}
	}
	return nil
}

// convertGroups builds leaf groups from their sizes. Each superpod lists the sizes of its groups;
// one without a list takes the rest.
func (c *scenarioCase) convertGroups(f *file.File) error {
	left := numbers(c.Cluster["leaf_groups"])
	superpods, _ := c.Cluster["superpods"].([]any)
	type pod struct {
		name  string
		sizes []int
	}
	var pods []pod
	for _, raw := range superpods {
		s, _ := raw.(map[string]any)
		p := pod{asString(s["name"]), numbers(s["leaf_groups"])}
		for _, size := range p.sizes {
			i := slices.Index(left, size)
			if i < 0 {
				return cannot("a superpod with a leaf group of %d, of which there is none left", size)
			}
			left = slices.Delete(left, i, i+1)
		}
		pods = append(pods, p)
	}
	f.Cluster.Levels = []string{"superpod", "leaf", "host"}
	for _, p := range pods {
		if p.sizes == nil {
			p.sizes, left = left, nil
		}
		for i, size := range p.sizes {
			leaf := fmt.Sprintf("%s-%02d", p.name, i)
			f.Cluster.Nodes = append(f.Cluster.Nodes, file.Node{Name: leaf, Count: size,
				GPUs: int(number(c.Cluster["gpus_per_host"])), Path: []string{p.name, leaf}})
		}
	}
	if len(left) > 0 {
		return cannot("leaf groups in no superpod")
	}
	return nil
}

// numbers returns a list of whole numbers, or nil.
func numbers(v any) []int {
	list, _ := v.([]any)
	return lists.Map(list, func(x any) int { return int(number(x)) })
}

func convertTopology(given any) (*file.Topology, error) {
	t, ok := given.(map[string]any)
	if !ok {
		return nil, nil
	}
	if err := onlyKeys("topology", t, "required", "preferred", "unconstrained"); err != nil {
		return nil, err
	}
	return &file.Topology{Required: asString(t["required"]), Preferred: asString(t["preferred"]), Unconstrained: t["unconstrained"] == true}, nil
}

// separateRuns returns a case for each expectation about a single job on the empty cluster.
func (c *scenarioCase) separateRuns() []*scenarioCase {
	var out []*scenarioCase
	for _, key := range slices.Sorted(maps.Keys(c.Expect)) {
		var hosts int
		var level string
		if n, _ := fmt.Sscanf(key, "job needing %d hosts in one %s", &hosts, &level); n != 2 {
			continue
		}
		v := *c
		v.ID += "/" + key
		v.Policy = []string{"gang-topology/required " + level}
		v.Expect, _ = c.Expect[key].(map[string]any)
		v.Jobs = []map[string]any{{"id": "alone", "pods": float64(hosts), "gpus_per_pod": c.Cluster["gpus_per_host"], "duration": 1.0}}
		out = append(out, &v)
	}
	return out
}

// verdict checks that the only job never fits, and the stated size of the largest domain.
func verdict(r *caseRun, want any) (any, error) {
	kind, why, _ := strings.Cut(asString(want), " (")
	if kind != "never satisfiable" {
		return nil, cannot("the verdict %v", want)
	}
	if !slices.ContainsFunc(r.result.Findings, func(f sim.Finding) bool { return f.Kind == sim.NeverFits }) {
		return "satisfiable", nil
	}
	var name string
	var size int
	if n, _ := fmt.Sscanf(why, "largest %s group is %d", &name, &size); n == 2 && r.largest(name) != size {
		return fmt.Sprintf("never satisfiable (largest %s group is %d)", name, r.largest(name)), nil
	}
	return want, nil
}

// largest counts the hosts of the largest domain of a level.
func (r *caseRun) largest(level string) int {
	c := r.scenario.Config.Cluster
	l, most := c.Level(level), int32(0)
	if l < 0 {
		return 0
	}
	for d, last := c.DomainsAt(l); d < last; d++ {
		most = max(most, c.Domains[d].Last-c.Domains[d].First)
	}
	return int(most)
}

// nodesOf lists the nodes of a job's pods by rank, as they were bound first.
func (r *caseRun) nodesOf(j int32) any {
	nodes := make([]any, r.result.Row(int(j)).Pods)
	for _, t := range r.transitions {
		if t.Kind == sim.Bind && t.Job == j && nodes[t.Rank] == nil {
			nodes[t.Rank] = r.scenario.Config.Cluster.Nodes[t.Place].Name
		}
	}
	return nodes
}

// assignment counts the pods in each domain of the level that the expectation names, or in
// each node.
func assignment(r *caseRun, want any) (any, error) {
	c := r.scenario.Config.Cluster
	asked, _ := want.(map[string]any)
	level := int32(-1)
	for d := range c.Domains {
		if _, ok := asked[c.Domains[d].Name]; ok {
			level = c.Domains[d].Level
		}
	}
	if level < 0 {
		return nil, cannot("an assignment to %v", want)
	}
	got := map[string]any{}
	for _, t := range r.transitions {
		if t.Kind == sim.Bind {
			increment(got, c.Domains[c.DomainOf(t.Place, level)].Name)
		}
	}
	return got, nil
}

// concurrent is the most jobs that ever ran at once.
func concurrent(r *caseRun, _ any) (any, error) {
	running, most := map[int32]bool{}, 0
	for _, t := range r.transitions {
		switch t.Kind {
		case sim.Barrier:
			running[t.Job] = true
		case sim.Finish, sim.Evict, sim.Fail, sim.Deactivate:
			delete(running, t.Job)
		}
		most = max(most, len(running))
	}
	return float64(most), nil
}

// firstWave counts the hosts used in the first instant with a binding.
func (r *caseRun) firstWave() int {
	used, at := map[int32]bool{}, int64(-1)
	for _, t := range r.transitions {
		if t.Kind == sim.Bind && (at < 0 || t.Time == at) {
			at = t.Time
			used[t.Place] = true
		}
	}
	return len(used)
}

func hostsUsed(r *caseRun, _ any) (any, error) { return float64(r.firstWave()), nil }

func hostsIdle(r *caseRun, _ any) (any, error) {
	return float64(len(r.scenario.Config.Cluster.Nodes) - r.firstWave()), nil
}

// settled measures a second run of the scenario, which ends just after the last submission.
func settled(measure func(then *sim.Result) float64) measureFunc {
	return func(r *caseRun, _ any) (any, error) {
		then, err := r.until(r.lastSubmission() + 1)
		if err != nil {
			return nil, err
		}
		return measure(then), nil
	}
}

func (r *caseRun) lastSubmission() int64 { return r.scenario.Config.Job(r.result.NumJobs() - 1).Submit }

func inStates(states ...sim.JobState) func(*sim.Result) float64 {
	return func(r *sim.Result) float64 {
		return countJobs(r, func(row sim.JobRow) bool { return slices.Contains(states, row.State) })
	}
}

func freeGPUs(then *sim.Result) float64 {
	var free int64
	for m := range then.Books.Models() {
		for a, rate := range then.Books.Rates(m) {
			if ledger.Account(a).Unallocated() {
				free += rate
			}
		}
	}
	return float64(free) / topology.Milli
}

func strandedGPUs(then *sim.Result) float64 { return float64(then.Last.Stranded()) / topology.Milli }
