package plan

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
)

// This file sets preemption by priority against a purchase for the higher tiers. The lower ones pay for it, so a plan never chooses it.

// Preemption is the cluster that meets the targets if a higher tier may evict a lower one, with today's other settings.
type Preemption struct {
	Sentence string `json:"sentence"`
	Policy   string `json:"policy"`
	Nodes    int    `json:"nodes"`
	ToBuy    int    `json:"to_buy"`
	Cost     *Cost  `json:"cost"` // of those; null without prices

	Wait audit.Range `json:"target_wait"` // of the plan's metric

	// These have the price: the replay on those nodes, and today's.
	Tiers      *metrics.TierFigures `json:"priority_tiers"`
	TiersToday *metrics.TierFigures `json:"priority_tiers_today"`

	// Flags are those that a command needs to plan with it.
	Flags string `json:"flags"`
}

// weighPreemption returns nil unless the targets name tiers, the site does not preempt, and preemption would spare nodes.
func (s *steps) weighPreemption(ctx context.Context, p *Plan) (*Preemption, error) {
	needsNodes := p.buys() || p.hasOnlyOptions() || p.Obstacle == NoSize
	isSettled := s.file.Preemption != nil || s.today.ObeysTiers(s.today.Policies[0])
	victims := size.TiersBelow(s.targets, s.today)
	if !needsNodes || isSettled || len(victims) == 0 {
		return nil, nil
	}

	preempting, offer := s.withPreemption()
	if preempting == nil {
		return nil, nil
	}
	found, err := s.size(ctx, preempting, sizingOthers)
	if err != nil {
		return nil, err
	}

	planned := need{}
	if p.buys() {
		planned = s.decided(p).need()
	}
	if !found.need().isBelow(planned) {
		return nil, nil
	}
	offer.Tiers = found.Point.TierFigures()
	if offer.Tiers == nil || offer.Tiers.Preemptions == 0 { // the gain has another reason
		return nil, nil
	}

	offer.TiersToday = s.asIs.result.Today.Choice().Point().TierFigures()
	offer.Nodes = found.Needed
	offer.ToBuy = found.need().nodes
	offer.Wait = found.Point.Range(p.Metric)
	if found.Cost != nil && offer.ToBuy > 0 {
		offer.Cost = &Cost{Amount: *found.Cost, Currency: p.Currency}
	}

	action := "buy no nodes"
	if offer.ToBuy > 0 {
		action = "buy only " + purchaseOf(found, p) + found.raisedQuotas()
	}
	condition := "higher tiers preempt lower ones"
	if offer.Policy != s.today.Policies[0].Label {
		condition += ", as " + ranking.SchedulerOf(offer.Policy) + " can"
	}
	offer.Sentence = fmt.Sprintf("Or let %s, and %s: the %s would be %s. %s",
		condition, action, metrics.Title(p.Metric), offer.Wait, offer.price(lists.Map(victims, offer.Tiers.WaitOf)))
	return offer, nil
}

// withPreemption returns today's scenario with preemption, and an offer with its Policy and Flags. Both are nil if the scheduler
// cannot preempt at this site.
func (s *steps) withPreemption() (*file.File, *Preemption) {
	offer := &Preemption{Policy: s.today.Policies[0].Label, Flags: "--set preemption=on"}
	pairs := []string{"preemption", "true"}
	if s.today.Policies[0].Name == scenario.Batch {
		offer.Policy = scenario.PreemptingBatch
		offer.Flags += " --policy " + offer.Policy
		pairs = append(pairs, "policies", "["+offer.Policy+"]")
	}

	preempting, invalid := record.With(s.site.Base, pairs...)
	if invalid != nil {
		return nil, nil
	}
	resolved, _, invalid := s.site.ResolveFrom(preempting, nil)
	if invalid != nil || !resolved.ObeysTiers(resolved.Policies[0]) { // the what-if is refused for a log whose preemptions no replay fits
		return nil, nil
	}
	return preempting, offer
}

// price words the discarded work, and the wait of the lower tier that then waits longest. Each of the waits may be nil.
func (offer *Preemption) price(victims []*metrics.TierWait) string {
	discarded := text.Number(offer.Tiers.DiscardedGPUHours, 0) + " GPU-hours of work would be discarded"
	victims = slices.DeleteFunc(victims, func(w *metrics.TierWait) bool { return w == nil })
	if len(victims) == 0 {
		return "In return, " + discarded + "."
	}

	worst := slices.MaxFunc(victims, func(a, b *metrics.TierWait) int {
		return cmp.Compare(file.Or(a.P95, math.Inf(1)), file.Or(b.P95, math.Inf(1)))
	})
	wait := tableprint.RoundedWait(worst.P95)
	if today := offer.TiersToday.WaitOf(worst.Tier); today != nil {
		wait += " instead of " + tableprint.RoundedWait(today.P95)
	}
	return fmt.Sprintf("In return, %s, and the p95 wait of %s would be %s.", discarded, text.OneLine(worst.String()), wait)
}

// sentences is nil for nil.
func (offer *Preemption) sentences() []string {
	if offer == nil {
		return nil
	}
	return []string{offer.Sentence}
}

// withFlags adds them to the sentence of the offer among others, for a reader who has a command line. It accepts nil.
func (offer *Preemption) withFlags(sentences []string) []string {
	return lists.Map(sentences, func(sentence string) string {
		if offer == nil || sentence != offer.Sentence {
			return sentence
		}
		return sentence + " To plan that, add " + offer.Flags + "."
	})
}
