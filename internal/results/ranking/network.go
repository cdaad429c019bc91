package ranking

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

const crossZoneGangs notice.Code = "cross-zone-gangs"

// The codes of the clauses and statements that a brief may leave out.
const (
	onWholeNodePods   notice.Code = "on-whole-node-pods"
	onLackOfNetwork   notice.Code = "on-lack-of-network"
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

	clauses = append(clauses, lackOfNetwork(rows)...)
	ratios := lists.Distinct(lists.Map(rows, func(c *Candidate) float64 { return c.setup().Oversubscription }))
	if len(ratios) == 1 && ratios[0] > 0 && slices.ContainsFunc(rows, (*Candidate).paysForCrossing) {
		isHashed := !slices.ContainsFunc(rows, func(c *Candidate) bool { return c.setup().Flows == 0 })
		isGuessed := rows[0].setup().GuessedFlows
		clauses = append(clauses, uplinksClause(ratios[0], isHashed, isGuessed), trafficClause(isGuessed))
	}
	for _, row := range rows {
		clauses = append(clauses, guessedJobs(row.setup().Guesses)...)
	}
	return lists.Distinct(clauses)
}

// lackOfNetwork has a clause if the network cannot set some policies apart. A brief then has no column of slowdowns.
func lackOfNetwork(rows []*Candidate) []answer.Sentence {
	exclusion, isRuledOut := Slowdown.exclusionAmong(rows)
	if !isRuledOut || !comparesPolicies(rows) {
		return nil
	}
	return answer.Coded(onLackOfNetwork, "the figures leave out the network. "+exclusionSentences[exclusion].clause)
}

// uplinksClause says what the ratio of the racks' uplinks means. If the network is a guess, its hint says how to state the real one.
func uplinksClause(oversubscription float64, isHashed, isGuessed bool) answer.Sentence {
	format := "a rack's uplinks carry %s of its nodes' bandwidth (%s)"
	if isHashed {
		format = "the network is Ethernet, and a rack's uplinks carry %s of its nodes' bandwidth (%s)"
	}
	clause := answer.Sentence{Text: fmt.Sprintf(format, shareOfBandwidth(oversubscription), ratioText(oversubscription))}
	if isGuessed {
		clause.Code = answer.StatesNetwork
		clause.Hint = ". To state InfiniBand with its ratio, give --set uplinks=4:1. To state Ethernet, give --set uplinks=4:1 --set fabric.flows=16"
	}
	return clause
}

// shareOfBandwidth returns the part of a rack's traffic that uplinks with a ratio can carry, as in "1/4".
func shareOfBandwidth(oversubscription float64) string {
	if oversubscription <= 1 {
		return "all"
	}
	return "1/" + tableprint.Decimal(oversubscription)
}

// paysForCrossing reports whether leaving a rack can slow a job. Hashed routes and a measured cap do that even at 1:1.
func (c *Candidate) paysForCrossing() bool {
	slowdown, isKnown := Slowdown.Of(c)
	isSlowed := isKnown && slowdown > 1 && !slices.ContainsFunc(Slowdown.exclusions, c.setup().Excludes)
	return c.setup().Oversubscription > 1 || c.setup().Flows > 0 || isSlowed
}

// trafficClause names the guessed traffic. If the network itself is a guess, its own clause already puts the slowdowns in doubt.
func trafficClause(networkIsGuessed bool) answer.Sentence {
	return answer.Sentence{Text: "gangplan guessed each job's network traffic from its size", IsBackground: networkIsGuessed}
}

// guessedJobs has a clause for a guessed shape of pods, and one for guessed earlier jobs. It accepts nil.
func guessedJobs(guesses *metrics.Guesses) (clauses []answer.Sentence) {
	if guesses == nil {
		return nil
	}
	if guesses.WholeNodePods {
		clauses = append(clauses, answer.Sentence{Text: "each job runs in as few pods as the nodes allow", Code: onWholeNodePods, IsBackground: true})
	}
	if guesses.WarmStart {
		clauses = append(clauses, answer.Sentence{Text: "the cluster was already busy when the log began"})
	}
	return clauses
}

// guessedHardware has a clause for each guess about the GPUs and their links that the nodes do not bear out. It accepts nil.
func guessedHardware(guesses *metrics.Guesses) (clauses []answer.Sentence) {
	if guesses == nil {
		return nil
	}
	if guesses.NVLinkHosts > 0 {
		clauses = append(clauses, answer.Sentence{Text: fmt.Sprintf("NVLink joins the nodes in groups of %d", guesses.NVLinkHosts)})
	}
	if foreign := guesses.ForeignFabric; foreign != nil {
		const bitsPerByte = 8
		clause := fmt.Sprintf("the %s nodes have the NVLink and the %g Gb/s NICs of the network profile %s",
			text.OneLine(foreign.GPU), foreign.NICGBps*bitsPerByte, foreign.Profile)
		clauses = append(clauses, answer.Sentence{Text: clause, Hint: ". Name your network with --set fabric=NAME"})
	}
	if guesses.ComputeOn != "" {
		clauses = append(clauses, answer.Sentence{Text: "the GPUs are " + strings.ToUpper(guesses.ComputeOn) + "s, as in the network profile"})
	}
	if unknown := guesses.UnknownGPUs; unknown != nil {
		clause := fmt.Sprintf("jobs compute as fast as on the %s, since gangplan does not know the speed of the %s GPUs",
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
		clauses = append(clauses, trafficClause(setup.GuessedFlows))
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
	return notice.List{notice.Warning(crossZoneGangs, "Some jobs span AWS zones, which EFA cannot cross, so their real slowdown is higher than shown: %s.", howMany)}
}

// crossZoneGangs returns the most of any run.
func (c *Candidate) crossZoneGangs() (most int) {
	for _, r := range c.Runs {
		most = max(most, r.CrossZoneGangs)
	}
	return most
}
