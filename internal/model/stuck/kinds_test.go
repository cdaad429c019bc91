package stuck

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/model/obstacle"
)

// busy has 30 jobs of different sizes at a quota, 30 that lack CPUs, and then one that waits beside scattered GPUs.
func busy() *Snapshot {
	s := fragmented()
	s.Jobs[0].Needs, s.Jobs[0].Waiting = 1, nil
	s.Jobs[1].Bound[0].Requests["cpu"], s.Jobs[2].Bound[0].Requests["cpu"] = 4000, 4000
	for i := range 30 {
		s.Jobs = append(s.Jobs, &Job{Name: fmt.Sprint("a/sweep", i), Workload: fmt.Sprint("a/job-sweep", i), Queued: noon,
			Reason: fmt.Sprintf("insufficient unused quota for gpu, %d more needed", i), InKueue: Demand{Shape: fmt.Sprint(i), GPUs: 2}})
	}
	for i := range 30 {
		p := pod("", 1)
		p.Requests["cpu"] = int64(1 + i)
		s.Jobs = append(s.Jobs, &Job{Name: fmt.Sprint("b/sweep", i), Needs: 1, Waiting: []Pod{p}})
	}
	s.Jobs = append(s.Jobs, &Job{Name: "b/large", Needs: 1, Waiting: []Pod{inState(pod("", 8), Unscheduled, time.Hour)}})
	return s
}

func TestEachKindOfWaitIsToldOnce(t *testing.T) {
	r := busy().Find()
	told, rest := r.toldKinds(namedWaits)
	if len(told) != 3 || told[0] != (Kind{Told: 0, Jobs: 30, GPUs: 60}) || told[1].Told != 30 || told[2].Told != 60 {
		t.Fatalf("told %+v, want the waits 0 (30 jobs with 60 GPUs), 30 and 60", told)
	}
	if got := told[1].Jobs + len(rest); got != 30 {
		t.Errorf("%d jobs that lack CPUs are counted, want 30", got)
	}
	if r.mayHaveMore(told[0], rest) || !r.mayHaveMore(told[1], rest) {
		t.Error("want a lower bound only for the jobs that lack CPUs, of which some were not searched")
	}
	if got := r.Waits[60].RoomWithout; !slices.Equal(got, []string{"notebook"}) {
		t.Errorf("the large job has room without %v, want notebook", got)
	}
}

func TestTheLongestWaitsKeepTheirWholeAnswers(t *testing.T) {
	r := busy().Find()
	for i := range wholeSearches {
		if !slices.Contains(r.Named, i) {
			t.Errorf("the waits %v are named, want %d too", r.Named, i)
		}
	}
}

func TestMessagesThatNameTheirJobsAreOfOneKind(t *testing.T) {
	s := fragmented()
	for _, name := range []string{"lab/one", "lab/two"} {
		s.Jobs = append(s.Jobs, &Job{Name: name, Workload: name, Queued: noon, Reason: "Exceeded the PodsReady timeout " + name})
	}
	if kinds := s.Find().Kinds(); len(kinds) != 1 || kinds[0].Jobs != 2 {
		t.Errorf("kinds %+v, want one of two jobs", kinds)
	}
}

func TestOneJobIsFoundAndExplained(t *testing.T) {
	for name, want := range map[string]string{"b/sweep29": "b/sweep29", "large": "b/large", "job-sweep7": "a/sweep7", "sweep7": "", "other": ""} {
		s := busy()
		s.At = noon.Add(61 * time.Minute) // the large job is within the grace
		r := s.Find()
		j, err := r.JobNamed(name)
		if (err != nil) != (want == "") {
			t.Fatalf("%s: error %v, want the job %q", name, err, want)
		}
		if err != nil {
			continue
		}
		if g := s.Narrow(r, j); g.Name != want || g.Cause == Unscheduled || len(r.Named) != 1 {
			t.Errorf("%s: got %s with the cause %s, want %s explained alone", name, g.Name, g.Cause, want)
		}
	}
}

