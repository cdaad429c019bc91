package size

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
)

func TestTheNeededPointIsThatOfThePurchase(t *testing.T) {
	f := PolicyResult{Answer: []string{"9"}, Today: &Today{Nodes: 12}, Purchase: &Purchase{Headroom: 0.2, Today: 12, Difference: 8}}
	for _, nodes := range []string{"9", "12", "16", "20"} {
		f.Curve = append(f.Curve, Point{Values: []string{nodes}})
	}
	if got := f.Needed().Nodes(); got != 16 {
		t.Errorf("needed nodes = %d, want 16", got)
	}

	f.Purchase = nil
	if got := f.Needed(); got != nil {
		t.Errorf("without a purchase, %d nodes are needed, want none", got.Nodes())
	}
}

// sizeTwoTeams has a node for one of two jobs that arrive together each day.
func sizeTwoTeams(t *testing.T) (*Answer, *PolicyResult) {
	t.Helper()
	return sizeLog(t, 1, daily(1, "2,8,a")+daily(1, "3,8,b"), "record: {waits: {p95: 2h}}", "p95<=1h")
}

func TestTheTeamsOfASizeHaveTheMeansOfItsReplays(t *testing.T) {
	_, f := sizeTwoTeams(t)
	want := f.Today.point.Shown().Replays
	if got := f.TeamsToday.Replays; got != want || got < 2 {
		t.Fatalf("the teams have %d replays, want the %d of today's point", got, want)
	}
	for _, team := range f.TeamsToday.Teams {
		if team.MeanP95 == nil {
			t.Errorf("team %s has no mean wait", team.Name)
		}
	}
}

func TestAStoredPurchaseKeepsItsRulingAndItsRows(t *testing.T) {
	a, _ := sizeTwoTeams(t)
	dir := t.TempDir()
	if err := a.Save(dir, ""); err != nil {
		t.Fatal(err)
	}
	stored, err := Read(filepath.Join(dir, File))
	if err != nil {
		t.Fatal(err)
	}

	result := stored.Answer().Result()
	if result.Ruling.Kind != answer.Buy {
		t.Errorf("kind = %q, want %q", result.Ruling.Kind, answer.Buy)
	}
	base := lists.Filter(result.Rows, func(row answer.Row) bool { return row.IsBase })
	if got := lists.Map(base, func(row answer.Row) int { return row.Nodes }); !slices.Equal(got, []int{1}) {
		t.Errorf("today's rows have %v nodes, want one row with 1", got)
	}
}
