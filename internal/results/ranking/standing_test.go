package ranking

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// replayedRow has both delays of each replay, in minutes.
func replayedRow(policy string, minutes ...float64) *Candidate {
	run := placedRun(policy, "packs", stats.Mean(minutes))
	for i, delay := range minutes {
		run.Replays = append(run.Replays, metrics.Replay{Digest: fmt.Sprint(policy, i), Metrics: placedRun(policy, "", delay).Metrics})
	}
	return &Candidate{Name: policy, Runs: []*metrics.Run{&run}}
}

// having gives a row one value of a metric in all replays.
func having(c *Candidate, metric string, value float64) *Candidate {
	run := c.Runs[0]
	setMetric(run, metric, value)
	for i := range run.Replays {
		replay := &metrics.Run{Metrics: run.Replays[i].Metrics}
		setMetric(replay, metric, value)
		run.Replays[i].Metrics = replay.Metrics
	}
	return c
}

func withOperator(c *Candidate) *Candidate { return having(c, metrics.Interventions, 1) }

func packedAt(c *Candidate, minutes ...float64) *Candidate {
	c.Runs[0].Setup.Placement = "spreads"
	c.Runs[0].Packed = replayedRow(c.Name, minutes...).Runs[0]
	return c
}

func rankRows(rows ...*Candidate) *Finding {
	return Rank(lists.Map(rows, func(c *Candidate) Candidate { return *c }))
}

func TestTheStandingOfARowInEitherOrder(t *testing.T) {
	row := func(minutes ...float64) *Candidate { return replayedRow("b", minutes...) }
	withoutQuotas := row(10, 10)
	withoutQuotas.Runs[0].Setup.Ignores = []string{"queue quotas"}

	// Row a has delays of 100 minutes.
	for name, c := range map[string]struct {
		row  *Candidate
		a, b Standing
	}{
		"equal":                          {row(100, 100), Leads, Level},
		"within a tenth":                 {row(109, 109), Leads, Level},
		"clearly higher":                 {row(115, 115), Leads, Behind},
		"one delay clearly higher":       {having(row(100, 100), metrics.JobDelay, 115*60), Leads, Behind},
		"higher, perhaps by chance":      {row(90, 140), Leads, Undecided},
		"one delay higher and one lower": {having(row(200, 200), metrics.JobDelay, 50*60), Leads, Trades},
		"a little lower by an operator":  {withOperator(row(95, 95)), Leads, Level},
		"perhaps lower by an operator":   {withOperator(row(10, 110)), Leads, Undecided},
		"clearly lower by an operator":   {withOperator(row(50, 50)), Behind, Leads},
		"lower on more GPUs":             {having(row(10, 10), "gpus.capacity", 4096), Leads, Trades},
		"lower with one job undone":      {having(row(10, 10), metrics.UndoneJobs, 1), Leads, Trades},
		"lower with much undone":         {having(row(10, 10), metrics.UndoneWork, 1e6), Leads, Ineligible},
		"lower without the quotas":       {withoutQuotas, Leads, Ineligible},
	} {
		rows, want := []*Candidate{replayedRow("a", 100, 100), c.row}, []Standing{c.a, c.b}
		for range 2 {
			if got := judge(rows); !slices.Equal(got, want) {
				t.Errorf("%s: standings of %q = %q, want %q", name, names(rows), got, want)
			}
			slices.Reverse(rows)
			slices.Reverse(want)
		}
	}
}

func TestADearerRowCanLoseToAnotherOfItsPrice(t *testing.T) {
	dearer := func(name string, minutes float64) *Candidate {
		return having(replayedRow(name, minutes), "gpus.capacity", 4096)
	}
	got := judge([]*Candidate{replayedRow("a", 100), dearer("b", 10), dearer("c", 50)})
	if want := []Standing{Leads, Trades, Behind}; !slices.Equal(got, want) {
		t.Errorf("standings = %q, want %q", got, want)
	}
}

// The jobs end sooner on the faster GPUs. If they are also delayed more, that is a trade-off, so the lower score leads.
func TestSlowerGPUsMayLeadUnlessTheFasterOnesBeatThem(t *testing.T) {
	onGPUs := func(name string, delayMinutes, workHours float64) *Candidate {
		row := replayedRow(name, delayMinutes)
		row.Runs[0].Setup.GPUs = &metrics.GPUs{Speeds: true}
		having(row, submittedWork, workHours)
		return having(row, completion, 3600*workHours+60*delayMinutes)
	}

	for delayOnFaster, want := range map[float64][]Standing{100: {Leads, Trades}, 10.5: {Behind, Leads}} {
		if got := judge([]*Candidate{onGPUs("slower", 10, 200), onGPUs("faster", delayOnFaster, 100)}); !slices.Equal(got, want) {
			t.Errorf("with a delay of %g minutes on the faster GPUs, standings = %q, want %q", delayOnFaster, got, want)
		}
	}
}

func TestARowThatNeedsNarrowUplinksIsIneligibleBesideAnother(t *testing.T) {
	needing := func(name string, minutes float64) *Candidate {
		row := replayedRow(name, minutes)
		row.Runs[0].Setup.NeedsUplinks = 4
		return row
	}
	for name, c := range map[string]struct {
		other *Candidate
		want  []Standing
	}{
		"another policy":  {replayedRow("gang", 100), []Standing{Ineligible, Leads}},
		"another setting": {needing("other", 100), []Standing{Leads, Behind}},
	} {
		if got := judge([]*Candidate{needing(TopologyPolicy, 10), c.other}); !slices.Equal(got, c.want) {
			t.Errorf("against %s: standings = %v, want %v", name, got, c.want)
		}
	}
}

func TestARowThatNeedsNarrowUplinksBreaksNoTie(t *testing.T) {
	topology := replayedRow(TopologyPolicy, 10, 10)
	topology.Runs[0].Setup.NeedsUplinks = 4
	if !rankRows(replayedRow("gang", 100, 100), replayedRow("per-pod", 101, 101), topology).headline.isTie() {
		t.Error("one of two level rows is advised")
	}
}

func TestAFewMinutesDoNotPayForTopology(t *testing.T) {
	for name, c := range map[string]struct {
		leader, other *Candidate
		want          Standing
	}{
		"a score within a tenth": {replayedRow(TopologyPolicy, 6, 6), replayedRow("gang", 8, 8), Level},
		"a higher score":         {replayedRow(TopologyPolicy, 6, 6), replayedRow("gang", 10, 10), Behind},
		"a job undone":           {replayedRow(TopologyPolicy, 6, 6), having(replayedRow("gang", 8, 8), metrics.UndoneJobs, 1), Behind},
		"another leader":         {replayedRow("volcano", 6, 6), replayedRow("gang", 8, 8), Behind},
	} {
		if got := judge([]*Candidate{c.leader, c.other})[1]; got != c.want {
			t.Errorf("%s: standing = %s, want %s", name, got, c.want)
		}
	}
}
