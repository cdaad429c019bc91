package plots

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
)

// This file chooses the words around a chart that stands alone: a title, and a caption with its source.

// The most text of a slide. The subtitle and the caption then have two lines each.
const (
	mostSlideWords      = 90
	mostSubtitleLetters = 185
	mostCaptionLetters  = 210
)

// PremiseCodes are the codes of the lesser findings that are assumptions too, or that limit for whom a headline holds.
var PremiseCodes = []notice.Code{notice.QueuesPooled, notice.GuessedQuotas, notice.GroupsMiss, notice.NoRecord}

// A Slide is a chart that belongs to an answer. A page states the answer around the chart, so only a file needs more words.
type Slide struct {
	Chart   *Chart
	Answer  *answer.Answer // has a Brief
	IsFirst bool           // the chart shows the headline
}

// Alone returns the chart with its finding as the title, and with what was simulated.
func (s Slide) Alone() *figure.Chart {
	c, w := s.Chart.Chart, s.words()
	c.Title = w.headline[0].text
	c.Subtitle = shownOf(w.headline[1:])
	c.Caption = shownOf(w.caption)
	return &c
}

// A piece is one or more sentences that a slide may leave out.
type piece struct {
	text    string
	isShown bool
}

func shownOf(pieces []*piece) string {
	shown := lists.Filter(pieces, func(p *piece) bool { return p.isShown })
	return JoinSentences(lists.Map(shown, func(p *piece) string { return p.text })...)
}

// slideWords are in the order in which they are read.
type slideWords struct {
	headline, caption []*piece
	ofChances         int // words that do not count towards mostSlideWords
	reserved          int // words, for a sentence that may yet have to be kept
}

func (w *slideWords) has(sentence string) bool {
	return slices.ContainsFunc(slices.Concat(w.headline, w.caption), func(p *piece) bool { return p.isShown && p.text == sentence })
}

// keep adds to the caption some sentences that it must have.
func (w *slideWords) keep(all ...string) {
	for _, sentence := range all {
		if !w.has(sentence) {
			w.caption = append(w.caption, &piece{sentence, true})
		}
	}
}

// offer adds a sentence to the caption if there is room, and reports whether the slide has it.
func (w *slideWords) offer(sentence string) bool {
	if w.has(sentence) {
		return true
	}
	p := &piece{text: sentence}
	w.caption = append(w.caption, p)
	return w.show(p, w.captionFits)
}

// show shows a piece if its part of the slide still fits, and the slide too.
func (w *slideWords) show(p *piece, fits func() bool) bool {
	p.isShown = true
	words := strings.Fields(shownOf(slices.Concat(w.headline, w.caption)))
	p.isShown = fits() && len(words)-w.ofChances+w.reserved <= mostSlideWords
	return p.isShown
}

func (w *slideWords) captionFits() bool {
	return utf8.RuneCountInString(shownOf(w.caption)) <= mostCaptionLetters
}

func (w *slideWords) subtitleFits() bool {
	return utf8.RuneCountInString(shownOf(w.headline[1:])) <= mostSubtitleLetters
}

