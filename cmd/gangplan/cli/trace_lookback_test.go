package cli

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/lookback"
)

func TestTheMonthsOfTheLookBackAreThoseOfTheTimezone(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "log.csv", "queue,gpus,submit,duration_seconds\na,8,2026-06-30T20:00:00Z,3600\n")
	for flag, want := range map[string]string{"": "2026-06", "--timezone Asia/Tokyo": "2026-07"} {
		rows := answerOf[struct {
			Rows []lookback.Row `json:"look_back"`
		}](t, "trace inspect log.csv --by month "+flag).Rows
		if len(rows) != 1 || rows[0].Period != want {
			t.Errorf("%q: rows = %+v, want one in %s", flag, rows, want)
		}
	}
}
