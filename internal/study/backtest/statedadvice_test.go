package backtest

import (
	"testing"

	"github.com/gangplan/gangplan/internal/study/record"
)

func TestOnlyAStatedP95EarnsFullTrust(t *testing.T) {
	for statistic, want := range map[string]bool{"mean": false, "p95": true} {
		stated := &record.Record{Stated: true, Recorded: map[string]float64{record.MetricOf(statistic): 1800}}
		r := &Report{Match: record.Good, Stated: true, record: stated}
		if got := r.advice() == matchAdvice[record.Good]; got != want {
			t.Errorf("with a stated %s, the replay is fully trusted: %t, want %t", statistic, got, want)
		}
	}
}
