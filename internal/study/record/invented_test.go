package record

import (
	"fmt"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/audit"
)

// A publicLog is one of the real logs under GANGPLAN_SHARED.
type publicLog struct {
	name        string
	hosts, gpus int
}

var (
	kth        = publicLog{"kth-sp2/jobs.swf.gz", 100, 1}
	publicLogs = []publicLog{kth, {"ctc-sp2/jobs.swf.gz", 338, 1}, {"theta/jobs.csv.gz", 549, 8}, {"thetagpu/jobs.csv.gz", 24, 1}}
)

func (l publicLog) under(t *testing.T, policy string) *scenario.Scenario {
	shared := fulltest.Shared(t)

	f, err := file.Parse(l.name, fmt.Appendf(nil, `apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: %d, gpus: %d}}
workload: {trace: {file: %q}}
policies: [%s]`, l.hosts, l.gpus, filepath.Join(shared, "traces", l.name), policy))
	if err != nil {
		t.Fatal(err)
	}
	s, _, err := (&study.Evaluator{Base: f}).Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// windowsOf cuts a log by submission into windows of four weeks. It leaves out the first, which lacks no earlier jobs.
func windowsOf(whole audit.Log) (windows []audit.Log) {
	const length = 28 * 24 * 3600
	for from := whole.Jobs[0].Submit + length; from+length <= whole.Jobs[len(whole.Jobs)-1].Submit; from += length {
		cut := whole
		cut.Jobs = lists.Filter(whole.Jobs, func(j audit.Job) bool { return from <= j.Submit && j.Submit < from+length })
		cut.Outages = audit.OutagesOf(cut.Jobs, cut.GPUs)
		cut.LacksEarlierJobs = true
		windows = append(windows, cut)
	}
	return windows
}

// Plain backfill has no outage, limit or dependency, so any cause in its schedule is invented.
func TestTheAuditRarelyInventsACause(t *testing.T) {
	var windows, invented int
	for _, l := range publicLogs {
		for _, policy := range []string{"backfill", "{name: backfill, fairShareWeight: 10000, fairShareBy: user}"} {
			s := l.under(t, policy)
			outcome, err := replay(t.Context(), s, false, 1)
			if err != nil {
				t.Fatal(err)
			}

			scheduled, _ := simulatedLog(s, outcome.Result, byTeam)
			for i, window := range windowsOf(scheduled) {
				windows++
				if a := audit.Of(window); len(a.Causes) > 0 {
					invented++
					t.Logf("window %d of %s under %s: %s", i, l.name, policy, a.Shares())
				}
			}
		}
	}

	t.Logf("%d of %d windows get a cause", invented, windows)
	if windows < 40 || 20*invented > windows {
		t.Error("want at most one in 20 of at least 40")
	}
}

// KTH kept long jobs for nights and weekends.
func TestOnlyKTHShowsADailyRule(t *testing.T) {
	for _, l := range publicLogs {
		recorded, _ := recordedLog(l.under(t, "backfill"), byTeam)
		for i, window := range windowsOf(recorded) {
			if a := audit.Of(window); (a.Cause(metrics.CauseDailyRule) != nil) != (l == kth) {
				t.Errorf("window %d of %s: %s", i, l.name, a.Shares())
			}
		}
	}
}
