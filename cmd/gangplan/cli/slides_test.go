package cli

import (
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/dev/svgtext"
	"github.com/gangplan/gangplan/internal/review/deck"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/spf13/cobra"
)

var kindsOfSweeps = []string{"sweep-curve", "sweep-heat", "frontier"}

func TestEveryKindMakesASlide(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const site = "docs/guides/log.csv --nodes 2x2x8"
	const sampled = site + " --replays 2 --set sample=1h --set mtbf=1d" // failures give requeues
	ofRuns := lists.Filter(plots.Names(), func(kind string) bool { return !slices.Contains(kindsOfSweeps, kind) })

	t.Chdir(scratchCheckout(t))
	for _, c := range []struct {
		folder, command string
		kinds           []string
	}{
		{"comparison", "run " + sampled + " --policy per-pod,gang,gang-topology", ofRuns},
		{"sweep", "sweep " + sampled + " --policy kueue --vary nodes=4,5,6 --vary demand=1,1.5 --plots=false", plots.Names()},
		{"plan", "plan " + site + " --target p95<=10m", []string{plots.AnswerKind, plots.ReviewKind}},
	} {
		brief, _ := gangplan(t, exitOK, append(words(c.command), "--out", c.folder, "-o", "brief")...)
		for _, kind := range plots.Names() {
			t.Run(c.folder+"/"+kind, func(t *testing.T) {
				pages, err := pagesOf(t, kind, c.folder)
				if isSupported := slices.Contains(c.kinds, kind); isSupported != (err == nil) {
					t.Fatalf("error = %v, want one only for a kind that the folder does not support", err)
				}
				for i, page := range pages {
					if showsHeadline := i == 0 && kind == plots.AnswerKind || i == 1 && kind == plots.ReviewKind; showsHeadline {
						expectFiguresOfBrief(t, page, brief) // another title may quote its own chart
					}
					expectReadable(t, page)
					page.Width, page.Height = 13.33, 7.5
					expectReadable(t, page)
				}
			})
		}
	}
}

// pagesOf returns what the command plot would write.
func pagesOf(t *testing.T, name string, folders ...string) ([]*figure.Chart, error) {
	t.Helper()
	kind, err := plots.Find(name)
	if err != nil {
		t.Fatal(err)
	}

	cmd := &cobra.Command{}
	cmd.SetContext(t.Context())
	cmd.SetErr(io.Discard)
	return (&plotFlags{}).draw(cmd, kind, folders)
}

// A figureWithUnit is a number that is no part of a name such as p95.
var figureWithUnit = regexp.MustCompile(`\b\d+(?:[.,]\d+)*(?:[smhd]\b|[×%])?`)

func expectFiguresOfBrief(t *testing.T, page *figure.Chart, brief string) {
	t.Helper()
	known := figureWithUnit.FindAllString(brief, -1)
	for _, quoted := range figureWithUnit.FindAllString(page.Title, -1) {
		if !slices.Contains(known, quoted) {
			t.Errorf("%q quotes %s, which the brief lacks:\n%s", page.Title, quoted, brief)
		}
	}
}

// expectReadable requires that a page shows its data, and each text whole and apart from the others.
func expectReadable(t *testing.T, page *figure.Chart) {
	t.Helper()
	var svg strings.Builder
	if err := page.Write(&svg, "svg"); err != nil {
		t.Fatal(err)
	}
	drawn, err := svgtext.Read(svg.String())
	if err != nil {
		t.Fatal(err)
	}

	faults := drawn.Clashes()
	numbers := 0
	for _, text := range drawn.Texts {
		if strings.HasSuffix(text.Words, "…") {
			faults = append(faults, text.Words+" is cut")
		}
		if figureWithUnit.FindString(text.Words) == text.Words {
			numbers++
		}
	}

	hasData := page.Table != nil || slices.ContainsFunc(page.Panels, func(p figure.Panel) bool { return p.Empty == "" })
	if page.Summary == nil && (!hasData || numbers < 4 && page.Table == nil) {
		faults = append(faults, "it has no data")
	}
	for _, cell := range cellsOf(page) {
		if isWrapped := strings.Count(cell, " ") > 2; cell != "" && !isWrapped && !drawn.Has(cell) {
			faults = append(faults, "the cell "+cell+" is missing")
		}
	}
	if faults != nil {
		t.Errorf("%q at %gx%g inches:\n%s", page.Title, page.Width, page.Height, strings.Join(faults, "\n"))
	}
}

// cellsOf returns the texts in the table and in the heat maps of a page.
func cellsOf(page *figure.Chart) (cells []string) {
	if page.Table != nil {
		cells = slices.Concat(page.Table.Rows...)
	}
	for _, p := range page.Panels {
		if p.Heat != nil {
			cells = append(cells, slices.Concat(p.Heat.Texts...)...)
		}
	}
	return cells
}

func TestAReviewIsOnePDFOfEqualBytes(t *testing.T) {
	t.Chdir(scratchCheckout(t))
	var decks []string
	for _, folder := range []string{"first", "second"} {
		gangplan(t, exitOK, words("run docs/guides/log.csv --nodes 4x8 --policy per-pod,gang --replays 2 --out "+folder)...)
		pdf, _ := gangplan(t, exitOK, "plot", folder, "--kind", "review", "-o", "-", "--format", "pdf")
		decks = append(decks, pdf)
	}
	if decks[0] != decks[1] {
		t.Error("equal runs give other decks")
	}
	if !strings.Contains(decks[0], "/MediaBox [0 0 960.00 540.00]") || strings.Count(decks[0], "/Type /Page\n") < 4 {
		t.Error("the deck lacks its four pages of 16:9")
	}

	if _, message := gangplan(t, exitUsage, "plot", "first", "--kind", "review", "-o", "review.png"); !strings.Contains(message, "FILE.pdf") {
		t.Errorf("error = %q, want one that asks for a PDF", message)
	}
}

// The runs do not store this caveat, which is a warning of their scenario.
func TestADeckHasTheCaveatOnPooledQueues(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	log := "id,queue,submit_seconds,duration_seconds,gpus\n1,a,0,3600,8\n2,b,60,3600,8\n3,a,7200,3600,8\n"
	if err := os.WriteFile("jobs.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	gangplan(t, exitOK, words("run jobs.csv --nodes 1x8 --policy per-pod,gang --replays 1 --out runs")...)

	if risks := fmt.Sprint(slideOf(slidesOf(t, "runs"), deck.TrustSlide).Table); !strings.Contains(risks, "queues") {
		t.Errorf("risks = %s, want the caveat on the queues among them", risks)
	}
}

func TestATitleQuotesNoFigureThatTheInputRulesOut(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const site = "docs/guides/log.csv --nodes 4x8 --policy gang --replays 1"
	t.Chdir(scratchCheckout(t))
	gangplan(t, exitOK, words("run "+site+" --out runs")...)
	gangplan(t, exitOK, words("sweep "+site+" --vary nodes=4,5 --plots=false --out sweep")...)

	for _, plot := range []string{"runs --kind slowdown-cdf", "sweep --kind sweep-curve --metric slowdown"} {
		svg, _ := gangplan(t, exitOK, words("plot "+plot+" -o - --format svg")...)
		if want := "With one rack, no uplink can slow a job."; !strings.Contains(svg, want) {
			t.Errorf("plot %s lacks %q", plot, want)
		}
	}
}
