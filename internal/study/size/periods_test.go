package size

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// quarterOf has jobs of one node on each morning of twelve weeks: one of team b, and some of team a.
func quarterOf(jobsOfA func(day int) int) (rows string) {
	for day := range 84 {
		rows += strings.Repeat(fmt.Sprintf("%d,4,8,a\n", 24*day), jobsOfA(day)) + fmt.Sprintf("%d,4,8,b\n", 24*day)
	}
	return rows
}

func steadily(int) int { return 3 }

// quarterWith has a log that ran on four nodes. whatIf has pairs of a path and a value.
func quarterWith(t *testing.T, rows string, whatIf ...string) *study.Evaluator {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte("submit_hours,duration_hours,gpus,tenant\n"+rows), 0o644); err != nil {
		t.Fatal(err)
	}
	today := parse(t, "cluster: {synthetic: {hosts: 4, gpus: 8}}\nworkload: {trace: {file: jobs.csv}}\npolicies: [backfill]\nprices: {gpuHour: {default: 1}}")
	base, err := record.With(today, whatIf...)
	if err != nil {
		t.Fatal(err)
	}
	e := &study.Evaluator{Base: base, Dir: dir}
	if slices.Contains(whatIf, "outage") {
		e.SetToday(today, []string{"outage=" + base.Outage})
	}
	return e
}

func sizeQuarter(t *testing.T, rows, target string, g Growth, whatIf ...string) answer.Result {
	t.Helper()
	e := quarterWith(t, rows, whatIf...)
	targets, err := ParseTargets([]string{target})
	if err != nil {
		t.Fatal(err)
	}
	a, err := FindForAllPeriods(t.Context(), e, func(e *study.Evaluator) (*Question, error) {
		q, err := Ask(nil, e, targets)
		if err == nil {
			q.OwnRange, q.AcceptLoad, q.Growth = true, true, g
			if g.Through != nil {
				q.Headroom = 0.2
			}
		}
		return q, err
	})
	if err != nil {
		t.Fatal(err)
	}
	return a.Answer().Result()
}

func TestAPurchaseServesTheHardPeriods(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	rising := quarterOf(func(day int) int { return 3 + 2*(day/56) })
	falling := quarterOf(func(day int) int { return 5 - 2*(day/56) })
	for name, c := range map[string]struct {
		rows       string
		whatIf     []string
		toBuy      int
		periodFrom string
	}{
		"a steady log":              {rows: quarterOf(steadily)},
		"a rise":                    {rows: rising, toBuy: 1, periodFrom: "55d"},
		"a rise, and the whole log": {rows: rising, whatIf: []string{"workload.period.from", "0"}},
		"a window":                  {rows: rising, whatIf: []string{"window.from", "56d"}, toBuy: 1},
		"a fall":                    {rows: falling, toBuy: 1},
		"an outage":                 {rows: quarterOf(steadily), whatIf: []string{"outage", "2@20d+25d"}, toBuy: 2, periodFrom: "19d"},
		"a rise after an outage":    {rows: rising, whatIf: []string{"outage", "1@2d+1d"}, toBuy: 1, periodFrom: "55d"},
	} {
		r := sizeQuarter(t, c.rows, "mean<=45m", Growth{}, c.whatIf...)
		var from string
		if r.Period != nil {
			from = r.Period.From
		}
		if got := file.Or(r.Ruling.NodesToBuy, -1); got != c.toBuy || from != c.periodFrom {
			t.Errorf("%s: %d nodes to buy for the period from %q, want %d and %q", name, got, from, c.toBuy, c.periodFrom)
		}
		if from != "" && (len(r.Also) == 0 || file.Or(r.Also[0].NodesToBuy, -1) != 0) {
			t.Errorf("%s: also = %+v, want no purchase for the whole log", name, r.Also)
		}
	}
}

