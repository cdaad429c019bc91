package stuck

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/obstacle"
)

// The scheduler's own reason wins over the search. The patterns list what gangplan models, so that a message which it
// has never seen is quoted.
var (
	// roomClause matches what the search for room checks: resources, selectors, taints and the state of nodes.
	roomClause = anyOf(`\binsufficient\b`, `too many pods`, `pod number exceeded`, `resource fit failed`, `enough ?resources`,
		`waiting for cluster resources`, `cannot allocate all claims`, `node ?(affinity|selector)`, `\btaint`, `unschedulable`,
		`not (ready|schedulable)`, `nodes (are )?(un)?available`, `claims to deallocate`)
	// gangClause matches what schedulers say of a pod that waits for its peers or for their domain.
	gangClause = anyOf(`\bgang`, `pod ?group`, `min(available|count|member)`, `can possibly be assigned`, `hypernode`, `\bplacement`,
		`origin reason`, `^(pending|running|bound|binding|allocated|pipelined|releasing|succeeded|failed|schedulable|undetermined|node)$`)
	// queueClause matches the limits of Volcano and YuniKorn.
	queueClause = anyOf(`queue`, `quota`, `overused`)
	// kueueMessage matches what Kueue says of quota, topology and order.
	kueueMessage = anyOf(`assign flavors`, `quota`, `insufficient`, `topology`, `preempt`, `no longer fits`, `evaluation`,
		`^(pending|waiting)?$`)
	// otherCause matches the causes whose messages may also have the words above.
	otherCause = anyOf(`persistentvolume`, `volume (node|zone|count)`, `\bpvc\b`, `not found`, `(not|n't) ?exist`, `admission ?check`,
		`gpu memory`, `is inactive`)

	clauseEnd = regexp.MustCompile(`[,;:.](\s+|$)`)
	taintText = regexp.MustCompile(`\{[^}]*\}(, that the pod didn't tolerate)?`)
	// compoundName matches a name such as lab/gang-0, whose parts are not the scheduler's words.
	compoundName = regexp.MustCompile(`\w+([./-]\w+)+`)
	// kaiPreface matches what KAI puts before the causes in the message of a PodGroup.
	kaiPreface = anyOf(`podschedulingerrors:`, `(resources were not found for pod|additional pods cannot be scheduled) [^:]*due to:`)
	// wholePhrases keeps two phrases from being read as a name and as two clauses.
	wholePhrases = strings.NewReplacer("affinity/selector", "affinity", "have enough resources:", "have enough resources")
)

func anyOf(patterns ...string) *regexp.Regexp { return regexp.MustCompile(strings.Join(patterns, "|")) }

// ownWords returns a message in lower case, without the names, amounts and prefaces that say nothing of its causes.
func ownWords(message string) string {
	message = withoutDetails(taintText.ReplaceAllString(message, ""))
	message = wholePhrases.Replace(strings.ToLower(message))
	message = kaiPreface.ReplaceAllString(message, "")
	return compoundName.ReplaceAllString(message, "name")
}

// isModelled reports whether gangplan models every cause in a message of the scheduler of a job's pods.
func (j *Job) isModelled(message string) bool {
	hasQueues := strings.Contains(j.Scheduler, "volcano") || j.Scheduler == "yunikorn" || j.IsEnqueued
	for _, clause := range clauseEnd.Split(ownWords(message), -1) {
		clause = strings.TrimSpace(clause)
		isKnown := clause == "" || roomClause.MatchString(clause) || gangClause.MatchString(clause) || hasQueues && queueClause.MatchString(clause)
		if !isKnown || otherCause.MatchString(clause) {
			return false
		}
	}
	return true
}

// noteReason gives a gang the first message of its scheduler that has a cause which gangplan does not model.
func (g *Gang) noteReason(j *Job) {
	switch g.Cause {
	case notAdmitted:
		reason := ownWords(j.Reason)
		g.IsReasonUnmodelled = otherCause.MatchString(reason) || j.AwaitsKueue() && !kueueMessage.MatchString(reason)
	case Unscheduled:
		messages := lists.Distinct(lists.Map(j.Waiting, func(p Pod) string { return p.Message }))
		g.Message = cmp.Or(messages...)
		if j.Obstacles == nil { // otherwise they say the same as its reason
			messages = append(messages, j.Reason)
		}
		if i := slices.IndexFunc(messages, func(message string) bool { return !j.isModelled(message) }); i >= 0 {
			g.Reason, g.IsReasonUnmodelled = messages[i], true
		}
	}
}

// YieldToScheduler takes back every promise of room or of a start if the scheduler's reason is not modelled. A shortage
// or a limit stays, since it holds the job whatever else does.
func (g *Gang) YieldToScheduler() {
	isStopped := len(g.Obstacles) > 0 && g.Obstacles[0].Rule == obstacle.Closed
	saysSo := strings.Contains(g.Reason, "is stopped") || strings.Contains(g.Reason, "is inactive") // the latter has other causes too
	if isStopped && saysSo {
		g.IsReasonUnmodelled = false
	}
	if !g.IsReasonUnmodelled {
		return
	}

	g.RoomWithout, g.EndJobs = nil, nil
	g.OpenNodes, g.RepairNodes, g.NeedsNodes = nil, nil, nil
	g.FitsAlone, g.IdleGPUs, g.OldPod = false, nil, ""

	certain := lists.Filter(g.Obstacles, func(o obstacle.Obstacle) bool {
		return o.Holder == "" && !o.IsNext && o.Rule != obstacle.NoLowerPriority
	})
	for i := range certain {
		certain[i].NodesHaveRoom = false
	}
	g.Answer = obstacle.Answer{Obstacles: certain, IsOfOnePod: g.IsOfOnePod, IsRoomUnknown: true}
}
