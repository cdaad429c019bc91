package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/results/answer"
)

// either runs a command line that ends with 0 or 1.
func either(t *testing.T, args ...string) string {
	t.Helper()
	var out, errs strings.Builder
	if code := execute(t.Context(), args, strings.NewReader(""), &out, &errs); code > exitFailed {
		t.Fatalf("gangplan %s: exit code %d: %s", strings.Join(args, " "), code, &errs)
	}
	return out.String()
}

var (
	headlineLines = regexp.MustCompile(`(?m)^> .*\n`)
	statedLines   = regexp.MustCompile(`(?m)^(> |! |(Also|Gate|Cost|Inferred|Match|Waiting): )(.*\n(?:  .*\n)*)`)
	jargon        = regexp.MustCompile(`(?i)held-out|naive|\braw\b|badput|digest|bisection|_seconds`)
	nextLines     = regexp.MustCompile(`(?s)\nNext:  .*?:\n +gangplan (.*?)\nMore:`)
)

// briefOf runs a command line with -o brief, and requires what holds for every ordinary result. It
// returns the output, and its headline as one line.
func briefOf(t *testing.T, line string) (brief, headline string) {
	t.Helper()
	brief = either(t, words(line+" -o brief")...)
	lines := strings.Split(strings.TrimSuffix(brief, "\n"), "\n")
	tooWide := slices.ContainsFunc(lines, func(l string) bool { return utf8.RuneCountInString(l) > answer.ScreenWidth })
	first := slices.IndexFunc(lines, func(l string) bool { return strings.HasPrefix(l, "> ") })
	switch {
	case tooWide:
		t.Errorf("%s does not fit a screen:\n%s", line, brief)
	case first < 0 || first > 1+slices.Index(lines, ""): // only the opening may precede it
		t.Errorf("%s does not begin with its answer:\n%s", line, brief)
	case jargon.MatchString(brief):
		t.Errorf("%s has jargon:\n%s", line, brief)
	}
	return brief, headlineOf(brief)
}

// headlineOf returns the headline of a brief with its labelled lines and caveats, as one line.
func headlineOf(brief string) (headline string) {
	for _, m := range statedLines.FindAllStringSubmatch(brief, -1) {
		headline += strings.Join(strings.Fields(m[3]), " ") + " "
	}
	return headline
}

// inBothFormats is briefOf, and requires that the format table begins with the same answer.
func inBothFormats(t *testing.T, line string) (brief, headline string) {
	t.Helper()
	brief, headline = briefOf(t, line)
	subject, _, _ := strings.Cut(brief, "\n")
	lead := headlineLines.FindAllString(brief, -1)
	if strings.Contains(brief, "--steps adds") {
		line += " --steps"
	}
	table := either(t, words(line)...)
	if at := strings.Index(table, lead[0]); !strings.HasPrefix(table, subject) || at < 0 || strings.Count(table[:at], "\n\n") > 1 {
		t.Errorf("%s: the table does not begin with\n%s\n%s", line, lead[0], table)
	}

	// A long brief leaves out the sentences that cannot reverse the decision, which the table keeps.
	rest := strings.Join(headlineLines.FindAllString(table, -1), "")
	for _, want := range lead {
		_, after, found := strings.Cut(rest, want)
		if !found {
			t.Fatalf("%s: the headline of the table lacks\n%s\n%s", line, want, table)
		}
		rest = after
	}
	return brief, headline
}

