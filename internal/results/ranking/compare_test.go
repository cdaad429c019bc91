package ranking

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// measures are the job delay and the work delay in seconds, and the undone of 1,000 GPU-hours.
type measures struct{ job, work, undone float64 }

func (m measures) values() metrics.Values {
	return metrics.Values{
		{Name: metrics.JobDelay, Number: m.job}, {Name: metrics.WorkDelay, Number: m.work},
		{Name: metrics.UndoneWork, Number: m.undone}, {Name: metrics.UndoneJobs, Number: min(1, m.undone)},
		{Name: "work.jobs", Number: 10}, {Name: "work.submitted_gpu_hours", Number: 1000},
	}
}

// seeds makes a candidate with a run for each of the measures.
func seeds(name string, each ...measures) Candidate {
	c := Candidate{Name: name}
	for i, m := range each {
		c.Runs = append(c.Runs, &metrics.Run{Seed: uint64(i), Digest: fmt.Sprint(m), Metrics: m.values()})
	}
	return c
}

// replays makes a candidate with one run, of which each of the measures is a replay.
func replays(name string, each ...measures) Candidate {
	c := seeds(name, each[0])
	var later []metrics.Replay
	for _, m := range each[1:] {
		later = append(later, metrics.Replay{Digest: fmt.Sprint(m), Metrics: m.values()})
	}
	metrics.AddReplays(c.Runs[0], later)
	return c
}

func with(c Candidate, name string, number float64) Candidate {
	c.Runs[0].Metrics = append(c.Runs[0].Metrics, metrics.Value{Name: name, Number: number})
	return c
}

func TestRank(t *testing.T) {
	one := func(name string, job, work, undone float64) Candidate {
		return seeds(name, measures{job, work, undone})
	}
	work := func(seconds ...float64) (each []measures) {
		for _, s := range seconds {
			each = append(each, measures{work: s})
		}
		return each
	}
	for _, c := range []struct {
		name       string
		candidates []Candidate
		outcome    Outcome
		best, says string
	}{
		{"one delay is better", []Candidate{one("a", 100, 900, 0), one("b", 100, 600, 0)}, Winner, "b", "one replay"},
		{"within a minute", []Candidate{one("a", 0, 0, 0), one("b", 60, 60, 0)}, Tie, "a b", "between a and b makes no clear difference"},
		{"within a tenth", []Candidate{one("a", 9000, 9000, 0), one("b", 10000, 10000, 0)}, Tie, "a b", "between a and b makes no clear difference"},
		{"the delays disagree", []Candidate{one("a", 100, 900, 0), one("b", 900, 100, 0)}, TradeOff, "b a", "under b"},
		{"a little undone cannot win", []Candidate{one("a", 0, 0, 10), one("b", 900, 900, 0)}, TradeOff, "b a", "a leaves more work undone"},
		{"more undone loses outright", []Candidate{one("a", 0, 0, 11), one("b", 900, 900, 0)}, Winner, "b", "against 11.0 under a"},
		{"all leave work undone", []Candidate{one("a", 0, 0, 500), one("b", 0, 0, 500)}, Tie, "a b", "can never finish"},
		{"a tie above a loser", []Candidate{one("a", 900, 900, 0), one("b", 0, 0, 0), one("c", 9, 9, 0)}, Tie, "b c", "against 15m under a"},
		{"replays apart", []Candidate{replays("a", work(100, 200, 300)...), replays("b", work(400, 500, 600)...)}, Winner, "a", "means of 3 replays"},
		{"replays overlap", []Candidate{replays("a", work(100, 200, 450)...), replays("b", work(400, 500, 600)...)}, Tie, "a b", "cannot decide"},
		{"eight replays agree", []Candidate{replays("a", work(100, 110, 120, 130, 140, 150, 160, 450)...),
			replays("b", work(400, 410, 420, 430, 440, 450, 460, 600)...)}, Winner, "a", "means of 8 replays"},
		{"seven replays agree", []Candidate{replays("a", work(100, 110, 120, 130, 140, 150, 450)...),
			replays("b", work(400, 410, 420, 430, 440, 450, 600)...)}, Tie, "a b", "cannot decide"},
		{"a deadlock in some replays", []Candidate{replays("a", measures{}, measures{undone: 900}), replays("b", work(0, 1)...)}, Winner, "b", "in one replay"},
		{"seeds agree", []Candidate{seeds("a", work(100, 2000)...), seeds("b", work(500, 3000)...)}, Winner, "a", "wins on 2 of them"},
		{"seeds disagree", []Candidate{seeds("a", work(600, 2000)...), seeds("b", work(500, 3000)...)}, Tie, "a b", "cannot decide"},
		{"seeds change nothing", []Candidate{seeds("a", work(0, 0)...), seeds("b", work(500, 500)...)}, Winner, "a", "2 seeds change nothing"},
		{"less delay on more GPUs", []Candidate{with(one("a", 0, 0, 0), "gpus.capacity", 32), with(one("b", 900, 900, 0), "gpus.capacity", 16)}, TradeOff, "a b", "a needs 32 GPUs against 16"},
		{"an endless job", []Candidate{with(one("a", 0, 0, 0), "work.endless_jobs", 1), one("b", 900, 900, 0)}, Unranked, "", "never ends"},
		{"a job that was not followed", []Candidate{with(one("a", 0, 0, 0), "work.unknown_jobs", 1), one("b", 900, 900, 0)}, Unranked, "", "could not be followed"},
		{"a row is set against the leader alone", []Candidate{one("a", 1000, 1000, 0), one("b", 930, 1200, 0), one("c", 850, 1400, 0)}, TradeOff, "a c",
			"between a and c"},
		{"one of a tie only varies more than a loser", []Candidate{replays("a", work(100, 200)...), replays("b", work(400, 500)...),
			replays("c", work(150, 900)...)}, Tie, "a c", "cannot decide between a and c"},
		{"a run of a release", []Candidate{{Name: "a", Runs: []*metrics.Run{{}}}, one("b", 900, 900, 0)}, Unranked, "", "stored without delays"},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := Rank(c.candidates)
			said := strings.Join(slices.Concat(f.Sentences, f.notes.Sentences()), " ")
			if f.Outcome != c.outcome || strings.Join(f.Best, " ") != c.best || !strings.Contains(said, c.says) {
				t.Errorf("%s of %v, want %s of %s and %q in: %s", f.Outcome, f.Best, c.outcome, c.best, c.says, said)
			}
		})
	}
}

