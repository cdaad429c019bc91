package sweep

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/audit"
)

// A Verdict is the answer for one axis.
type Verdict struct {
	Axis     string `json:"axis"`
	Role     Role   `json:"role"`
	Sentence string `json:"sentence"`
	// At has the values at which the other axes are held.
	At map[string]string `json:"at"`
	// Best has the values of a choice or a network that are as good as any. Chosen is "" if none is recommended. Of sizes, it is
	// the one that meets the target or, without a target, the one that the sentence names. Of demands, it is the largest that meets the target.
	Best   []string      `json:"best,omitempty"`
	Chosen string        `json:"chosen,omitempty"`
	Values []ValueResult `json:"values"`

	// WithoutChanges is nil unless the size of the headline needs the recommended changes. Values has those changes too, and this has
	// the same values with today's settings.
	WithoutChanges []ValueResult `json:"without_changes,omitempty"`
	// Packing is nil unless a losing value of a choice has also run with packing.
	Packing *ranking.PackingCheck `json:"packing,omitempty"`
	// Standings has each value of a choice, and each packed row, with every size, demand and network.
	Standings []ranking.RowStanding `json:"standings,omitempty"`

	words      answer.Statement // of the Sentence
	quoted     []*Setup         // whose figures it gives
	isOpen     bool             // the runs can decide nothing on this choice
	givesSizes bool             // for the values of a demand
}

// A ValueResult has the figures of one value of an axis. An unknown one is nil, as are the delays of a setup with a Fault.
type ValueResult struct {
	Value            string   `json:"value"`
	WorkDelaySeconds *float64 `json:"work_delay_seconds"`
	JobDelaySeconds  *float64 `json:"job_delay_seconds"`
	BusyShare        *float64 `json:"busy_share"`
	MonthlyCost      *float64 `json:"monthly_cost,omitempty"`
	Needs            *Need    `json:"needs,omitempty"` // of a demand, if the size varies too

	RealP95WaitSeconds *audit.Range `json:"real_p95_wait_seconds,omitempty"` // if the sizes differ and the log has waits

	MeetsTarget *bool `json:"meets_target,omitempty"`
}

// recommends reports whether every choice of the headline points to a setup. None does if its sentences are about different ones.
func (r *Review) recommends(s *Setup) bool {
	if advised := r.advisedSetup(); advised != nil { // any size stands under Also
		return s == advised
	}
	if decided := r.decidedSetup(); decided != nil {
		return s == decided
	}
	if slices.ContainsFunc(r.rankings, ranking.HasDifferentJobs) && !r.sizeLeads() { // no value of that axis wins, and so no cell
		return false
	}
	if len(r.Dimensions) == 1 && r.choices != nil {
		return slices.Contains(r.choices[0].advised, s)
	}
	advisesOthers := slices.ContainsFunc(r.choices, func(c judgedChoice) bool { return !slices.Contains(c.advised, c.chosen) })
	if advisesOthers || slices.Contains(r.Packed, s) {
		return false
	}

	// A size that is named "without that" is an alternative to the recommended changes, and no part of them.
	if changed := r.changed(r.Chosen); changed != nil {
		if r.sizeNeedsChanges() || r.lengthened() != nil {
			return s == r.named
		}
		return s == changed
	}

	// Beside sizes, the headline says what each demand needs, and chooses none.
	choices := lists.Filter(r.verdicts, func(v Verdict) bool {
		return v.Chosen != "" && (v.Role != DemandRole || r.sizeAxes() == nil)
	})
	if len(choices) == 0 {
		return false
	}

	for _, d := range r.Dimensions {
		own := lists.Find(choices, func(v *Verdict) bool { return v.Axis == d.Name })
		if own != nil && d.value(s) != own.Chosen {
			return false
		}
		if held, isHeld := choices[len(choices)-1].At[d.Name]; isHeld && d.value(s) != held {
			return false
		}
	}
	return true
}

// decide goes through the questions of the sweep. A choice moves Chosen, so that the later sentences hold with it.
func (r judging) decide() {
	r.Chosen = r.withFeasibleTimeout(r.Base)
	r.verdicts = []Verdict{}

	left := r.Dimensions
	if r.advises() && r.steps == nil { // the study has no axis of policies
		left = r.axes()
	}
	for len(left) > 0 {
		axes := r.questionOf(left)
		r.verdicts = append(r.verdicts, r.judge(axes)...)
		if axes[0].IsPolicy() && r.grid.BuysForListedPolicies() {
			r.Chosen = r.underTodaysPolicy(r.Chosen)
		}
		left = lists.Filter(left, func(d *Dimension) bool { return !slices.Contains(axes, d) })
	}

	position := func(v Verdict) int { return slices.Index(r.Dimensions, r.dimensionOf(v)) }
	slices.SortFunc(r.verdicts, func(a, b Verdict) int { return position(a) - position(b) })
	r.onQuotas = r.quotaSentences()
	if r.sizeNeedsChanges() {
		r.giveValuesTheChanges()
	}

	// A what-if gets no verdict, only an effect. That comes last, since it names the settings that differ from the chosen ones.
	effects, compared := r.findEffects()
	if effects == nil {
		effects, compared = r.findCut()
	}
	r.Effects, r.cited = effects, append(r.cited, compared...)
	if effects != nil {
		r.Effect = effects[0]
	}
}