// inFolderWithLogs enters a folder with the recorded logs, the repository's testdata and some scenarios.
func inFolderWithLogs(t *testing.T) {
	t.Helper()
	dir := scratchCheckout(t)
	if err := os.CopyFS(dir, os.DirFS("testdata/record")); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
	const head = "apiVersion: gangplan/v1\nkind: Scenario\ncluster: {synthetic: {racks: 1, hosts: 2, gpus: 8}}\n"
	log := "id,submit_seconds,duration_seconds,gpus\n"
	for i := range 120 { // three nodes' worth of work for two
		log += fmt.Sprintf("j%d,%d,3600,8\n", i, 1200*i)
	}
	write(t, "busy.csv", log)
	write(t, "few.csv", "id,submit_seconds,duration_seconds,gpus\na,0,3600,8\nb,3600,3600,8\n")
	write(t, "busy.yaml", head+"policies: [gang]\nworkload: {trace: {file: busy.csv}}\n")
	write(t, "calm.yaml", head+"workload: {jobs: [{id: j, count: 30, gpus: 8, duration: 10m, submitEvery: 1h}]}\n")
	write(t, "huge.yaml", head+"workload: {jobs: [{id: j, count: 3, gpus: 64, duration: 1h}]}\n")
	write(t, "teams.yaml", head+`policies: [gang]
queues: [{name: red, quota: {gpu: 8}}, {name: blue, quota: {gpu: 8}}]
workload:
  jobs:
  - {id: r, queue: red, count: 4, gpus: 8, duration: 1h}
  - {id: b, queue: blue, gpus: 1, duration: 1m}
`)
}

func TestTheHeadlineHasWhatReversesADecision(t *testing.T) {
	fulltest.Only(t, "it runs dozens of whole commands")
	inFolderWithLogs(t)
	const (
		gridlock = "testdata/corpus/gridlock.yaml"
		month    = "docs/guides/month.csv --nodes 3x4x8 --policy kueue"
		target   = " --target p95<=30m"
	)
	for _, c := range []struct {
		line string
		want []string
	}{
		{"run busy.yaml", []string{"is overloaded", "The jobs ask for"}},
		{"run calm.yaml --set workload.jobs[0].duration=3h", []string{"is overloaded"}},
		{"advise calm.yaml --set workload.jobs[0].duration=3h", []string{"overloaded"}},
		{"run huge.yaml", []string{"No job finishes", "can never finish", "never fits"}},
		{"run " + gridlock + " --out locked", []string{"against 68.0 under kube-scheduler", "Under kube-scheduler, there is a deadlock"}},
		{"run " + gridlock + " --policy kube-scheduler", []string{"No job finishes", "deadlock"}},
		{"run " + month + " --quotas none", []string{"vision=32, speech=16, llm=48", "Poor. The"}},
		{"run docs/guides/month.csv --nodes 1x8 --policy backfill", []string{"used more than the cluster's 8 GPUs"}},
		{"compare locked/gang locked/per-pod", []string{"Use Kueue.", "The comparison fails", "deadlock"}},
		{"sweep -f busy.yaml --vary cluster.synthetic.hosts=1,2 --out small --plots=false", []string{"overloaded"}},
		{"sweep -f busy.yaml --vary scale.load=0.5,1 --out load --plots=false", []string{"With 0.5 times the load", "overloaded with today's load"}},
		{"sweep -f calm.yaml --vary policy=gang --vary waitForPodsReady.timeout=5m,10m --out inert --plots=false", []string{"can recommend no timeout"}},
		{"sweep -f calm.yaml --vary policy=per-pod --vary waitForPodsReady.timeout=5m,10m --out ignored --plots=false", []string{"The timeout changes nothing"}},
		{"backtest long-holds.csv.gz --nodes 8x8", []string{"Poor match", "do not buy or give up nodes"}},
		{"advise busy.yaml", []string{"overloaded"}},
		{"advise " + gridlock + " --policy per-pod --forbid gang-admission,packing", []string{"deadlocks"}},
		{"advise " + month + " --runs 20", []string{"seem to be llm=48", "stopped at its limit of 20 runs"}},
		{"advise docs/guides/month.csv --nodes 400x8", []string{"gives no advice", "does not look like the cluster's real load"}},
		{"size docs/guides/month.csv --nodes 400x8 --policy backfill --vary nodes=399,400" + target, []string{"This log cannot tell"}},
		{"size --infer=false " + month + target, []string{"is sure to meet the target", "unknown"}},
		{"backtest " + month + " --quotas llm=48,speech=16,vision=32 --set scale.quotas=proportional --out today", []string{"Good match"}},
		{"advise today/scenario.yaml --forbid packing --out advice", []string{"queues borrow", "cannot be fully undone"}},
		{"size advice/scenario.yaml" + target, []string{"With the recommended changes", "the p95 wait was 18h", "without this scenario's changes"}},
		{"size calm.yaml --policy gang --set 'queues=[{name: default, quota: {gpu: 16}}]' --set scale.quotas=fixed --headroom 200%" + target, []string{"quotas must grow"}},
		{"size few.csv --nodes 2x8 --policy gang" + target, []string{"because it has only 2 jobs"}},
		{"advise user-limits.csv.gz --nodes 16x8 --policy backfill --quotas none", []string{"Review the limit of", "at a limit of 16 GPUs"}},
		{"size calm.yaml --policy gang" + target, []string{"Today's 2 nodes meet the target"}},
		{"size " + gridlock + " --vary nodes=4..8" + target, []string{"per-pod deadlocks"}},
		{"size teams.yaml --set queues[red].quota.gpu=16 --set cluster.synthetic.hosts=1 --target max<=2h", []string{"Given a quota of 16 GPUs for red"}},
	} {
		t.Run(c.line, func(t *testing.T) {
			_, headline := inBothFormats(t, c.line)
			wantHeadline(t, []string{headline}, c.want...)
		})
	}
}

