package htmlreport

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/review/plots"
)

// A subject is a candidate whose cluster and jobs the page describes.
type subject struct {
	ranking.Candidate
	example *rundir.Run // one of its runs
}

func subjectOf(name string, runs []*rundir.Run) subject {
	summaries := lists.Map(runs, func(r *rundir.Run) *metrics.Run { return &r.Summary.Run })
	return subject{ranking.Candidate{Name: name, Runs: summaries}, runs[0]}
}

// facts describes the cluster, the jobs, the period and the load, with a column for each subject.
func facts(subjects ...subject) *answer.Table {
	t := new(newTable("", 1+len(subjects)))
	if len(subjects) > 1 {
		t.Header = []string{""}
		for _, s := range subjects {
			t.Header = append(t.Header, s.Name)
		}
	}
	add := func(label string, fact func(s *subject) string) {
		row := []string{label}
		for i := range subjects {
			row = append(row, fact(&subjects[i]))
		}
		if strings.Join(row[1:], "") != "" {
			t.Rows = append(t.Rows, row)
		}
	}
	add("Cluster", (*subject).cluster)
	add("Jobs", (*subject).jobs)
	add("Period", (*subject).period)
	add("Offered load", (*subject).load)
	return t
}

// span writes a value as it is in all runs, or as its range. It returns "" if no run has one.
func (s *subject) span(value func(metrics.Values) (float64, bool), format func(float64) string) string {
	return strings.Join(s.ends(value, format), " to ")
}

// ends returns the least and the greatest of a value, or one text if they read the same.
func (s *subject) ends(value func(metrics.Values) (float64, bool), format func(float64) string) []string {
	var values []float64
	for _, r := range s.Runs {
		if v, ok := value(r.WindowMetrics()); ok {
			values = append(values, v)
		}
	}
	if values == nil {
		return nil
	}
	return slices.Compact([]string{format(slices.Min(values)), format(slices.Max(values))})
}

func metric(name string) func(metrics.Values) (float64, bool) {
	return func(vs metrics.Values) (float64, bool) { return vs.Get(name) }
}

func perHour(name string) func(metrics.Values) (float64, bool) {
	return func(vs metrics.Values) (float64, bool) { return metrics.PerHour(vs, name) }
}

func whole(v float64) string { return text.Number(v, 0) }

// amount keeps a decimal of small numbers.
func amount(v float64) string {
	if v < 100 {
		return strings.TrimSuffix(text.Number(v, 1), ".0")
	}
	return whole(v)
}

func (s *subject) cluster() string {
	gpus := s.span(metric("gpus.capacity"), amount)
	if gpus == "" {
		gpus = s.span(perHour("window.gpu_hours.capacity"), amount)
	}
	if gpus == "" {
		return ""
	}
	description := gpus + " GPUs"
	var models []string
	for _, m := range s.example.Summary.Models {
		if m.Model != "" && m.Model != "gpu" { // the model of nodes that name none
			models = append(models, m.Model)
		}
	}
	if models != nil {
		description += " (" + text.Few(models, 4) + ")"
	}
	if s.span(metric(metrics.RentedHours), amount) != "" {
		description += " and rented nodes"
	}
	if price := s.price(1); price != "" {
		description += " at " + price + " an hour"
	}
	return description
}

// price is the cost of the cluster for some hours, or "" without prices.
func (s *subject) price(hours float64) string {
	name := "cost.capacity"
	if s.span(metric(metrics.RentedHours), amount) != "" {
		name = metrics.TotalCost
	}
	price := s.span(perHour(name), func(v float64) string { return text.Number(v*hours, 2) })
	if price == "" {
		return ""
	}
	return strings.TrimSpace(price + " " + s.currency())
}

func (s *subject) currency() string { return ranking.Currency(s.Runs[0]) }

func (s *subject) jobs() string {
	jobs := s.span(metric("work.jobs"), whole)
	if jobs == "" {
		return s.span(metric("jobs.submitted"), whole) + " submitted"
	}
	return fmt.Sprintf("%s submitted in the period, with %s GPU-hours of work", jobs, s.span(metric("work.submitted_gpu_hours"), amount))
}

func (s *subject) period() string {
	starts := s.ends(metric("window.from_seconds"), tableprint.Duration)
	lengths := s.ends(metric("window.seconds"), tableprint.Duration)
	start, window := s.example.Manifest.StartTime(), s.example.Summary.WindowMetrics()
	date := func(name string) string {
		seconds, _ := window.Get(name)
		return start.Add(time.Duration(seconds * 1e9)).Format("2006-01-02 15:04")
	}
	sameForAll := len(starts) <= 1 && len(lengths) <= 1
	from, description := strings.Join(starts, " to "), strings.Join(lengths, " to ")
	if len(lengths) > 1 {
		description += " long"
	}
	switch {
	case !start.IsZero() && sameForAll:
		description += ", from " + date("window.from_seconds") + " to " + date("window.to_seconds") + " " + plots.Zone(start)
	case from != tableprint.Duration(0):
		description += ", beginning " + from + " after the start"
	}
	rules := map[string]string{"arrivals": " (the first to the last submission)", "own": " (each run to its own end)"}
	return description + rules[s.Runs[0].Window]
}

func (s *subject) load() string {
	if slices.ContainsFunc(s.Runs, func(r *metrics.Run) bool { return r.Window == "own" }) {
		// The work over a period that the work itself sets would be the utilisation.
		batch := s.span(secondsOfWork, tableprint.Duration)
		if batch == "" {
			return ""
		}
		return "work that would fill the cluster for " + batch
	}
	load := s.span(metric("window.offered_load"), func(v float64) string {
		if v > 0 && v < 0.001 {
			return "under 0.1%"
		}
		return amount(100*v) + "%"
	})
	if load == "" {
		return ""
	}
	return load + " of the capacity in the period"
}

// secondsOfWork returns the seconds for which the submitted work would use every GPU.
func secondsOfWork(vs metrics.Values) (float64, bool) {
	work, ok := vs.Get("work.submitted_gpu_hours")
	gpus, _ := vs.Get("gpus.capacity")
	return work / gpus * 3600, ok && gpus > 0
}
