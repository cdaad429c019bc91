package cli

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/gate"
)

// logOfQueues has 60 jobs in some queues, none of which needs more than the least quota of the example's manifests.
func logOfQueues(seed uint64, queues ...string) string {
	draw := rand.New(rand.NewPCG(seed, 0))
	log, submit := "id,submit_seconds,duration_seconds,gpus,queue\n", 0
	for i := range 60 {
		submit += draw.IntN(600)
		log += fmt.Sprintf("j%d,%d,%d,%d,%s\n", i, submit, 600+draw.IntN(7200), 1<<draw.IntN(5), queues[draw.IntN(len(queues))])
	}
	return log
}

// inFolderWithCorpus has a scenario as a user writes it and one of init, and returns the example's manifests.
func inFolderWithCorpus(t *testing.T) string {
	kueue := inFolderWithMonth(t)
	write(t, "a.yaml", kueue)
	write(t, "may.csv", logOfQueues(1, "llm", "speech", "vision"))
	write(t, "june.csv", logOfQueues(2, "llm", "vision"))
	gangplan(t, exitOK, words("init --trace june.csv --nodes 3x4x8 --quotas llm=16,vision=16 --out corpus/june")...)
	write(t, "corpus/may.yaml", "apiVersion: gangplan/v1\nkind: Scenario\nmanifests: nowhere\n"+
		"cluster: {synthetic: {racks: 3, hosts: 4, gpus: 8}}\nworkload: {trace: {file: ../may.csv}}\n")
	return kueue
}

func gateReport(t *testing.T, line string) (report gate.Report) {
	t.Helper()
	out, _ := gangplan(t, exitOK, words(line+" --exit-zero -o json")...)
	if err := json.Unmarshal([]byte(out), &report); err != nil {
		t.Fatal(err)
	}
	return report
}

// weighty returns the findings that could change a verdict, and the guess of the uplinks.
func weighty(findings notice.Findings) []string {
	isKept := func(n notice.Note) bool { return n.InHeadline() || strings.Contains(n.Text, "uplinks at") }
	return notice.List(findings).Where(isKept).Strings()
}

const corpusLine = "check corpus --before a.yaml --after b.yaml "

func TestEachLogOfACorpusGetsTheVerdictOfItsOwnCheck(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	kueue := inFolderWithCorpus(t)
	for name, c := range map[string]struct {
		before, after string
		passes        bool
	}{
		"a cut of one log's queue": {kueue, strings.Replace(kueue, ": 16}", ": 8}", 1), false},
		"a cohort":                 {kueue, inOneCohort(kueue), true},
		"an outage":                {kueue, strings.ReplaceAll(kueue, "v1beta2", "v1"), false},
		"an invalid base":          {"a: [", kueue, true},
		"an empty base":            {"---\n", kueue, true},
	} {
		write(t, "a.yaml", c.before)
		write(t, "b.yaml", c.after)
		all := gateReport(t, corpusLine)
		if all.Passed != c.passes || len(all.Scenarios) != 2 {
			t.Fatalf("%s: passed = %v with %d logs, want %v with 2", name, all.Passed, len(all.Scenarios), c.passes)
		}

		for _, s := range all.Scenarios {
			line := fmt.Sprintf("check --before a.yaml --after b.yaml --trace %s.csv --nodes 3x4x8 --set replays=%d", s.Name, max(1, s.Replays))
			single := gateReport(t, line).Review
			if got, want := weighty(s.Findings), weighty(single.Findings); !slices.Equal(got, want) {
				t.Errorf("%s on %s: the weighty findings are %q, want %q", name, s.Name, got, want)
			}
			if s.Verdict != single.Verdict || !reflect.DeepEqual(s.Policies[0].Outcome, single.Outcome) {
				t.Errorf("%s on %s: %s with %+v, want %s with %+v", name, s.Name, s.Verdict, s.Policies[0].Outcome, single.Verdict, single.Outcome)
			}
		}
	}

	if baselines, _ := filepath.Glob("corpus/*.baseline.yaml"); baselines != nil {
		t.Errorf("the checks have written %v", baselines)
	}
}

func TestAFlagOfACorpusNeedsOnlyOneLogThatItSuits(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	write(t, "b.yaml", strings.ReplaceAll(inFolderWithCorpus(t), "speech", "audio"))
	gangplan(t, exitFailed, words(corpusLine)...)
	gangplan(t, exitOK, words(corpusLine+"--queue speech=audio")...)
	gangplan(t, exitOK, words(corpusLine+"--scenario june")...)
	for _, mistake := range []string{"--queue speach=audio", "--protect speach", "--nodes 4x8", "--trace may.csv", "--update", "--scenario july"} {
		gangplan(t, 2, words(corpusLine+mistake)...)
	}
}

func TestAnErrorReplacesTheJUnitReport(t *testing.T) {
	write(t, "b.yaml", inFolderWithCorpus(t))
	for _, mistake := range []string{"--before missing.yaml", "--update"} {
		gangplan(t, exitOK, words(corpusLine+"--junit report.xml")...)
		gangplan(t, 2, words(corpusLine+"--junit report.xml "+mistake)...)
		if report := textOf(t, "report.xml"); !strings.Contains(report, `tests="1" failures="1"`) {
			t.Errorf("after %s the report is\n%s", mistake, report)
		}
	}

	gangplan(t, 2, words(corpusLine+"--junit may.csv --update")...)
	if log, _ := os.ReadFile("may.csv"); !strings.HasPrefix(string(log), "id,") {
		t.Errorf("the error has replaced a file of the user with %s", log)
	}
}
