package cli

import (
	"strings"
	"testing"
)

// The commands that a newcomer pastes run in their order, with the exit codes that their comments state.
// The README's charts are the ones that its commands draw.
func TestCommandsToPaste(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	all := pages(t)
	for _, page := range []string{"README.md", "docs/tutorial.md"} {
		t.Run(page, func(t *testing.T) {
			t.Chdir(scratchCheckout(t))
			ran := 0
			for _, block := range fence.FindAllStringSubmatch(all["../../../"+page], -1) {
				for line := range strings.Lines(strings.ReplaceAll(block[2], "\\\n", " ")) {
					args, isCommand := strings.CutPrefix(line, "gangplan ")
					if block[1] != "sh" || !isCommand {
						continue
					}
					args, _, fails := strings.Cut(args, "# exits with 1")
					code := exitOK
					if fails {
						code = exitFailed
					}
					out, _ := gangplan(t, code, words(args)...)
					if strings.Contains(out, "Poor match") {
						t.Errorf("%s does not match its own log", args)
					}
					ran++
				}
			}
			if ran == 0 {
				t.Error("no command was found")
			}
			if page == "README.md" {
				comparePicture(t, "docs/policies.svg", "policies.svg")
				comparePicture(t, "docs/sweep.svg", "sweep/plots/delay.svg")
			}
		})
	}
}

func TestTheExampleDumpHasAStuckGang(t *testing.T) {
	t.Chdir(scratchCheckout(t))
	expectCommand(t, "cluster inspect docs/examples/stuck", exitOK, "7 of 8 pods running")
}
