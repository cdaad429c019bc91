package plan

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/study/audit"
)

func TestAPurchaseOffersTheNodesThatMayDoAsAFirstStage(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	dir, _ := madeUpSite(t, 1, 1.5, 3*3600)

	p := planSite(t, dir, "prices: {nodeHour: {default: 20}}", 0, "p95<=4h")
	first := p.FirstStage
	if first == nil || first.Nodes != siteNodes+4 || first.Cost.Amount != p.Purchase.Cost.Amount*4/6 || *p.Nodes.ToBuy != 6 || first.Wait.Expected > p.Bound || first.Wait.High <= p.Bound {
		t.Fatalf("the first stage is %+v: %s", first, p.Decision)
	}
	if !strings.HasPrefix(p.Decision, "Buy at least 6 nodes") || !strings.Contains(briefOf(t, p), p.labelOfSize(first.Nodes)+" 10 ") {
		t.Error(p.Decision)
	}

	// Three of these five nodes are not expected to do.
	if p := planSite(t, dir, "", 0, "p95<=5h"); p.FirstStage != nil || *p.Nodes.ToBuy != 5 {
		t.Error(p.Decision)
	}
}

func TestAPurchaseWithoutThePendingJobsIsALeastOne(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	dir, _ := madeUpSite(t, 1, 1.5, 3*3600)
	path := filepath.Join(dir, "jobs.csv")
	started, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	log := "state," + strings.ReplaceAll(strings.TrimSpace(string(started)), "\n", "\nCOMPLETED,") + "\n"
	for i := range 30 {
		log += fmt.Sprintf("PENDING,%d,,8,\n", 680000+i)
	}
	if err := os.WriteFile(path, []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	p := planSite(t, dir, "", 0, "p95<=4h")
	if !strings.HasPrefix(p.Decision, "Buy at least 6 nodes") || !strings.Contains(strings.Join(p.Hazards, " "), "30 jobs were still pending") {
		t.Error(p.Decision, p.Hazards)
	}
}

func TestAWaitThatRisesAfterADipIsExplained(t *testing.T) {
	option := func(seconds float64) Option { return Option{Wait: audit.Range{Low: seconds, Expected: seconds}} }
	for last, want := range map[float64]bool{100: false, 5000: true} {
		if got := waitRisesWithNodes([]Option{option(9000), option(100), option(last)}); got != want {
			t.Errorf("with %v s on the largest size: %v", last, got)
		}
	}
}
