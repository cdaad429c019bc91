package verify

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/testdata"
)

func TestKubeScheduler(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	checkShipped(t, "kube-scheduler", 11)
}

func TestInstantTimingAndFirstTiesMissTheKubeScheduler(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	outcomes, err := recordedSuite(testdata.KubeScheduler, func(c *kubeSchedulerCase) (Outcome, error) {
		c.Scenario = strings.NewReplacer("preset: kubernetes", "preset: instant", "ties: random", "ties: first").Replace(c.Scenario)
		return c.check()
	})(Options{})
	agreeing := lists.Filter(outcomes, func(o Outcome) bool { return o.Verdict == Within })
	if err != nil || len(agreeing) != 4 {
		t.Errorf("%d cases agree, and docs/validation.md says 4: %v", len(agreeing), err)
	}
}
