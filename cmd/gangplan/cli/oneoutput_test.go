package cli

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/report"
	"github.com/gangplan/gangplan/sim"
)

// writeTinyInputs writes twelve days of jobs on two nodes, whose second gang waits for the first, and returns the words for them
// as a log, as a dump and as a scenario.
func writeTinyInputs(t *testing.T) map[string]string {
	t.Helper()
	log := "id,submit_hours,duration_hours,gpus,recorded_wait_hours\n"
	for day := range 12 {
		log += fmt.Sprintf("a%[1]d,%[1]d,6,16,0\nb%[1]d,%[1]d,2,16,6\n", 24*day)
	}
	write(t, "log.csv", log)

	const node = `{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n%d"},
  "status": {"allocatable": {"nvidia.com/gpu": "8", "cpu": "96", "memory": "1Ti", "pods": "110"}}}`
	if err := os.Mkdir("dump", 0o777); err != nil {
		t.Fatal(err)
	}
	write(t, "dump/nodes.json", fmt.Sprintf(`{"apiVersion": "v1", "kind": "List", "items": [`+node+", "+node+"]}", 1, 2))
	write(t, "scenario.yaml", scenarioHead+"cluster: {synthetic: {hosts: 2, gpus: 8}}\nworkload: {trace: log.csv}\npolicies: [{name: gang}]\n")
	return map[string]string{"log": "log.csv --nodes 2x8 --policy kueue", "dump": "dump --trace log.csv", "scenario": "-f scenario.yaml"}
}

// formatsOf reads the values of -o from the help of a command.
func formatsOf(t *testing.T, command string) []string {
	t.Helper()
	help, _ := gangplan(t, exitOK, command, "--help")
	listed := regexp.MustCompile(`--output string +one of ([a-z, ]+)`).FindStringSubmatch(strings.Join(strings.Fields(help), " "))
	if listed == nil {
		t.Fatalf("the help of %s lists no formats:\n%s", command, help)
	}
	return strings.Split(strings.TrimSpace(listed[1]), ", ")
}

// An effort is all that a command does but print.
type effort struct {
	Digests []sim.Digest
	Files   map[string]string
}

// effortOf runs a command, which may write the folder out.
func effortOf(t *testing.T, args []string) (e effort, printed string) {
	t.Helper()
	if err := os.RemoveAll("out"); err != nil {
		t.Fatal(err)
	}
	runs, printed := runsOf(t, args)
	for _, run := range runs {
		e.Digests = append(e.Digests, run.Result.Digest)
	}
	slices.Sort(e.Digests)
	e.Digests = slices.Compact(e.Digests)

	e.Files = map[string]string{}
	err := filepath.WalkDir("out", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			e.Files[path] = contentOf(t, path)
		}
		return err
	})
	if err != nil && slices.Contains(args, "--out") {
		t.Fatal(err)
	}
	return e, printed
}

// expectOneOutput runs a command in each of its formats.
func expectOneOutput(t *testing.T, line string) {
	t.Helper()
	args := strings.Fields(line)
	var efforts []way[effort]
	printed := map[string]string{}
	for _, format := range formatsOf(t, args[0]) {
		e, text := effortOf(t, append(slices.Clip(args), "-o", format))
		efforts = append(efforts, way[effort]{line + " -o " + format, e})
		printed[format] = text
	}
	expectOneAnswer(t, efforts...)

	var result struct{ Answer answer.Result }
	if err := json.Unmarshal([]byte(printed["json"]), &result); err != nil || len(result.Answer.Headline) == 0 {
		t.Fatalf("%s: the answer is %+v (%v)", line, result.Answer, err)
	}
	for format, text := range printed {
		hasOnlyRows := format == "csv" || format == answer.RowsFormat || format == "benchfmt"
		for _, sentence := range result.Answer.Headline {
			if format == "brief" {
				sentence = withoutRepeats(sentence)
			}
			if !hasOnlyRows && !strings.Contains(lettersOf(text), lettersOf(sentence)) {
				t.Errorf("%s -o %s lacks %q:\n%s", line, format, sentence, text)
			}
		}
	}
}

// lettersOf leaves out what a format adds to a sentence, such as marks, escapes and breaks.
func lettersOf(text string) string {
	return regexp.MustCompile(`[^a-z0-9]+`).ReplaceAllString(strings.ToLower(text), "")
}

