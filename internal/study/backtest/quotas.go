package backtest

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Quota is a limit that the first part of a log suggests for a partition or queue.
type Quota struct {
	Kind string  `json:"kind"` // partition or queue
	Name string  `json:"name"`
	GPUs float64 `json:"gpus"`
}

// mostGroups bounds the partitions or queues of a log. More are hardly the pools of a cluster.
const mostGroups = 200

// A grouping divides the jobs of a log as its site did.
type grouping struct {
	kind     string
	of       func(j *workloads.Job) string
	selector func(name string) file.JobSelector
}

// groupings are in the order of preference.
var groupings = []grouping{
	{"partition", lastPartition, func(name string) file.JobSelector { return file.JobSelector{Partition: name} }},
	{"queue", func(j *workloads.Job) string { return j.RecordedQueue },
		func(name string) file.JobSelector { return file.JobSelector{Queue: name} }},
}

// lastPartition is the partition whose rule applies last to a job that names several.
func lastPartition(j *workloads.Job) string { return slices.Max(append(j.Partitions(), "")) }

// A proposal is the quotas for the groups of a log.
type proposal struct {
	grouping
	groups []string // all that have a name, sorted
	quotas []Quota

	hasOthers bool // some jobs are in no group with a quota
}

// propose returns no quotas for a log without several groups.
func propose(s *scenario.Scenario, cut int64) (p proposal) {
	c := s.Config
	for _, g := range groupings {
		if g.kind == "queue" && s.TraceFormat == "swf" {
			continue // its queues are classes of jobs, and its partitions the pools of nodes
		}
		evidence := map[string]*groupEvidence{}
		for j := range c.NumJobs() {
			job := c.Job(j)
			name := g.of(&job)
			if evidence[name] == nil {
				evidence[name] = &groupEvidence{}
			}
			evidence[name].add(s, &job, cut)
		}
		_, hasUnnamed := evidence[""]
		delete(evidence, "")
		if len(evidence) < 2 || len(evidence) > mostGroups {
			continue
		}
		p = proposal{grouping: g, groups: slices.Sorted(maps.Keys(evidence))}
		for _, name := range p.groups {
			if milli, ok := evidence[name].quota(c, cut); ok {
				p.quotas = append(p.quotas, Quota{g.kind, name, float64(milli) / topology.Milli})
			}
		}
		p.hasOthers = hasUnnamed || len(p.quotas) < len(p.groups)
		break
	}
	return p
}

// groupEvidence has no recorded start that lies after the cut.
type groupEvidence struct {
	changes []demand.Step
	waited  bool
	largest int64         // milli-GPU of a job, in either part
	later   []demand.Step // of the jobs after the cut, as if none waited
}

func (e *groupEvidence) add(s *scenario.Scenario, j *workloads.Job, cut int64) {
	e.largest = max(e.largest, j.TotalGPUs())
	start, recorded := recordedStart(j)
	switch {
	case j.Submit > cut:
		e.later = demand.Hold(e.later, j.Submit, j.Duration, j.TotalGPUs())
	case !recorded:
	case start < cut:
		e.changes = append(e.changes, changesOf(s, j)...)
		e.waited = e.waited || j.RecordedQueueWait() > 0
	default:
		e.waited = e.waited || start-j.RecordedQueueWait() < cut
	}
}

// quota returns the group's peak use, raised to its largest job. It returns false if no job waited, if
// that is no limit, or if the later jobs ask for more on average, since the limit cannot have stayed then.
func (e *groupEvidence) quota(c *sim.Config, cut int64) (milli int64, ok bool) {
	milli = max(e.largest, demand.Peak(e.changes))
	end := c.Job(c.NumJobs() - 1).Submit
	var work float64
	demand.EachStretch(e.later, func(from, to, gpus int64, _ int) {
		work += float64(float64(gpus) * float64(min(to, end)-min(from, end)))
	})
	limits := 0 < milli && milli < c.Cluster.Capacity()[topology.GPU]
	return milli, e.waited && limits && work <= float64(milli)*float64(end-cut)
}

// overrides give each group with a quota a queue. The other jobs share a queue with the whole cluster.
func (p *proposal) overrides(f *file.File, c *sim.Config) ([]file.Override, error) {
	others := "others"
	for slices.Contains(p.groups, others) {
		others += "-too"
	}
	queue := func(name string, milli float64) file.Queue {
		return file.Queue{Name: name, Quota: &file.Quota{GPU: new(file.Milli(milli))}}
	}
	var queues []file.Queue
	if p.hasOthers { // the first queue takes the jobs that name none
		queues = append(queues, queue(others, float64(c.Cluster.Capacity()[topology.GPU])))
	}
	queueOf := map[string]string{}
	for _, q := range p.quotas {
		queues, queueOf[q.Name] = append(queues, queue(q.Name, math.Round(q.GPUs*topology.Milli))), q.Name
	}
	rules := slices.Clone(f.Workload.Rules)
	if p.kind == "partition" && p.hasOthers { // the log's own queues are none of the scenario
		rules = append(rules, file.Rule{Set: file.JobChanges{Queue: others}})
	}
	for _, name := range p.groups {
		rules = append(rules, file.Rule{When: p.selector(name), Set: file.JobChanges{Queue: cmp.Or(queueOf[name], others)}})
	}
	assumed := slices.DeleteFunc(slices.Clone(f.Assumed), func(s string) bool { return s == scenario.OneQueue })
	assumed = append(assumed, notice.KindGuessed.Note("peak-quotas", "the quotas are peaks of recorded use that backtest has found, not the site's own limits").Text)
	return sets("queues", file.Block(queues), "workload.rules", file.Block(rules),
		"scale.quotas", "proportional", "assumed", file.Block(assumed))
}

// sets parses pairs of a path and a value.
func sets(pairs ...string) (overrides []file.Override, err error) {
	for pair := range slices.Chunk(pairs, 2) {
		o, err := file.Set("backtest", pair[0], pair[1])
		if err != nil {
			return nil, err
		}
		overrides = append(overrides, o)
	}
	return overrides, nil
}
