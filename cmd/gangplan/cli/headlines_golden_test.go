package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/dev/reporttest"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
)

// A catalogue collects one headline of each kind.
type catalogue struct {
	strings.Builder
	t *testing.T

	qualifications int // the reservations and premises that were looked for on slides
}

func (c *catalogue) section(title string) { fmt.Fprintf(c, "## %s\n\n", title) }

func (c *catalogue) add(kind string, sentences ...string) {
	fmt.Fprintf(c, "%s\n> %s\n\n", kind, strings.Join(sentences, "\n> "))
}

func (c *catalogue) addBrief(kind string, b answer.Brief, findings ...notice.Note) {
	a := &answer.Answer{Brief: &b, Findings: findings}
	c.add(kind, a.Screen(answer.Text).Headline...)
	c.expectQualified(kind, plots.Slide{Chart: &plots.Chart{}, Answer: a, IsFirst: true}.Alone(), a)
}

// expectQualified requires a slide to have the first sentence of an answer, with each reservation and premise.
func (c *catalogue) expectQualified(kind string, slide *figure.Chart, a *answer.Answer) {
	c.t.Helper()
	headline := a.Slide().Headline
	if title, _, _ := strings.Cut(slide.Title, " The purchase adds "); title != headline[0].Text {
		c.t.Errorf("%s: the title is %q, want %q", kind, slide.Title, headline[0].Text)
	}

	for _, sentence := range headline[1:] {
		if !sentence.Qualifies {
			continue
		}
		c.qualifications++
		if !strings.Contains(slide.Subtitle, sentence.Text) {
			c.t.Errorf("%s: the slide lacks %q, and has %q", kind, sentence.Text, slide.Subtitle)
		}
	}
}

// expectQualifiedFolder does that for the slide of a command's folder. A refusal writes no folder, or one without a chart.
func (c *catalogue) expectQualifiedFolder(t *testing.T, kind, folder string) {
	t.Helper()
	if entries, _ := os.ReadDir(folder); len(entries) == 0 {
		return
	}

	cmd := &cobra.Command{}
	cmd.SetContext(t.Context())
	cmd.SetErr(io.Discard)
	page, err := (&replayFlags{}).page(cmd, []string{folder}, true)
	if err != nil {
		t.Fatalf("%s: %v", kind, err)
	}
	if slide := page.FirstChart(); slide != nil {
		c.expectQualified(kind, slide, page.Answer())
	}
}

// addCommand adds the headline of a command line on a scenario, which it calls s.yaml.
func (c *catalogue) addCommand(t *testing.T, kind, scenario, line string) {
	t.Helper()
	c.addWithExit(t, exitOK, kind, scenario, line)
}

func (c *catalogue) addWithExit(t *testing.T, code int, kind, scenario, line string) {
	t.Helper()
	write(t, "s.yaml", scenarioHead+scenario)
	args := strings.Fields(line + " -o brief")
	if args[0] != "compare" && !slices.Contains(args, "--out") {
		args = append(args, "--out", t.TempDir())
	}
	brief, _ := gangplan(t, code, args...)
	if at := slices.Index(args, "--out"); at >= 0 {
		c.expectQualifiedFolder(t, kind, args[at+1])
	}

	var lines []string
	for line := range strings.SplitSeq(brief, "\n") {
		if sentence, isHeadline := strings.CutPrefix(line, "> "); isHeadline {
			lines = append(lines, sentence)
		}
	}
	c.add(kind, lines...)
}

// The golden file lets a maintainer read all that gangplan may conclude. The slide of each kind keeps what qualifies its title.
func TestEachKindOfHeadline(t *testing.T) {
	if testing.Short() {
		t.Skip("makes many whole searches")
	}
	golden, err := filepath.Abs("testdata/headlines.golden")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(scratchCheckout(t))

	c := catalogue{t: t}
	c.addStops(t)
	c.addCauses()
	c.addOverloads()
	c.addRecommendations()
	c.addRankings(t)
	c.addPlans(t)
	c.addRefusals(t)
	c.addSizes(t)
	c.addHardware(t)
	c.addBacktests(t)
	c.addSweeps(t)
	reporttest.GoldenFile(t, golden, c.String())
	if c.qualifications < 10 {
		t.Errorf("only %d reservations and premises were looked for on slides", c.qualifications)
	}
}

// sampleSite is that of the README.
const sampleSite = "docs/guides/month.csv --nodes 3x4x8"

const oneNodeOfEight = "cluster: {synthetic: {hosts: 1, gpus: 8}}\n"

