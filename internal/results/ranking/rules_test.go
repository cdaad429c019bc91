package ranking

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func undoneHours(hours ...float64) (each []measures) {
	for _, h := range hours {
		each = append(each, measures{undone: h})
	}
	return each
}

func delays(seconds ...float64) (each []measures) {
	for _, s := range seconds {
		each = append(each, measures{job: s, work: s})
	}
	return each
}

func withFirstSeed(first uint64, c Candidate) Candidate {
	for i, r := range c.Runs {
		r.Seed = first + uint64(i)
	}
	return c
}

func TestUndoneWorkLosesOutrightOnlyBeyondChance(t *testing.T) {
	for _, c := range []struct {
		name     string
		a, b     Candidate
		outright bool
	}{
		{"1 % of the work", seeds("a", undoneHours(0)...), seeds("b", undoneHours(10)...), false},
		{"more than 1 %", seeds("a", undoneHours(0)...), seeds("b", undoneHours(11)...), true},
		{"replays apart", replays("a", undoneHours(0, 100)...), replays("b", undoneHours(200, 900)...), true},
		{"replays touch", replays("a", undoneHours(0, 100)...), replays("b", undoneHours(100, 900)...), true},
		{"replays overlap", replays("a", undoneHours(0, 300)...), replays("b", undoneHours(200, 900)...), false},
		{"more on every seed", seeds("a", undoneHours(0, 300)...), seeds("b", undoneHours(200, 900)...), true},
		{"less on one seed", seeds("a", undoneHours(0, 300)...), seeds("b", undoneHours(900, 200)...), false},
		{"other seeds overlap", seeds("a", undoneHours(0, 300)...), withFirstSeed(7, seeds("b", undoneHours(200, 900)...)), false},
	} {
		want := Comparison{Undone: A, Outright: c.outright}
		if c.outright {
			want.Winner = A
		}
		if got, _ := Compare(&c.a, &c.b); got != want {
			t.Errorf("%s: %+v, want %+v", c.name, got, want)
		}
	}
}

func TestFiveDrawsOfTheFailuresMustAgree(t *testing.T) {
	low, high := delays(1000, 2000, 3000, 4000, 5000), delays(1500, 3000, 4500, 6000, 7500)
	for draws, want := range map[int]Side{2: Neither, 3: Neither, 4: Neither, 5: A} {
		a, b := replays("a", low[:draws]...), replays("b", high[:draws]...)
		a.Runs[0].Setup = &metrics.Setup{RandomFailures: true}
		b.Runs[0].Setup = a.Runs[0].Setup
		if got, _ := Compare(&a, &b); got.Winner != want {
			t.Errorf("%d draws: the winner is %v, want %v", draws, got.Winner, want)
		}
	}
}

func TestSeedsThatDisagreeNeedASignificantTest(t *testing.T) {
	// b is slower on every seed, but on the first by too little to count.
	low, high := delays(100, 1000, 2000, 3000, 4000, 5000), delays(110, 2000, 4000, 6000, 8000, 10000)
	for n, want := range map[int]Side{5: Neither, 6: A} {
		a, b := seeds("a", low[:n]...), seeds("b", high[:n]...)
		if got, _ := Compare(&a, &b); got.Winner != want {
			t.Errorf("%d seeds: the winner is %v, want %v", n, got.Winner, want)
		}
	}
}

