package runtest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestPolicyGuide follows docs/guides/write-a-policy.md in a module of its own. It then reverses
// the queue order, which the gate must catch.
func TestPolicyGuide(t *testing.T) {
	if testing.Short() {
		t.Skip("it builds another module: `make long` runs it")
	}
	blocks := map[string][]string{}
	fence := regexp.MustCompile("(?ms)^```([a-z]+)\n(.*?)^```$")
	for _, m := range fence.FindAllStringSubmatch(readFile(t, "../../../docs/guides/write-a-policy.md"), -1) {
		blocks[m[1]] = append(blocks[m[1]], m[2])
	}
	enterNewModule(t)
	writeFile(t, "main.go", blocks["go"][0])
	writeFile(t, "main_test.go", blocks["go"][1])
	writeFile(t, "corpus/order.yaml", blocks["yaml"][0])
	writeFile(t, "study.yaml", "{apiVersion: gangplan/v1alpha1, kind: Study, scenario: corpus/order.yaml, "+
		"matrix: {seed: 1..2}, metrics: [wait.mean_seconds], keep: summary}")

	var out strings.Builder
	for line := range strings.Lines(blocks["sh"][0]) {
		out.WriteString(command(t, 0, line))
	}
	wantMatch(t, out.String(), `wait, mean of started +↓ +3h +15m`)
	wantMatch(t, command(t, 0, "./myplan sweep -f study.yaml --out results"), `smallest-first +15m`)
	wantMatch(t, command(t, 0, "go test -vet=off -v ."), `PASS: TestProperties`)

	writeFile(t, "main.go", strings.Replace(blocks["go"][0], "v.Job(job).TotalGPUs()", "-v.Job(job).TotalGPUs()", 1))
	command(t, 0, "go build -o myplan .")
	wantMatch(t, command(t, 1, "./myplan check corpus"), `✗ order · smallest-first`)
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
