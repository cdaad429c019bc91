package stuck

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

var noon = time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)

func pod(node string, gpus int64) Pod {
	p := Pod{Name: "p", Node: node, Since: noon, StateSince: noon, Requests: Amounts{"gpu": gpus * topology.Milli}, Selects: &workloads.PodSet{}}
	if node == "" {
		p.State = Unscheduled
	}
	return p
}

func inState(p Pod, state Cause, afterNoon time.Duration) Pod {
	p.State, p.StateSince = state, noon.Add(afterNoon)
	return p
}

// fragmented has a gang with one of its two pods, and a smaller job on each other node.
func fragmented() *Snapshot {
	s := &Snapshot{At: noon.Add(2 * time.Hour), IsGPU: func(r string) bool { return r == "gpu" }, Jobs: []*Job{
		{Name: "train", Needs: 2, Evidence: Declared, Bound: []Pod{pod("a", 8)}, Waiting: []Pod{pod("", 8)}},
		{Name: "eval", Bound: []Pod{pod("b", 4)}},
		{Name: "web", Bound: []Pod{pod("c", 0)}},
		{Name: "notebook", Bound: []Pod{pod("c", 1)}},
	}}
	for _, name := range []string{"a", "b", "c"} {
		s.Nodes = append(s.Nodes, Node{Name: name, Allocatable: Amounts{"gpu": 8000, "cpu": 4000}})
	}
	return s
}

// failToStart binds the waiting pod, whose image is missing.
func failToStart(j *Job) {
	p := pod("c", 8)
	p.State, p.Failure = CannotStart, "ErrImagePull"
	j.Bound, j.Waiting = append(j.Bound, p), nil
}

