package cli

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// ciBlocks returns the CI guide's code blocks in a language.
func ciBlocks(t *testing.T, language string) []string {
	t.Helper()
	text, err := os.ReadFile("../../../docs/guides/ci.md")
	if err != nil {
		t.Fatal(err)
	}
	var blocks []string
	for _, m := range fence.FindAllStringSubmatch(string(text), -1) {
		if m[1] == language {
			blocks = append(blocks, m[2])
		}
	}
	if len(blocks) == 0 {
		t.Fatalf("docs/guides/ci.md has no block of %s", language)
	}
	return blocks
}

// blockWith returns the CI guide's code block that contains text.
func blockWith(t *testing.T, language, text string) string {
	t.Helper()
	for _, b := range ciBlocks(t, language) {
		if strings.Contains(b, text) {
			return b
		}
	}
	t.Fatalf("docs/guides/ci.md has no block of %s with %q", language, text)
	return ""
}

// newCorpus creates the guide's corpus in a new working directory.
func newCorpus(t *testing.T) {
	t.Helper()
	scenario := blockWith(t, "yaml", "kind: Scenario")
	t.Chdir(t.TempDir())
	if err := os.Mkdir("corpus", 0o777); err != nil {
		t.Fatal(err)
	}
	write(t, "corpus/queue.yaml", scenario)
}

// The guide's excerpt of a failing gate matches the real output.
func TestCIExample(t *testing.T) {
	shown := blockWith(t, "text", "first difference")
	settings := blockWith(t, "yaml", "kind: Corpus")
	newCorpus(t)
	gangplan(t, exitOK, "check", "corpus", "--update")
	text, err := os.ReadFile("corpus/queue.yaml")
	if err != nil {
		t.Fatal(err)
	}
	write(t, "corpus/queue.yaml", strings.Replace(string(text), "StrictFIFO", "BestEffortFIFO", 1))
	got, _ := gangplan(t, exitFailed, "check", "corpus")
	rest := got
	for line := range strings.Lines(shown) {
		line, cut := strings.CutSuffix(strings.TrimSuffix(line, "\n"), "...")
		at := strings.Index(rest, "\n"+line)
		if at < 0 || !cut && !strings.HasPrefix(rest[at+1+len(line):], "\n") {
			t.Fatalf("docs/guides/ci.md shows a line that is not printed there: %q\n%s", line, got)
		}
		rest = rest[at+1:]
	}
	write(t, "corpus/corpus.yaml", settings)
	gangplan(t, exitOK, "check", "corpus", "--update")
	gangplan(t, exitOK, "check", "corpus")
}

// The fetch script reuses an existing trace and rejects a checksum mismatch.
func TestCIFetch(t *testing.T) {
	for _, program := range []string{"sh", "sha256sum"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip("there is no ", program)
		}
	}
	script := blockWith(t, "sh", "sha256sum -c")
	t.Chdir(t.TempDir())
	write(t, "fetch.sh", script)
	if err := os.Mkdir("traces", 0o777); err != nil {
		t.Fatal(err)
	}
	write(t, "traces/philly.csv.gz", "a trace")
	write(t, "traces.sha256", fmt.Sprintf("%x  traces/philly.csv.gz\n", sha256.Sum256([]byte("a trace"))))
	if out, err := exec.Command("sh", "fetch.sh").CombinedOutput(); err != nil {
		t.Errorf("%v: %s", err, out)
	}
	write(t, "traces/philly.csv.gz", "half of")
	if out, err := exec.Command("sh", "fetch.sh").CombinedOutput(); err == nil {
		t.Errorf("another file is taken: %s", out)
	}
}

// A killed update leaves each file either old or new, and the next update completes it.
func TestKilledUpdate(t *testing.T) {
	newCorpus(t)
	gangplan(t, exitOK, "check", "corpus", "--update")
	before := corpusFiles(t)
	text := before["queue.yaml"]
	write(t, "corpus/queue.yaml", strings.Replace(text, "StrictFIFO", "BestEffortFIFO", 1))
	gangplan(t, exitOK, "check", "corpus", "--update")
	after := corpusFiles(t)
	for i := range 20 {
		for _, name := range []string{"queue.baseline.yaml", "queue.transitions.gz"} {
			write(t, "corpus/"+name, before[name])
		}
		cmd := exec.Command("gangplan", "check", "corpus", "--update")
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Duration(i*i) * 200 * time.Microsecond) // 0 to 72 ms
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
		for name, got := range corpusFiles(t) {
			if !strings.HasPrefix(name, ".") && got != before[name] && got != after[name] {
				t.Fatalf("kill %d: %s is neither the old nor the new one", i, name)
			}
		}
	}
	gangplan(t, exitOK, "check", "corpus", "--update")
	if got := corpusFiles(t); !maps.Equal(got, after) {
		t.Errorf("after all kills and an update: %v", got)
	}
}

// corpusFiles are the files of the corpus by name, and its folders.
func corpusFiles(t *testing.T) map[string]string {
	t.Helper()
	entries, err := os.ReadDir("corpus")
	if err != nil {
		t.Fatal(err)
	}
	out := map[string]string{}
	for _, e := range entries {
		if e.IsDir() {
			out[e.Name()] = "a folder"
			continue
		}
		b, err := os.ReadFile(filepath.Join("corpus", e.Name()))
		if err != nil {
			t.Fatal(err)
		}
		out[e.Name()] = string(b)
	}
	return out
}