func TestAFewDaysShowNoOverload(t *testing.T) {
	rows := daily(1, "1,8,a")
	for hour := 10 * 24; hour < 12*24; hour++ {
		rows += fmt.Sprintf("%d,3,8,a\n", hour)
	}
	for period, want := range map[string]bool{"{from: 10d, to: 12d}": false, "{from: 10d, to: 16d}": true} {
		s, _ := sizeLog(t, 1, rows, "", "max<=100h")
		cut, err := record.ScenarioWith(s.question.given, "workload.period", period)
		if err != nil {
			t.Fatal(err)
		}
		outcomes, err := study.Run(t.Context(), cut.Config, study.Choices(cut), study.Options{})
		if err != nil {
			t.Fatal(err)
		}
		NoteGrowingQueue(cut, &outcomes[0])
		if got := outcomes[0].Setup.GrowingQueue; (got != nil) != want {
			t.Errorf("%s: growing queue = %+v, want one: %v", period, got, want)
		}
	}
}

func TestAScheduleBuysWhatEachMonthNeeds(t *testing.T) {
	g, err := ParseGrowth("b=100%", "60d")
	if err != nil {
		t.Fatal(err)
	}
	r := sizeQuarter(t, quarterOf(steadily), "max<=1m", g)

	// Team b has one job a day, then two, and then four. Their copies keep the time of day.
	got := lists.Map(r.Purchases, func(p answer.DatedPurchase) string {
		return fmt.Sprint(p.By, ": ", p.Demand, file.Or(p.Nodes, 0), file.Or(p.NodesToBuy, 0), file.Or(p.AddedCost, 0))
	})
	if want := []string{"month 1: 1.25 5 1 5760", "month 2: 1.75 7 2 17280"}; !slices.Equal(got, want) {
		t.Errorf("purchases = %q, want %q", got, want)
	}
	if now, without := *r.Ruling.NodesToBuy, *r.Also[0].NodesToBuy; now != 1 || without != 0 {
		t.Errorf("the decision buys %d nodes, and %d without growth; want 1 and 0", now, without)
	}
}

func TestAScheduleEndsFarBeyondTheLog(t *testing.T) {
	g, err := ParseGrowth("150%", "120d")
	if err != nil {
		t.Fatal(err)
	}
	rows := sizeQuarter(t, quarterOf(steadily), "max<=1m", g).Purchases
	if len(rows) != 2 || rows[0].Nodes == nil || rows[1].Nodes != nil {
		t.Errorf("purchases = %+v, want a size for one month, and none for the next", rows)
	}
}

func TestAMonthIsBoughtByItsFirstDayAndSizedForItsLast(t *testing.T) {
	var through file.Moment
	if err := through.FromText("2026-11-15"); err != nil {
		t.Fatal(err)
	}
	got := calendarMonths(time.Date(2026, 9, 16, 0, 0, 0, 0, time.UTC), through)
	want := []month{{"2026-09-17", 0.5}, {"2026-10-01", 1.5}, {"2026-11-01", 2}}
	if !slices.EqualFunc(got, want, func(a, b month) bool { return a.by == b.by && math.Abs(a.grown-b.grown) < 1e-6 }) {
		t.Errorf("months = %v, want %v", got, want)
	}
}

func TestInvalidGrowthIsRefused(t *testing.T) {
	a, _ := sizeLog(t, 2, daily(2, "1,8,a"), "", "max<=1m")
	for flags, isValid := range map[[2]string]bool{
		{"a=10%,2%", "90d"}: true, {"5%", ""}: true,
		{"5%,2%", ""}: false, {"a=5%,a=2%", ""}: false, {"a=", ""}: false, {"nobody=5%", ""}: false,
		{"0%", "90d"}: false, {"5%", "soon"}: false, {"5%", "2027-06-30"}: false, {"5%", "0"}: false, {"5%", "3000d"}: false,
		{"a=-20%,2%", "90d"}: true, {"a=-100%", ""}: false, {"-5%", ""}: false,
		{"5%", "12m"}: false, {"5%", "23h"}: false, {"5%", "1d"}: true,
	} {
		g, err := ParseGrowth(flags[0], flags[1])
		if err == nil {
			err = g.Check(a.question.evaluator)
		}
		if (err == nil) != isValid {
			t.Errorf("%q: error = %v, want none: %v", flags, err, isValid)
		}
	}
}

