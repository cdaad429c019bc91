package kubernetes

import (
	"errors"
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/internal/scenario/moment"
)

// queueLimits are the limits of a YuniKorn queue that the model lacks. Each also applies to the queues below.
type queueLimits struct {
	Name            string        `yaml:"name"`
	MaxApplications int           `yaml:"maxapplications"`
	OfUsers         []any         `yaml:"limits"` // and of groups
	Queues          []queueLimits `yaml:"queues"`
}

// readQueueLimits returns those of a partition by the path of the queue. The partition's own count as those of root.
func readQueueLimits(config *kube.Object, partition int) map[string]queueLimits {
	var c struct {
		Partitions []queueLimits `yaml:"partitions"`
	}
	if config.Read(&c) != nil { // YuniKorn rejects such a value too, so these limits are not in force
		return nil
	}

	root := c.Partitions[partition]
	if len(root.Queues) == 1 && strings.EqualFold(root.Queues[0].Name, "root") {
		ofPartition := root.OfUsers
		root = root.Queues[0]
		root.OfUsers = append(root.OfUsers, ofPartition...)
	}

	byPath := map[string]queueLimits{}
	var add func(path string, q queueLimits)
	add = func(path string, q queueLimits) {
		byPath[path] = q
		for _, child := range q.Queues {
			add(path+"."+strings.ToLower(child.Name), child)
		}
	}
	add("root", root)
	return byPath
}

// unmodelledLimit returns a limit that may hold a job although the model lacks it, or nil. A maxapplications that is
// reached comes first, since the use of a user's limit is unknown.
func (im *Import) unmodelledLimit(d *restoredDump, g *stuck.Gang) *obstacle.Obstacle {
	w, isKnown := d.waiters[g.Name]
	if !isKnown || d.moment.Policy.Name != "yunikorn" {
		return nil
	}

	var ofUsers *obstacle.Obstacle
	names := strings.Split(queuePath(d.moment.Waiting[w.position].Job.Queue), ".")
	for depth := len(names); depth > 0; depth-- {
		path := strings.Join(names[:depth], ".")
		q := im.yunikornLimits[path]
		limit := &obstacle.Obstacle{Rule: obstacle.UnmodelledLimit, Object: "Queue " + path, Field: "user or group limits"}
		isLimited := q.MaxApplications > 0 && !hasSomeGPUs(g) // a running application is not tested again
		if isLimited && im.mostApplicationsIn(path) >= q.MaxApplications {
			limit.Field, limit.Value = "maxapplications", fmt.Sprint(q.MaxApplications)
			return limit
		}
		if ofUsers == nil && len(q.OfUsers) > 0 {
			ofUsers = limit
		}
	}
	return ofUsers
}

func queuePath(queue string) string {
	return "root." + strings.TrimPrefix(strings.ToLower(queue), "root.")
}

// mostApplicationsIn counts the running jobs in and below a queue, with those that a placement rule may have put there.
func (im *Import) mostApplicationsIn(path string) int {
	return len(lists.Filter(im.Present.Jobs, func(j *stuck.Job) bool {
		mayBeInside := j.Queue == "" || strings.HasPrefix(queuePath(j.Queue)+".", path+".")
		return j.Scheduler == "yunikorn" && len(j.Bound) > 0 && mayBeInside
	}))
}

// withUnmodelled corrects the model's answer for a limit that it lacks, which may be nil.
func withUnmodelled(limit *obstacle.Obstacle, g *stuck.Gang, answer obstacle.Answer, err error) (obstacle.Answer, error) {
	hasRoom := g.Shortage == nil
	isUnexplained := err == nil && len(answer.Obstacles) == 0
	switch {
	case limit == nil:
	case errors.Is(err, moment.ErrWouldStart), isUnexplained && hasRoom:
		limit.NodesHaveRoom = hasRoom
		return obstacle.Answer{Obstacles: []obstacle.Obstacle{*limit}}, nil
	case isUnexplained: // more nodes may not start it
		return answer, fmt.Errorf("gangplan does not model the %s of %s", limit.Field, limit.Object)
	case answer.Remedy != nil:
		answer.Remedy.Unless = limit
	}
	return answer, err
}
