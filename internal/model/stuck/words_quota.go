package stuck

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/obstacle"
)

// causeWithFullQuota names the ResourceQuota that refuses a job's pods, who uses it, and what holds the pods that exist.
func (g Gang) causeWithFullQuota(b brevity) []string {
	hasNoPods := g.Cause == noPods || g.Cause == notAdmitted
	quota := obstacle.Answer{Obstacles: g.Obstacles[:1], IsOfOnePod: !hasNoPods, IsOfFirstPod: hasNoPods, IsRoomUnknown: true}
	all := quota.Sentences()

	full, limit := g.FullQuota, g.Obstacles[0].Limit
	switch {
	case full.Needs > limit.Most:
		all = append(all, fmt.Sprintf("The job needs %s, so it can never get all its pods under this quota.", limit.Amount(full.Needs)))
	case full.IsSplit:
		all = append(all, "It has split the quota with "+few(full.Users, b)+", and none gets all its pods until one ends or the quota is raised.")
	case full.Users != nil:
		all = append(all, "The quota's largest other "+text.Plural(len(full.Users), "user is ", "users are ")+text.List(full.Users)+".")
	}

	switch {
	case g.IsReasonUnmodelled, g.Cause == notAdmitted && g.Reason != "":
		return append(all, schedulerSays(g.Reason))
	case g.Never != nil:
		return append(all, g.neverSentences(b)[0])
	case g.Cause == noRoom:
		return append(all, "Besides, a pod needs "+g.shortage(b))
	case g.Cause == noNode:
		return append(all, "Besides, a pod has no schedulable node that matches its selector and tolerations.")
	case g.Node != "" || g.Cause == Failed:
		return append(all, "Besides, pod "+g.Pod+" "+g.podState()+".")
	}
	return all
}