func TestCausesAndRemedies(t *testing.T) {
	const none = "No GPU job has been stuck"
	for i, c := range []struct {
		want   string
		change func(s *Snapshot, train *Job)
	}{
		{"train is stuck now, with 1 of 2 pods running. It has held 8 GPUs since 2026-03-02 12:00:00 UTC (16.0 GPU-hours). " +
			"The last pod needs 8 GPUs on one node, and the closest, c, has 7 GPUs free. That node is occupied by notebook (1 GPU). " +
			"Ending eval (which does no work) would make room.", func(*Snapshot, *Job) {}},
		{"since 2026-03-02 13:00:00 UTC (8.0 GPU-hours)", func(_ *Snapshot, j *Job) { j.Waiting[0].StateSince = noon.Add(time.Hour) }},
		{"Ending eval and notebook (which do no work) would", func(_ *Snapshot, j *Job) { j.Needs, j.Waiting = 3, append(j.Waiting, pod("", 8)) }},
		{"Ending eval (", func(_ *Snapshot, j *Job) { j.Waiting = []Pod{pod("", 9), pod("", 8), pod("", 8)} }},
		{"Ending notebook (", func(s *Snapshot, _ *Job) { s.Jobs[1].IsDaemon = true }},
		{"Ending notebook (", func(s *Snapshot, _ *Job) { s.Nodes[1].Taints = []topology.Taint{{Key: "k", Effect: "NoSchedule"}} }},
		{"room on c (which is cordoned), or after ending eval", func(s *Snapshot, _ *Job) { s.Jobs, s.Nodes[2].Closed = s.Jobs[:3], "is cordoned" }},
		{"needs 2 CPUs on one node, and the closest, c, has 1 CPU free. That node is occupied by web (3 CPUs).", func(s *Snapshot, j *Job) {
			s.Jobs = s.Jobs[:3]
			s.Jobs[2].Bound[0].Requests["cpu"], j.Waiting[0].Requests["cpu"] = 3000, 2000
		}},
		{"the closest, b,", func(s *Snapshot, _ *Job) { s.Nodes[2].Allocatable["gpu"] = 7000 }},
		{"Add nodes that fit its pods", func(s *Snapshot, _ *Job) { s.Nodes = s.Nodes[:1] }},
		{"room on b (which is not ready)", func(s *Snapshot, j *Job) {
			s.Jobs, s.Nodes, s.Nodes[1].Closed = s.Jobs[:1], s.Nodes[:2], "is not ready"
			j.Bound = append(j.Bound, inState(pod("b", 8), NodeNotReady, -time.Hour))
		}},
		{"fits only with b (which is cordoned).", func(s *Snapshot, _ *Job) { s.Nodes, s.Nodes[1].Closed = s.Nodes[:2], "is cordoned" }},
		{"fits only with b (which has lost GPUs).", func(s *Snapshot, _ *Job) {
			s.Nodes = s.Nodes[:2]
			s.Nodes[1].Allocatable["gpu"], s.Nodes[1].LostGPUs = 7000, Amounts{"gpu": 1000}
		}},
		{"The last pod needs", func(_ *Snapshot, j *Job) { j.Bound[0] = inState(j.Bound[0], Starting, -time.Hour) }},
		{"A further pod needs", func(_ *Snapshot, j *Job) { j.Bound[0] = inState(j.Bound[0], Crashing, -time.Hour) }},
		{"keeps crashing", func(_ *Snapshot, j *Job) {
			j.Bound = append(j.Bound, inState(pod("b", 0), Crashing, -time.Hour))
			j.Bound[1].IsHead = true
		}},
		{"with 1 of 2 pods", func(_ *Snapshot, j *Job) { j.Bound = append(j.Bound, Pod{Node: "b", IsOptional: true}) }},
		{"waited for 2.0 hours", func(_ *Snapshot, j *Job) { j.Queued, j.Bound[0].State = noon, Terminating }},
		{"It has no pods", func(_ *Snapshot, j *Job) { *j = Job{WithoutPods: noon, AsksForGPUs: true} }},
		{"it requires pool=x. The nodes that could hold its pods lack that label.", func(_ *Snapshot, j *Job) {
			j.Waiting[0].Selects.NodeSelector = []topology.Requirement{{Key: "pool", Values: []string{"x"}}}
		}},
		{"if its rules between pods allow it", func(_ *Snapshot, j *Job) { j.Waiting[0].HasRules = true }},
		{"no fault if they work independently", func(_ *Snapshot, j *Job) { j.Evidence = Unknown }},
		{"The nodes have room", func(s *Snapshot, _ *Job) { s.Jobs = s.Jobs[:3] }},
		{"with 1 of 2 pods running. It has held 16 GPUs", func(_ *Snapshot, j *Job) { failToStart(j) }},
		{none, func(s *Snapshot, j *Job) { failToStart(j); s.At = noon.Add(time.Minute) }},
		{none, func(_ *Snapshot, j *Job) { failToStart(j); j.Bound = append(j.Bound, pod("b", 4)) }},
		{none, func(s *Snapshot, _ *Job) { s.At = noon.Add(9 * time.Minute) }},
		{none, func(s *Snapshot, j *Job) { failToStart(j); j.Bound[1].State, s.At = Starting, noon.Add(20*time.Minute) }},
		{"held 8 GPUs", func(_ *Snapshot, j *Job) { failToStart(j); j.Bound[1].State = NodeNotReady }},
		{"The last pod needs", func(s *Snapshot, j *Job) { j.Failed = []Pod{{State: Failed, StateSince: s.At}} }},
		{none, func(s *Snapshot, j *Job) { j.Waiting, j.Failed = nil, []Pod{{State: Failed, StateSince: s.At}} }},
		{"11 of the 24 GPUs that it may use are free. Without eval, it would have room.]", func(_ *Snapshot, j *Job) { j.Evidence = Likely }},
		{"has waited for 2.0 hours", func(_ *Snapshot, j *Job) { j.Bound, j.Waiting = nil, append(j.Waiting, pod("", 8)) }},
		{"The scheduler says: no quota.", func(_ *Snapshot, j *Job) { *j = Job{Queued: noon, Reason: "no quota"} }},
		{"of c would make room. Repair lost GPUs before you buy any: node c offers only 7 of its 8 GPUs.", func(s *Snapshot, _ *Job) {
			s.Jobs = s.Jobs[:3]
			s.Nodes[2].Allocatable["gpu"], s.Nodes[2].LostGPUs = 7000, Amounts{"gpu": 1000}
		}},
	} {
		s := fragmented()
		for _, other := range s.Jobs[1:] {
			other.HasEnded = true
		}
		c.change(s, s.Jobs[0])
		if got := fmt.Sprint(s.Find().Sentences()); !strings.Contains(got, c.want) {
			t.Errorf("case %d: %s\nlacks %q", i, got, c.want)
		}
	}
}

