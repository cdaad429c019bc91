package sweep

import (
	"maps"
	"testing"
)

// Two jobs of one node come at once, and today each has a node.
const twoAtOnce = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, policies: [gang], replays: 1,
scale: {samePeaks: true}, workload: {jobs: [{id: a, count: 2, gpus: 8, duration: 1h}, {id: later, submit: 9h, gpus: 8, duration: 1h}]}}`

func needsOf(r *Review) map[string]Need {
	needs := map[string]Need{}
	for _, v := range r.verdicts {
		for _, value := range v.Values {
			if value.Needs != nil {
				needs[value.Value] = *value.Needs
			}
		}
	}
	return needs
}

func TestANeedKeepsTodaysDelaysWhetherOrNotACellHasThem(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	want := map[string]Need{"2": {MoreThan: 3, AtMost: 4, Unit: "node"}, "3": {MoreThan: 4, AtMost: 6, Unit: "node"}}
	for _, vary := range [][]string{
		{"nodes=2,3,4,6", "demand=1,2,3"},
		{"nodes=2,3,4,6", "demand=2,3"},
		{"nodes=3,4,6", "demand=3,2"},
	} {
		s := storedSweep(t, twoAtOnce, vary...)
		if got := needsOf(s.Review(s.AllCells())); !maps.Equal(got, want) {
			t.Errorf("%v: needs = %+v, want %+v", vary, got, want)
		}
	}
}

func TestTheMildestFailureRateIsTheBase(t *testing.T) {
	s := storedSweep(t, twoAtOnce, "nodes=2,3", "mtbf=50d,200d")
	r := s.Review(s.AllCells())
	if got := r.WithRole(DemandRole)[0].value(r.Base); got != "200d" {
		t.Errorf("MTBF of the base = %s, want 200d", got)
	}
}

// The long job has nearly all work, so the waits of the short ones add under a minute to the work delay.
func TestTheJobDelayIsShownIfItDecidesANeed(t *testing.T) {
	const shortJobs = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, policies: [gang], replays: 1,
scale: {samePeaks: true}, workload: {jobs: [{id: long, tenant: a, gpus: 8, duration: 1000h}, {id: short, tenant: b, submit: 1h, gpus: 8, duration: 1h}]}}`
	for scenario, want := range map[string]bool{shortJobs: true, twoAtOnce: false} {
		axis := map[bool]string{true: "demand.b=1,2", false: "demand=1,2"}[want]
		s := storedSweep(t, scenario, "nodes=2,3,4", axis)
		r := s.Review(s.AllCells())
		if hasColumn := len(r.quotedColumns()) > 0; r.jobDelayDecides != want || hasColumn != want {
			t.Errorf("%s: job delay decides = %v and has a column = %v, want %v", axis, r.jobDelayDecides, hasColumn, want)
		}
	}
}

func TestTodaysRowStandsUnderNoOtherSize(t *testing.T) {
	s := storedSweep(t, twoAtOnce, "nodes=2,3", "demand=2,3")
	r := s.Review(s.AllCells())
	if labels := r.baselineRow(r.Dimensions).Labels; labels[0] != "today" {
		t.Errorf("labels = %q, want today first", labels)
	}
}

func TestTwoDemandsAreJoinedByAnd(t *testing.T) {
	r := reviewOf(madeUpSweep([]Axis{axisOn("scale.demand", "1", "2", "3")}, oneHour))
	d, demands := r.axes()[0], r.Setups[1:]

	want := d.Phrase(demands[0]) + " and " + d.Phrase(demands[1])
	if got := r.listOf(d, demands); got != want {
		t.Errorf("list = %q, want %q", got, want)
	}
}
