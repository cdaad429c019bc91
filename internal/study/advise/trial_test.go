package advise

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/firstkueue"
)

// trialOf returns a trial with two delays in hours, in which the queues a and b leave some GPU-hours undone.
func trialOf(jobDelay, workDelay, undoneOfA, undoneOfB float64) *trial {
	queue := func(name string, undone float64) metrics.Group {
		return metrics.Group{Kind: metrics.ByQueue, Name: name, Metrics: metrics.Values{{Name: metrics.UndoneWork, Number: undone}}}
	}
	return &trial{undone: undoneOfA + undoneOfB, run: metrics.Run{
		Metrics: metrics.Values{
			{Name: "work.jobs", Number: 100},
			{Name: "work.submitted_gpu_hours", Number: 1000},
			{Name: metrics.JobDelay, Number: jobDelay * secondsPerHour},
			{Name: metrics.WorkDelay, Number: workDelay * secondsPerHour},
			{Name: metrics.UndoneWork, Number: undoneOfA + undoneOfB},
		},
		Groups: []metrics.Group{queue("a", undoneOfA), queue("b", undoneOfB)},
	}}
}

func TestResultOfAChange(t *testing.T) {
	outsideTheWindow := trialOf(1, 1, 0, 0)
	outsideTheWindow.undone = 1
	for _, c := range []struct {
		name          string
		before, after *trial
		want          Result
	}{
		{"both delays fall", trialOf(10, 10, 0, 0), trialOf(1, 1, 0, 0), Wins},
		{"both delays rise", trialOf(1, 1, 0, 0), trialOf(10, 10, 0, 0), Loses},
		{"one falls and one rises", trialOf(1, 10, 0, 0), trialOf(10, 1, 0, 0), TradeOff},
		{"they hardly move", trialOf(10, 10, 0, 0), trialOf(9.99, 9.99, 0, 0), Same},
		{"less work is undone", trialOf(1, 1, 100, 0), trialOf(10, 10, 0, 0), Wins},
		{"more work is undone", trialOf(10, 10, 0, 0), trialOf(1, 1, 0.001, 0), LeavesUndone},
		{"a job outside the window is undone", trialOf(10, 10, 0, 0), outsideTheWindow, LeavesUndone},
		{"less is undone in all, but more for one queue", trialOf(10, 10, 100, 0), trialOf(1, 1, 0, 10), LeavesUndone},
	} {
		if got := c.after.against(c.before); got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
}

// Nothing waits until two gangs divide the cluster between them, after the cut.
func TestGangsThatBlockEachOtherLateGetGangAdmission(t *testing.T) {
	f := parse(t, `cluster: {synthetic: {hosts: 2, gpus: 8}}
replays: 1
podCreation: interleaved
notice: {after: 1h, action: suspend}
workload:
  jobs:
  - {id: alone, count: 100, submitEvery: 10h, gpus: 8, duration: 1h}
  - {id: gang, count: 2, submit: 902h, gpus: 16, duration: 1h}
`)
	want(t, find(t, ask(f, ".", "per-pod")), Change, "gang-admission")
}

func TestGangAdmissionWinsIfItReplacesTheOperator(t *testing.T) {
	perPod := func(interventions float64) *trial {
		tr := trialOf(1, 1, 0, 0)
		tr.lacksGangs = true
		tr.run.Metrics = append(tr.run.Metrics, metrics.Values{{Name: metrics.Interventions, Number: interventions}}...)
		return tr
	}
	for _, c := range []struct {
		name          string
		before, after *trial
		want          Result
		note          string
	}{
		{"equal delays", perPod(3), trialOf(1, 1, 0, 0), Wins, "Without the changes, partly started jobs block each other 3 times."},
		{"longer delays", perPod(3), trialOf(2, 2, 0, 0), Loses, "Without the changes, partly started jobs block each other 3 times."},
		{"no gangs block", perPod(0), trialOf(1, 1, 0, 0), Same, ""},
		{"another change ends it by chance", perPod(1), perPod(0), Same, "Without the changes, partly started jobs block each other once."},
		{"it remains", perPod(3), perPod(1), Same, "In the recommended setup, partly started jobs block each other once, and an admin has to step in."},
	} {
		a := Answer{steps: []*trial{c.before, c.after}}
		got, note := c.after.against(c.before), strings.Join(a.blockingNotes().Sentences(), " ")
		if got != c.want || note != c.note {
			t.Errorf("%s: %s with %q, want %s with %q", c.name, got, note, c.want, c.note)
		}
	}
}

// Kueue would admit no job that requires a rack to a Topology of hosts.
func TestJobsThatRequireARackGetAFirstKueueWithRacks(t *testing.T) {
	f := parse(t, `cluster: {synthetic: {racks: 2, hosts: 1, gpus: 8}}
replays: 1
podCreation: interleaved
notice: {after: 1h, action: suspend}
workload:
  jobs:
  - {id: alone, count: 100, submitEvery: 10h, gpus: 8, duration: 1h, topology: {required: rack}}
  - {id: gang, count: 2, submit: 902h, gpus: 16, duration: 1h}
`)
	q := ask(f, ".", "per-pod")
	a := must(find(t, q).Require(t.Context(), q, []string{levers.GangAdmission}))
	if got := a.advised.FirstKueue.Levels; !slices.ContainsFunc(got, func(l firstkueue.Level) bool { return l.Name == "rack" }) {
		t.Errorf("the Topology has the levels %v, want the rack among them", got)
	}
}