func firstMonthOf(t *testing.T, e *study.Evaluator, targets []Target, rate float64) answer.DatedPurchase {
	t.Helper()
	a, err := FindForAllPeriods(t.Context(), e, func(e *study.Evaluator) (*Question, error) {
		q, err := Ask(nil, e, targets)
		if err == nil {
			q.Seeds, q.OwnRange, q.AcceptLoad = []uint64{1}, true, true
			q.Growth = Growth{Rate: rate, Through: new(file.Moment(undatedMonth))}
		}
		return q, err
	})
	if err != nil {
		t.Fatal(err)
	}
	return a.Opening.Scope.Purchases[0]
}

func TestAScheduleKeepsToTheKindThatThePurchaseNeeds(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte("submit_hours,duration_hours,gpus,gpu_model\n"+daily(2, "4,8,h100")), 0o644); err != nil {
		t.Fatal(err)
	}
	f := parse(t, "cluster: {nodes: [{name: h, count: 1, gpus: 8, gpuModel: h100}, {name: a, count: 3, gpus: 8, gpuModel: a100}]}\n"+
		"workload: {trace: {file: jobs.csv}}\npolicies: [backfill]")
	targets, err := ParseTargets([]string{"max<=1m"})
	if err != nil {
		t.Fatal(err)
	}
	if got := *firstMonthOf(t, &study.Evaluator{Base: f, Dir: dir}, targets, 1).NodesToBuy; got != 3 {
		t.Errorf("the month buys %d nodes, want 3 of h100 for four jobs at once", got)
	}
}

func TestANewClusterBuysAllNodesOfItsSchedule(t *testing.T) {
	f := parse(t, "cluster: {synthetic: {hosts: 2, gpus: 8}}\npolicies: [backfill]\nprices: {gpuHour: {default: 1}}\n"+
		"workload: {synthetic: {mix: deep-learning, demandGPUs: 8, largestJobGPUs: 8}}")
	if first := firstMonthOf(t, &study.Evaluator{Base: f}, nil, 0.1); *first.NodesToBuy != *first.Nodes || *first.AddedCost != float64(5760**first.Nodes) {
		t.Errorf("%d of %d nodes are bought for %g, want all for 5760 each", *first.NodesToBuy, *first.Nodes, *first.AddedCost)
	}
}

type fixedNeed Need

func (n fixedNeed) Need() Need { return Need(n) }

func TestAnOutageIsServedOnlyIfItsPeriodHasASize(t *testing.T) {
	e := quarterWith(t, quarterOf(func(day int) int { return 3 + 2*(day/56) }), "outage", "1@2d+1d")
	for _, ofOutage := range []fixedNeed{{5}, nil} {
		_, found, err := Hardest(e, Growth{}, fixedNeed{4}, []Target{{}}, func(period *record.HardPeriod, _ []Target) (fixedNeed, error) {
			if period.IsOfOutage {
				return ofOutage, nil
			}
			return fixedNeed{6}, nil
		})
		if err != nil || found.Leading == nil || found.Leading.IsOfOutage || found.servesOutage != (ofOutage != nil) {
			t.Errorf("the outage needs %v: periods = %+v (%v), want the rise to lead", ofOutage, found, err)
		}
	}
}

func growthOf(t *testing.T, rates, through string) Growth {
	t.Helper()
	g, err := ParseGrowth(rates, through)
	if err != nil {
		t.Fatal(err)
	}
	return g
}

func TestAScheduleThroughAMonthEndsWithThatMonth(t *testing.T) {
	if got := growthOf(t, "5%", "2028-02").Through.String(); got != "2028-02-29" {
		t.Errorf("the schedule ends on %s, want 2028-02-29", got)
	}
}

func TestEachMonthHasASaferSizeWithItsChanceAndCost(t *testing.T) {
	r := sizeQuarter(t, quarterOf(steadily), "p95<=1m", growthOf(t, "b=100%", "60d"))
	got := lists.Map(r.Purchases, func(p answer.DatedPurchase) string {
		return fmt.Sprint(*p.Nodes, *p.Chance, *p.NodesWithHeadroom, *p.ChanceWithHeadroom, *p.AddedCostWithHeadroom)
	})
	if want := []string{"5 0.5 6 0.8 11520", "7 0.5 9 0.8 28800"}; !slices.Equal(got, want) || *r.Ruling.NodesWithHeadroom != 6 {
		t.Errorf("months = %q, and the decision has %d nodes with headroom; want %q and 6", got, *r.Ruling.NodesWithHeadroom, want)
	}
}

