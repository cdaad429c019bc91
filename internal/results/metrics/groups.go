package metrics

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/sim"
)

// GroupKind is the property by which jobs are grouped.
type GroupKind string

// The kinds of group, in the order in which a Run lists them.
const (
	BySize     GroupKind = "size"
	ByQueue    GroupKind = "queue"
	ByTenant   GroupKind = "tenant"
	ByPriority GroupKind = "priority"
)

// Group measures the jobs of one size class, queue, tenant or priority that were submitted in the
// measurement window, followed to their end.
type Group struct {
	Kind    GroupKind `json:"kind"`
	Name    string    `json:"name"` // for a size class, its SizeName
	Metrics Values    `json:"metrics"`
}

// Label names the group's jobs in a sentence: "jobs of 2 to 8 GPUs", "jobs of queue a".
func (g *Group) Label() string {
	for class := range NumSizes {
		if g.Kind == BySize && g.Name == SizeName(class) {
			return "jobs of " + SizeLabel(class)
		}
	}
	return "jobs of " + string(g.Kind) + " " + cmp.Or(g.Name, "(none)")
}

// groupSums is what the metrics of a group are computed from.
type groupSums struct {
	delays delays
	waits  stats.Sample // ns
}

func (s *groupSums) add(row *sim.JobRow, final bool) {
	s.delays.add(row, final)
	addSince(&s.waits, row.Submit, row.FirstStart)
}

// groupMetric is a number that every group has. It has the name of the run's metric that it narrows.
type groupMetric struct {
	name  string
	value func(s *groupSums) (float64, bool)
}

var groupMetrics = []groupMetric{
	{"work.jobs", func(s *groupSums) (float64, bool) { return float64(s.delays.jobs), true }},
	{JobDelay, func(s *groupSums) (float64, bool) { return s.delays.jobDelay() }},
	{WorkDelay, func(s *groupSums) (float64, bool) { return s.delays.workDelay() }},
	{UndoneWork, func(s *groupSums) (float64, bool) { return s.delays.undoneHours() }},
	{"wait.mean_seconds", func(s *groupSums) (float64, bool) {
		ns, ok := s.waits.Mean()
		return ns / 1e9, ok
	}},
	{"wait.p50_seconds", waitQuantile(50)},
	{"wait.p95_seconds", waitQuantile(95)},
	{"wait.max_seconds", waitQuantile(100)},
}

func waitQuantile(percent int) func(s *groupSums) (float64, bool) {
	return func(s *groupSums) (float64, bool) {
		ns, ok := s.waits.Quantile(percent)
		return float64(ns) / 1e9, ok
	}
}

// grouping holds the sums of one kind of group, by key.
type grouping[K cmp.Ordered] map[K]*groupSums

func (g grouping[K]) of(key K) *groupSums {
	if g[key] == nil {
		g[key] = &groupSums{}
	}
	return g[key]
}

// groups measures the groups in the order of their keys.
func (g grouping[K]) groups(kind GroupKind, name func(K) string) (list []Group) {
	for _, key := range slices.Sorted(maps.Keys(g)) {
		group := Group{Kind: kind, Name: name(key)}
		for _, m := range groupMetrics {
			number, ok := m.value(g[key])
			group.Metrics = append(group.Metrics, newValue(m.name, number, ok))
		}
		list = append(list, group)
	}
	return list
}

// maxPriorities is the number of distinct priorities above which they are no classes of jobs, as in
// a log that records a computed priority for each job.
const maxPriorities = 32

// measureGroups returns the groups that have jobs. It leaves out tenants if no job names one, and
// priorities if all are equal.
func measureGroups(r *sim.Result) []Group {
	if !hasJobs(r) {
		return nil
	}
	window, _ := windowOf(r)
	hasTenants, hasPriorities := groupedBy(r.Config)
	sizes, queues, tenants, priorities := grouping[int]{}, grouping[int32]{}, grouping[string]{}, grouping[int32]{}
	for j := range r.NumJobs() {
		row, final := r.Outcome(j)
		if !inWindow(&row, window) {
			continue
		}
		sizes.of(SizeClass(row.GPUs)).add(&row, final)
		if int(row.Queue) < len(r.Config.Queues) {
			queues.of(row.Queue).add(&row, final)
		}
		if hasTenants {
			tenants.of(r.Config.Template(j).Tenant).add(&row, final)
		}
		if hasPriorities {
			priorities.of(r.Config.Template(j).Priority).add(&row, final)
		}
	}
	return slices.Concat(
		sizes.groups(BySize, SizeName),
		queues.groups(ByQueue, func(q int32) string { return r.Config.Queues[q].Name }),
		tenants.groups(ByTenant, func(name string) string { return name }),
		priorities.groups(ByPriority, func(p int32) string { return strconv.Itoa(int(p)) }),
	)
}

// groupedBy reports whether tenants and priorities divide the jobs into groups.
func groupedBy(c *sim.Config) (tenants, priorities bool) {
	var distinct []int32
	for job := range c.Templates() {
		tenants = tenants || job.Tenant != ""
		if len(distinct) <= maxPriorities && !slices.Contains(distinct, job.Priority) {
			distinct = append(distinct, job.Priority)
		}
	}
	return tenants, len(distinct) > 1 && len(distinct) <= maxPriorities
}
