package audit

import (
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// RefutesSpreading reports whether jobs of whole nodes started at once although spread pods would have left them none. It rests on the
// recorded starts alone, so a limit or a hold that no run has cannot hide that. a may be nil.
func (a *Audit) RefutesSpreading() bool {
	if a == nil || a.log.PerNode == 0 || a.Peak > a.log.GPUs || a.log.GPUs < a.log.PerNode {
		return false
	}

	// 1. Put each pod on the emptiest node at its recorded start, and see what each large job then finds at its submission.
	nodes := spreadNodes{free: slices.Repeat([]int64{a.log.PerNode}, int(a.log.GPUs/a.log.PerNode)), taken: map[*Job][]allocation{}}
	var withNodes, withOnlyGPUs promptStarts
	var used int64
	events := newSweep(a.log).events
	for _, e := range events {
		j := e.job.Job
		switch {
		case j.End <= j.Start:
		case e.running > 0:
			nodes.place(j)
		case e.running < 0:
			nodes.release(j)
		case j.GPUs != int64(j.Pods)*a.log.PerNode, a.wasBelowCeiling(e.time - events[0].time):
		case nodes.countWith(a.log.PerNode) >= int(j.Pods):
			withNodes.add(j)
		case used+j.GPUs+max(a.log.PerNode, a.log.GPUs/10) <= a.log.GPUs:
			withOnlyGPUs.add(j)
		}
		used += e.running * j.GPUs
	}

	// 2. Other ties give other nodes, so some jobs start at once even at a site that spreads. Other causes delay both groups alike.
	const fewest = 20 // jobs, which rule out chance
	return withOnlyGPUs.prompt >= fewest && withOnlyGPUs.rate() > max(0.2, 0.6*withNodes.rate())
}

// wasBelowCeiling reports whether nodes were missing some seconds into the log. Their GPUs only seem free.
func (a *Audit) wasBelowCeiling(seconds float64) bool {
	cause := a.Cause(metrics.CauseFewerNodes)
	if cause == nil || !cause.Evidence.Held.Ceiling.IsTemporary {
		return false
	}
	c, day := cause.Evidence.Held.Ceiling, dayOf(seconds)
	return c.FirstDay <= day && day <= c.LastDay
}

// promptStarts counts some jobs, and those that started within five minutes.
type promptStarts struct{ jobs, prompt int }

func (p *promptStarts) add(j *Job) {
	p.jobs++
	if j.Start-j.Submit < 300 {
		p.prompt++
	}
}

func (p *promptStarts) rate() float64 { return float64(p.prompt) / float64(max(1, p.jobs)) }

// spreadNodes has the free milli-GPU of each node.
type spreadNodes struct {
	free  []int64
	taken map[*Job][]allocation
}

// An allocation is the milli-GPU that a job has of one node.
type allocation struct {
	node int
	gpus int64
}

// place divides a pod that fits no node, since the job did run.
func (n *spreadNodes) place(j *Job) {
	ofPod := max(1, j.GPUs/int64(max(1, j.Pods)))
	for left := j.GPUs; left > 0; {
		most := slices.Max(n.free)
		if most == 0 {
			return
		}

		s := allocation{node: slices.Index(n.free, most), gpus: min(left, ofPod, most)}
		n.free[s.node] -= s.gpus
		n.taken[j] = append(n.taken[j], s)
		left -= s.gpus
	}
}

func (n *spreadNodes) release(j *Job) {
	for _, s := range n.taken[j] {
		n.free[s.node] += s.gpus
	}
	delete(n.taken, j)
}

func (n *spreadNodes) countWith(gpus int64) (count int) {
	for _, free := range n.free {
		if free >= gpus {
			count++
		}
	}
	return count
}
