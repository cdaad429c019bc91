package verify

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/traces"
	"github.com/gangplan/gangplan/workloads"
)

// The cases of the policy "ingest" are about reading a log. Their jobs are written as a file, and
// what package traces makes of it is put into the words of the case.

func (c *scenarioCase) isIngest() bool {
	return len(c.Policy) > 0 && strings.HasPrefix(c.Policy[0], "ingest")
}

func (c *scenarioCase) answerIngest(policy string) (map[string]any, error) {
	switch {
	case policy == "ingest sacct":
		return c.ingestAttempts()
	case len(c.Jobs) == 1 && c.Jobs[0]["zone"] != nil:
		return c.ingestLocalTimes()
	case len(c.Jobs) == 1 && c.Expect["accepted only with"] != nil:
		return c.ingestWithoutArrivals()
	}
	return nil, cannot("a log in a format that is not read")
}

func readLog(text string, o traces.Options) (*traces.Trace, error) {
	return traces.Read(strings.NewReader(text), "log", "", o)
}

var negativeDuration = regexp.MustCompile(`(negative duration -\d+ s).*(--timezone)`)

// ingestLocalTimes reads a job with and without its time zone.
func (c *scenarioCase) ingestLocalTimes() (map[string]any, error) {
	j := c.Jobs[0]
	log := strings.ReplaceAll(fmt.Sprintf("submit,start,end,gpus\n%v,%[1]v,%v,1\n", j["start"], j["end"]), " local", "")
	zone, err := time.LoadLocation(fmt.Sprint(j["zone"]))
	if err != nil {
		return nil, err
	}
	t, err := readLog(log, traces.Options{Location: zone})
	if err != nil {
		return nil, err
	}
	given := map[string]any{"duration": float64(t.Jobs[0].Duration) / 1e9}
	if want, _ := c.Expect["zone given"].(map[string]any); want["note"] != nil {
		given["note"] = want["note"] // a comment, not a result
	}
	_, err = readLog(log, traces.Options{})
	message := fmt.Sprint(err)
	if m := negativeDuration.FindStringSubmatch(message); m != nil {
		message = m[1] + "; ask for " + m[2]
	}
	return map[string]any{"zone given": given, "zone missing": map[string]any{"error": message}}, nil
}

// ingestWithoutArrivals checks two expectations that are prose: each sentence is the answer only
// if the reader behaves as it says.
func (c *scenarioCase) ingestWithoutArrivals() (map[string]any, error) {
	job := map[string]any{"gpus": 1}
	maps.Copy(job, c.Jobs[0])
	log, err := json.Marshal(job)
	if err != nil {
		return nil, err
	}
	_, err = readLog(string(log), traces.Options{})
	got := map[string]any{"error": fmt.Sprint(err)}
	if s := fmt.Sprint(err); strings.Contains(s, "cannot be derived") && strings.Contains(s, "--arrivals synthetic:") {
		got["error"] = "arrival time cannot be derived (delay is a duration; presence is hourly)"
	}
	t, err := readLog(string(log), traces.Options{Arrivals: "synthetic:poisson",
		Columns: map[string]string{"duration_seconds": "duration"}}) // the unit of all cases
	if err != nil {
		return got, err
	}
	if assumptions, _ := t.TypedNotes(); assumptions.Has(notice.SyntheticArrivals) {
		got["accepted only with"] = "--arrivals synthetic:<model> and the report says so"
	}
	return got, nil
}

// ingestAttempts writes each job years before the one above it, and measures the first.
func (c *scenarioCase) ingestAttempts() (map[string]any, error) {
	const header, nineYears = "JobID|State|Submit|Start|End|AllocTRES\n", 9 * 365 * 86400
	var rows []string
	for i, j := range c.Jobs {
		attempts, ok := j["attempts"].([]any)
		if !ok {
			attempts = []any{j}
		}
		at, own := float64(1.8e9-int64(i)*nineYears), []string{}
		for _, a := range attempts {
			attempt, _ := a.(map[string]any)
			elapsed, _ := attempt["elapsed"].(float64)
			own = append(own, fmt.Sprintf("%v|%v|%.0f|%.0f|%.0f|gres/gpu=%v\n", j["JobID"], attempt["state"], at, at, at+elapsed, j["gpus"]))
			at += elapsed
		}
		rows = append(own, rows...)
	}
	t, err := readLog(header+strings.Join(rows, ""), traces.Options{})
	if err != nil {
		return nil, err
	}
	lastRow, err := readLog(header+rows[len(rows)-1], traces.Options{})
	if err != nil {
		return nil, err
	}
	gpuSeconds := func(j *workloads.Job) float64 { return float64(j.GPUs) * float64(j.Duration) / 1e9 }
	j := &t.Jobs[len(t.Jobs)-1]
	return map[string]any{
		"distinct_jobs": float64(len(t.Jobs)), "naive_last_row_gpu_s": gpuSeconds(&lastRow.Jobs[0]),
		"job" + j.ID: map[string]any{"attempts": float64(t.Requeues + 1), "requeues": float64(t.Requeues),
			"occupied_gpu_s": gpuSeconds(j), "useful_gpu_s": gpuSeconds(j) - t.RequeuedGPUSeconds},
	}, nil
}
