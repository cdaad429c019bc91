package ranking

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/tier"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestARowWithoutPreemptionCannotWin(t *testing.T) {
	obeying, ignoring := replayedRow("gang", 100, 101, 102), replayedRow("backfill", 10, 11, 12)
	ignoring.Runs[0].Setup = &metrics.Setup{Ignores: []string{notice.SitePreemption}}

	notes := rankRows(obeying, ignoring).ineligibleNotes()
	if len(notes) != 1 || !slices.Equal(notes[0].Policies, []string{"backfill"}) || notes[0].Remedy == "" {
		t.Errorf("notes = %+v, want backfill as ineligible, with a remedy", notes)
	}
}

func TestTheFlagOfPreemptionIsNoRemedyForIgnoredQuotas(t *testing.T) {
	obeying, ignoring := replayedRow("gang", 100, 101, 102), replayedRow("coscheduling", 10, 11, 12)
	ignoring.Runs[0].Setup = &metrics.Setup{Ignores: []string{notice.SitePreemption, "queue quotas"}}

	if notes := rankRows(obeying, ignoring).ineligibleNotes(); len(notes) != 1 || notes[0].Remedy != "" {
		t.Errorf("notes = %+v, want one without a remedy", notes)
	}
}

func TestATableHasPreemptionsOnlyIfSomeRowHasAny(t *testing.T) {
	for preemptions, want := range map[float64]answer.ColumnID{2: answer.PreemptionsColumn, 0: answer.RequeuesColumn} {
		c := replayedRow("yunikorn", 100)
		setMetric(c.Runs[0], metrics.Preemptions, preemptions)

		columns := BriefMeasures([]Row{namedRow(c)})
		if got, _ := Preemptions.Of(c); columns[len(columns)-1].ID != want || got != preemptions {
			t.Errorf("%g preemptions: the row has %g, and the last column is %q, want %q", preemptions, got, columns[len(columns)-1].ID, want)
		}
	}
}

func TestATradeHasTheGainOfAllWorkBesideTheLossOfTheHighestTier(t *testing.T) {
	side := func(preemption string, delayMinutes, waitSeconds float64) *Candidate {
		c := replayedRow("gang", delayMinutes)
		c.Runs[0].Setup = &metrics.Setup{Preemption: preemption}
		c.Runs[0].TierFigures = &metrics.TierFigures{Waits: []metrics.TierWait{{Tier: tier.Tier{Priority: 1}, P95: &waitSeconds}}}
		return c
	}

	for after, want := range map[*Candidate]bool{side("off", 10, 7200): true, side("off", 100, 7200): false, side("off", 10, 600): false} {
		if trade := NewEffect("a change", side("on", 100, 600), after).TierTrade(); strings.Contains(trade, "work delay") != want {
			t.Errorf("trade = %q, want the work delay in it: %t", trade, want)
		}
	}

	e := NewEffect("a change", side("on", 100, 600), side("off", 10, 7200))
	e.Settings = []string{"no checkpoints"}
	if trade := e.TierTrade(); !strings.Contains(trade, e.Settings[0]) {
		t.Errorf("trade = %q, want the settings of both sides", trade)
	}
}

func TestAnEffectFollowsTheHighestTier(t *testing.T) {
	side := func(preemption string, seconds float64) *Candidate {
		c := replayedRow("gang", 100)
		c.Runs[0].Setup = &metrics.Setup{Preemption: preemption}
		c.Runs[0].Teams = []metrics.Team{{Name: "a", JobDelay: new(60.0)}, {Name: "b", JobDelay: new(60.0)}}
		c.Runs[0].TierFigures = &metrics.TierFigures{Waits: []metrics.TierWait{{Tier: tier.Tier{Priority: 1}, P95: &seconds}}}
		return c
	}

	for _, c := range []struct {
		name                 string
		after                *Candidate
		isTrade, sparesTeams bool
	}{
		{"no preemption", side("off", 600), true, false},
		{"a longer wait", side("on", 7200), false, false},
		{"the same wait", side("on", 600), false, true},
	} {
		e := NewEffect("a change", side("on", 600), c.after)
		if (e.TierTrade() != "") != c.isTrade || (e.onTeams() != nil) != c.sparesTeams {
			t.Errorf("%s: trade = %v and teams = %q, want %v and %v", c.name, e.changesPreemption(), answer.Texts(e.onTeams()), c.isTrade, c.sparesTeams)
		}
	}
}

func TestAnEffectGivesABriefTheTiersOfBothSides(t *testing.T) {
	before, after := replayedRow("gang", 100), replayedRow("gang", 10)
	before.Runs[0].TierFigures = &metrics.TierFigures{Waits: make([]metrics.TierWait, 2), Preemptions: 3}
	after.Runs[0].TierFigures = &metrics.TierFigures{Waits: make([]metrics.TierWait, 2), Preemptions: 1}

	var b answer.Brief
	NewEffect("a change", before, after).AddTo(&b)
	if today := b.Tiers.Today; today == nil || today.Preemptions != 3 || b.Tiers.Figures.Preemptions != 1 {
		t.Errorf("tiers = %+v beside %+v, want 1 preemption beside 3", b.Tiers.Figures, today)
	}
}
