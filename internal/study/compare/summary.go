package compare

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// phrases describe a lower and a higher value of a metric; %s is the amount.
var phrases = map[string][2]string{
	"wait.mean_seconds":       {"waits %s less on average", "waits %s longer on average"},
	"wait.p50_seconds":        {"waits %s less at the median", "waits %s longer at the median"},
	"wait.p90_seconds":        {"waits %s less at the 90th percentile", "waits %s longer at the 90th percentile"},
	"wait.p95_seconds":        {"waits %s less at the 95th percentile", "waits %s longer at the 95th percentile"},
	"wait.p99_seconds":        {"waits %s less at the 99th percentile", "waits %s longer at the 99th percentile"},
	"wait.max_seconds":        {"has a longest wait that is %s shorter", "has a longest wait that is %s longer"},
	"wait.by_job_seconds":     {"starts the median job %s sooner", "starts the median job %s later"},
	"jct.by_job_seconds":      {"finishes the median job %s sooner", "finishes the median job %s later"},
	"jct.mean_seconds":        {"completes jobs %s sooner on average", "completes jobs %s later on average"},
	"jct.p95_seconds":         {"completes jobs %s sooner at the 95th percentile", "completes jobs %s later at the 95th percentile"},
	"makespan_seconds":        {"finishes %s sooner", "finishes %s later"},
	"jobs.finished":           {"finishes %s fewer ", "finishes %s more "},
	"requeues":                {"requeues %s fewer ", "requeues %s more "},
	"preemptions":             {"preempts %s fewer ", "preempts %s more "},
	"gpu_hours.held":          {"holds %s fewer GPU-hours for incomplete gangs", "holds %s more GPU-hours for incomplete gangs"},
	"gpu_hours.unused":        {"leaves %s fewer GPU-hours unused", "leaves %s more GPU-hours unused"},
	metrics.IdleHours:         {"leaves %s fewer GPU-hours idle while jobs wait", "leaves %s more GPU-hours idle while jobs wait"},
	"utilisation":             {"has a utilisation that is %s lower", "has a utilisation that is %s higher"},
	"allreduce_slowdown.mean": {"slows all-reduces by %s less", "slows all-reduces by %s more"},
	"window.utilisation":      {"has a utilisation in the window that is %s lower", "has a utilisation in the window that is %s higher"},
	"window.unused_gpu_hours": {"leaves %s fewer GPU-hours unused in the window", "leaves %s more GPU-hours unused in the window"},
	"window.wasted_gpu_hours": {"wastes %s fewer GPU-hours in the window", "wastes %s more GPU-hours in the window"},
	"window.gpu_hours.held":   {"holds %s fewer GPU-hours for incomplete gangs in the window", "holds %s more GPU-hours for incomplete gangs in the window"},
	"verdicts.deadlock":       {"deadlocks %s fewer ", "deadlocks %s more "},
}

// countedNouns end the phrases of the metrics that count.
var countedNouns = map[string]string{"jobs.finished": "job", "requeues": "time", "preemptions": "time", "verdicts.deadlock": "time"}

var jobVerbs = map[string]string{"wait.by_job_seconds": "starts", "jct.by_job_seconds": "finishes"}

// sentences summarises a group in self-contained sentences, regressions first.
func (c *Comparison) sentences(g *Group) []string {
	var out []string
	for _, v := range []Verdict{Worse, Better, Changed} {
		for i := range g.Rows {
			r := &g.Rows[i]
			inOtherSentences := r.Test == byRanking || isByJob(r.metric) && r.P == nil
			if r.Verdict == v && !inOtherSentences {
				out = append(out, c.sentence(g, r))
			}
		}
	}
	out = append(out, c.unjudged(g)...)
	if unclear := named(g.Rows, Unclear); len(unclear) > 0 {
		out = append(out, fmt.Sprintf("No significant difference%s in %s.", g.where(), strings.Join(unclear, ", ")))
	}
	if same := named(g.Rows, Same); len(same) > 0 && len(out) == 0 && len(same) == len(g.Rows) {
		out = append(out, fmt.Sprintf("%s and %s do not differ%s in any of %s.", c.A.Name, c.B.Name, g.where(), text.Count(len(same), "metric")))
	}
	return out
}

func named(rows []Row, v Verdict) []string {
	var names []string
	for i := range rows {
		if rows[i].Verdict == v {
			names = append(names, rows[i].Metric)
		}
	}
	return names
}

// statesJobs reports whether the sentence of a row counts the jobs that gain and lose.
func statesJobs(g *Group, r *Row) bool {
	judged := r.Verdict == Better || r.Verdict == Worse || r.Verdict == Changed
	return judged && r.P != nil && len(g.runs.pairs) == 1
}

