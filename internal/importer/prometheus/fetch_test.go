package prometheus

import (
	"bytes"
	"compress/gzip"
	"encoding/csv"
	"encoding/json"
	"io"
	"math"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/traces"
	"github.com/gangplan/gangplan/workloads"
)

const storedReplies = "testdata/replies.json.gz"

// recordedServer answers from a real Prometheus if .ci/prometheus has started one, and else with the
// replies that it gave there.
func recordedServer(t *testing.T) string {
	t.Helper()
	real, replies := os.Getenv("GANGPLAN_PROMETHEUS"), map[string]json.RawMessage{}
	if real == "" {
		readReplies(t, &replies)
	} else if os.Getenv("GANGPLAN_UPDATE") == "" {
		return real
	} else {
		t.Cleanup(func() { writeReplies(t, replies) })
	}
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		key := r.FormValue("query") + " @ " + r.FormValue("time")
		if real != "" {
			reply, err := http.PostForm(real+r.URL.Path, r.Form)
			if err != nil {
				t.Error(err)
				return
			}
			defer reply.Body.Close()
			replies[key], _ = io.ReadAll(reply.Body)
		}
		if replies[key] == nil {
			http.Error(w, "no stored reply for "+key+": run GANGPLAN_UPDATE=1 .ci/prometheus", http.StatusGone)
		}
		w.Write(replies[key])
	}))
	t.Cleanup(s.Close)
	return s.URL
}

func readReplies(t *testing.T, replies *map[string]json.RawMessage) {
	t.Helper()
	packed, err := os.ReadFile(storedReplies)
	if err != nil {
		t.Fatal(err)
	}
	z, err := gzip.NewReader(bytes.NewReader(packed))
	if err == nil {
		err = json.NewDecoder(z).Decode(replies)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func writeReplies(t *testing.T, replies map[string]json.RawMessage) {
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	if err := json.NewEncoder(z).Encode(replies); err != nil {
		t.Fatal(err)
	}
	z.Close()
	if err := os.WriteFile(storedReplies, b.Bytes(), 0o666); err != nil {
		t.Fatal(err)
	}
}

func fetch(t *testing.T, url string, from, to int64) *Log {
	t.Helper()
	log, err := Fetch(t.Context(), Request{Connection: Connection{URL: url}, From: time.Unix(from, 0), To: time.Unix(to, 0)})
	if err != nil {
		t.Fatal(err)
	}
	if err := traces.WriteCovered(io.Discard, "csv", joblist.Of(log.Jobs), coverage.Coverage{}); err != nil {
		t.Fatal(err)
	}
	return log
}

// outline is a job in whole units, with its times in seconds.
type outline struct {
	id                     string
	pods, gpusPerPod       int
	submit, wait, duration float64 // the wait is -1 if there is none
	guessed                bool
}

func outlineOf(j *workloads.Job) outline {
	set := &j.PodSets[0]
	return outline{j.ID, int(set.Count), int(set.Request[topology.GPU] / topology.Milli),
		float64(j.Submit) / 1e9, float64(j.RecordedWait.Or(-1e9)) / 1e9, float64(j.Duration) / 1e9, j.Guessed}
}

func expectJobs(t *testing.T, log *Log, want ...outline) {
	t.Helper()
	var got []outline
	for i := range log.Jobs {
		got = append(got, outlineOf(&log.Jobs[i]))
	}
	if !slices.Equal(got, want) {
		t.Errorf("jobs\n%v, want\n%v", got, want)
	}
}

func expectNote(t *testing.T, log *Log, text string) {
	t.Helper()
	if notes := strings.Join(slices.Concat(log.Assumptions, log.Warnings).Strings(), "\n"); !strings.Contains(notes, text) {
		t.Errorf("no %q in\n%s", text, notes)
	}
}

func TestRecordings(t *testing.T) {
	url := recordedServer(t)
	t.Run("synthetic", func(t *testing.T) {
		// The first pod of evicted was last seen at 1320 and truly ended at 1330. The exporter's
		// instance changes during train, and two Jobs are called eval.
		const zero = 1767225600
		log := fetch(t, url, zero, zero+7200)
		expectJobs(t, log,
			outline{"ml/train", 2, 8, 10, 600, 3600, false},
			outline{"ml/evicted", 1, 8, 100, 30, 1350 - 130 + 1800, false},
			outline{"ml/eval", 1, 1, 200, 5, 600, false},
			outline{"ml/eval#2", 1, 2, 5000, 5, 600, false},
			outline{"ml/open", 1, 4, 6000, 10, 1190, true})
		if gpuSeconds := log.GPUHours * 3600; gpuSeconds < 88_080 || gpuSeconds > 88_560 {
			t.Errorf("%v GPU-seconds, and the truth is 88,180", gpuSeconds)
		}
	})
	t.Run("batch-suspended", func(t *testing.T) {
		log := checkRecording(t, url, "batch-suspended", 1798201920, 1798202065)
		expectNote(t, log, "1 job (ml/never): never seen running")
	})
	t.Run("preempt-restart", func(t *testing.T) {
		log := checkRecording(t, url, "preempt-restart", 1798202420, 1798202563)
		expectNote(t, log, "the submission is the first pod's creation")
	})
}

// checkRecording compares a log with the truth about a real exporter that was scraped every 2 s.
func checkRecording(t *testing.T, url, name string, from, to int64) *Log {
	const interval = 2
	log := fetch(t, url, from, to)
	text, err := os.ReadFile("testdata/" + name + ".csv")
	if err != nil {
		t.Fatal(err)
	}
	rows, err := csv.NewReader(bytes.NewReader(text)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	started := 0
	for _, row := range rows[1:] {
		cell := func(column string) string { return row[slices.Index(rows[0], column)] }
		number := func(column string) float64 { v, _ := strconv.ParseFloat(cell(column), 64); return v }
		if cell("start") == "" {
			continue
		}
		started++
		at := slices.IndexFunc(log.Jobs, func(j workloads.Job) bool {
			return strings.HasPrefix(j.ID, "ml/"+cell("job")) && math.Abs(float64(from)+float64(j.Submit)/1e9-number("submit")) <= interval
		})
		if at < 0 {
			t.Errorf("%s is missing", cell("job"))
			continue
		}
		got := outlineOf(&log.Jobs[at])
		gpus, attempts := number("pods")*number("gpus_per_pod"), 1+number("interruptions")
		switch {
		case float64(got.pods) != number("pods"), float64(got.gpusPerPod) != number("gpus_per_pod"),
			log.Jobs[at].Queue != cell("queue"), got.guessed != (cell("outcome") == "running"),
			math.Abs(got.wait-(number("start")-number("submit"))) > interval,
			math.Abs(got.duration-number("gpu_seconds_running")/gpus) > interval*attempts:
			t.Errorf("%+v in queue %s, and the truth is %v", got, log.Jobs[at].Queue, row)
		}
	}
	if started != len(log.Jobs) {
		t.Errorf("%d jobs, want %d", len(log.Jobs), started)
	}
	return log
}