func TestRemedyEndsOnlyIdleJobs(t *testing.T) {
	for name, c := range map[string]struct {
		want   string
		change func(s *Snapshot, eval *Job)
	}{
		"stuck gang":          {"eval", func(*Snapshot, *Job) {}},
		"working":             {"", func(_ *Snapshot, j *Job) { j.Needs = 1 }},
		"assumed gang":        {"", func(_ *Snapshot, j *Job) { j.Evidence = Likely }},
		"starting":            {"", func(s *Snapshot, j *Job) { j.Waiting[0].StateSince = s.At }},
		"absent pod":          {"", func(_ *Snapshot, j *Job) { j.Waiting = nil }},
		"higher priority":     {"", func(_ *Snapshot, j *Job) { j.Priority = 1 }},
		"leftover pods first": {"notebook", func(s *Snapshot, _ *Job) { s.Jobs[3].HasEnded, s.Jobs[3].Priority = true, 1 }},
	} {
		s := fragmented()
		eval := s.Jobs[1]
		eval.Needs, eval.Evidence, eval.Waiting = 2, Declared, []Pod{pod("", 8)}
		c.change(s, eval)
		got := strings.Join(s.Find().Gangs[0].EndJobs, " ")
		if got != c.want {
			t.Errorf("%s: the remedy ends %q, want %q", name, got, c.want)
		}
	}
}

func TestWorkingJobsAreOnlyNamedAsOccupants(t *testing.T) {
	const occupied = "the closest, b, has 0 GPUs free. That node is occupied by notebook (5 GPUs) and eval (3 GPUs). " +
		"Without notebook and eval, it would have room. Wait for room or add nodes"
	for evidence, end := range map[Evidence]string{Declared: ", or end this job", Likely: ".", Unknown: "."} {
		s := fragmented()
		s.Nodes, s.Jobs[0].Evidence = s.Nodes[:2], evidence
		s.Jobs[1].Bound[0], s.Jobs[3].Bound[0] = pod("b", 3), pod("b", 5)
		got := s.Find().Gangs[0].String()
		if !strings.Contains(got, occupied+end) {
			t.Errorf("%s\nlacks %q", got, occupied+end)
		}
	}
}

// BenchmarkFind grows the nodes, the stuck gangs and one waiting gang with the pods.
func BenchmarkFind(b *testing.B) {
	for _, pods := range []int{2_000, 20_000} {
		s := fragmented()
		for i := range pods / 2 {
			name := fmt.Sprint("n", i)
			s.Nodes = append(s.Nodes, Node{Name: name, Allocatable: Amounts{"gpu": 8000}})
			s.Jobs = append(s.Jobs, &Job{Name: name, Needs: 2, Evidence: Declared, Bound: []Pod{pod(name, 8)}, Waiting: []Pod{pod("", 8)}})
		}
		s.Jobs = append(s.Jobs, &Job{Name: "large", Needs: pods / 4, Evidence: Declared, Waiting: slices.Repeat([]Pod{pod("", 8)}, pods/4)})
		b.Run(fmt.Sprint("pods=", pods), func(b *testing.B) {
			for b.Loop() {
				s.Find().Notes()
			}
		})
	}
}

func TestAJobOfOnePodIsReported(t *testing.T) {
	for state, want := range map[Cause]string{Crashing: "stuck now, with 0 of 1 pod", NodeNotReady: "has waited", Starting: "slow to start"} {
		s := fragmented()
		j := s.Jobs[0]
		j.Needs, j.Waiting = 1, nil
		j.Bound[0].State = state
		got := s.Find().Sentences()[0]
		advisesEnd := strings.Contains(got, "end this job")
		if !strings.Contains(got, want) || advisesEnd != (state == Crashing) {
			t.Errorf("%s: %s", state, got)
		}
	}
}