func TestOnlyAModelledReasonGetsAPromise(t *testing.T) {
	const nodes = "0/3 nodes are available: "
	const ofKAI = "no nodes with enough resources were found: 3 node(s) didn't have enough resources: "
	for message, isModelled := range map[string]bool{
		"": true,
		nodes + "1 Too many pods, 1 node(s) were unschedulable, 2 Insufficient nvidia.com/gpu.":                  true,
		nodes + "1 node(s) had untolerated taint {pvc: a}, 2 node(s) didn't match Pod's node affinity/selector.": true,
		"pod group is not ready, 2 Pending, 2 minAvailable; Pending: 1 Schedulable, 1 Unschedulable":             true,
		"Pod lab/a can possibly be assigned to n1, once minAvailable is satisfied":                               true,

		"request is waiting for cluster resources become available":                              true,
		"PodSchedulingErrors: Resources were not found for pod lab/a due to: " + ofKAI + "GPUs.": true,
		"Additional pods cannot be scheduled due to: " + ofKAI + "CPU cores.":                    true,
		"Pod lab/pvc-test can possibly be assigned to n1":                                        true,

		ofKAI + "GPU memory.":                                                      false,
		nodes + "3 CardInsufficientMemory.":                                        false,
		nodes + "Pod lab/gang-1 is rejected in PreFilter":                          false,
		nodes + `persistentvolumeclaim "gang" not found.`:                          false,
		nodes + "1 Insufficient cpu, 2 node(s) had volume node affinity conflict.": false,
		nodes + "3 node(s) didn't match PersistentVolume's node affinity.":         false,
		nodes + "3 node(s) didn't match pod anti-affinity rules.":                  false,
		nodes + "3 node(s) didn't have free ports for the requested pod ports.":    false,
		nodes + "ElasticQuota lab is more than Max":                                false,
		"a plugin of our own says no":                                              false,
	} {
		s := fragmented()
		s.Jobs[0].Waiting[0].Message = message
		g := s.Find().Gangs[0]
		if g.IsReasonUnmodelled == isModelled || (g.RoomWithout != nil) != isModelled || !isModelled && g.Reason != message {
			t.Errorf("%q: reason %q and room without %v, want a promise: %t", message, g.Reason, g.RoomWithout, isModelled)
		}
	}
}

func TestKueuesReasonsAreToldApart(t *testing.T) {
	for reason, isModelled := range map[string]bool{
		"Workload is pending evaluation in the scheduling queue":                                                true,
		"couldn't assign flavors to pod set main: insufficient unused quota for cpu in flavor a, 2 more needed": true,
		"The workload has failed admission checks":                                                              false,
		"ClusterQueue preemptible is inactive":                                                                  false,
		"Exceeded the PodsReady timeout lab/evaluation":                                                         false,
	} {
		g := Gang{Cause: notAdmitted}
		g.noteReason(&Job{Workload: "lab/a", Queued: noon, Reason: reason})
		if g.IsReasonUnmodelled == isModelled {
			t.Errorf("%q: want it modelled: %t", reason, isModelled)
		}
	}
}

func TestALimitStaysBesideAnUnmodelledReason(t *testing.T) {
	g := Gang{IsReasonUnmodelled: true}
	g.Obstacles = []obstacle.Obstacle{{Rule: obstacle.AtLimit, NodesHaveRoom: true}}
	g.Remedy, g.InTheWay = &obstacle.Remedy{}, []string{"old"}
	g.YieldToScheduler()
	if len(g.Obstacles) != 1 || g.Obstacles[0].NodesHaveRoom || g.Remedy != nil || g.InTheWay != nil {
		t.Errorf("got %+v, want the limit alone", g.Answer)
	}
}

func TestRoomIsClaimedOnlyIfSlurmAgrees(t *testing.T) {
	for reason, want := range map[string]bool{"": true, "Priority": true, "Resources": false, "ReqNodeNotAvail": false} {
		g := Gang{Reason: reason, UnderSlurm: &UnderSlurm{}, Answer: obstacle.Answer{Ahead: []string{"1"}}}
		if got := g.mayClaimRoom(); got != want {
			t.Errorf("%q: claims room: %t, want %t", reason, got, want)
		}
	}
}
