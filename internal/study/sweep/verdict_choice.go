package sweep

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// A value of a choice has one score over all sizes and demands, which is the geometric mean of metrics.ScoreSeconds. Scores up
// to tieFactor times the lowest one tie.
const tieFactor = 1.1

func scoreOf(s *Setup) float64 {
	if jobDelay.Values(s) == nil {
		return math.Inf(1)
	}

	delays := metrics.Delays{WorkSeconds: WorkDelay.Mean(s), JobSeconds: jobDelay.Mean(s)}
	if math.IsNaN(delays.WorkSeconds) { // jobs without GPUs have no work delay
		delays.WorkSeconds = delays.JobSeconds
	}
	return metrics.ScoreSeconds(delays)
}

// A contest has some rivals under the same sizes and demands.
type contest struct {
	rivals []*Setup
	rounds [][]*Setup // for each size and demand, the setup of each rival
}

// contestOf leaves out a size or demand that some rival lacks, or under which none finishes its jobs.
func (r *Review) contestOf(rivals []*Setup) contest {
	conditions := lists.Filter(r.Dimensions, func(d *Dimension) bool { return d.Role == SizeRole || d.Role == DemandRole })
	settings := r.Except(conditions...)

	c := contest{rivals: rivals}
	if len(rivals) == 0 {
		return c
	}
	for _, same := range Groups(r.Setups, conditions...) {
		round := lists.Map(rivals, func(rival *Setup) *Setup {
			if at := slices.IndexFunc(same, func(s *Setup) bool { return s.Agrees(rival, settings...) }); at >= 0 {
				return same[at]
			}
			return nil
		})
		if !slices.Contains(round, nil) && !math.IsInf(slices.Min(lists.Map(round, scoreOf)), 1) {
			c.rounds = append(c.rounds, round)
		}
	}
	return c
}

// score is infinite for a rival that leaves work undone in some round.
func (c contest) score(rival *Setup) float64 {
	at := slices.Index(c.rivals, rival)
	logs := lists.Map(c.rounds, func(round []*Setup) float64 { return math.Log(scoreOf(round[at])) })
	slices.Sort(logs) // so that the order of the study changes no bit
	return math.Exp(lists.Sum(logs) / float64(len(logs)))
}

// best returns the rivals that tie with the lowest score, or nil if each leaves work undone somewhere.
func (c contest) best() []*Setup {
	if c.rounds == nil {
		return nil
	}
	lowest := slices.Min(lists.Map(c.rivals, c.score))
	if math.IsInf(lowest, 1) {
		return nil
	}
	return lists.Filter(c.rivals, func(s *Setup) bool { return c.score(s) <= tieFactor*lowest })
}

// todaysOrBest picks among some of the rivals, at least one.
func (c contest) todaysOrBest(some []*Setup, on ...*Dimension) *Setup {
	isToday := func(s *Setup) bool { return !slices.ContainsFunc(on, func(d *Dimension) bool { return !d.IsToday(s) }) }
	if at := slices.IndexFunc(some, isToday); at >= 0 {
		return some[at]
	}
	return slices.MinFunc(some, func(a, b *Setup) int { return cmp.Or(cmp.Compare(c.score(a), c.score(b)), byOutcome(a, b)) })
}

// evidence returns the setups of two rivals that show why one wins: their own if those do, and else those of its largest lead.
func (c contest) evidence(winner, loser *Setup) (better, worse *Setup) {
	if scoreOf(loser) > tieFactor*scoreOf(winner) {
		return winner, loser
	}
	w, l := slices.Index(c.rivals, winner), slices.Index(c.rivals, loser)
	round := slices.MaxFunc(c.rounds, func(a, b []*Setup) int {
		return cmp.Or(cmp.Compare(scoreOf(a[l])/scoreOf(a[w]), scoreOf(b[l])/scoreOf(b[w])), cmp.Compare(a[w].Name, b[w].Name))
	})
	return round[w], round[l]
}

