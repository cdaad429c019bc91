package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func textOf(t testing.TB, name string) string {
	t.Helper()
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func inOneCohort(manifests string) string {
	return strings.ReplaceAll(manifests, "  namespaceSelector", "  cohortName: all\n  namespaceSelector")
}

// inFolderWithMonth returns the example's manifests, in a working directory with their log.
func inFolderWithMonth(t *testing.T) string {
	manifests, log := textOf(t, "../../../docs/examples/before.yaml"), textOf(t, "../../../docs/guides/month.csv")
	t.Chdir(t.TempDir())
	write(t, "jobs.csv", log)
	return manifests
}

const reviewLine = "check --before a.yaml --after b.yaml --trace jobs.csv --nodes 3x4x8 "

func TestReviewOfManifests(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	kueue := inFolderWithMonth(t)
	yunikorn := `partitions: [{name: default, queues: [{name: root, queues: [{name: llm, resources: {max: {nvidia.com/gpu: 48}}},
  {name: speech, resources: {max: {nvidia.com/gpu: 16}}}, {name: vision, resources: {max: {nvidia.com/gpu: 32}}}]}]}]`
	edit := strings.ReplaceAll
	checked := edit(kueue, "  namespaceSelector", "  admissionChecksStrategy: {admissionChecks: [{name: x}]}\n  namespaceSelector")
	const check = "---\n{apiVersion: kueue.x-k8s.io/v1beta2, kind: AdmissionCheck, metadata: {name: x}, spec: {controllerName: a/b}}"
	renamed, stopped := edit(kueue, "speech", "audio"), edit(kueue, "Queue: llm", "Queue: llm, stopPolicy: Hold")
	for _, c := range []struct {
		before, after, flags string
		exit                 int
		verdict              gate.Decision
		want, codes          string
	}{
		{kueue, edit(kueue, "8Ti", "8192Gi"), "", exitOK, gate.Unchanged, "unchanged", ""},
		{kueue, inOneCohort(kueue), "--protect speech", exitOK, gate.IsBetter, "cohortName: unset → all", ""},
		{kueue, edit(kueue, ": 16}", ": 12}"), "--protect speech", exitFailed, gate.IsWorse, "protected queue speech", ""},
		{kueue, renamed, "", exitFailed, gate.IsWorse, "345 jobs of speech no longer have a queue", "jobs-keep-queue"},
		{kueue, renamed, "--queue speech=audio", exitOK, gate.NoWorse, "ClusterQueue/audio: added", ""},
		{renamed, edit(renamed, ": 16}", ": 8}"), "", exitFailed, gate.NotJudged, "16 → 8", "unmatched-queues unused-queue"},
		{kueue, stopped, "", exitFailed, gate.IsWorse, "218 jobs of llm wait in a stopped queue", ""},
		{stopped, inOneCohort(stopped), "", exitOK, gate.IsBetter, "falls", "queue-never-runs"},
		{kueue, checked + check, "", exitFailed, gate.NotJudged, "admissionChecks", ""},
		{kueue, checked, "--allow-unmodelled", exitFailed, gate.IsWorse, "admits nothing", ""},
		{kueue, edit(kueue, "v1beta2", "v1"), "", exitFailed, gate.IsOutage, "not served", ""},
		{kueue, kueue + check, "", exitOK, gate.NotSimulated, "but not simulated", ""},
		{kueue, kueue + check, "--strict", exitFailed, gate.NotJudged, "AdmissionCheck/x", ""},
		{edit(kueue, "{name: gpu}", "{name: typo}"), kueue, "", exitOK, gate.IsRepair, "no such ResourceFlavor", ""},
		{"a: [", kueue, "", exitOK, gate.IsRepair, "a.yaml:1", ""},
		{kueue, checked + check, "--allow-unmodelled", exitOK, gate.NotJudged, "admissionChecks", ""},
		{kueue, edit(kueue, "{name: gpu}", "{name: gpu}\nspec: {nodeLabels: {a: b}}"), "", exitFailed, gate.NotJudged, "nodeLabels", "unknown-node-labels"},
		{kueue, yunikorn, "", exitFailed, gate.IsWorse, "gangs block each other rises from 0", ""},
		{yunikorn, edit(yunikorn, "16", "8"), "", exitFailed, gate.IsWorse, "of speech", ""},
	} {
		t.Run(c.want, func(t *testing.T) {
			write(t, "a.yaml", c.before)
			write(t, "b.yaml", c.after)
			summary := filepath.Join(t.TempDir(), "comment.md")
			out, _ := gangplan(t, c.exit, append(words(reviewLine+"-o json --github --junit junit.xml "+c.flags), "--summary", summary)...)
			var report gate.Report
			if err := json.Unmarshal([]byte(out), &report); err != nil {
				t.Fatal(err)
			}
			comment := textOf(t, summary)
			if report.Review.Verdict != c.verdict || !strings.Contains(comment, c.want) {
				t.Errorf("the verdict is %s:\n%s", report.Review.Verdict, comment)
			}
			if strings.Contains(textOf(t, "junit.xml"), "<failure") == report.Passed {
				t.Error("JUnit has another result")
			}
			for code := range strings.FieldsSeq(c.codes) {
				found := notice.List(report.Review.Findings).Only(notice.Code(code))
				if found == nil || !statesNote(strings.Split(comment, "\n")[2], found[0]) {
					t.Errorf("the headline lacks %s:\n%s", code, comment)
				}
			}
		})
	}
}

func TestReviewRefuses(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	kueue := inFolderWithMonth(t)
	write(t, "a.yaml", kueue)
	for _, c := range []struct{ after, flags, want string }{
		{strings.Replace(kueue, ": 16}", ": x}", 1), "", "b.yaml:37:"},
		{"---\n# nothing\n", "", "has no objects"},
		{"{apiVersion: v1, kind: Service, metadata: {name: a}}", "", "configures no scheduler"},
		{kueue, "--protect speach", `no queue or tier "speach"`},
		{kueue, "--queue speech=audio", `no queue "audio"`},
		{kueue, "--set kueue=0.17", "the manifests give kueue"},
		{kueue, "--update", "for a corpus"},
		{kueue, "--release kueue=newest", "expected a release"},
	} {
		write(t, "b.yaml", c.after)
		if _, stderr := gangplan(t, 2, words(reviewLine+c.flags)...); !strings.Contains(stderr, c.want) {
			t.Errorf("expected %q, got %s", c.want, stderr)
		}
	}
}

func TestFirstManifestsPassUnlessTheyAreBroken(t *testing.T) {
	kueue := inFolderWithMonth(t)
	write(t, "a.yaml", "---\n")
	write(t, "b.yaml", kueue)
	expectCommand(t, reviewLine, exitOK, "valid, but untested")
	write(t, "b.yaml", strings.Replace(kueue, "namespaceSelector: {}", "", 1))
	gangplan(t, 1, words(reviewLine)...)
}

func TestErrorIsAComment(t *testing.T) {
	write(t, "b.yaml", inFolderWithMonth(t))
	out, _ := gangplan(t, 2, words(reviewLine+"-o markdown --summary summary.md")...)
	if !strings.HasPrefix(out, "## ❌") || !strings.Contains(out, "a.yaml") || textOf(t, "summary.md") != out {
		t.Errorf("got %s", out)
	}
}

func TestCorpusWithManifests(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	kueue := inFolderWithMonth(t)
	write(t, "deploy.yml", kueue)
	write(t, "site.yaml", "apiVersion: gangplan/v1\nkind: Scenario\nmanifests: deploy.yml\n"+
		"cluster: {synthetic: {hosts: 12, gpus: 8}}\nworkload: {trace: jobs.csv}\n")
	gangplan(t, exitOK, "run", "-f", "site.yaml")
	gangplan(t, exitOK, "check", ".", "--update")
	for _, c := range []struct {
		manifests, by string
		exit          int
		want          string
	}{
		{kueue, "outcome", exitOK, "passed"},
		{inOneCohort(kueue), "outcome", exitOK, "job delay falls"},
		{strings.Replace(kueue, "namespaceSelector: {}", "", 1), "outcome", exitFailed, "admits nothing"},
		{inOneCohort(kueue), "metrics", exitFailed, "must be equal"},
		{strings.Replace(kueue, ": 48}", ": 24}", 1), "outcome", exitFailed, "30 jobs of llm no longer fit"},
		{strings.Replace(kueue, "{name: gpu}", "{name: gpu}\nspec: {nodeLabels: {a: b}}", 1), "outcome", exitFailed, "not modelled: ResourceFlavor/gpu"},
		{strings.Replace(kueue, "{name: gpu}", "{name: gpu}\nspec: {nodeLabels: {a: ''}}", 1), "outcome", exitFailed, "the labels that are empty"},
	} {
		write(t, "deploy.yml", c.manifests)
		if out, _ := gangplan(t, c.exit, "check", ".", "--by", c.by, "-o", "markdown"); !strings.Contains(out, c.want) {
			t.Errorf("expected %q in\n%s", c.want, out)
		}
	}
}

// BenchmarkReviewVenus reviews a cohort for the queues of Venus on one processor. It fails if that takes longer than
// 15 runs of the log with today's quotas.
func BenchmarkReviewVenus(b *testing.B) {
	shared := os.Getenv("GANGPLAN_SHARED")
	if shared == "" {
		b.Skip("GANGPLAN_SHARED is not set: the log is not shipped")
	}
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	venus, err := file.Load(filepath.Join(shared, "traces/helios-venus/scenario.yaml"))
	if err != nil {
		b.Fatal(err)
	}
	documents := strings.SplitAfter(textOf(b, "../../../docs/examples/before.yaml"), "---\n")
	manifests := documents[0]
	for _, q := range venus.Queues {
		manifests += strings.NewReplacer("llm", strings.ToLower(q.Name), "48", fmt.Sprint(int64(*q.Quota.GPU)/1000)).Replace(documents[1] + documents[2])
	}
	b.Chdir(b.TempDir())
	for name, text := range map[string]string{"a.yaml": manifests, "b.yaml": inOneCohort(manifests)} {
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			b.Fatal(err)
		}
	}
	input := []string{"--trace", filepath.Join(shared, "traces/helios-venus/jobs.csv.gz"), "--nodes", "135x8"}
	commands := [2][]string{
		{"run", "--policy", "gang", "--set", "queues=" + file.Inline(venus.Queues), "--set", "waitForPodsReady=null"},
		{"check", "--before", "a.yaml", "--after", "b.yaml"},
	}
	best := [2]time.Duration{time.Hour, time.Hour}
	for b.Loop() {
		for _, i := range []int{0, 1, 0, 1, 0} {
			var stderr strings.Builder
			start := time.Now()
			if code := execute(b.Context(), append(commands[i], input...), nil, io.Discard, &stderr); code != 0 {
				b.Fatalf("%s exits with %d: %s", commands[i][0], code, &stderr)
			}
			best[i] = min(best[i], time.Since(start))
		}
	}
	b.ReportMetric(float64(best[1])/float64(best[0]), "runs")
	if best[1] > 15*best[0] {
		b.Errorf("a run takes %v, and the review %v", best[0], best[1])
	}
}
