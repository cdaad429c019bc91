package stuck

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// A busy queue has many waits and few kinds of them, so a report tells each kind once.

const (
	namedWaits  = 5 // that get a whole answer for their kind
	screenWaits = 3 // the kinds that are told above another answer, such as a plan
)

// A Demand is what a waiting job asks of its scheduler.
type Demand struct {
	Queue string // a key for where the job competes: its queue or partition, its priority and its kind of nodes
	Shape string // a key for all else that decides its answer
	Jobs  int    // more than one for the pending tasks of an array
	GPUs  float64
}

// A Kind is the jobs that wait for one cause.
type Kind struct {
	Told int // the position in Report.Waits of the job that stands for them, or -1
	Jobs int
	GPUs float64

	first int // the position of the oldest
}

// ExplainKinds explains enough of Waits to know their kinds, and sets Named. explain returns the wait at a position
// with its cause. It passes rank on to a Search.
func (r *Report) ExplainKinds(explain func(position, rank int) Gang) {
	by := func(key func(Gang) string) func(int) string {
		return func(i int) string { return key(r.Waits[i]) }
	}

	// 1. The oldest of equal jobs stands for them all. Sizes, queues and reasons take turns, so that the many jobs of one
	// cannot use up the searches.
	distinct := lists.Map(r.equalWaits(), func(equal []int) int { return equal[0] })
	distinct = inTurns(distinct, by(func(g Gang) string { return fmt.Sprint(g.Demand.Queue, g.Demand.GPUs) }))
	distinct = inTurns(distinct, by(func(g Gang) string { return g.Demand.Queue }))
	distinct = inTurns(distinct, by(Gang.shortReason))
	distinct = distinct[:min(maxSearches, len(distinct))]

	// 2. The longest waits are searched too, since a plan lists each with its cause.
	for i := range r.Waits {
		if i < maxSearches || slices.Contains(distinct, i) {
			r.Waits[i] = explain(i, i)
		}
	}

	// 3. Each reason is named once before any is named twice. A lack of room goes first, as the scheduler says least of it.
	slices.SortStableFunc(distinct, func(a, b int) int { return cmp.Compare(r.Waits[a].rankAsKind(), r.Waits[b].rankAsKind()) })
	var firsts, repeats []int
	for _, same := range lists.GroupBy(distinct, by(Gang.kind)) {
		slices.Sort(same)
		firsts = append(firsts, same[0])
		repeats = append(repeats, same[1:]...)
	}
	named := append(inTurns(firsts, by(Gang.shortReason)), repeats...)
	r.Named = named[:min(namedWaits, len(named))]
	for i := range min(wholeSearches, len(r.Waits)) { // scripts read the first entries of a plan's list, whatever their kinds
		r.Named = lists.AppendNew(r.Named, i)
	}

	// 4. The named waits also get the jobs in their way.
	for _, i := range r.Named {
		if i >= wholeSearches && r.Waits[i].FitsAlone {
			r.Waits[i] = explain(i, 0)
		}
	}
}

// inTurns orders positions so that each key has its first before any has its second.
func inTurns(positions []int, key func(int) string) []int {
	turn := map[int]int{}
	for _, same := range lists.GroupBy(positions, key) {
		for n, position := range same {
			turn[position] = n
		}
	}
	return slices.SortedStableFunc(slices.Values(positions), func(a, b int) int { return cmp.Compare(turn[a], turn[b]) })
}

func (g Gang) rankAsKind() int {
	switch {
	case g.Cause == Held || g.Cause == deactivated || g.Spare != "":
		return 3
	case g.IdleGPUs != nil || g.Cause == quotaKept || g.isInRequeueLoop():
		return 0
	case g.LacksRoom():
		return 1
	}
	return 2
}

// equalWaits groups the positions of the jobs that ask for the same.
func (r *Report) equalWaits() [][]int {
	return lists.GroupBy(positionsIn(r.Waits), func(i int) [2]string { return [2]string{r.Waits[i].Demand.Queue, r.Waits[i].Demand.Shape} })
}

