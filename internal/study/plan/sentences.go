package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
)

// The sentences of a plan go onto its page, so they name no flag and no key of a metric.

// actions words each candidate of advise as a part of a decision.
var actions = map[string]string{
	"packing":         "pack jobs onto fewer nodes",
	"gang-admission":  "admit each job whole",
	"topology":        "schedule by network topology",
	"locality":        "keep the pods of a job close together",
	"strategy":        "change the queueing strategy",
	"backfill-window": "widen the backfill window",
	"fair-share":      "change the fair-share setting",
	"borrowing":       "allow borrowing between the queues",
	"user-limits":     "raise the limits per user",
	"reclaim":         "let queues reclaim what they lend",
	"timeout":         "shorten the timeout for incomplete jobs",
	"longer-timeout":  "lengthen the timeout for incomplete jobs",
}

func actionOf(changes []advise.Advice) string {
	parts := lists.Map(advise.NamesOf(changes), func(name string) string { return actions[name] })
	return text.List(parts)
}

// ChangeName is what tables and charts call the changes of a plan.
func (p *Plan) ChangeName() string {
	names := advise.NamesOf(slices.Concat(p.Changes, p.SetAside))
	switch {
	case len(names) != 1:
		return "the changes"
	case names[0] == "borrowing", names[0] == "packing": // other names, such as user-limits, do not say what changes
		return names[0]
	}
	return "the change"
}

// String formats the amount with its currency.
func (c *Cost) String() string { return tableprint.Money(c.Amount, c.Currency) }

// Subject says what was simulated.
func (p *Plan) Subject() string {
	in := p.Input
	period := "in " + tableprint.Rounded(in.Seconds)
	if in.From != "" {
		period += " from " + in.From
	}
	cluster := text.Number(in.GPUs, 0) + " GPUs"
	if p.Nodes.Today == 0 {
		cluster = "rented nodes"
	}
	return fmt.Sprintf("%s: %s %s on %s, under %s.", in.Name, text.Count(in.Jobs, "job"), period, cluster, in.Policy)
}

// conclude words the decision, and all that qualifies it.
func (s *steps) conclude(p *Plan) {
	p.Reasons, p.Hazards, p.Caveats = []string{}, []string{}, []string{}
	if p.Kind == CannotTell {
		because, more := s.obstacle(p)
		what := "what to change or buy"
		if p.TrustsChanges() {
			what = "what to buy"
		}
		p.Decision = "This log cannot tell " + what + ", because " + because + "."
		p.Reasons = append(p.Reasons, more...)
	} else {
		p.Decision = s.decision(p)
		if p.MakesChanges() && !p.namesChanges() {
			p.Reasons = append(p.Reasons, "The changes are to "+actionOf(p.Changes)+".")
		}
	}
	if s.asIs == nil {
		return
	}
	p.Reasons = append(p.Reasons, s.todaySentence(p))
	if p.Kind == CannotTell {
		p.Caveats = append(p.Caveats, s.undecidedSentences(p)...)
		if p.TrustsChanges() && len(p.Changes) > 0 {
			p.Reasons, p.Hazards = append(p.Reasons, "It does help to "+actionOf(p.Changes)+": "+s.gain()+"."), risksOf(p.Changes)
			p.Caveats = append(p.Caveats, changeCaveats(p)...)
		}
		return
	}
	switch {
	case s.rentSentence != "":
		p.Reasons = append(p.Reasons, s.rentSentence)
	case p.Mix != nil:
		p.Reasons = append(p.Reasons, p.Mix.Alternative()...)
	}
	p.Reasons = append(p.Reasons, s.alternativeSentences(p)...)
	switch {
	case p.Mix != nil:
		p.Hazards = append(p.Hazards, p.Mix.Hazards()...)
	case p.Offer != "":
		p.Hazards = append(p.Hazards, p.Offers.Conditions()...)
	case *p.Nodes.ToBuy > 0:
		p.Hazards = append(p.Hazards, p.Offers.Sentences(p.Currency)...)
	}
	p.Hazards = append(p.Hazards, s.hazards(p)...)
	p.Caveats = append(p.Caveats, s.caveats(p)...)
}

// namesChanges reports whether the changes are few enough for the sentence of the decision.
func (p *Plan) namesChanges() bool { return len(advise.NamesOf(p.Changes)) <= 2 }

