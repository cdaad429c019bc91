package cli

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/plan"
)

const withManifests = " jobs.csv --nodes 3x4x8 --manifests a.yaml "

func TestARunWithManifestsHasTheFiguresBeforeAChange(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	kueue := inFolderWithMonth(t)
	write(t, "a.yaml", kueue)
	write(t, "b.yaml", inOneCohort(kueue))

	o := gateReport(t, reviewLine).Review.Outcome
	before := gatedFigures{*o.JobDelay.Before, *o.WorkDelay.Before, *o.Held.Before, *o.Free.Before, *o.Slowdown.Before, *o.Requeues.Before}
	expectOneAnswer(t, way[gatedFigures]{"check", before}, way[gatedFigures]{"run", figuresOfRun(t, words(withManifests)...)})
}

func TestAPlanAndASweepWithManifestsAgree(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	write(t, "a.yaml", inFolderWithMonth(t))
	const question = withManifests + "--target p95<=6h"
	planned := answerOf[plan.Plan](t, "plan"+question+" --forbid "+strings.Join(levers.Names(), ",")).Sizes
	on16 := lists.Find(planned, func(o *plan.Option) bool { return o.Nodes == 16 })
	if on16 == nil {
		t.Fatalf("the sizes of the plan are %+v, want one of 16 nodes", planned)
	}

	swept := verdictOfSweep(t, question+" --vary nodes=12,16 --steps=false").Values[1]
	expectOneAnswer(t, way[audit.Range]{"plan", on16.Wait}, way[audit.Range]{"sweep", *swept.RealP95WaitSeconds})
}

func TestQueueAndSchedulerGoWithManifests(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	volcano := textOf(t, "../../../docs/examples/gang.yaml")
	write(t, "a.yaml", inFolderWithMonth(t)+"---\n"+volcano)
	write(t, "jobs.csv", logOfQueues(1, "team-a", "vision"))

	for flags, want := range map[string]string{"--queue team-a=llm": "gang", "--scheduler volcano": "volcano"} {
		out, _ := gangplan(t, exitOK, words("run"+withManifests+"-o json "+flags)...)
		var result struct{ Runs []*metrics.Run }
		if err := json.Unmarshal([]byte(out), &result); err != nil {
			t.Fatal(err)
		}
		finished, _ := result.Runs[0].Metrics.Get("jobs.finished")
		if result.Runs[0].Policy != want || finished != 60 {
			t.Errorf("with %s, %v jobs finish under %s, want 60 under %s", flags, finished, result.Runs[0].Policy, want)
		}
	}
	expectCommand(t, "run"+withManifests+"-o brief --queue team-a=llm", exitOK, "--queue team-a=llm")
}

// The nodes of a shape have made-up labels, which say nothing on those of the cluster.
func TestAdviceWithManifestsRestsOnNoMadeUpLabel(t *testing.T) {
	write(t, "a.yaml", inFolderWithMonth(t))
	others := slices.DeleteFunc(levers.Names(), func(name string) bool { return name == "topology" })
	out := mustPass(t, "advise"+withManifests+"-o json --forbid "+strings.Join(others, ","))
	for _, label := range []string{"kubernetes.io/os", "gangplan.io/rack"} {
		if strings.Contains(out, label) {
			t.Errorf("the advice names the label %s:\n%s", label, out)
		}
	}
}

func TestMisplacedManifestsNameTheFlag(t *testing.T) {
	write(t, "a.yaml", inFolderWithMonth(t))
	for _, line := range []string{
		"run jobs.csv a.yaml --nodes 3x4x8",
		"run a.yaml --trace jobs.csv --nodes 3x4x8",
		"run jobs.csv -f a.yaml --nodes 3x4x8",
		"run jobs.csv --quotas a.yaml --nodes 3x4x8",
		"run jobs.csv --set manifests=a.yaml --nodes 3x4x8",
		"cluster import a.yaml",
		"run jobs.csv --nodes 3x4x8 --queue a=llm",
		"run" + withManifests + "--quotas llm=8",
	} {
		if _, stderr := gangplan(t, 2, words(line)...); !strings.Contains(stderr, "--manifests") {
			t.Errorf("%s: the error lacks the flag: %s", line, stderr)
		}
	}

	write(t, "other.yaml", "{apiVersion: v1, kind: Service, metadata: {name: a}}")
	if _, stderr := gangplan(t, 2, words("run jobs.csv --quotas other.yaml --nodes 3x4x8")...); strings.Contains(stderr, "--manifests") {
		t.Errorf("objects of no scheduler get the hint: %s", stderr)
	}
}
