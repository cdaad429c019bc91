package sweep

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
)

// A namedSize is the one size of a line that a sentence gives.
type namedSize struct {
	*Setup        // nil if no size can be named
	isEnough bool // it meets the targets, or there are none
	clause   string
}

// decideSize names one size. If the recommended changes meet the targets on fewer nodes, it names theirs.
func (r *Review) decideSize(v *Verdict, d *Dimension) {
	named := r.nameSize(d, r.Chosen)
	if named.isEnough {
		v.Chosen = d.value(named.Setup)
	}
	r.state(v, r.namedWords(r.setupPhrase(), named))
	r.named = named.Setup

	// The ranges keep the unexplained waiting, so they are no ground to say that nodes would not help.
	if answer.RestLeads(r.check()) && (len(r.targets) == 0 || !named.isEnough) {
		r.state(v, answer.NewStatement(nil, size.NodesMayHelp))
		v.Chosen = ""
		return
	}

	changed := r.changed(r.Chosen)
	if changed == nil || len(r.targets) == 0 {
		return
	}
	ofChanged := r.nameSize(d, changed)
	if ofChanged.isEnough && (!named.isEnough || d.size(ofChanged.Setup) < d.size(named.Setup)) {
		r.remarks = append(r.remarks, v.Sentence)
		setup := withChanges
		if r.isConditional() {
			setup = "under " + r.baseSteps().All[0].Name + " " + setup
		}
		r.state(v, r.namedWords(setup, ofChanged))
		v.Chosen = d.value(ofChanged.Setup)
		r.named = ofChanged.Setup
	}
}

// sizeWords gives a clause that names a size its setup, its condition on unexplained waiting and, for a purchase, its premises.
func (r *Review) sizeWords(setup, clause string, addsNodes bool) answer.Statement {
	var premises []string
	if len(r.targets) > 0 {
		premises = record.SitePremises(r.scenario)
	}
	if addsNodes && r.raisesQuotas() {
		premises = append(premises, ranking.QuotasGrow)
	}
	clause = withComma(setup) + clause
	if answer.RestLeads(r.check()) {
		clause = answer.If([]string{size.NoHiddenCause}, clause)
	}
	return answer.NewStatement(premises, clause)
}

// namedWords is sizeWords with the group that has most of the work, if the named size leaves it far from the target.
func (r *Review) namedWords(setup string, named namedSize) answer.Statement {
	words := r.sizeWords(setup, named.clause, r.addsNodes(named.Setup))
	words.Sentences = append(words.Sentences, named.mostWork().Sentences()...)
	return words
}

// mostWork is nil unless the setup meets the targets. s may be nil.
func (s *Setup) mostWork() *size.MostWork {
	if s == nil || !s.meetsTargets() {
		return nil
	}
	return s.estimate.MostWork
}

// addsNodes reports whether a setup, which may be nil, has more GPUs than today's cluster.
func (r *Review) addsNodes(s *Setup) bool {
	return s != nil && s.gpus() > cmp.Or(r.baseline, r.Base).gpus()
}

// raisesQuotas reports whether further nodes are simulated with larger limits than the site has.
func (r *Review) raisesQuotas() bool {
	assumed := r.grid.Assumptions
	hasLimits := r.scenario.Slurm != nil || slices.ContainsFunc(r.scenario.Queues, hasQuota)
	return hasLimits && assumed.Has(notice.QuotasFollowCluster) && !assumed.Has(notice.GuessedQuotas)
}

// cannotTellSizes reports whether the answer says that the log cannot tell what other sizes give, and names none.
func (r *Review) cannotTellSizes() bool {
	namesNoSize := func(v Verdict) bool { return v.Role == SizeRole && v.Chosen == "" }
	return (r.grid.Refusal != nil || answer.RestLeads(r.check())) && slices.ContainsFunc(r.verdicts, namesNoSize)
}

func (s *Setup) meetsTargets() bool { return s.Fault == "" && s.estimate != nil && s.estimate.Meets }

func (s *Setup) mayMeetTargets() bool {
	return s.Fault == "" && s.estimate != nil && s.estimate.MayMeet
}

// nameSize chooses among the sizes of a setup.
func (r *Review) nameSize(d *Dimension, base *Setup) namedSize {
	m := r.sizeMeasure()
	line := r.line(base, d)
	measured := lists.Filter(line, func(s *Setup) bool { return m.Values(s) != nil })
	if measured == nil {
		return namedSize{clause: "some jobs never finish even on " + d.Phrase(line[len(line)-1])}
	}
	if len(r.targets) > 0 {
		return r.sizeForTargets(d, base, measured)
	}

	named := sizeWithoutTarget(m, d, base, measured)
	if today := r.todayBelow(base, measured); today != nil {
		named = sizeWithMostOfGain(m, today, measured)
		if clause := r.gainClause(d, today, named, measured); clause != "" {
			return namedSize{named, true, clause}
		}
	}
	clause := r.outcome(d, base, named)
	switch {
	case m.Values(base) == nil:
		clause = fmt.Sprintf("some jobs never finish on %s; %s", d.Phrase(base), clause)
	case named == base && base != measured[len(measured)-1] && m.high(base) > metrics.SlackSeconds:
		clause += "; no larger size here does clearly better"
	case named == base && base != line[0]:
		clause += "; the smaller sizes do clearly worse"
	}
	return namedSize{named, true, clause}
}

