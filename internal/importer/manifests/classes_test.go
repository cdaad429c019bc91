package manifests

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/gate"
)

func TestChangesOfPriorities(t *testing.T) {
	const (
		flavor      = "{apiVersion: kueue.x-k8s.io/v1beta2, kind: ResourceFlavor, metadata: {name: f}}\n"
		high        = "---\n{apiVersion: kueue.x-k8s.io/v1beta2, kind: WorkloadPriorityClass, metadata: {name: high}, value: 1000}\n"
		withClasses = "submit_hours,duration_hours,gpus,priority_class\n0,1,8,high\n1,1,8,\n"
		withNumbers = "submit_hours,duration_hours,gpus,priority\n0,1,8,1000\n1,1,8,0\n"
	)
	before := flavor + high + edited(team("a", 16), "namespaceSelector: {},", "namespaceSelector: {}, preemption: {withinClusterQueue: LowerPriority},")

	for _, c := range []struct {
		name, log, after string
		effect           gate.Effect
		priority         int32 // of the first job after the change
	}{
		{"a value", withClasses, edited(before, "1000", "5"), gate.Simulated, 5},
		{"a value that no job has", oneJob, edited(before, "1000", "5"), gate.NotModelled, 0},
		{"a value that jobs have as a bare number", withNumbers, edited(before, "1000", "5"), gate.NotModelled, 1000},
		{"a deleted class", withClasses, edited(before, high, ""), gate.NotModelled, 1000},
		{"preemption", withClasses, edited(before, "LowerPriority", "Never"), gate.Simulated, 1000},
		{"preemption with one priority", oneJob, edited(before, "LowerPriority", "Never"), gate.Untested, 0},
	} {
		site := siteWith(t, c.log)
		change, err := compareTexts(t, site, before, c.after)
		if err != nil {
			t.Fatal(err)
		}
		effect, priority := change.Review.Changes[0].Effect, change.After.Config.Job(0).Priority
		if effect != c.effect || priority != c.priority {
			t.Errorf("%s: effect = %v and priority = %d, want %v and %d", c.name, effect, priority, c.effect, c.priority)
		}
		if job := change.After.Config.Job(0); job.PriorityOfPods() != 0 {
			t.Errorf("%s: the pods have the priority %d, want none", c.name, job.PriorityOfPods())
		}
	}
}

func TestTheGateKnowsDefaultAndUnknownClasses(t *testing.T) {
	const (
		flavor   = "{apiVersion: kueue.x-k8s.io/v1beta2, kind: ResourceFlavor, metadata: {name: f}}\n"
		urgent   = "---\n{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: urgent}, value: 900}\n"
		standard = "---\n{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: standard}, value: 50, globalDefault: true}\n"
		log      = "submit_hours,duration_hours,gpus,priority_class\n0,1,8,\n1,1,8,urgent\n2,1,8,retired\n"
	)
	without := flavor + urgent + team("a", 16)
	with := flavor + urgent + standard + team("a", 16)

	for _, c := range []struct {
		name, before, after string
		want                [2]int32 // of the job without a class, before and after
	}{
		{"a new default", without, with, [2]int32{0, 50}},
		{"a deleted default", with, without, [2]int32{50, 0}},
		{"another default", with, edited(edited(with, ", globalDefault: true", ""), "900", "900, globalDefault: true"), [2]int32{50, 900}},
	} {
		site := siteWith(t, log)
		change, err := compareTexts(t, site, c.before, c.after)
		if err != nil {
			t.Fatal(err)
		}
		if got := [2]int32{change.Before.Config.Job(0).Priority, change.After.Config.Job(0).Priority}; got != c.want {
			t.Errorf("%s: priorities = %v, want %v", c.name, got, c.want)
		}
		if effect := change.Review.Changes[0].Effect; effect != gate.Simulated || !change.After.Warnings.Has("unknown-classes") {
			t.Errorf("%s: effect = %v and warnings = %q, want it simulated, and the retired class named", c.name, effect, change.After.Warnings.Strings())
		}
	}
}
