package site

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/importer/manifests"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
)

func volcano(t *testing.T) *Manifests {
	t.Helper()
	set, err := manifests.Read("../../../docs/examples/gang.yaml")
	if err != nil {
		t.Fatal(err)
	}
	return &Manifests{Set: set}
}

func TestManifestsOfVolcanoLeaveNothingToInfer(t *testing.T) {
	base := settle(t.Context(), t, packedLog, Options{Manifests: volcano(t)}).Base
	if inferred := base.Facts.Inferred(); base.Today != "volcano" || len(base.Policies) != 1 || inferred != (notice.Inferred{}) {
		t.Errorf("today = %q among %v with the inferred %+v, want only volcano, and nothing inferred", base.Today, base.Policies, inferred)
	}
}

func TestAChangeOfWhatManifestsGiveIsAWhatIf(t *testing.T) {
	settled := settle(t.Context(), t, packedLog, Options{Manifests: volcano(t)}, "waitForPodsReady={timeout: 10m}")
	if settled.Base.WaitForPodsReady == nil || settled.Today().WaitForPodsReady != nil {
		t.Errorf("waitForPodsReady = %v, and %v today; want it only in the what-if", settled.Base.WaitForPodsReady, settled.Today().WaitForPodsReady)
	}
}

func TestNoFlagReplacesTheSchedulerOfManifests(t *testing.T) {
	for policy, isRefused := range map[string]bool{"volcano": false, "kueue": true} {
		o := Options{Manifests: volcano(t), Policy: policy, Dir: ".", Stdin: strings.NewReader(packedLog), Changes: &quickstart.Changes{}}
		o.Changes.SetTrace([]string{"-"}, o.Dir)
		o.Changes.SetNodes("2x2x8", o.Dir)
		if _, err := Settle(t.Context(), o); (err != nil) != isRefused {
			t.Errorf("--policy %s: error = %v, want one = %v", policy, err, isRefused)
		}
	}
}
