package cli

import (
	"io"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/backtest"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/testdata"
)

func pageOf(t *testing.T, folders ...string) string {
	t.Helper()
	var out, errs strings.Builder
	if code := execute(t.Context(), append([]string{"report", "-o", "-"}, folders...), nil, &out, &errs); code != 0 {
		t.Fatalf("report %v: exit code %d: %s", folders, code, &errs)
	}
	return out.String()
}

func TestPlanEqualsItsSteps(t *testing.T) {
	fulltest.Only(t, "it makes several whole searches")
	t.Chdir(t.TempDir())
	const target = " --target p95<=1h"
	p := answerOf[plan.Plan](t, "demo plan --price 2 --forbid topology --out p"+target)
	if p.Kind != answer.ChangeAndBuy || !p.QuotasGrow || *p.Today.Met {
		t.Fatalf("%s: %s", p.Kind, p.Decision)
	}
	if want := float64(*p.Nodes.ToBuy * 8 * 2 * 30 * 24); p.Cost.Amount != want {
		t.Errorf("%d nodes cost %v, want %v", *p.Nodes.ToBuy, p.Cost.Amount, want)
	}

	if r := answerOf[backtest.Report](t, "backtest -f p/today/scenario.yaml"); r.Match != *p.Match {
		t.Errorf("backtest gives a %s match, and the plan a %s one", r.Match, *p.Match)
	}
	if a := answerOf[advise.Answer](t, strings.Replace(stepOf(&p, "advice"), "today/", "p/today/", 1)); !reflect.DeepEqual(a.Changes, p.Changes) {
		t.Errorf("advise gives %+v, and the plan %+v", a.Changes, p.Changes)
	}
	for _, step := range []struct {
		folder string
		fewest int
		sizing *plan.Sizing
	}{{"today", *p.Nodes.AsIs, p.AsIs}, {"advice", *p.Nodes.WithChanges, p.WithChanges}} {
		f := sizeOf(t, "-f p/"+step.folder+"/scenario.yaml"+target)
		corrected, _ := strconv.Atoi(f.Corrected.Answer[0])
		if step.fewest != corrected {
			t.Errorf("%s: size gives %d, and the plan %d", step.folder, corrected, step.fewest)
		}
		expectWaitsOfSize(t, step.sizing, f.Curve, p.Metric)
	}

	written, err := os.ReadFile("p/plan.html")
	if err != nil || !strings.HasPrefix(string(written), pageOf(t, "p")) {
		t.Errorf("report does not repeat plan.html: %v", err)
	}
	wantHeadline(t, []string{pageOf(t, "p/today", "p/advice", "p/size-as-is", "p/size-with-changes")}, "Good match", "p/size-as-is")
	wantHeadline(t, []string{pageOf(t, "p/advice")}, "let the queues borrow")
	wantHeadline(t, []string{pageOf(t, "p/size-with-changes")}, "With the recommended changes, ")

	// A later plan without changes leaves nothing of the earlier one's.
	p = answerOf[plan.Plan](t, "demo plan --forbid topology,borrowing,packing,strategy,timeout,longer-timeout --out p --target p95<=1d")
	if p.Kind != answer.Keep || !strings.HasPrefix(p.Decision, "Change nothing and buy nothing.") || !isAbsent(filepath.Join("p/size-with-changes", size.File)) {
		t.Errorf("%s: %s", p.Kind, p.Decision)
	}
}

// stepOf returns the arguments with which a step of a plan is repeated in the plan's folder.
func stepOf(p *plan.Plan, folder string) string {
	at := slices.IndexFunc(p.Steps, func(s plan.Step) bool { return s.Folder == folder })
	return strings.ReplaceAll(strings.TrimPrefix(p.Steps[at].Command, "gangplan "), "'", "")
}

