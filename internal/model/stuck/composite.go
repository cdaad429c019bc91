package stuck

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/obstacle"
)

// A Composite is a CompositePodGroup with the gang policy, which no policy models.
type Composite struct {
	Name      string
	MinGroups int
	Groups    int    // that name it as their parent
	Jobs      []*Job // that have the pods of those groups
}

// explainGroup adds what Kubernetes' own groups explain of a job that has room by itself.
func (u *usage) explainGroup(j *Job, g *Gang) {
	if g.Cause != unexplained { // the shortage is certain, and a dump may lack a whole kind
		g.Obstacles = lists.Filter(g.Obstacles, func(o obstacle.Obstacle) bool { return o.Rule != obstacle.GroupNotDumped })
		return
	}
	c := j.Composite
	if c == nil || g.Obstacles != nil {
		return
	}

	o := obstacle.Obstacle{Rule: obstacle.UnmodelledLimit, Object: "CompositePodGroup " + c.Name, Field: "minGroupCount", Value: strconv.Itoa(c.MinGroups)}
	switch needed, fitting := u.placeTogether(c.Jobs); {
	case c.Groups < c.MinGroups:
		o.Rule = obstacle.TooFewMembers
		o.Limit = &obstacle.Limit{Resource: "groups", Most: float64(c.MinGroups), Used: float64(c.Groups)}
	case c.Groups == c.MinGroups && fitting < needed:
		o.Rule = obstacle.GroupsLackRoom
		o.Limit = &obstacle.Limit{Resource: "pods", Most: float64(fitting), Request: float64(needed)}
	}
	g.Obstacles = []obstacle.Obstacle{o}
}

// placeTogether counts the pods that some jobs lack, and those of them that have room, with the largest placed first.
func (u *usage) placeTogether(jobs []*Job) (needed, fitting int) {
	all := &Job{}
	for _, j := range jobs {
		lacking := min(len(j.Waiting), max(0, j.Needs-len(j.Bound)))
		all.Waiting = append(all.Waiting, j.Waiting[:lacking]...)
	}
	all.Needs = len(all.Waiting)
	slices.SortStableFunc(all.Waiting, func(a, b Pod) int { return cmp.Compare(u.gpus(b.Requests), u.gpus(a.Requests)) })

	firstWithoutNode := u.newTrial(all).place(makeNoRoom)
	for fitting < all.Needs && &all.Waiting[fitting] != firstWithoutNode {
		fitting++
	}
	return all.Needs, fitting
}