func TestEveryFormatHasOneAnswerAndOneEffort(t *testing.T) {
	if testing.Short() {
		t.Skip("runs each command in each format")
	}
	examples := absolute(t, "docs/examples")
	t.Chdir(t.TempDir())

	// A search on several processors runs ahead, so its simulations would depend on their timing.
	const purchase = " --target p95<=1h --parallel 1"
	commands := []string{"run", "advise", "backtest", "size" + purchase, "plan" + purchase, "sweep --vary nodes=2,4 --plots=false" + purchase}
	for form, input := range writeTinyInputs(t) {
		for _, command := range commands {
			t.Run(strings.Fields(command)[0]+"/"+form, func(t *testing.T) { expectOneOutput(t, command+" "+input+" --out out") })
		}
	}

	for _, policy := range []string{"gang", "backfill"} {
		gangplan(t, exitOK, "run", "-f", "scenario.yaml", "--policy", policy, "--out", policy)
	}
	expectOneOutput(t, "compare gang backfill")
	write(t, "llm.csv", "submit_hours,duration_hours,gpus,queue\n0,6,24,llm\n0,6,24,llm\n")
	expectOneOutput(t, fmt.Sprintf("check --before %[1]s/smaller-quota.yaml --after %[1]s/before.yaml --trace llm.csv --nodes 3x4x8", examples))
}

func TestInspectHasTheStuckGangsOfAPlan(t *testing.T) {
	type stuckGangs struct {
		Incomplete []map[string]any `json:"incomplete_gangs"`
	}
	dump := absolute(t, "docs/examples/stuck")
	inspected := answerOf[stuckGangs](t, "cluster inspect "+dump)
	if len(inspected.Incomplete) == 0 {
		t.Fatal("the example has no stuck gang")
	}
	expectOneAnswer(t, way[stuckGangs]{"cluster inspect", inspected}, way[stuckGangs]{"plan", answerOf[stuckGangs](t, "plan "+dump)})
}

// TestTheExamplesOfTheJSONPage runs each command that is piped into jq, and compares the lines under it.
func TestTheExamplesOfTheJSONPage(t *testing.T) {
	if testing.Short() {
		t.Skip("replays a month for each example")
	}
	if _, err := exec.LookPath("jq"); err != nil {
		t.Skip("needs jq, which .ci/install-tools installs")
	}
	page := strings.ReplaceAll(contentOf(t, absolute(t, "docs/reference/json.md")), "\\\n", "")
	examples := regexp.MustCompile("(?m)^gangplan ([^|]+)\\| +jq (.+)\n((?:# .*\n)+)").FindAllStringSubmatch(page, -1)
	if len(examples) != 4 {
		t.Fatalf("the page has %d examples, want those of run, sweep, plan and check", len(examples))
	}

	t.Chdir(scratchCheckout(t))
	for _, example := range examples {
		args := words(example[1])
		code := map[string]int{"check": exitFailed}[args[0]]
		printed, _ := gangplan(t, code, args...)

		jq := exec.Command("jq", words(example[2])...)
		jq.Stdin = strings.NewReader(printed)
		got, err := jq.Output()
		if want := strings.ReplaceAll("\n"+example[3], "\n# ", "\n")[1:]; err != nil || string(got) != want {
			t.Errorf("%s: jq prints (%v)\n%s\nwant\n%s", args[0], err, got, want)
		}
	}
}

// Today's row has the same scheduler, so that name alone would not say whose details they are.
func TestTheDetailsOfAWhatIfHaveTheNameOfItsRow(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "log.csv", chainLog)
	written, _ := gangplan(t, exitOK, strings.Fields("run log.csv --nodes 2x8 --policy kueue --set demand=2 -o json")...)
	var d report.Document
	if err := json.Unmarshal([]byte(written), &d); err != nil {
		t.Fatal(err)
	}

	a := report.AnswerOf(&d, answer.Text)
	if len(a.Brief.Rows) != 2 {
		t.Fatalf("rows = %v, want those of the what-if and of today", a.Brief.Rows)
	}
	details := a.Parts[0].Tables[0]
	if got, want := details.Header[details.Words], a.Brief.Rows[0].Name; got != want {
		t.Errorf("the details have the column %q, want %q", got, want)
	}
}