// advise proposes borrowing and then topology, which cannot be undone. Borrowing alone meets the demo's target.
func TestAPlanMakesOnlyTheChangesThatItsTargetNeeds(t *testing.T) {
	fulltest.Only(t, "it makes several whole searches")
	t.Chdir(t.TempDir())
	p := answerOf[plan.Plan](t, "demo plan --out .")
	if !strings.HasPrefix(p.Decision, "Let the queues borrow, and buy no nodes.") || len(p.Hazards) > 0 {
		t.Fatalf("%s %v", p.Decision, p.Hazards)
	}
	script, err := os.ReadFile("advice/kueue-patches.sh")
	if err != nil || strings.Contains(string(script), "topology") || !isAbsent("advice/kube-scheduler.yaml") {
		t.Errorf("the patches are not those of the decision: %v\n%s", err, script)
	}
	if a := answerOf[advise.Answer](t, stepOf(&p, "advice")); !reflect.DeepEqual(a.Changes, p.Changes) {
		t.Errorf("advise gives %+v, and the plan %+v", a.Changes, p.Changes)
	}
	expectWaitsOfSize(t, p.WithChanges, answerOf[size.Answer](t, stepOf(&p, "size-with-changes")).Policies[0].Curve, p.Metric)
}

// expectWaitsOfSize compares the sizes that both commands have tried. Each replays those that it shows, so only some have two means.
func expectWaitsOfSize(t *testing.T, sizing *plan.Sizing, curve []size.Point, metric string) {
	t.Helper()
	for _, point := range curve {
		planned := sizing.At(point.Nodes())
		if planned == nil {
			continue
		}
		if want, _ := point.Expected(metric); planned.Replays == point.Shown().Replays && *planned.Wait != want {
			t.Errorf("the mean wait on %d nodes = %v, want that of size, %v", planned.Nodes, *planned.Wait, want)
		}
	}
}

func TestSizeAndPlanAgreeOnThePurchase(t *testing.T) {
	if testing.Short() {
		t.Skip("runs several whole commands")
	}
	const flags = "../../../docs/guides/month.csv --nodes 3x4x8 --policy backfill --quotas llm=48,speech=16,vision=32 --target p95<=8h"
	p, f := answerOf[plan.Plan](t, "plan "+flags+" --forbid "+strings.Join(levers.Names(), ",")), sizeOf(t, flags)
	if p.Kind != answer.Buy || !reflect.DeepEqual(p.Choice, f.Choice) || strconv.Itoa(*p.Nodes.WithHeadroom) != f.Recommended[0] {
		t.Errorf("%s size gives %+v, and recommends %v", p.Decision, f.Choice, f.Recommended)
	}
}

// The pool hides the waits for quota, so only a search without it finds borrowing.
func TestAPlanDoesNotRentWhatAChangeWouldSpare(t *testing.T) {
	fulltest.Only(t, "it makes several whole searches")
	const pool = `rented=[{"name":"cloud","max":32,"gpus":8,"nodeHour":60}]`
	p := answerOf[plan.Plan](t, "plan ../../../docs/guides/month.csv --nodes 3x4x8 --policy gang --quotas llm=48,speech=16,vision=32 "+
		"--forbid topology,packing --target p95<=6h --price 1.5 --set "+pool)
	if p.Kind != answer.MakeChanges || p.Mix != nil || !slices.Equal(advise.NamesOf(p.Changes), []string{"borrowing"}) {
		t.Error(p.Decision, p.Reasons)
	}
}

func TestAPlanThatFailsLeavesTheInputAsItWas(t *testing.T) {
	t.Chdir(t.TempDir())
	if code := execute(t.Context(), strings.Fields("demo plan --forbid nothing --out a/p"), nil, io.Discard, io.Discard); code != 2 || !isAbsent("a") {
		t.Errorf("exit code %d, and the folder is absent: %v", code, isAbsent("a"))
	}
}