// kind returns a key that explained waits share if they have one cause, whatever their sizes.
func (g Gang) kind() string {
	switch {
	case g.Spare != "" || g.Never != nil || g.isInRequeueLoop():
	case g.Cause == deactivated:
		return Key(g.Cause, g.Deactivation)
	case g.FullQuota != nil: // quotas of several namespaces may have one name
		o := g.Obstacles[0]
		return Key(namespaceOf(g.Name), o.Object, o.Field, g.FullQuota.Needs > o.Limit.Most)
	case g.IsReasonUnmodelled:
		return Key(g.sharedReason(), g.Accelerator)
	case len(g.Obstacles) > 0 && g.Obstacles[0].Limit != nil:
		o := g.Obstacles[0]
		return Key(o.Rule, o.Object, o.Field, o.Limit.Resource, o.Limit.Flavor)
	case len(g.Obstacles) > 0:
		o := g.Obstacles[0]
		return Key(o.Rule, o.Object, o.Field, o.Value, g.Demand.Queue, g.IdleGPUs != nil, o.Domain != nil && o.Domain.IsTooSmall)
	case g.Cause == noRoom:
		return Key(g.shortReason(), g.Demand.Queue, g.Shortage.Resource, g.IdleGPUs != nil, g.FitsAlone)
	case g.UnderSlurm != nil:
		return Key(g.shortReason(), g.Cause, g.NoAnswer, g.ClosedNodes)
	}
	return Key(g.Demand.Queue, g.Demand.Shape)
}

// Kinds returns the kinds of Waits, the oldest first. Those with a named wait are told.
func (r *Report) Kinds() (kinds []Kind) {
	for _, same := range lists.GroupBy(r.equalWaits(), func(equal []int) string { return r.Waits[equal[0]].kind() }) {
		k := Kind{Told: -1, first: same[0][0]}
		members := slices.Concat(same...)
		for _, i := range members {
			k.Jobs += r.Waits[i].Demand.Jobs
			k.GPUs += r.Waits[i].Demand.GPUs
		}
		if at := slices.IndexFunc(r.Named, func(i int) bool { return slices.Contains(members, i) }); at >= 0 {
			k.Told = r.Named[at]
		}
		kinds = append(kinds, k)
	}
	return kinds
}

// Key returns a text that is equal for equal values, also behind pointers.
func Key(values ...any) string {
	key, _ := json.Marshal(values) // they are plain data
	return string(key)
}

// details matches the quoted names and the amounts by which the messages for one cause differ.
var details = regexp.MustCompile(`"[^"]*"|(^|[ (])\d[\w./]*`)

func withoutDetails(message string) string { return details.ReplaceAllString(message, " ") }

// sharedReason returns what the scheduler would also say of another job with the same cause.
func (g Gang) sharedReason() string {
	ownPrefix := namespaceOf(g.Name) + "/"
	words := strings.Fields(withoutDetails(g.Reason))
	return strings.Join(slices.DeleteFunc(words, func(word string) bool { return strings.HasPrefix(word, ownPrefix) }), " ")
}

// demandOf describes a waiting job of Kubernetes before it is explained.
func (s *Snapshot) demandOf(j *Job, g Gang) Demand {
	d := Demand{Queue: Key(j.Scheduler, j.Queue, j.Priority, j.InKueue.Queue), Jobs: 1}
	if g.Cause == Unscheduled {
		d.Queue += Key(j.Waiting[0].Selects.NodeSelector, j.Waiting[0].Selects.NodeAffinity)
	}

	var shapes []any
	for i, p := range j.Waiting {
		d.GPUs += s.gpus(p.Requests)
		if i == 0 || !p.asksTheSameAs(&j.Waiting[i-1]) {
			shapes = append(shapes, i, p.Requests, p.Selects, p.HasRules)
		}
	}
	d.GPUs = cmp.Or(d.GPUs, j.InKueue.GPUs, s.gpus(j.MinResources))

	reason := g.sharedReason()
	switch {
	case g.Spare != "" || g.OtherPods > 0: // its passage counts its own pods
		d.Shape = Key(g.Name, g.Pod)
		d.GPUs = max(d.GPUs, float64(1+g.OtherPods)*s.gpus(j.Waiting[0].Requests))
	case g.isInRequeueLoop() || g.Cause == quotaKept: // its passage has its own count or quota
		d.Shape = Key(g.Name)
	case g.Cause == deactivated:
		d.Shape = Key(g.Cause, g.Deactivation)
	case g.FullQuota != nil:
		d.Shape = Key(g.kind(), g.Cause, shapes)
	case g.IsReasonUnmodelled, j.AwaitsKueue() && strings.Contains(reason, "quota"): // the message shows the cause for every size
		d.Shape = Key(reason, g.Accelerator)
	default:
		d.Shape = Key(g.Cause, g.Failure, g.Node, reason, g.Obstacles, j.Needs, j.NeverPreempts, j.MinResources, j.InKueue.Shape, shapes)
	}
	return d
}
