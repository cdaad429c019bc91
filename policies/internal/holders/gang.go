package holders

import (
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/sim"
)

// A Gang is the pods of a job that a scheduler must place together.
type Gang struct {
	Job   int32
	Level int32                 // of the domain that they require, or -1
	Pods  func(set int32) int32 // how many of a PodSet lack a node
}

// sets returns the PodSets that lack nodes, those with the largest pods first.
func (g Gang) sets(v sim.View) (sets []int32) {
	for set, last := v.SetsOf(g.Job); set < last; set++ {
		if g.Pods(set) > 0 {
			sets = append(sets, set)
		}
	}
	slices.SortStableFunc(sets, func(a, b int32) int { return slices.Compare(v.PodRequest(b)[:], v.PodRequest(a)[:]) })
	return sets
}

// Shortfall is for a gang that preempts nothing although no rule spares a holder. It returns TooFewVictims if the gang
// lacks room even without all jobs that it may evict, and otherwise Unexplained.
func (g Gang) Shortfall(v sim.View, mayEvict func(job int32) bool) obstacle.Rule {
	victims := lists.Filter(v.Active(), func(j int32) bool { return j != g.Job && mayEvict(j) })
	rule := obstacle.Unexplained
	v.DryRun(func(tx *sim.Tx) {
		for _, j := range victims {
			tx.SimulateRemoval(j, true)
		}
		for _, set := range g.sets(v) {
			if !anyFlavor(v, set, func(uint64) bool { return g.mostRoom(v, set) >= int64(g.Pods(set)) }) {
				rule = obstacle.TooFewVictims
			}
		}
		for _, j := range victims {
			tx.SimulateRemoval(j, false)
		}
	})
	return rule
}

// anyFlavor is View.AnyChoice until the job is admitted, and has no choice left.
func anyFlavor(v sim.View, set int32, accepts func(flavors uint64) bool) bool {
	if v.State(v.JobOf(v.FirstPod(set))) == sim.Admitted {
		return accepts(v.AssignedFlavors(set))
	}
	return v.AnyChoice(set, accepts)
}

func (g Gang) mostRoom(v sim.View, set int32) int64 {
	if g.Level < 0 {
		return v.Total(sim.Physical, v.Shape(set))
	}
	first, last := v.Cluster().DomainsAt(g.Level)
	return int64(slices.Max(v.Counts(sim.Physical, v.Shape(set))[first:last]))
}

// SparedByPriority names the test of kube-scheduler's preemption that a gang without room fails.
func (g Gang) SparedByPriority(v sim.View) []obstacle.Obstacle {
	sets := g.sets(v)
	if len(sets) == 0 {
		return nil
	}
	inTheWay := Of(v, sets[0])
	if len(inTheWay) == 0 {
		return nil
	}

	job := v.Template(g.Job)
	isLower := func(holder int32) bool { return IsLower(v, holder, g.Job) }
	switch lowest := inTheWay[0]; {
	case !isLower(lowest) && (job.NoPreempt || g.Level >= 0):
		return nil
	case !isLower(lowest):
		priority := strconv.Itoa(int(job.PriorityOfPods()))
		return []obstacle.Obstacle{{Rule: obstacle.NoLowerPriority, Object: obstacle.OwnPriorityClass, Field: "value", Value: priority}}
	case job.NoPreempt:
		return []obstacle.Obstacle{Spared(v, lowest, g.Job, NeverPreempts())}
	default:
		return []obstacle.Obstacle{Spared(v, lowest, g.Job, obstacle.Obstacle{Rule: g.Shortfall(v, isLower)})}
	}
}