// coversLittle reports whether the jobs are those of a log that lacks the cycle of a week.
func (s *steps) coversLittle(p *Plan) bool {
	const sixDays = 6 * 24 * 3600
	return s.file.Workload.Trace != nil && p.Input.Seconds < sixDays
}

func (s *steps) decision(p *Plan) string {
	purchase := "buy no nodes"
	switch n := *p.Nodes.ToBuy; {
	case p.Mix != nil:
		purchase = p.Mix.Action(p.Mix.Cheapest) + ", for " + p.Cost.String() + " a month in all"
	case p.Offer != "":
		purchase = "buy " + p.Offers.Cheapest().Purchase() + " for " + p.Cost.String() + " a month"
	case n > 0 && p.Cost != nil:
		purchase = "buy " + text.Count(n, "node") + " for " + p.Cost.String() + " a month"
	case n > 0:
		purchase = "buy " + text.Count(n, "node")
	}
	switch {
	case p.QuotasGrow && p.Mix != nil && p.Mix.Cheapest.Rents:
		purchase += ", raising the quotas to cover them"
	case p.QuotasGrow:
		purchase += ", raising the quotas in proportion"
	}
	switch rentsNone := p.Mix == nil && s.rentSentence != ""; {
	case rentsNone && *p.Nodes.ToBuy == 0:
		purchase = "neither buy nor rent nodes"
	case rentsNone:
		purchase += ", and rent none"
	}
	var sentence string
	switch {
	case p.MakesChanges() && p.namesChanges():
		sentence = actionOf(p.Changes) + ", and " + purchase
	case p.MakesChanges():
		sentence = fmt.Sprintf("make %d changes to the scheduler, and %s", len(advise.NamesOf(p.Changes)), purchase)
	case p.Kind == Own, p.Kind == Buy && (p.QuotasGrow || s.rentSentence != "" || len(p.Changes) > 0):
		sentence = purchase
	case p.Kind == Buy:
		sentence = purchase + ", and change no setting"
	case len(p.Changes) > 0:
		sentence = "buy nothing: no change is needed either"
	default:
		sentence = "change nothing and buy nothing"
	}
	restsOnSimulation := p.Kind != Keep || p.Today.Recorded == nil
	switch {
	case restsOnSimulation && p.Match != nil && *p.Match == record.Poor:
		sentence += "; but this is uncertain, as the simulation matches the record poorly"
	case s.coversLittle(p):
		sentence += "; but this rests on a log of only " + tableprint.Rounded(p.Input.Seconds)
	case len(p.Offers.Undecided()) > 0:
		sentence += "; but an offer whose speed nobody has stated may cost less"
	}
	return text.Sentence(sentence)
}

// obstacle returns the clause that says why a plan cannot tell, and further sentences.
func (s *steps) obstacle(p *Plan) (because string, more []string) {
	switch p.Obstacle {
	case DoubtfulLoad:
		for _, doubt := range s.advice.Doubts[1:] {
			more = append(more, "Also, "+doubt+".")
		}
		return s.advice.Doubts[0], more
	case Unconfirmed:
		return "only the simulation meets the target, and the record confirms that at no size", s.unconfirmedSentences(p)
	case TooShort:
		if s.isShortForTargets(p) {
			return "it covers only " + tableprint.Rounded(p.Input.Seconds) + ", too little for waits as long as the target", []string{"Use a log of some weeks."}
		}
		return "it is too short to confirm a change on jobs that did not choose it", []string{"Use a log with several busy periods."}
	case NoPrice:
		return "the owned nodes have no price to weigh against the rented ones", nil
	case UnknownOutcomes:
		return "the simulation ends before some of its jobs do", []string{"Let the scenario run for longer."}
	case UnknownLimits:
		if p.Limits == record.LimitsGuessed {
			return "its jobs seem to wait at limits of their queues, which nobody has stated", nil
		}
		return "it names several queues, and nobody has stated their limits", nil
	case UnexplainedWaits:
		if p.Record.Match == record.Poor && !p.Record.UnderstatesWaits() {
			return "simulated waits are much longer than the real ones", []string{"Check the nodes and the scheduler."}
		}
		return "the simulation does not explain the real waits", []string{"More nodes are not shown to shorten them. " + p.Record.Cause()}
	}
	last := cmp.Or(s.withChanges, s.asIs).result.Curve
	return "no change and no size up to " + text.Count(last[len(last)-1].Nodes(), "node") + " meets the target",
		[]string{"Jobs may wait at a limit that does not grow with the cluster, or for a kind of node that it lacks."}
}