// jobChanges counts the jobs that gain, lose and stay in one of jobMetrics.
func (c *Comparison) jobChanges(g *Group, r *Row) string {
	changes := g.Jobs.changes(slices.Index(jobMetrics, r.metric))
	line := fmt.Sprintf("%s %s %s sooner, %d later and %d at the same time as %s%s",
		c.B.Name, jobVerbs[r.Metric], text.Count(changes.Sooner, "job"), changes.Later, changes.Same, c.A.Name, g.where())
	if len(g.runs.pairs) > 1 && !g.runs.jobsRepeat() {
		line += ", over all seeds"
	}
	return line + "."
}

// sentence states one difference and its evidence.
func (c *Comparison) sentence(g *Group, r *Row) string {
	ofJobs := isByJob(r.metric) && len(g.runs.pairs) == 1
	line := fmt.Sprintf("%s %s than %s%s", c.B.Name, r.phrase(), c.A.Name, g.where())
	switch {
	case ofJobs:
		words := jobVerbs[r.Metric]
		line = fmt.Sprintf("%s %s %d of %s sooner and %d later than %s%s", c.B.Name, words, r.Lower, text.Count(r.Pairs, "job"), r.Higher, c.A.Name, g.where())
		if r.d == 0 {
			return line + "; the median job is unchanged, p" + equation(*r.Adjusted) + "."
		}
		line += ", with a median change of " + r.signed(r.d)
	case math.IsInf(r.d, -1):
		line = fmt.Sprintf("%s of %s is %s%s, where that of %s is never", r.Metric, c.B.Name, r.metric.Text(r.b, r.B != nil), g.where(), c.A.Name)
	case math.IsInf(r.d, 1):
		line = fmt.Sprintf("%s of %s is never%s, where that of %s is %s", r.Metric, c.B.Name, g.where(), c.A.Name, r.metric.Text(r.a, r.A != nil))
	}
	var notes []string
	if r.Relative != nil {
		notes = append(notes, percentText(*r.Relative))
	}
	if r.interval != nil {
		notes = append(notes, c.level()+" CI "+r.intervalText())
	}
	if len(notes) > 0 {
		line += " (" + strings.Join(notes, "; ") + ")"
	}
	switch r.Test {
	case signedRank:
		if line += ", p" + equation(*r.Adjusted); !ofJobs {
			line += fmt.Sprintf(", %d seeds", r.Pairs)
		}
	case rankSum:
		line += fmt.Sprintf(", p%s, %s not paired", equation(*r.Adjusted), g.runs.sizes())
	case exact:
		if len(g.runs.a) > 1 {
			return line + ", the same with every seed."
		}
		line += ", exactly, with one seed"
	}
	return line + "."
}

func (r *Row) phrase() string {
	lower := r.isLower()
	size := strings.TrimPrefix(r.metric.Text(math.Abs(r.d), true), "-")
	switch {
	case r.d == 0 && lower:
		return fmt.Sprintf("is more often lower in %s (%d of %d)", r.Metric, r.Lower, r.Pairs)
	case r.d == 0:
		return fmt.Sprintf("is more often higher in %s (%d of %d)", r.Metric, r.Higher, r.Pairs)
	}
	if words, ok := phrases[r.Metric]; ok {
		line := fmt.Sprintf(words[stats.OneIf(!lower)], size)
		if noun, counts := countedNouns[r.Metric]; counts && size == "1" {
			line += noun
		} else if counts {
			line += noun + "s"
		}
		return line
	}
	return fmt.Sprintf("is %s %s in %s", size, map[bool]string{true: "lower", false: "higher"}[lower], r.Metric)
}

func (r *Row) intervalText() string {
	return r.signed(r.interval.Low) + " to " + r.signed(r.interval.High)
}

func (r *Row) signed(d float64) string {
	switch {
	case math.IsInf(d, -1):
		return "−∞"
	case math.IsInf(d, 1):
		return "+∞"
	case d < 0:
		return "−" + r.metric.Text(-d, true)
	case d > 0:
		return "+" + r.metric.Text(d, true)
	}
	return r.metric.Text(0, true)
}

func percentText(x float64) string {
	s := strconv.FormatFloat(100*math.Abs(x), 'f', 1, 64) + "%"
	if x < 0 {
		return "−" + s
	}
	return "+" + s
}

// leastP is the smallest p-value that is written out.
const leastP = 0.0001

// pText formats a p-value with two significant digits and at most four decimals.
func pText(p float64) string {
	switch {
	case p < leastP:
		return "<0.0001"
	case p >= 0.1:
		return strconv.FormatFloat(p, 'f', 2, 64)
	case p >= 0.01:
		return strconv.FormatFloat(p, 'f', 3, 64)
	}
	return strconv.FormatFloat(p, 'f', 4, 64)
}

func equation(p float64) string {
	if p < leastP {
		return pText(p)
	}
	return "=" + pText(p)
}
