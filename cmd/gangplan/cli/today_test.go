package cli

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
)

// Each of these logs once got a wrong headline.
func TestHeadlinesOfLogs(t *testing.T) {
	fulltest.Only(t, "it runs dozens of whole commands")
	logs, err := filepath.Abs("testdata/headlines")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	for _, c := range []struct{ line, want, never string }{
		{"run sacct.txt.gz --nodes 12x8 --price 2.50", "from 17m to 6.3m", "worth"},
		{"run sacct.txt.gz --nodes 3x4x8", "More nodes would help, but no setting that gangplan tried clearly does. With 3 more nodes", "gangs"},
		{"sweep sacct.txt.gz --nodes 12x8 --vary nodes=12,14 --plots=false --out a", "With 2 more nodes, the logged jobs would have had a p95 wait between 15m and 41m", "gangs"},
		{"run lone-gang.csv.gz --nodes 8x8 --policy per-pod --steps --price 2.50", "Job 113 holds 56 GPUs idle for up to 35d", "worth"},
		{"run priorities.csv.gz --nodes 8x8", "from 7.1h to 3.0h", "22h"},
		{"advise quiet-end.csv.gz --nodes 8x8 --policy per-pod", "Pack pods and admit whole gangs. The work delay falls from 32h to 1.4h", "23m"},
		{"sweep bursts.csv.gz --nodes 6x8 --vary nodes=6,8 --plots=false --out b", "further than 2 more nodes", "at most"},
		{"sweep bursts.csv.gz --nodes 6x8 --vary nodes=6,8,12,13,14 --plots=false --out b", "as much as 3 to 6 more nodes", "at most"},
	} {
		args := strings.Fields(c.line + " -o brief")
		args[1] = filepath.Join(logs, args[1])
		brief, _ := gangplan(t, exitOK, args...)
		if headline := headlineOf(brief); !strings.Contains(headline, c.want) || strings.Contains(headline, c.never) {
			t.Errorf("%s: expected %q, and no %q, in\n%s", c.line, c.want, c.never, brief)
		}
	}
}