// unconfirmedSentences set the sizes of the simulation beside the wait that the record leaves.
func (s *steps) unconfirmedSentences(p *Plan) []string {
	var sizes []string
	if s.asIs.Point != nil {
		sizes = append(sizes, text.Count(s.asIs.Needed, "node"))
	}
	if s.withChanges != nil && s.withChanges.Point != nil {
		sizes = append(sizes, text.Count(s.withChanges.Needed, "node")+" with "+p.ChangeName())
	}
	var parts []string
	if sizes != nil && s.asIs.result.Mix == nil {
		parts = append(parts, "the simulation alone needs "+strings.Join(sizes, ", or "))
	}
	if lowest := p.lowestWait(); lowest > p.Bound {
		parts = append(parts, fmt.Sprintf("no size is expected to bring the %s below %s", metrics.Title(p.Metric), tableprint.Rounded(lowest)))
	}
	if parts == nil {
		return nil
	}
	return []string{text.Sentence(strings.Join(parts, "; "))}
}

// target words the targets, and says if nobody chose them.
func (s *steps) target(p *Plan) string {
	var parts []string
	for _, t := range s.targets {
		parts = append(parts, fmt.Sprintf("%s at most %s", metrics.Title(t.Metric), tableprint.Rounded(t.Value)))
	}
	if p.DefaultTarget {
		return "the default target (" + parts[0] + ")"
	}
	return "the target (" + text.List(parts) + ")"
}

// todaySentence says whether today meets the targets, and how well the simulation reproduces it.
func (s *steps) todaySentence(p *Plan) string {
	verbs := map[bool]string{true: "meets", false: "misses"}
	subject := "Today"
	switch {
	case s.asIs.result.Mix == nil || p.Today.Recorded != nil:
	case s.asIs.quotasGrow:
		subject = "With the rented nodes, and quotas that cover them, today"
	default:
		subject = "With the rented nodes, today"
	}
	sentence := fmt.Sprintf("%s %s %s", subject, verbs[*p.Today.Met], s.target(p))
	point := s.asIs.at(p.Nodes.Today)
	switch {
	case point == nil || s.asIs.Suffices:
	case point.Excluded:
		sentence += ": " + text.Count(point.Undone.NeverFits.Jobs, "job") + " can never fit"
	case point.Overloaded && *p.Today.Met:
		sentence += ", but more work arrives than it can do"
	case point.Overloaded:
		sentence += ": more work arrives than it can do"
	}
	if p.Match == nil {
		return sentence + ". No recorded waits check the simulation."
	}
	return fmt.Sprintf("%s. %s: simulated waits are off by a factor of %.1f.", sentence, p.Match.Opening(), p.Record.Error)
}

// purchaseOf words what a setup has to buy, with its cost.
func purchaseOf(s *sizing, p *Plan) string {
	words := fmt.Sprintf("%s (%d in all)", text.CountOf(s.Needed-p.Nodes.Today, "more node", "more nodes"), s.Needed)
	switch {
	case s.result.Mix != nil:
		words = text.Count(s.Needed, "owned node")
	case s.need().isNothing():
		return "no more nodes"
	case s.Offer != nil:
		words = s.Offer.Purchase()
	}
	if s.Cost != nil {
		words += " for " + tableprint.Money(*s.Cost, p.Currency) + " a month"
	}
	return words
}

// alternativeSentences say what the other setups would need.
func (s *steps) alternativeSentences(p *Plan) (list []string) {
	if !p.MakesChanges() {
		if len(p.Changes) > 0 {
			list = append(list, "You may also "+actionOf(p.Changes)+": "+s.gain()+".")
		}
		return list
	}
	switch {
	case s.asIs.has(size.Unconfirming) && s.asIs.Point != nil && p.Mix == nil:
		list = append(list, "Buying alone would take at least "+purchaseOf(s.asIs, p)+", and the record confirms no size.")
	case !s.asIs.need().isKnown:
		list = append(list, "More nodes alone are not shown to meet the target.")
	case p.Mix != nil:
		list = append(list, fmt.Sprintf("With today's settings the least cost is %s a month.", tableprint.Money(*s.asIs.Cost, p.Currency)))
	case !s.withChanges.need().isBelow(s.asIs.need()):
		list = append(list, "The same nodes meet the target with today's settings, but those can deadlock.")
	case s.asIs.quotasGrow:
		list = append(list, "Buying alone would take "+purchaseOf(s.asIs, p)+", and larger quotas.")
	default:
		list = append(list, "Buying alone would take "+purchaseOf(s.asIs, p)+".")
	}
	switch {
	case s.reversible == nil || s.reversible.sizing == nil || !s.reversible.sizing.need().isKnown:
	case !s.reversible.finishesAsMuchAs(s.chosen):
		list = append(list, "With only changes that can be undone, more jobs never finish.")
	default:
		list = append(list, "With only changes that can be undone, the target takes "+purchaseOf(s.reversible.sizing, p)+".")
	}
	return list
}

