package backtest

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/study/record"
)

// The codes that the conclusion asks for.
const (
	noContention  notice.Code = "no-contention"
	unstartedJobs notice.Code = "unstarted-jobs"
	poorFirstPart notice.Code = "poor-first-part"
)

// fewUnstartedJobs takes the place of unstartedJobs if those cannot change the match.
const fewUnstartedJobs notice.Code = "few-unstarted-jobs"

// whyNoProof returns the reason why a good match would not confirm the scenario, or "" if it would.
func whyNoProof(notes notice.List) string {
	switch {
	case notes.OfWeight(notice.StopsAnswer) != nil, notes.Has(notice.DoubtfulLoad), notes.Has(notice.LogExceedsCluster):
		return "the log and the cluster may not belong together"
	case notes.Has(unstartedJobs):
		return "some logged jobs never start in the replay"
	case notes.Has(poorFirstPart):
		return "the earlier jobs match poorly"
	case notes.Has(noContention):
		return "the compared jobs hardly waited"
	case notes.Has(notice.ShortLog):
		return "the log has too few jobs"
	}
	return ""
}

// check decides the notes of the report. limits and load are those that package record has on its scenario.
func (r *Report) check(limits, load notice.List) notice.List {
	notes := slices.Concat(r.matchNotes(), limits, r.evidenceNotes(), r.CutNotes())
	for _, n := range load {
		notes.Add(notice.Doubt(n.Code, "This log looks incomplete: %s.", n.Text))
	}
	return notes
}

// matchNotes gives the match, the direction and cause of an error, and a p95 that is further off.
func (r *Report) matchNotes() (notes notice.List) {
	if r.record.NeverRun() != nil {
		return notice.List{r.record.Note()}
	}

	overall := r.overall()
	isGood := r.Match == record.Good
	switch grades, factor := r.grades(), r.Error.Raw; {
	case !isGood && overall.TooShort():
		notes.Add(r.Match.Note("%s: the simulated waits differ from the logged ones by a factor of %.2f, and are mostly too short.", grades, factor))
		notes.Add(r.record.Cause())
	case !isGood && overall.TooLong():
		notes.Add(r.Match.Note("%s: the simulated waits differ from the logged ones by a factor of %.2f, and are mostly too long.", grades, factor))
		notes.Add(notice.Doubt("overstated-waits", "Check that you have given the nodes and the policy that really ran the log."))
	default:
		notes.Add(r.Match.Note("%s: the simulated waits differ from the logged ones by a factor of %.2f.", grades, factor))
	}

	if row := r.poorTail(); row != nil {
		const opening = "The p95 wait matches poorly all the same: it was %s, and is %s "
		notes.Add(notice.Doubt("poor-tail", opening+"in the simulation.", tableprint.Duration(row.Recorded), tableprint.Duration(row.Raw)).
			WithShort(opening+"in the replay.", tableprint.Rounded(row.Recorded), tableprint.Rounded(row.Raw)))
	}
	return append(notes, r.firstPartNotes()...)
}

// grades words the match. The other commands pool all jobs of the log. If only one of the two views is poor, and the reader
// would take that for a contradiction, it gives both, the poor one first.
func (r *Report) grades() string {
	if r.Stated || r.record == nil {
		return r.Match.Opening()
	}

	switch pooled := r.record.Match; {
	case pooled == record.Poor && r.Match != record.Poor:
		return "Poor match for all jobs, but " + string(r.Match) + " for the last ones"
	case pooled == record.Good && r.Match == record.Poor:
		return "Poor match for the last jobs by size, but good for the whole log"
	}
	return r.Match.Opening()
}

// firstPartNotes keeps a match of the scored jobs from hiding that the earlier ones are off twofold, which run reports
// for the whole log.
func (r *Report) firstPartNotes() notice.List {
	if r.Stated || r.Match == record.Poor {
		return nil
	}
	mean := &r.Rows[0]
	if max(mean.Factor, 1/mean.Factor) < 2 {
		return nil
	}
	simulated := corrected(1/mean.Factor, mean.Naive)
	return notice.List{notice.Doubt(poorFirstPart, "But the earlier jobs match poorly: their mean wait was %s, and is %s in the replay.",
		tableprint.Rounded(mean.Naive), tableprint.Rounded(simulated))}
}

// overall sums the rows of all jobs, which tells in which direction the simulation errs.
func (r *Report) overall() (sum record.Pair) {
	for _, row := range r.rowsOfAllJobs() {
		sum.Recorded += row.Recorded
		sum.Predicted += row.Raw
	}
	return sum
}

// poorTail returns the row of a p95 that is further off than the match suggests, or nil. Most targets are
// on the p95.
func (r *Report) poorTail() *Row {
	row := lists.Find(r.rowsOfAllJobs(), func(row *Row) bool { return row.Statistic == "p95" })
	if row == nil || r.Match == record.Poor {
		return nil
	}
	if record.MatchOf(record.Error([]record.Pair{{Recorded: row.Recorded, Predicted: row.Raw}})) != record.Poor {
		return nil
	}
	return row
}

// evidenceNotes says where the match rests on too little.
func (r *Report) evidenceNotes() (notes notice.List) {
	if r.Stated {
		return notice.Each("stated-waits", notice.Background,
			"This compares the whole log with the figures that you stated, and no later jobs were kept apart to check it.")
	}
	if r.variant != nil && len(r.variant.scenario.Record.Waits) > 0 {
		notes.Add(notice.Doubt("unused-stated-waits", "The waits that you stated are not used, because the log has its own."))
	}
	if mean := &r.Rows[0]; mean.Recorded < record.Slack && mean.Raw < record.Slack {
		notes.Add(notice.Doubt(noContention, "The compared jobs hardly wait, so they do not test a busy cluster."))
	}
	switch scored := r.countJobs(r.Scored); {
	case r.Scored < demand.JobsForMatch:
		notes.Add(notice.Doubt(notice.ShortLog, "With only %s to compare, these factors are mostly chance.", scored).
			WithShort("With only %s to compare, the match is mostly chance. Use a longer log.", scored))
	case r.Learned < demand.JobsForMatch:
		notes.Add(notice.Warning("short-first-part", "With %s to learn from, the correction is mostly chance.", text.Count(r.Learned, "job")))
	}
	if r.Unstarted > 0 {
		code := unstartedJobs
		if r.FewUnstarted {
			code = fewUnstartedJobs
		}
		jobs, start := text.Count(r.Unstarted, "job"), text.Plural(r.Unstarted, "starts", "start")
		notes.Add(notice.Doubt(code, "The figures leave out %s that really ran but never %s in the simulation.", jobs, start).
			WithRemedy(": ", "check the nodes").
			WithShort("The table leaves out %s that really ran but never %s in the replay. Check the nodes.", jobs, start))
	}
	return notes
}