func TestEachNextCommandWorks(t *testing.T) {
	fulltest.Only(t, "it runs many whole commands")
	inFolderWithLogs(t)
	if err := os.CopyFS("slurm-dump", os.DirFS(storedFile(t, "19b04c40/dump"))); err != nil {
		t.Fatal(err)
	}
	for _, line := range []string{
		"run calm.yaml", "run calm.yaml --out runs", "run runs", "compare runs/gang runs/per-pod",
		"run docs/guides/month.csv --nodes 3x4x8 --policy backfill",
		"run docs/guides/month.csv --nodes 3x4x8 --policy backfill --set scale.load=0.1",
		"backtest docs/guides/month.csv --nodes 3x4x8 --quotas none",
		"advise teams.yaml", "advise calm.yaml", "advise teams.yaml --out advised",
		"size calm.yaml --target p95<=30m", "size teams.yaml --target p95<=30m", "size calm.yaml --target p95<=30m --out sized",
		"sweep -f teams.yaml --vary queues[red].quota.gpu=8,16 --out swept --plots=false", "compare swept/gpu=8 swept/gpu=16",
		"cluster import testdata/cluster", "cluster import slurm-dump --out site",
	} {
		t.Run(line, func(t *testing.T) {
			brief, _ := briefOf(t, line)
			next := nextLines.FindStringSubmatch(brief)
			if next == nil {
				t.Fatalf("no next command:\n%s", brief)
			}
			if strings.HasPrefix(next[1], "cluster dump") {
				t.Fatalf("the next command would read a real cluster:\n%s", brief)
			}
			either(t, words(next[1])...)
			if err := os.RemoveAll("report.html"); err != nil {
				t.Fatal(err)
			}
		})
	}
}

func TestEveryComparisonOfPoliciesHasItsSideEffects(t *testing.T) {
	inFolderWithLogs(t)
	columns := regexp.MustCompile(`(?s)held.*(idle|free).*all-reduce.*requeues`)
	for _, line := range []string{
		"run calm.yaml --out runs", "compare runs/gang runs/per-pod", "advise teams.yaml", "size calm.yaml --target p95<=30m",
		"sweep -f calm.yaml --vary policy=kueue,kube-scheduler --out swept --plots=false",
	} {
		if brief, _ := briefOf(t, line); !columns.MatchString(brief) {
			t.Errorf("%s:\n%s", line, brief)
		}
	}
}

func TestASweepShowsTheQueueThatItVaries(t *testing.T) {
	inFolderWithLogs(t)
	brief, _ := briefOf(t, "sweep -f teams.yaml --vary queues[red].quota.gpu=8,16 --out swept --plots=false")
	// Four jobs of an hour, one at a time, are 0, 1, 2 and 3 hours late.
	if !strings.Contains(brief, "red's") || !regexp.MustCompile(`(?m)^8 \(today\) +\S+ +\S+ +1\.5h `).MatchString(brief) {
		t.Error(brief)
	}
}

