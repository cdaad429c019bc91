package cli

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/study/backtest"
	"github.com/gangplan/gangplan/report"
)

// backtestedLogs are the public logs with recorded waits. Each covers some whole periods of four weeks from its first day.
var backtestedLogs = []struct {
	log, nodes        string
	firstDay, periods int
}{
	{"thetagpu/jobs.csv.gz", "24x1", 0, 7},
	{"theta/jobs.csv.gz", "549x8", 0, 7},
	{"kth-sp2/jobs.swf.gz", "100x1", 7, 11},
	{"ctc-sp2/jobs.swf.gz", "338x1", 0, 12},
}

func TestValidationPageHasTheBacktests(t *testing.T) {
	shared := fulltest.Shared(t)
	page, err := os.ReadFile("../../../docs/validation.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range backtestedLogs {
		out, _ := gangplan(t, exitOK, "backtest", "--trace", filepath.Join(shared, "traces", c.log), "--nodes", c.nodes, "-o", "json")
		var result backtest.Report
		if err := json.Unmarshal([]byte(out), &result); err != nil {
			t.Fatal(err)
		}
		e := result.Error
		row := fmt.Sprintf("| `%s` | %.2f | %.2f | %.2f |", c.nodes, e.Raw, e.Corrected, e.Naive)
		if !strings.Contains(string(page), row) {
			t.Errorf("%s: docs/validation.md lacks %s", c.log, row)
		}
	}
}

// Most users have a log of one month, so the README quotes these figures too.
func TestValidationPageHasTheBacktestsOfFourWeeks(t *testing.T) {
	shared := fulltest.Shared(t)
	docs := pages(t)
	wantOn := func(page, words string) {
		t.Helper()
		if !strings.Contains(strings.Join(strings.Fields(docs["../../../"+page]), " "), words) {
			t.Errorf("%s lacks %q", page, words)
		}
	}

	var all []backtest.Errors
	for _, c := range backtestedLogs {
		var ofLog []backtest.Errors
		for period := range c.periods {
			day := c.firstDay + period*daysOfFourWeeks
			ofLog = append(ofLog, backtestFourWeeks(t, filepath.Join(shared, "traces", c.log), c.nodes, day))
		}
		wantOn("docs/validation.md", cellsOfPeriods(ofLog))
		all = append(all, ofLog...)
	}
	wantOn("docs/validation.md", "| all "+cellsOfPeriods(all))

	mean := geometricMean(all)
	const sentence = "it is off by a factor of %.2f. Repeating the earlier waits is off by %.2f."
	wantOn("README.md", fmt.Sprintf(sentence, mean.Raw, mean.Naive))
}

const daysOfFourWeeks = 28

// backtestFourWeeks cuts a log by submission, so the cut lacks the jobs that were there at its start.
func backtestFourWeeks(t *testing.T, log, nodes string, firstDay int) backtest.Errors {
	from, to := fmt.Sprintf("%dd", firstDay), fmt.Sprintf("%dd", firstDay+daysOfFourWeeks)
	cut := filepath.Join(t.TempDir(), "cut.csv")
	gangplan(t, exitOK, "trace", "convert", log, "--from", from, "--to", to, "--out", cut)

	out, _ := gangplan(t, exitOK, "backtest", cut, "--nodes", nodes, "-o", "json")
	var result backtest.Report
	if err := json.Unmarshal([]byte(out), &result); err != nil {
		t.Fatal(err)
	}
	t.Logf("%s from %s: %d scored jobs, %+v", log, from, result.Scored, result.Error)
	return result.Error
}

// cellsOfPeriods returns the figures of a row of the validation page.
func cellsOfPeriods(periods []backtest.Errors) string {
	naiveWins := 0
	for _, e := range periods {
		if e.Naive < e.Corrected {
			naiveWins++
		}
	}
	mean := geometricMean(periods)
	return fmt.Sprintf("| %.2f | %.2f | %.2f | %d of %d |", mean.Raw, mean.Corrected, mean.Naive, naiveWins, len(periods))
}

func geometricMean(periods []backtest.Errors) backtest.Errors {
	mean := backtest.Errors{Raw: 1, Corrected: 1, Naive: 1}
	weight := 1 / float64(len(periods))
	for _, e := range periods {
		mean.Raw *= math.Pow(e.Raw, weight)
		mean.Corrected *= math.Pow(e.Corrected, weight)
		mean.Naive *= math.Pow(e.Naive, weight)
	}
	return mean
}

func TestVenusWithQuotasHasItsRecordedWait(t *testing.T) {
	shared := fulltest.Shared(t)
	page, err := os.ReadFile("../../../docs/validation.md")
	if err != nil {
		t.Fatal(err)
	}
	minutes := func(model string, flags ...string) float64 {
		args := []string{"run", "-f", filepath.Join(shared, "traces/helios-venus/scenario.yaml"), "-o", "json"}
		out, _ := gangplan(t, exitOK, append(args, flags...)...)
		var d report.Document
		if err := json.Unmarshal([]byte(out), &d); err != nil {
			t.Fatal(err)
		}
		seconds, _ := d.Runs[0].Metrics.Get("wait.mean_seconds")
		if row := fmt.Sprintf("| %s | %.0f |", model, seconds/60); !strings.Contains(string(page), row) {
			t.Errorf("docs/validation.md lacks %s", row)
		}
		return seconds / 60
	}
	minutes("one pool", "--set", "queues=null")
	const recorded = 31
	if got := minutes("the published sizes as quotas"); got < 0.75*recorded || got > 1.25*recorded {
		t.Errorf("the mean wait is %.1f minutes, and not within 25 %% of the recorded %d", got, recorded)
	}
}
