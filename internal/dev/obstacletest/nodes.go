package obstacletest

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/internal/scenario/moment"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// checkNodes asks once about each job that waits alone and lacks nodes. It returns the number of answers that name jobs in the way.
func checkNodes(t *testing.T, c Case) (named int) {
	s, engine := start(t, c)
	isTold := map[int32]bool{}
	for engine.Step() {
		v, _ := engine.Inspect()
		var waiting []int32
		for j := range int32(v.Jobs()) {
			if v.State(j) == sim.Queued || v.State(j) == sim.Admitted && v.Status(j).Bound == 0 {
				waiting = append(waiting, j)
			}
		}
		if len(waiting) != 1 || isTold[waiting[0]] {
			continue
		}

		isTold[waiting[0]] = true
		m, _ := moment.Of(v, s.Config, s.Policies[0].Declaration, s.Policies[0].Params, waiting[0])
		if len(m.Waiting) == 1 && startsWithRoom(t, m) {
			named++
		}
	}
	return named
}

// startsWithRoom returns false if no job is in the way of the only waiting one. It fails the test unless that job either
// starts without them, or then meets an obstacle.
func startsWithRoom(t *testing.T, m *moment.Moment) bool {
	wait := searchRoom(m)
	if !wait.LacksRoom() {
		return false
	}
	if wait.RoomWithout == nil {
		t.Errorf("%s lacks room, and no job is in its way", wait.Name)
		return false
	}
	inquiry, err := m.Restore()
	if err != nil {
		return false
	}
	if _, err := inquiry.Obstacles(0); err != nil { // it preempts
		return false
	}
	inTheWay, _ := inquiry.TryWithout(0, wait.RoomWithout)

	m.Holders = slices.DeleteFunc(m.Holders, func(h moment.Holder) bool { return slices.Contains(wait.RoomWithout, h.Job.ID) })
	inquiry, err = m.Restore()
	if err != nil {
		t.Fatal(err)
	}
	obstacles, err := inquiry.Obstacles(0)
	isOfNodes := func(o obstacle.Obstacle) bool { return o.Rule == obstacle.NoLowerPriority }
	if stillWaits := err == nil; stillWaits && (inTheWay != nil || obstacles == nil || slices.ContainsFunc(obstacles, isOfNodes)) {
		t.Errorf("%s does not start without %v under %v: %+v", wait.Name, wait.RoomWithout, m.Params, obstacles)
	}
	return inTheWay != nil
}

// searchRoom looks at a moment as at a dump. Its jobs have one PodSet, and lack only GPUs.
func searchRoom(m *moment.Moment) stuck.Gang {
	nodes := m.Config.Cluster.Nodes
	gpus := func(r topology.Resources) stuck.Amounts { return stuck.Amounts{"gpu": r[topology.GPU]} }
	snapshot := &stuck.Snapshot{IsGPU: func(string) bool { return true }}
	for _, n := range nodes {
		snapshot.Nodes = append(snapshot.Nodes, stuck.Node{Name: n.Name, Allocatable: gpus(n.Allocatable)})
	}
	for _, h := range m.Holders {
		job := &stuck.Job{Name: h.Job.ID}
		for _, n := range h.Nodes[0] {
			job.Bound = append(job.Bound, stuck.Pod{Node: nodes[n].Name, Requests: gpus(h.Job.PodSets[0].Request)})
		}
		snapshot.Jobs = append(snapshot.Jobs, job)
	}

	job := m.Waiting[0].Job
	set := job.PodSets[0]
	pods := slices.Repeat([]stuck.Pod{{Requests: gpus(set.Request), Selects: &workloads.PodSet{}}}, int(set.Count))
	return snapshot.NewSearch()(&stuck.Job{Name: job.ID, Waiting: pods, Needs: len(pods)}, stuck.Gang{Name: job.ID}, 0)
}