func TestWhatPeopleType(t *testing.T) {
	inFolderWithLogs(t)
	write(t, "nodes.csv", "name,gpus\nn0,8\nn1,8\n")
	write(t, "jobs.csv", "id,submit_seconds,duration_seconds,gpus\na,0,60,16\nb,60,60,16\n")
	const strategies = " --vary policies[gang].strategy=BestEffortFIFO,StrictFIFO --out order --plots=false"
	for _, c := range []struct {
		line string
		code int
		want string
	}{
		{"run jobs.csv --nodes 2x8 --policy kueue,kube-scheduler --out r", exitOK, "between kube-scheduler and Kueue makes no"},
		{"run calm.yaml --set policies=[kueue] --set policies[gang].strategy=StrictFIFO", exitOK, "under Kueue on"},
		{"run calm.yaml --policy kueue --set policies[kueue].strategy=StrictFIFO", exitOK, "under Kueue on"},
		{"trace inspect jobs.csv --nodes nodes.csv", exitOK, "load"},
		{"size calm.yaml --policy gang --target p95<30", exitOK, "p95 wait must be under 30s"},
		{"advise jobs.csv", exitUsage, "expected --nodes"},
		{"advise -f jobs.csv", exitUsage, "gangplan advise --trace jobs.csv --nodes"},
		{"run jobs.csv --trace jobs.csv --nodes 2x8", exitOK, "Replayed jobs.csv on 16 GPUs: 2 jobs"},
		{"sweep jobs.csv", exitUsage, "expected --vary"},
		{"init jobs.csv --nodes 2x8 --out started", exitOK, "wrote"},
		{"report r -o page.pdf", exitUsage, "page.html"},
		{"sweep -f calm.yaml --vary policy=backfill,per-pod --vary waitForPodsReady.timeout=5m,9m --out two --plots=false",
			exitOK, "between backfill and per-pod makes no"},
		{"sweep -f calm.yaml --set policies=[backfill]" + strategies, exitUsage, "because the sweep runs backfill: add --vary policy=gang"},
		{"sweep -f calm.yaml --set policies=[backfill] --vary policy=gang" + strategies, exitOK, "Varying strategy changed no result"},
	} {
		out, errOut := gangplan(t, c.code, strings.Fields(c.line)...)
		if !strings.Contains(out+errOut, c.want) {
			t.Errorf("%s: expected %q:\n%s%s", c.line, c.want, out, errOut)
		}
	}
}

func TestBriefsOfRealLogsFitAScreen(t *testing.T) {
	shared := fulltest.Shared(t)
	inFolderWithLogs(t)
	stated := map[string]string{"venus": " --recorded mean=31m"} // its log has no waits
	for name, input := range map[string]string{
		"venus": filepath.Join(shared, "traces/helios-venus/scenario.yaml"),
		"theta": filepath.Join(shared, "traces/thetagpu/jobs.csv.gz") + " --nodes 24x1 --policy backfill",
	} {
		t.Run(name, func(t *testing.T) {
			inBothFormats(t, "run "+input)
			inBothFormats(t, "backtest "+input+stated[name]+" --out "+name)
			briefOf(t, "advise "+name+"/scenario.yaml --out "+name+"-advice")
			briefOf(t, "size "+name+"-advice/scenario.yaml --target p95<=30m")
		})
	}
}

func TestABurstDoesNotFlattenTheDemandAndAPageProposesNoFlags(t *testing.T) {
	inFolderWithLogs(t)
	either(t, "run", "calm.yaml", "--set", "workload.jobs=[{id: j, count: 100, gpus: 16, duration: 5m}]", "--out", "burst", "--report", "page.html")
	data, err := os.ReadFile("page.html")
	if err != nil {
		t.Fatal(err)
	}
	page := string(data)
	if !strings.Contains(page, "cut off at the top, with a peak of 1,") {
		t.Error("the axis of demand is not cut off")
	}
	if !strings.Contains(page, "rests on one replay") || strings.Contains(page, "--replays") || strings.Contains(page, "--packing") {
		t.Error("the finding lacks its basis, or proposes a flag")
	}
}