func TestWhenAGroupLoses(t *testing.T) {
	candidate := func(name string, queues ...measures) *Candidate {
		c := seeds(name, measures{})
		for i, m := range queues {
			c.Runs[0].Groups = append(c.Runs[0].Groups, metrics.Group{Kind: metrics.ByQueue, Name: fmt.Sprint(i), Metrics: m.values()})
		}
		return &c
	}
	for _, c := range []struct {
		name       string
		own, other measures
		losesIn    string
	}{
		{"a longer delay", measures{job: 900}, measures{job: 100}, metrics.JobDelay},
		{"a shorter delay", measures{job: 100}, measures{job: 900}, ""},
		{"within a minute", measures{job: 160}, measures{job: 100}, ""},
		{"more undone", measures{undone: 1}, measures{job: 900}, metrics.UndoneWork},
		{"the other leaves its work undone", measures{job: 900}, measures{job: 100, undone: 1}, ""},
		{"both leave as much undone", measures{job: 900, undone: 1}, measures{job: 100, undone: 1}, metrics.JobDelay},
	} {
		got := ""
		for _, l := range Losses(candidate("own", c.own, measures{}), candidate("other", c.other, measures{})) {
			got += l.Metric
		}
		if got != c.losesIn {
			t.Errorf("%s: it loses in %q, want %q", c.name, got, c.losesIn)
		}
	}
	if losses := Losses(candidate("own", measures{job: 900}), candidate("other", measures{})); len(losses) > 0 {
		t.Errorf("the only queue loses: %+v", losses)
	}
}

func TestOnlyTheSameJobsAreRanked(t *testing.T) {
	// of makes a candidate of a scenario, with a seed for each value of a metric.
	of := func(scenario, metric string, values ...float64) Candidate {
		c := Candidate{Origin: Origin{Scenario: scenario}}
		for i, v := range values {
			own := append(metrics.Values{{Name: metric, Number: v}}, measures{}.values()...)
			own = append(own[:1], slices.DeleteFunc(own[1:], func(v metrics.Value) bool { return v.Name == metric })...)
			c.Runs = append(c.Runs, &metrics.Run{Seed: uint64(i), Digest: fmt.Sprint(i), Window: "arrivals", Metrics: own})
		}
		return c
	}
	loaded := func(scenario, path, value string) Candidate {
		c := of(scenario, "work.jobs", 10)
		c.Load = Load{}
		c.Load.Set(path, value)
		return c
	}
	const jobs, work = "work.jobs", "work.submitted_gpu_hours"
	for _, c := range []struct {
		name string
		a, b Candidate
		same bool
	}{
		{"one more job", of("a", jobs, 10), of("b", jobs, 11), false},
		{"1 % more work", of("a", work, 990), of("b", work, 1000), true},
		{"2 % more work", of("a", work, 980), of("b", work, 1000), false},
		{"another span of arrivals", of("a", "window.seconds", 60), of("b", "window.seconds", 61), false},
		{"policies of one scenario", of("a", work, 500), of("a", work, 1000), true},
		{"one scenario with another seed", of("a", jobs, 10), withFirstSeed(7, of("a", jobs, 11)), false},
		{"samples that meet", of("a", jobs, 10, 20), withFirstSeed(7, of("b", jobs, 15, 30)), true},
		{"samples apart", of("a", jobs, 10, 20), withFirstSeed(7, of("b", jobs, 21, 30)), false},
		{"another load", loaded("a", "scale.load", "1"), loaded("b", "scale.load", "2"), false},
		{"another demand of a tenant", loaded("a", "name", "a"), loaded("b", "scale.tenantDemand.ml", "2"), false},
		{"one load spelt twice", loaded("a", "scale.load", "2"), loaded("b", "scale.load", "2.0"), true},
		{"a factor of 1", loaded("a", "scale.load", "1"), loaded("b", "name", "b"), true},
		{"another cluster", loaded("a", "scale.cluster", "2"), loaded("b", "scale.cluster", "3"), true},
		{"an unknown load", loaded("a", "scale.load", "2"), of("b", jobs, 10), true},
	} {
		f := Rank([]Candidate{c.a, c.b})
		if HasDifferentJobs(f) == c.same || (f.Outcome == Unranked) == c.same {
			t.Errorf("%s: %s", c.name, f.Sentences[0])
		}
	}
}

