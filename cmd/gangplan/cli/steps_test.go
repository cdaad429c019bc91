package cli

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/dev/fulltest"
)

// The guide's commands give its table, and an answer that needs no further run. Few simulations of Venus run to their end.
func TestStepsOfPublicLogs(t *testing.T) {
	fulltest.Shared(t) // the commands name it
	page := textOf(t, "../../../docs/guides/choosing-a-scheduler.md")
	commands := regexp.MustCompile(`(?m)^gangplan (run \$GANGPLAN_SHARED\S+ --nodes \S+)$`).FindAllStringSubmatch(page, -1)
	if len(commands) != 2 {
		t.Fatalf("the page has %d commands on public logs", len(commands))
	}
	row := regexp.MustCompile(`(?m)^(?:kube-scheduler|packing|Kueue(?: with \w+)?|backfill)‡?(?: \*)? +(\d\S*)`)
	turningPoints := []string{"placement shortens delays if the uplinks carry about 1/8", "does not clearly shorten delays even if the uplinks carry only 1/16"}
	for i, command := range commands {
		runs, brief := runsOf(t, lists.Map(words(command[1]+" -o brief"), os.ExpandEnv))
		isVenus := i == 0
		if isVenus && len(runs) > 37 { // two of them choose the start, eight probe the uplinks, and three test the answer
			t.Errorf("%d simulations of Venus ran to their end, want at most 37", len(runs))
		}
		if isVenus {
			compareWithREADME(t, brief)
		}

		delays := lists.Map(row.FindAllStringSubmatch(brief, -1), func(m []string) string { return m[1] })
		if want := "| " + strings.Join(delays, " | ") + " |\n"; !strings.Contains(page, want) {
			t.Errorf("the page lacks %q", want)
		}
		if !strings.Contains(strings.Join(strings.Fields(brief), " "), turningPoints[i]) || !strings.Contains(page, []string{"(8:1 uplinks)", "even at 16:1"}[i]) {
			t.Errorf("the page or the brief has another turning point than %s:\n%s", turningPoints[i], brief)
		}
		lead, _, _ := strings.Cut(brief, "all-reduce") // in the table's header
		if strings.Count(lead, "\n> ") > 3 || strings.Contains(lead, "--") {
			t.Errorf("the headline is long, or names a flag:\n%s", brief)
		}
	}
}

// compareWithREADME takes the brief of the steps of Venus, of which the README quotes three columns.
func compareWithREADME(t *testing.T, brief string) {
	t.Helper()
	readme := textOf(t, "../../../README.md")
	for step, name := range map[string]string{
		"kube-scheduler":      "kube-scheduler",
		"Kueue":               "Kueue",
		"packing":             "kube-scheduler, packing pods",
		"Kueue with packing":  "Kueue, packing pods",
		"Kueue with topology": "Kueue with topology",
	} {
		row := regexp.MustCompile(`(?m)^` + regexp.QuoteMeta(step) + `‡?(?: \*)? +(\d.*)`).FindStringSubmatch(brief)
		if row == nil {
			t.Fatalf("the brief has no row %q:\n%s", step, brief)
		}

		cells := strings.Fields(row[1])
		workDelay, idle, requeues := cells[0], cells[4], cells[6]
		if want := fmt.Sprintf("| %s | %s | %s | %s |\n", name, workDelay, idle, requeues); !strings.Contains(readme, want) {
			t.Errorf("the README lacks %q", want)
		}
	}
}
