package plan

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/study/record"
)

func TestAMatchSaysIfTheWholeLogHasAnotherGrade(t *testing.T) {
	waits := map[string]float64{record.MetricOf("mean"): 3600, record.MetricOf("p90"): 7200}
	for ofLastPart, want := range map[float64]string{1.1: "Good match: the real mean wait was 60m, and the simulated one 60m.",
		1.6: "last days, and a good one in the whole log, where simulated waits are off by a factor of 1.0.",
		5:   "Good match in the whole log, where simulated waits are off by a factor of 1.0, but a poor one in its last days."} {
		match := record.MatchOf(ofLastPart)
		p := &Plan{Match: &match, Record: &record.Record{Match: match, Error: ofLastPart, Recorded: waits, Simulated: waits}}
		if got := p.matchNote().Text; !strings.HasSuffix(got, want) {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestLastDaysThatLackPendingJobsMakeNoPoorMatch(t *testing.T) {
	waits := map[string]float64{record.MetricOf("mean"): 3600, record.MetricOf("p90"): 7200}
	p := &Plan{Match: new(record.Poor), Record: &record.Record{Match: record.Poor, Error: 5, Recorded: waits, Simulated: waits}}
	p.Warnings.Add(notice.Warning(notice.PendingJobs, "many"))
	if got := p.matchNote().Text; !strings.HasPrefix(got, "Good match in the whole log") {
		t.Error(got)
	}
}