func TestSeedsChangeNothingOnlyIfDigestsAndDelaysAreEqual(t *testing.T) {
	run := func(digest string, delay float64) metrics.Run {
		return metrics.Run{Digest: digest, Metrics: measures{job: delay}.values()}
	}
	for name, c := range map[string]struct {
		runs []metrics.Run
		want bool
	}{
		"one seed":      {[]metrics.Run{run("a", 1)}, false},
		"equal runs":    {[]metrics.Run{run("a", 1), run("a", 1)}, true},
		"other digests": {[]metrics.Run{run("a", 1), run("b", 1)}, false},
		"other replays": {[]metrics.Run{run("a", 1), run("a", 2)}, false},
	} {
		got := SeedsChangeNothing(c.runs, func(r metrics.Run) (string, metrics.Values) { return r.Digest, r.Metrics })
		if got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestOnlyCommonSeedsAreRanked(t *testing.T) {
	for _, c := range []struct {
		name    string
		b       Candidate
		want    Outcome
		leftOut bool
	}{
		{"a further seed with lighter jobs", seeds("b", delays(5000, 100)...), Winner, true},
		{"the same seed", seeds("b", delays(5000)...), Winner, false},
		{"no common seed", withFirstSeed(7, seeds("b", delays(5000, 100)...)), Tie, false},
	} {
		f := Rank([]Candidate{seeds("a", delays(2500)...), c.b})
		if f.Outcome != c.want || f.notes.Has(commonSeeds) != c.leftOut {
			t.Errorf("%s: %s, want %s: %q", c.name, f.Outcome, c.want, f.Sentences)
		}
	}
}

func TestPackingIsNoHiddenCauseWhereItIsVaried(t *testing.T) {
	for loser, want := range map[string]bool{"volcano": true, "gang": false} {
		a, b := seeds("a", delays(100)...), seeds("b", delays(1000)...)
		a.Runs[0].Policy, a.Runs[0].Setup = "gang", &metrics.Setup{Placement: "packs"}
		b.Runs[0].Policy, b.Runs[0].Setup = loser, &metrics.Setup{Placement: "spreads"}
		if got := Rank([]Candidate{a, b}).notes.OfWeight(notice.MayReverse).Has(packing); got != want {
			t.Errorf("against %s: doubts the packing: %v, want %v", loser, got, want)
		}
	}
}

func TestALoserWithTheLowestWorkDelayIsExplained(t *testing.T) {
	f := Rank([]Candidate{seeds("a", measures{job: 600, work: 5000}), seeds("b", measures{job: 600, work: 5001}), seeds("c", measures{job: 1200, work: 4900})})
	if words := f.headline.Words("", nil); !words.QuotesJobDelay || words.Also != nil {
		t.Errorf("as the baseline: words = %+v, want the job delay in the headline", words)
	}

	f = rankRows(replayedRow("a", 100), replayedRow("per-pod", 900), having(replayedRow("c", 99), metrics.JobDelay, 200*60))
	if words := f.headline.Words("", nil); !words.QuotesJobDelay || len(words.Also) != 1 {
		t.Errorf("beside the baseline: words = %+v, want the job delay under Also", words)
	}
}

func TestPackingDecidesNothingOnOneNodeOrOnFullOnes(t *testing.T) {
	for _, setup := range []metrics.Setup{{OneNode: true}, {PodsFillNodes: true}} {
		packs, spreads := setup, setup
		packs.Placement, spreads.Placement = "packs", "spreads"
		a, b := seeds("a", delays(100)...), seeds("b", delays(1000)...)
		a.Runs[0].Policy, a.Runs[0].Setup = "backfill", &packs
		b.Runs[0].Policy, b.Runs[0].Setup = "gang", &spreads
		if f := Rank([]Candidate{a, b}); f.packingMayDecide() || f.notes.Has(packing) {
			t.Errorf("packing is named as a cause: %q", f.Sentences)
		}
	}
}

func TestUndoneJobsCountWhereTheHoursAreEqual(t *testing.T) {
	fast, slow := seeds("fast", delays(100)...), seeds("slow", delays(1000)...)
	values := fast.Runs[0].Metrics
	values[slices.IndexFunc(values, func(v metrics.Value) bool { return v.Name == metrics.UndoneJobs })].Number = 1
	if got, _ := Compare(&fast, &slow); got.Undone != B || got.Winner != Neither {
		t.Errorf("a job without GPUs is undone under the faster candidate: %+v", got)
	}
}

func TestOnlyDistinctAndClearDrawsCount(t *testing.T) {
	low := delays(1000, 2000, 3000, 4000, 5000)
	for _, c := range []struct {
		name string
		a, b Candidate
		want Side
	}{
		{"five draws", seeds("a", low...), seeds("b", delays(1500, 3000, 4500, 6000, 7500)...), A},
		{"one draw hardly differs", seeds("a", low...), seeds("b", delays(1010, 3000, 4500, 6000, 7500)...), Neither},
		{"a sixth seed repeats the fifth", seeds("a", append(low, low[4])...), seeds("b", delays(1010, 3000, 4500, 6000, 7500, 7500)...), Neither},
	} {
		for _, r := range slices.Concat(c.a.Runs, c.b.Runs) {
			r.Setup = &metrics.Setup{RandomFailures: true}
		}
		if got, _ := Compare(&c.a, &c.b); got.Winner != c.want {
			t.Errorf("%s: the winner is %v, want %v", c.name, got.Winner, c.want)
		}
	}
}

func TestWhichClusterCostsMore(t *testing.T) {
	owning := func(gpus, perHour float64, currency string) Candidate {
		c := with(seeds("owner", measures{}), "gpus.capacity", gpus)
		c.Runs[0].Cost = &metrics.Cost{Currency: currency}
		return with(with(c, "window.seconds", 3600), "cost.capacity", perHour)
	}
	renting := func(bill, undone float64) Candidate {
		return with(seeds("renter", measures{undone: undone}), metrics.RentedCost, bill)
	}
	for _, c := range []struct {
		name string
		a, b Candidate
		more bool
	}{
		{"fewer GPUs at a higher price", owning(8, 30, "USD"), owning(16, 20, "USD"), true},
		{"fewer GPUs in another currency", owning(8, 3000, "JPY"), owning(16, 40, "USD"), false},
		{"more GPUs in another currency", owning(16, 40, "USD"), owning(8, 3000, "JPY"), true},
		{"a bill that is 1 % higher", renting(101, 0), renting(100, 0), false},
		{"a bill that is 3 % higher", renting(103, 0), renting(100, 0), true},
		{"the lower bill leaves the work undone", renting(200, 0), renting(100, 500), false},
	} {
		if got := c.a.CostsMoreThan(&c.b); got != c.more {
			t.Errorf("%s: costs more is %v", c.name, got)
		}
	}
}

func TestNetworksWithoutACommonReferenceNeitherWinNorTie(t *testing.T) {
	for reference, want := range map[string]Outcome{"fast": Tie, "slow": Unranked} {
		a, b := seeds("a", delays(100)...), seeds("b", delays(100)...)
		a.Runs[0].Setup, b.Runs[0].Setup = &metrics.Setup{Reference: "fast"}, &metrics.Setup{Reference: reference}
		f := Rank([]Candidate{a, b})
		if Notes(f).Has(otherReference) != (want == Unranked) {
			t.Errorf("reference %s: notes %q", reference, Notes(f).Strings())
		}
		if f.Outcome != want {
			t.Errorf("%s: %s, want %s", reference, f.Outcome, want)
		}
	}
}

func TestTheSameDeliveriesCostTheSameInRunsOfAnyLength(t *testing.T) {
	of := func(meanGPUs float64, deliveries string) *Candidate {
		return &Candidate{Runs: []*metrics.Run{{Setup: &metrics.Setup{Deliveries: deliveries}, Metrics: metrics.Values{{Name: "gpus.capacity", Number: meanGPUs}}}}}
	}
	for deliveries, differs := range map[string]bool{"same": false, "later": true} {
		a, b := of(91.8, "same"), of(91.1, deliveries)
		if a.CostsMoreThan(b) != differs || differInCluster([]*Candidate{a, b}) != differs {
			t.Errorf("with %s deliveries, the clusters should differ: %v", deliveries, differs)
		}
	}
}
