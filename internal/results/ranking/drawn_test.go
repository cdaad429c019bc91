package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTopologyGainsLittleOnlyIfItIsLevelAndNotRecommended(t *testing.T) {
	slow, fast := stepRun{work: 50, job: 50}, stepRun{work: 10, job: 10}
	for name, c := range map[string]struct {
		topology    stepRun
		recommended int
		want        bool
	}{
		"level":       {fast, 2, true},
		"faster":      {stepRun{work: 10, job: 2}, 2, false},
		"recommended": {fast, 3, false},
	} {
		steps := Rank(policiesWith(true, [...]stepRun{slow, slow, fast, c.topology, slow})).steps
		steps.Recommendation, steps.Recommended = &metrics.Recommendation{Changes: []string{"gang"}}, steps.All[c.recommended]
		if got := steps.TopologyGainsLittle(); got != c.want {
			t.Errorf("%s: TopologyGainsLittle = %t, want %t", name, got, c.want)
		}
	}
}

func TestAPairBeginsWithTheCheaperOfTwoLevelRows(t *testing.T) {
	sized := func(name string, delay, gpus float64) Candidate {
		return *having(replayedRow(name, delay), "gpus.capacity", gpus)
	}
	f := Rank([]Candidate{sized("large", 100, 16), sized("small", 101, 8), sized("slow", 900, 8)})
	if got := names(Pair(f)); got[0] != "small" || Choice(f).Name != got[0] {
		t.Errorf("pair = %q, want small first, as the headline has it", got)
	}
}

func TestTheRowThatMatchesTheLogStandsForTodaysInAPair(t *testing.T) {
	for _, c := range []struct{ match, scheduler, want string }{{"good", "near", "near"}, {metrics.PoorMatch, "near", "per-pod"}, {"good", "best", "per-pod"}} {
		rows := []*Candidate{replayedRow("per-pod", 50), replayedRow("near", 20), replayedRow("best", 10)}
		rows[0].Runs[0].Setup.Check = &metrics.LogCheck{Match: c.match, Scheduler: c.scheduler}

		if pair := Pair(rankRows(rows...)); pair[0].Label() != "best" || pair[1].Label() != c.want {
			t.Errorf("after a %s match under %s, the pair is %q, want best and %s", c.match, c.scheduler, names(pair), c.want)
		}
	}
}

func TestARowThatIgnoresTheQuotasIsNotTheNextBestOfAPair(t *testing.T) {
	for _, c := range []struct {
		ignores []string
		want    int
	}{{[]string{"queue quotas"}, 1}, {nil, 2}} {
		other := replayedRow("other", 10)
		other.Runs[0].Setup.Ignores = c.ignores

		if pair := Pair(rankRows(replayedRow("slurm", 10), other)); len(pair) != c.want {
			t.Errorf("ignoring %q: pair = %q, want %d rows", c.ignores, names(pair), c.want)
		}
	}
}
