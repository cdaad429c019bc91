package stuck

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/topology"
)

// waitIn changes the cluster of fragmented, in which train then waits for two whole nodes, and returns that wait.
func waitIn(change func(s *Snapshot, train *Job)) Gang {
	s := fragmented()
	train := s.Jobs[0]
	train.Bound, train.Waiting = nil, []Pod{pod("", 8), pod("", 8)}
	change(s, train)
	return s.Find().Waits[0]
}

func eachPod(j *Job, change func(*Pod)) {
	for i := range j.Waiting {
		change(&j.Waiting[i])
	}
}

func TestTheJobsInTheWayAreTheCheapest(t *testing.T) {
	for name, c := range map[string]struct {
		change func(s *Snapshot, train *Job)
		want   []string
		idle   *IdleGPUs
	}{
		"the fewest GPUs": {func(*Snapshot, *Job) {}, []string{"notebook"}, &IdleGPUs{19, 24}},
		"no daemon":       {func(s *Snapshot, _ *Job) { s.Jobs[3].IsDaemon = true }, []string{"eval"}, &IdleGPUs{19, 24}},
		"only its nodes":  {func(s *Snapshot, _ *Job) { s.Nodes[0].Closed = "is cordoned" }, []string{"notebook", "eval"}, nil},
		"whole nodes":     {func(_ *Snapshot, j *Job) { j.IsAlone = true }, []string{"notebook", "web"}, &IdleGPUs{19, 24}},
		"one pod on each": {func(_ *Snapshot, j *Job) {
			j.Needs, j.Waiting, j.OnePerNode = 3, slices.Repeat([]Pod{pod("", 5)}, 3), true
		}, []string{"eval"}, &IdleGPUs{19, 24}},
	} {
		g := waitIn(c.change)
		if !slices.Equal(g.RoomWithout, c.want) || !cmp.Equal(g.IdleGPUs, c.idle) {
			t.Errorf("%s: room without %v beside %v, want %v beside %v", name, g.RoomWithout, g.IdleGPUs, c.want, c.idle)
		}
	}
}

func TestWhyAJobCanNeverStart(t *testing.T) {
	model := func(value string) func(*Pod) {
		return func(p *Pod) { p.Selects.NodeSelector = []topology.Requirement{{Key: "model", Values: []string{value}}} }
	}
	needsCPUs := func(p *Pod) { p.Requests["cpu"] = 5000 }
	for name, c := range map[string]struct {
		change func(s *Snapshot, train *Job)
		want   *Never
	}{
		"a label": {func(s *Snapshot, j *Job) {
			s.Nodes[1].Labels = map[string]string{"model": "H100-80GB"}
			eachPod(j, model("H100"))
		}, &Never{Label: "model", Wanted: []string{"H100"}, Offered: []string{"H100-80GB"}}},
		"too many CPUs": {func(_ *Snapshot, j *Job) { eachPod(j, needsCPUs) },
			&Never{TooLarge: []Shortage{{Node: "a", Resource: "cpu", Needs: 5000, Free: 4000}}}},
		"a daemon keeps some": {func(s *Snapshot, j *Job) {
			s.Nodes, s.Jobs[2].IsDaemon, s.Jobs[2].Bound[0].Requests["cpu"] = s.Nodes[1:], true, 500
			eachPod(j, needsCPUs)
		}, &Never{TooLarge: []Shortage{{Node: "c", Resource: "cpu", Needs: 5000, Free: 3500}}}},
		"too few GPUs": {func(s *Snapshot, _ *Job) { s.Nodes = s.Nodes[:1] }, &Never{FittingPods: 1, LacksGPUs: true}},
		"pods that do not pack": {func(_ *Snapshot, j *Job) { j.Needs, j.Waiting = 4, slices.Repeat([]Pod{pod("", 5)}, 4) },
			&Never{FittingPods: 3}},
		"a cordoned node counts": {func(s *Snapshot, _ *Job) { s.Nodes[0].Closed, s.Nodes[1].Closed = "is cordoned", "is cordoned" }, nil},
		"unequal pods may fit in another order": {func(s *Snapshot, j *Job) {
			s.Nodes, j.Needs, j.Waiting = s.Nodes[:2], 4, []Pod{pod("", 3), pod("", 3), pod("", 5), pod("", 5)}
		}, nil},
	} {
		if diff := cmp.Diff(c.want, waitIn(c.change).Never); diff != "" {
			t.Errorf("%s (- want, + got):\n%s", name, diff)
		}
	}
}

func TestOnlyALackOfGPUsGetsTheAdviceToAddNodes(t *testing.T) {
	for name, c := range map[string]struct {
		change func(s *Snapshot, train *Job)
		want   bool
	}{
		"scattered GPUs":    {func(*Snapshot, *Job) {}, false},
		"a pod is too wide": {func(_ *Snapshot, j *Job) { j.Needs, j.Waiting = 1, []Pod{pod("", 9)} }, false},
		"busy GPUs":         {func(s *Snapshot, _ *Job) { s.Nodes = s.Nodes[1:] }, true},
		"too few GPUs":      {func(s *Snapshot, _ *Job) { s.Nodes = s.Nodes[:1] }, true},
	} {
		passage := waitIn(c.change).String()
		if got := strings.Contains(strings.ToLower(passage), "add nodes"); got != c.want {
			t.Errorf("%s: %s", name, passage)
		}
	}
}