func (c *catalogue) addStops(t *testing.T) {
	c.section("A finding stops the answer")
	c.addBrief("any command", answer.Brief{}, coverage.Hole{Lacks: coverage.OtherUsers, Detail: "the jobs of other users"}.Note())

	write(t, "short.csv", "submit_hours,duration_hours,gpus\n0,2,8\n1,2,8\n")
	write(t, "own.csv", "submit_hours,duration_hours,gpus,user\n0,2,8,a\n1,2,8,a\n")
	c.addCommand(t, "advise, on a short log", oneNodeOfEight+"workload: {trace: short.csv}", "advise -f s.yaml")
	c.addCommand(t, "advise, on a doubtful load", oneNodeOfEight+"workload: {trace: own.csv}", "advise -f s.yaml")
}

func (c *catalogue) addCauses() {
	c.section("A cause of the real waiting leads")
	held := func(jobs metrics.HeldJobs) metrics.CauseDetail { return metrics.CauseDetail{Held: &jobs} }
	ofUser := metrics.RecordedLimit{Kind: metrics.OfUser, Names: []string{"u1"}, GPUs: 32}
	ofQueues := metrics.RecordedLimit{Kind: metrics.OfQueue, Names: []string{"llm", "vision"}, GPUs: 48}

	for _, row := range []struct {
		kind     metrics.CauseKind
		evidence metrics.CauseDetail
	}{
		{metrics.CauseLimit, metrics.CauseDetail{Limit: &ofUser}},
		{metrics.CauseLimit, metrics.CauseDetail{Limit: &ofQueues}},
		{metrics.CauseOutage, metrics.CauseDetail{Outages: &metrics.RecordedOutages{Count: 1, Seconds: 36000, LongestDay: 9}}},
		{metrics.CauseDailyRule, held(metrics.HeldJobs{Daily: &metrics.DailyStart{Jobs: 120, Time: "18:00"}})},
		{metrics.CauseSlowStart, held(metrics.HeldJobs{SlowStart: &metrics.SlowStart{LeastSeconds: 900}})},
		{metrics.CauseFewerNodes, held(metrics.HeldJobs{Ceiling: &metrics.Ceiling{GPUs: 64, FirstDay: 3, LastDay: 8}})},
		{metrics.CauseFewerNodes, held(metrics.HeldJobs{Ceiling: &metrics.Ceiling{GPUs: 64, LastDay: 8, EndsWithGrowth: true}})},
		{metrics.CauseLiftedLimit, held(metrics.HeldJobs{Lifted: &metrics.LiftedLimit{Limit: ofUser, Recovery: metrics.Recovery{Day: 9}}})},
		{metrics.CauseReservation, held(metrics.HeldJobs{Reserved: &metrics.Reservation{Owner: "user u1"}})},
		{metrics.CausePartOfNode, held(metrics.HeldJobs{})},
		{metrics.CausePartOfNode, held(metrics.HeldJobs{Lacked: metrics.LackedMemory})},
		{metrics.CauseStrictOrder, held(metrics.HeldJobs{})},
		{metrics.Unexplained, held(metrics.HeldJobs{Few: &metrics.FewJobs{Jobs: 22, Job: "1017"}})},
	} {
		waiting := &metrics.RecordedWaiting{Causes: []metrics.Cause{metrics.NewCause(row.kind, 0.6, row.evidence)}, InOrder: true}
		c.addBrief(string(row.kind), answer.Brief{Check: &metrics.LogCheck{Waiting: waiting, LacksWaiting: true}})
	}

	rest := &metrics.RecordedWaiting{Causes: []metrics.Cause{}, Unexplained: &metrics.Cause{Kind: metrics.Unexplained, Share: 0.6}}
	addRest := func(name string, weeks ...*float64) {
		history := metrics.LogHistory{WeeklyP95Seconds: weeks, BusyShare: 0.38}
		c.addBrief(name, answer.Brief{Check: &metrics.LogCheck{Waiting: rest, LacksWaiting: true, LogHistory: history}})
	}
	addRest("unexplained, with the recorded starts of some weeks", new(144000.0), new(28.0), new(27.0))
	addRest("unexplained, with those of one week")
}

func (c *catalogue) addOverloads() {
	c.section("The cluster is overloaded")
	c.addBrief("for long", answer.Brief{Overload: &answer.Overload{DemandGPUs: 140, GPUs: 96}})
	c.addBrief("in a short log", answer.Brief{Overload: &answer.Overload{DemandGPUs: 110, GPUs: 96, MayPass: true}})
	c.addBrief("at every size of a sweep", answer.Brief{Overload: &answer.Overload{DemandGPUs: 140, GPUs: 128, IsOfLargestSize: true}})
}

