package stuck

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
)

// UnderSlurm has what only a pending job of Slurm has. Its Gang counts nodes as pods.
type UnderSlurm struct {
	// IsReasonPresent says that the reason is squeue's. That of the accounting may have ended.
	IsReasonPresent bool `json:"reason_is_present"`
	// AssumesEqualShares says that the search gave each node the same share, although the job may allow other shapes.
	AssumesEqualShares bool `json:"assumes_equal_shares,omitempty"`
	// MayNeedMoreMemory says that the answer would differ if the job's memory grew with its CPUs or GPUs.
	MayNeedMoreMemory bool `json:"may_need_more_memory,omitempty"`
}

const withoutSqueue = "The dump has no output of squeue, so it cannot show held jobs, Slurm's present reasons, or the nodes and GPU types " +
	"that a job's script asks for. gangplan cluster dump --slurm saves it."

// holds explains the reasons for which a job is not eligible.
var holds = map[string]string{
	"JobHeldUser":              "It is held until its user runs scontrol release",
	"JobHeldAdmin":             "It is held until an administrator runs scontrol release",
	"BeginTime":                "It may not start before a later time",
	"Dependency":               "It waits for a job that it depends on",
	"DependencyNeverSatisfied": "It can never start, because its dependency can no longer be met",
	"JobArrayTaskLimit":        "Its array runs as many tasks as it allows at once",
}

// IsHold reports whether a reason of Slurm is one for which a job is not eligible.
func IsHold(reason string) bool { return holds[reason] != "" }

func (g Gang) causeUnderSlurm(b brevity) []string {
	switch {
	case g.Cause == Held && g.UnderSlurm.IsReasonPresent && IsHold(g.Reason):
		return []string{holds[g.Reason] + " (" + g.Reason + ")."}
	case g.Obstacles != nil:
		return append(g.slurmsReason(), g.Sentences()...)
	case g.NoAnswer != "":
		return append(g.slurmsReason(), "The dump cannot tell which nodes it may use, as "+g.NoAnswer+".")
	case g.Cause == unexplained && !g.mayClaimRoom():
		return slices.Concat(g.slurmsReason(), []string{noCauseFound}, g.waitsBehind(b), g.assumedMemory())
	case g.Cause == noRoom && g.IsReasonUnmodelled:
		return slices.Concat(g.slurmsReason(), []string{"Besides, it needs " + g.shortageUnderSlurm(b)}, g.assumedShares())
	case g.Cause == unexplained && g.Ahead != nil:
		return append([]string{"The nodes have room, but it waits behind " + few(lists.Map(g.Ahead, g.otherJob), b) + "."}, g.slurmsReason()...)
	case g.Cause == unexplained:
		return append([]string{"The nodes have room for it."}, g.slurmsReason()...)
	case g.Cause == noNode:
		return []string{g.noOpenNode(b)}
	case g.Cause == noRoom:
		return slices.Concat([]string{"It needs " + g.shortageUnderSlurm(b)}, g.remedy(b), g.assumedShares(), g.assumedMemory())
	}
	return g.slurmsReason()
}

// mayClaimRoom reports whether room that the search has found agrees with Slurm's reason.
func (g Gang) mayClaimRoom() bool {
	awaitsItsTurn := g.Reason == "Priority" && g.Ahead != nil
	return (g.Reason == "" || awaitsItsTurn) && !g.UnderSlurm.MayNeedMoreMemory
}

func (g Gang) slurmsReason() []string {
	switch {
	case g.Reason == "" && g.UnderSlurm.IsReasonPresent:
		return []string{"Slurm gives no reason."}
	case g.Reason == "":
		return nil
	case !g.UnderSlurm.IsReasonPresent:
		return []string{"Slurm's last recorded reason is " + g.Reason + "."}
	case strings.Contains(g.Reason, " "):
		return []string{"Slurm says: " + strings.TrimSuffix(g.Reason, ".") + "."}
	}
	return []string{"Slurm's reason is " + g.Reason + "."}
}

func (g Gang) shortageUnderSlurm(b brevity) string {
	if g.Shortage.Resource != WholeNode {
		return g.shortage(b)
	}
	occupants := few(lists.Map(g.Occupants, func(o Occupant) string { return g.otherJob(o.Name) }), b)
	return fmt.Sprintf("%s to itself, and %s is shared by %s.", text.Count(g.Needs, "node"), g.Shortage.Node, occupants)
}

// byState names closed nodes, with each reason once.
func byState(nodes []ClosedNode, b brevity) string {
	const mostReasons = 3
	var clauses []string
	for _, same := range lists.GroupBy(nodes, func(n ClosedNode) string { return n.Reason }) {
		state := same[0].Reason
		if len(same) > 1 {
			state = "are " + strings.TrimPrefix(state, "is ")
		}
		clauses = append(clauses, few(lists.Map(same, func(n ClosedNode) string { return n.Name }), b)+" "+state)
	}
	if len(clauses) > mostReasons {
		clauses = append(clauses[:mostReasons], "others are closed too")
	}
	return strings.Join(clauses, "; ")
}

func (g Gang) noOpenNode(b brevity) string {
	opening := "No node that it may use is open to it: "
	if g.Needs > 1 {
		opening = fmt.Sprintf("It needs %d nodes, and too few are open to it: ", g.Needs)
	}
	return opening + byState(g.ClosedNodes, b) + "."
}

func (g Gang) assumedShares() []string {
	switch {
	case !g.UnderSlurm.AssumesEqualShares:
		return nil
	case g.Needs == 1:
		return []string{"This assumes that it cannot be spread over several nodes."}
	}
	return []string{"This assumes that it takes the same on each node."}
}

func (g Gang) assumedMemory() []string {
	if !g.UnderSlurm.MayNeedMoreMemory {
		return nil
	}
	return []string{"It needs more memory than squeue shows if that is set for each CPU or GPU: see scontrol show job."}
}
