package verify

import (
	"cmp"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/scheduler/admission"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

const oneSecond = int64(time.Second)

// inspectedAdmitter is the Admitter of the policies; see policies/kueue/inspect.go.
type inspectedAdmitter interface {
	sim.Admitter
	Scheduler() *admission.Scheduler
	Restore(tx *sim.Tx, job int32, at int64, usage []quota.Item)
	Sync(v sim.View)
	CycleAll(tx *sim.Tx) (entries []*admission.Entry, unchanged []int32)
	StatusChanged(job int32)
	Waiting(v sim.View, queue int32) (active, inadmissible []int32)
}

// cycleRun paces the gang policy's Admitter in the engine as Kueue was paced for the recordings:
// a cycle on every second, and half a second later victims stop and the queues are read.
type cycleRun struct {
	*kueueWorld
	admitter  inspectedAdmitter
	case_     *cycleCase
	release   kueueversion.Version
	nameOrder []int32        // the jobs, by name
	held      [][]quota.Item // by job, its usage before the first cycle
	restored  bool
	next      int64 // time of the next cycle or reading

	texts    []string                  // the status text each workload was last given
	causes   map[int32]admission.Cause // of the victims that still hold quota
	quiet    int
	changed  bool
	previous string

	rows []map[string]any
	end  string
}

// pacedAdmitter overrides only the timing of the Admitter's cycles.
type pacedAdmitter struct {
	sim.Admitter
	run *cycleRun
}

func (p pacedAdmitter) NextWake() int64 { return p.run.next }

func (p pacedAdmitter) Cycle(tx *sim.Tx) bool {
	r := p.run
	switch {
	case tx.Now() != r.next:
		return false
	case !r.restored:
		r.restore(tx)
		return true
	case r.next%oneSecond == 0:
		r.rows = append(r.rows, r.cycle(tx))
	default:
		r.admitter.Sync(tx.View)
		row := r.rows[len(r.rows)-1]
		queues, empty := r.after(tx.View)
		row["stopped"], row["after"] = r.stopped(tx.View), queues
		r.end = r.ended(queues, empty)
	}
	if r.next += oneSecond / 2; r.end != "" {
		r.next = sim.Never
	}
	return true
}

// restore admits the workloads that hold quota before the first cycle.
func (r *cycleRun) restore(tx *sim.Tx) {
	r.admitter.Sync(tx.View)
	r.Scheduler, r.tree, r.restored = r.admitter.Scheduler(), tx.Quota(), true
	for rank, j := range r.nameOrder {
		r.Work[j].Rank = int64(rank) // the recorded UIDs are the names
	}
	for _, given := range r.case_.Admitted {
		j := r.index[given.Name]
		r.admitter.Restore(tx, j, given.Reserved*oneSecond, r.held[j])
		if given.Evicted {
			tx.Evict(j, sim.CausePreempted)
			tx.Commit()
			r.causes[j] = admission.InClusterQueue
		}
	}
}

// run simulates the sequence to its end.
func (c *cycleCase) run(release kueueversion.Version) (*cycleRun, error) {
	w, err := c.build(c.Pending)
	if err != nil {
		return nil, err
	}
	params := map[string]string{"version": c.Kueue}
	if c.FairSharing {
		params["fairSharing"] = "on"
	}
	p := newPolicy("gang", params)
	r := &cycleRun{kueueWorld: w, admitter: p.Admitter.(inspectedAdmitter), case_: c, release: release,
		next: (c.Epoch + 1) * oneSecond, texts: make([]string, len(w.Work)),
		causes: map[int32]admission.Cause{}}
	cfg, err := r.config()
	if err != nil {
		return nil, err
	}
	p.Admitter, p.Binder = pacedAdmitter{p.Admitter, r}, noBinder{}
	_, err = runToEnd(cfg, p, nil)
	return r, err
}

func (r *cycleRun) config() (cfg *sim.Config, err error) {
	cfg = &sim.Config{Jobs: r.jobs(), Until: r.next + maxCycles*oneSecond}
	cfg.Timing.EvictRelease = int64(r.case_.StopCycles)*oneSecond - oneSecond/2
	if cfg.Queues, cfg.Cohorts, err = r.specs(); err != nil {
		return nil, err
	}
	for _, q := range cfg.Queues {
		toEngineUnits(q.Groups)
	}
	for _, c := range cfg.Cohorts {
		toEngineUnits(c.Groups)
	}
	for _, given := range r.case_.Flavors {
		f := topology.Flavor{Name: given.Name}
		if given.Label != "" {
			f.Labels = map[string]string{"pool": given.Label}
		}
		if given.Taint != "" {
			f.Taints = []topology.Taint{{Key: given.Taint, Effect: "NoSchedule"}}
		}
		cfg.Flavors = append(cfg.Flavors, f)
	}
	node := topology.Node{Name: "unused", Allocatable: topology.DefaultAllocatable(1)}
	cfg.Cluster, err = topology.Build([]string{"host"}, []topology.Node{node})
	return cfg, err
}

// jobs converts the workloads and renumbers them by creation, the order that the engine needs.
func (r *cycleRun) jobs() (jobs []workloads.Job) {
	slices.SortStableFunc(r.workloads, func(a, b kueueWorkload) int { return cmp.Compare(a.Created, b.Created) })
	r.nameOrder, r.held = make([]int32, len(r.workloads)), make([][]quota.Item, len(r.workloads))
	for j, given := range r.workloads {
		rank := r.index[given.Name]
		r.index[given.Name], r.nameOrder[rank] = int32(j), int32(j)
		for _, item := range r.Holding(rank) {
			item.Amount *= engineUnit(item.FR.Resource())
			r.held[j] = append(r.held[j], item)
		}
		job := workloads.Job{ID: given.Name, Submit: given.Created * oneSecond, Duration: int64(forever),
			Queue: given.Queue, Priority: given.Priority}
		for s, ps := range given.PodSets {
			set := workloads.PodSet{Name: ps.Name, Count: ps.Count, MinCount: ps.MinCount,
				Request: topology.Resources(r.Work[rank].Sets[s].Request)}
			set.Request[topology.GPU] *= topology.Milli
			if ps.Pool != "" {
				set.NodeSelector = []topology.Requirement{{Key: "pool", Operator: topology.In, Values: []string{ps.Pool}}}
			}
			if ps.Tolerate != "" {
				set.Tolerations = []topology.Toleration{{Key: ps.Tolerate}}
			}
			job.PodSets = append(job.PodSets, set)
		}
		jobs = append(jobs, job)
	}
	return jobs
}

// engineUnit is how many of the engine's units make one of the recordings, which count whole GPUs.
func engineUnit(resource int) int64 {
	if resource == int(topology.GPU) {
		return topology.Milli
	}
	return 1
}

func toEngineUnits(groups []quota.Group) {
	for _, g := range groups {
		for f := range g.Flavors {
			q := &g.Flavors[f].Quota[topology.GPU]
			q.Nominal *= topology.Milli
			q.Borrowing.N *= topology.Milli
			q.Lending.N *= topology.Milli
		}
	}
}