func TestAPlanNamesAShortLog(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	log := "submit_seconds,duration_seconds,gpus\n"
	for i := range 600 {
		log += strconv.Itoa(60*i) + ",400,8\n"
	}
	write(t, "log.csv", log)
	const command = "plan log.csv --nodes 10x8 --target "
	if p := answerOf[plan.Plan](t, command+"p95<=30m"); !strings.Contains(strings.Join(p.Hazards, " "), "This plan rests on a log of only 10h.") {
		t.Error(p.Decision)
	}
	if p := answerOf[plan.Plan](t, command+"p95<=6h"); p.Obstacle != size.TooShort {
		t.Error(p.Decision)
	}
}

// The record of late-jobs has chosen an empty start, and the log names partitions. That of holds had 16 nodes.
func TestThePlanHeadlineHasOnlyOpenDoubts(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inRecordedLogs(t)
	_, headline := briefOf(t, "plan late-jobs.csv.gz --nodes 4x8 --target p95<=6h")
	if strings.Contains(headline, "starts empty") || strings.Contains(headline, "on an empty cluster. If") || !strings.Contains(headline, "blue=16 and red=16") {
		t.Error(headline)
	}
	_, headline = briefOf(t, "plan holds.csv.gz --nodes 12x8")
	if strings.Count(headline, "comes from a larger cluster") != 1 {
		t.Error(headline)
	}
}

func TestCorrectedWaitsAreSaidToHoldForOneMonth(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inRecordedLogs(t)
	for _, command := range []string{"plan", "size --policy backfill"} {
		brief, _ := briefOf(t, command+" reacting.csv.gz --nodes 8x8 --target p95<=2h")
		if !strings.Contains(brief, "a busier month") && !strings.Contains(brief, "a future month") {
			t.Error(brief)
		}
	}
}

func TestPlanCannotTell(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inRecordedLogs(t)
	for flags, want := range map[string]size.Obstacle{
		"late-jobs.csv.gz --nodes 400x8":                                               size.DoubtfulLoad,
		"late-jobs.csv.gz --nodes 4x8 --set workload.trace.window.to=6h --accept-load": size.TooShort,
	} {
		p := answerOf[plan.Plan](t, "plan "+flags)
		if p.Obstacle != want || p.Nodes.ToBuy != nil || !strings.HasPrefix(p.Decision, "This log cannot tell") {
			t.Errorf("%s: %s, want %s: %s", flags, p.Obstacle, want, p.Decision)
		}
	}

	// The log is that of 8 nodes, on which the p95 wait was 3.4h and the target takes 18. With its load accepted on 6,
	// those waits must not pass for today's, and shrink from there.
	p := answerOf[plan.Plan](t, "plan reacting.csv.gz --nodes 6x8 --accept-load")
	if p.Kind != answer.Buy || p.After.Nodes != 18 || !strings.Contains(p.Decision, "instead of 5.5h") {
		t.Errorf("%s: %s %q", p.Kind, p.Decision, p.Reasons)
	}
}

func TestAPlanWithOptionsIsStoredWhole(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inRecordedLogs(t)
	for target, want := range map[string]answer.Kind{"": answer.Options, " --target p95<=1h": answer.OutOfReach} {
		dir := t.TempDir()
		p := answerOf[plan.Plan](t, "plan late-jobs.csv.gz --nodes 4x8 --infer=false --price 2 --out "+dir+target)
		if p.Kind != want || p.Nodes.ToBuy != nil || len(p.Options) != 2 || p.Options[1].Cost.Amount != 2*8*2*720 {
			t.Errorf("%s, want %s: %+v", p.Kind, want, p.Options)
		}
		wantHeadline(t, []string{pageOf(t, dir)}, "Why jobs waited", "cost a month")
	}
}

func TestDemoPlansTheMonthOfTheManual(t *testing.T) {
	embedded, _ := testdata.Demos.ReadFile("demos/" + demoLog)
	manual, err := os.ReadFile("../../../docs/guides/" + demoLog)
	if err != nil || string(embedded) != string(manual) {
		t.Errorf("the two copies of %s differ: %v", demoLog, err)
	}
}