func TestSpareNodesCountTowardsTheHeadroomOfAMonth(t *testing.T) {
	month := sizeQuarter(t, quarterOf(steadily), "p95<=1m", growthOf(t, "1%", "30d"), "cluster.synthetic.hosts", "20").Purchases[0]
	if *month.NodesWithHeadroom != 20 || *month.Chance != 0.8 {
		t.Errorf("a cluster that needs a fifth of its 20 nodes gets %d with headroom, and the chance %g; want 20 and 0.8", *month.NodesWithHeadroom, *month.Chance)
	}
}

func TestDemandGrowsFromTheEndOfTheChosenPeriod(t *testing.T) {
	for name, c := range map[string]struct {
		rows string
		kind answer.Kind
	}{
		"a steady log":  {quarterOf(func(int) int { return 1 }), answer.Keep},
		"a later surge": {quarterOf(func(day int) int { return 1 + 7*(day/60) }), answer.CannotTell},
	} {
		// The period ends 60 days before the last job, so the first month ends after three months of growth.
		r := sizeQuarter(t, c.rows, "p95<=1m", growthOf(t, "10%", "30d"), "workload.period.to", "23d")
		if got := r.Purchases[0].Demand; got != 1.331 || r.Ruling.Kind != c.kind {
			t.Errorf("%s: the month has %g times the demand, and the decision is %q; want 1.331 and %q", name, got, r.Ruling.Kind, c.kind)
		}
	}
}

func TestOnlyTheLatestWeeksOfASteadySiteGiveAChance(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	steady := quarterOf(steadily)
	for name, c := range map[string]struct {
		rows      string
		growth    Growth
		whatIf    []string
		hasChance bool
	}{
		"the whole log":           {rows: steady, hasChance: true},
		"all but its last week":   {rows: steady, whatIf: []string{"workload.period.to", "77d"}, hasChance: true},
		"its first month":         {rows: steady, whatIf: []string{"workload.period.to", "28d"}},
		"growth without months":   {rows: steady, growth: growthOf(t, "8%", "")},
		"12 days and a stray job": {rows: mornings(12) + "1500,4,8,a\n"},
	} {
		r := sizeQuarter(t, c.rows, "p95<=1m", c.growth, c.whatIf...).Ruling
		if r.Nodes == nil || (r.Chance != nil) != c.hasChance {
			t.Errorf("%s: the decision is %+v, want a size, and a chance: %v", name, r, c.hasChance)
		}
	}
}

func TestAScheduleWithoutAFirstSizeDecidesNothing(t *testing.T) {
	r := sizeQuarter(t, quarterOf(steadily), "p95<=1m", growthOf(t, "400%", "60d"))
	if r.Ruling.Kind != answer.CannotTell || r.Ruling.Chance != nil || r.Ruling.NodesToBuy != nil {
		t.Errorf("the decision is %+v, want cannot-tell without a purchase or a chance", r.Ruling)
	}
}

func TestAScheduleKeepsTheRaisedQuotas(t *testing.T) {
	rows := daily(2, "4,8,a")
	const queues = "policies: [gang]\nqueues: [{name: a, quota: {gpu: 8}}]\n" + growing
	a, f := sizeLog(t, 4, rows, queues, "p95<=1m", func(q *Question) { q.Growth = growthOf(t, "1%", "30d") })
	schedule, err := a.Schedule(t.Context(), Periods{})
	if err != nil {
		t.Fatal(err)
	}
	// The raise lets the queue use two of the four nodes, which is enough. Without the raise its two jobs would take eight nodes.
	if got := file.Or(schedule.Rows[0].Nodes, 0); !f.raisesFirst() || got != 4 || schedule.Changes == "" {
		t.Errorf("the month is %+v with %d nodes after the changes %q, want 4 nodes after a raise", schedule.Rows[0], got, schedule.Changes)
	}
}

