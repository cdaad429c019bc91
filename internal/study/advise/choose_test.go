package advise

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
)

// A table has the trials of some setups, by their levers joined with +.
type table map[string]*trial

// late returns a trial with five replays, in which both delays take some minutes in turn.
func late(minutes ...float64) *trial {
	mean := 0.0
	var replays []metrics.Replay
	for i := range study.UsualReplays {
		h := minutes[i%len(minutes)] / 60
		mean += h / study.UsualReplays
		replays = append(replays, metrics.Replay{Metrics: trialOf(h, h, 0, 0).run.Metrics})
	}

	t := trialOf(mean, mean, 0, 0)
	t.run.Replays = replays
	return t
}

// with sets a metric of a trial, and of each of its replays.
func (t *trial) with(metric string, value float64) *trial {
	set := func(values metrics.Values) metrics.Values {
		others := slices.DeleteFunc(values, func(v metrics.Value) bool { return v.Name == metric })
		return append(others, metrics.Value{Name: metric, Number: value})
	}
	t.run.Metrics = set(t.run.Metrics)
	for i, replay := range t.run.Replays {
		t.run.Replays[i].Metrics = set(replay.Metrics)
	}
	return t
}

func (t *trial) withGroup(kind metrics.GroupKind, minutes float64) *trial {
	t.run.Groups = append(t.run.Groups, metrics.Group{Kind: kind, Name: "slow", Metrics: metrics.Values{{Name: metrics.JobDelay, Number: 60 * minutes}}})
	return t
}

// first returns a trial with only some of its replays.
func (t *trial) first(replays int) *trial {
	if replays == study.UsualReplays {
		return t
	}
	run := metrics.Run{Metrics: t.run.Replays[0].Metrics}
	return (&trial{run: run}).withReplays(t.run.Replays[1:replays])
}

// chooseFrom runs the procedure on a table in place of simulations.
func chooseFrom(t *testing.T, policy string, trials table) *Choice {
	t.Helper()
	s := searchOf(t, policy, trials)
	return must(s.choice(t.Context(), s.today.Setup, policy, study.UsualReplays))
}

// searchOf allows only the levers of a table, and a setup that the table lacks is days late.
func searchOf(t *testing.T, policy string, trials table) *search {
	t.Helper()
	inTable := strings.Split(strings.Join(slices.Collect(maps.Keys(trials)), "+"), "+")
	allowed := lists.Filter(levers.Names(), func(name string) bool { return slices.Contains(inTable, name) })
	f := parse(t, twoQueues+"waitForPodsReady: {timeout: 10m}\n"+listed+pairs("p", 1, 0))
	q := ask(f, "", policy, lists.Filter(levers.Names(), func(name string) bool { return !slices.Contains(allowed, name) })...)
	_, today, err := q.start()
	if err != nil {
		t.Fatal(err)
	}

	s := newSearch(t.Context(), q, today, study.UsualReplays)
	for set := range 1 << len(allowed) {
		o := s.optionOf(lists.Filter(allowed, func(name string) bool { return set>>slices.Index(allowed, name)&1 == 1 }))
		all := cmp.Or(trials[strings.Join(o.levers, "+")], late(9000))
		q.trials.entryOf(o.Scenario, false).byReplays = map[int]*trial{1: all.first(1), 2: all.first(2), study.UsualReplays: all}
	}
	return s
}