// words fills the slide by importance. What must not be lost is kept even beyond the limits.
func (s Slide) words() *slideWords {
	reservations, rest := s.reservations()
	c, ofAnswer := s.Chart, rest.ForSlides().Slide(PremiseCodes...)
	showsHeadline := s.IsFirst && ofAnswer.Headline != nil
	w := &slideWords{}

	// 1. The title keeps the sentences that qualify it.
	headline := s.finding()
	if showsHeadline {
		headline = slices.Concat(ofAnswer.Headline[:1], s.sharesOfCauses(), ofAnswer.Headline[1:], reservations)
	}
	for i, sentence := range headline {
		w.headline = append(w.headline, &piece{sentence.Text, i == 0 || sentence.Qualifies})
		if sentence.IsChance {
			w.ofChances += len(strings.Fields(sentence.Text))
		}
	}
	if title := w.headline[0]; showsHeadline && c.addedCost != "" && !strings.Contains(title.text, c.addedCost) {
		title.text += " The purchase adds " + c.addedCost + " a month."
	}

	// 2. The caption keeps the input, the replays and the doubts. A drawing of one replay among several says that first.
	if c.isOfFirstReplay {
		w.keep(c.Basis)
	}
	w.keep(demand.WithoutDetails(s.Answer.Brief.Subject), c.Basis)
	w.keep(c.Remarks...)
	if !showsHeadline {
		w.keep(c.onFinding)
	}
	w.keep(ofAnswer.Doubts...)
	if headlineRestsOnReplay := showsHeadline && s.Answer.Lead() != answer.CauseLeads; headlineRestsOnReplay || !c.isOfLog {
		w.keep(ofAnswer.Mismatch)
	}
	if showsHeadline || c.Topic == OnTeams {
		w.keep(UncheckedWaits(s.Answer)...)
	}

	// 3. The caveats and the gain are about the headline.
	if showsHeadline {
		if !c.namesNoSize {
			w.keep(ofAnswer.Scope)
		}
		gain := slices.IndexFunc(headline, func(s answer.SlideSentence) bool { return s.IsGain })
		w.addCaveatsAndGain(slices.DeleteFunc(WithMarksOf(c, s.Answer, ofAnswer.Caveats), w.has), gain)
	}

	// 4. The sentences after the title keep their order, so none follows one that is left out.
	for _, p := range w.headline[1:] {
		if !p.isShown && !w.show(p, w.subtitleFits) {
			break
		}
	}

	// 5. Any room goes to the guesses and to the method. The guesses matter more where a decision rests on them, but nobody can
	// read a chart without knowing its figure.
	if showsHeadline {
		if slices.Contains(c.method(), ranking.DelayDefinition) {
			w.offer(ranking.DelayDefinition)
		}
		w.addGuesses(ofAnswer.Guesses)
	}
	for _, sentence := range c.method() {
		w.offer(sentence)
	}
	if !showsHeadline && !c.isOfWeeklyDemand() {
		w.offer(assumed(ofAnswer.Guesses))
	}
	return w
}

// sharesOfCauses has the chart's finding for a headline that asks for the cause of the waiting, and so does not say how much is
// unexplained. It follows the title, because the shares are of the whole log, and the next sentence may be on its last weeks.
func (s Slide) sharesOfCauses() []answer.SlideSentence {
	if s.Chart.Topic != OnCauses || !answer.RestLeads(s.Answer.Brief.Check) {
		return nil
	}
	return []answer.SlideSentence{{Text: s.Chart.Finding(), Qualifies: true}}
}

// reservations returns what the first slide adds to the headline, because a reader who skips the caption would misjudge the
// advice. rest is the answer without the findings that those sentences state, or that do not bear on the advice.
func (s Slide) reservations() (reservations []answer.SlideSentence, rest *answer.Answer) {
	findings, screen := notice.List(s.Answer.Findings), s.Answer.Screen(answer.Page)
	var all []string

	// 1. Some jobs may pay for the advice. If the headline says so itself, the note has no weight.
	if misses := findings.Only(notice.GroupsMiss); len(misses) > 0 && misses[0].Weight != notice.Background {
		all = append(all, JoinSentences(misses[0].Brief()))
		findings = slices.DeleteFunc(slices.Clone(findings), func(n notice.Note) bool { return n.Text == misses[0].Text })
	}

	// 2. The chart may have some of its own.
	all = append(all, s.Chart.reservations...)
	if s.Chart.holdsIfPacked {
		findings = findings.Without(notice.MayPack)
	}

	rest = new(*s.Answer)
	rest.Findings = notice.Findings(findings)
	for _, sentence := range all {
		if !slices.Contains(screen.Headline, sentence) {
			reservations = append(reservations, answer.SlideSentence{Text: sentence, Qualifies: true})
		}
	}
	return reservations, rest
}

