package runtest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
)

// TestPolicyGuide follows docs/guides/write-a-policy.md in a module of its own, and compares the output that it shows.
func TestPolicyGuide(t *testing.T) {
	blocks := enterGuide(t)
	writeFile(t, "main.go", blocks["go"][0])
	wantText(t, commands(t, blocks["sh"][0]), blocks["text"][0])
	wantMatch(t, commands(t, blocks["sh"][1]), `month +shortest-first +equal`)

	writeFile(t, "main.go", strings.Replace(blocks["go"][0], "+ min(runTime", "- min(runTime", 1))
	command(t, 0, "go build -o myplan .")
	wantText(t, command(t, 1, "./myplan check corpus --by outcome"), blocks["text"][1])
	wantMatch(t, command(t, 1, "./myplan check corpus"), `✗ month · shortest-first(?s:.*)\n +./myplan check corpus --update`)

	writeFile(t, "main.go", strings.Replace(blocks["go"][0], "v.Job(job)", "v.Job(job - 1)", 1))
	command(t, 0, "go build -o myplan .")
	wantMatch(t, command(t, 3, "./myplan check corpus"), `^myplan: .*main.go:18: policy shortest-first failed in QueueOrder for job \w+, .*\nreproduce: ./myplan check`)
}

// TestPoliciesOfTheGuide gives each further policy a case that its base gets wrong.
func TestPoliciesOfTheGuide(t *testing.T) {
	blocks := enterGuide(t)
	program := strings.Replace(blocks["go"][0], "{shortestFirst}", "{shortestFirst, oneRack, leastLost, ownAdmitter}", 1)
	writeFile(t, "main.go", program+strings.Join(blocks["go"][2:], ""))
	writeFile(t, "main_test.go", blocks["go"][1])
	command(t, 0, "go build -o myplan .")
	wantMatch(t, command(t, 0, "go test -vet=off -v ."), `PASS: TestProperties/own-admitter`)

	const header = "apiVersion: gangplan/v1\nkind: Scenario\n"
	for _, c := range []struct{ policies, scenario, want string }{
		// Two racks have one free node each until 10m.
		{"gang-topology,one-rack", `cluster: {synthetic: {racks: 2, hosts: 3, gpus: 8}}
workload: {jobs: [{id: early, gpus: 16, duration: 10m, count: 2}, {id: gang, submit: 1m, gpus: 16, duration: 1h}]}`,
			`wait, mean of started +↓ +0s +3m`},
		// Eight GPUs lose 8h10m, or 10m.
		{"gang,least-lost", `cluster: {synthetic: {hosts: 2, gpus: 8}}
queues: [{name: q, preemption: {withinClusterQueue: LowerPriority}}]
workload:
  jobs:
  - {id: saved, gpus: 8, duration: 20h, checkpoint: {interval: 30m}}
  - {id: unsaved, submit: 1h, gpus: 8, duration: 20h}
  - {id: urgent, submit: 9h10m, gpus: 8, duration: 1h, priority: 10}`,
			`lost.* 65\.3 .* 1\.3 `},
	} {
		writeFile(t, "case.yaml", header+c.scenario)
		wantMatch(t, command(t, 0, "./myplan run -f case.yaml -o table --policy "+c.policies), c.want)
	}

	wantMatch(t, command(t, 0, "./myplan run month.csv --nodes 3x4x8 -o brief --policy backfill --steps=false"), `Next: .*\n +\./myplan `)

	compared := "./myplan run month.csv --nodes 3x4x8 --packing -o table --policy "
	digests := regexp.MustCompile(`digest +(\w+) +(\w+)`).FindStringSubmatch(command(t, 0, compared+"gang,own-admitter"))
	if digests == nil || digests[1] != digests[2] {
		t.Errorf("an Admitter that only wraps Kueue's changes the run: %v", digests)
	}
	wantMatch(t, command(t, 0, compared+"gang,least-lost"), `least-lost: its hook VictimCost was never called`)
}

// enterGuide returns the blocks of the guide and of its further examples by language, and changes to a new module with its log.
func enterGuide(t *testing.T) (blocks map[string][]string) {
	fulltest.Only(t, "it builds another module")
	blocks = map[string][]string{}
	fence := regexp.MustCompile("(?ms)^```([a-z]+)\n(.*?)^```$")
	pages := readFile(t, "../../../docs/guides/write-a-policy.md") + readFile(t, "../../../policies/README.md")
	for _, m := range fence.FindAllStringSubmatch(pages, -1) {
		blocks[m[1]] = append(blocks[m[1]], m[2])
	}
	log := readFile(t, "../../../docs/guides/month.csv")
	enterNewModule(t)
	writeFile(t, "month.csv", log)
	return blocks
}

// commands runs the lines of a block, whose quotes enclose no spaces.
func commands(t *testing.T, block string) string {
	t.Helper()
	var out strings.Builder
	for line := range strings.Lines(block) {
		out.WriteString(command(t, 0, strings.ReplaceAll(line, "'", "")))
	}
	return out.String()
}

// wantText ignores how the words are spaced.
func wantText(t *testing.T, out, text string) {
	t.Helper()
	if !strings.Contains(strings.Join(strings.Fields(out), " "), strings.Join(strings.Fields(text), " ")) {
		t.Errorf("the guide shows\n%s\nbut the output is\n%s", text, out)
	}
}

// enterNewModule changes to a new module in a workspace with this checkout. A workspace needs no
// `go mod tidy`, which would use the network, and it reuses the packages that are already compiled.
func enterNewModule(t *testing.T) {
	checkout, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	t.Setenv("GOWORK", "off")
	command(t, 0, "go mod init example.com/myplan")
	t.Setenv("GOWORK", "auto")
	command(t, 0, "go work init .")
	writeFile(t, "go.work", fmt.Sprintf("%s\nuse %q\n", readFile(t, "go.work"), checkout))
}

func command(t *testing.T, exitCode int, line string) string {
	t.Helper()
	args := strings.Fields(line)
	cmd := exec.CommandContext(t.Context(), args[0], args[1:]...)
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState.ExitCode() != exitCode {
		t.Fatalf("%s: %v, want exit code %d\n%s", line, err, exitCode, out)
	}
	return string(out)
}

func wantMatch(t *testing.T, out, pattern string) {
	t.Helper()
	if !regexp.MustCompile(pattern).MatchString(out) {
		t.Errorf("no match for %s in\n%s", pattern, out)
	}
}

func readFile(t *testing.T, name string) string {
	t.Helper()
	b, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func writeFile(t *testing.T, name, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}
