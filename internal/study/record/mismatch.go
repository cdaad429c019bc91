package record

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/report"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// Reference is what the runs of a scenario are checked against, where no backtest is made.
type Reference struct {
	tested *file.Match
	waits  Waits // as recorded, unless the runs are not meant to have them

	unstarted workAmount // see unstartedInLog
	isOfPast  bool
}

// isOfPast reports whether a scenario is a cluster as it was, of which a command has made another as it is today.
func isOfPast(s *scenario.Scenario) bool { return s.Parsed().Facts.Has(notice.FactAsToday) }

// Waits are in seconds, and nil where they are unknown.
type Waits struct {
	mean, p90, p95 *float64
	slope          *metrics.Slope    // of recorded waits; nil if their p95 is steady
	topTier        *metrics.TierWait // the highest; see missedTier
	completion     completion        // of a run
	meanP95        *float64          // over the replays of a search, which the run lacks
	of             *metrics.Run      // nil for recorded waits
}

// WaitsOf returns those of the jobs that start in a run. Where a log has jobs with GPUs, the others do not count. Where jobs
// still waited when it was taken, the waits end at that moment.
func WaitsOf(r *metrics.Run) Waits {
	get := func(statistic string) *float64 { return metrics.RankedValues(r).Known(MetricOf(statistic)) }
	waits := Waits{mean: get("mean"), p90: get("p90"), p95: get("p95"), completion: completionOf(r), of: r}
	if cut := r.UntilLogEnd; cut != nil {
		waits.mean, waits.p90, waits.p95, waits.meanP95 = &cut.MeanSeconds, &cut.P90Seconds, &cut.P95Seconds, &cut.P95Seconds
	}
	if r.TierFigures != nil {
		waits.topTier = &r.TierFigures.Waits[0]
	}
	return waits
}

// ReferenceOf returns the reference for the results of WaitsOf. It has none unless nine jobs in ten have a
// recorded wait.
func ReferenceOf(s *scenario.Scenario) Reference {
	c := s.Config
	if !c.HasRecordedWaits() {
		return newReference(s, Waits{})
	}

	var jobs int
	var recorded []float64
	for j := range c.NumJobs() {
		job := c.Job(j)
		isCutOff := c.Until > 0 && job.Submit > c.Until
		if job.Carried || isCutOff || !isRanked(c, &job) {
			continue
		}
		jobs++
		if job.HasRecordedWait() {
			recorded = append(recorded, float64(job.RecordedQueueWait())/1e9)
		}
	}
	if len(recorded) == 0 || 10*len(recorded) < 9*jobs {
		return newReference(s, Waits{})
	}
	waits := Waits{mean: new(Statistic("mean", recorded))}
	slices.Sort(recorded) // so that each percentile sorts it quickly
	waits.p90, waits.p95 = new(Statistic("p90", recorded)), new(Statistic("p95", recorded))
	waits.topTier, waits.slope = recordedTopTier(s), slopeOf(recorded)
	return newReference(s, waits)
}

// slopeOf returns nil unless the p95 of some waits falls among the few jobs that waited at all. A few jobs more or less that wait then
// change it several times over. Under 500 waits, a percentile is too few jobs to tell.
func slopeOf(waits []float64) *metrics.Slope {
	const minute, mostWaiting, fewestWaits = 60, 0.15, 500
	if len(waits) < fewestWaits {
		return nil
	}
	waiting := float64(len(lists.Filter(waits, func(wait float64) bool { return wait > minute }))) / float64(len(waits))
	slope := &metrics.Slope{WaitingShare: waiting, P94Seconds: Statistic("p94", waits), P96Seconds: Statistic("p96", waits)}
	if waiting > mostWaiting || slope.P96Seconds <= 2*Slack { // a wait that short decides no match
		return nil
	}
	return slope
}

// isRanked reports whether a job counts in metrics.RankedValues.
func isRanked(c *sim.Config, j *workloads.Job) bool {
	return !hardware.Of(c).IsMixedLog || j.TotalGPUs() > 0
}

// P95 is in seconds, and nil if unknown.
func (w Waits) P95() *float64 { return w.p95 }

// MeanWait returns the recorded one in seconds, or 0 if there is none or a backtest has taken its place.
func (r Reference) MeanWait() float64 {
	if r.tested != nil {
		return 0
	}
	return file.Or(r.waits.mean, 0)
}

func newReference(s *scenario.Scenario, waits Waits) Reference {
	if stated, isStated := s.Record.Waits["mean"]; isStated && waits.mean == nil {
		waits.mean = new(float64(stated) / 1e9)
	}
	if waits.mean != nil && !DifferenceOf(s.Parsed()).Allows(forMismatch) {
		waits = Waits{}
	}
	return Reference{tested: s.Record.Match, waits: waits, unstarted: unstartedInLog(s.Config), isOfPast: isOfPast(s)}
}