// gain says what the advice saves, in the delay that it lowers most.
func (s *steps) gain() string {
	const hour = 3600
	before, after := s.advice.Before, s.advice.After
	name, from, to := "job", before.JobDelay, after.JobDelay
	switch {
	case after.Undone < before.Undone:
		return "more jobs then finish"
	case before.WorkDelay-after.WorkDelay > from-to:
		name, from, to = "GPU-hour of work", before.WorkDelay, after.WorkDelay
	}
	return fmt.Sprintf("the mean %s then ends %s late, in place of %s", name, tableprint.Rounded(to*hour), tableprint.Rounded(from*hour))
}

// undecidedSentences give what the simulation alone says, for a plan that cannot tell.
func (s *steps) undecidedSentences(p *Plan) (list []string) {
	if p.Obstacle == UnknownLimits && s.asIs.Fewest > 0 && s.asIs.result.Mix == nil {
		condition := "If the queues share one pool"
		if p.Limits == record.LimitsGuessed {
			condition = "If the guessed limits are right, stay, and grow with the cluster"
		}
		nodes := text.Count(s.asIs.Fewest, "node")
		if s.asIs.has(size.Unconfirming) {
			nodes += " in the simulation alone"
		}
		list = append(list, fmt.Sprintf("%s, the target takes %s.", condition, nodes))
	}
	if p.Obstacle == UnknownLimits && p.Record != nil && p.Record.UnderstatesWaits() {
		list = append(list, "Real waits were longer than the simulated ones. "+p.Record.Cause())
	}
	if p.Obstacle != UnknownLimits && p.Limits != "" {
		list = append(list, "Nobody has stated the limits of the log's queues, which may explain its waits.")
	}
	if len(p.Changes) > 0 && !p.TrustsChanges() {
		list = append(list, "In the simulation alone, it helps to "+actionOf(p.Changes)+": "+s.gain()+".")
	}
	return list
}

var hazardSentences = map[size.Hazard]string{
	size.Deadlocks:       "This scheduler can deadlock, which more nodes make rarer and do not rule out.",
	size.RisingLoad:      "The load rises: if that of the log's last quarter lasts, this is too few nodes.",
	size.ShortLog:        "The log is short against its jobs. If such jobs ran before it, this is too few nodes.",
	size.IgnoredSettings: "The simulated scheduler ignores some of the site's rules.",
	size.MixedNodes:      "The nodes are of several kinds, and the further ones copy them in the order of their list. Another kind may do better.",
	size.RandomFailures:  "The sizes rest on one draw of random failures.",
}

// hazards returns what could reverse the decision, or harm the cluster.
func (s *steps) hazards(p *Plan) (list []string) {
	decided := s.decided(p)
	for _, h := range decided.Hazards {
		isIrrelevant := h == size.MixedNodes && *p.Nodes.ToBuy == 0
		if sentence := hazardSentences[h]; sentence != "" && !isIrrelevant {
			list = append(list, sentence)
		}
	}
	if p.Limits != "" {
		list = append(list, "Nobody has stated the limits of the log's queues.")
	}
	if other := decided.result.OtherStart; other != nil {
		premise := map[string]string{"warm": "was busy", "empty": "was empty"}[other.Start]
		switch {
		case other.Nodes == nil:
			list = append(list, "If the cluster "+premise+" when the log began, no size meets the target.")
		case max(*other.Nodes, p.Nodes.Today) != decided.Needed:
			list = append(list, fmt.Sprintf("If the cluster %s when the log began, the target takes %s.", premise, text.Count(*other.Nodes, "node")))
		}
	}
	if *p.Nodes.ToBuy > 0 && p.Mix == nil && decided.result.Today.Met && !decided.Suffices {
		list = append(list, "The simulation alone needs no more nodes; the purchase rests on its correction by the record.")
	}
	list = append(list, s.untriedSentences(p, true)...)
	return slices.Concat(list, risksOf(p.Changes), s.growthSentences(p))
}

