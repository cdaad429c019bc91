package site

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/topology"
)

// A stretch is some days on each of which queue a submits some jobs of 8 GPUs and two hours at once. So many of them run side by side.
type stretch struct{ days, jobs, atOnce int }

// changingLog also has a job of queue b on each day, when those of a are over.
func changingLog(stretches ...stretch) string {
	log, day := "submit_hours,duration_hours,gpus,recorded_wait_hours,queue\n", 0
	for _, s := range stretches {
		for range s.days {
			for job := range s.jobs {
				log += fmt.Sprintf("%d,2,8,%d,a\n", 24*day+1, 2*(job/s.atOnce))
			}
			log += fmt.Sprintf("%d,2,8,0,b\n", 24*day+20)
			day++
		}
	}
	return log
}

// A basis is what a decision rests on.
type basis struct {
	fromDay      int64
	hasOtherPast bool  // today's cluster is not the one that the log checks
	gpusAtStart  int64 // in service
	isRecent     bool  // the answer says that the log ends soon after a change
}

func basisOf(t *testing.T, s *Site) basis {
	t.Helper()
	today, err := s.ResolveAsIs(s.Today())
	if err != nil {
		t.Fatal(err)
	}
	gpus := scenario.InService(today.Config).Total()[topology.GPU] / topology.Milli
	return basis{record.PeriodOf(today).First / demand.Day, today.HasOtherPast(), gpus, s.Today().Facts.Has(notice.FactRecentChange)}
}

func TestADecisionIsAboutTodaysCluster(t *testing.T) {
	const (
		raise, cut, lateCut = "a=8,a=16@20d,b=8", "a=16,a=8@20d,b=8", "a=16,a=8@35d,b=8"
		delivery            = `events=[{at: 20d, do: add, nodes: "host-[1-3]"}]`
		retirement          = `events=[{at: 20d, do: retire, nodes: "host-[1-3]"}]`
		otherQuota          = "queues[a].quota.gpu=12"
	)
	grew, shrank := changingLog(stretch{20, 4, 1}, stretch{20, 4, 2}), changingLog(stretch{20, 4, 2}, stretch{20, 4, 1})
	filled := changingLog(stretch{20, 3, 1}, stretch{20, 8, 2})
	shrankLate, adapted := changingLog(stretch{35, 4, 2}, stretch{5, 4, 1}), changingLog(stretch{35, 8, 2}, stretch{5, 2, 1})

	for _, c := range []struct {
		name, log, quotas string
		sets              []string
		want              basis
	}{
		{"nothing changed", changingLog(stretch{40, 4, 2}), "a=16,b=8", nil, basis{0, false, 32, false}},
		{"a raise", grew, raise, nil, basis{0, true, 32, false}},
		{"a raise that the team has filled", filled, raise, nil, basis{20, false, 32, false}},
		{"a raise that the team has just filled", changingLog(stretch{35, 2, 1}, stretch{5, 12, 2}), "a=8,a=16@35d,b=8", nil, basis{35, false, 32, true}},
		{"a raise that has ended", changingLog(stretch{20, 2, 1}, stretch{14, 12, 2}, stretch{6, 2, 1}), "a=8,a=16@20d,a=8@34d,b=8", nil, basis{0, false, 32, true}},
		{"a raise for a team that grew within its old quota", changingLog(stretch{20, 2, 1}, stretch{20, 8, 1}), raise, nil, basis{0, true, 32, false}},
		{"a cut", shrank, cut, nil, basis{20, false, 32, false}},
		{"a cut without a date", shrank, "a=8,b=8", nil, basis{20, false, 32, false}},
		{"a cut of a quota that nobody used", changingLog(stretch{40, 4, 1}), cut, nil, basis{0, true, 32, false}},
		{"a cut and a stated period", shrank, cut, []string{periodField + ".from=10d"}, basis{10, true, 32, false}},
		{"a cut and an earlier outage", shrank, cut, []string{"outage=1@5d+2d"}, basis{0, true, 32, false}},
		{"a cut and a later outage", shrank, cut, []string{"outage=1@25d+2d"}, basis{20, false, 32, false}},
		{"a late cut", shrankLate, lateCut, nil, basis{0, true, 32, true}},
		{"a late cut and another quota", shrankLate, lateCut, []string{otherQuota}, basis{0, true, 32, true}},
		{"a late cut to which the team has adapted", adapted, lateCut, nil, basis{0, false, 32, true}},
		{"such a cut and another quota", adapted, lateCut, []string{otherQuota}, basis{35, false, 32, true}},
		{"a delivery", grew, "none", []string{delivery}, basis{0, true, 32, false}},
		{"a delivery in a stated period", grew, "none", []string{delivery, periodField + ".from=10d"}, basis{10, true, 32, false}},
		{"a delivery with which demand rose", filled, "none", []string{delivery}, basis{20, true, 32, false}},
		{"a delivery after the log", changingLog(stretch{40, 4, 1}), "none", []string{`events=[{at: 50d, do: add, nodes: "host-[1-3]"}]`}, basis{0, false, 8, false}},
		{"a retirement", shrank, "none", []string{retirement}, basis{20, true, 8, false}},
		{"a late retirement", shrankLate, "none", []string{`events=[{at: 35d, do: retire, nodes: "host-[1-3]"}]`}, basis{0, true, 8, true}},
		{"nodes that left without a word", changingLog(stretch{20, 12, 6}, stretch{20, 12, 4}), "none", nil, basis{20, false, 32, false}},
		{"nodes that have just left", changingLog(stretch{35, 12, 6}, stretch{5, 12, 4}), "none", nil, basis{0, false, 32, false}},
		{"an outage", shrank, "none", []string{`events=[{at: 20d, do: cordon, nodes: "host-[1-3]", for: 20d}]`}, basis{0, false, 32, false}},
	} {
		s := settle(t.Context(), t, c.log, Options{Policy: "backfill", Quotas: c.quotas}, c.sets...)
		if got := basisOf(t, s); got != c.want {
			t.Errorf("%s: the decision rests on %+v, want %+v", c.name, got, c.want)
		}
	}
}

