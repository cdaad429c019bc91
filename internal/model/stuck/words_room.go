package stuck

import (
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/topology"
)

// shortage words what a pod needs, and who has it on the closest node.
func (g Gang) shortage(b brevity) string {
	s := g.Shortage
	needs, free := s.amount(s.Needs), s.amount(s.Free)
	occupants := few(lists.Map(g.Occupants, func(o Occupant) string { return g.otherJob(o.Name) + " (" + s.amount(o.Holds) + ")" }), b)

	onNode := fmt.Sprintf("%s on one node, and the closest, %s, has %s free.", needs, s.Node, free)
	if g.UnderSlurm != nil && g.Needs > 1 {
		onNode = fmt.Sprintf("%s on each of %d nodes. Of the nodes without room, the closest, %s, has %s free.", needs, g.Needs, s.Node, free)
	}
	switch {
	case len(g.Occupants) == 0:
		return onNode
	case b < terse || g.UnderSlurm != nil && g.Needs > 1:
		return onNode + " That node is occupied by " + occupants + "."
	}
	return fmt.Sprintf("%s. The closest node, %s, has %s free beside %s.", needs, s.Node, free, occupants)
}

func (s *Shortage) amount(n int64) string {
	switch {
	case s.IsGPU && isOtherAccelerator(s.Resource):
		return text.Trimmed(float64(n)/topology.Milli, 3) + " " + s.Resource
	case s.IsGPU:
		return counted(float64(n)/topology.Milli, "GPU")
	case s.Resource == "cpu":
		return counted(float64(n)/topology.Milli, "CPU")
	case s.Resource == "memory":
		return text.Trimmed(float64(n)/float64(topology.GiB), 2) + " GiB of memory"
	}
	return fmt.Sprintf("%d of %s", n, s.Resource)
}

// remedy says how many GPUs are idle and what would make room. It advises more nodes only where GPUs are lacking.
func (g Gang) remedy(b brevity) []string {
	without := g.withoutJobs(b)
	if harmless := g.harmlessRemedy(b); harmless != nil {
		return append(harmless, without...)
	}

	all := append(g.idleGPUs(), without...)
	lacksGPUs := g.IdleGPUs == nil && g.UnderSlurm == nil
	switch {
	case g.NeedsNodes != nil:
		return append(all, "Even without other jobs, it fits only with "+closedNodes(g.NeedsNodes, b)+".")
	case !g.FitsAlone && lacksGPUs:
		return append(all, "Add nodes that fit its pods"+g.orEndItself(b))
	case !g.FitsAlone:
		return append(all, "Even without other jobs, gangplan finds no room for all of it.")
	case lacksGPUs && g.NoAnswer == "": // otherwise a limit may hold it too
		return append(all, "Wait for room or add nodes"+g.orEndItself(b))
	case without == nil || g.mayEndItself():
		return append(all, "Wait for room"+g.orEndItself(b))
	}
	return all
}

func (g Gang) idleGPUs() []string {
	idle := g.IdleGPUs
	if idle == nil || idle.Free == 0 {
		return nil
	}
	verb := " are free."
	if idle.Free == 1 {
		verb = " is free."
	}
	return []string{text.Trimmed(idle.Free, 3) + " of the " + g.devices(idle.Total) + " that it may use" + verb}
}

// harmlessRemedy returns a way to make room that stops no work, or nil.
func (g Gang) harmlessRemedy(b brevity) []string {
	idleJobs := few(g.EndJobs, b) + text.Plural(len(g.EndJobs), " (which does no work)", " (which do no work)")
	switch {
	case g.RepairNodes != nil:
		return []string{"Repairing the lost GPUs of " + few(g.RepairNodes, b) + " would make room" + g.proviso()}
	case g.OpenNodes != nil:
		sentence := "It would have room on " + closedNodes(g.OpenNodes, b)
		if g.EndJobs != nil {
			sentence += ", or after ending " + idleJobs
		}
		return []string{sentence + g.proviso()}
	case g.EndJobs != nil:
		return []string{"Ending " + idleJobs + " would make room" + g.proviso()}
	}
	return nil
}