func publicTraces(tb testing.TB) string {
	shared := os.Getenv("GANGPLAN_SHARED")
	if shared == "" || testing.Short() {
		tb.Skip("the public logs need GANGPLAN_SHARED, and a run without -short")
	}
	return filepath.Join(shared, "traces")
}

func TestPlansOfPublicLogs(t *testing.T) {
	t.Chdir(filepath.Join(fulltest.Shared(t), "traces"))
	venus := answerOf[plan.Plan](t, "plan -f helios-venus/scenario.yaml")
	if venus.Kind != answer.MakeChanges || venus.ChangeName() != "borrowing" || *venus.Nodes.AsIs <= venus.Nodes.Today {
		t.Errorf("Venus: %s %v", venus.Decision, venus.Reasons)
	}
	theta := answerOf[plan.Plan](t, "plan thetagpu/jobs.csv.gz --nodes 24x1")
	wantHeadline(t, theta.Reasons, "Poor match", "of the real waiting was")
	openb := answerOf[plan.Plan](t, "plan openb-v2023/openb_pod_list_default.csv --nodes openb-v2023/openb_node_list_gpu_node.csv")
	if theta.Kind != answer.Options || openb.Kind != answer.CannotTell || theta.Nodes.AsIs != nil || openb.Nodes.AsIs != nil {
		t.Errorf("ThetaGPU: %s OpenB: %s", theta.Decision, openb.Decision)
	}
}

// BenchmarkPlanVenus runs Helios Venus and plans it, on one processor. It fails if the plan takes more than 80 runs.
func BenchmarkPlanVenus(b *testing.B) {
	path := filepath.Join(publicTraces(b), "helios-venus/scenario.yaml")
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	best := map[string]time.Duration{"run": time.Hour, "plan": time.Hour}
	for b.Loop() {
		for _, command := range []string{"run", "run", "plan", "run"} {
			start := time.Now()
			var stderr strings.Builder
			if code := execute(b.Context(), []string{command, "-f", path}, nil, io.Discard, &stderr); code != 0 {
				b.Fatalf("%s exits with %d: %s", command, code, &stderr)
			}
			best[command] = min(best[command], time.Since(start))
		}
	}
	ratio := float64(best["plan"]) / float64(best["run"])
	b.ReportMetric(ratio, "ratio")
	if ratio > 80 {
		b.Errorf("the plan takes %v, and a run %v", best["plan"], best["run"])
	}
}

// The jobs keep 7.5 nodes busy. Seven more of today's kind cost 84 an hour, three of the offer 60, and one with two 52.
func TestAPlanWeighsAnOfferAgainstRenting(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	write(t, "site.yaml", `apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 1, gpus: 8, gpuModel: a100}}
workload: {jobs: [{id: j, count: 200, submitEvery: 1h, gpus: 8, duration: 450m}]}
policies: [backfill]
reference: {gpuModel: a100}
speeds: {a100: 1, h100: 3}
offers: [{name: new, gpus: 8, gpuModel: h100, nodeHour: 20}]
rented: [{name: cloud, max: 10, gpus: 8, gpuModel: a100, nodeHour: 35}]`)
	p := answerOf[plan.Plan](t, "plan -f site.yaml --price 1.5 --target p95<=2h")
	wantHeadline(t, []string{p.Decision}, "Buy 1 node of a100 and 2 nodes of new (h100)", "rent none")
}

func TestATargetOnOneQueueGetsCreditForAChange(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	p := answerOf[plan.Plan](t, "demo plan --forbid topology,packing --target queue.llm.wait.p95_seconds<=10h")
	if p.Kind != answer.MakeChanges || p.ChangeName() != "borrowing" {
		t.Error(p.Decision)
	}
}
