package moment

import (
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/workloads"
)

// A Refusal says that the model would not run a holder, as when its queue has been stopped or its limit lowered since.
type Refusal struct {
	Holder   *workloads.Job
	Obstacle *obstacle.Obstacle // Closed or a limit, whose use includes all holders of that queue; otherwise nil
}

func (r *Refusal) Error() string {
	if r.Obstacle != nil {
		return r.Obstacle.Object + " runs jobs that it would no longer admit"
	}
	return "the model would not place the running pods as they are"
}

// For returns the obstacle that a job of the holder's queue meets all the more, or nil.
func (r *Refusal) For(job *workloads.Job) []obstacle.Obstacle {
	if r.Obstacle == nil || job.Queue != r.Holder.Queue {
		return nil
	}
	o := *r.Obstacle
	o.Change, o.NodesHaveRoom = nil, false
	if o.Limit != nil {
		o.Limit = new(*o.Limit)
		o.Limit.Request = requestOf(job, o.Limit.Resource)
		o.Rule = obstacle.OverLimit
	}
	return []obstacle.Obstacle{o}
}

func (q *Inquiry) refusalOf(t *trial, holder int) *Refusal {
	r := &Refusal{Holder: q.moment.Holders[holder].Job}
	found := t.view.Obstacles(int32(holder))
	if len(found) == 0 || found[0].Rule != obstacle.Closed && found[0].Rule != obstacle.AtLimit {
		return r
	}
	r.Obstacle = &found[0]
	for i := 0; i < len(q.holders) && r.Obstacle.Limit != nil; i++ {
		if lacking := int64(q.moment.Holders[i].boundPods()) - int64(t.view.Status(int32(i)).Bound); lacking > 0 && q.holders[i].Queue == r.Holder.Queue {
			r.Obstacle.Limit.Used += requestOf(&q.holders[i], r.Obstacle.Limit.Resource) * float64(lacking) / float64(q.holders[i].Pods())
		}
	}
	return r
}

// requestOf returns what all pods of a job request of a Limit's resource, in its units.
func requestOf(j *workloads.Job, resource string) (sum float64) {
	for _, set := range j.PodSets {
		sum += float64(set.Extended[resource] * int64(set.Count))
		for r, amount := range set.Request {
			if l := obstacle.NewLimit(r, nil, 0, 0, amount*int64(set.Count)); l.Resource == resource {
				sum += l.Request
			}
		}
	}
	return sum
}