// UncheckedWaits returns the sentence that no log has checked the waits of an answer. It returns none if a log has.
func UncheckedWaits(a *answer.Answer) []string {
	findings := notice.List(a.Findings)
	if own := findings.Only(notice.NoRecord); len(own) > 0 {
		return []string{own[0].Brief()}
	}
	if a.Brief.Check != nil || len(findings.Only(notice.GoodMatch, notice.FairMatch, notice.PoorMatch)) > 0 {
		return nil
	}
	return []string{"These waits are simulated only."}
}

// WithMarksOf returns some caveats of an answer as they read beside a chart. They point to marked cells only if the chart has such marks.
// c may be nil.
func WithMarksOf(c *Chart, a *answer.Answer, caveats []string) []string {
	if c != nil && c.hasFlags {
		return caveats
	}
	return lists.Map(caveats, a.Brief.Grid.CaveatWithoutFlags)
}

// finding returns the chart's own, under the changes to today's cluster that all its rows have.
func (s Slide) finding() []answer.SlideSentence {
	finding := slices.Clone(s.Chart.finding)
	if finding == nil {
		finding = []answer.SlideSentence{{Text: s.Chart.Title}}
	}

	simulated := finding
	if s.Chart.titleIsOfLog {
		simulated = finding[1:]
	}
	if whatIf := s.Answer.Brief.WhatIf; whatIf.Changes != nil && len(simulated) > 0 {
		first := answer.Statement{Sentences: answer.Decision.Of(simulated[0].Text), WhatIf: whatIf}
		simulated[0].Text, simulated[0].Qualifies = first.String(), true
	}
	return finding
}

// method returns the sentences of the caption that a slide can do without.
func (c *Chart) method() []string {
	kept := append(answer.SentencesOf(c.Basis), c.Remarks...)
	return slices.DeleteFunc(answer.SentencesOf(c.Caption), func(sentence string) bool { return slices.Contains(kept, sentence) })
}

// addCaveatsAndGain keeps the first caveat, and counts any that find no room. The gain goes before those, and may take a third line
// of the subtitle. It is a position in the headline, or -1.
func (w *slideWords) addCaveatsAndGain(caveats []string, gain int) {
	const one, several = "more caveat applies.", "more caveats apply."
	w.keep(caveats[:min(1, len(caveats))]...)
	if len(caveats) > 1 {
		w.reserved = 1 + len(strings.Fields(several))
	}
	if gain > 0 {
		w.show(w.headline[gain], func() bool { return true })
	}

	omitted := 0
	for _, caveat := range caveats {
		if !w.offer(caveat) {
			omitted++
		}
	}
	w.reserved = 0
	if omitted > 0 {
		w.keep(text.CountOf(omitted, one, several))
	}
}

// addGuesses names as many as have room.
func (w *slideWords) addGuesses(guesses []string) {
	isSaid := w.offer(assumed(guesses))
	for n := len(guesses) - 1; n > 0 && !isSaid; n-- {
		isSaid = w.offer("Assumed, among others: " + strings.Join(guesses[:n], "; ") + ".")
	}
}

// assumed words some guesses as one sentence. It returns "" if there are none.
func assumed(guesses []string) string {
	if len(guesses) == 0 {
		return ""
	}
	return "Assumed: " + strings.Join(guesses, "; ") + "."
}

// Qualifications returns what a picture with room for all of it adds to the headline of an answer: the guesses, the doubts, and
// the caveats that could reverse the headline.
func Qualifications(a *answer.Answer) string {
	s := a.Slide(PremiseCodes...)
	return JoinSentences(slices.Concat([]string{assumed(s.Guesses)}, s.Doubts, []string{s.Mismatch}, s.Caveats)...)
}
