package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func withUsers(name string, all, heavy, light float64) Candidate {
	c := measuredAs(name, all, nil)
	c.Runs[0].Users = []metrics.Group{
		{Kind: metrics.ByUser, Name: "heavy", Metrics: measures{job: heavy}.values()},
		{Kind: metrics.ByUser, Name: "light", Metrics: measures{job: light}.values()},
	}
	return c
}

func TestAUserWhoLosesUnderTheWinnerIsACaveat(t *testing.T) {
	open, capped := withUsers("open", 3600, 3600, 3600), withUsers("capped", 36000, 72000, 0)
	f := Rank([]Candidate{open, capped})
	if len(f.Losses) != 1 || f.Losses[0].Kind != metrics.ByUser || f.Losses[0].Name != "light" || f.Losses[0].Against != "capped" {
		t.Errorf("losses = %+v, want that of the user light against capped", f.Losses)
	}
	if f.Outcome != Winner || !f.lossNotes().OfWeight(notice.MayReverse).Has(notice.GroupsLose) {
		t.Errorf("outcome = %v with the notes %v, want a winner with a caveat", f.Outcome, f.lossNotes())
	}
	if WhoLoses(&open, &capped) == nil {
		t.Error("WhoLoses names nobody, want the user light")
	}

	if losses := Losses(&open, &capped); len(losses) > 0 {
		t.Errorf("a recommendation would weigh %+v, want no users", losses)
	}
}

func TestUsersWhoAllGainNeedNoCaveat(t *testing.T) {
	f := Rank([]Candidate{withUsers("open", 3600, 3600, 3600), withUsers("capped", 36000, 72000, 7200)})
	if len(f.Losses) > 0 || f.lossNotes().Has(notice.GroupsLose) {
		t.Errorf("losses = %+v, want none", f.Losses)
	}
}
