package ranking

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// SubjectOf says what the candidates of a finding simulated.
func SubjectOf(f *Finding) (subject, inTerminal string) {
	if f.steps != nil {
		return f.steps.Subject(f.steps.All)
	}
	all, scheduler := Candidates(f), ""
	if len(all) == 1 {
		scheduler = SchedulerOf(all[0].Name)
	}
	return Subject(all, scheduler)
}

// Subject says what some candidates simulated: the log, the cluster, a scheduler unless that is "", the jobs and their period. In a
// terminal, the first date of the log gives way before the sentence takes a second line.
func Subject(candidates []*Candidate, scheduler string) (subject, inTerminal string) {
	if len(candidates) == 0 {
		return "Simulated nothing.", "Simulated nothing."
	}
	jobs := cmp.Or(amounts(candidates, "work.jobs", whole), amounts(candidates, "jobs.submitted", whole), "the") + " jobs"
	if jobs == "1 jobs" {
		jobs = "1 job"
	}
	period := amounts(candidates, "window.seconds", LengthInWords)
	if candidates[0].Runs[0].Window == "own" {
		period = ""
	}
	setup := phrase(" under ", scheduler) + onCluster(candidates)

	log := candidates[0].Runs[0].Log
	if log == nil {
		expected := lists.Map(candidates, func(c *Candidate) *demand.Expected { return c.setup().Expected })
		subject = demand.MadeUp(expected...) + "Simulated " + jobs + phrase(" over ", period) + setup + "."
		return subject, subject
	}
	logs := lists.Map(candidates, func(c *Candidate) *metrics.Log { return c.Runs[0].Log })
	undated := fmt.Sprintf("Replayed %s%s: %s over %s", log.Name, setup, cmp.Or(metrics.JobsApart(logs...), jobs), cmp.Or(period, LengthInWords(log.Seconds)))
	dated := undated + phrase(" from ", log.Beginning()) + "."
	needsDate := log.Period != nil || slices.ContainsFunc(candidates, func(c *Candidate) bool { return c.Runs[0].Added != nil })
	if needsDate || len(tableprint.Hang("", "", dated, answer.ScreenWidth)) == 1 {
		return dated, dated
	}
	return dated, undated + "."
}

// LengthInWords writes the length of a log, as "28 days". A length under two days is written like a wait.
func LengthInWords(seconds float64) string {
	const day = 24 * 3600
	switch days := seconds / day; {
	case days < 2:
		return tableprint.Rounded(seconds)
	case days < 10:
		return text.Trimmed(days, 1) + " days"
	default:
		return text.Number(days, 0) + " days"
	}
}

// DrawnJobs precedes the Subject of a sweep with the demand of its made-up jobs, unless that has it. It may be "".
func DrawnJobs(candidates []*Candidate) string {
	works := lists.Map(candidates, func(c *Candidate) *demand.Expected { return c.setup().Drawn })
	keepsArriving := func(w *demand.Expected) bool { return w != nil && w.MeanGPUs > 0 }
	return demand.MadeUp(lists.Filter(works, keepsArriving)...)
}

// phrase returns "" for an empty value.
func phrase(preposition, value string) string {
	if value == "" {
		return ""
	}
	return preposition + value
}

// amounts writes a metric of all runs of some candidates, as a range if they differ.
func amounts(candidates []*Candidate, metric string, format func(float64) string) string {
	var values []float64
	for _, c := range candidates {
		values = append(values, valuesOf(metric, c.Runs)...)
	}
	return text.Span(values, format)
}

func onCluster(candidates []*Candidate) string {
	gpus := amounts(candidates, "gpus.capacity", tableprint.Decimal)
	unit := " GPUs"
	if gpus == "1" {
		unit = " GPU"
	}
	switch rents := slices.ContainsFunc(candidates, (*Candidate).rents); {
	case rents && gpus == "0":
		return " on rented nodes"
	case rents:
		return " on " + gpus + " owned" + unit + " and rented nodes"
	case gpus != "":
		return " on " + gpus + unit
	}
	return ""
}