func TestAScheduleStartsFromTheLastWeeksEvenWithoutAClearRise(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	rows := quarterOf(func(day int) int { return 3 + day/76 })
	for through, wantPeriod := range map[string]bool{"": false, "30d": true} {
		r := sizeQuarter(t, rows, "mean<=10m", growthOf(t, "1%", through))
		if r.Trend.IsRising() || (r.Period != nil) != wantPeriod {
			t.Errorf("through %q: trend = %+v, period = %+v; want no rise, and the last weeks: %v", through, r.Trend, r.Period, wantPeriod)
		}
	}
}

func TestAnAddedTeamMeetsTheRisenDemand(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	rising := quarterOf(func(day int) int { return 3 + 2*(day/56) })
	const team = "[{id: new, tenant: robots, gpus: 16, duration: 20h, "
	for name, c := range map[string]struct {
		jobs  string
		want  answer.AddedInPeriod
		toBuy int
	}{
		"it arrives early":  {"count: 28, submit: 1d, submitEvery: 1d}]", answer.AddedInPeriod{Jobs: 28, Moved: 28}, 3},
		"it spans the log":  {"count: 84, submitEvery: 1d}]", answer.AddedInPeriod{Jobs: 84}, 3},
		"jobs have one day": {"count: 2, submit: 36h}]", answer.AddedInPeriod{Jobs: 2, Lacking: 2}, 1},
	} {
		_, periods, err := record.HardPeriods(quarterWith(t, rising, "workload.jobs", team+c.jobs), false)
		if err != nil || len(periods) != 1 {
			t.Fatalf("%s: periods = %v with the error %v, want the last weeks", name, periods, err)
		}
		if c.want.From = "55d"; periods[0].Added != c.want {
			t.Errorf("%s: added jobs = %+v, want %+v", name, periods[0].Added, c.want)
		}
		r := sizeQuarter(t, rising, "mean<=45m", Growth{}, "workload.jobs", team+c.jobs)
		if got := file.Or(r.Ruling.NodesToBuy, -1); got != c.toBuy {
			t.Errorf("%s: %d nodes to buy, want %d", name, got, c.toBuy)
		}
	}
}

func TestAddedJobsDoNotGrow(t *testing.T) {
	e := quarterWith(t, quarterOf(steadily), "workload.jobs", "[{id: new, tenant: robots, gpus: 8, duration: 1h, submit: 1d}]")
	for rates, isValid := range map[string]bool{"robots=30%": false, "a=30%": true} {
		if err := growthOf(t, rates, "").Check(e); (err == nil) != isValid {
			t.Errorf("%s: error = %v, want none: %v", rates, err, isValid)
		}
	}
}

// The log never waited on four nodes, but a service now holds most of one.
func TestAServiceThatBeganDuringTheLogNeedsItsNode(t *testing.T) {
	for lastNode, toBuy := range map[string]int{"gpus: 1, hasServices: true": 1, "gpus: 8, hasServices: true": 0} {
		dir := t.TempDir()
		log := "submit_hours,recorded_wait_seconds,duration_hours,gpus\n"
		for day := range 14 {
			log += strings.Repeat(fmt.Sprintf("%d,1,4,8\n", 24*day), 4)
		}
		if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o644); err != nil {
			t.Fatal(err)
		}
		site := parse(t, "cluster: {imported: true, nodes: [{name: a, gpus: 8}, {name: b, gpus: 8}, {name: c, gpus: 8}, {name: d, "+lastNode+"}]}\n"+
			"workload: {trace: {file: jobs.csv}}\npolicies: [backfill]")
		targets, err := ParseTargets([]string{"mean<=10m"})
		if err != nil {
			t.Fatal(err)
		}
		a, err := FindForAllPeriods(t.Context(), &study.Evaluator{Base: site, Dir: dir}, func(e *study.Evaluator) (*Question, error) {
			q, err := Ask(nil, e, targets)
			if err == nil {
				q.OwnRange = true
			}
			return q, err
		})
		if err != nil {
			t.Fatal(err)
		}
		if got := file.Or(a.Answer().Result().Ruling.NodesToBuy, -1); got != toBuy {
			t.Errorf("%s: %d nodes to buy, want %d", lastNode, got, toBuy)
		}
	}
}
