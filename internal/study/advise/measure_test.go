package advise

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
)

// randomSite returns a busy cluster with two queues, and the policy that it runs. Jobs can be preempted, fail with their nodes, reach
// their time limits, and exceed their quota, which leaves them undone under some setups only.
func randomSite(seed uint64) (fields, policy string) {
	r := rand.New(rand.NewPCG(seed, 0))
	oneOf := func(values ...string) string { return values[r.IntN(len(values))] }

	preemption := oneOf("", ", preemption: {withinClusterQueue: LowerPriority}")
	fields = fmt.Sprintf("replays: 2\ncluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}\n"+
		"queues: [{name: a, quota: {gpu: 16}%s}, {name: b, quota: {gpu: 16}}]\n", preemption)
	fields += oneOf("", "failures: {meanUptime: 5d, meanRepair: 1h}\n")
	fields += oneOf("", "waitForPodsReady: {timeout: 10m, requeuingStrategy: {backoffLimitCount: 2}}\n")

	limit := oneOf("", "", "", "2h", "4h")
	fields += listed + oneOf("", "  - {id: oversized, queue: b, submit: 30h, gpus: 24, duration: 1m}\n")
	for i := range 24 {
		job := fmt.Sprintf("id: j%d, queue: %s, submit: %dm, duration: %dm, gpus: %s, priority: %d",
			i, oneOf("a", "a", "b"), r.IntN(600), 10+r.IntN(150), oneOf("1", "2", "4", "8", "8", "16"), r.IntN(2))
		if limit != "" {
			job += ", timeLimit: " + limit
		}
		fields += "  - {" + job + "}\n"
	}
	return fields, oneOf("per-pod", "per-pod", "gang", "gang-topology", "volcano", "backfill")
}

func choiceOn(t *testing.T, q *Question) *Choice {
	t.Helper()
	given, today, err := q.start()
	if err != nil {
		t.Fatal(err)
	}
	return must(q.choice(t.Context(), today, "today", ReplaysOf(given)))
}

func countStopped(c *Choice) int {
	return len(lists.Filter(c.search.tried, func(o *option) bool { return o.once == nil }))
}

// A late `until` changes no delay, but leaves the runs without a ceiling.
func TestStoppingChangesNoRecommendation(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	var stopped, changed, lostWork int
	for seed := range uint64(24) {
		fields, policy := randomSite(seed)
		got := choiceOn(t, ask(parse(t, fields), "", policy))
		want := choiceOn(t, ask(parse(t, fields+"until: 20d\n"), "", policy))
		if countStopped(got) > 0 { // a stopped run has lost already, and ends before it shows which job Kueue would strand
			want.Recommendation.WithoutKueue = got.Recommendation.WithoutKueue
		}
		if countStopped(want) > 0 || !reflect.DeepEqual(got.Recommendation, want.Recommendation) || got.search.spent != want.search.spent {
			t.Errorf("seed %d: got %+v in %d runs, want %+v in %d", seed, got.Recommendation, got.search.spent, want.Recommendation, want.search.spent)
		}

		stopped += countStopped(got)
		if got.Recommendation.HasChanges() {
			changed++
		}
		leavesUndone := func(o *option) bool { return o.once.leavesWorkUndone() }
		if countStopped(got) > 0 && slices.ContainsFunc(want.search.tried, leavesUndone) {
			lostWork++
		}
	}

	if stopped == 0 || changed == 0 || lostWork == 0 {
		t.Errorf("the sites test too little: %d setups stopped, %d sites changed, %d had undone work", stopped, changed, lostWork)
	}
}

func TestAStoppedSetupIsListedAlikeIfItsWholeRunIsAtHand(t *testing.T) {
	f := parse(t, twoQueues+listed+pairs("p", 50, 0))
	var finished atomic.Int32
	ctx := study.Sharing(t.Context(), func(study.Finished) { finished.Add(1) })
	q := ask(f, "", "gang-topology", "borrowing")
	q.Parallel = 1
	stopping := must(Find(ctx, q))

	isWhole := func(tried Tried) bool { return tried.Result != Stopped || tried.After != nil }
	if len(stopping.Stopped) == 0 || len(stopping.Tried) > 0 || slices.ContainsFunc(stopping.Stopped, isWhole) || finished.Load() != study.UsualReplays {
		t.Fatalf("%d runs have ended, want only today's; tried: %+v", finished.Load(), stopping.Tried)
	}
	if first := stopping.Stopped[0]; first.ScoreSeconds < first.ScoreBeforeSeconds {
		t.Errorf("the first trial is %+v, want a bound above today's score", first)
	}
	if rows, named := stopping.triedGrid().Rows, stopping.stoppedSentences(); len(rows) != 1 || len(named) != 1 {
		t.Errorf("rows = %q and sentences = %q, want today's row and one sentence", rows, named)
	}

	q = ask(f, "", "gang-topology", "borrowing")
	for _, o := range stopping.choice.search.tried {
		must(q.measure(t.Context(), o.Scenario, 1))
	}
	if atHand := find(t, q); !reflect.DeepEqual(atHand.AllTried(), stopping.AllTried()) || atHand.Runs != stopping.Runs {
		t.Errorf("got %+v in %d runs, want %+v in %d", atHand.AllTried(), atHand.Runs, stopping.AllTried(), stopping.Runs)
	}
}