// giveValuesTheChanges lets the values of the sizes and the demands hold with the changes, as the chosen size does.
func (r judging) giveValuesTheChanges() {
	for i := range r.verdicts {
		v := &r.verdicts[i]
		d := r.dimensionOf(*v)
		if d.Role != SizeRole && d.Role != DemandRole {
			continue
		}
		through := r.named
		if d.Role == DemandRole { // its values are at today's size
			through = r.changed(r.Chosen)
		}
		line := r.line(through, d)
		changed := r.newVerdict(d, line)
		for k, s := range line {
			if d.Role == DemandRole && !s.Agrees(through, d) {
				need, _ := r.needOf(upToLargestSupported(r.sizesOf(s)), func(s *Setup) bool { return !s.meetsTargets() })
				changed.Values[k].Needs = &need
			}
		}
		v.WithoutChanges, v.Values, v.At = v.Values, changed.Values, changed.At
	}
}

// questionOf returns the first of some axes, with those that ask the same question. All sizes are one purchase, and all
// settings that can be recommended are one choice.
func (r judging) questionOf(left []*Dimension) []*Dimension {
	first := left[0]
	if first.Role == SizeRole {
		return r.sizeAxes()
	}

	settings := lists.Filter(left, r.isCombinable)
	if len(settings) > 1 && settings[0] == first && r.canRankCombinations(settings) {
		return settings
	}
	return left[:1]
}

func (s *Setup) ignoresTimeout() bool {
	setup := s.Runs[0].Setup
	return setup != nil && slices.Contains(setup.Ignores, "waitForPodsReady")
}

// judge returns a verdict for each axis of one question.
func (r judging) judge(axes []*Dimension) []Verdict {
	d := axes[0]
	line := r.line(r.Chosen, axes...)
	if !d.IsPolicy() || r.steps == nil {
		r.cited = append(r.cited, line...)
	}

	v := r.newVerdict(d, r.line(r.Chosen, d))
	through := r.Chosen
	switch {
	case d.IsPolicy() && r.steps != nil:
		v.Sentence = r.recommendationWords().String()
	case d.isTimeout() && slices.ContainsFunc(line, (*Setup).ignoresTimeout):
		v.isOpen = true
		v.state(answer.NewStatement(nil, "the timeout changes nothing, since it is a setting of Kueue that this scheduler lacks",
			"to try it, give --policy kueue"))
	case d.isTimeout() && !r.knowsStartUp():
		v.isOpen = true
		v.state(answer.NewStatement(nil, "gangplan can recommend no timeout, because the right one depends on how long your pods take to start",
			"state their start-up time, as in --set timing.start.median=30s --set timing.start.p99=3m"))
	case !slices.ContainsFunc(line, func(s *Setup) bool { return !s.wasStopped() }):
		v.isOpen = true
		v.state(r.stoppedWords())
	case len(line) == 1:
		v.Sentence = fmt.Sprintf("The study excludes the cells that would compare %s with another value.", describeInSentence(line[0], axes))
	case !r.hasDelays():
		v.Sentence = rank(line, axes...).Sentences[0]
	case r.refuses(d):
		v.state(r.refusalWords())
	case d.Role == SizeRole:
		r.decideSize(&v)
		through = cmp.Or(r.namedAsIs, through)
		if r.steps != nil && r.sizeNeedsChanges() {
			through = r.named
		}
	case d.Role == DemandRole:
		r.decideDemand(&v, d, line)
	case slices.Contains(r.grid.inert, d.Index):
		v.isOpen = true
		v.Sentence = inertSentence(d.Title)
	case d.Role == NetworkRole:
		r.decideNetwork(&v, d, line)
	case len(axes) > 1:
		through = r.decideCombination(&v, axes, line)
	default:
		r.decideChoice(&v, d, line)
	}

	if len(axes) == 1 {
		return []Verdict{v}
	}
	return lists.Map(axes, func(own *Dimension) Verdict { return r.shareOf(v, own, through) })
}

// shareOf returns the part of a verdict on several axes that concerns one of them. Its values are those beside the setup that
// the verdict names.
func (r judging) shareOf(whole Verdict, d *Dimension, named *Setup) Verdict {
	line := r.line(named, d)
	v := r.newVerdict(d, line)
	v.Sentence, v.words, v.quoted, v.isOpen = whole.Sentence, whole.words, whole.quoted, whole.isOpen
	if whole.Chosen != "" {
		v.Chosen = d.value(named)
	}
	if d.Role == SizeRole && r.sizeNeedsChanges() {
		v.Chosen = d.value(r.named)
	}
	if d.Role == ChoiceRole {
		r.rankValues(&v, line, d)
	}
	return v
}

// state gives a verdict its sentence, and keeps the parts of that for the headline.
func (v *Verdict) state(s answer.Statement) { v.Sentence, v.words = s.String(), s }

