package ranking

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Origin is what a caller knows of a candidate's jobs beyond its metrics. The candidates of a single
// scenario need none.
type Origin struct {
	Scenario string // tells the scenarios of a ranking apart, as a hash does; seed and policy are no part of it
	Load     Load   // nil if it is unknown
	Source   string // tells logs and lists of jobs apart, as a checksum does; "" if it is unknown
	Policy   string // with its parameters and the version that ran it; "" if the names tell the policies apart
}

// Load holds, by their paths, the fields of a scenario that move or multiply its submissions. Metrics
// do not always show these: a batch has the same jobs and the same work at every load.
type Load map[string]string

// Set keeps a field of a scenario if it changes the load.
func (l Load) Set(path, value string) {
	if !ChangesLoad(path) {
		return
	}
	if number, err := strconv.ParseFloat(value, 64); err == nil {
		value = strconv.FormatFloat(number, 'g', -1, 64)
	}
	if changesNothing := value == "1" && path != syntheticLoad || value == "false"; !changesNothing {
		l[path] = value
	}
}

// syntheticLoad is the only field of the load that is no factor.
const syntheticLoad = "workload.synthetic.load"

var loadFields = []string{"scale.load", "scale.demand", "scale.tenantDemand", "workload.feedback", syntheticLoad}

// ChangesLoad reports whether a field of a scenario belongs to its Load.
func ChangesLoad(path string) bool {
	path, _, _ = strings.Cut(path, "[") // the name of a team may need brackets
	return slices.ContainsFunc(loadFields, func(field string) bool { return strings.HasPrefix(path+".", field+".") })
}

// HoldsLoad reports whether a part of a scenario has fields of its Load inside it.
func HoldsLoad(path string) bool {
	return slices.ContainsFunc(loadFields, func(field string) bool { return strings.HasPrefix(field, path+".") })
}

// ByJobs returns the positions of the candidates in groups that got the same jobs. Only within such a
// group does a lower delay make a candidate better.
func ByJobs(candidates []Candidate) (groups [][]int) {
	type place struct{ first, group int }
	ofScenario := map[string]place{}
	for i := range candidates {
		c := &candidates[i]

		// The policies of one scenario and seed get the same jobs, whatever they make of them, unless users react.
		known, seen := ofScenario[c.Scenario]
		sharesSeed := seen && (c.Scenario == "" || distinctPairs(c, &candidates[known.first]) != nil)
		if sharesSeed && !c.setup().Feedback {
			groups[known.group] = append(groups[known.group], i)
			continue
		}

		at := slices.IndexFunc(groups, func(group []int) bool { return sameJobs(&candidates[group[0]], c) })
		if at < 0 {
			at = len(groups)
			groups = append(groups, nil)
		}
		groups[at] = append(groups[at], i)
		if !seen {
			ofScenario[c.Scenario] = place{i, at}
		}
	}
	return groups
}

// OnCommonSeeds returns the candidates without the runs whose seed some candidate lacks, and whether
// there were any. Seeds draw other jobs and failures, so means over different seeds would differ by
// chance. Candidates without a common seed keep all their runs, as independent samples.
func OnCommonSeeds(candidates []Candidate) (common []Candidate, leftOut bool) {
	holders := map[uint64]int{} // by seed, the candidates that have it
	for _, c := range candidates {
		seeds, _ := lists.Keyed(c.Runs, func(r *metrics.Run) uint64 { return r.Seed })
		for _, seed := range seeds {
			holders[seed]++
		}
	}
	someLack := func(r *metrics.Run) bool { return holders[r.Seed] < len(candidates) }
	for _, c := range candidates {
		kept := slices.DeleteFunc(slices.Clone(c.Runs), someLack)
		if len(kept) == 0 {
			return candidates, false
		}
		leftOut = leftOut || len(kept) < len(c.Runs)
		c.Runs = kept
		common = append(common, c)
	}
	return common, leftOut
}

// sameJobs reports whether two scenarios have the same load and, as far as metrics show, the same jobs.
func sameJobs(a, b *Candidate) bool {
	if a.Load != nil && b.Load != nil && !maps.Equal(a.Load, b.Load) {
		return false
	}

	// One seed draws the same jobs for both. Without a common seed the runs are two samples, whose
	// ranges must meet.
	xs, ys := a.Runs, b.Runs
	if pairs := distinctPairs(a, b); pairs != nil {
		xs, ys = pairs[0][:1], pairs[0][1:]
	}
	if arriveDifferently(a, b, xs[0], ys[0]) {
		return false
	}
	within := func(share float64, metric string) bool {
		vs, ws := valuesOf(metric, xs), valuesOf(metric, ys)
		if vs == nil || ws == nil {
			return true
		}
		higherStart, lowerEnd := max(slices.Min(vs), slices.Min(ws)), min(slices.Max(vs), slices.Max(ws))
		return higherStart-lowerEnd <= share*higherStart
	}
	spansArrivals := xs[0].Window == "arrivals" && ys[0].Window == "arrivals"
	if spansArrivals && !within(0, "window.seconds") {
		return false
	}
	if a.hasSpeeds() || b.hasSpeeds() {
		return within(0, "work.jobs") && sameMeasuredWork(xs[0], ys[0])
	}
	return within(0, "work.jobs") && within(outrightShare, "work.submitted_gpu_hours")
}

