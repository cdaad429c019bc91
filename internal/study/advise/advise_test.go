package advise

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/policies"
)

func parse(t *testing.T, fields string) *file.File {
	t.Helper()
	f, err := file.Parse("test", []byte("apiVersion: gangplan/v1\nkind: Scenario\n"+fields))
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func ask(f *file.File, dir, policy string, forbid ...string) *Question {
	q := Of(&study.Evaluator{Base: f, Dir: dir})
	q.Policy = func(s *scenario.Scenario) error { return s.Select([]string{policy}) }
	q.Forbid = forbid
	return q
}

func find(t *testing.T, q *Question) *Answer {
	t.Helper()
	a, err := Find(t.Context(), q)
	if err != nil {
		t.Fatal(err)
	}
	if a.Runs > q.Runs {
		t.Errorf("%d runs exceed the budget of %d", a.Runs, q.Runs)
	}
	return a
}

func want(t *testing.T, a *Answer, verdict Verdict, changes ...string) {
	t.Helper()
	var got []string
	for _, c := range a.Changes {
		got = append(got, c.Label())
	}
	if a.Verdict != verdict || !slices.Equal(got, changes) {
		t.Fatalf("%s %q, want %s %q:\n%s", a.Verdict, got, verdict, changes, strings.Join(a.Sentences, "\n"))
	}
}

func near(a, b float64) bool { return math.Abs(a-b) < 0.01 }

// Two queues have a node each.
const twoQueues = `cluster: {synthetic: {hosts: 2, gpus: 8}}
queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}]
`

// pairs returns n pairs of one-hour jobs in queue a, from an hour on. One of each pair waits for quota.
func pairs(id string, n, from int) string {
	job := "  - {id: %s%s, queue: a, count: %d, submit: %dh, submitEvery: 3h, gpus: 8, duration: 1h}\n"
	return fmt.Sprintf(job, id, "x", n, from) + fmt.Sprintf(job, id, "y", n, from)
}

// singles returns n jobs that never wait.
func singles(id string, n, from int) string {
	return fmt.Sprintf("  - {id: %s, queue: a, count: %d, submit: %dh, submitEvery: 3h, gpus: 8, duration: 1h}\n", id, n, from)
}

const listed = "workload:\n  jobs:\n"

func TestTheLenderIsNamed(t *testing.T) {
	f := parse(t, "replays: 1\n"+twoQueues+listed+`  - {id: a, queue: a, count: 4, gpus: 8, duration: 10h}
  - {id: b, queue: b, submit: 1h, gpus: 8, duration: 1h}`)
	a := find(t, ask(f, "", "gang-topology", "reclaim"))
	want(t, a, Change, "borrowing")
	if !slices.Contains(a.Losers, Loser{Kind: metrics.ByQueue, Name: "b", After: 9}) {
		t.Errorf("the losers are %v", a.Losers)
	}
	if a.Changes[0].Confirmed {
		t.Error("five jobs confirm a change")
	}

	a = must(a.With(t.Context(), ask(f, "", "gang-topology"), "reclaim"))
	want(t, a, Change, "borrowing", "reclaim")
	if !near(a.After.WorkDelay, 5.85) || !near(a.After.JobDelay, 4.8) || a.Changes[1].Discards != 8 || len(a.Losers) > 0 {
		t.Errorf("with reclaim: %+v, losers %v", a.After, a.Losers)
	}
}

func TestAChangeIsConfirmedOnTheHeldOutJobs(t *testing.T) {
	a := find(t, ask(parse(t, twoQueues+listed+pairs("p", 50, 0)), "", "gang-topology"))
	want(t, a, Change, "borrowing")
	if c := a.Changes[0]; !c.Confirmed || !near(c.SavedWorkDelay, 0.5) || a.FirstJobs != 60 || a.HeldOutJobs != 40 {
		t.Errorf("%+v, chosen on %d jobs and confirmed on %d", c, a.FirstJobs, a.HeldOutJobs)
	}
}

func TestTheLaterJobsVetoNothing(t *testing.T) {
	a := find(t, ask(parse(t, twoQueues+listed+pairs("p", 50, 0)+singles("s", 50, 200)), "", "gang-topology"))
	want(t, a, Change, "borrowing")
	if a.Changes[0].Confirmed || !strings.Contains(strings.Join(a.Sentences, " "), "do not gain by borrowing") {
		t.Errorf("jobs that never wait confirm the change: %q", a.Sentences)
	}
}

func TestLinesRepeatWhatTheScenarioGuessed(t *testing.T) {
	f := parse(t, twoQueues+`facts: [{code: guessed-input, value: the quotas}]`+"\n"+listed+pairs("p", 2, 0))
	script := string(find(t, ask(f, "", "gang")).schedulerFile(levers.KueueFile))
	if !strings.Contains(script, "\n# guessed: the quotas\n") {
		t.Errorf("the script does not say it:\n%s", script)
	}
}

func TestLinesRepeatWhatStopsTheAnswer(t *testing.T) {
	a := find(t, ask(parse(t, twoQueues+listed+pairs("p", 2, 0)), "", "gang"))
	a.Warnings.Add(notice.Warning(notice.UnroutedJobs, "the cause").Weighing(notice.StopsAnswer))
	if script := string(a.schedulerFile(levers.KueueFile)); !strings.Contains(script, "\n# Do not act on this advice: the cause\n") {
		t.Errorf("the script does not say it:\n%s", script)
	}
}

func TestForbiddingACandidateForbidsThoseThatNeedIt(t *testing.T) {
	a := find(t, ask(parse(t, twoQueues+listed+pairs("p", 50, 0)), "", "gang-topology", "borrowing"))
	want(t, a, Nothing)
	if !slices.Contains(a.Untried, Untried{"reclaim", "forbidden"}) {
		t.Errorf("untried: %v", a.Untried)
	}
}

func TestAnUncontendedClusterChangesNothing(t *testing.T) {
	for _, d := range policies.All() {
		want(t, find(t, ask(parse(t, twoQueues+listed+singles("s", 100, 0)), "", d.Name)), Nothing)
	}
}

func TestAShortLogSupportsNoAdvice(t *testing.T) {
	dir := t.TempDir()
	const log = "id,submit_seconds,duration_seconds,gpus,queue\n1,0,36000,8,a\n2,60,36000,8,a\n"
	if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o666); err != nil {
		t.Fatal(err)
	}
	want(t, find(t, ask(parse(t, twoQueues+"workload: {trace: log.csv}"), dir, "gang")), TooShort)
}

