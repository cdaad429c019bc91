package verify

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/testdata"
)

func TestResourceQuota(t *testing.T) {
	checkShipped(t, "resource-quota", 8)
}

func TestEveryRecordingNeedsTheResourceQuota(t *testing.T) {
	outcomes, err := recordedSuite(testdata.ResourceQuota, func(c *resourceQuotaCase) (Outcome, error) {
		c.Scenario = strings.Replace(c.Scenario, "resourceQuotas: true", "resourceQuotas: false", 1)
		return c.check()
	})(Options{})
	if err != nil || len(outcomes) != 8 {
		t.Fatalf("%d cases, want 8: %v", len(outcomes), err)
	}

	for _, o := range outcomes {
		if o.Verdict != Outside {
			t.Errorf("%s without its quota: verdict = %q, want %q", o.ID, o.Verdict, Outside)
		}
	}
}
