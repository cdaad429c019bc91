package verify

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

var volcanoUnits = recordedUnits{{"gpu", topology.Milli}, {"cpu", 1}, {"memory", 1 << 20},
	{"pods", 1}}

// sessionAt is the time of the recorded session, in ns. The running pods are bound before it.
const sessionAt = int64(1e9)

type volcanoCase struct {
	ID       string       `json:"id"`
	Input    volcanoInput `json:"input"`
	Expected jsonObject   `json:"expected"`
}

type volcanoInput struct {
	Config struct {
		Actions string
		Tiers   []struct{ Plugins []jsonObject }
	}
	Nodes []struct {
		Name        string
		Allocatable map[string]int64
	}
	HyperNodes []struct {
		Name    string
		Tier    int
		Members []string
	}
	Queues []volcanoQueue
	Jobs   []volcanoJob
}

type volcanoQueue struct {
	Name                            string
	Created, Weight, Priority       int64
	Reclaimable                     bool
	Capability, Deserved, Guarantee map[string]int64
}

type volcanoJob struct {
	Name, Queue, Phase string
	Created            int64
	Priority           int32
	Preemptable        bool
	MinMember          int32            `json:"min_member"`
	MinResources       map[string]int64 `json:"min_resources"`
	Topology           struct {
		Mode        string
		HighestTier int `json:"highest_tier"`
	}
	Roles []struct {
		Name               string
		Min, Pending       int32
		Request            map[string]int64
		Running, Releasing []string
	}
}

// barrier returns the pods of each role that make the job's gang, from which simulations derive the
// PodGroup. It is nil if the recorded minima contradict each other or leave the roles open.
func (j *volcanoJob) barrier() []int32 {
	var minima []int32
	var sum int32
	for _, r := range j.Roles {
		n := r.Min
		if len(j.Roles) == 1 && n == 0 {
			n = j.MinMember
		}
		if n < 0 || int(n) > len(r.Running)+len(r.Releasing)+int(r.Pending) {
			return nil
		}
		minima, sum = append(minima, n), sum+n
	}
	if sum == 0 || sum != j.MinMember {
		return nil
	}
	return minima
}

// hasDerivedResources reports whether minResources is absent or that of the barrier's pods.
func (j *volcanoJob) hasDerivedResources() bool {
	var sum topology.Resources
	for i, n := range j.barrier() {
		sum = sum.Plus(volcanoUnits.resources(j.Roles[i].Request).Times(int64(n)))
	}
	recorded := volcanoUnits.resources(j.MinResources)
	recorded[topology.Pods] = sum[topology.Pods] // enqueue does not count pods
	return j.MinResources == nil || j.barrier() != nil && sum == recorded
}

// params writes the configuration as a scenario would.
func (in *volcanoInput) params() map[string]string {
	var tiers []string
	for _, tier := range in.Config.Tiers {
		var list []*clauses.Clause
		for _, plugin := range tier.Plugins {
			c := &clauses.Clause{Name: fmt.Sprint(plugin["name"])}
			arguments, _ := plugin["arguments"].(jsonObject)
			maps.Copy(plugin, arguments)
			for key, value := range plugin {
				if key != "name" && key != "arguments" {
					c.Set(key, value)
				}
			}
			list = append(list, c)
		}
		tiers = append(tiers, clauses.Format(list...))
	}
	var queues []*clauses.Clause
	for _, q := range in.Queues {
		c := &clauses.Clause{Name: q.Name}
		c.Set("weight", q.Weight)
		c.Set("priority", q.Priority)
		c.Set("reclaimable", q.Reclaimable)
		c.SetLimits("capability", volcanoUnits.limits(q.Capability))
		c.SetLimits("deserved", volcanoUnits.limits(q.Deserved))
		c.SetLimits("guarantee", volcanoUnits.limits(q.Guarantee))
		queues = append(queues, c)
	}
	return map[string]string{"actions": in.Config.Actions, "tiers": strings.Join(tiers, "; "),
		"queues": clauses.Format(queues...), "period": "1s"}
}

func (in *volcanoInput) cluster() (*topology.Cluster, error) {
	parent, tiers := map[string]string{}, 0
	for _, h := range in.HyperNodes {
		tiers = min(max(tiers, h.Tier), len(in.HyperNodes))
		for _, m := range h.Members {
			parent[m] = h.Name
		}
	}
	var levels []string
	for tier := tiers; tier > 0; tier-- {
		levels = append(levels, fmt.Sprint("tier", tier))
	}
	var nodes []topology.Node
	for _, n := range in.Nodes {
		path := make([]string, tiers)
		for i, name := tiers-1, parent[n.Name]; i >= 0; i, name = i-1, parent[name] {
			path[i] = name
		}
		nodes = append(nodes, topology.Node{Name: n.Name, Path: path,
			Allocatable: volcanoUnits.resources(n.Allocatable)})
	}
	return topology.Build(append(levels, "host"), nodes)
}

// config sorts queues and jobs by age, and deletes the releasing pods just before the session.
func (in *volcanoInput) config() (*sim.Config, error) {
	slices.SortStableFunc(in.Queues,
		func(a, b volcanoQueue) int { return cmp.Compare(a.Created, b.Created) })
	slices.SortStableFunc(in.Jobs, func(a,
		b volcanoJob) int {
		return cmp.Compare(a.Created, b.Created)
	})
	cluster, err := in.cluster()
	const long = 10 * sessionAt
	cfg := &sim.Config{Cluster: cluster, Until: sessionAt,
		Timing: sim.Timing{Termination: long, Replace: long, ReplaceMax: long}}
	for _, q := range in.Queues {
		cfg.Queues = append(cfg.Queues, quota.Queue{Name: q.Name})
	}
	modes := map[string]workloads.TopologyMode{"hard": workloads.TopologyRequired,
		"soft": workloads.TopologyPreferred}
	for i, j := range in.Jobs {
		job := workloads.Job{ID: j.Name, Queue: j.Queue, Priority: j.Priority, Duration: long,
			PodsAtOnce: true, NoMinResources: j.MinResources == nil}
		request := workloads.TopologyRequest{Mode: modes[j.Topology.Mode]}
		if request.Mode != workloads.TopologyNone {
			request.Level = fmt.Sprint("tier", j.Topology.HighestTier)
		}
		for _, r := range j.Roles {
			for k := range r.Releasing {
				cfg.Actions = append(cfg.Actions, sim.Action{Time: sessionAt, Do: sim.DoDeletePod, Node: -1,
					Job: int32(i), Rank: job.Pods() + int32(len(r.Running)+k)})
			}
			if r.Pending < 0 || r.Pending > maxCasePods {
				return nil, fmt.Errorf("job %q: expected 0 to %d pending pods", j.Name, maxCasePods)
			}
			job.PodSets = append(job.PodSets, workloads.PodSet{Name: r.Name, Topology: request,
				Count: int32(len(r.Running)+len(r.Releasing)) + r.Pending, Request: volcanoUnits.resources(r.Request),
				NotPreemptable: !j.Preemptable})
		}
		for k, n := range j.barrier() {
			if n < job.PodSets[k].Count {
				job.PodSets[k].Role = &workloads.Role{MinReady: n, Optional: n == 0}
			}
		}
		cfg.Jobs = append(cfg.Jobs, job)
	}
	return cfg, err
}
