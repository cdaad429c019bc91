package plan

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
)

// siteWithTiers writes a log of ten days. On each, six jobs of the low tier fill the nodes for four hours, and two of the high tier
// arrive an hour later.
func siteWithTiers(t *testing.T) (dir string) {
	log := "submit_hours,duration_hours,gpus,priority,recorded_wait_hours\n"
	for i := range 80 {
		if midnight := i / 8 * 24; i%8 < siteNodes {
			log += fmt.Sprintf("%d,4,8,0,0\n", midnight)
		} else {
			log += fmt.Sprintf("%d,1,8,10,3\n", midnight+1)
		}
	}
	dir = t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o644); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestAPlanForATierOffersPreemptionBesideItsPurchase(t *testing.T) {
	for _, policy := range []string{"backfill", "gang"} {
		p := planSite(t, siteWithTiers(t), "policies: ["+policy+"]", 0, "tier.10.p95<=10m")
		offer := p.Preemption
		if p.Kind != Buy || *p.Nodes.ToBuy != 2 || offer == nil {
			t.Fatalf("%s: decision = %q with the offer %+v, want 2 nodes and an offer", policy, p.Decision, offer)
		}

		const discarded = 10 * 2 * 8                                    // GPU-hours
		isNear := math.Abs(offer.Tiers.DiscardedGPUHours-discarded) < 3 // pods take seconds to start and to stop
		if offer.ToBuy != 0 || offer.Wait.High > 600 || !isNear || offer.TiersToday.Preemptions != 0 {
			t.Errorf("%s: offer = %+v with %+v, want no nodes for %d GPU-hours", policy, offer, offer.Tiers, discarded)
		}
		if !slices.Contains(p.brief(answer.Page).Also, offer.Sentence) {
			t.Errorf("%s: the page lacks the offer", policy)
		}
	}
}

func TestNoPreemptionIsOffered(t *testing.T) {
	for name, c := range map[string]struct{ more, target string }{
		"for all jobs":              {"", "p95<=10m"},
		"without a purchase":        {"", "tier.10.p95<=4h"},
		"against the user's choice": {"preemption: false", "tier.10.p95<=10m"},
	} {
		if p := planSite(t, siteWithTiers(t), c.more, 0, c.target); p.Preemption != nil {
			t.Errorf("%s: offer = %+v", name, p.Preemption)
		}
	}
}