func (c *catalogue) addRecommendations() {
	c.section("The recommendation of run, demo, advise and sweep")
	keep := &metrics.Recommendation{Before: metrics.Delays{WorkSeconds: 17000, JobSeconds: 9000}}
	change := func(action string) *metrics.Recommendation {
		return &metrics.Recommendation{Changes: []string{action}, Action: action, Before: keep.Before, After: metrics.Delays{WorkSeconds: 2760, JobSeconds: 960}}
	}
	guessed := change("use Kueue with topology")
	guessed.NeedsGuessedNetwork = true
	deadlocked := change("admit whole gangs")
	deadlocked.Before.UndoneGPUHours = 640
	burst := metrics.RecordedBurst{User: "u1", Jobs: 900, Share: 0.8, OthersP95Seconds: 7200}
	limited := burst
	limited.Limit = &metrics.RaisedLimit{GPUs: 64, OthersP95Seconds: 600}
	realWait := &metrics.RealWait{RecordedSeconds: 10800, LowSeconds: 1800, HighSeconds: 7200}

	add := func(kind string, d ranking.Decision) {
		var b answer.Brief
		b.State(d.Statement())
		c.addBrief(kind, b)
	}
	add("a change", ranking.Decision{Recommendation: change("pack pods and let the queues borrow")})
	add("for an unknown scheduler", ranking.Decision{Recommendation: change("pack pods"), Concerns: []string{"you run kube-scheduler"}})
	add("for a guessed network", ranking.Decision{Recommendation: guessed})
	add("that finishes more work", ranking.Decision{Recommendation: deadlocked})
	add("no change", ranking.Decision{Recommendation: keep})
	inPlace := *keep
	inPlace.Declined = &metrics.Declined{Changes: []string{"packing"}, Action: "pack pods", After: deadlocked.After, Reason: metrics.LogIsAsGood}
	add("as the log has the gain", ranking.Decision{Recommendation: &inPlace})
	add("with unknown quotas", ranking.Decision{Recommendation: keep, Premises: []string{ranking.OnePool}})
	add("for jobs that lack nodes", ranking.Decision{Recommendation: keep, MoreNodes: &metrics.MoreNodes{Added: 3, WorkDelaySeconds: 900, JobDelaySeconds: 600}})
	add("whose waits the log corrects", ranking.Decision{Recommendation: keep, MoreNodes: &metrics.MoreNodes{Added: 3, RealP95: realWait}})
	add("a burst", ranking.Decision{Recommendation: keep, Burst: &burst})
	add("that delays the others", ranking.Decision{Recommendation: keep, Burst: &limited})
}

func (c *catalogue) addRankings(t *testing.T) {
	c.section("The ranking of run and compare")
	urgent := func(submit string) string {
		return oneNodeOfEight + `queues: [{name: q, preemption: {withinClusterQueue: LowerPriority}}]
workload: {jobs: [{id: train, gpus: 8, duration: 10h}, {id: urgent, submit: ` + submit + `, gpus: 8, duration: 1h, priority: 10}]}`
	}
	c.addCommand(t, "one policy", urgent("9h"), "run -f s.yaml --policy gang")
	c.addCommand(t, "a winner", urgent("9h"), "run -f s.yaml --policy gang,backfill")
	c.addCommand(t, "a tie", urgent("9h"), "run -f s.yaml --policy gang,gang-topology")
	c.addCommand(t, "a trade-off", urgent("1h"), "run -f s.yaml --policy gang,backfill")
	c.addCommand(t, "whose waiting no row changes", "", "run "+sampleSite+" --policy per-pod,gang,gang-topology")
	c.addCommand(t, "no finished job", oneNodeOfEight+"workload: {jobs: [{id: a, gpus: 16, duration: 1h}]}", "run -f s.yaml")
	c.addCommand(t, "a what-if", batches{jobs: 6, atOnce: 4}.onNodes(t, 4), "run -f s.yaml --set scale.cluster=1.5")

	write(t, "s.yaml", scenarioHead+urgent("9h"))
	for _, policy := range []string{"gang", "backfill"} {
		gangplan(t, exitOK, "sweep", "-f", "s.yaml", "--policy", policy, "--vary", "nodes=1,2", "--plots=false", "--out", policy)
	}
	c.addCommand(t, "in several settings", "", "compare gang backfill")
}
