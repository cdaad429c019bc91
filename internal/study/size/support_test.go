package size

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

// hourly returns the rows of some jobs of one node and one hour in each of some hours.
func hourly(hours, jobs int, queues ...string) (rows string) {
	for hour := range hours {
		rows += strings.Repeat(fmt.Sprintf("%d,1,8,%s\n", hour, queues[hour%len(queues)]), jobs)
	}
	return rows
}

func TestWhichLogsSupportAPurchase(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, c := range []struct {
		name, rows, more, target string
		want                     Obstacle
	}{
		{"three days", hourly(72, 3, "a"), "", "p95<=30m", ""},
		{"too short for the target", hourly(72, 3, "a"), "", "p95<=48h", TooShort},
		{"under a day", hourly(20, 9, "a"), "", "p95<=30m", TooShort},
		{"few jobs", hourly(40, 1, "a"), "", "p95<=30m", TooShort},
		{"few jobs in three weeks", daily(1, "1,8,a"), "", "p95<=30m", ""},
		{"unknown limits", hourly(72, 3, "a", "b"), "", "p95<=30m", UnknownLimits},
		{"with a record that met the target", hourly(72, 2, "a", "b"), "record: {waits: {p95: 20m}}", "p95<=30m", ""},
		{"far shorter real waits", hourly(72, 3, "a"), "record: {waits: {p95: 1h}}", "p95<=30m", UnexplainedWaits},
		{"far longer ones, in another statistic", hourly(72, 2, "a"), "record: {waits: {mean: 9h}}", "p95<=30m", UnexplainedWaits},
	} {
		a, f := sizeLog(t, 2, c.rows, c.more, c.target)
		stops := notice.List(a.Findings).OfWeight(notice.StopsAnswer)
		if f.Obstacle != c.want || stops.Has(notice.Code(c.want)) != (c.want != "") || a.Opening.IsRefusal != (c.want != "") {
			t.Errorf("%s: obstacle = %q with the stops %v, want %q", c.name, f.Obstacle, stops, c.want)
		}
	}
}

func TestABatchIsNoShortLog(t *testing.T) {
	for _, c := range []struct {
		name, log string
		want      Obstacle
	}{
		{"no times", "submit_hours,duration_hours,gpus\n" + strings.Repeat("0,1,8\n", 5), ""},
		{"one date", "submit,duration_hours,gpus\n" + strings.Repeat("2026-03-02T10:00:00,1,8\n", 5), TooShort},
		{"recorded waits", "submit_hours,duration_hours,gpus,recorded_wait_hours\n0,1,8,0\n0,1,8,0\n0,1,8,1\n", TooShort},
		{"a minute", "submit_minutes,duration_hours,gpus\n0,1,8\n0,1,8\n1,1,8\n", TooShort},
	} {
		_, f := sizeTrace(t, "{synthetic: {hosts: 2, gpus: 8}}", c.log, "max<=1m")
		if f.Obstacle != c.want {
			t.Errorf("%s: obstacle = %q, want %q", c.name, f.Obstacle, c.want)
		}
		if f.Notes.Has(notice.FitsLoggedJobs) {
			t.Errorf("%s: notes = %q, want none on a busier month", c.name, f.Notes.Strings())
		}
		if isSized := c.want == ""; isSized && (label(f.Answer) != "5" || f.Notes.Has(notice.ShortLog)) {
			t.Errorf("%s: %v nodes with the notes %q, want 5 and none on a short log", c.name, f.Answer, f.Notes.Strings())
		}
	}
}
