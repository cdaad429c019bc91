package size

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/study"
)

// sizeTiers searches the nodes for a log with some rows on each of 40 days, each with its hour of the day, its hours, its GPUs and its priority.
func sizeTiers(t *testing.T, fields, target string, rows ...[4]int) *PolicyResult {
	t.Helper()
	log := "submit_hours,duration_hours,gpus,priority,recorded_wait_hours\n"
	for day := range 40 {
		for _, r := range rows {
			log += fmt.Sprintf("%d,%d,%d,%d,0\n", 24*day+r[0], r[1], r[2], r[3])
		}
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o644); err != nil {
		t.Fatal(err)
	}

	f := parse(t, "cluster: {synthetic: {hosts: 4, gpus: 8}}\npolicies: [gang]\nworkload: {trace: {file: jobs.csv, priorities: tiers}}\n"+fields)
	targets, err := ParseTargets([]string{target})
	if err != nil {
		t.Fatal(err)
	}
	q, err := Ask([]string{"cluster.synthetic.hosts=1,2,3,4"}, &study.Evaluator{Base: f, Dir: dir}, targets)
	if err != nil {
		t.Fatal(err)
	}
	q.AcceptLoad = true
	_, result := findAnswer(t, q)
	return result
}

func TestTheLoadOfATarget(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	// The higher tier has a twelfth of a node, and the lower one two and a half nodes.
	scavenged := [][4]int{{0, 20, 8, 0}, {0, 20, 8, 0}, {0, 20, 8, 0}, {21, 2, 8, 1}}
	// On one node, the job of 14 hours never fits between two that preempt it.
	discarding := [][4]int{{0, 14, 8, 0}, {10, 1, 8, 1}, {22, 1, 8, 1}}

	for _, c := range []struct {
		name, fields, target string
		rows                 [][4]int
		nodes                string
		fallsBehind          bool
	}{
		{"the higher tier", "", "tier.1.p95<=300d", scavenged, "1", true},
		{"the lower tier", "", "tier.0.p95<=300d", scavenged, "3", false},
		{"all jobs", "", "p95<=300d", scavenged, "3", false},
		{"a tier that does not preempt", "preemption: false", "tier.1.p95<=300d", scavenged, "3", false},
		{"discarded work", "", "p95<=300d", discarding, "2", false},
		{"none discarded", "preemption: false", "p95<=300d", discarding, "1", false},
	} {
		p := sizeTiers(t, c.fields, c.target, c.rows...).decisive()
		if p.Values[0] != c.nodes || (p.LowerTierNotes() != nil) != c.fallsBehind {
			t.Errorf("%s: nodes = %s and notes = %v, want %s and %v", c.name, p.Values[0], p.LowerTierNotes(), c.nodes, c.fallsBehind)
		}
	}
}

// askOnClasses asks about a log in which high, normal and low each have a daily job, and only low is ever preempted.
func askOnClasses(t *testing.T, classes string, asked ...string) *Question {
	t.Helper()
	log := "submit_hours,duration_hours,gpus,priority_class,recorded_wait_hours,recorded_attempts\n"
	for day := range 20 {
		log += fmt.Sprintf("%d,6,8,low,0,preempted:0+3600|completed:7200+21600\n", 24*day)
		log += fmt.Sprintf("%d,1,8,high,0,\n%d,1,8,normal,0,\n", 24*day+1, 24*day+12)
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o644); err != nil {
		t.Fatal(err)
	}

	f := parse(t, "cluster: {synthetic: {hosts: 1, gpus: 8}}\npriorityClasses: "+classes+
		"\nworkload: {trace: {file: jobs.csv, priorities: tiers}}\n")
	targets, err := ParseTargets(asked)
	if err != nil {
		t.Fatal(err)
	}
	q, err := Ask([]string{"cluster.synthetic.hosts=1,2"}, &study.Evaluator{Base: f, Dir: dir}, targets)
	if err != nil {
		t.Fatal(err)
	}
	q.Labels = []string{"slurm"} // which the scenario does not list
	return q
}

func TestATargetOnATierSaysWhatItRestsOn(t *testing.T) {
	const twoTiers, threeTiers = "{high: 2, normal: 2, low: 1}", "{high: 3, normal: 2, low: 1}"
	for _, c := range []struct {
		classes, asked, covered string
		hasUnshownVictims       bool
	}{
		{twoTiers, "high", "high+normal", false},
		{twoTiers, "high+normal", "high+normal", false},
		{threeTiers, "high", "high", true},
		{threeTiers, "normal", "normal", false},
	} {
		q := askOnClasses(t, c.classes, "tier."+c.asked+".p95<=1h")
		if got, want := q.Targets[0].Metric, "priority."+c.covered+".wait.p95_seconds"; got != want {
			t.Errorf("%s of %s: metric = %s, want %s", c.asked, c.classes, got, want)
		}

		_, result := findAnswer(t, q)
		if got := result.check(q).Has(UnshownVictims); got != c.hasUnshownVictims {
			t.Errorf("%s of %s: doubt on the victims = %v, want %v", c.asked, c.classes, got, c.hasUnshownVictims)
		}
	}
}

func TestAPolicyThatCannotPreemptHasNoUnshownVictims(t *testing.T) {
	q := askOnClasses(t, "{high: 3, normal: 2, low: 1}", "tier.high.p95<=10h")
	q.Labels = []string{"backfill"}

	_, result := findAnswer(t, q)
	if notes := result.check(q).Only(UnshownVictims); len(notes) > 0 {
		t.Errorf("notes = %q, want none", notes.Strings())
	}
}

func TestTwoNamesOfATierGiveOneTarget(t *testing.T) {
	q := askOnClasses(t, "{high: 2, normal: 2, low: 1}", "tier.high.p95<=1h", "tier.normal.p95<=1h")
	if len(q.Targets) != 1 {
		t.Errorf("targets = %v, want one", q.Targets)
	}
}

// The log says that the higher tier never waited. In a replay, a quota keeps it two hours behind a wide job, on three nodes as on four.
func TestFewerNodesKeepTheSimulatedWaitOfAMissedTier(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	rows := [][4]int{{0, 3, 24, 0}, {1, 1, 8, 1}, {4, 1, 8, 1}, {5, 1, 8, 1}}
	for hour := 6; hour < 24; hour++ { // these keep the mean wait under a minute, so that only the tier is missed
		rows = append(rows, slices.Repeat([][4]int{{hour, 1, 1, 0}}, 8)...)
	}

	f := sizeTiers(t, "preemption: false\nqueues: [{name: default, quota: {gpu: 24}}]", "tier.1.p95<=1h", rows...)
	if f.Corrected == nil || label(f.Corrected.Answer) != "4" {
		t.Errorf("corrected = %+v, want today's 4 nodes", f.Corrected)
	}
}
