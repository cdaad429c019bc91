package report

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim"
)

// Notice describes input that a result ignores or that was guessed. Its Kind is "not modelled",
// "not imported", "guessed" or "ignored", and Text is the sentence that stands above the table. For
// the last kind, Policies holds the labels of the policies that ignore the input.
type Notice = notice.Notice

// shownJobs is the number of jobs named per verdict.
const shownJobs = 3

// verdicts returns a row with the policy and the words of each.
func (d *Document) verdicts() (verdicts [][]string) {
	kindAndReason := func(v Verdict) [2]string { return [2]string{kindInWords(v), v.Detail} }
	for i := range d.Runs {
		for _, same := range lists.GroupBy(d.Runs[i].Verdicts, kindAndReason) {
			verdicts = append(verdicts, []string{d.Runs[i].Policy, verdictText(same)})
		}
	}
	return verdicts
}

func kindInWords(v Verdict) string {
	if v.Recovered && v.Kind == "livelock" {
		return "repeated eviction"
	}
	return strings.ReplaceAll(v.Kind, "_", " ")
}

// verdictText sums up a run's verdicts of one kind and reason.
func verdictText(same []Verdict) string {
	first := same[0]
	kind := kindInWords(first)
	when := " at " + tableprint.Duration(float64(first.TimeNanos)/1e9)
	if len(same) > 1 {
		kind, when = text.Number(float64(len(same)), 0)+" × "+kind, ", first"+when
	}
	line := kind + when
	var jobs []string
	for _, v := range same {
		jobs = append(jobs, v.Jobs...)
	}
	if len(jobs) > 0 {
		line += ": " + text.Few(lists.Distinct(jobs), shownJobs)
	}
	if first.Detail != "" {
		line += " (" + first.Detail + ")"
	}
	return line
}

// readingNotes tell the reader what the table covers and what it cannot show.
func readingNotes(runs []Run) []string {
	var notes []string
	slowdowns, started := false, false
	for i := range runs {
		r := &runs[i]
		if held, _ := r.Metrics.Get("gpus.held"); held > 0 && r.Window == sim.WindowOwn.String() {
			notes = append(notes, r.Policy+" ends at "+tableprint.Duration(r.EndSeconds)+" with GPUs still held by incomplete gangs ("+
				tableprint.Decimal(held)+"); the time after that is not counted")
		} else if length, ok := r.Metrics.Get("window.seconds"); ok && length == 0 && r.EndSeconds > 0 {
			notes = append(notes, r.Policy+" ends at "+tableprint.Duration(r.EndSeconds)+", so its window is empty")
		}
		_, slowdown := r.Metrics.Get("allreduce_slowdown.mean")
		_, start := r.Metrics.Get("wait.mean_seconds")
		slowdowns, started = slowdowns || slowdown, started || start
	}
	if differ(runs, "window.to_seconds") || len(notes) > 0 {
		notes = append(notes, "each window ends with its run; set until or window in the scenario to measure a fixed period")
	}
	if len(runs) > 0 && runs[0].Window == sim.WindowArrivals.String() {
		notes = append(notes, "the window is the first to the last submission; outcome and waits cover the whole run")
	}
	hasMeansOfGroups := func(r Run) bool { return !r.RanOnce() && len(r.Groups) > 0 }
	if slices.ContainsFunc(runs, hasMeansOfGroups) {
		notes = append(notes, "the job delays of queues and tenants are means of all replays")
	}
	if slices.ContainsFunc(runs, isCutOff) {
		notes = append(notes, "until cuts jobs off, so outcome and waits are those at that time; the delays follow every job to its end")
	}
	inFinding := len(runs) > 0 && runs[0].Setup.Excludes(metrics.NoFabric)
	if started && !slowdowns && !inFinding {
		notes = append(notes, "no all-reduce slowdown: it needs fabric and workload.models in the scenario, and multi-GPU jobs")
	}
	return notes
}

// isCutOff reports whether until ended a run while jobs could still finish.
func isCutOff(r Run) bool {
	_, ok := r.Metrics.AtLeast("jct.max_seconds")
	return ok
}

// differ reports whether a metric has more than one value among the runs.
func differ(runs []Run, name string) bool {
	values := make([]float64, len(runs))
	for i := range runs {
		values[i], _ = runs[i].Metrics.Get(name)
	}
	return len(slices.Compact(values)) > 1
}