// sizeForTargets follows the rule of a plan. sizes ascend.
func (r *Review) sizeForTargets(d *Dimension, base *Setup, sizes []*Setup) namedSize {
	largest := sizes[len(sizes)-1]
	larger := lists.Filter(sizes, func(s *Setup) bool { return d.size(s) > d.size(base) })
	if !base.meetsTargets() { // a smaller cluster could meet them only by chance
		sizes = larger
	}

	if at := slices.IndexFunc(sizes, (*Setup).meetsTargets); at >= 0 {
		s := sizes[at]
		phrase := d.Phrase(s)
		if r.MarksToday(s, d) {
			phrase = "today's " + phrase
		}
		return namedSize{s, true, fmt.Sprintf("the smallest size here that meets the target is %s: %s", phrase, r.figures(base, s))}
	}
	if at := slices.IndexFunc(larger, (*Setup).mayMeetTargets); at >= 0 {
		s := larger[at]
		return namedSize{s, false, fmt.Sprintf("no size here is sure to meet the target, but %s may be a first stage: %s", d.Phrase(s), r.figures(base, s))}
	}
	if largest.mayMeetTargets() {
		return namedSize{largest, false, "no size here is sure to meet the target: " + r.outcome(d, base, largest)}
	}
	target := "the target"
	if e := largest.estimate; e != nil && e.Seeds > 1 { // the mean of the seeds may well meet it
		target += fmt.Sprintf(" in %d of %d seeds", e.SeedsNeeded, e.Seeds)
	}
	return namedSize{largest, false, "no size here meets " + target + ": " + r.outcome(d, base, largest)}
}

// sizeWithoutTarget serves a sweep without a gain over today. It takes ascending sizes, each of which has the measure.
func sizeWithoutTarget(m *Measure, d *Dimension, base *Setup, sizes []*Setup) *Setup {
	largest := sizes[len(sizes)-1]
	firstOrLargest := func(isEnough func(*Setup) bool) *Setup {
		at := slices.IndexFunc(sizes, func(s *Setup) bool { return s.KeepsUp() && isEnough(s) })
		if at < 0 {
			return largest
		}
		return sizes[at]
	}

	today := m.high(base)
	switch {
	case m.Values(base) == nil: // any size that finishes the jobs is better
		return firstOrLargest(func(s *Setup) bool { return d.size(s) > d.size(base) })
	case largest == base, today <= metrics.SlackSeconds: // the question is how few nodes do
		return firstOrLargest(func(s *Setup) bool { return m.high(s) <= today+metrics.SlackSeconds })
	}

	// The stated size of a new cluster is only a first guess. Name the smallest size that halves its figure, or else the
	// smallest that does about as well as the largest.
	halves := func(s *Setup) bool { return d.size(s) > d.size(base) && 2*m.high(s) <= today }
	if named := firstOrLargest(halves); halves(named) {
		return named
	}
	return firstOrLargest(func(s *Setup) bool { return d.size(s) >= d.size(base) && m.ties(s, largest) })
}

// ties reports whether a setup is behind another by no more than the margins of a ranking.
func (m *Measure) ties(s, other *Setup) bool {
	return !ranking.ClearlyLonger(m.high(s), m.high(other))
}

// outcome gives a size, as a difference from today's where that is known, and its figures.
func (r *Review) outcome(d *Dimension, base, s *Setup) string {
	words := "on " + d.Phrase(s)
	added := d.size(s) - d.size(base)

	// A second "with" would be hard to read. Joined to a what-if, it would also make the figure of base pass for today's.
	beginsWithChanges := r.setupPhrase() != "" || r.whatIf().Changes != nil
	switch {
	case !r.MarksToday(base, d) || d.counts == "":
	case added > 0 && !beginsWithChanges:
		words = "with " + text.CountOf(added, "more "+d.counts, "more "+d.counts+"s")
	case added == 0:
		words = "on today's " + d.Phrase(s)
	}
	return words + ", " + r.figures(base, s)
}

// figures gives the wait or delay of a size against that of base, its busy share and its cost.
func (r *Review) figures(base, s *Setup) string {
	m, d := r.sizeMeasure(), r.WithRole(SizeRole)
	if r.IsRecommended(base) {
		base = r.Chosen
	}

	var clause, against string
	switch {
	case s.OnMostWork() != "":
		clause = s.OnMostWork()
	case s == base:
		clause = fmt.Sprintf("the %s is %s", m.Title, m.Text(s))
	case m.Values(base) == nil:
		clause = fmt.Sprintf("the %s would be %s", m.Title, m.spanText(s))
	case base != r.baseline && !r.MarksToday(base, d):
		clause = fmt.Sprintf("the %s would be %s", m.Title, m.spanText(s))
		against = fmt.Sprintf(", against %s on %s", m.Text(base), d.Phrase(base))
	case m.Text(s) == m.Text(base):
		clause = fmt.Sprintf("the %s would stay at %s", m.Title, m.Text(s))
	default:
		clause = fmt.Sprintf("the %s of %s would be %s", m.Title, m.Text(base), m.spanText(s))
	}

	if busy.Values(s) != nil {
		clause += r.busyClause(s)
	}
	if monthlyCost.Values(s) != nil {
		clause += fmt.Sprintf(", for %s a month in all", tableprint.Money(monthlyCost.Mean(s), ranking.Currency(s.Runs[0])))
	}
	return clause + against
}
