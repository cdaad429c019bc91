package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
)

var shellBlock = regexp.MustCompile("(?s)```sh\n(.*?)```")

// conclusion matches the line by which each command on the page gives its answer.
var conclusion = regexp.MustCompile(`(?m)^(> \S|  It waited )`)

// TestQuestions runs the commands of docs/questions.md in order, in one folder.
func TestQuestions(t *testing.T) {
	fulltest.Only(t, "it runs every command of a long page")
	page := pages(t)["../../../docs/questions.md"]
	t.Chdir(scratchCheckout(t))
	blocks := shellBlock.FindAllStringSubmatch(page, -1)
	if len(blocks) < 13 { // the plan, and twelve questions
		t.Errorf("the page has %d blocks of commands", len(blocks))
	}
	for _, block := range blocks {
		lines := strings.Split(strings.TrimSpace(strings.ReplaceAll(block[1], "\\\n", " ")), "\n")
		if len(lines) > 2 {
			t.Errorf("a question takes %d commands: %s", len(lines), lines[0])
		}
		for _, line := range lines {
			command, fails := strings.CutSuffix(line, " # exits with 1")
			want := exitOK
			if fails {
				want = exitFailed
			}
			if out, _ := gangplan(t, want, words(command)[1:]...); !conclusion.MatchString(out) {
				t.Errorf("%s has no conclusion:\n%s", command, out)
			}
		}
	}
}
