package plots

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/ranking"
)

func TestTheTitleOfTwoDemandsIsAboutTheRowOfTheHeadline(t *testing.T) {
	panel := func(run int, model string, waitingGPUs, freeShare float64) drawnDemand {
		e := excess{share: 0.5, freeShare: freeShare, peak: 100, capacity: 64, waiting: waitingGPUs}
		return drawnDemand{e, run, []string{"today", "with borrowing"}[run], model}
	}

	for name, c := range map[string]struct {
		panels []drawnDemand
		want   []string
	}{
		"all models count":  {[]drawnDemand{panel(0, "a", 30, 0), panel(1, "a", 10, 0), panel(0, "b", 20, 0), panel(1, "b", 5, 0)}, []string{"15 GPUs", "down from 50"}},
		"a small mean":      {[]drawnDemand{panel(0, "", 12, 0), panel(1, "", 0.4, 0)}, []string{"0.4 GPUs", "from 12 today"}},
		"no clear change":   {[]drawnDemand{panel(0, "a", 30, 0.2), panel(1, "a", 29, 0.1)}, []string{"10% of the a GPUs"}},
		"hardly a free GPU": {[]drawnDemand{panel(0, "", 30, 0.2), panel(1, "", 29, 0.0001)}, []string{"no GPU is free"}},
	} {
		title := demandChange(c.panels)[0].Text
		for _, want := range append(c.want, "With borrowing, ") {
			if !strings.Contains(title, want) {
				t.Errorf("%s: title = %q, want %q in it", name, title, want)
			}
		}
	}
}

func TestTheDemandNamesTheQuotasThatTheHeadlineBlames(t *testing.T) {
	for lever, want := range map[ranking.Lever]int{ranking.QuotaLever: 2, ranking.NodesLever: 1, ranking.NoLever: 1} {
		c := &Chart{}
		c.state("Title.")

		c.blameQuotas(nil, ranking.UnchangedCause{Lever: lever, Share: 0.88})
		if len(c.finding) != want {
			t.Errorf("lever %d: finding = %v, want %d sentences", lever, c.finding, want)
		}
		if strings.HasPrefix(c.Finding(), "88") {
			t.Errorf("sentence = %q, want no share at its start, where it would follow a number", c.Finding())
		}
	}
}
