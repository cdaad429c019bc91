package cli

import (
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
)

// A sizeAsIs is the answer for today's settings. Its sizes are 0 if there are none.
type sizeAsIs struct {
	Policy              string
	Obstacle            size.Obstacle
	Match, GradeOfCheck record.Match
	Nodes, WithHeadroom int
	LeadsWithCause      bool
}

// fourteenHours has three jobs of one node every 84 minutes, which two nodes run in two turns.
func fourteenHours(t *testing.T) string {
	log := "submit_minutes,duration_minutes,gpus,recorded_wait_minutes\n"
	for job := range 33 {
		log += fmt.Sprintf("%d,40,8,%d\n", 84*(job/3), 40*(job%3/2))
	}
	path := filepath.Join(t.TempDir(), "hours.csv")
	write(t, path, log)
	return path + " --nodes 2x8 --policy backfill"
}

func askSizeAndPlan(t *testing.T) {
	withQuotas := func(t *testing.T) string { return sampleLog(t) + " --quotas llm=48,speech=16,vision=32" }
	withoutScheduler := func(t *testing.T) string { return strings.TrimSuffix(monthOfThetaGPU(t), " --policy backfill") }
	asScenario := func(t *testing.T) string {
		log, _, _ := strings.Cut(sampleLog(t), " ")
		path := filepath.Join(t.TempDir(), "site.yaml")
		write(t, path, fmt.Sprintf("apiVersion: gangplan/v1\nkind: Scenario\n"+
			"cluster: {synthetic: {hosts: 12, gpus: 8}}\nworkload: {trace: {file: %q}}\npolicies: [gang, backfill]\n", log))
		return "-f " + path + " --quotas llm=48,speech=16,vision=32"
	}
	for _, c := range []struct {
		name     string
		input    func(*testing.T) string
		target   string
		obstacle size.Obstacle
	}{
		{"the sample", withQuotas, "p95<=6h", ""},
		{"a month of ThetaGPU", monthOfThetaGPU, "p95<=2h", ""},
		{"the same without a scheduler", withoutScheduler, "p95<=2h", ""},
		{"the sample as a scenario with two policies", asScenario, "p95<=6h", ""},
		{"14 hours", fourteenHours, "p95<=30m", size.TooShort},
	} {
		t.Run(c.name, func(t *testing.T) {
			question := c.input(t) + " --target " + c.target
			ofSize := sizeAsIsOf(t, answerOf[size.Answer](t, "size "+question))
			ofPlan := planAsIs(answerOf[plan.Plan](t, "plan "+question+" --forbid "+strings.Join(levers.Names(), ",")))

			expectOneAnswer(t, way[sizeAsIs]{"size", ofSize}, way[sizeAsIs]{"plan", ofPlan})
			hasSize := ofSize.Nodes > 0
			if ofSize.Obstacle != c.obstacle || hasSize != (c.obstacle == "") || ofSize.Match != ofSize.GradeOfCheck {
				t.Errorf("answer = %+v, want one grade, and a size unless there is the obstacle %q", ofSize, c.obstacle)
			}
		})
	}
}

func sizeAsIsOf(t *testing.T, a size.Answer) sizeAsIs {
	t.Helper()
	today := lists.Find(a.Policies, func(f *size.PolicyResult) bool {
		return strings.Contains(a.Opening.Subject, ranking.SchedulerOf(f.Policy))
	})
	if today == nil {
		t.Fatalf("the first line names no scheduler: %s", a.Opening.Subject)
	}

	asIs := sizeAsIs{Policy: today.Policy, Obstacle: today.Obstacle, Match: today.Match, GradeOfCheck: record.Match(a.Check.Match)}
	asIs.LeadsWithCause = a.Check.LacksWaiting
	if today.Obstacle != "" || today.Purchase == nil {
		return asIs
	}
	nodes, err := strconv.Atoi(today.Corrected.Answer[0])
	if err != nil {
		t.Fatal(err)
	}
	asIs.Nodes = nodes
	asIs.WithHeadroom = today.Purchase.Today + today.Purchase.Difference
	return asIs
}

func planAsIs(p plan.Plan) sizeAsIs {
	return sizeAsIs{
		Policy:       p.Input.Policy,
		Obstacle:     p.Obstacle,
		Match:        *p.Match,
		GradeOfCheck: record.Match(p.Check.Match),
		Nodes:        file.Or(p.Nodes.AsIs, 0),
		WithHeadroom: file.Or(p.Nodes.WithHeadroom, 0),

		LeadsWithCause: p.Check.LacksWaiting,
	}
}