func TestTheBudgetBoundsTheSearch(t *testing.T) {
	q := ask(parse(t, twoQueues+"waitForPodsReady: {timeout: 10m}\n"+listed+pairs("p", 50, 0)), "", "gang")
	q.Runs = fewestRuns
	a := find(t, q)
	if !strings.Contains(strings.Join(a.Sentences[:a.Headline], " "), "With a larger --runs, it may find") {
		t.Errorf("the headline does not say that the budget ended the search: %q", a.Sentences)
	}
}

func TestVenus(t *testing.T) {
	shared := fulltest.Shared(t)
	dir := filepath.Join(shared, "traces", "helios-venus")
	f, err := file.Load(filepath.Join(dir, "scenario.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	a := find(t, ask(f, dir, "gang"))
	want(t, a, Change, "packing", "borrowing")
	if a.After.WorkDelay > a.Before.WorkDelay/4 {
		t.Errorf("the work delay falls from %.2f to %.2f hours, by less than 75 %%", a.Before.WorkDelay, a.After.WorkDelay)
	}

	// The delays of two queues rise by minutes, which the table of teams leaves to chance.
	losers := a.Changes[1].Losers
	if len(losers) == 0 || slices.ContainsFunc(losers, func(l Loser) bool { return l.Kind != metrics.ByUser }) {
		t.Errorf("by borrowing, %+v lose, want only some users", losers)
	}
}

func TestAStepNamesTheQueuesThatLoseByIt(t *testing.T) {
	losers := []Loser{{Kind: metrics.ByQueue, Name: "lender", Before: 1, After: 2}, {Kind: metrics.ByUser, Name: "someone", Before: 1, After: 2}}
	a := &Answer{Changes: []Advice{{Name: "packing"}, {Name: "borrowing", Losers: losers}}}
	if step := a.changeSentences()[2]; !strings.Contains(step, "lender") || strings.Contains(step, "someone") {
		t.Errorf("the step is %q, want the queue and not the user", step)
	}
}

func TestOneRackRulesOutASlowdown(t *testing.T) {
	f := parse(t, `cluster: {synthetic: {racks: 1, hosts: 2, gpus: 8}}
fabric: h100-ndr
workload: {models: llm, jobs: [{id: j, count: 40, submitEvery: 3h, gpus: 16, duration: 1h}]}`)
	a := find(t, ask(f, ".", "gang"))
	why, ruledOut := ranking.Slowdown.RuledOut([]*ranking.Candidate{a.steps[0].shown(false)})
	if !ruledOut || !strings.Contains(why.Text, "one rack") {
		t.Errorf("ruled out: %v, because %q", ruledOut, why.Text)
	}
}

func TestLocalityNeedsJobsThatUseTheNetwork(t *testing.T) {
	const site = "cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}\nfabric: h100-ndr\n"
	a := find(t, ask(parse(t, site+listed+"  - {id: a, count: 4, gpus: 16, duration: 1h}"), "", "gang"))
	tried := lists.Map(a.AllTried(), func(t Tried) string { return t.Name })
	if !slices.Contains(tried, "topology") || strings.Contains(fmt.Sprint(tried), "locality") {
		t.Errorf("the search tried %v", tried)
	}
}
