package plan

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/record"
)

// planOnTwoNodes plans a log under backfill, with the paths and values that gangplan would fill in.
func planOnTwoNodes(t *testing.T, log, target string, guessed ...string) *Plan {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	f, err := file.Parse("test", []byte("{apiVersion: gangplan/v1, kind: Scenario, policies: [backfill], replays: 1, "+
		"cluster: {synthetic: {hosts: 2, gpus: 8}}, workload: {trace: {file: jobs.csv}}}"))
	if err == nil {
		f, err = record.With(f, guessed...)
	}
	if err != nil {
		t.Fatal(err)
	}
	p, err := Find(t.Context(), &Question{Evaluator: &study.Evaluator{Base: f, Dir: dir}, Policy: func(*scenario.Scenario) error { return nil },
		Targets: []string{target}, Forbid: levers.Names()})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func inHeadline(p *Plan) []notice.Code {
	return lists.Map(p.Answer().Holds().InHeadline(), func(t answer.Held) notice.Code { return t.Code })
}

// Each day some jobs take a node for three hours. The last job takes another node only if it also ran before the log.
func TestTheHeadlineSaysIfOnlyTheGuessedStartCallsForAPurchase(t *testing.T) {
	for _, c := range []struct {
		daily, lastHours int
		start            string
		want             metrics.HeldOutcome
		nodes            int // under the other start, or 0 if none was searched for
		isNamed          bool
	}{
		{2, 200, "warm", metrics.Needless, 2, true},
		{2, 200, "empty", metrics.Fails, 3, true},
		{3, 200, "warm", metrics.Needless, 3, false},
		{1, 200, "warm", metrics.StillHolds, 0, false},
	} {
		log := fmt.Sprintf("submit_hours,duration_hours,gpus\n470,%d,8\n", c.lastHours)
		for day := range 20 {
			log += strings.Repeat(fmt.Sprintf("%d,3,8\n", 24*day), c.daily)
		}
		p := planOnTwoNodes(t, log, "p95<=1m", "workload.start", c.start)
		got := p.Opening.Holds.Test(notice.OtherStart)
		isNamed := len(inHeadline(p)) > 0 && inHeadline(p)[0] == notice.OtherStart
		if got == nil || got.Outcome != c.want || file.Or(got.Nodes, 0) != c.nodes || isNamed != c.isNamed {
			t.Errorf("%+v: %s test = %+v, in the headline: %v", c, p.Decision, got, inHeadline(p))
		}
	}
}

// Each day has two jobs. On one day in five of four weeks, both come with a third, which waits for them.
func TestTheHeadlineSaysIfTheLastWeeksMissedTheTarget(t *testing.T) {
	const days = 16 * 7
	for _, c := range []struct {
		name        string
		firstBadDay int
		hasWaits    bool
		want        metrics.HeldOutcome
	}{
		{"recorded", days - 27, true, metrics.Fails},
		{"simulated", days - 27, false, metrics.Fails},
		{"an earlier month", 28, true, metrics.StillHolds},
	} {
		var log strings.Builder
		log.WriteString("submit_hours,duration_hours,gpus,recorded_wait_hours\n")
		wait := func(hours string) string { return map[bool]string{true: hours}[c.hasWaits] }
		for day := range days + 1 {
			fmt.Fprintf(&log, "%d,10,8,%s\n%[1]d,10,8,%[2]s\n", 24*day, wait("0"))
			if since := day - c.firstBadDay; since >= 0 && since < 26 && since%5 == 0 {
				fmt.Fprintf(&log, "%d,0.1,8,%s\n", 24*day+1, wait("9"))
			}
		}

		p := planOnTwoNodes(t, log.String(), "p95<=1h", "workload.start", "empty")
		got := p.Opening.Holds.Test(notice.LastWeeks)
		if p.Kind != answer.Keep || got == nil || got.Outcome != c.want || got.From == "" || (got.Replays == 0) != c.hasWaits {
			t.Errorf("%s: %s test = %+v, want %s", c.name, p.Decision, got, c.want)
		}
		if isNamed := notice.List(p.Findings).OfWeight(notice.MayReverse).Has(notice.LastWeeks); isNamed != (c.want == metrics.Fails) {
			t.Errorf("%s: the headline has %v", c.name, inHeadline(p))
		}

		since := planOnTwoNodes(t, log.String(), "p95<=100h", "workload.start", "empty", "workload.period.from", "7d")
		if got := since.Opening.Holds.Test(notice.LastWeeks); got != nil {
			t.Errorf("%s: with a period, test = %+v, want none", c.name, got)
		}
	}
}
