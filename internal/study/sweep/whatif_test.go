package sweep

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// Both teams have one job of an hour at 1h, and today a node each.
const twoTeams = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {racks: 2, hosts: 1, gpus: 8}}, policies: [gang], replays: 1,
workload: {jobs: [{id: a, tenant: a, gpus: 8, submit: 1h, duration: 1h}, {id: b, tenant: b, gpus: 8, submit: 1h, duration: 1h}]}}`

func TestTheHarshestValueIsSetAgainstToday(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, c := range []struct {
		vary               []string
		waitHours          float64
		leads, hasBaseline bool
	}{
		{[]string{"outage=2@0h+4h,none,1@0h+9h"}, 3, true, false},
		{[]string{"outage=2@0h+4h,2@0h+2h"}, 3, true, true},
		{[]string{"outage=1@0h+9h"}, 1, true, true},
		{[]string{"events=null,[{at: 1m, do: retire, domain: rack-0}]"}, 1, true, false},
		{[]string{"nodes=1,2"}, 1, true, false},
		{[]string{"nodes=1,2", "policy=gang,backfill"}, 1, false, false},
	} {
		s := storedSweep(t, twoTeams, c.vary...)
		e := s.Review(s.AllCells()).Effect
		if e == nil {
			t.Fatalf("%v: no effect", c.vary)
		}
		if before, after := *e.Before.P95WaitSeconds, *e.After.P95WaitSeconds; before != 0 || after != 3600*c.waitHours {
			t.Errorf("%v: the wait goes from %gs to %gs, want 0 to %gh", c.vary, before, after, c.waitHours)
		}
		if e.Leads != c.leads || (s.Baseline != nil) != c.hasBaseline || len(e.Losers) == 0 {
			t.Errorf("%v: effect = %+v beside the baseline %v, want %+v and a loser", c.vary, e, s.Baseline, c)
		}
	}
}

func TestChoicesHaveNoEffect(t *testing.T) {
	withEvent := strings.Replace(twoTeams, "replays: 1", "events: [{at: 90m, do: maintenance, domain: rack-0, for: 1h}]", 1)
	for _, axis := range []string{"events[0].drain=10m,1h", "checkpoint=none,10m", "nodes=1,2,3", "nodes=3,4"} {
		s := storedSweep(t, withEvent, axis)
		if e := s.Review(s.AllCells()).Effect; e != nil {
			t.Errorf("%s: effect = %+v, want none", axis, e)
		}
	}
}

func TestANewClusterTakesItsMildestValue(t *testing.T) {
	const planned = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 4, gpus: 8}}, policies: [gang],
workload: {jobs: [{id: a, gpus: 8, duration: 5h, submitEvery: 1d, arrivals: random}]}}`

	s := storedSweep(t, planned, "mtbf=500d,900d,700d")
	r := s.Review(s.AllCells())
	valueOf := func(side ranking.EffectSide) string { return r.Dimensions[0].value(r.SetupOf(side.Setup)) }
	if before, after := valueOf(r.Effect.Before), valueOf(r.Effect.After); before != "900d" || after != "500d" || s.Baseline != nil {
		t.Errorf("sides = %s and %s beside the baseline %v, want the cells 900d and 500d", before, after, s.Baseline)
	}

	if name := r.Effect.Before.Name; !strings.Contains(name, "900d") {
		t.Errorf("the mildest value is called %q, want its own name, since it is not today's", name)
	}

	s = storedSweep(t, planned, "nodes=3,4")
	if e := s.Review(s.AllCells()).Effect; e != nil {
		t.Errorf("effect of its sizes = %+v, want none", e)
	}
}

func TestTheAskedMetricIsAMeanAndDecidesNothing(t *testing.T) {
	const lost = "window.gpu_hours.lost"
	s := madeUpSweep([]Axis{axisOn("ties", "first", "random"), axisOn("seed", "1", "2", "3")}, func(v map[string]string) float64 {
		return map[string]float64{"first": 1, "random": 5}[v["ties"]]
	})
	for i, hours := range []float64{1, 1, 10, 0, 0, 0} {
		s.Cells[i].Metrics = append(s.Cells[i].Metrics, metrics.Value{Name: lost, Number: hours})
	}
	if err := s.Show([]string{lost, "requeues"}); err != nil {
		t.Fatal(err)
	}

	r := s.Review(s.AllCells())
	if mean := r.Asked().Mean(r.Chosen); mean != 4 {
		t.Errorf("asked metric of the chosen setup = %g, want the mean 4 of the faster one", mean)
	}
}

