package stuck

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/obstacle"
)

// drawnWait has names of up to some characters after their namespace.
func drawnWait(r *rand.Rand, longest int) Gang {
	name := func() string { return strings.Repeat(string(rune('a'+r.IntN(26))), 1+r.IntN(longest)) }
	namespaces := []string{name(), name()}
	job := func() string { return namespaces[r.IntN(2)] + "/" + name() }

	g := Gang{Name: job(), Seconds: 1e4, Needs: 2, Cause: notAdmitted, Reason: strings.Repeat("no quota ", r.IntN(60)), NoAnswer: "the model would start the job"}
	if r.IntN(4) == 0 {
		g.Cause, g.Shortage = noRoom, &Shortage{Node: name(), IsGPU: true, Needs: 8000}
		g.Occupants = []Occupant{{job(), 4000}, {job(), 4000}}
	}

	rules := []obstacle.Rule{obstacle.AtLimit, obstacle.Withheld, obstacle.HeadReserves, obstacle.Forbidden, obstacle.NotEnqueued,
		obstacle.BeyondShare, obstacle.FairShare, obstacle.Delayed, obstacle.WrongSize}
	var changes []*obstacle.Change
	for i := range r.IntN(3) {
		change := &obstacle.Change{Object: "ClusterQueue " + name(), Field: "reclaimWithinCohort", Value: "LowerPriority"}
		changes = append(changes, change)
		g.Obstacles = append(g.Obstacles, obstacle.Obstacle{Rule: rules[r.IntN(len(rules))], Object: change.Object, Field: change.Field, Value: "Never",
			Limit: &obstacle.Limit{Resource: "gpu", Most: 1024, Used: 1000, Request: 128}, Holder: job(), LowerPriority: true,
			NodesHaveRoom: r.IntN(2) == 0, IsNext: i > 0 && r.IntN(2) == 0, Change: change})
	}
	if changes == nil {
		return g
	}

	if r.IntN(5) == 0 {
		g.GPUs, g.Evidence = 16, Likely
	}
	if r.IntN(4) > 0 {
		g.Remedy = &obstacle.Remedy{Changes: changes[r.IntN(len(changes)):], ExcessQuota: float64(8 * r.IntN(2))}
		for range r.IntN(4) {
			g.Remedy.Victims = append(g.Remedy.Victims, obstacle.Victim{Job: job(), Pods: 2})
		}
	}
	return g
}

func lines(s string) int { return len(tableprint.Hang("> ", "> ", s, 80)) }

func TestAWaitTakesAtMostFourLines(t *testing.T) {
	r := rand.New(rand.NewPCG(4, 78))
	for i := range 600 {
		longest := []int{8, 30, 63, 253}[i%4]
		g := drawnWait(r, longest)
		whole, passage := g.String(), g.passage(Gang.sentences)

		namesRemedy := g.Remedy != nil && strings.Contains(passage, "With reclaimWithinCohort")
		hidesVictims := namesRemedy && g.Remedy.Victims != nil && !strings.Contains(passage, "would lose")
		hidesExcess := namesRemedy && g.Remedy.ExcessQuota > 0 && !strings.Contains(passage, "exceed the nodes")
		switch {
		case lines(passage) > 4:
			t.Fatalf("%d lines: %s", lines(passage), passage)
		case longest < 63 && lines(whole) <= 4 && passage != whole:
			t.Fatalf("%q fits, and became %q", whole, passage)
		case hidesVictims || hidesExcess:
			t.Fatalf("a remedy hides its harm: %s", passage)
		case g.String() != whole:
			t.Fatalf("shortening has changed the answer to %s", g)
		}
	}
}

// drawnGang has no obstacle, and names of up to some characters.
func drawnGang(r *rand.Rand, longest int) Gang {
	name := func() string { return strings.Repeat(string(rune('a'+r.IntN(26))), 1+r.IntN(longest)) }
	causes := []Cause{noRoom, noRoom, noRoom, noNode, notCreated, suspended, unexplained, Unswapped, Gated, Starting, NodeNotReady}
	g := Gang{Name: name() + "/" + name(), Seconds: 1e6, GPUs: 1016, Running: 127, Needs: 160, Pod: name(), Node: name(), Failure: name(),
		Cause: causes[r.IntN(len(causes))], Evidence: []Evidence{Declared, Likely, Unknown}[r.IntN(3)], Starting: r.IntN(2), Placeholders: r.IntN(2),
		Shortage: &Shortage{Node: name(), Resource: "memory", Needs: 900 << 30}, HasRules: r.IntN(2) == 0, FitsAlone: r.IntN(2) == 0}
	for range r.IntN(7) {
		g.Occupants = append(g.Occupants, Occupant{name() + "/" + name(), 100 << 30})
	}
	for range r.IntN(2) * r.IntN(7) {
		g.EndJobs = append(g.EndJobs, name()+"/"+name())
	}
	for range r.IntN(2) * r.IntN(7) {
		g.OpenNodes = append(g.OpenNodes, ClosedNode{name(), "is cordoned"})
	}
	if r.IntN(4) == 0 {
		g.GPUs, g.Service = 0, name()
		g.Spare = []Spare{Rollout, Replicas, Workers, ""}[r.IntN(4)]
		if g.Spare == "" {
			g.OtherPods = 100
		}
	}
	if g.Spare == Rollout {
		g.OldPod = name()
	}
	return g
}

