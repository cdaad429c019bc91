package kube

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/workloads"
)

type volcanoJobSpec struct {
	MinAvailable  int32            `yaml:"minAvailable" min:"0"`
	Queue         string           `yaml:"queue"`
	PriorityClass string           `yaml:"priorityClassName"`
	Network       *networkTopology `yaml:"networkTopology"`
	Scheduler     string           `yaml:"schedulerName"`
	Policies      []volcanoPolicy  `yaml:"policies"`
	MaxRetry      int32            `yaml:"maxRetry" min:"0"`
	Tasks         []struct {
		Name         string          `yaml:"name"`
		Replicas     int32           `yaml:"replicas" min:"0"`
		MinAvailable *int32          `yaml:"minAvailable" min:"0"`
		Template     PodTemplate     `yaml:"template" need:"yes"`
		Policies     []volcanoPolicy `yaml:"policies"`
		DependsOn    struct {
			Names     []string `yaml:"name"`
			Iteration string   `yaml:"iteration" one:"any all"`
		} `yaml:"dependsOn"`

		// A task's maxRetry only raises the event TaskFailed, for which a policy is reported.
		_ struct{} `quiet:"maxRetry" also:"topologyPolicy partitionPolicy"`
	} `yaml:"tasks" need:"yes"`

	_ struct{} `quiet:"volumes plugins runningEstimate ttlSecondsAfterFinished minSuccess"`
}

type networkTopology struct {
	Mode     string `yaml:"mode" one:"hard soft"`
	Tier     *int32 `yaml:"highestTierAllowed" min:"0"`
	TierName string `yaml:"highestTierName"`
}

// request accepts nil. The default mode, hard, has no effect without a tier.
func (n *networkTopology) request() (t workloads.TopologyRequest) {
	switch {
	case n == nil:
	case n.Mode == "soft":
		t.Mode, t.Level = workloads.TopologyPreferred, podsets.TierLabel(1)
	case n.Tier != nil:
		t.Mode, t.Level = workloads.TopologyRequired, podsets.TierLabel(*n.Tier)
	case n.TierName != "":
		t.Mode, t.Level = workloads.TopologyRequired, n.TierName[strings.LastIndexByte(n.TierName, '/')+1:]
	}
	return t
}

// readVolcanoJob applies the defaults of Volcano's webhook. The default minAvailable counts tasks
// that depend on others too, so such a gang never forms while the plugin gang is on.
func readVolcanoJob(m *Manifests, o *Object) (gang, error) {
	s, g, err := readSpec[volcanoJobSpec](m, o)
	if err != nil {
		return g, err
	}
	g.queue, g.class, g.parts = s.Queue, s.PriorityClass, make([]part, len(s.Tasks))
	var roles []*workloads.Role
	var counts []int64
	var all, needed int64
	for i, t := range s.Tasks {
		p := &g.parts[i]
		*p = part{name: cmp.Or(t.Name, "default"+strconv.Itoa(i)), count: int64(t.Replicas), template: t.Template,
			at: specPath.To("tasks", i, "template")}
		p.setNetwork(s.Network)
		if s.Scheduler != volcanoScheduler {
			p.template.Spec.SchedulerName = cmp.Or(t.Template.Spec.SchedulerName, s.Scheduler)
		}
		if err := m.addPolicies(o, specPath.To("tasks", i, "policies"), t.Policies, p.name, &g); err != nil {
			return g, err
		}
		p.labels = map[string]string{"volcano.sh/task-spec": p.name}
		p.role.MinReady = min(t.Replicas, *cmp.Or(t.MinAvailable, &t.Replicas))
		if p.after(t.DependsOn.Names...); t.DependsOn.Iteration == "any" && len(t.DependsOn.Names) > 1 {
			m.dump.unknown.add("dependsOn with the iteration any: it counts as all")
		}
		roles, counts = append(roles, &p.role), append(counts, p.count)
		all, needed = all+p.count, needed+int64(p.role.MinReady)
	}
	needed = max(1, cmp.Or(int64(s.MinAvailable), needed))
	// With dependencies, a low minAvailable only lets the first tasks start.
	if needed > all || slices.ContainsFunc(roles, func(r *workloads.Role) bool { return r.After != nil }) {
		g.minMember = int32(min(needed, workloads.MaxPods))
	} else {
		setMinimum(roles, counts, needed)
	}
	err = m.addPolicies(o, specPath.To("policies"), s.Policies, "", &g)
	if len(g.policies) > 0 && s.MaxRetry != workloads.DefaultMaxRetry {
		g.maxRetry = s.MaxRetry
	}
	return g, err
}