func TestTheDelaysAloneGiveTheSameRecommendation(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for seed := range uint64(12) {
		fields, policy := randomSite(seed)
		got := must(Recommend(t.Context(), ask(parse(t, fields), "", policy)))
		want := find(t, ask(parse(t, fields), "", policy)).Recommendation
		if !reflect.DeepEqual(got, want) {
			t.Errorf("seed %d: recommendation = %+v, want %+v", seed, got, want)
		}
	}
}

func TestOnlyRunsThatMayBeShownFindOutWhyJobsWait(t *testing.T) {
	type firstReplays struct{ withReasons, onlyDelays int }
	var runs firstReplays
	ctx := study.Sharing(t.Context(), func(run study.Finished) {
		isLater := run.Result.Config.PolicySeed != 0
		switch {
		case isLater:
		case run.Result.Usage != nil:
			runs.withReasons++
		default:
			runs.onlyDelays++
		}
	})
	expect := func(step string, want firstReplays) {
		t.Helper()
		if runs != want {
			t.Errorf("%s: runs = %+v, want %+v", step, runs, want)
		}
		runs = firstReplays{}
	}
	newQuestion := func() *Question {
		q := ask(parse(t, twoQueues+listed+pairs("p", 50, 0)), "", "gang-topology")
		q.Parallel = 1
		return q
	}

	// Today's setup and three rivals reach their ends. Find also measures the later jobs with and without its changes.
	q := newQuestion()
	must(Find(ctx, q))
	expect("Find", firstReplays{withReasons: 4, onlyDelays: 2})
	must(Recommend(ctx, q))
	expect("Recommend after Find", firstReplays{})

	q = newQuestion()
	q.KeepsRuns = true
	must(Recommend(ctx, q))
	expect("Recommend", firstReplays{onlyDelays: 4})
	must(Find(ctx, q))
	expect("Find after Recommend", firstReplays{withReasons: 4, onlyDelays: 2})
}

// The quota admits more than fits on the two nodes, so only topology keeps the last job in its queue until it has room.
func TestATimeoutThatCannotActIsNotSimulated(t *testing.T) {
	const site = "cluster: {synthetic: {hosts: 2, gpus: 8}}\nqueues: [{name: a, quota: {gpu: 64}}]\n" + listed +
		"  - {id: first, queue: a, gpus: 8, duration: 1h}\n  - {id: last, queue: a, submit: 20m, gpus: 16, duration: 1h}\n"
	for name, c := range map[string]struct {
		policy, job string
		ceiling     time.Duration
		want        bool
	}{
		"no job is unready":                      {"gang-topology", "", time.Second, true},
		"the twin stays below the ceiling":       {"gang-topology", "", 10 * time.Hour, false},
		"a job is unready for 40 minutes":        {"gang", "", time.Second, false},
		"a job starts with only one of its pods": {"gang", "  - {id: part, queue: a, submit: 5h, pods: 3, minPods: 1, gpusPerPod: 8, duration: 20m}\n", time.Second, false},
	} {
		jobs := site
		if c.job != "" {
			jobs = strings.Replace(site, "submit: 20m", "submit: 2h", 1) + c.job
		}
		q := ask(parse(t, jobs), "", c.policy)
		withTimeout := func(timeout string) *scenario.Scenario {
			return must(scenario.Resolve(parse(t, jobs+"policies: ["+c.policy+"]\nwaitForPodsReady: {timeout: "+timeout+"}\n"), ""))
		}

		for _, runsWhole := range []bool{false, true} {
			q.trials = new(trials)
			if runsWhole {
				must(q.measure(t.Context(), withTimeout("1h"), 1))
			} else if c.job == "" { // a ceiling would stop the run before that job
				must(q.measureBelow(t.Context(), withTimeout("1h"), c.ceiling))
			}
			if got := q.trials.repeatsLoser(withTimeout("5m"), c.ceiling); got != c.want {
				t.Errorf("%s, after a whole run = %v: the run is left out = %v, want %v", name, runsWhole, got, c.want)
			}
		}
	}
}

func TestTimeoutsAboveTheLongestUnreadyTimeGiveOneDigest(t *testing.T) {
	const shortest = 5 * time.Minute
	var same, other int
	for seed := range uint64(16) {
		fields, _ := randomSite(seed)
		fields = regexp.MustCompile("waitForPodsReady.*\n").ReplaceAllString(fields, "") + []string{"policies: [gang]\n", "policies: [gang-topology]\n"}[seed%2]
		run := func(timeout time.Duration) *sim.Result {
			s := must(scenario.Resolve(parse(t, fmt.Sprintf("%swaitForPodsReady: {timeout: %s}\n", fields, timeout)), ""))
			return must(study.Run(t.Context(), s.Config, study.Choices(s), study.Options{}))[0].Result
		}
		long, short := run(time.Hour), run(shortest)
		switch unready := time.Duration(long.LongestUnready); {
		case long.Digest == short.Digest:
			same++
		case unready < shortest:
			t.Errorf("seed %d: the digests differ, although no job was unready for more than %v", seed, unready)
		default:
			other++
		}
	}
	if same == 0 || other == 0 {
		t.Errorf("the sites test too little: %d have one digest, and %d have two", same, other)
	}
}
