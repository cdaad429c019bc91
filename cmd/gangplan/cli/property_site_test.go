package cli

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"

	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/site"
	"github.com/gangplan/gangplan/sim"
)

// The site follows from the log and from what the user has stated. The command, the format and the policies have no part in it.
func TestEveryWayToAskHasTheSameSite(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const larger = drawnNodes + 2 // the size that advise and plan try by themselves
	vary := fmt.Sprint("--vary nodes=", larger)
	questions := map[string]string{"run": vary, "sweep": vary, "size": vary + " --target p95<=1h", "plan": "--target p95<=1h"}

	checkDrawnLogs(t, 5, 24, func(t *testing.T, r *rand.Rand, log drawnLog) {
		var facts []way[site.Facts]
		var clusters []way[sizedCluster]
		for _, a := range log.drawAskings(t, r, "run", "sweep", "advise", "size", "plan") {
			line := a.line(log, questions[a.command]+" --set replays=1")
			settled, cluster := observeSite(t, line, larger)
			facts = append(facts, way[site.Facts]{line, settled})

			choosesKinds := a.command == "plan" && log.HasTwoKinds
			switch {
			case cluster != nil && !choosesKinds:
				clusters = append(clusters, way[sizedCluster]{line, *cluster})
			case strings.Contains(line, vary):
				t.Errorf("%s has no run on %d nodes", line, larger)
			}
		}

		if facts[0].answer != facts[1].answer {
			t.Errorf("the facts differ:\n%+v\n%+v", facts[0], facts[1])
		}
		if len(clusters) > 1 {
			expectOneAnswer(t, clusters...)
		}

		found := facts[0].answer.Shown
		if got, want := found.Quotas == "a=12,b=8", log.HasWaits && log.HasQuotas; got != want {
			t.Errorf("quotas = %+v, want them found: %t", found.Quotas, want)
		}
		if got, want := found.Pools != "", log.IsSacct && log.HasTwoKinds; got != want {
			t.Errorf("pools = %+v, want them found: %t", found.Pools, want)
		}
	})
}

// A sizedCluster is what must be equal at one size.
type sizedCluster struct {
	NodesByModel map[string]int
	Domains      int
	RackRatio    float64
}

func sizedClusterOf(c *sim.Config) *sizedCluster {
	sized := &sizedCluster{NodesByModel: map[string]int{}, Domains: len(c.Cluster.Domains)}
	for i := range c.Cluster.Nodes {
		sized.NodesByModel[c.Cluster.Nodes[i].GPUModel]++
	}
	if rack := c.Cluster.HostLevel() - 1; rack >= 0 && c.Fabric != nil {
		sized.RackRatio = c.Fabric.Level(rack).Oversubscription
	}
	return sized
}

// observeSite runs a command, and returns its facts and the cluster of its first run on some nodes, or nil.
func observeSite(t *testing.T, line string, nodes int) (facts site.Facts, cluster *sizedCluster) {
	t.Helper()
	var first sync.Once
	ctx := study.Sharing(t.Context(), func(run study.Finished) {
		if run.Result != nil && len(run.Result.Config.Cluster.Nodes) == nodes {
			first.Do(func() { cluster = sizedClusterOf(run.Result.Config) })
		}
	})
	ctx = context.WithValue(ctx, siteObserver{}, func(s *site.Site) { facts = s.Facts })

	var errs strings.Builder
	if code := execute(ctx, strings.Fields(line), strings.NewReader(""), io.Discard, &errs); code > exitFailed {
		t.Fatalf("gangplan %s: exit code %d: %s", line, code, &errs)
	}
	return facts, cluster
}