// arriveDifferently reports whether the jobs of a run of each candidate come at other times. The same jobs
// wait less if they arrive further apart, in another order, or behind fewer others.
func arriveDifferently(a, b *Candidate, ofA, ofB *metrics.Run) bool {
	x, y := cmp.Or(ofA.Setup, &metrics.Setup{}), cmp.Or(ofB.Setup, &metrics.Setup{})
	areRecorded := x.Arrivals != "" && y.Arrivals != ""

	// Another file may hold the same jobs, which only the checksums can show.
	if a.Source != "" && b.Source != "" && a.Source != b.Source {
		return !areRecorded || x.Arrivals != y.Arrivals || x.Sizes != y.Sizes || x.Backlog != y.Backlog
	}

	// A seed can draw the times of one source's jobs. The fabric and the nodes can change their sizes, and
	// faster GPUs leave less of a backlog.
	if !areRecorded || ofA.Seed != ofB.Seed {
		return false
	}
	hardwareMatters := x.Sizes != y.Sizes || x.HasSpeeds() || y.HasSpeeds()
	return x.Arrivals != y.Arrivals || x.Backlog != y.Backlog && !hardwareMatters
}

// differInSeedsAlone reports whether the candidates are runs of one scenario and policy with other seeds.
func differInSeedsAlone(candidates []Candidate) bool {
	if len(candidates) != 2 {
		return false
	}
	a, b := &candidates[0], &candidates[1]
	return a.Policy != "" && a.Policy == b.Policy && a.Scenario == b.Scenario && distinctPairs(a, b) == nil
}

// onlySeeds is the finding on such candidates.
const onlySeeds = "There is no winner, because both have the same scenario and policy, and differ only in their seeds."

// differentJobs is the finding on candidates that ByJobs separates.
const differentJobs = "There is no winner, because the scenarios differ in their jobs, in the jobs' submission times " +
	"or ideal durations, or in the period that selects the jobs. The table shows the delays of each scenario's own jobs. " +
	"To rank clusters, give both the same jobs, window and reference; scale.cluster resizes a cluster and keeps its jobs."

// WhyOneLogDiffers returns the finding on candidates that ByJobs separates although they have the same
// jobs to measure. It returns "" if it knows no better reason than differentJobs.
func WhyOneLogDiffers(candidates []*Candidate) string {
	first := candidates[0].setup()
	otherBacklog, feedbackIsCutOff, otherCalibration := false, true, false
	for _, c := range candidates {
		s := c.setup()
		if s.Arrivals != first.Arrivals || s.Sizes != first.Sizes {
			return ""
		}
		otherBacklog = otherBacklog || s.Backlog != first.Backlog
		feedbackIsCutOff = feedbackIsCutOff && s.Feedback && c.Runs[0].Window != "own"
		otherCalibration = otherCalibration || differInCalibration(candidates[0], c)
	}
	switch {
	case otherBacklog:
		return "There is no winner, because the scenarios differ in the jobs that run at the start or come before the window. " +
			"To rank them, give all the same workload.start and the same earlier jobs."
	case feedbackIsCutOff:
		return "There is no winner, because users who react to their waits submit other jobs within the measured period of each run. " +
			"To rank the runs, remove until and the window, or the feedback."
	case otherCalibration:
		return "There is no winner, because the scenarios assume different network stalls within the logged run times. " +
			"To rank clusters, start from that of the log, and change it with --vary."
	}
	return ""
}

// differInCalibration reports whether two candidates find different work in the run times of one log. That happens
// if each takes its own cluster, policy or models for those of the log.
func differInCalibration(a, b *Candidate) bool {
	isCalibrated := a.setup().LoggedUnder != "" || b.setup().LoggedUnder != ""
	hasSameJobs := a.Amount("work.jobs") == b.Amount("work.jobs")
	return isCalibrated && hasSameJobs && a.Amount(submittedWork) != b.Amount(submittedWork)
}

// unrecordedArrivals follows differentJobs if the difference may be one of files alone.
const unrecordedArrivals = " A run without a record of its arrivals counts as different if its log is another file: run it again to be sure."

// HasDifferentJobs reports whether there is no ranking because the candidates got different jobs.
func HasDifferentJobs(f *Finding) bool { return f.differentJobs }

// IsIncomparable reports whether a difference between the candidates says nothing of their policies or clusters.
func IsIncomparable(f *Finding) bool {
	return f.differentJobs || f.onlySeeds || f.otherNetworks || HasUnknownSpeeds(f)
}

// differentJobsSentence is the finding on such candidates.
func (f *Finding) differentJobsSentence() string {
	isUnrecorded := func(c *Candidate) bool { return c.setup().Arrivals == "" }
	hasOtherSource := func(c *Candidate) bool { return c.Source != f.all[0].Source }
	if slices.ContainsFunc(f.all, isUnrecorded) && slices.ContainsFunc(f.all, hasOtherSource) {
		return differentJobs + unrecordedArrivals
	}
	return cmp.Or(WhyOneLogDiffers(f.all), differentJobs)
}
