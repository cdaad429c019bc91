package verify

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

var yunikornUnits = recordedUnits{{"gpu", topology.Milli}, {"vcore", 1}, {"memory", 1}, {"pods", 1}}

// stepLength is the time between two steps in ns. The reservation delay passes in its first half.
const stepLength = int64(10e9)

type yunikornCase struct {
	ID           string             `json:"id"`
	NodeSort     string             `json:"node_sort"`
	Weights      map[string]float64 `json:"weights"`
	Reservations bool               `json:"reservations"`
	Nodes        []struct {
		Name     string
		Capacity map[string]int64
	} `json:"nodes"`
	Queues []struct {
		Path, Sort      string
		Guaranteed, Max map[string]int64
		Offset          int32 `json:"priority_offset"`
		Fence           bool  `json:"priority_fence"`
	} `json:"queues"`
	Apps  []yunikornApp `json:"apps"`
	Steps []struct {
		Op, App string
		After   jsonObject
	} `json:"steps"`
}

type yunikornApp struct {
	Name, Queue, Style string
	Priority           int32
	Groups             []yunikornGroup
}

type yunikornGroup struct {
	MinMember int32 `json:"min_member"`
	Pods      int32
	Request   map[string]int64
}

// params writes the configuration as a scenario would. No timer fires by itself, and the
// recordings have no shim whose rounds would delay a pod.
func (c *yunikornCase) params() map[string]string {
	params := map[string]string{"nodeSort": c.NodeSort, "preemption": "off", "timeout": "8760h",
		"schedulingInterval": "0s"}
	if !c.Reservations {
		params["reservations"] = "off"
	}
	for r, u := range yunikornUnits {
		if w, ok := c.Weights[u.name]; ok {
			params["weights"] += fmt.Sprintf("%s=%v ", clauses.ResourceKeys[r], w)
		}
	}
	var queues []*clauses.Clause
	for _, q := range c.Queues {
		spec := &clauses.Clause{Name: q.Path}
		spec.Set("application.sort.policy", q.Sort)
		spec.Set("priority.offset", q.Offset)
		spec.SetLimits("guaranteed", yunikornUnits.limits(q.Guaranteed))
		spec.SetLimits("max", yunikornUnits.limits(q.Max))
		if q.Fence {
			spec.Set("priority.policy", "fence")
		}
		queues = append(queues, spec)
	}
	params["queues"] = clauses.Format(queues...)
	return params
}

// config turns the steps submit and finish into arrivals and deletions, and fills the run's tables.
func (r *yunikornRun) config() (cfg *sim.Config, err error) {
	c := r.c
	cfg = &sim.Config{Until: int64(len(c.Steps)) * stepLength}
	for _, q := range c.Queues {
		cfg.Queues = append(cfg.Queues, quota.Queue{Name: q.Path})
	}
	for i, step := range c.Steps {
		at := int64(i) * stepLength
		app := slices.IndexFunc(c.Apps, func(a yunikornApp) bool { return a.Name == step.App })
		switch job, submitted := r.jobOf[step.App]; {
		case app < 0 || submitted == (step.Op == "submit") || step.After == nil:
			return nil, fmt.Errorf(`step %d: expected "after", and a listed app that is submitted first and once`, i)
		case step.Op == "submit":
			err = cmp.Or(err, r.addJob(cfg, &c.Apps[app], at))
		case step.Op == "finish":
			cfg.Actions = append(cfg.Actions,
				sim.Action{Time: at, Do: sim.DoDeleteJob, Job: job, Node: -1, Rank: -1})
		case step.Op != "pods" && step.Op != "timeout":
			return nil, fmt.Errorf("step %d is %q: expected submit, pods, timeout or finish", i, step.Op)
		}
	}
	var nodes []topology.Node
	for _, n := range c.Nodes {
		nodes = append(nodes, topology.Node{Name: n.Name,
			Allocatable: yunikornUnits.resources(n.Capacity)})
	}
	if err == nil {
		cfg.Cluster, err = topology.Build([]string{"host"}, nodes)
	}
	return cfg, err
}

func (r *yunikornRun) addJob(cfg *sim.Config, a *yunikornApp, at int64) error {
	job := workloads.Job{ID: a.Name, Queue: a.Queue, Priority: a.Priority, Submit: at,
		Duration: 2 * cfg.Until}
	for _, g := range a.Groups {
		count := max(g.MinMember, g.Pods)
		if count < 1 || count > maxCasePods {
			return fmt.Errorf("app %q: expected groups of 1 to %d pods", a.Name, maxCasePods)
		}
		job.PodSets = append(job.PodSets,
			workloads.PodSet{Count: count, Request: yunikornUnits.resources(g.Request)})
	}
	r.jobOf[a.Name], cfg.Jobs = int32(len(cfg.Jobs)), append(cfg.Jobs, job)
	r.apps, r.groups, r.sent = append(r.apps, a), append(r.groups, a.Groups...), append(r.sent,
		a.Style == "")
	return nil
}