// decideChoice takes the value with the best score, and in a tie today's.
func (r *Review) decideChoice(v *Verdict, d *Dimension, line []*Setup) {
	// 1. If the chosen policy ignores the setting, judge it under one that does not.
	premise := ""
	if other := r.lineThatDiffers(d, line); other != nil {
		line = other
		*v = r.newVerdict(d, line)
		premise = r.under(line[0])
		r.cited = append(r.cited, line...)
	}

	// 2. Values with other jobs have no winner.
	f := d.rank(line)
	if f.Outcome == ranking.Unranked {
		r.rankings = append(r.rankings, f)
		v.Sentence = unranked(f, d, line)
		return
	}

	// 3. The score knows neither prices nor the speeds of GPU models, so the ranking speaks where those differ.
	c := r.contestOf(eligible(line))
	best := c.best()
	if best == nil || differInHardware(line) {
		r.rankings = append(r.rankings, f)
		v.Best = lists.Map(lists.Filter(line, func(s *Setup) bool { return slices.Contains(f.Best, d.Phrase(s)) }), d.value)
		v.Sentence = strings.Join(ranking.Brief(f).Headline, " ")
		v.Packing = r.checkPackingInRanking(f)
		if f.Outcome == ranking.Winner {
			v.Chosen = v.Best[0]
		}
		return
	}

	// 4. Name the best, and say who loses by it.
	chosen := c.todaysOrBest(best, d)
	v.Best = lists.Map(best, d.value)
	v.Chosen = d.value(chosen)
	v.Sentence = text.Sentence(cmp.Or(premise, withComma(r.premise())) + r.choiceClause(d, c, chosen))

	rival := chosen
	if others := lists.Filter(c.rivals, func(s *Setup) bool { return s != chosen }); others != nil {
		rival = c.todaysOrBest(others, d)
	}
	if slices.Contains(f.Best, d.Phrase(chosen)) && f.Outcome != ranking.TradeOff {
		r.rankings = append(r.rankings, f)
	} else { // the notes of the ranking are about another winner
		r.doubts.Add(notice.Each(notice.GroupsLose, notice.MayReverse, ranking.WhoLoses(d.named(chosen), d.named(rival))...)...)
	}

	// 5. If packing gives a loser as much, that is the answer, unless the site has the best value already.
	v.Packing = r.checkPacking(d, c, chosen)
	if v.Packing.ExplainsLead() {
		sentences := v.Packing.Sentences()
		if d.IsToday(chosen) {
			sentences = slices.Insert(sentences, 0, v.Sentence)
		}
		v.Sentence = strings.Join(sentences, " ")
	}

	if premise == "" && r.steps == nil { // the recommendation is for the scenario as it is
		r.Chosen = chosen
	}
	if d.IsPolicy() && rival != chosen {
		r.rival = rival
	}
}

// eligible keeps a policy from winning by ignoring the quotas that another obeys.
func eligible(line []*Setup) []*Setup {
	obeying := lists.Filter(line, func(s *Setup) bool { return s.Runs[0].Setup == nil || !s.Runs[0].Setup.IgnoresQuotas() })
	if obeying == nil {
		return line
	}
	return lists.Filter(line, func(s *Setup) bool {
		losesAnyway := slices.ContainsFunc(obeying, func(other *Setup) bool { return tieFactor*scoreOf(other) < scoreOf(s) })
		return losesAnyway || slices.Contains(obeying, s)
	})
}

func differInHardware(line []*Setup) bool {
	first := &line[0].Candidate
	return slices.ContainsFunc(line, func(s *Setup) bool {
		hasOtherSpeeds := s.Runs[0].Setup != nil && s.Runs[0].Setup.HasSpeeds() && s.Scenario != first.Scenario
		return hasOtherSpeeds || s.CostsMoreThan(first) || first.CostsMoreThan(&s.Candidate)
	})
}