func TestAGangTakesAtMostFourLines(t *testing.T) {
	r := rand.New(rand.NewPCG(4, 78))
	for i := range 400 {
		g := drawnGang(r, []int{8, 30, 63, 253}[i%4])
		for explained := range 2 {
			passage := (&Report{Gangs: []Gang{g}}).notes(explained)[0].Brief()
			promisesRoom := strings.Contains(passage, "Ending") || strings.Contains(passage, "It would have room")
			if lines(passage) > 4 {
				t.Fatalf("%d lines: %s", lines(passage), passage)
			}
			if promisesRoom && g.HasRules && !strings.HasSuffix(passage, "allow it.") {
				t.Fatalf("advice lacks its proviso: %s", passage)
			}
		}
	}
}

func TestAShortPassageKeepsTheFactsOfAStuckGang(t *testing.T) {
	g := Gang{Name: "computer-vision/llama-finetune-0301", Evidence: Declared, Running: 15, Needs: 16, GPUs: 120, Seconds: 6 * 3600,
		Cause: noRoom, Shortage: &Shortage{Node: "ip-10-0-12-7.ec2.internal", IsGPU: true, Needs: 8000}, FitsAlone: true,
		Occupants: []Occupant{{"pod computer-vision/notebook", 6000}, {"speech/eval", 2000}}}

	const want = "Job computer-vision/llama-finetune-0301 is stuck now, with 15 of 16 pods running. It has held 120 GPUs for 6.0 hours. " +
		"The last pod needs 8 GPUs. The closest node, ip-10-0-12-7.ec2.internal, has 0 GPUs free beside pod notebook (6 GPUs) and 1 more. " +
		"Wait for room or add nodes, or end this job."
	note := (&Report{Gangs: []Gang{g}}).Notes()[0]
	if note.Short != want {
		t.Errorf("the screen has %s", note.Short)
	}
	if !strings.Contains(note.Text, "pod computer-vision/notebook (6 GPUs) and speech/eval (2 GPUs)") {
		t.Errorf("the JSON has %s", note.Text)
	}
}

func TestAShortPassageKeepsTheRuleThatItsRemedyChanges(t *testing.T) {
	const namespace, queue = "computer-vision/", "ClusterQueue computer-vision-h100"
	change := &obstacle.Change{Object: queue, Field: "withinClusterQueue", Value: "LowerPriority"}
	g := Gang{Name: namespace + "resnet-sweep-0302", Seconds: 3600, Cause: notAdmitted}
	g.Obstacles = []obstacle.Obstacle{
		{Rule: obstacle.AtLimit, Object: queue, Field: "nominalQuota", Limit: &obstacle.Limit{Resource: "gpu", Most: 16, Used: 16, Request: 8}},
		{Rule: obstacle.Forbidden, Object: queue, Field: change.Field, Value: "Never", Holder: namespace + "llama-finetune-0301", Change: change}}
	g.Remedy = &obstacle.Remedy{Changes: []*obstacle.Change{change}, Victims: []obstacle.Victim{{Job: g.Obstacles[1].Holder, Pods: 2}}}

	const want = "is not preempted: withinClusterQueue of " + queue + " is Never. With withinClusterQueue: LowerPriority, it would start, and "
	note := (&Report{Waits: []Gang{g}}).Notes()[0]
	if !strings.Contains(note.Short, want) || !strings.HasSuffix(note.Short, "llama-finetune-0301 would lose 2 pods.") {
		t.Errorf("the screen has %s", note.Short)
	}
	if !strings.Contains(note.Text, "nominalQuota is 16 GPUs, 16 are in use") {
		t.Errorf("the JSON has %s", note.Text)
	}
}

func TestARolloutAwaitsItsSchedulerIfTheNodesHaveRoom(t *testing.T) {
	for cause, want := range map[Cause]bool{unexplained: true, noRoom: false} {
		if got := (Gang{Spare: Rollout, OldPod: "old", Cause: cause}).AwaitsScheduler(); got != want {
			t.Errorf("%s: got %t", cause, got)
		}
	}
}
