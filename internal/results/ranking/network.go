package ranking

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

const crossZoneGangs notice.Code = "cross-zone-gangs"

// The codes of the clauses and statements that a brief may leave out.
const (
	onWholeNodePods   notice.Code = "on-whole-node-pods"
	onOperator        notice.Code = "on-operator"
	onPoolFlavors     notice.Code = "on-pool-flavors"
	onGrowingQuotas   notice.Code = "on-growing-quotas"
	onFasterScheduler notice.Code = "on-faster-scheduler"
)

// AssumedOfLog names the guesses about a log's hardware, and those about its traffic and jobs on which a comparison of several
// policies rests. The steps have their own clauses.
func AssumedOfLog(rows []*Candidate) (clauses []answer.Sentence) {
	for _, row := range rows {
		clauses = append(clauses, guessedHardware(row.setup().Guesses)...)
	}
	policies := lists.Distinct(lists.Map(rows, (*Candidate).Label))
	if len(policies) < 2 {
		return lists.Distinct(clauses)
	}

	ratios := lists.Distinct(lists.Map(rows, func(c *Candidate) float64 { return c.setup().Oversubscription }))
	if len(ratios) == 1 && ratios[0] > 0 && slices.ContainsFunc(rows, (*Candidate).paysForCrossing) {
		isHashed := !slices.ContainsFunc(rows, func(c *Candidate) bool { return c.setup().Flows == 0 })
		clauses = append(clauses, uplinksClause(ratios[0], isHashed), answer.Sentence{Text: modelsBySize, Short: "training models by job size"})
	}
	for _, row := range rows {
		clauses = append(clauses, guessedJobs(row.setup().Guesses)...)
	}
	return lists.Distinct(clauses)
}

func uplinksClause(oversubscription float64, isHashed bool) answer.Sentence {
	ratio := ratioText(oversubscription)
	if isHashed {
		return answer.Sentence{Text: "the racks have " + ratio + " Ethernet uplinks with hashed routes", Short: ratio + " Ethernet uplinks"}
	}
	return answer.Sentence{Text: "the racks have " + ratio + " uplinks", Short: ratio + " uplinks"}
}

// paysForCrossing reports whether leaving a rack can slow a job. Hashed routes and a measured cap do that even at 1:1.
func (c *Candidate) paysForCrossing() bool {
	slowdown, isKnown := Slowdown.Of(c)
	isSlowed := isKnown && slowdown > 1 && !slices.ContainsFunc(Slowdown.exclusions, c.setup().Excludes)
	return c.setup().Oversubscription > 1 || c.setup().Flows > 0 || isSlowed
}

const (
	modelsBySize  = "each job trains a model that suits its size"
	wholeNodePods = "pods fill whole nodes"
)

// ExplainGuesses has an entry of a legend for each of some clauses that only a reader of the manual would understand.
func ExplainGuesses(clauses []string) (legend []string) {
	if slices.Contains(clauses, modelsBySize) {
		legend = append(legend, "Model: it sets how much a job communicates, and so how much the job slows down if it spans racks.")
	}
	if slices.Contains(clauses, wholeNodePods) {
		legend = append(legend, "Whole nodes: a job has as few pods as the nodes allow. Jobs that are smaller than a node still share nodes.")
	}
	return legend
}

// guessedJobs has a clause for a guessed shape of pods, and one for guessed earlier jobs. It accepts nil.
func guessedJobs(guesses *metrics.Guesses) (clauses []answer.Sentence) {
	if guesses == nil {
		return nil
	}
	if guesses.WholeNodePods {
		clauses = append(clauses, answer.Sentence{Text: wholeNodePods, Code: onWholeNodePods})
	}
	if guesses.WarmStart {
		clauses = append(clauses, answer.Sentence{Text: "guessed earlier jobs give a warm start"})
	}
	return clauses
}

// guessedHardware has a clause for each guess about the GPUs and their links that the nodes do not bear out. It accepts nil.
func guessedHardware(guesses *metrics.Guesses) (clauses []answer.Sentence) {
	if guesses == nil {
		return nil
	}
	if guesses.NVLinkHosts > 0 {
		clauses = append(clauses, answer.Sentence{Text: fmt.Sprintf("NVLink joins %d nodes", guesses.NVLinkHosts)})
	}
	if foreign := guesses.ForeignFabric; foreign != nil {
		const bitsPerByte = 8
		clause := fmt.Sprintf("the %s nodes have the NVLink and the %g Gb/s NICs of %s",
			text.OneLine(foreign.GPU), foreign.NICGBps*bitsPerByte, foreign.Profile)
		clauses = append(clauses, answer.Sentence{Text: clause, Hint: " (name your network with --set fabric=NAME)"})
	}
	if guesses.ComputeOn != "" {
		clauses = append(clauses, answer.Sentence{Text: "the GPUs are " + strings.ToUpper(guesses.ComputeOn) + "s, as in the fabric"})
	}
	if unknown := guesses.UnknownGPUs; unknown != nil {
		clause := fmt.Sprintf("jobs compute as on the %s, since the speed of the %s is not known",
			text.List(lists.Map(unknown.ComputedOn, strings.ToUpper)), text.OneLine(Few(unknown.Names)))
		clauses = append(clauses, answer.Sentence{Text: clause})
	}
	return clauses
}

// guessedFacts has a clause for each guess about a log's jobs and hardware that can decide the steps. It
// takes the setup of a step.
func guessedFacts(setup *metrics.Setup) (clauses []answer.Sentence) {
	guesses := cmp.Or(setup.Guesses, &metrics.Guesses{})

	clauses = slices.Concat(guessedHardware(guesses), guessedJobs(guesses))
	networkCanSlow := setup.Step.Oversubscription > 0 || guesses.NVLinkHosts > 0
	if setup.GuessedModels && guesses.LanguageModels && networkCanSlow {
		clauses = append(clauses, answer.Sentence{Text: "jobs train language models"})
	}
	return clauses
}

// zoneNotes says how many gangs ran across AWS zones, where the simulated network does not reach.
func zoneNotes(all []*Candidate) notice.List {
	if !slices.ContainsFunc(all, func(c *Candidate) bool { return c.crossZoneGangs() > 0 }) {
		return nil
	}

	groups := lists.GroupBy(all, (*Candidate).crossZoneGangs)
	counts := lists.Map(groups, func(same []*Candidate) string {
		return fmt.Sprint(same[0].crossZoneGangs(), " under ", Few(names(same)))
	})
	most := slices.Max(lists.Map(all, (*Candidate).crossZoneGangs))
	const mostListed = 5 // as many as the steps have rows
	howMany := strings.Join(counts, "; ")
	switch {
	case len(all) == 1:
		howMany = text.Count(most, "gang")
	case len(groups) == 1:
		howMany = fmt.Sprint(most, " in every case")
	case len(groups) > mostListed:
		howMany = fmt.Sprint("up to ", most)
	}
	return notice.List{notice.Warning(crossZoneGangs, "Gangs span AWS zones, which EFA cannot cross, so their slowdown is understated: %s.", howMany)}
}

// crossZoneGangs returns the most of any run.
func (c *Candidate) crossZoneGangs() (most int) {
	for _, r := range c.Runs {
		most = max(most, r.CrossZoneGangs)
	}
	return most
}
