package stuck

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
)

// A job that has its minimum is not stuck. Its pending pods still show a shortage, and may stall a rollout for good.

// overduePods returns the pods with GPUs that have had no node for longer than the grace.
func (s *Snapshot) overduePods(j *Job) []Pod {
	return lists.Filter(j.Waiting, func(p Pod) bool {
		isPending := p.State == Unscheduled && !p.IsPlaceholder && !j.HasEnded
		return isPending && s.gpus(p.Requests) > 0 && s.At.Sub(p.StateSince) >= grace
	})
}

// countOtherPods adds to the wait of a replica or executor the peers for which it stands.
func (s *Snapshot) countOtherPods(j *Job, g *Gang) {
	if g.Cause != Unscheduled {
		return
	}
	for _, peer := range j.Peers {
		g.OtherPods += len(lists.Filter(s.overduePods(peer), func(p Pod) bool { return p.Name != g.Pod }))
	}
	if g.OtherPods > 0 {
		g.Service = j.Service
	}
}

// spareWait returns the wait of those pods, if there are any, as that of a job which needs them all.
func (u *usage) spareWait(j *Job) []finding {
	parts := []*Job{j}
	if j.Peers != nil {
		parts = j.Peers
	}
	var pods, bound []Pod
	for _, part := range parts {
		pods, bound = append(pods, u.overduePods(part)...), append(bound, part.Bound...)
	}
	_, lacksMinimum := j.missingPod() // for less than the grace
	if pods == nil || lacksMinimum {
		return nil
	}
	first := slices.MinFunc(pods, func(a, b Pod) int { return a.StateSince.Compare(b.StateSince) })
	pending := &Job{Name: j.Name, Waiting: pods, Needs: len(pods), Evidence: Unknown, Priority: j.Priority, Peers: j.Peers, Scheduler: j.Scheduler}

	g := u.held(pending, first.StateSince)
	g.Cause, g.Pod, g.Spare, g.Service = Unscheduled, first.Name, j.Spare, j.Service
	g.noteReason(pending)
	g.Running = len(lists.Filter(bound, func(p Pod) bool { return p.Runs() && u.gpus(p.Requests) > 0 }))
	for _, p := range pods {
		g.PendingGPUs += u.gpus(p.Requests)
	}
	for _, old := range j.Replaces {
		if p := old.Bound[0]; u.fitsInPlaceOf(&first, p) {
			g.OldPod = cmp.Or(g.OldPod, p.Name)
		}
	}
	return []finding{{pending, g}}
}

func (u *usage) fitsInPlaceOf(p *Pod, old Pod) bool {
	n, exists := u.index[old.Node]
	if !exists || !p.mayUse(&u.Nodes[n]) {
		return false
	}
	free := Amounts{}
	for resource, byNode := range u.free {
		free[resource] = byNode[n]
	}
	return covers(p.Requests, free, old.Requests)
}

func (g Gang) spareState() string {
	hours := text.Number(g.Seconds/time.Hour.Seconds(), 1)
	if g.Spare == Rollout {
		return fmt.Sprintf("The rollout of %s has stalled: a new pod has had no node for %s hours.", g.Name, hours)
	}
	subject, pods := "Job "+g.Name, "pods with GPUs"
	switch g.Spare {
	case Replicas:
		subject, pods = "The service "+g.Service, "replicas"
	case Executors:
		subject, pods = "The Spark application "+g.Service, "executors"
	}
	return fmt.Sprintf("%s runs, but %d of its %d %s (%s) %s had no node for up to %s hours.",
		subject, g.Needs, g.Needs+g.Running, pods, g.devices(g.PendingGPUs), text.Plural(g.Needs, "has", "have"), hours)
}

// rolloutCause is for a rollout that waits for the GPUs of its own old pod.
func (g Gang) rolloutCause(b brevity) []string {
	needs := fmt.Sprintf("It needs the %s of the old pod %s", g.devices(g.PendingGPUs), g.OldPod)
	if b >= terse {
		return []string{needs + ".", "With maxUnavailable: 1 or Recreate, that would leave first, and serve nothing meanwhile."}
	}
	return []string{needs + ", which leaves only once the new one is ready.",
		"With maxUnavailable: 1 or the strategy Recreate, the old pod would leave first, and serve nothing meanwhile."}
}