func TestTheGainIsOverTodayEvenWithoutItsCell(t *testing.T) {
	s := sizesOf(2, 1.5, 1)
	s.Today = &Today{GPUs: 16}
	today := &metrics.Run{Policy: "gang", Metrics: metrics.Values{{Name: "gpus.capacity", Number: 16}, {Name: metrics.WorkDelay, Number: 9 * 3600}}}
	s.Baseline = &Baseline{Baseline: metrics.Baseline{Runs: []*metrics.Run{today}}}
	if got := verdictsOf(s)[0].Chosen; got != "4" {
		t.Errorf("size = %s, want 4, which has 7 of the 8 hours", got)
	}
}

func TestTheMiddleOfARangeMeasuresTheGain(t *testing.T) {
	s := withRealWaits([2]float64{20, 20}, [2]float64{9, 9}, [2]float64{2, 8}, [2]float64{2, 6}, [2]float64{2, 4})
	if got := verdictsOf(s)[0].Chosen; got != "16" {
		t.Errorf("size = %s, want 16, which has 5 of the 6 hours", got)
	}
}

func TestAnOverloadedSizeIsNotNamedForItsGain(t *testing.T) {
	// The jobs ask for 5 nodes. Against 1, already 4 have over nine tenths of the gain.
	const site = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 1, gpus: 8}}, policies: [gang],
workload: {jobs: [{id: a, count: 400, submitEvery: 2h, gpus: 8, duration: 10h}]}}`
	if got := verdictsOf(storedSweep(t, site, "nodes=1,4,6,8"))[0].Chosen; got != "6" {
		t.Errorf("size = %s, want 6", got)
	}
}

func TestAnEffectKeepsTodaysChoice(t *testing.T) {
	s := storedSweep(t, twoTeams, "outage=2@110m+1h", "checkpoint=10m,none")
	r := s.Review(s.AllCells())
	after, checkpoint := r.SetupOf(r.Effect.After.Setup), r.Dimensions[0]
	if got, chosen := checkpoint.value(after), checkpoint.value(r.Chosen); got != "none" || chosen != "10m" {
		t.Errorf("checkpoint = %s in the effect, and %s is chosen; want none and 10m", got, chosen)
	}
	if r.isTodaysRow(after) {
		t.Error("the row with the outage is marked as today's")
	}
}

func TestAnEffectNamesASettingOtherThanTheChosenOne(t *testing.T) {
	s := storedSweep(t, twoTeams, "outage=2@110m+1h,2@110m+2h", "checkpoint=none,10m")
	r := s.Review(s.AllCells())
	if got := r.Effect.Settings; len(got) != 1 || (briefing{r}).assumesChosen() {
		t.Errorf("settings = %q, assumesChosen = %v; want today's checkpoints, and false", got, briefing{r}.assumesChosen())
	}
	if row := (briefing{r}).rowOfEffect(); !strings.HasSuffix(row, r.Effect.Settings[0]) {
		t.Errorf("the tiers are those %q, want the setting of the effect too", row)
	}
}

func TestTwoWhatIfsEachGetTheirOwnEffect(t *testing.T) {
	r := reviewOf(storedSweep(t, strings.Replace(twoTeams, "replays: 1", "replays: 1, scale: {samePeaks: true}", 1), "outage=none,2@0h+4h", "demand=1,2"))

	// The outage alone holds both jobs for 3h, and twice the demand holds two for 1h. Together they would give 4h.
	hours := lists.Map(r.Effects, func(e *ranking.Effect) float64 { return *e.After.P95WaitSeconds / 3600 })
	if want := []float64{3, 1}; !slices.Equal(hours, want) {
		t.Errorf("the waits after the effects are %v hours, want %v", hours, want)
	}
	if b := (briefing{r}).brief(); len(answer.Only(b.EffectSentences, answer.Reservation)) != 1 {
		t.Errorf("reservations = %v, want the second effect", answer.Only(b.EffectSentences, answer.Reservation))
	}
}