func TestOnlyTheClusterAsItWasHasTheDates(t *testing.T) {
	log := changingLog(stretch{20, 4, 1}, stretch{20, 4, 2})
	for use, want := range map[Use]int{ForChoice: 0, ForPlan: 0, ForSize: 0, ForBacktest: 2, ForInit: 2} {
		s := settle(t.Context(), t, log, Options{Policy: "backfill", Quotas: "a=8,a=16@20d,b=8", Purpose: Purpose{Use: use}})
		base, _, err := s.Resolve(nil)
		if err != nil {
			t.Fatal(err)
		}
		logged, _, err := record.AsLogged(s.Evaluator)
		if err != nil {
			t.Fatal(err)
		}
		got := []int{len(base.Config.Calendar), len(base.AsItWas().Config.Calendar), len(logged.Config.Calendar)}
		if !slices.Equal(got, []int{want, 2, 2}) {
			t.Errorf("use %d: the base, its past and the logged cluster set a quota %v times, want [%d 2 2]", use, got, want)
		}
	}
}

func TestAnEventThatAnAxisMovesKeepsItsTime(t *testing.T) {
	log := changingLog(stretch{20, 4, 1}, stretch{20, 4, 2})
	for axis, want := range map[string]int64{"events[0].at": 8, "scale.demand": 32} {
		s := settle(t.Context(), t, log, Options{Policy: "backfill", Quotas: "none", Varied: []string{axis}}, `events=[{at: 20d, do: add, nodes: "host-[1-3]"}]`)
		if got := basisOf(t, s).gpusAtStart; got != want {
			t.Errorf("%s: the cluster begins with %d GPUs, want %d", axis, got, want)
		}
	}
}

func TestABaselineHasTodaysQuotasAndAllJobs(t *testing.T) {
	written := settle(t.Context(), t, changingLog(stretch{20, 4, 2}, stretch{20, 4, 1}), Options{Policy: "backfill", Quotas: "a=16,a=8@20d,b=8", Purpose: Purpose{Use: ForInit}})
	s, _, err := written.Resolve(nil)
	if err == nil {
		s, err = ForBaseline(s)
	}
	if err != nil {
		t.Fatal(err)
	}
	if len(s.Config.Calendar) != 0 || s.Cut() != nil {
		t.Errorf("the calendar has %d entries and the period is %+v, want neither", len(s.Config.Calendar), s.Cut())
	}
}

func TestRetiredNodesAreNoPartOfTodaysCluster(t *testing.T) {
	const events = `events=[{at: 5d, do: cordon, nodes: host-3, for: 1d}, {at: 20d, do: retire, nodes: "host-[1-3]"}]`
	s := settle(t.Context(), t, changingLog(stretch{20, 4, 2}, stretch{20, 4, 1}), Options{Policy: "backfill", Quotas: "none"}, events)
	today, _, err := s.Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}
	was := today.AsItWas()
	inPeriod := scenario.InService(was.Config).Total()[topology.GPU] / topology.Milli
	if today.Nodes() != 1 || was.Nodes() != 4 || inPeriod != 8 || record.Doubts(today) != nil {
		t.Errorf("today has %d nodes and the doubts %v, and the past has %d nodes with %d GPUs in the period; want 1, none, 4 and 8",
			today.Nodes(), record.Doubts(today), was.Nodes(), inPeriod)
	}
}

func TestAnEventThatSetAQuotaDuringTheLogIsAnEarlierQuota(t *testing.T) {
	const header = "apiVersion: gangplan/v1\nkind: Scenario\ncluster: {synthetic: {hosts: 4, gpus: 8}}\nworkload: {trace: {file: \"-\"}}\ninfer: false\n" +
		"queues: [{name: a, quota: {gpu: 16}}, {name: b, quota: {gpu: 8}}]\n"
	for at, want := range map[string]int64{"20d": 8, "50d": 16} {
		f, err := file.Parse("s.yaml", []byte(header+"events: [{at: "+at+", do: setQuota, queue: a, quota: {gpu: 8}}]"))
		if err != nil {
			t.Fatal(err)
		}
		log := strings.NewReader(changingLog(stretch{20, 4, 2}, stretch{20, 4, 1}))
		s, err := Settle(t.Context(), Options{Scenario: f, Changes: &quickstart.Changes{}, Stdin: log, Policy: "backfill"})
		if err != nil {
			t.Fatal(err)
		}
		_, today := quotasOfA(t, s)
		if fromDay := basisOf(t, s).fromDay; today != want || (fromDay == 20) != (want == 8) {
			t.Errorf("after an event at %s, a has %d GPUs for the jobs from day %d on; want %d, and day 20 only after a cut", at, today, fromDay, want)
		}
	}
}

func TestAPurchaseAlsoServesTheFewDaysSinceACutThatKeepsItsDate(t *testing.T) {
	for laterJobs, want := range map[int]int{2: 1, 8: 0} {
		s := settle(t.Context(), t, changingLog(stretch{35, 8, 2}, stretch{5, laterJobs, 1}), Options{Policy: "backfill", Quotas: "a=16,a=8@35d,b=8"})
		_, periods, err := record.HardPeriods(s.Evaluator, false)
		if err != nil || len(periods) != want {
			t.Errorf("with %d jobs a day since the cut, there are %d hard periods (%v), want %d", laterJobs, len(periods), err, want)
		}
	}
}
