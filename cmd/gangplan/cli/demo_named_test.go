package cli

import (
	"math"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/report"
)

func TestANamedDemoKeepsItsVariantsInEveryFormat(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, name := range []string{"cloud", "seven-of-eight"} {
		short := either(t, "demo", name)
		if brief := either(t, "demo", name, "-o", "brief"); brief != short {
			t.Errorf("the brief of %s is\n%s", name, brief)
		}
		short, _, _ = strings.Cut(short, "\nMore:")
		for _, format := range []string{"table", "wide", "markdown"} {
			full := either(t, "demo", name, "-o", format)
			for paragraph := range strings.SplitSeq(short, "\n\n") {
				if !strings.Contains(full, paragraph) {
					t.Errorf("%s as %s lacks\n%s", name, format, paragraph)
				}
			}
		}
	}
	bills := map[string]int{}
	for _, run := range answerOf[report.Document](t, "demo cloud").Runs {
		bill, _ := run.Metrics.Get(metrics.RentedCost)
		bills[run.Policy] = int(math.Round(bill))
	}
	if bills["gang"] != 3744 || bills["atomic"] != 2400 {
		t.Errorf("the bills are %v", bills)
	}
}

func TestADemoTakesTheFlagThatItSuggests(t *testing.T) {
	instant := answerOf[report.Document](t, "demo seven-of-eight")
	timed := answerOf[report.Document](t, "demo seven-of-eight --set timing=kubernetes")
	if instant.Runs[0].Digest == timed.Runs[0].Digest {
		t.Error("--set has no effect")
	}
}

func TestAFlagThatAddsAFileKeepsTheStory(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	for _, name := range []string{sevenOfEight, "mpi"} {
		story, _, _ := strings.Cut(either(t, "demo", name), "More:")
		if got := either(t, "demo", name, "--report", name+".html"); !strings.HasPrefix(got, story) || !strings.Contains(got, "Wrote: "+name+".html") {
			t.Errorf("with a page, %s prints\n%s", name, got)
		}
	}
	if page, want := headlineOfPage(contentOf(t, sevenOfEight+".html")), markedHeadline(either(t, "demo", sevenOfEight)); page != want {
		t.Errorf("the page opens with %q, want %q", page, want)
	}
}