func TestTheProcedure(t *testing.T) {
	blocked := func(minutes float64) *trial { return late(minutes).with(metrics.Interventions, 1) }
	undone := func(minutes, gpuHours float64) *trial { return late(minutes).with(metrics.UndoneWork, gpuHours) }

	// Today's 95 minutes have a score of 110. One point then pays below 85 minutes, and three below 67.6.
	for _, c := range []struct {
		name, policy string
		trials       table
		want         string
		declined     metrics.DeclineReason
	}{
		{"a lever pays for its point", "gang", table{"": late(95), "packing": late(84)}, "packing", ""},
		{"a lever gains too little", "gang", table{"": late(95), "packing": late(86)}, "", ""},
		{"half of two minutes is too little", "gang", table{"": late(2), "packing": late(1)}, "", ""},
		{"the job delay counts half", "gang", table{"": late(95), "packing": late(60).with(metrics.JobDelay, 120*60)}, "", ""},
		{"topology pays for three points", "gang", table{"": late(95), "topology": late(67)}, "topology", ""},
		{"topology gains too little", "gang", table{"": late(95), "topology": late(68)}, "", ""},
		{"reclaim gains too little", "gang", table{"": late(500), "borrowing": late(95), "borrowing+reclaim": late(68)}, "borrowing", ""},
		{"a prerequisite comes along", "gang", table{"": late(95), "borrowing+reclaim": late(10)}, "borrowing+reclaim", ""},
		{"two levers help only together", "gang", table{"": late(95), "packing+borrowing": late(10)}, "packing+borrowing", ""},
		{"packing takes the place of topology", "gang",
			table{"": late(500), "topology": late(200), "topology+borrowing": late(50), "packing+borrowing": late(55)}, "packing+borrowing", ""},
		{"a light lever comes before a better heavy one", "gang",
			table{"": late(500), "topology": late(50), "packing": late(100), "packing+borrowing": late(40)}, "packing+borrowing", ""},
		{"the timeouts exclude each other", "gang", table{"": late(95), "timeout+longer-timeout": late(1)}, "", ""},

		{"blocked gangs pay for gang admission", "per-pod", table{"": blocked(95), "gang-admission": late(105)}, "gang-admission", ""},
		{"but not for a clearly slower setup", "per-pod", table{"": blocked(95), "gang-admission": late(106)}, "", metrics.IsSlower},
		{"nor for minutes that the slack hides", "per-pod", table{"": blocked(1), "gang-admission": late(3)}, "", metrics.IsSlower},
		{"nor at any delay", "per-pod", table{"": blocked(95), "gang-admission": late(120)}, "", ""},
		{"they cost nothing if it is forbidden", "per-pod", table{"": blocked(95), "packing": late(95)}, "", ""},

		{"the first replay must beat today's worst", "gang", table{"": late(95), "packing": late(90, 1, 1, 1, 1)}, "", ""},
		{"it need not beat today's mean", "gang", table{"": late(120, 90), "packing": late(100, 50)}, "packing", ""},
		{"a gain within two standard errors", "gang", table{"": late(95), "packing": late(10, 150)}, "", metrics.MayBeChance},
		{"more work is undone", "gang", table{"": late(95), "packing": undone(10, 1)}, "", metrics.LeavesUndone},
		{"an outcome is unknown", "gang", table{"": late(95), "packing": late(10).with("work.unknown_jobs", 1)}, "", metrics.LeavesUndone},
		{"the worst group just doubles", "gang",
			table{"": late(95).withGroup(metrics.ByQueue, 95), "packing": late(10).withGroup(metrics.BySize, 205)}, "packing", ""},
		{"the worst group starves", "gang",
			table{"": late(95).withGroup(metrics.ByQueue, 95), "packing": late(10).withGroup(metrics.BySize, 206)}, "", metrics.StarvesGroup},
		{"a safe setup follows an unsafe one", "gang", table{"": late(95), "packing": undone(10, 1), "borrowing": late(50)}, "borrowing", metrics.LeavesUndone},
		{"a deadlock has no delay, and still loses", "per-pod", table{"": undone(0, 500), "gang-admission": late(95)}, "gang-admission", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := chooseFrom(t, c.policy, c.trials).Recommendation
			declined := file.Or(r.Declined, metrics.Declined{}).Reason
			if got := strings.Join(r.Changes, "+"); got != c.want || declined != c.declined {
				t.Errorf("got %q and declined for %q, want %q and %q", got, declined, c.want, c.declined)
			}
			if r.Before != c.trials[""].delays() || r.After != c.trials[c.want].delays() {
				t.Errorf("the delays go from %+v to %+v", r.Before, r.After)
			}
		})
	}
}

func TestARecommendationSaysIfBlockingDecides(t *testing.T) {
	blocked := late(95).with(metrics.Interventions, 1)
	for name, c := range map[string]struct {
		today, admitted *trial
		want            bool
	}{
		"the delays tie":        {blocked, late(86), true},
		"the delays pay":        {blocked, late(84), false},
		"nothing changes":       {blocked, late(200), false},
		"more work is finished": {late(0).with(metrics.UndoneWork, 500), late(95), false},
	} {
		r := chooseFrom(t, "per-pod", table{"": c.today, "gang-admission": c.admitted}).Recommendation
		if r.BlockingDecides != c.want {
			t.Errorf("%s: BlockingDecides = %v, want %v", name, r.BlockingDecides, c.want)
		}
	}
}

