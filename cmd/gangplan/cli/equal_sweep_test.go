package cli

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

func verdictOfSweep(t *testing.T, question string) sweep.Verdict {
	t.Helper()
	type withFinding struct{ Finding sweep.Finding }
	out := filepath.Join(t.TempDir(), "sweep")
	return answerOf[withFinding](t, "sweep "+question+" --plots=false --out "+out).Finding.Axes[0]
}

// fourAtOnce has four jobs of one node each day, which wait for their queue's quota of two nodes.
func fourAtOnce(t *testing.T) string {
	log := "submit_hours,duration_hours,gpus,queue,recorded_wait_hours\n"
	for job := range 32 {
		log += fmt.Sprintf("%d,2,8,a,%d\n", 24*(job/4), 2*(job%4/2))
	}
	path := filepath.Join(t.TempDir(), "days.csv")
	write(t, path, log)
	return path + " --nodes 2x1x8 --quotas a=16 --policy backfill"
}

func askForSizeInEachSpelling(t *testing.T) {
	input := fourAtOnce(t)
	var ways []way[string]
	for _, axis := range []string{"nodes=2,4", "racks=2,4", "cluster.synthetic.racks=2,4", "nodes=2x1x8,4x1x8"} {
		v := verdictOfSweep(t, input+" --vary "+axis)
		if v.Role != sweep.SizeRole || v.Chosen != v.Values[1].Value || *v.Values[1].WorkDelaySeconds > 60 {
			t.Errorf("%s: verdict = %+v, want the larger size, on which no job waits", axis, v)
		}

		v.Axis, v.Chosen = "", ""
		for i := range v.Values {
			v.Values[i].Value = ""
		}
		rest, err := json.MarshalIndent(v, "", " ")
		if err != nil {
			t.Fatal(err)
		}
		ways = append(ways, way[string]{axis, string(rest)})
	}
	expectOneAnswer(t, ways...)
}

// Of several queues, a plan may raise the quota of some alone, and then its sizes are other clusters than those of a sweep.
func askSweepAndPlan(t *testing.T) {
	for name, input := range map[string]func(*testing.T) string{"one queue": fourAtOnce, "a month of ThetaGPU": monthOfThetaGPU} {
		t.Run(name, func(t *testing.T) {
			question := input(t) + " --target p95<=1h"
			sizes := answerOf[plan.Plan](t, "plan "+question+" --forbid "+strings.Join(levers.Names(), ",")).Sizes
			nodes := lists.Map(sizes, func(o plan.Option) string { return strconv.Itoa(o.Nodes) })
			values := verdictOfSweep(t, question+" --vary nodes="+strings.Join(nodes, ",")).Values

			expectOneAnswer(t,
				way[[]audit.Range]{"plan", lists.Map(sizes, func(o plan.Option) audit.Range { return o.Wait })},
				way[[]audit.Range]{"sweep", lists.Map(values, func(v sweep.ValueResult) audit.Range { return *v.RealP95WaitSeconds })})
		})
	}
}

// The queues of this log wait at their peaks, which are taken for their quotas.
func TestASweepWithATargetKeepsInferredQuotas(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const question = "../../../docs/guides/month.csv --nodes 12x8 --policy kueue --replays 1 --vary nodes=12,20 --target p95<=30m"
	if v := verdictOfSweep(t, question); v.Chosen != "20" {
		t.Errorf("chosen = %q, want 20, on which the quotas have grown with the nodes", v.Chosen)
	}
}