func (r *Review) choiceClause(d *Dimension, c contest, chosen *Setup) string {
	best := c.best()
	losers := lists.Filter(c.rivals, func(s *Setup) bool { return !slices.Contains(best, s) })
	action := "use " + d.Phrase(chosen)
	switch {
	case len(best) > 1 && d.IsToday(chosen):
		return fmt.Sprintf("keep %s, as nothing else clearly does better: %s", d.Phrase(chosen), lateness(chosen))
	case len(best) > 1:
		tied := text.Alternatives(lists.Map(sample(best, mostValues, chosen), d.Phrase))
		return fmt.Sprintf("use %s, which tie: %s", tied, lateness(best...))
	case d.IsToday(chosen):
		action = "keep " + d.Phrase(chosen)
	}
	if losers == nil {
		return action + ": " + lateness(chosen)
	}

	better, worse := c.evidence(chosen, c.todaysOrBest(losers, d))
	r.cited = append(r.cited, better, worse)
	where := ""
	if better != chosen {
		differing := lists.Filter(r.Dimensions, func(other *Dimension) bool { return !better.Agrees(chosen, other) })
		where = "with " + Describe(better, differing) + ", "
	}
	return action + ": " + where + advantage(d, better, worse)
}

// lateness gives the work delay of some setups or, if that is unknown, their job delay.
func lateness(setups ...*Setup) string {
	subject, m := "work", WorkDelay
	if m.Values(setups[0]) == nil {
		subject, m = "the average job", jobDelay
	}
	known := lists.Filter(setups, func(s *Setup) bool { return m.Values(s) != nil })
	if known == nil {
		return "some jobs never finish on this cluster"
	}
	return fmt.Sprintf("%s finishes %s late", subject, text.Span(lists.Map(known, m.Mean), m.Format))
}

// advantage gives the work delay, unless the gain is mainly in the job delay.
func advantage(d *Dimension, better, worse *Setup) string {
	if worse.Fault != "" {
		return "some jobs never finish under " + d.Phrase(worse)
	}

	gain := func(delay string) float64 { return worse.Amount(delay) - better.Amount(delay) }
	subject, m := "work", WorkDelay
	gainsClearly := gain(metrics.WorkDelay) > 0 && ranking.FarApart(better.Amount(metrics.WorkDelay), worse.Amount(metrics.WorkDelay))
	if !gainsClearly && gain(metrics.JobDelay) > gain(metrics.WorkDelay) {
		subject, m = "the average job", jobDelay
	}
	return fmt.Sprintf("%s finishes %s late, against %s under %s", subject, m.Text(better), m.Text(worse), d.Phrase(worse))
}

// quotaSentences says that the chosen quotas exceed the cluster, and names the best that do not.
func (r *Review) quotaSentences() []string {
	chosen, isAdvised := r.Base, false
	for _, v := range r.verdicts {
		d := r.dimension(func(d *Dimension) bool { return d.Name == v.Axis })
		if v.Role != ChoiceRole || d.IsPolicy() {
			continue
		}
		line := r.line(chosen, d)
		if at := slices.IndexFunc(line, func(s *Setup) bool { return d.value(s) == v.Chosen }); at >= 0 {
			chosen, isAdvised = line[at], true
		}
	}

	excess := func(s *Setup) float64 { return s.cells[0].ExcessQuota }
	quotas := lists.Filter(r.Dimensions, func(d *Dimension) bool {
		changesExcess := slices.ContainsFunc(r.line(chosen, d), func(s *Setup) bool { return excess(s) != excess(chosen) })
		return d.Role == ChoiceRole && changesExcess
	})
	if !isAdvised || excess(chosen) == 0 || quotas == nil {
		return nil
	}

	gpus := float64(chosen.gpus())
	sentences := []string{fmt.Sprintf("These quotas add up to %s GPUs, and the cluster has %s.", text.Number(gpus+excess(chosen), 0), text.Number(gpus, 0))}
	held := r.Except(quotas...)
	c := r.contestOf(lists.Filter(r.Setups, func(s *Setup) bool { return excess(s) == 0 && s.Agrees(r.Chosen, held...) }))
	if best := c.best(); best != nil {
		within := c.todaysOrBest(best, quotas...)
		r.cited = append(r.cited, within)
		phrases := text.List(lists.Map(quotas, func(d *Dimension) string { return d.Phrase(within) }))
		if r.MarksToday(within, quotas...) {
			phrases = "today's"
		}
		sentences = append(sentences, fmt.Sprintf("Of those that fit, the best are %s: %s.", phrases, lateness(within)))
	}
	return sentences
}
