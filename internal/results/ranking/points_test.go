package ranking

import "testing"

func TestOfLevelRowsTheOneWithTheCheapestChangesIsAdvised(t *testing.T) {
	for name, c := range map[string]struct {
		today           string
		topologyMinutes float64 // Kueue has 200, and 100 with packing
		want            string
	}{
		"an unknown scheduler":    {"", 98, "gang with packing"},
		"a site with Kueue":       {"gang", 98, "gang with packing"},
		"a site with topology":    {TopologyPolicy, 102, TopologyPolicy},
		"topology clearly better": {"gang", 50, TopologyPolicy},
	} {
		rows := []*Candidate{packedAt(replayedRow("gang", 200, 200), 100, 100), replayedRow(TopologyPolicy, c.topologyMinutes, c.topologyMinutes)}
		for _, row := range rows {
			row.Runs[0].Setup.IsToday = row.Name == c.today
		}
		if got := Choice(rankRows(rows...)).Name; got != c.want {
			t.Errorf("%s: advised = %s, want %s", name, got, c.want)
		}
	}
}

func TestTopologyHasItsPriceUnderAnotherLabel(t *testing.T) {
	renamed := replayedRow("racks", 98, 98)
	renamed.Runs[0].Setup.RenamesTopology = true
	if got := Choice(rankRows(renamed, replayedRow("gang", 100, 100), replayedRow("per-pod", 200, 200))).Label(); got != "gang" {
		t.Errorf("advised = %s, want gang", got)
	}
}

func TestASweepChoosesNoTopologyThatIsOnlyLevel(t *testing.T) {
	rows := []*Candidate{replayedRow(TopologyPolicy, 98, 98), replayedRow("gang", 100, 100), replayedRow("per-pod", 200, 200)}
	if got, isAdvised := NewContest([]Point{{Rows: rows}}, NoRow).Choice(); got != 1 || !isAdvised {
		t.Errorf("choice = row %d, advised: %t; want row 1, advised", got, isAdvised)
	}
}
