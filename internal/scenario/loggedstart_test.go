package scenario

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

const fiveMinuteStart = "start: {median: 5m, p99: 5m}"

// loggedRow replays a log of one job on an empty node, with some fields and the overrides of a sweep's cell.
func loggedRow(t *testing.T, duration, fields string, pairs ...string) sim.JobRow {
	t.Helper()
	dir := t.TempDir()
	for name, log := range map[string]string{
		"log.csv":        "submit_seconds,duration_seconds,gpus\n0," + duration + ",8\n",
		file.HistoryFile: `{"submit_seconds": 0, "duration_seconds": ` + duration + `, "gpus": 8}`,
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	f, err := file.Parse("s.yaml", []byte(withHeader("policies: [gang]\nuntil: 1h\n"+fields)))
	if err != nil {
		t.Fatal(err)
	}
	if pairs != nil {
		o, _ := file.Set("--vary", pairs[0], pairs[1])
		if f, err = f.Vary(o); err != nil {
			t.Fatal(err)
		}
	}
	s, err := Resolve(f, dir)
	if err != nil {
		t.Fatal(err)
	}

	engine, err := sim.New(s.Config, s.Policies[0].Declaration.New(s.Policies[0].Params), nil)
	if err != nil {
		t.Fatal(err)
	}
	return engine.Run().Row(0)
}

func TestAStatedStartUpIsPartOfALoggedDuration(t *testing.T) {
	const (
		log    = "workload: {trace: log.csv, logged: {}}\n"
		listed = "workload: {jobs: [{id: a, gpus: 8, duration: 10m}]}\n"
		dump   = "cluster: {imported: true, synthetic: {hosts: 1, gpus: 8}}\n" +
			"timing: {preset: kubernetes, start: {median: 5m, p99: 5m, initMin: 0s, initMax: 0s}}\n"
		logged = "timing: {preset: logged, " + fiveMinuteStart + "}\n"
	)
	faster := []string{"timing.start", "{median: 1m, p99: 1m}"}
	for name, c := range map[string]struct {
		duration, fields string
		vary             []string
		wait, end        time.Duration
	}{
		"a logged job":                       {"600", log + logged, nil, 0, 10 * time.Minute},
		"a job shorter than its start-up":    {"60", log + logged, nil, 0, time.Minute},
		"a faster start-up than today's":     {"600", log + logged, faster, 0, 6 * time.Minute},
		"a start-up that today's file lacks": {"600", log + "timing: logged", faster, 0, 10 * time.Minute},
		"only today's p99 is stated":         {"600", log + "timing: {preset: logged, start: {p99: 1m}}", faster, 0, 10 * time.Minute},
		"a log beside a dump":                {"600", dump + log, nil, 0, 10 * time.Minute},
		"the jobs of a dump are pure work":   {"600", dump + "workload: {trace: " + file.HistoryFile + "}", nil, 5 * time.Minute, 15 * time.Minute},
		"a listed job is pure work":          {"600", listed + logged, nil, 5 * time.Minute, 15 * time.Minute},
		"so is a log under kubernetes":       {"600", log + "timing: {preset: kubernetes, start: {median: 5m, p99: 5m, initMin: 0s, initMax: 0s}}", nil, 5 * time.Minute, 15 * time.Minute},
	} {
		row := loggedRow(t, c.duration, c.fields, c.vary...)
		wait, end := time.Duration(row.Wait()).Round(time.Minute), time.Duration(row.Finish).Round(time.Minute)
		if delay := time.Duration(row.Finish - row.Work).Round(time.Minute); delay != c.wait {
			t.Errorf("%s: delay = %v, want the wait of %v", name, delay, c.wait)
		}
		if wait != c.wait || end != c.end {
			t.Errorf("%s: wait = %v and end = %v, want %v and %v", name, wait, end, c.wait, c.end)
		}
	}
}

func TestATimeoutBelowALoggedStartUpStillEvicts(t *testing.T) {
	row := loggedRow(t, "600", "workload: {trace: log.csv}\nwaitForPodsReady: {timeout: 4m}\ntiming: {preset: logged, "+fiveMinuteStart+"}")
	if row.Requeues == 0 || row.Finish >= 0 {
		t.Errorf("requeues = %d, finish = %d; want a job that is requeued and never finishes", row.Requeues, row.Finish)
	}
}
