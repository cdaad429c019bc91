package compare

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

// withTenants has one queue, and a job for each tenant. That of the first has some delays in hours, and the others 100.
func withTenants(tenants int, hours ...float64) *Version {
	cfg := &sim.Config{Queues: []quota.Queue{{Name: "all"}}}
	for i := range tenants {
		cfg.Jobs = append(cfg.Jobs, workloads.Job{Tenant: fmt.Sprint("team", i)})
	}

	v := &Version{Configs: []*sim.Config{cfg}, Jobs: make([][][]Job, 1), Runs: []*metrics.Run{{Digest: fmt.Sprint(hours)}}}
	for _, h := range hours {
		jobs := slices.Repeat([]Job{{delay: 100 * 3600, started: true, finished: true}}, tenants)
		jobs[0].delay = h * 3600
		v.Jobs[0] = append(v.Jobs[0], jobs)
	}
	return v
}

// The delays deviate by an hour on each side, so the bar is 2.8 hours for 2 tenants and 4.1 for 24.
func TestTheBarForATenantRisesWithTheirNumber(t *testing.T) {
	for _, c := range []struct {
		tenants    int
		from, rise float64
		fails      bool
	}{{2, 2, 2.5, false}, {2, 2, 3.5, true}, {24, 2, 3.5, false}, {24, 2, 4.5, true}, {2, 20, 8, false}, {2, 20, -8, false}} {
		around := func(hours float64) *Version { return withTenants(c.tenants, hours-1, hours, hours+1) }
		o := Outcome(around(c.from), around(c.from+c.rise), Rules{})
		if slices.Contains(o.Harms, gate.TenantDelay) != c.fails || o.Tenants[0].Harmed != c.fails {
			t.Errorf("%+v: the harms are %v", c, o.Harms)
		}
	}
}

func TestATenantWithAQueueOfItsOwnIsJudgedOnce(t *testing.T) {
	before, after := versionOf([][3]float64{{1, 9, 9}}), versionOf([][3]float64{{3, 1, 1}})
	for i, tenant := range []string{"speech", "vision", "vision"} {
		before.Configs[0].Jobs[i].Tenant = tenant
	}

	o := Outcome(before, after, Rules{})
	if !slices.Equal(o.Harms, []gate.Harm{gate.QueueDelay}) || len(o.Tenants) != 1 || o.Tenants[0].Name != "vision" {
		t.Errorf("the harms are %v, and the tenants %+v", o.Harms, o.Tenants)
	}
}