func TestHeadlineStatesTheLivelockOfAWinner(t *testing.T) {
	winner := seeds("a", measures{})
	winner.Runs[0].Verdicts = []metrics.Verdict{{Kind: livelock, TimeNanos: 180e9, Jobs: []string{"borrower"}}}
	headline := Rank([]Candidate{winner, seeds("b", measures{job: 900})}).Sentences[0]
	for _, want := range []string{"Use a.", "Under a there is a livelock of borrower at 3m"} {
		if !strings.Contains(headline, want) {
			t.Errorf("%q is not in: %s", want, headline)
		}
	}
}

// Bad draws delay both candidates, so only the pairs show that one is the better.
func TestDrawsOfFailuresAreComparedInPairs(t *testing.T) {
	candidate := func(name string, random bool, delays ...float64) Candidate {
		var each []measures
		for _, d := range delays {
			each = append(each, measures{job: d, work: d})
		}
		c := replays(name, each...)
		c.Runs[0].Setup = &metrics.Setup{RandomFailures: random}
		return c
	}
	for _, c := range []struct {
		random bool
		worse  []float64
		want   Side
	}{
		{true, []float64{1500, 3000, 4500, 6000, 7500}, A},
		{false, []float64{1500, 3000, 4500, 6000, 7500}, Neither},
		{true, []float64{1500, 3000, 2900, 6000, 7500}, Neither},
	} {
		a, b := candidate("a", c.random, 1000, 2000, 3000, 4000, 5000), candidate("b", c.random, c.worse...)
		if got, _ := Compare(&a, &b); got.Winner != c.want {
			t.Errorf("%+v: the winner is %v", c, got.Winner)
		}
	}
}

func TestALivelockThatEndsIsNotCalledOne(t *testing.T) {
	finishing := func(name string, jobs float64) *Candidate {
		c := with(with(seeds(name, measures{}), "jobs.submitted", 9), "jobs.finished", jobs)
		c.Runs[0].Verdicts = []metrics.Verdict{{Kind: livelock, TimeNanos: 600e9, Jobs: []string{"j"}, Recovered: jobs == 9}}
		c.Runs[0] = Outline(c.Runs[0]) // as plan keeps it
		return &c
	}
	got := strings.Join(verdictNotes([]*Candidate{finishing("a", 9), finishing("b", 8)}).Strings(), " ")
	if want := "Under a, there is repeated eviction at 10m (no job is stuck). Under b, there is a livelock at 10m."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestARecoveredJobDoesNotHideALivelock(t *testing.T) {
	c := with(with(seeds("a", measures{}), "jobs.submitted", 9), "jobs.finished", 8)
	c.Runs[0].Verdicts = []metrics.Verdict{{Kind: livelock, TimeNanos: 60e9, Recovered: true}, {Kind: livelock, TimeNanos: 600e9}}
	c.Runs[0] = Outline(c.Runs[0])
	got := strings.Join(verdictNotes([]*Candidate{&c}).Strings(), " ")
	if want := "There is repeated eviction at 1.0m (of jobs that recover) and a livelock at 10m."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestASharedVerdictIsDatedByItsEarliestRun(t *testing.T) {
	starvingAt := func(nanos int64) *Candidate {
		c := seeds("any", measures{})
		c.Runs[0].Verdicts = []metrics.Verdict{{Kind: starvation, TimeNanos: nanos}}
		return &c
	}
	if got := shortVerdict(starvation, []*Candidate{starvingAt(900e9), starvingAt(600e9)}); got != "starvation at 10m or later" {
		t.Error(got)
	}
}

func TestABriefSaysWhatVerdictsDoToJobs(t *testing.T) {
	c := with(with(seeds("a", measures{}), "jobs.submitted", 9), "jobs.finished", 9)
	c.Runs[0].Verdicts = []metrics.Verdict{{Kind: starvation}, {Kind: livelock, Recovered: true}}
	got := verdictNotes([]*Candidate{&c})[0].Brief()
	if want := "A job waits very long because many later jobs overtake it, and some jobs are requeued repeatedly before they end."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
