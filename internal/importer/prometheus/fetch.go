package prometheus

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/prometheus/common/model"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/workloads"
)

// Request selects the history to fetch.
type Request struct {
	Connection
	From, To time.Time
	Filter   string              // label matchers for every series, such as cluster="a"; may be empty
	Progress func(share float64) // may be nil

	GPUResources []string // further resources that are whole GPUs, such as nvidia.com/a100
	AcceptGaps   bool     // a reply that stays partial is a hole of the log, and no error
}

// Log is a rebuilt job log. Its times count from Request.From.
type Log struct {
	Jobs     []workloads.Job
	GPUHours float64 // that the jobs' pods ran in the period
	Nodes    string  // the GPU nodes at the end, as "32x8"; "" if they are unknown or unequal
	// Assumptions say how the series were read, and Warnings what is missing from the log.
	Assumptions, Warnings notice.List
	Holes                 []coverage.Hole // that must stay with the log; Warnings has them too
}

// The length of a piece follows the size of the replies, between these bounds.
const (
	firstPiece    = time.Hour
	shortestPiece = time.Minute
	longestPiece  = 24 * time.Hour
	samplesAimed  = 1 << 20 // in one reply
)

// Fetch asks the server for the period in pieces. It fails if a query fails for good, or if the
// period has no job with GPUs.
func Fetch(ctx context.Context, r Request) (*Log, error) {
	filter, err := checkFilter(r.Filter)
	if err != nil {
		return nil, err
	}
	s, err := connect(r.Connection)
	if err != nil {
		return nil, err
	}
	gpus, err := newGPUResources(r.GPUResources)
	if err != nil {
		return nil, err
	}
	f := &fetcher{server: s, filter: filter, acceptGaps: r.AcceptGaps, history: newHistory(gpus, nil)}
	for at, length := r.From, firstPiece; at.Before(r.To); {
		p := piece{length: min(length, r.To.Sub(at))}
		p.end = at.Add(p.length)
		err := f.read(ctx, &p)
		if errors.Is(err, errMoreClusters) { // the objects so far have the wrong keys
			at = r.From
			continue
		}
		if errors.Is(err, errPartial) {
			return nil, fmt.Errorf("%w\nthe log would lack jobs from %s to %s: fetch again later, or keep the log with its gap by --accept-gaps",
				err, utc(seconds(at)), utc(seconds(p.end)))
		}
		if errors.Is(err, errTooLarge) && p.length/2 >= shortestPiece {
			length = p.length / 2
			f.ceiling = length
			continue
		}
		if errors.Is(err, errTooLarge) {
			return nil, fmt.Errorf("%w; narrow it with --filter", err)
		}
		if err != nil {
			return nil, err
		}
		at, length = p.end, f.nextLength(&p)
		if r.Progress != nil {
			r.Progress(at.Sub(r.From).Seconds() / r.To.Sub(r.From).Seconds())
		}
	}
	return f.history.log(seconds(r.From), seconds(r.To), s.warnings)
}

func seconds(t time.Time) float64 { return float64(t.UnixMilli()) / 1000 }

const matcher = `\s*[a-zA-Z_]\w*\s*(=|!=|=~|!~)\s*("([^"\\]|\\.)*"|'([^'\\]|\\.)*')\s*`

var matchers = regexp.MustCompile(`^` + matcher + `(,` + matcher + `)*$`)

// checkFilter returns the matchers of a filter, which may stand in braces.
func checkFilter(filter string) (string, error) {
	inner := strings.TrimSuffix(strings.TrimPrefix(strings.TrimSpace(filter), "{"), "}")
	if inner != "" && !matchers.MatchString(inner) {
		return "", fmt.Errorf(`--filter %s: expected label matchers with quoted values, such as 'cluster="a",namespace=~"ml-.*"'`, filter)
	}
	return inner, nil
}

// A piece is the period of one round of queries.
type piece struct {
	end     time.Time
	length  time.Duration
	samples int // in its largest reply
}

type fetcher struct {
	server     *server
	filter     string
	history    *history
	acceptGaps bool
	ceiling    time.Duration // half of a length that the server has refused; 0 if it has refused none
}

func (f *fetcher) nextLength(last *piece) time.Duration {
	length := last.length
	switch {
	case last.samples > samplesAimed:
		length /= 2
	case last.samples < samplesAimed/2:
		length *= 2
	}
	if f.ceiling > 0 {
		length = min(length, f.ceiling)
	}
	return max(shortestPiece, min(length, longestPiece))
}

// A query asks for one family of series, and folds each series of the reply into the history.
type query struct {
	metric, matchers string
	// reduce is the function that makes one sample of a series whose value is all that matters. Without
	// it the query returns raw samples: a stepped query would prolong a series by five minutes.
	reduce string
	fold   func(h *history, labels model.Metric, samples []model.SamplePair)
	// onlyIfNone makes this the fallback for the previous query.
	onlyIfNone bool
	// showsClusters marks the query that has a series for every pod.
	showsClusters bool
}