func (r judging) newVerdict(d *Dimension, line []*Setup) Verdict {
	v := Verdict{Axis: d.Name, Role: d.Role, At: map[string]string{}}
	for _, other := range r.Except(d) {
		v.At[other.Name] = other.value(line[0])
	}

	wait := r.realWait()
	for _, s := range line {
		result := ValueResult{
			Value:            d.value(s),
			WorkDelaySeconds: tableprint.Finite(WorkDelay.Mean(s)),
			JobDelaySeconds:  tableprint.Finite(jobDelay.Mean(s)),
			BusyShare:        tableprint.Finite(busy.Mean(s)),
			MonthlyCost:      tableprint.Finite(monthlyCost.Mean(s)),
		}
		if wait != nil && wait.Values(s) != nil {
			result.RealP95WaitSeconds = new(s.Estimate.Times[wait.Estimated].Range)
		}
		if len(r.targets) > 0 && s.Estimate != nil {
			result.MeetsTarget = new(s.meetsTargets())
		}
		v.Values = append(v.Values, result)
	}
	return v
}

// lineThatDiffers returns the line of the best policy that uses a setting, if the chosen one does not. Otherwise it is nil.
func (r judging) lineThatDiffers(d *Dimension, own []*Setup) []*Setup {
	differs := func(line []*Setup) bool {
		return len(line) > 1 && differ(line)
	}
	if r.Policy() == nil || d.IsPolicy() || differs(own) {
		return nil
	}
	for _, s := range slices.SortedFunc(slices.Values(r.line(r.Chosen, r.Policy())), byOutcome) {
		if line := r.line(s, d); differs(line) {
			return line
		}
	}
	return nil
}

// under begins a clause on a setup's policy or step. It is "" if the sweep has only one.
func (r judging) under(s *Setup) string {
	switch policy := r.Policy(); {
	case policy == nil, r.advises() && r.steps == nil:
		return ""
	case s.StepChanges != nil:
		return "with " + policy.Label(s) + ", "
	default:
		return "under " + policy.Label(s) + ", "
	}
}

// unranked is the sentence on values that cannot be compared.
func unranked(f *ranking.Finding, d *Dimension, line []*Setup) string {
	if !ranking.HasDifferentJobs(f) || ranking.HasUnknownSpeeds(f) {
		return f.Sentences[0]
	}
	sentence := fmt.Sprintf("The jobs or their ideal speed change with %s, so no value wins. %s", d.Title, text.Sentence(delaysClause(d, line, line[0])))
	return cmp.Or(ranking.WhyOneLogDiffers(candidatesOf(line)), sentence)
}

func (sp *Space) dimensionOf(v Verdict) *Dimension {
	return sp.dimension(func(d *Dimension) bool { return d.Name == v.Axis })
}

// knowsStartUp reports whether the scenario states one start-up time for all cells. An axis that varies the time does not
// count, since the timeout for a quick start lets no job run after a slow one.
func (sp *Space) knowsStartUp() bool {
	start := sp.scenario.Timing.Start
	isStated := start != nil && (start.Median != nil || start.P99 != nil)
	return isStated && sp.dimension((*Dimension).isStartUp) == nil
}

// hasDelays reports whether the delays of Base were measured, and the outcome of all its jobs is known.
func (sp *Space) hasDelays() bool { return sp.Base.isRankable() }

// rank names the candidates by their values on some dimensions.
func rank(line []*Setup, on ...*Dimension) *ranking.Finding {
	return rankNamed(line, on, func(s *Setup) string { return Describe(s, on) })
}

func rankNamed(line []*Setup, on []*Dimension, name func(*Setup) string) *ranking.Finding {
	named := lists.Map(line, func(s *Setup) ranking.Candidate {
		c := *rowOn(s, on)
		c.Name = name(s)
		return c
	})
	if len(named) > mostRanked {
		return ranking.Unrankable(named, tooManyToRank)
	}
	return ranking.RankWithoutSteps(named)
}

// mostValues bounds those of an axis in its sentence.
const mostValues = 4

// sample returns about n evenly spaced items in their order, and among them those that must stay.
func sample[T comparable](items []T, n int, kept ...T) []T {
	kept = slices.Concat(kept, evenlySpaced(items, n))
	return lists.Filter(items, func(item T) bool { return slices.Contains(kept, item) })
}

// delaysClause gives the delay at both ends of a line, and that of base.
func delaysClause(d *Dimension, line []*Setup, base *Setup) string {
	return "the work delay is " + text.List(lists.Map(sample(line, 2, base), func(s *Setup) string {
		if s.Fault != "" {
			return "unknown with " + d.Phrase(s) + " (" + s.FaultClause() + ")"
		}
		return WorkDelay.Text(s) + " with " + d.Phrase(s)
	}))
}

// evenlySpaced returns at most n items, with the first and the last.
func evenlySpaced[T any](items []T, n int) (some []T) {
	if len(items) <= n {
		return items
	}
	for i := range n {
		some = append(some, items[i*(len(items)-1)/(n-1)])
	}
	return some
}
