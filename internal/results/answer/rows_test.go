package answer

import (
	"encoding/csv"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func cellsByName(t *testing.T, rows ...Row) (all []map[string]string) {
	t.Helper()
	a := &Answer{Brief: &Brief{Sentences: Decision.Of("Pack."), Rows: rows}}
	records, err := csv.NewReader(strings.NewReader(written(t, a, RowsFormat))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	for _, record := range records[1:] {
		cells := map[string]string{}
		for i, name := range records[0] {
			cells[name] = record[i]
		}
		all = append(all, cells)
	}
	return all
}

func TestARowHasItsFiguresInCSV(t *testing.T) {
	row := Row{
		Name: "=cmd()", Nodes: 12, Values: map[string]string{"nodes": "3x4x8", "demand": "1.5"},
		Changes: []string{"packing", "borrowing"}, Advised: true, Replays: 5,
		Means:        metrics.Values{{Name: metrics.MeanWorkDelayKey, Number: 2718.5}, {Name: metrics.MeanSlowdownKey, Null: true}},
		ExpectedWait: &Range{Low: 60, High: 120},
		AddedCost:    new(-14400.0),
	}
	got := cellsByName(t, row)[0]
	for name, want := range map[string]string{
		"name": "'=cmd()", "nodes": "12", "axis.nodes": "3x4x8", "demand": "1.5", "changes": "packing,borrowing", "advised": "true",
		"mean_work_delay_seconds": "2718.5", "mean_allreduce_slowdown": "", "mean_requeues": "",
		"expected_wait_low_seconds": "60", "expected_wait_high_seconds": "120", "added_cost_of_30_days": "-14400",
	} {
		if cell, exists := got[name]; !exists || cell != want {
			t.Errorf("%s = %q, want %q", name, cell, want)
		}
	}
}

func TestACostIsAddedToTodaysOnlyWithBothPrices(t *testing.T) {
	rows := []Row{{Cost: new(100.0)}, {Cost: new(100 - 1e-9)}, {Cost: new(250.0)}, {}}
	SetAgainst(rows, rows[0])

	var got []string
	for _, cells := range cellsByName(t, rows...) {
		got = append(got, cells["added_cost_of_30_days"])
	}
	if want := []string{"0", "0", "150", ""}; !slices.Equal(got, want) {
		t.Errorf("added costs = %q, want %q", got, want)
	}
}