// risksOf also serves optional changes, which can do the same harm.
func risksOf(changes []advise.Advice) []string {
	list := []string{}
	for _, c := range changes {
		for _, r := range c.Risks {
			list = append(list, r.Text)
		}
	}
	return list
}

// untriedSentences name the changes that the search left out before a purchase: either those that lift a limit,
// which can spare the whole of it, or the others.
func (s *steps) untriedSentences(p *Plan, liftLimits bool) []string {
	var parts []string
	for _, u := range s.all.advice.Untried {
		liftsLimit := u.Name == "borrowing" || u.Name == "user-limits"
		if liftsLimit == liftLimits && !slices.Contains(advise.NamesOf(s.all.advice.Changes), u.Name) {
			parts = append(parts, actions[u.Name])
		}
	}
	if parts == nil || *p.Nodes.ToBuy == 0 {
		return nil
	}
	return []string{"The plan did not try to " + strings.Join(lists.Distinct(parts), " or ") + ", which might spare nodes."}
}

func (s *steps) growthSentences(p *Plan) []string {
	purchase := s.decided(p).result.Purchase
	if purchase == nil || p.Offer != "" {
		return nil
	}
	var parts []string
	for _, l := range purchase.Lifetimes {
		switch {
		case l.Nodes < s.decided(p).Needed:
		case l.Breaks:
			parts = append(parts, fmt.Sprintf("%s miss the target from month %d", text.Count(l.Nodes, "node"), l.Month))
		default:
			parts = append(parts, fmt.Sprintf("%s still meet the target in month %d", text.Count(l.Nodes, "node"), l.Month))
		}
	}
	if parts == nil {
		return nil
	}
	return []string{fmt.Sprintf("With %s more demand each month, %s.", size.PercentOf(p.Growth), text.List(parts))}
}

// caveats returns what could change the figures of a decision, the heaviest first.
func (s *steps) caveats(p *Plan) (list []string) {
	decided := s.decided(p)
	if s.declined != nil {
		list = append(list, "With a change that cannot be undone, the target takes "+purchaseOf(s.declined.sizing, p)+". That saves too little to propose it.")
	}
	if n := p.Nodes.WithHeadroom; n != nil && *n > decided.Needed {
		list = append(list, fmt.Sprintf("There is little room for growth: %s of headroom takes %s in all.", size.PercentOf(s.Headroom), text.Count(*n, "node")))
	}
	list = append(list, changeCaveats(p)...)
	point := decided.Point
	if len(point.Misses) > 0 {
		m := point.Misses[0]
		group := metrics.Group{Kind: m.Kind, Name: m.Name}
		list = append(list, fmt.Sprintf("On %s, %s (%.0f%% of the work) still miss the target.", text.Count(decided.Needed, "node"), group.Label(), 100*m.Share))
	}
	if point.Undone.Unfinished.Jobs > 0 {
		list = append(list, text.Count(point.Undone.Unfinished.Jobs, "job")+" cannot finish on this cluster, and more nodes do not change that.")
	}
	if p.AsIs.Corrected && *p.Nodes.ToBuy > 0 {
		list = append(list, record.MonthsDiffer)
	}
	if p.SetAside != nil {
		list = append(list, "It would lower the mean delays to "+actionOf(p.SetAside)+", but the target would then cost more to meet.")
	}
	list = append(list, s.untriedSentences(p, false)...)
	return list
}

// changeCaveats say who loses by the changes, and what the simulation cannot show about them.
func changeCaveats(p *Plan) (list []string) {
	if len(p.Changes) > 0 && len(p.Losers) > 0 {
		l := p.Losers[0]
		const hour = 3600
		sentence := fmt.Sprintf("With %s, %s end %s late in place of %s", p.ChangeName(), l.Label(), tableprint.Rounded(l.After*hour), tableprint.Rounded(l.Before*hour))
		if others := len(p.Losers) - 1; others > 0 {
			sentence += fmt.Sprintf("; %s too", text.CountOf(others, "more group loses", "more groups lose"))
		}
		list = append(list, sentence+".")
	}
	for _, c := range p.Changes {
		list = append(list, c.Caveats...)
	}
	return list
}