func TestASetupThatCannotWinDoesNotRun(t *testing.T) {
	// Without any delay, packing has a score of 16.5 minutes and topology one of 20.
	c := chooseFrom(t, "gang", table{"": late(3), "packing": late(3), "topology": late(0)})
	if tried := c.search.tried; len(tried) != 1 || !tried[0].has("packing") || c.search.spent != 6 {
		t.Errorf("%d setups ran, in %d runs with today's", len(tried), c.search.spent)
	}
}

func TestARivalGetsAllReplaysOnlyIfTheChoiceIsClose(t *testing.T) {
	for _, c := range []struct {
		name   string
		trials table
		want   string
		runs   map[string]int // of some setups
		rivals int            // the replays of the other rows
	}{
		{"two clear gains", table{"": late(500), "packing": late(200), "packing+borrowing": late(50)},
			"packing+borrowing", map[string]int{"": 5, "packing": 2, "packing+borrowing": 5}, 2},
		{"a gain of just over a quarter", table{"": late(500), "packing": late(200), "packing+borrowing": late(141)},
			"packing+borrowing", map[string]int{"packing": 2}, 2},
		{"a gain of just under a quarter", table{"": late(500), "packing": late(200), "packing+borrowing": late(142)},
			"packing+borrowing", map[string]int{"packing": 5, "packing+borrowing": 5}, 5},
		{"two replays decline no setup", table{"": late(500), "packing": late(1, 340, 1, 1, 1)},
			"packing", map[string]int{"packing": 5}, 5},
		{"the later replays let a stopped neighbour win", table{"": late(500), "packing": late(100, 100, 200, 200, 200), "packing+borrowing": late(110)},
			"packing+borrowing", map[string]int{"packing": 5, "packing+borrowing": 5}, 5},
		{"the later replays refute a clear gain", table{"": late(500), "packing": late(10, 10, 900, 900, 900), "borrowing": late(300)},
			"borrowing", map[string]int{"packing": 5, "borrowing": 5}, 5},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := searchOf(t, "gang", c.trials)
			s.rivalReplays = 2
			best := must(s.choose())
			if got := strings.Join(best.levers, "+"); got != c.want || s.rivalReplays != c.rivals {
				t.Errorf("got %q with %d replays of a rival, want %q with %d", got, s.rivalReplays, c.want, c.rivals)
			}

			spent := 0
			for _, o := range append(s.tried, s.today) {
				replays := 1
				if o.replayed != nil {
					replays = len(o.replayed.replays())
				}
				spent += replays
				if want, isGiven := c.runs[strings.Join(o.levers, "+")]; isGiven && replays != want {
					t.Errorf("%q has %d replays, want %d", o.levers, replays, want)
				}
			}
			if s.spent != spent {
				t.Errorf("the budget counts %d runs, want %d", s.spent, spent)
			}
		})
	}
}

func TestTheBudgetKeepsTheLastReplaysOfTheRecommendation(t *testing.T) {
	for budget := fewestRuns; budget < 20; budget++ {
		s := searchOf(t, "gang", table{"": late(500), "packing": late(200), "packing+borrowing": late(160)})
		s.rivalReplays = 2
		s.Runs = budget
		best := must(s.choose())
		if s.spent > budget || len(best.replayed.replays()) != study.UsualReplays {
			t.Errorf("a budget of %d takes %d runs, and gives %q %d replays", budget, s.spent, best.levers, len(best.replayed.replays()))
		}
	}
}

// Today's worst score is 110 minutes, which one point allows up to a delay of 85. With borrowing, whose replays vary, it rises to 148.5.
func TestAStoppedSetupRunsAgainUnderAHigherCeiling(t *testing.T) {
	s := searchOf(t, "gang", table{"": late(95), "packing": late(100), "borrowing": late(1, 1, 1, 1, 120)})
	must(s.choose())
	if packing := s.optionOf([]string{"packing"}); packing.reached == 0 || packing.once == nil {
		t.Errorf("packing has stopped at %v, and has its first replay: %v", packing.reached, packing.once != nil)
	}
}