// gpuPattern stands in the matchers of a query for gpuResources.pattern.
const gpuPattern = "GPUS"

// queries are in the order in which folding needs them: only pods with GPUs are kept, and a Job's
// details attach to what kube_job_created has shown.
var queries = []query{
	{metric: "kube_pod_container_resource_requests", matchers: `resource=~"` + gpuPattern + `"`, reduce: "max_over_time", fold: (*history).addGPURequest},
	{metric: "kube_pod_container_resource_requests", matchers: `resource=~"cpu|memory"`, reduce: "max_over_time", fold: ofPod((*pod).addRequest)},
	{metric: "kube_pod_status_phase", matchers: `phase="Running"`, fold: (*history).addRunning, showsClusters: true},
	{metric: "kube_pod_status_phase", matchers: `phase=~"Succeeded|Failed"`, reduce: "max_over_time", fold: ofPod((*pod).addFinalPhase)},
	{metric: "kube_pod_owner", reduce: "max_over_time", fold: ofPod((*pod).addOwner)},
	{metric: "kube_pod_info", reduce: "max_over_time", fold: ofPod((*pod).addInfo)},
	{metric: "kube_pod_labels", reduce: "max_over_time", fold: ofPod((*pod).addLabels)},
	{metric: "kube_pod_created", reduce: "min_over_time", fold: earliestOf(func(p *pod) *instant { return &p.created })},
	{metric: "kube_pod_status_scheduled_time", reduce: "min_over_time", fold: earliestOf(func(p *pod) *instant { return &p.bound })},
	{metric: "kube_pod_start_time", reduce: "min_over_time", fold: earliestOf(func(p *pod) *instant { return &p.bound })},
	{metric: "kube_pod_container_state_started", reduce: "min_over_time", fold: earliestOf(func(p *pod) *instant { return &p.started })},
	{metric: "kube_pod_completion_time", reduce: "max_over_time", fold: ofPod((*pod).addCompletion)},
	{metric: "kube_pod_deletion_timestamp", fold: ofPod((*pod).addDeletion)},
	{metric: "kube_job_created", fold: (*history).addJobCreated},
	{metric: "kube_job_info", fold: (*history).addJobSeen, onlyIfNone: true},
	{metric: "kube_job_status_active", fold: (*history).addJobSeen, onlyIfNone: true},
	{metric: "kube_job_labels", matchers: kueueQueueLabel + `!=""`, fold: (*history).addJobQueue},
	{metric: "kube_job_owner", reduce: "max_over_time", fold: (*history).addJobOwner},
	{metric: "kube_job_status_suspended", reduce: "min_over_time", fold: (*history).addJobSuspended},
	{metric: "kube_node_status_allocatable", matchers: `resource=~"` + gpuPattern + `"`, reduce: "max_over_time", fold: (*history).addNode},
}

func (q *query) expression(gpus gpuResources, filter string, length time.Duration) string {
	selector := strings.Trim(strings.Replace(q.matchers, gpuPattern, gpus.pattern(), 1)+","+filter, ",")
	expression := fmt.Sprintf("%s{%s}[%dms]", q.metric, selector, max(1, length.Milliseconds()))
	if q.reduce != "" {
		return q.reduce + "(" + expression + ")"
	}
	return expression
}

// errMoreClusters says that the history has been emptied, because a further label tells clusters apart.
var errMoreClusters = errors.New("the series are of several clusters")

// read runs all queries for a piece.
func (f *fetcher) read(ctx context.Context, p *piece) error {
	h, previous := f.history, 0
	for i := range queries {
		q := &queries[i]
		if q.onlyIfNone && previous > 0 {
			continue
		}
		value, err := f.server.query(ctx, q.expression(h.gpus, f.filter, p.length), p.end)
		if errors.Is(err, errPartial) && f.acceptGaps {
			h.addPartial(span{seconds(p.end.Add(-p.length)), seconds(p.end)})
		} else if err != nil {
			return err
		}
		if series, ok := value.(model.Matrix); ok && q.showsClusters {
			if found := h.newClusterLabels(series); found != nil {
				f.history = newHistory(h.gpus, append(h.clusterLabels, found...))
				return errMoreClusters
			}
		}
		previous = q.foldReply(h, value)
		p.samples = max(p.samples, previous)
	}
	h.sampling.merge()
	return nil
}

// foldReply returns the number of samples.
func (q *query) foldReply(h *history, value model.Value) (samples int) {
	switch reply := value.(type) {
	case model.Vector:
		for _, s := range reply {
			q.fold(h, h.withCluster(s.Metric), []model.SamplePair{{Timestamp: s.Timestamp, Value: s.Value}})
		}
		return len(reply)
	case model.Matrix:
		for _, s := range reply {
			if len(s.Values) > 0 {
				q.fold(h, h.withCluster(s.Metric), s.Values)
			}
			samples += len(s.Values)
		}
	}
	return samples
}