// writeGangs writes a log of gangs of one to four nodes, whose speed depends on the racks.
func writeGangs(t *testing.T) {
	t.Helper()
	log := "submit_seconds,duration_seconds,gpus,team\n"
	for i := range 150 {
		log += fmt.Sprintf("%d,%d,%d,%c\n", 1500*i, 3600+i*2713%9000, []int{8, 16, 32, 8, 16, 24}[i*7%6], "aab"[i%3])
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("log.csv", []byte(log), 0o666); err != nil {
		t.Fatal(err)
	}
}

func oneLineBrief(t *testing.T, line string) string {
	t.Helper()
	brief, _ := gangplan(t, exitOK, strings.Fields(line+" -o brief")...)
	return strings.Join(strings.Fields(brief), " ")
}

func TestStoredStepsRepeatTheirAnswer(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	writeGangs(t)
	for _, policy := range []string{"kueue", "volcano", "per-pod"} {
		first, _ := gangplan(t, exitOK, strings.Fields("run log.csv --nodes 4x4x8 --steps -o brief --policy "+policy+" --out "+policy)...)
		again, _ := gangplan(t, exitOK, "run", "-f", policy, "-o", "brief")
		if headlineOf(first) != headlineOf(again) || strings.Count(first, "\n+ ") != strings.Count(again, "\n+ ") {
			t.Errorf("%s:\n%s\nis repeated as\n%s", policy, first, again)
		}
	}
}

// writeSpreadJobs writes a log in which four small jobs, one on each of four nodes, keep the whole-node jobs waiting.
func writeSpreadJobs(t *testing.T) {
	t.Helper()
	log := "submit_seconds,duration_seconds,gpus\n" + strings.Repeat("0,40000,1\n", 4)
	for hour := range 23 {
		log += fmt.Sprintf("%d,1800,8\n", 3600*(hour+1))
	}
	t.Chdir(t.TempDir())
	write(t, "log.csv", log)
}

func TestTheBriefOfOnePolicyNamesItsLever(t *testing.T) {
	if testing.Short() {
		t.Skip("runs several whole commands")
	}
	writeSpreadJobs(t)
	const line = "run log.csv --nodes 4x8 --policy kueue"

	implied, asked := oneLineBrief(t, line), oneLineBrief(t, line+" --steps")
	if !strings.Contains(implied, "> Pack pods") || implied != asked {
		t.Errorf("without --steps:\n%s\nwith it:\n%s", implied, asked)
	}

	for _, flags := range []string{"--steps=false", "--set steps=false", "--set scale.load=2"} {
		if brief := oneLineBrief(t, line+" "+flags); strings.Contains(brief, " packing pods go to") {
			t.Errorf("%s has steps: %s", flags, brief)
		}
	}
	for _, format := range []string{"table", "json", "csv"} {
		if out, _ := gangplan(t, exitOK, strings.Fields(line+" -o "+format)...); strings.Contains(out, "per-pod") {
			t.Errorf("-o %s has a further policy:\n%s", format, out)
		}
	}
}

func TestNextKeepsThePackingOfToday(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	writeSpreadJobs(t)
	if brief := oneLineBrief(t, "run log.csv --nodes 4x8 --policy kueue --packing"); !strings.Contains(brief, "--packing=true") {
		t.Error(brief)
	}
}

func TestAnswersOnAStatedNetwork(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	writeGangs(t)
	const log, ratio = " log.csv --nodes 4x4x8 ", "fabric.levels.rack.oversubscription"
	for _, c := range []struct{ line, want string }{
		{"run" + log + "--policy backfill --steps --set " + ratio + "=16", ": gangplan advise"},
		{"advise" + log + "--policy backfill --set " + ratio + "=16", "by topology"},
		{"advise" + log + "--policy backfill", "Assumed: The network is Ethernet, and a rack's uplinks carry all"},
		{"sweep" + log + "--vary nodes=14,18 --plots=false --out a", "and the cluster stays as it is"},
		{"sweep" + log + "--vary nodes=14,18 --plots=false --out a", "--vary nodes=14,16,18"},
		{"sweep" + log + "--policy kueue --steps --vary nodes=16,18 --vary " + ratio + "=1,16 --plots=false --out b", "With packing and topology, the work delay"},
	} {
		if brief := oneLineBrief(t, c.line); !strings.Contains(brief, c.want) {
			t.Errorf("%s: expected %q in %s", c.line, c.want, brief)
		}
	}
}

// Spread over the nodes, the four small jobs keep the large ones waiting. A warm start gives far longer delays.
func TestAdviseHasTheStartOfRun(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	log := "submit_seconds,duration_seconds,gpus\n" + strings.Repeat("0,40000,1\n", 4)
	for hour := range 23 {
		log += fmt.Sprintf("%d,1800,8\n", 3600*(hour+1))
	}
	t.Chdir(t.TempDir())
	write(t, "log.csv", log+strings.Repeat("86000,72000,8\n", 4))

	const before = "recommendation/before/work_delay_seconds"
	ofRun := valueAt(t, resultOf(t, "run log.csv --nodes 4x8 --policy kueue --steps"), before)
	ofAdvise := valueAt(t, resultOf(t, "advise log.csv --nodes 4x8 --policy kueue --accept-load"), before)
	if ofRun != ofAdvise {
		t.Errorf("today's work delay is %s s in run, and %s s in advise", ofRun, ofAdvise)
	}
}

// An empty start that nobody has chosen would reach size through the advised scenario, and give too few nodes.
func TestNextStatesNoStartThatIsNotInDoubt(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	writeSpreadJobs(t)

	brief := oneLineBrief(t, "run log.csv --nodes 4x8 --policy kueue --steps")
	if !strings.Contains(brief, "gangplan advise") || strings.Contains(brief, "workload.start") {
		t.Error(brief)
	}
}

func TestNextFollowsTheStartAndTheRecord(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	// pairs returns two jobs every three hours. The second is recorded to wait for the first.
	pairs := func(days, wait int) (rows string) {
		for i := range 8 * days {
			rows += fmt.Sprintf("%d,3600,8,0\n%[1]d,3600,8,%d\n", i*3*3600, wait)
		}
		return rows
	}
	const withWaits, without = "submit_seconds,duration_seconds,gpus,recorded_wait_seconds\n", "submit_seconds,duration_seconds,gpus,note\n"
	t.Chdir(t.TempDir())
	for _, c := range []struct{ name, log, flags, want string }{
		{"a good match needs no backtest", withWaits + pairs(8, 3600), "--nodes 1x8", "plan"},
		{"a plan audits a poor one", withWaits + pairs(8, 36000), "--nodes 1x8", "plan"},
		{"unless the log is too short", withWaits + pairs(5, 36000), "--nodes 1x8", "backtest"},
		{"no start needs a change", without + pairs(5, 0) + "432000,360000,8,0\n", "--nodes 2x8", "plan"},
	} {
		write(t, "log.csv", c.log)
		brief, _ := gangplan(t, exitOK, strings.Fields("run log.csv --policy backfill --steps -o brief "+c.flags)...)
		got := ""
		if next := nextOf(brief); next != nil {
			got = next[0]
		}
		if got != c.want {
			t.Errorf("%s:\n%s", c.name, brief)
		}
	}
}

func TestABacktestOfQuietJobsDoesNotOpenWithAGoodMatch(t *testing.T) {
	log := "submit_seconds,duration_seconds,gpus,recorded_wait_seconds\n"
	for i := range 200 {
		log += fmt.Sprintf("%d,3600,8,1\n", 7200*i)
	}
	t.Chdir(t.TempDir())
	write(t, "log.csv", log)

	brief := oneLineBrief(t, "backtest log.csv --nodes 1x8")
	if !strings.Contains(brief, "> Do not rely on this match") || strings.Count(brief, "hardly wait,") != 1 {
		t.Error(brief)
	}
}

// A drawnJob has its times in seconds.
type drawnJob struct {
	submit, start, duration, gpus int
	team                          string
}

// drawJobs returns ten days of two teams, which load six nodes of eight GPUs to about two thirds. Each job starts
// once enough GPUs are free of earlier jobs.
func drawJobs(r *rand.Rand) (jobs []drawnJob) {
	freeFrom := make([]int, 48)
	for now := 0; now < 10*86400; now += 1 + r.IntN(4000) {
		j := drawnJob{submit: now, duration: 600 + r.IntN(17000), gpus: []int{1, 1, 2, 4, 8, 8, 16, 16}[r.IntN(8)], team: []string{"a", "a", "b"}[r.IntN(3)]}
		slices.Sort(freeFrom)
		j.start = max(now, freeFrom[j.gpus-1])
		copy(freeFrom, slices.Repeat([]int{j.start + j.duration}, j.gpus))
		jobs = append(jobs, j)
	}
	return jobs
}

type logFormat struct {
	file, source, header string
	row                  func(id int, j drawnJob) string
}

func dateOf(seconds int, layout string) string {
	return time.Date(2026, 1, 5, 0, 0, seconds, 0, time.UTC).Format(layout)
}

func logFormats() []logFormat {
	const slurm = "2006-01-02T15:04:05"
	nodes := func(j drawnJob) int { return max(1, j.gpus/8) }
	times := func(j drawnJob, layout, separator string) string {
		return strings.Join([]string{dateOf(j.submit, layout), dateOf(j.start, layout), dateOf(j.start+j.duration, layout)}, separator)
	}
	return []logFormat{
		{"table.csv", "assumed", "id,submit_seconds,duration_seconds,gpus,queue", func(id int, j drawnJob) string {
			return fmt.Sprintf("%d,%d,%d,%d,%s", id, j.submit, j.duration, j.gpus, j.team)
		}},
		{"sacct.txt", "format", "JobID|Submit|Start|End|AllocTRES|Partition|State", func(id int, j drawnJob) string {
			return fmt.Sprintf("%d|%s|gres/gpu=%d,node=%d|%s|COMPLETED", id, times(j, slurm, "|"), j.gpus, nodes(j), j.team)
		}},
		{"helios.csv", "format", "job_id,vc,gpu_num,node_num,submit_time,start_time,end_time", func(id int, j drawnJob) string {
			return fmt.Sprintf("%d,%s,%d,%d,%s", id, j.team, j.gpus, nodes(j), times(j, time.DateTime, ","))
		}},
		{"eagle.csv", "format", "job_id,partition,wallclock_req,nodes_req,gpus_req,run_time,submit_time,start_time,end_time", func(id int, j drawnJob) string {
			return fmt.Sprintf("%d,%s,86400,%d,%d,%d,%s", id, j.team, nodes(j), j.gpus, j.duration, times(j, time.DateTime, ","))
		}},
		{"log.swf", "format", "; Version: 2.2", func(id int, j drawnJob) string {
			return fmt.Sprintf("%d %d %d %d %d -1 -1 %[5]d -1 -1 1 1 1 -1 1 %d -1 -1", id, j.submit, j.start-j.submit, j.duration, j.gpus, j.team[0]-'a'+1)
		}},
	}
}

// input writes a log, and returns the arguments for it.
func (f logFormat) input(t *testing.T, jobs []drawnJob, hasQuotas bool) string {
	rows := []string{f.header}
	for i, j := range jobs {
		rows = append(rows, f.row(i+1, j))
	}
	write(t, f.file, strings.Join(rows, "\n")+"\n")

	quotas := " --quotas a=24,b=24"
	if strings.HasSuffix(f.file, ".swf") {
		quotas = " --quotas 1=24,2=24"
	}
	if !hasQuotas {
		quotas = " --quotas none"
	}
	return f.file + " --nodes 6x8" + quotas
}

// forDrawnLogs tries some seeds in each format, with and without quotas.
func forDrawnLogs(t *testing.T, formats []logFormat, seeds int, check func(t *testing.T, input string, f logFormat)) {
	fulltest.Only(t, "it runs dozens of whole commands")
	for i, f := range formats {
		for seed := range 2 * seeds {
			t.Run(fmt.Sprint(f.file, "/", seed), func(t *testing.T) {
				t.Chdir(t.TempDir())
				jobs := drawJobs(rand.New(rand.NewPCG(uint64(seed), uint64(i))))
				check(t, f.input(t, jobs, seed%2 == 1), f)
			})
		}
	}
}

func TestEveryCommandNamesTheSameToday(t *testing.T) {
	forDrawnLogs(t, logFormats(), 1, func(t *testing.T, input string, f logFormat) {
		for flags, want := range map[string][2]string{"": {"backfill", f.source}, " --policy kueue": {"gang", "stated"}} {
			run := resultOf(t, "run "+input+flags+" --steps --replays 1")
			sweep := resultOf(t, "sweep "+input+flags+" --steps --replays 1 --vary nodes=6,7 --plots=false --out sweep"+want[0])
			plan, _ := gangplan(t, exitOK, strings.Fields("plan "+input+flags+" --target p95<=30d -o json")...)
			advice := resultOf(t, "advise "+input+flags+" --runs 12")

			if got := valueAt(t, run, "today/source"); got != strconv.Quote(want[1]) {
				t.Errorf("%q: the source is %s, want %s", flags, got, want[1])
			}
			if a, b := valueAt(t, run, "today/source"), valueAt(t, sweep, "today/source"); a != b {
				t.Errorf("%q: the source is %s in run, and %s in sweep", flags, a, b)
			}

			// Where nothing shows the scheduler, run also answers for Kubernetes, and its key today follows its headline.
			if want[1] == "assumed" {
				run = resultOf(t, "run "+input+" --policy backfill --steps --replays 1")
			}
			named := []string{valueAt(t, run, "today/policy"), valueAt(t, sweep, "today/policy"), valueAt(t, advice, "policy"), valueAt(t, plan, "input/policy")}
			if got := strings.Join(named, ""); got != strings.Repeat(strconv.Quote(want[0]), len(named)) {
				t.Errorf("%q: run, sweep, advise and plan name %s, want %s", flags, named, want[0])
			}
			const delay = "today/metrics/delay.work_seconds"
			if a, b := valueAt(t, run, delay), valueAt(t, sweep, delay); a != b {
				t.Errorf("%q: today's work delay is %s in run, and %s in sweep", flags, a, b)
			}
		}
	})
}

// nextOf returns the arguments of the command under Next, or nil.
func nextOf(brief string) []string {
	m := regexp.MustCompile(`(?s)Next:  .*?:\n +gangplan (.*?)\nMore:`).FindStringSubmatch(brief)
	if m == nil {
		return nil
	}
	return words(strings.ReplaceAll(m[1], "\\\n", " "))
}

func TestFollowingNextKeepsTheHeadline(t *testing.T) {
	forDrawnLogs(t, logFormats()[:2], 3, func(t *testing.T, input string, _ logFormat) {
		brief, _ := gangplan(t, exitOK, strings.Fields("run "+input+" -o brief")...)

		// A backtest leads to advise, once it has written its scenario.
		later := brief
		for range 3 {
			args := nextOf(later)
			if args == nil || args[0] == "cluster" { // that would read a real cluster
				break
			}
			later, _ = gangplan(t, exitOK, append(args, "-o", "brief")...)
			if args[0] == "advise" || args[0] == "plan" {
				break
			}
		}

		proposal, _, _ := strings.Cut(strings.ToLower(headlineOf(brief)), ". ")
		for _, change := range []string{"pack pods", "admit whole gangs", "queues borrow", "topology"} {
			if strings.Contains(proposal, change) && !strings.Contains(strings.ToLower(headlineOf(later)), change) {
				t.Errorf("after\n%s\nthe commands end in\n%s", brief, later)
			}
		}
	})
}

var worthOfAChange = regexp.MustCompile(`shorten the (delays|job delay) (?:(further than|no further than) (\d+)|as much as (?:(\d+) (?:to|or) )?(\d+))`)

// worthsIn returns the bounds in nodes of the recommended changes in a sweep's brief, by the delay that they match.
func worthsIn(brief string) map[string][2]float64 {
	worths := map[string][2]float64{}
	for _, m := range worthOfAChange.FindAllStringSubmatch(headlineOf(brief), -1) {
		number := func(i int) float64 {
			n, _ := strconv.ParseFloat(m[i], 64) // 0 for an absent bound
			return n
		}
		switch m[2] {
		case "further than":
			worths[m[1]] = [2]float64{number(3), math.Inf(1)}
		case "no further than":
			worths[m[1]] = [2]float64{0, number(3)}
		default:
			worths[m[1]] = [2]float64{cmp.Or(number(4), number(5)), number(5)}
		}
	}
	return worths
}

func TestASweepsBoundHoldsOverEverySize(t *testing.T) {
	compared := 0
	forDrawnLogs(t, logFormats()[:1], 2, func(t *testing.T, input string, _ logFormat) {
		sweep := func(nodes string) string {
			brief, _ := gangplan(t, exitOK, strings.Fields("sweep "+input+" --plots=false --out sizes -o brief --vary nodes="+nodes)...)
			return brief
		}
		coarse, fine := sweep("6,8,10"), sweep("6..10")
		for change, bound := range worthsIn(coarse) {
			exact, isNamed := worthsIn(fine)[change]
			if !isNamed {
				continue // it shares its clause with another
			}
			compared++
			if exact[0] < bound[0] || exact[1] > bound[1] {
				t.Errorf("the worth of %s in\n%s\ndoes not hold in\n%s", change, coarse, fine)
			}
		}
	})
	if compared == 0 {
		t.Error("no sweep gives a worth")
	}
}

func TestAShardKeepsTheResultsOfASweepThatMatchesPoorly(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	log := "submit_seconds,duration_seconds,gpus,recorded_wait_seconds\n0,3600,16,0\n"
	for i := range 40 {
		log += fmt.Sprintf("%d,3600,1,18000\n", (i+1)*3*3600)
	}
	write(t, "log.csv", log)

	brief := oneLineBrief(t, "sweep log.csv --nodes 2x8 --policy backfill --steps --vary nodes=2,3 --out sizes")
	gangplan(t, exitOK, strings.Fields("sweep -f sizes/study.yaml --out sizes --shard 0/2")...)
	if _, err := os.Stat("sizes/sweep.json"); err != nil || !strings.Contains(brief, "Find out why jobs waited") {
		t.Errorf("%v\n%s", err, brief)
	}
}

func TestEverySweepOfASmallLogHasReplaysUnlessTheyAreStated(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	write(t, "log.csv", "submit_seconds,duration_seconds,gpus\n0,36000,1\n10,3600,8\n")
	for flags, want := range map[string]string{"--out own": "means of 5 replays", "--out stated --replays 2": "means of 2 replays"} {
		oneLineBrief(t, "sweep log.csv --nodes 2x8 --policy kueue --vary ties=first,random --plots=false "+flags)
		page, _ := gangplan(t, exitOK, "report", strings.Fields(flags)[1], "-o", "-")
		if !strings.Contains(page, want) {
			t.Errorf("%s: the page lacks %q", flags, want)
		}
	}
}

func TestAWhatIfTakesTheReplaysOfASweep(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	write(t, "log.csv", "submit_seconds,duration_seconds,gpus\n0,36000,1\n10,3600,8\n")
	const line = "run log.csv --nodes 2x8 --policy kueue --set outage=1@5s+1h"
	for flags, want := range map[string]bool{" -o brief": false, " -o brief --replays 1": true} {
		out, _ := gangplan(t, exitOK, strings.Fields(line+flags)...)
		if got := strings.Contains(out, "Each row comes from one replay"); got != want {
			t.Errorf("%s: one replay = %v, want %v", flags, got, want)
		}
	}

	piped, _ := gangplan(t, exitOK, strings.Fields(line+" -o csv")...)
	stated, _ := gangplan(t, exitOK, strings.Fields(line+" -o csv --replays 5")...)
	if piped != stated {
		t.Error("the CSV lacks the replays of the brief")
	}
}
