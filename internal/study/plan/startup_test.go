package plan

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestAShortStartUpLeadsOnlyIfItDecidesTheTarget(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds\n"
	for i := range 100 {
		log += fmt.Sprintf("%d,3,16,%d\n", 4*i, 90+i%30)
	}
	dir := siteWithLog(t, log)

	for target, want := range map[string]bool{"p95<=1m": true, "p95<=30m": false} {
		p := planSite(t, dir, "", 0, target)
		if got := p.leadingCause().Is(metrics.CauseSlowStart); got != want {
			t.Errorf("%s: the start-up leads = %v in the decision %q, want %v", target, got, p.Decision, want)
		}
	}
}
