package htmlreport

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// This file makes the timeline of a comparison the picture of its table.

// compareTimelines gives the panels of several policies the names and the figures of some rows, and says what to look for.
func (p *Page) compareTimelines(rows []*ranking.Candidate) {
	if !p.hasSeveralPanels() {
		return
	}
	t := p.timeline
	t.follow(rows)
	p.Timeline.Headline = t.whatToLookFor()
	switch {
	case len(rows[0].Runs) > 1:
		p.Timeline.say(fmt.Sprintf("The panels and their figures are for seed %d. The slides have the means of all seeds.", t.panels[0].run.Seed))
	case slices.ContainsFunc(t.panels, func(own *panel) bool { return !own.run.RanOnce() }):
		p.Timeline.say("The panels and their figures are for the first replay. The slides have the means of all replays.")
	}
}

func (p *Page) hasSeveralPanels() bool { return p.Timeline != nil && len(p.timeline.panels) > 1 }

// follow gives the panels the names and the order of some rows. A policy without a row comes last. Of the rows that are no
// policy, such as the packed ones, only the advised one has a panel, because each takes a further simulation.
func (t *timeline) follow(rows []*ranking.Candidate) {
	positions := map[*panel]int{}
	for _, own := range t.panels {
		at := rowOf(own.run, rows)
		if at < 0 {
			positions[own] = len(rows)
			own.detail = "not in the table"
			continue
		}

		positions[own] = at
		own.name = ranking.MarkedInChart(rows[at].Name, rows[at], rows)
		own.detail = strings.Join(figuresOfPanel(own.run, rows), tableprint.Separator)
	}
	slices.SortStableFunc(t.panels, func(a, b *panel) int { return positions[a] - positions[b] })
}

// rowOf returns the position of the row that has a run, or else of a step that made the same decisions, or -1.
func rowOf(run *metrics.Run, rows []*ranking.Candidate) int {
	isEqual := func(other *metrics.Run) bool { return other.Digest == run.Digest && other.Seed == run.Seed }
	isOwn := func(other *metrics.Run) bool {
		return isEqual(other) && other.Policy == run.Policy && other.Setup.StepName() == run.Setup.StepName()
	}
	for _, matches := range []func(*metrics.Run) bool{isOwn, isEqual} {
		at := slices.IndexFunc(rows, func(row *ranking.Candidate) bool { return slices.ContainsFunc(row.Runs, matches) })
		if at >= 0 {
			return at
		}
	}
	return -1
}

// figuresOfPanel returns the figures that a timeline explains, for the one replay that it draws. rows are those of the table.
func figuresOfPanel(run *metrics.Run, rows []*ranking.Candidate) (figures []string) {
	drawn := metrics.FirstFigures(run)
	if held, isKnown := drawn.Get(metrics.HeldHours); isKnown {
		figures = append(figures, ranking.Held.Format(held)+" GPU-hours held")
	}
	if slowdown, isKnown := drawn.Get(metrics.MeanSlowdown); isKnown && ranking.SlowdownMatters(rows) {
		figures = append(figures, ranking.Slowdown.Title+" "+ranking.Slowdown.Format(slowdown))
	}
	return figures
}

// whatToLookFor names only what the drawn runs have.
func (t *timeline) whatToLookFor() string {
	var sights []string
	if most := t.mostHeld(); most != nil {
		sights = append(sights, "red, where incomplete gangs hold idle GPUs (most under "+ranking.SchedulerOf(most.run.Policy)+")")
	}
	if ranking.SlowdownMatters(lists.Map(t.panels, (*panel).candidate)) {
		sights = append(sights, "whether jobs form blocks or are scattered over the racks")
	}
	if sights == nil {
		return "Look for when the same jobs start under each policy, and for the GPUs that stay free."
	}
	return text.Sentence("look for " + strings.Join(sights, ", and for "))
}

// mostHeld returns the panel with the most held GPU-hours, or nil if none has enough to be seen.
func (t *timeline) mostHeld() (most *panel) {
	const visibleShare = 0.001 // of a panel
	var gpus float64
	for _, host := range t.hosts.rows {
		gpus += float64(host.Milli) / 1000
	}

	highest := visibleShare * gpus * seconds(t.to-t.from) / 3600
	for _, own := range t.panels {
		hours, _ := metrics.FirstFigures(own.run).Get(metrics.HeldHours)
		deadlocked, _ := own.run.Metrics.Get("gpus.held") // they stay red after the run's end
		hours += deadlocked * seconds(t.to-own.end) / 3600
		if hours > highest {
			most, highest = own, hours
		}
	}
	return most
}

func (p *panel) candidate() *ranking.Candidate {
	return &ranking.Candidate{Runs: []*metrics.Run{p.run}}
}
