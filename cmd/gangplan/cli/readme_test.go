package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// The commands that a newcomer pastes run in their order, and draw the charts of their page.
func TestCommandsToPaste(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	all := pages(t)
	checkout := scratchCheckout(t)

	t.Run("the README, in a pipe", func(t *testing.T) {
		t.Chdir(scratchCheckout(t))
		readme := all["../../../README.md"]
		for _, block := range consoleBlocks(readme) {
			pasteCall(t, strings.TrimPrefix(block.command, "gangplan "))
		}
		paste(t, readme)
		comparePicture(t, "docs/answer.svg", "answer.svg")
	})
	t.Run("the tutorial", func(t *testing.T) {
		t.Chdir(checkout)
		paste(t, all["../../../docs/tutorial.md"])
		comparePicture(t, "docs/sweep.svg", "sweep/plots/delay.svg")
	})
	t.Run("the guide on a new cluster", func(t *testing.T) {
		t.Chdir(t.TempDir())
		mustPass(t, "init --nodes 4x8x8 --out new")
		paste(t, all["../../../docs/guides/new-cluster.md"])
		comparePicture(t, filepath.Join(checkout, "docs/loads.svg"), "loads.svg")
	})
}

// The README's first screen shows the headline that its first command prints. GANGPLAN_UPDATE=1 rewrites that headline.
func TestDocsFirstScreen(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	file, err := filepath.Abs("../../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	readme := textOf(t, file)
	first := regexp.MustCompile("(?s)\ngo run ./cmd/gangplan ([^\n]+).*?```text\n(.*?)\n```").FindStringSubmatch(readme)
	if first == nil {
		t.Fatal("the README has no first command with a headline after it")
	}
	command, shown := first[1], first[2]

	t.Chdir(scratchCheckout(t))
	out, _ := gangplan(t, exitOK, words(command)...)
	headline, _, _ := strings.Cut(fromHeadline(out), "\n\n")
	switch {
	case headline == shown:
	case os.Getenv("GANGPLAN_UPDATE") != "":
		write(t, file, strings.Replace(readme, shown, headline, 1))
	default:
		t.Errorf("the first command prints\n%s\nbut the README shows\n%s", headline, shown)
	}
}

// paste runs the sh blocks of a page that call gangplan. A shell gets the lines before the first call.
func paste(t *testing.T, page string) {
	t.Helper()
	ran := 0
	for _, block := range fence.FindAllStringSubmatch(page, -1) {
		parts := strings.Split("\n"+block[2], "\ngangplan ")
		preparation, calls := parts[0], parts[1:]
		if block[1] != "sh" || len(calls) == 0 {
			continue
		}

		out, err := exec.Command("sh", "-ec", preparation).CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", preparation, err, out)
		}
		for _, call := range calls {
			pasteCall(t, call)
			ran++
		}
	}
	if ran == 0 {
		t.Error("no command was found")
	}
}

// pasteCall expects the exit code that the comment after the arguments states. No test may read the cluster of whoever runs it,
// so the manual's dump stands in for a new one.
func pasteCall(t *testing.T, call string) {
	t.Helper()
	args, comment, _ := strings.Cut(call, "# ")
	if strings.HasPrefix(args, "cluster dump ") {
		if err := os.CopyFS(words(args)[3], os.DirFS("docs/guides/dump")); err != nil {
			t.Fatal(err)
		}
		return
	}
	code := exitOK
	if strings.HasPrefix(comment, "exits with 1") {
		code = exitFailed
	}

	out, _ := gangplan(t, code, words(args)...)
	if strings.Contains(out, "Poor match") {
		t.Errorf("%s does not match its own log", args)
	}
}

func TestTheExampleDumpHasAStuckGang(t *testing.T) {
	t.Chdir(scratchCheckout(t))
	expectCommand(t, "cluster inspect docs/examples/stuck", exitOK, "7 of 8 pods running")
}
