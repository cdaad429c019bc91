package deck

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// This file has the first slide of a review.

// mostWordsBeside is the length up to which the first slide adds further figures of the headline. It always has the first figures,
// and each sentence without which its title would mislead.
const mostWordsBeside = 55

func wordCount(texts ...string) int { return len(strings.Fields(strings.Join(texts, " "))) }

// decision has the headline, up to three large figures, and the chart that bears them out.
func (r Result) decision() *Slide {
	parts := r.Answer.ForSlides().Slide(plots.PremiseCodes...)
	s := &Slide{Kind: AnswerSlide, Title: r.subject(), Tiles: r.Tiles(), Chart: r.FirstChart(), Foot: r.subject()}
	s.Terms = r.termsOfFirst(s)
	switch {
	case r.isOutgrown():
		s.Table, s.Terms = r.outgrownTable(), ""
	case s.Chart == nil:
		s.Table = tableOf(r.briefTable())
	default:
		s.Foot = r.footOf(s.Chart)
	}
	if parts.Headline == nil {
		return s
	}

	words, premises, _ := r.divideHeadline(parts)
	words = append(words, r.onNetwork(parts), r.onCause(), parts.Mismatch)
	if s.Chart != nil {
		words = append(words, s.Chart.Reservations()...)
	}
	if r.IsNewCluster {
		words = append(words, "The jobs are made up.")
	} else if r.schedule() != nil && !r.isOutgrown() {
		words = append(words, "The rate of growth is an assumption, and is not taken from the log.")
	}
	s.Title, s.Words, s.Foot = parts.Headline[0].Text, plots.JoinSentences(words...), plots.JoinSentences(append(premises, s.Foot)...)
	return s
}

// isOutgrown reports whether the headline rejects its own schedule, since later jobs of the log already miss the target.
func (r Result) isOutgrown() bool {
	months := r.schedule()
	return months != nil && months[0].IsOutgrown
}

// outgrownTable stands in for a chart. The result has only the weeks of the chosen period, and those do not show the obstacle.
func (r Result) outgrownTable() *figure.Table {
	jobs := "an earlier part of the log"
	if period := r.Answer.Brief.Scope.Period; period != nil {
		jobs = period.JobsInWords()
	}
	row := []string{"The schedule rests only on " + jobs + ".", "Make the plan again from the later jobs of the log, before you decide what to buy."}
	return &figure.Table{Header: []string{"what is wrong", "what to do"}, Rows: [][]string{row}, Words: 2, IsAiry: true}
}

// divideHeadline returns the sentences after the title that the first slide has under its title, those that it has in its foot, and
// those that it leaves to the appendix.
func (r Result) divideHeadline(parts *answer.Slide) (words, premises, omitted []string) {
	rest := parts.Headline[min(1, len(parts.Headline)):]
	isNeeded := func(s answer.SlideSentence) bool { return s.Qualifies || s.IsGain }
	count := wordCount(r.onNetwork(parts), r.onCause(), parts.Mismatch)
	for _, sentence := range rest {
		if isNeeded(sentence) && !sentence.IsPremise {
			count += wordCount(sentence.Text)
		}
	}

	for _, sentence := range rest {
		if !isNeeded(sentence) {
			count += wordCount(sentence.Text)
		}
		switch {
		case sentence.IsPremise:
			premises = append(premises, sentence.Text)
		case isNeeded(sentence) || count <= mostWordsBeside:
			words = append(words, sentence.Text)
		default:
			omitted = append(omitted, sentence.Text)
		}
	}
	return words, premises, omitted
}

// FirstChart returns the chart that shows the headline, or nil if there is none.
func (r Result) FirstChart() *plots.Chart {
	var own *plots.Chart
	if len(r.Charts) > 0 {
		own = r.Charts[0]
	}

	switch {
	case r.isOutgrown():
		return nil
	case own != nil && own.MustLead:
		return own
	case r.causeLeads():
		return r.waitingChart()
	case r.teamsLead():
		return r.gainsChart()
	}
	return own
}

// causeLeads reports whether the first slide shows why jobs waited, because that keeps the answer from deciding.
func (r Result) causeLeads() bool {
	isUndecided := r.Answer.Lead() == answer.CauseLeads && r.ruling().Kind == answer.CannotTell
	return isUndecided && answer.WaitingParts(r.Answer.Brief.Check) != nil && !r.ownChartMustLead()
}

// teamsLead reports whether the first slide shows what a what-if does to each team.
func (r Result) teamsLead() bool {
	teams := r.Answer.Brief.Teams
	return r.ruling().Kind == answer.Effect && teams != nil && teams.IsOfWhatIf && !r.ownChartMustLead()
}

func (r Result) ownChartMustLead() bool { return len(r.Charts) > 0 && r.Charts[0].MustLead }

// onNetwork has the answer on the network of a sweep whose headline only chooses a policy. It is "" for any other result.
func (r Result) onNetwork(parts *answer.Slide) string {
	if r.Sweep == nil || !r.Sweep.ComparesPolicies() || !r.Sweep.ChoiceLeads() || r.Sweep.WithRole(sweep.NetworkRole) == nil {
		return ""
	}
	if others := r.Sweep.Except(r.Sweep.WithRole(sweep.NetworkRole)...); len(others) > 1 { // the further answer may be on another axis
		return ""
	}
	if further := lists.Find(parts.Lines, func(l *answer.Line) bool { return l.Role == answer.FurtherAnswer }); further != nil {
		return further.Text
	}
	return ""
}

// onCause says why the logged jobs waited if the answer is a change or a purchase, and where to look if the log does not show why.
// Otherwise it returns "".
func (r Result) onCause() string {
	if r.causeLeads() && answer.RestLeads(r.Answer.Brief.Check) {
		var weeks history
		if r.LookBack != nil {
			weeks, _ = weeksOf(r.LookBack.WeeksOfAll)
		}
		return plots.JoinSentences(onLastWeek(weeks), "Look for what a log cannot show, such as limits, dependencies or nodes out of service.")
	}
	parts := answer.WaitingParts(r.Answer.Brief.Check)
	acts := slices.Contains([]answer.Kind{answer.MakeChanges, answer.Buy, answer.ChangeAndBuy}, r.ruling().Kind)
	if parts == nil || !acts || r.Answer.Lead() != answer.DecisionLeads || r.schedule() != nil || r.whatIf() != nil {
		return ""
	}
	return waitingSentence(parts[0])
}