// withoutJobs names the jobs in the way. It says that the job would start only if more than this package has shown that.
func (g Gang) withoutJobs(b brevity) []string {
	if g.RoomWithout == nil || g.EndJobs != nil {
		return g.waitsBehind(b)
	}
	subject := "it"
	switch {
	case g.OtherPods > 0:
		subject = "the first pod"
	case g.Spare != "":
		subject = text.Plural(g.Needs, "that pod", "those pods")
	}

	without := "Without " + few(lists.Map(g.RoomWithout, g.otherJob), whole) + ", " + subject
	if g.InTheWay != nil {
		return []string{without + " would start" + g.proviso()}
	}
	return append([]string{without + " would have room" + g.proviso()}, g.waitsBehind(b)...)
}

func (g Gang) waitsBehind(b brevity) []string {
	if g.Ahead == nil {
		return nil
	}
	return []string{"It also waits behind " + few(lists.Map(g.Ahead, g.otherJob), b) + "."}
}

// proviso ends a sentence about room.
func (g Gang) proviso() string {
	if g.HasRules {
		return ", if its rules between pods allow it."
	}
	return "."
}

func (g Gang) mayEndItself() bool { return g.isSurelyStuck() && g.GPUs > 0 }

// orEndItself ends a sentence of advice.
func (g Gang) orEndItself(b brevity) string {
	switch {
	case !g.mayEndItself():
		return "."
	case b >= terse:
		return ", or end this job."
	}
	return ", or end this job to free what it holds."
}

// neverSentences says why the job can never start, and with which value it would fit.
func (g Gang) neverSentences(b brevity) []string {
	const never = "It can never start on these nodes"
	n := g.Never
	var all []string
	switch {
	case n.Label != "":
		all = []string{fmt.Sprintf("%s: it requires %s=%s.", never, n.Label, text.Alternatives(n.Wanted)),
			"The nodes that could hold its pods have " + few(n.Offered, b) + "."}
		if n.Offered == nil {
			all[1] = "The nodes that could hold its pods lack that label."
		}
	case n.TooLarge != nil:
		needs := lists.Map(n.TooLarge, func(s Shortage) string { return s.amount(s.Needs) })
		most := lists.Map(n.TooLarge, func(s Shortage) string { return s.amount(s.Free) })
		all = []string{never + ": a pod needs " + text.List(needs) + ".", "It would fit with at most " + text.List(most) + " for a pod."}
	case n.FittingPods > 0:
		all = []string{fmt.Sprintf("%s: it needs %s, and they can hold %d.", never, text.Count(g.Needs, "pod"), n.FittingPods)}
	case g.Cause == noNode:
		all = []string{never + ": none matches its selector."}
	case n.LacksGPUs:
		all = []string{never + ", which have too few GPUs."}
	default:
		all = []string{never + ": none is large enough for one of its pods."}
	}

	switch {
	case n.LacksGPUs:
		return append(all, "Add nodes that fit its pods"+g.orEndItself(b))
	case g.mayEndItself():
		return append(all, "End it to free what it holds.")
	}
	return all
}

func closedNodes(nodes []ClosedNode, b brevity) string {
	return few(lists.Map(nodes, func(n ClosedNode) string { return n.Name + " (which " + n.Reason + ")" }), b)
}

// InSentence returns the name of the job as a sentence has it.
func (g Gang) InSentence() string { return g.otherJob(g.Name) }

// otherJob words the name of a job. Slurm's are numbers, which need a noun.
func (g Gang) otherJob(name string) string {
	isNumber := strings.IndexAny(name, "0123456789") == 0
	if g.UnderSlurm != nil && isNumber {
		return "job " + name
	}
	return name
}