// Mismatch is Reference.Mismatch for a document, which has the waits of exactly the jobs with a recorded one.
func Mismatch(s *scenario.Scenario, d *report.Document) notice.List {
	var runs []Waits
	for i := range d.Runs {
		runs = append(runs, WaitsOf(&d.Runs[i]))
	}
	all := d.MatchedJobs()
	if all == nil || all.Recorded == nil {
		return newReference(s, Waits{}).Mismatch(runs)
	}

	for i, r := range all.Runs {
		if r.Mean != nil { // otherwise a job never fits, which must not hide how far off the others are
			runs[i].mean, runs[i].p95 = r.Mean, r.P95
		}
	}
	recorded := ReferenceOf(s).waits
	recorded.mean, recorded.p95 = all.Recorded.Mean, all.Recorded.P95
	return newReference(s, recorded).Mismatch(runs)
}

// Mismatch returns a note if each of some runs is a poor match. It has the figure that the nearest run misses most.
// A scenario that has been tested may since have been changed on purpose, and then other waits than the
// recorded ones are its point. Its match is that of the test.
func (r Reference) Mismatch(runs []Waits) notice.List {
	if r.tested != nil && MatchOf(r.tested.Error) == Poor {
		return poorMatch("in its backtest, simulated waits were off by a factor of %.1f", r.tested.Error)
	}

	checks := lists.Filter(lists.Map(runs, r.Grade), func(c *metrics.LogCheck) bool { return c != nil })
	isNear := func(c *metrics.LogCheck) bool { return c.Match != string(Poor) }
	if len(checks) == 0 || slices.ContainsFunc(checks, isNear) {
		return nil
	}

	offBy := func(c *metrics.LogCheck) float64 { return Error([]Pair{{c.RecordedSeconds, c.ReplaySeconds}}) }
	nearest := slices.MinFunc(checks, func(a, b *metrics.LogCheck) int { return cmp.Compare(offBy(a), offBy(b)) })
	if nearest.NeverRun != nil {
		return poorMatch("%s", nearest.NeverRun.Clause())
	}
	if t := nearest.MissedTier; t != nil {
		return poorMatch("the %s is %s in the log, and %s in the replay", t.Title(), tableprint.Rounded(t.RecordedSeconds), tableprint.Rounded(t.ReplaySeconds))
	}
	return poorMatch("the %s wait is %s in the log, and %s in the replay",
		nearest.Statistic, tableprint.Rounded(nearest.RecordedSeconds), tableprint.Rounded(nearest.ReplaySeconds))
}

func (r Reference) neverRunIn(run Waits) *metrics.NeverRun {
	return run.completion.neverRun(r.unstarted)
}

// matchOf is the one grade of a run, whose waits have some Error. A mean or a p95 that is off twofold makes it Poor too.
// So does the p95 wait of the highest tier, which is returned if nothing else does.
func (recorded Waits) matchOf(run Waits, err float64) (Match, *metrics.MissedTier) {
	if MatchOf(err) == Poor || isOffTwofold(recorded.mean, run.mean, 0) || isOffTwofold(recorded.p95, run.p95, Slack) {
		return Poor, nil
	}
	if missed := recorded.missedTier(run); missed != nil {
		return Poor, missed
	}
	return MatchOf(err), nil
}

// isOffTwofold adds a slack to both waits, and is false if either is unknown.
func isOffTwofold(recorded, simulated *float64, slack float64) bool {
	if recorded == nil || simulated == nil {
		return false
	}
	return max(*recorded, *simulated)+slack >= 2*(min(*recorded, *simulated)+slack) && ranking.FarApart(*recorded, *simulated)
}

// FitsBetter reports whether a run with some change is clearly closer to the recorded waits than today's run.
func (r Reference) FitsBetter(changed, today Waits) bool {
	const clearly = 1.15
	errorToday, knowsToday := r.errorOf(today)
	errorChanged, knowsChanged := r.errorOf(changed)
	return knowsToday && knowsChanged && errorToday > clearly*errorChanged
}

// errorOf is the Error of a run in the mean and the p95 wait.
func (r Reference) errorOf(run Waits) (pooled float64, isKnown bool) {
	lacksWaits := slices.Contains([]*float64{r.waits.mean, r.waits.p95, run.mean, run.p95}, nil)
	if lacksWaits || r.neverRunIn(run) != nil {
		return 0, false
	}
	return Error([]Pair{{*r.waits.mean, *run.mean}, {*r.waits.p95, *run.p95}}), true
}

func poorMatch(format string, args ...any) notice.List {
	return notice.List{notice.Doubt(notice.PoorMatch, "poor match with the log: "+format, args...)}
}
