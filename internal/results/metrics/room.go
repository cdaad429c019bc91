package metrics

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// Room has the GPUs that the teams of a run may use, and those that they do use. All GPUs are means over the measurement window.
type Room struct {
	GPUs   float64     `json:"gpus"` // of the cluster, with the nodes that are down, and with rented pools at their maximum
	Quotas []QuotaRoom `json:"quotas,omitempty"`
	Limits []LimitRoom `json:"slurm_limits,omitempty"`
	// Uses is nil if the jobs show no lasting demand, as those of a single batch do not.
	Uses []TeamUse `json:"uses,omitempty"`
}

// A QuotaRoom is the quota of a queue that limits GPUs, over all its flavors.
type QuotaRoom struct {
	Queue  string  `json:"queue"` // "" for the quota that a cohort has itself
	GPUs   float64 `json:"gpus"`
	Cohort string  `json:"cohort,omitempty"` // the topmost one

	// Each of these is nil if the queue has no such limit.
	BorrowingLimit *float64 `json:"borrowing_limit,omitempty"`
	LendingLimit   *float64 `json:"lending_limit,omitempty"`
}

// A TeamUse is what the jobs of one team use in one queue.
type TeamUse struct {
	Team  string  `json:"team"`
	Queue string  `json:"queue"`
	Class string  `json:"class,omitempty"` // the account, QOS and partition of those jobs, if they have any
	GPUs  float64 `json:"gpus"`
	// SubmittedGPUHours is the work of those jobs, whether they run or not. It leaves out the jobs that are carried in.
	SubmittedGPUHours float64 `json:"submitted_gpu_hours"`
	// LateShare is the part of the window before the first of those jobs. It is 0 under a tenth.
	LateShare float64 `json:"late_share,omitempty"`
}

// CanBorrow reports whether the jobs of the queue may use more than its quota.
func (q QuotaRoom) CanBorrow() bool {
	return q.Cohort != "" && (q.BorrowingLimit == nil || *q.BorrowingLimit > 0)
}

// roomOf returns nil for a run that has not measured its usage.
func roomOf(r *sim.Result) *Room {
	if !hasJobs(r) || r.Usage == nil {
		return nil
	}
	classes := &slurmClasses{site: r.Config.Slurm, known: map[slurmJob]string{}}
	room := &Room{GPUs: lists.Sum(lastingGPUs(r)), Uses: usesOf(r, classes)}
	if room.Uses == nil {
		return room
	}

	c := r.Config
	room.Limits = classes.limits
	for i := range c.Queues {
		if r.Usage.Queues[i].Nominal < 0 || slices.Contains(hardware.Of(c).UnlimitedParts, int32(i)) {
			continue
		}
		q := quotaRoomOf(c.Queues[i].Resolved())
		q.Queue, q.Cohort, q.GPUs = c.Queues[i].Name, topmostCohort(c, c.Queues[i].Cohort), meanQuota(r, int32(i))/topology.Milli
		room.Quotas = append(room.Quotas, q)
	}
	for _, cohort := range c.Cohorts {
		if gpus := quotaRoomOf(cohort.Groups).GPUs; gpus > 0 {
			room.Quotas = append(room.Quotas, QuotaRoom{GPUs: gpus, Cohort: topmostCohort(c, cohort.Name)})
		}
	}
	return room
}

// quotaRoomOf sums the GPUs and the limits of some resource groups. One flavor without a limit lifts that limit.
func quotaRoomOf(groups []quota.Group) QuotaRoom {
	room := QuotaRoom{BorrowingLimit: new(0.0), LendingLimit: new(0.0)}
	plus := func(sum *float64, limit quota.Limit) *float64 {
		if sum == nil || !limit.Set {
			return nil
		}
		return new(*sum + float64(limit.N)/topology.Milli)
	}
	for _, g := range groups {
		if !g.Covers[topology.GPU] {
			continue
		}
		for _, f := range g.Flavors {
			own := f.Quota[topology.GPU]
			room.GPUs += float64(own.Nominal) / topology.Milli
			room.BorrowingLimit, room.LendingLimit = plus(room.BorrowingLimit, own.Borrowing), plus(room.LendingLimit, own.Lending)
		}
	}
	return room
}

func topmostCohort(c *sim.Config, name string) string {
	for {
		cohort := lists.Find(c.Cohorts, func(cohort *quota.Cohort) bool { return cohort.Name == name })
		if cohort == nil || cohort.Parent == "" {
			return name
		}
		name = cohort.Parent
	}
}

// usesOf returns Room.Uses, in the order of their teams, queues and classes.
func usesOf(r *sim.Result, classes *slurmClasses) (uses []TeamUse) {
	const hour = 3600e9
	window, _ := windowOf(r)
	length := window.To - window.From
	if window.Kind == sim.WindowOwn || length < hour { // a window that ends with its run is longer on fewer GPUs
		return nil
	}

	type key struct {
		team, class string
		queue       int32
	}
	teamOf, _ := teamsOfTemplates(r.Config)
	positions, jobs := map[key]int{}, 0
	for j, row := range r.Rows() {
		if row.GPUs == 0 || row.Abandoned || int(row.Queue) >= len(r.Config.Queues) {
			continue
		}
		job := r.Config.Template(j)
		k := key{teamOf(j, job), classes.of(job), row.Queue}
		at, isKnown := positions[k]
		if !isKnown {
			at, positions[k] = len(uses), len(uses)
			uses = append(uses, TeamUse{Team: k.team, Queue: r.Config.Queues[row.Queue].Name, Class: k.class, LateShare: 1})
		}

		gpus := float64(row.GPUs) / topology.Milli
		uses[at].GPUs += float64(gpus*keptShare(row)*runningWithin(window, row, r.End)) / float64(length)
		late := float64(row.Submit-window.From) / float64(length)
		if late < 0.1 {
			late = 0
		}
		uses[at].LateShare = min(uses[at].LateShare, late)
		if !row.Carried {
			uses[at].SubmittedGPUHours += float64(gpus*float64(min(row.Work, length))) / hour
			jobs++
		}
	}
	if jobs < demand.JobsForRate {
		return nil
	}
	slices.SortFunc(uses, func(a, b TeamUse) int {
		return cmp.Or(cmp.Compare(a.Team, b.Team), cmp.Compare(a.Queue, b.Queue), cmp.Compare(a.Class, b.Class))
	})
	return uses
}

// keptShare returns the part of a job's running time that no eviction has discarded. A change may spare the rest, so that is no work which
// has to fit.
func keptShare(row *sim.JobRow) float64 {
	spent, lost := &row.Spent, row.Spent.Lost.Float64()
	if lost == 0 || row.Evictions == [sim.NumCauses]int32{} {
		return 1
	}
	kept := spent.Useful.Float64() + spent.StallLocality.Float64() + spent.StallContention.Float64()
	return kept / (kept + lost)
}

// runningWithin returns the ns for which a job ran in a window. A row does not say when a job was interrupted, so its running
// time counts as spread evenly from its first start to its end. end is that of the run.
func runningWithin(window sim.Window, row *sim.JobRow, end int64) float64 {
	if row.FirstStart < 0 {
		return 0
	}
	running := row.RunNanos
	switch {
	case row.Finish >= 0:
		end = row.Finish
	case row.State == sim.Admitted: // it goes on after the run's last event
		running, end = running+max(0, window.To-end), max(end, window.To)
	default: // it has failed, was cancelled, or waits again
		end = row.FirstStart + running
	}
	within := max(0, min(end, window.To)-max(row.FirstStart, window.From))
	return float64(within) * min(1, float64(running)/float64(max(1, end-row.FirstStart)))
}