func TestABurstOrAFullClusterIsNoOverload(t *testing.T) {
	inFolderWithLogs(t)
	for _, sets := range []string{
		"--set workload.jobs[0].duration=2h", // two nodes' worth of work for two
		"--set workload.jobs[0].duration=100h --set cluster.synthetic.hosts=30",
	} {
		if _, headline := briefOf(t, "run calm.yaml "+sets); strings.Contains(headline, "overloaded") {
			t.Errorf("%s: %s", sets, headline)
		}
	}
}

func TestManyPoliciesOfASiteFitAScreenWithTodays(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inFolderWithLogs(t)
	either(t, "cluster", "import", storedFile(t, "19b04c40/dump"), "--out", "site")
	for _, line := range []string{
		"run site/scenario.yaml --policy all",
		"sweep -f site/study.yaml --out swept --plots=false",
	} {
		if brief, _ := briefOf(t, line); !strings.Contains(brief, answer.TodayMark) {
			t.Errorf("%s:\n%s", line, brief)
		}
	}
}

func TestPlotsOfASweepMarkTodayAndTheTarget(t *testing.T) {
	inFolderWithLogs(t)
	either(t, words("sweep -f busy.yaml --vary cluster.synthetic.hosts=1,2,4 --out sizes --plots=false")...)
	for kind, today := range map[string]string{"sweep-curve": ">today<", "frontier": ">today: 16 GPUs<"} {
		svg := either(t, words("plot sizes --target p95<=30m --format svg -o - --kind "+kind)...)
		if !strings.Contains(svg, today) || !strings.Contains(svg, ">target: 30m<") {
			t.Errorf("%s lacks today or the target", kind)
		}
	}
	expectCommand(t, "plot sizes --kind frontier --metric requeues --target p95<=30m -o a.svg", exitUsage, "a target on requeues")
}

func TestThePagesOfStepsProposeNoFlags(t *testing.T) {
	inFolderWithLogs(t)
	const log = " queues.csv.gz --nodes 9x8 --policy backfill"
	either(t, words("advise"+log+" --out advice")...)
	either(t, words("size"+log+" --target p95<=30m --vary nodes=8..11 --out sizing")...)
	for _, page := range []string{pageOf(t, "advice"), pageOf(t, "sizing"), pageOf(t, "advice", "sizing")} {
		if !strings.Contains(page, "you have not given their limits") || strings.Contains(page, "--quotas") {
			t.Error("a finding lacks the limits, or proposes a flag")
		}
	}
}

func TestAWhatIfIsNoMismatch(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inFolderWithLogs(t)
	const month = "docs/guides/month.csv --nodes 3x4x8 --policy kueue"
	gangplan(t, exitOK, words("backtest "+month+" --quotas llm=48,speech=16,vision=32 --out today")...)
	const withoutQuotas = "run today/scenario.yaml --set queues=null --set workload.rules=null"
	for line, want := range map[string]bool{
		withoutQuotas: false,
		withoutQuotas + " --set record.match.error=2": true,
		"run " + month + " --set scale.demand=0.5":    false,
	} {
		if out, _ := gangplan(t, exitOK, words(line+" -o brief")...); strings.Contains(out, "Poor match") != want {
			t.Errorf("%s: want a poor match: %v, got\n%s", line, want, out)
		}
	}
}

func TestTheDemoPlanLeadsToTheOwnLog(t *testing.T) {
	fulltest.Only(t, "it runs many whole commands")
	t.Chdir(t.TempDir())
	const want = "gangplan plan YOUR-LOG.csv --nodes 32x8 --out plan-2"
	if out, _ := gangplan(t, exitOK, words("demo plan --out plan -o brief")...); !strings.Contains(out, want) {
		t.Errorf("want %q in\n%s", want, out)
	}
}

func TestRoundedQuotasNeedNotGrow(t *testing.T) {
	inFolderWithLogs(t)
	const line = "size calm.yaml --policy gang --target p95<=30m --headroom 100% --set scale.quotas=proportional -o brief " +
		"--set 'queues=[{name: default, quota: {gpu: 12}}, {name: b, quota: {gpu: 1.5}}, {name: c, quota: {gpu: 2.499}}]'"
	if out, _ := gangplan(t, exitOK, words(line)...); strings.Contains(out, "must grow") {
		t.Errorf("quotas that follow the cluster are said to need growth:\n%s", out)
	}
}
