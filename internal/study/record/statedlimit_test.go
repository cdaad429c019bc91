package record

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/topology"
)

func TestAStatedLimitOnAllJobsExplainsTheirWaiting(t *testing.T) {
	const (
		limited    = "queues: [{name: a, quota: {gpu: 4}, cohort: c, borrowingLimit: {gpu: 4}}, {name: idle, quota: {gpu: 300}, cohort: c}]"
		inCohort   = "queues: [{name: a, quota: {gpu: 4}, cohort: c}, {name: b, quota: {gpu: 4}, cohort: c}]"
		ampleQuota = "queues: [{name: a, quota: {gpu: 100}, cohort: c}, {name: b, quota: {gpu: 100}, cohort: c}]"
		ownLimit   = "queues: [{name: a, quota: {gpu: 8}, cohort: c, borrowingLimit: {gpu: 0}}, {name: b, quota: {gpu: 8}, cohort: c}]"
	)
	for name, c := range map[string]struct {
		log, more string
		want      statedLimit
		isAtLimit bool
	}{
		"a queue beside an idle one": {behindOneNode("a"), limited, statedLimit{"a", 8000}, true},
		"a cohort":                   {behindOneNode("a", "b"), inCohort, statedLimit{AllJobs, 8000}, true},
		"a limit far above the use":  {behindOneNode("a", "b"), ampleQuota, statedLimit{AllJobs, 200_000}, false},
		"a queue with a lower limit": {behindOneNode("a", "b"), ownLimit, statedLimit{}, false},
		"no limits":                  {behindOneNode("a"), "", statedLimit{}, false},
	} {
		s := onFortyNodes(t, c.log, c.more)
		if got := statedLimitOf(s, 320*topology.Milli); got != c.want {
			t.Errorf("%s: limit = %+v, want %+v", name, got, c.want)
		}

		a := Audit(s)
		if got := a.QuotaShare > 0.99; got != c.isAtLimit {
			t.Errorf("%s: share of the waiting at the quota = %v, want all: %t", name, a.QuotaShare, c.isAtLimit)
		}
		if c.isAtLimit && a.Cause(metrics.CauseFewerNodes) != nil {
			t.Errorf("%s: the audit looks for a limit that the site has stated", name)
		}
	}
}

func TestALimitOnAGPUTypeHoldsOnlyTheJobsThatNameIt(t *testing.T) {
	const site = "slurm: {accounts: [{name: lab, grpTRES: {gpuTypes: {h100: 8}}}, {name: kid, parent: lab}, {name: other}]}"
	for row, want := range map[string]statedLimit{
		"kid,h100":   {"account-lab", 8000},
		"kid,":       {},
		"other,h100": {},
	} {
		log := strings.Replace(behindOneNode(row), ",queue\n", ",tenant,gpu_model\n", 1)
		if got := statedLimitOf(onFortyNodes(t, log, site), 320*topology.Milli); got != want {
			t.Errorf("%s: limit = %+v, want %+v", row, got, want)
		}
	}
}
