package kubernetes

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"math"
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/workloads"
)

// recordedJob is the truth about a job of a recording, in seconds.
type recordedJob struct {
	ID, Outcome  string
	Submit, Work float64
	Start        *float64
	Evictions    int
}

// recordings returns the folders with runs of a real Volcano or YuniKorn. Each has the complete
// pods and jobs in unfiltered.json.gz, and the truth in expect.json.
func recordings(t *testing.T) []string {
	paths, err := filepath.Glob("testdata/live/*/unfiltered.json.gz")
	check(t, err)
	if shared := os.Getenv("GANGPLAN_SHARED"); shared != "" {
		more, err := filepath.Glob(filepath.Join(shared, "cases/live/*/*/unfiltered.json.gz"))
		check(t, err)
		paths = append(paths, more...)
	}
	if len(paths) == 0 {
		t.Fatal("no recordings")
	}
	for i := range paths {
		paths[i] = filepath.Dir(paths[i])
	}
	return paths
}

func readRecording(t *testing.T, dir string) (lists map[string]json.RawMessage, truth []recordedJob) {
	packed, err := os.ReadFile(filepath.Join(dir, "unfiltered.json.gz"))
	check(t, err)
	r, err := gzip.NewReader(bytes.NewReader(packed))
	check(t, err)
	check(t, json.NewDecoder(r).Decode(&lists))
	text, err := os.ReadFile(filepath.Join(dir, "expect.json"))
	check(t, err)
	var expect struct{ Jobs []recordedJob }
	check(t, json.Unmarshal(text, &expect))
	return lists, expect.Jobs
}

func redacted(t *testing.T, list []byte) []byte {
	items, err := redactList(bytes.NewReader(list))
	check(t, err)
	return bytes.Join(items, []byte("\n"))
}

func TestRecordedJobsKeepTheirWork(t *testing.T) {
	filters := map[string]func(*testing.T, []byte) []byte{
		"unfiltered": func(_ *testing.T, list []byte) []byte { return list },
		"dumped":     redacted,
	}
	for _, dir := range recordings(t) {
		lists, truth := readRecording(t, dir)
		for name, filter := range filters {
			t.Run(filepath.Base(dir)+"/"+name, func(t *testing.T) {
				var d kube.Dump
				for _, file := range sorted(lists) {
					check(t, d.Add(file, bytes.NewReader(filter(t, lists[file]))))
				}
				demand, err := d.Demand(nil)
				check(t, err)
				jobs := map[string]*workloads.Job{}
				for i := range demand.Jobs {
					jobs[demand.Jobs[i].ID] = &demand.Jobs[i]
				}
				for _, want := range truth {
					checkRecordedJob(t, jobs[want.ID], want)
				}
			})
		}
	}
}

func checkRecordedJob(t *testing.T, j *workloads.Job, want recordedJob) {
	const tolerance = 3 // seconds
	if want.Outcome == "aborted" && want.Start == nil {
		if j != nil {
			t.Errorf("%s was aborted while it waited, and is imported", want.ID)
		}
		return
	}
	if j == nil {
		t.Fatalf("%s is missing", want.ID)
	}
	work := float64(j.Duration) / 1e9
	completed := want.Outcome == "completed"
	if completed && math.Abs(work-want.Work) > tolerance {
		t.Errorf("%s: %v s of work, want %v", want.ID, work, want.Work)
	}
	if !completed && !j.Guessed || completed && want.Evictions == 0 && j.Guessed {
		t.Errorf("%s is %s, and guessed is %v", want.ID, want.Outcome, j.Guessed)
	}
	wait := float64(j.RecordedWait.Or(-1e9)) / 1e9
	if want.Start == nil && wait >= 0 {
		t.Errorf("%s never started, and has a recorded wait of %v s", want.ID, wait)
	}
	if completed && want.Evictions == 0 && (wait < 0 || math.Abs(want.Submit+wait-*want.Start) > tolerance) {
		t.Errorf("%s: a recorded wait of %v s, want %v", want.ID, wait, *want.Start-want.Submit)
	}
}
