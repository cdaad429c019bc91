package sweep

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// This file warns of quotas that a headline names, and that add up to more than the cluster has.

// advisedSettings returns Base with the settings that the verdicts choose, and whether they choose any. The best combination
// counts also if the replays leave it open, because the headline names it.
func (r *Review) advisedSettings() (chosen *Setup, isAdvised bool) {
	chosen = r.Base
	for _, c := range r.choices {
		isChosen := slices.ContainsFunc(r.verdicts, func(v Verdict) bool { return v.Axis == c.axes[0].Name && v.Chosen != "" })
		if c.axes[0].IsPolicy() || !isChosen && len(c.axes) == 1 {
			continue
		}

		line := r.line(chosen, c.axes...)
		if at := slices.IndexFunc(line, func(s *Setup) bool { return s.Agrees(c.chosen, c.axes...) }); at >= 0 {
			chosen, isAdvised = line[at], true
		}
	}
	return chosen, isAdvised
}

// namedSettings returns the cells that the headline offers. Those of an open choice need not include the chosen one, which
// stays today's.
func (r *Review) namedSettings() (named []*Setup) {
	for _, c := range r.choices {
		if !c.axes[0].IsPolicy() && c.headline.IsOpen() {
			named = append(named, lists.Map(c.headline.Offered(), r.SetupOf)...)
		}
	}
	if chosen, isAdvised := r.advisedSettings(); named == nil && isAdvised {
		return []*Setup{chosen}
	}
	return named
}

func (s *Setup) excessQuota() float64 { return s.Cells[0].ExcessQuota }

// quotaSentences says that the named quotas exceed the cluster, and names the best that do not.
func (r judging) quotaSentences() []string {
	named := r.namedSettings()
	exceeding := lists.Filter(named, func(s *Setup) bool { return s.excessQuota() > 0 })
	if exceeding == nil {
		return nil
	}

	first := exceeding[0]
	quotas := lists.Filter(r.Dimensions, func(d *Dimension) bool {
		changesExcess := slices.ContainsFunc(r.line(first, d), func(s *Setup) bool { return s.excessQuota() != first.excessQuota() })
		return d.Role == ChoiceRole && changesExcess
	})
	if quotas == nil {
		return nil
	}

	gpus := float64(first.gpus())
	cluster := text.Number(gpus, 0)
	totals := lists.Map(exceeding, func(s *Setup) float64 { return gpus + s.excessQuota() })
	if len(exceeding) < len(named) { // the headline offers quotas that fit too
		return []string{fmt.Sprintf("With %s, the quotas of all queues add up to %s GPUs, and the cluster has %s.",
			describeInSentence(first, quotas), text.Number(totals[0], 0), cluster)}
	}

	total := text.Number(slices.Min(totals), 0)
	if slices.Min(totals) < slices.Max(totals) {
		total = "at least " + total
	}
	return append([]string{fmt.Sprintf("The quotas of all queues then add up to %s GPUs, and the cluster has %s.", total, cluster)}, r.bestThatFit(quotas)...)
}

// bestThatFit names the best values on some axes of quotas that the cluster covers. It returns nil if there are none.
func (r judging) bestThatFit(quotas []*Dimension) []string {
	held := r.Except(quotas...)
	fitting := lists.Filter(r.Setups, func(s *Setup) bool {
		return s.excessQuota() == 0 && s.Agrees(r.Chosen, held...) && s.Fault == "" && s.isRankable()
	})
	if fitting == nil {
		return nil
	}

	best, _ := r.contestOf(fitting, quotas...).Choice()
	within := fitting[best]
	r.cited = append(r.cited, within)
	action := "use " + describeInSentence(within, quotas)
	if r.MarksToday(within, quotas...) {
		action = "keep today's"
	}
	figure := text.Sentence(withComma(cmp.Or(r.withOtherSettings(within, quotas...), "with them")) + delayOf(within))
	return []string{fmt.Sprintf("If your quotas must not exceed the GPUs, %s. %s", action, figure)}
}

// timeoutsSentence follows the sum of the quotas in a headline.
const timeoutsSentence = "Kueue therefore admits jobs that cannot start, and the delays include their timeouts."

// namedQuotasTimeOut reports whether jobs time out under the quotas whose sum quotaSentences gives, because those exceed the GPUs.
func (r briefing) namedQuotasTimeOut() bool {
	for _, s := range r.namedSettings() {
		if s.excessQuota() > 0 {
			return ranking.RunNotes([]*ranking.Candidate{&s.Candidate}).Has(notice.ExcessQuotas)
		}
	}
	return false
}
