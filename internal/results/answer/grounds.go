package answer

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A Ground is one thing on which an answer rests.
type Ground struct {
	Subject, Value string
	Source         Source
}

// A Source says where a Ground comes from.
type Source string

// The sources.
const (
	FromLog       Source = "the log"
	FromUser      Source = "stated"
	FromInference Source = "inferred"
	FromGuess     Source = "assumed"
	FromMeasuring Source = "measured"
)

// Grounds returns the grounds of an answer that has a Brief. The table of its tiers and its caveats are not among them.
func (a *Answer) Grounds() (grounds []Ground) {
	a = a.ForSlides()
	b, findings := a.Brief, notice.List(a.Findings)
	add := func(subject string, source Source, values ...string) {
		for _, value := range values {
			if value != "" {
				grounds = append(grounds, Ground{subject, text.Sentence(value), source})
			}
		}
	}

	// 1. The user has asked the question.
	source := FromUser
	if b.Target.Label == DefaultTarget {
		source = FromGuess
	}
	add("Target", source, b.Target.Bounds)
	add("What-if", FromUser, text.List(a.WhatIfChanges()))
	if e := b.Effect; e != nil {
		add("What-if", FromUser, e.Change)
	}
	if months := b.Scope.Purchases; len(months) > 0 {
		last := months[len(months)-1]
		add("Growth", FromUser, fmt.Sprintf("demand reaches %s times today's by the end of %s", text.Number(last.Demand, 2), monthOf(last)))
	}
	add("Stuck now", FromLog, a.Screen(Page).Stuck...)

	add("Cluster", FromLog, findings.Only(notice.ChangedSite).Strings()...)

	// 2. gangplan has guessed what the input lacks.
	if n := a.Review().Networks; n != nil && n.GuessesTraffic {
		add("Network", FromGuess, "the log does not show the jobs' network traffic, so that is a guess")
	}
	if n := a.Review().Networks; n != nil && n.GuessesRoutes {
		add("Network", FromGuess, "the network is Ethernet")
	}
	for _, setting := range inferredSettings(a.Findings) {
		add(setting.subject, FromInference, setting.in(Page))
	}
	add("Quotas", FromGuess, wordsIn(Page, assumedQuotas(a.Findings))...)
	add("Cluster", FromGuess, a.premises()...)
	add("Simulation", FromGuess, wordsIn(Page, slices.Concat(b.Assumed, clausesOf(findings.Only(inAssumed...))))...)

	// 3. The runs have measured the rest.
	if a.hasMatch() {
		check := *b.Check
		check.Scheduler = metrics.PolicyTitle(check.Scheduler)
		clauses := MatchClauses(&check, "in the simulation")
		add("Check against the log", FromMeasuring, inSentences(append([]string{"the match is " + clauses[0], clauses[1]}, logClauses(&check, "in the simulation")...)...))
	}
	add("GPU models", FromMeasuring, inSentences(b.Models.clauses(b.Check)...))
	add("Cost", FromMeasuring, b.Cost)
	add("Gate", FromMeasuring, b.Gate)
	if b.Ruling.Chance != nil || b.Table.Has(ChanceColumn) {
		add("Chances", FromMeasuring, "a chance says how often such a size met its target in the next month, in public logs of other clusters")
	}
	return grounds
}
