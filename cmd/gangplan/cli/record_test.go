package cli

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/backtest"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
)

// The logs of testdata/record are made up, each by the rule that its test states.

func inRecordedLogs(t *testing.T) {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/record")); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
}

// answerOf runs a command line that ends with 0 or 1, and decodes its JSON.
func answerOf[T any](t *testing.T, line string) (result T) {
	t.Helper()
	var out, errs strings.Builder
	if code := execute(t.Context(), strings.Fields(line+" -o json"), strings.NewReader(""), &out, &errs); code > exitFailed {
		t.Fatalf("gangplan %s: exit code %d: %s", line, code, &errs)
	}
	if err := json.Unmarshal([]byte(out.String()), &result); err != nil {
		t.Fatalf("gangplan %s: %v", line, err)
	}
	return result
}

func sizeOf(t *testing.T, flags string) size.PolicyResult {
	t.Helper()
	return answerOf[size.Answer](t, "size "+flags).Policies[0]
}

func wantHeadline(t *testing.T, headline []string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(strings.Join(headline, " "), part) {
			t.Errorf("the headline lacks %q:\n%s", part, strings.Join(headline, "\n"))
		}
	}
}

// quotasIn returns the inferred quotas of the scenario in a folder.
func quotasIn(t *testing.T, dir string) string {
	t.Helper()
	f, err := file.Load(filepath.Join(dir, "scenario.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	return f.Facts.Inferred().Quotas
}

// Two partitions have 16 GPUs each, and two jobs of nine days come in the last minutes.
func TestBacktestWritesWhatItScored(t *testing.T) {
	inRecordedLogs(t)
	first := answerOf[backtest.Report](t, "backtest --trace late-jobs.csv.gz --nodes 4x8 --out today")
	again := answerOf[backtest.Report](t, "backtest -f today/scenario.yaml")
	if first.Match != record.Good || first.Start != "empty" || quotasIn(t, "today") != "blue=16,red=16" || again.Error != first.Error {
		t.Errorf("%s match from the start %s with an error of %v, and then %v", first.Match, first.Start, first.Error, again.Error)
	}
	f := sizeOf(t, "-f today/scenario.yaml --target wait.p95_seconds<=6h")
	if f.Match != record.Good || !*f.Today.RecordedMet || !slices.Equal(f.Recommended, []string{"5"}) {
		t.Errorf("%s match, recommended %v", f.Match, f.Recommended)
	}
	wantHeadline(t, f.Sentences[:f.Headline], "Today's 4 nodes meet the target, as the p95 wait was", "that your quotas are blue=16, red=16", "20% headroom")

	a := answerOf[advise.Answer](t, "advise -f today/scenario.yaml --out advice")
	if len(a.Changes) == 0 || a.Changes[0].Name != "borrowing" || a.Limits != "" {
		t.Fatalf("%s limits: %v", a.Limits, a.Changes)
	}

	// The correction credits the advice, since its baseline is the cluster before it.
	f = sizeOf(t, "-f advice/scenario.yaml --target wait.p95_seconds<=6h --vary nodes=4..5")
	raw, _ := f.Curve[0].Metrics.Get("wait.p95_seconds")
	corrected, _ := f.Curve[0].Corrected.Get("wait.p95_seconds")
	if recorded := f.Record.Recorded["wait.p95_seconds"]; corrected > 0.9*recorded || math.Abs(corrected-raw) > 0.1*recorded {
		t.Errorf("recorded %v, with the advice %v, corrected %v", recorded, raw, corrected)
	}
	wantHeadline(t, f.Sentences[:1], "With the recommended changes, buy no nodes")
	expectCommand(t, "backtest -f advice/scenario.yaml", exitUsage, "recommended changes")

	// Without a backtest, size chooses the start itself.
	if f = sizeOf(t, "--trace late-jobs.csv.gz --nodes 4x8 --policy backfill --quotas blue=16,red=16 --target wait.p95_seconds<=6h --vary nodes=4..5"); !f.Today.Met {
		t.Errorf("today's nodes miss the target: %v", f.Today.Metrics)
	}
}

// One pool has 128 GPUs, of which each user may hold 16.
func TestLimitsOfUsersAreNoQuotas(t *testing.T) {
	inRecordedLogs(t)
	r := answerOf[backtest.Report](t, "backtest --trace user-limits.csv.gz --nodes 16x8 --out today")
	if quotasIn(t, "today") != "" || r.UserLimit != 16 || r.Match != record.Good {
		t.Errorf("%s match with %v, %v GPUs for each user", r.Match, r.Assumptions, r.UserLimit)
	}
	f := sizeOf(t, "-f today/scenario.yaml --target wait.p95_seconds<=1h --vary nodes=12,16")
	wantHeadline(t, f.Sentences[:f.Headline], "Raise the limit for each user from 16 to 48 GPUs, and buy no nodes.", "If the limit stays as it is, no tested size")
}

// A quarter of the jobs is held for 4 hours on 16 half-used nodes. With the holds, the p95 on 10 nodes is 4h45m.
func TestAnUnexplainedWaitIsAddedAndNotMultiplied(t *testing.T) {
	inRecordedLogs(t)
	answerOf[backtest.Report](t, "backtest --trace holds.csv.gz --nodes 16x8 --out today")
	f := sizeOf(t, "-f today/scenario.yaml --target wait.p95_seconds<=6h --vary nodes=9..16")
	onTen, _ := f.Curve[1].Corrected.Get("wait.p95_seconds")
	today, _ := f.Curve[7].Corrected.Get("wait.p95_seconds")
	if !slices.Equal(f.Corrected.Answer, []string{"10"}) || math.Abs(onTen/3600-5.7) > 0.1 || today != 4*3600 {
		t.Errorf("the corrected answer is %v, with %v s on 10 nodes and %v s today", f.Corrected.Answer, onTen, today)
	}
	wantHeadline(t, f.Sentences[:f.Headline], "Buy no nodes.", "Poor match")
}

func TestNoClusterShrinksWhileItsRecordMissesTheTarget(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inRecordedLogs(t)
	for _, flags := range []string{
		"--trace long-holds.csv.gz --nodes 12x8 --target wait.p95_seconds<=1h",
		"--trace held-quarter.csv.gz --nodes 8x8 --target wait.p95_seconds<=30m",
		"--trace held-quarter.csv.gz --nodes 8x8 --target tenant.team0.wait.p95_seconds<=30m",
		"--trace held-quarter.csv.gz --nodes 8x8 --target delay.job_seconds<=10m",
		"--trace held-quarter.csv.gz --nodes 8x8 --target wait.p95_seconds<=30m --set scale.demand=0.8",
		"--trace queues.csv.gz --nodes 30x8 --target wait.p95_seconds<=30m --recorded p95=5h",
	} {
		if f := sizeOf(t, "--policy backfill "+flags); f.Recommended != nil || f.Met {
			t.Errorf("%s: the answer %v, recommended %v", flags, f.Answer, f.Recommended)
		}
	}
	// A stated mean cannot correct a p95, but it shows that the simulation is too optimistic.
	f := sizeOf(t, "--policy backfill --trace queues.csv.gz --nodes 30x8 --target wait.p95_seconds<=30m --recorded mean=5h")
	if !slices.Equal(f.Recommended, []string{"30"}) || f.Purchase.Basis != size.ByRecord {
		t.Errorf("recommended %v", f.Recommended)
	}
}

// Twenty users each submit a job shortly after their last one has ended. That gives a p95 of 30m from 18 nodes on.
func TestTheRecommendationFollowsUsersWhoReact(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inRecordedLogs(t)
	f := sizeOf(t, "--trace reacting.csv.gz --nodes 8x8 --policy backfill --target wait.p95_seconds<=30m --vary nodes=6..20 --set workload.feedback=true")
	if !slices.Equal(f.Answer, []string{"18"}) || !f.Record.Feedback {
		t.Errorf("the answer %v, recommended %v", f.Answer, f.Recommended)
	}
}

// The site met its target, so the long waits of this simulation are no reason to buy what they ask for.
func TestARecordThatMeetsTheTargetLimitsThePurchase(t *testing.T) {
	inRecordedLogs(t)
	f := sizeOf(t, "--trace late-jobs.csv.gz --nodes 4x8 --policy backfill --infer=false --set workload.start=warm --target wait.p95_seconds<=6h --vary nodes=4..9")
	if f.Today.Met || !*f.Today.RecordedMet || !slices.Equal(f.Recommended, []string{"5"}) || f.Purchase.Basis != size.ByCorrected {
		t.Errorf("the answer %v, recommended %v", f.Answer, f.Recommended)
	}
}

// Three queues have 24 GPUs each, and the log has no waits.
func TestQuotasBesideALog(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inRecordedLogs(t)
	const log = "advise --trace queues.csv.gz --nodes 9x8 --policy backfill"
	a := answerOf[advise.Answer](t, log)
	wantHeadline(t, a.Sentences, "This assumes that the queues share one pool", "3 queues (blue, green, red)", "--quotas")
	a = answerOf[advise.Answer](t, log+" --quotas none")
	wantHeadline(t, a.Sentences[:1], "Keep the scheduler")

	write(t, "quotas.csv", "Limits of 2026\n\nQueue;GPUs\nred;24\nblue;24\ngreen;24\nunused;8\nTotal;80\n")
	for _, quotas := range []string{"red=24,blue=24,green=24", "quotas.csv"} {
		a = answerOf[advise.Answer](t, log+" --quotas "+quotas)
		wantHeadline(t, a.Sentences[:1], "Let the queues borrow", "from 39m to 6.3m")
	}
	write(t, "bad.csv", "queue,gpus\nred,many\n")
	for quotas, message := range map[string]string{
		"red=24,blue=24": "also has the queue green", "red=24,red=8": "twice", "red=-1": "number of GPUs", "bad.csv": "bad.csv:2", "absent.csv": "expected a table",
	} {
		expectCommand(t, log+" --quotas "+quotas, exitUsage, message)
	}
	write(t, "marks.csv", "queue;gpus\nred;24,000\nblue;24\ngreen;24\n")
	expectCommand(t, log+" --quotas marks.csv", exitUsage, "--decimal")
	expectCommand(t, log+" --quotas marks.csv --decimal comma", exitOK, "Let the queues borrow.")
	expectCommand(t, "backtest --trace queues.csv.gz --nodes 9x8", exitUsage, "--quotas")
	expectCommand(t, "backtest --trace queues.csv.gz --nodes 9x8 --recorded p42=1h", exitUsage, "as in mean=31m")
	r := answerOf[backtest.Report](t, "backtest --trace queues.csv.gz --nodes 9x8 --quotas quotas.csv --recorded wait.mean_seconds=27m --out today")
	if again := answerOf[backtest.Report](t, "backtest -f today/scenario.yaml"); !r.Stated || r.Match == record.Poor || again.Error != r.Error {
		t.Errorf("%s match with an error of %v, and then %v", r.Match, r.Error, again.Error)
	}
}

func TestADoubtfulLoadGetsNoRecommendation(t *testing.T) {
	t.Chdir(t.TempDir())
	const header = "id,submit_seconds,duration_seconds,gpus,user\n"
	write(t, "cpu.csv", header+"1,0,3600,0,a\n2,3600,3600,0,b\n")
	write(t, "few.csv", header+"1,0,60,1,a\n2,86400,60,1,b\n")
	write(t, "own.csv", header+"1,0,3600,8,a\n2,3600,3600,8,a\n")
	for log, doubt := range map[string]string{"cpu.csv": "no job of the log uses a GPU", "few.csv": "use only 0.0%", "own.csv": "one user's"} {
		flags := "--trace " + log + " --nodes 4x8 --policy backfill"
		sizing := flags + " --target wait.p95_seconds<=1h"
		f, a := sizeOf(t, sizing), answerOf[advise.Answer](t, "advise "+flags)
		if f.Recommended != nil || f.Met || a.Verdict != advise.Doubtful {
			t.Errorf("%s: recommended %v, verdict %s", log, f.Recommended, a.Verdict)
		}
		wantHeadline(t, f.Sentences[:2], doubt)
		wantHeadline(t, a.Sentences[:2], doubt)
		if sizeOf(t, sizing+" --accept-load").Recommended == nil || answerOf[advise.Answer](t, "advise --accept-load "+flags).Verdict == advise.Doubtful {
			t.Errorf("%s: --accept-load gives no answer", log)
		}
	}
	write(t, "drawn.yaml", "apiVersion: gangplan/v1\nkind: Scenario\ncluster: {synthetic: {hosts: 8, gpus: 8}}\n"+
		"workload: {synthetic: {mix: llm, jobs: 20, load: 0.01}}\npolicies: [backfill]\n")
	if a := answerOf[size.Answer](t, "size -f drawn.yaml --target wait.p95_seconds<=1h --vary nodes=7..8"); a.Doubts != nil {
		t.Errorf("a synthetic scenario raises doubts: %v", a.Doubts)
	}
}

func TestAnUntestedEmptyStartKeepsItsCaveat(t *testing.T) {
	t.Chdir(t.TempDir())
	// A job of 12 hours comes each hour for 6 hours, so 6 nodes serve an empty start and about twice as many a warm one.
	write(t, "jobs.csv", "id,submit_hours,duration_hours,gpus\n1,0,12,8\n2,1,12,8\n3,2,12,8\n4,3,12,8\n5,4,12,8\n6,5,12,8\n")
	const flags = "--trace jobs.csv --nodes 8x8 --policy backfill --allow-overload --target wait.max_seconds<=1m --vary nodes=1..20"
	for start, want := range map[string]bool{"warm": false, "empty": true} {
		findings := notice.List(answerOf[size.Answer](t, "size "+flags+" --set workload.start="+start).Findings)
		if got := findings.Has(notice.LateWork); got != want {
			t.Errorf("%s start: has the caveat = %v, want %v", start, got, want)
		}
	}
}

// KTH-SP2 grew from 84 to 100 nodes on day 21 of its log.
func TestCorrectedWaitOfARealGrowth(t *testing.T) {
	shared := fulltest.Shared(t)
	page, err := os.ReadFile("../../../docs/validation.md")
	if err != nil {
		t.Fatal(err)
	}
	const mean, p90 = "wait.mean_seconds", "wait.p90_seconds"
	flags := filepath.Join(shared, "traces", "kth-sp2", "jobs.swf.gz") +
		" --policy backfill --allow-overload --target mean<=1h --target p90<=1h --set workload.start=warm "
	before := sizeOf(t, flags+"--nodes 84x1 --vary nodes=84,100 --set workload.trace.window.to=21d")
	predictions := []metrics.Values{before.Today.Recorded, before.Curve[1].Metrics, before.Curve[1].Corrected}
	for _, weeks := range []int{4, 12, 48} {
		window := fmt.Sprintf("--set workload.trace.window.from=21d --set workload.trace.window.to=%dd", 21+7*weeks)
		after := sizeOf(t, flags+"--nodes 100x1 --vary nodes=100,101 --headroom 0% "+window).Record.Recorded
		row := fmt.Sprintf("| %d weeks | %.1f h |", weeks, after[mean]/3600)
		for _, predicted := range predictions {
			var pairs []record.Pair
			for _, metric := range []string{mean, p90} {
				seconds, _ := predicted.Get(metric)
				pairs = append(pairs, record.Pair{Recorded: after[metric], Predicted: seconds})
			}
			row += fmt.Sprintf(" %.2f |", record.Error(pairs))
		}
		if !strings.Contains(string(page), row) {
			t.Errorf("docs/validation.md lacks %q", row)
		}
	}
}

// The log's p95 wait was 3.4h on 8 nodes.
func TestTheRecordIsCreditedOnlyToTheSetupThatHadIt(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inRecordedLogs(t)
	const sizes = " --vary nodes=8,9"
	answerOf[backtest.Report](t, "backtest reacting.csv.gz --nodes 8x8 --out today")
	write(t, "site.yaml", "apiVersion: gangplan/v1\nkind: Scenario\ncluster: {synthetic: {hosts: 8, gpus: 8}}\n"+
		"policies: [backfill]\nworkload: {trace: {file: reacting.csv.gz}}\n")
	const halved = " --set 'queues=[{name: default, quota: {gpu: 32}}]'"
	for _, c := range []struct{ line, want, unwanted string }{
		{"today/scenario.yaml", "meet the target, as the p95 wait was 3.4h", "changes"},
		{"today/scenario.yaml" + halved, "miss the target", "target: the p95 wait was"},
		{"today/scenario.yaml --nodes 4x8", "With your changes, 4 nodes miss the target", "No answer"},
		{"today/scenario.yaml --policy gang", "Today's 8 nodes", "target: the p95 wait was"},
		{"site.yaml --policy gang", "Today's 8 nodes", "target: the p95 wait was"},
		{"site.yaml" + halved, "With your changes, 8 nodes miss the target", "No answer"},
		{"reacting.csv.gz --nodes 4x8 --policy backfill", "This log cannot tell", "meet the target"},
	} {
		out := either(t, words("size "+c.line+sizes+" --target p95<=4h -o json")...)
		var sized size.Answer
		if err := json.Unmarshal([]byte(out), &sized); err != nil {
			t.Fatal(err)
		}
		headline := strings.Join(append(sized.Opening.Headline, lists.Map(sized.Opening.Also, answer.Statement.String)...), " ")
		if !strings.Contains(headline, c.want) || strings.Contains(headline, c.unwanted) {
			t.Errorf("%s: expected %q and no %q:\n%s", c.line, c.want, c.unwanted, out)
		}
	}
}

func TestAStatedFigureBoundsAHigherQuantile(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inRecordedLogs(t)
	for _, c := range []struct {
		stated, target string
		missed         bool
	}{{"p90=4h", "p95", true}, {"mean=4h", "max", true}, {"p90=5m", "p95", false}, {"p99=4h", "p95", false}, {"mean=4h", "p95", false}} {
		f := sizeOf(t, "queues.csv.gz --nodes 30x8 --policy backfill --vary nodes=29,30 --recorded "+c.stated+" --target "+c.target+"<=30m")
		if isJudged := f.Today.RecordedMet != nil; isJudged != c.missed || isJudged && *f.Today.RecordedMet {
			t.Errorf("%+v: %+v", c, f.Today)
		}
	}
}

// One job in thirteen is held, and now and then three of them wait while little else runs.
func TestHeldJobsAreNotBlamedOnOutages(t *testing.T) {
	inRecordedLogs(t)
	_, headline := briefOf(t, "backtest long-holds.csv.gz --nodes 12x8")
	wantHeadline(t, []string{headline}, "Find out why jobs waited")

	log := "id,submit_hours,duration_hours,gpus,recorded_wait_seconds\n"
	for hour := range 200 { // nothing starts from hour 150 to hour 170
		wait := 0
		if 150 <= hour && hour < 170 {
			wait = 3600 * (170 - hour)
		}
		log += fmt.Sprintf("j%d,%d,1,4,%d\n", hour, hour, wait)
	}
	write(t, "outage.csv", log)
	_, headline = briefOf(t, "backtest outage.csv --nodes 10x8")
	wantHeadline(t, []string{headline}, "100% of the waiting was for an outage")
}

func TestTheNextCommandHasOnlyTheGivenOverrides(t *testing.T) {
	inRecordedLogs(t)
	brief, _ := briefOf(t, "size queues.csv.gz --nodes 9x8 --policy backfill --set seed=2 --quotas none --vary nodes=9,10 --target p95<=30m")
	if !strings.Contains(brief, "--set seed=2") || strings.Contains(brief, "workload.start") {
		t.Error(brief)
	}
}

func TestSizeNamesNoPurchaseUnderUnknownLimits(t *testing.T) {
	inRecordedLogs(t)
	brief, headline := briefOf(t, "size queues.csv.gz --nodes 9x8 --policy backfill --vary nodes=9,10 --target p95<=30m")
	wantHeadline(t, []string{headline}, "cannot tell what to buy", "If the queues share one pool, today's cluster meets the target")
	if strings.Contains(brief, "headroom") || strings.Count(brief, "NAME=GPUS,NAME=GPUS") != 1 {
		t.Error(brief)
	}
}

func TestASiteWithoutItsJobsGetsNoRecommendation(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inFolderWithLogs(t)
	dump := storedFile(t, "19b04c40/dump")
	if err := os.CopyFS("dump", os.DirFS(dump)); err != nil {
		t.Fatal(err)
	}
	write(t, "dump/sacct.txt", "slurmdbd is down\n")
	either(t, "cluster", "import", "dump", "--out", "site")
	const sizing = "size site/scenario.yaml --policy slurm --vary nodes=13,14 --target p95<=30m"
	if a := answerOf[size.Answer](t, sizing); a.Doubts == nil || a.Policies[0].Recommended != nil {
		t.Errorf("doubts %v, recommended %v", a.Doubts, a.Policies[0].Recommended)
	}
	if a := answerOf[advise.Answer](t, "advise site/scenario.yaml"); a.Verdict != advise.Doubtful {
		t.Errorf("the verdict is %s", a.Verdict)
	}
	if a := answerOf[size.Answer](t, sizing+" --trace "+dump+"/sacct.txt"); strings.Contains(fmt.Sprint(a.Doubts), "synthetic") {
		t.Errorf("with the log, the doubts are %v", a.Doubts)
	}
}
