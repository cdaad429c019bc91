package holds

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	_ "github.com/gangplan/gangplan/policies/all"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// site returns a log on two nodes, with further fields of a scenario.
func site(t *testing.T, log, fields string) *scenario.Scenario {
	t.Helper()
	f, err := file.Parse("test", []byte("{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, "+
		"workload: {trace: log, start: empty}, "+fields+"}"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.ResolveFS(f, fstest.MapFS{"log": {Data: []byte(log)}}, ".")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// pairOf replays the sides of a decision.
func pairOf(t *testing.T, decision metrics.TestedDecision, sides ...*scenario.Scenario) *Pair {
	t.Helper()
	p := &Pair{Decision: decision, Scenarios: sides}
	for _, s := range sides {
		outcomes, err := study.Run(t.Context(), s.Config, study.Choices(s), study.Options{})
		if err != nil {
			t.Fatal(err)
		}
		p.Rows = append(p.Rows, &ranking.Candidate{Name: s.Policies[0].Label, Runs: []*metrics.Run{outcomes[0].Measure()}})
	}
	return p
}

func check(t *testing.T, d Decision) *metrics.Holds {
	t.Helper()
	h, err := Check(t.Context(), d)
	if err != nil {
		t.Fatal(err)
	}
	return h
}

// daily repeats some rows every day. Each takes the hours from the start of the log to the start of its day.
func daily(days int, header string, rows ...func(hours float64) string) string {
	var log strings.Builder
	log.WriteString(header + "\n")
	for day := range days {
		for _, row := range rows {
			log.WriteString(row(float64(24*day)) + "\n")
		}
	}
	return log.String()
}

// at returns a row of a job that comes at some hour of each day.
func at(hour float64, rest string) func(float64) string {
	return func(day float64) string { return fmt.Sprintf("%g,%s", day+hour, rest) }
}

// A short job could pass the reservation of a large one. Backfill knows that only from a time limit, and Kueue reserves nothing.
func passingLog(recordedWait string) string {
	return daily(10, "submit_hours,duration_hours,gpus,recorded_wait_hours",
		at(0, "10,8,"+zeroIf(recordedWait)), at(0.1, "1,16,"+map[bool]string{true: "9.9"}[recordedWait != ""]), at(0.2, "9,8,"+recordedWait))
}

func zeroIf(recordedWait string) string { return map[bool]string{true: "0"}[recordedWait != ""] }

func TestALeadThatOnlyAssumedTimeLimitsGiveIsNeedless(t *testing.T) {
	log := passingLog("")
	h := check(t, pairOf(t, metrics.PolicyChosen, site(t, log, "policies: [gang], timing: instant"), site(t, log, "policies: [backfill]")))
	if got := h.Test(notice.NoTimeLimits); got == nil || got.Outcome != metrics.Needless {
		t.Errorf("test = %+v, want needless", got)
	}

	stated := check(t, pairOf(t, metrics.PolicyChosen, site(t, log, "policies: [gang]"), site(t, log, "policies: [{name: backfill, estimates: actual}]")))
	if got := stated.Test(notice.NoTimeLimits); got != nil {
		t.Errorf("with stated estimates, test = %+v, want none", got)
	}
}

func TestRecordedWaitsRuleATestOut(t *testing.T) {
	for recordedWait, isRuledOut := range map[string]bool{"10.8": true, "0": false} {
		log := passingLog(recordedWait)
		today := site(t, log, "policies: [backfill]")
		pair := pairOf(t, metrics.PolicyChosen, site(t, log, "policies: [gang], timing: instant"), today)
		pair.Logged = today
		if got := check(t, pair).Test(notice.NoTimeLimits); got == nil || (got.Outcome == metrics.RuledOut) != isRuledOut {
			t.Errorf("after recorded waits of %sh: test = %+v, want ruled out = %t", recordedWait, got, isRuledOut)
		}
	}
}

// An urgent job evicts one that has run for 20 hours. With checkpoints, that job loses almost nothing.
func TestAnEffectOfLostWorkIsTestedWithFreeCheckpoints(t *testing.T) {
	log := daily(1, "submit_hours,duration_hours,gpus,priority", at(0, "21,16,0"), at(20.5, "0.5,16,10"), at(50, "1,8,0"))
	on, off := site(t, log, "policies: [gang], preemption: true"), site(t, log, "policies: [gang], preemption: false")
	h := check(t, pairOf(t, metrics.EffectMeasured, on, off))
	got := h.Test(notice.LostFromStart)
	if got == nil || got.Outcome == metrics.StillHolds {
		t.Errorf("test = %+v, want one that changes the effect", got)
	}

	if tests := check(t, pairOf(t, metrics.EffectMeasured, off, off)).Tests; len(tests) > 0 {
		t.Errorf("without lost work, tests = %+v, want none", tests)
	}
}

func TestAPlainSimulationGetsNoTestButTheStart(t *testing.T) {
	pair := pairOf(t, metrics.DelaysReported, site(t, passingLog(""), "policies: [backfill]"))
	codes := func() []notice.Code {
		return lists.Map(check(t, pair).Tests, func(t metrics.Held) notice.Code { return t.Code })
	}
	if got := codes(); !slices.Equal(got, []notice.Code{notice.NoTimeLimits}) {
		t.Errorf("tests = %v, want the time limits", got)
	}
	pair.IsPlain = true
	if got := codes(); len(got) > 0 {
		t.Errorf("tests of a plain simulation = %v, want none", got)
	}
}

// Users who take turns submit a job as soon as their last one ends. The lengths differ, so a job that comes two weeks later meets another.
func TestCopiesOverstateOnlyWhereUsersTakeTurns(t *testing.T) {
	logOf := func(days int, idleHours float64) string {
		var log strings.Builder
		log.WriteString("submit_hours,duration_hours,gpus\n")
		for i, hours := 0, 0.0; hours < float64(24*days); i++ {
			length := 1 + float64(i*7%11)/2
			fmt.Fprintf(&log, "%g,%g,16\n", hours, length)
			hours += length + idleHours
		}
		return log.String()
	}
	for _, c := range []struct {
		name, log string
		want      bool
	}{
		{"turns", logOf(29, 0.01), true},
		{"a short log", logOf(18, 0.01), false},
		{"room for every job", daily(29, "submit_hours,duration_hours,gpus", at(0, "5,1"), at(7, "5,1")), false},
	} {
		today := site(t, c.log, "policies: [backfill]")
		grown, err := record.ScenarioWith(today, "scale.demand", "1.2")
		if err != nil {
			t.Fatal(err)
		}
		if got, err := CopiesOverstate(t.Context(), today, grown); err != nil || got != c.want {
			t.Errorf("%s: overstate = %t (%v), want %t", c.name, got, err, c.want)
		}
	}
}

func TestTheRemedyForCheckpointsKeepsTheRulesOfTheUser(t *testing.T) {
	log := daily(1, "submit_hours,duration_hours,gpus,priority", at(0, "21,16,0"), at(20.5, "0.5,16,10"), at(50, "1,8,0"))
	for rules, wantsFlag := range map[string]bool{
		"[]": true, "[{set: {maxDuration: 80h}}]": false, "[{generated: true, set: {maxDuration: 80h}}]": true,
	} {
		sides := lists.Map([]string{"true", "false"}, func(preempts string) *scenario.Scenario {
			s, err := record.ScenarioWith(site(t, log, "policies: [gang], preemption: "+preempts), "workload.rules", rules)
			if err != nil {
				t.Fatal(err)
			}
			return s
		})
		got := check(t, pairOf(t, metrics.EffectMeasured, sides...)).Test(notice.LostFromStart)
		if got == nil || strings.Contains(got.Remedy, "--set") != wantsFlag {
			t.Errorf("with the rules %s: test = %+v, want a remedy with --set: %t", rules, got, wantsFlag)
		}
	}
}

func TestAWaitIsTheMeanOfItsReplays(t *testing.T) {
	wait := func(seconds float64) metrics.Values { return metrics.Values{{Name: p95Wait, Number: seconds}} }
	for want, run := range map[float64]*metrics.Run{
		100: {Metrics: wait(100)},
		80:  {Metrics: wait(100), Replays: []metrics.Replay{{Metrics: wait(100)}, {Metrics: wait(60)}}},
	} {
		if got := *Measured(p95Wait, run).Seconds; got != want {
			t.Errorf("the wait of %d replays = %g, want %g", len(run.Replays), got, want)
		}
	}
}
