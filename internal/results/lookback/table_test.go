package lookback

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
)

func TestATableAddsUpItsTeamsAndLeavesOutTheIdleOnes(t *testing.T) {
	shown := forTable([]Row{
		{Period: "1", Team: "a", Jobs: new(2), GPUHours: 10, Cost: new(20.0)},
		{Period: "1", Team: "idle", Jobs: new(0), Cost: new(0.0)},
		{Period: "1", Team: "runs on", Jobs: new(0), GPUHours: 5, Cost: new(10.0)},
		{Period: "1", Team: "wastes its quota", Jobs: new(0), QuotaGPUs: new(8.0), Cost: new(0.0)},
		{Period: "1", Team: Unused, GPUHours: 100, Cost: new(200.0)},
		{Period: "2", Team: "a", Jobs: new(1), GPUHours: 1},
		{Period: "2", Team: "idle", Jobs: new(0)},
	})

	want := []string{"a", "runs on", "wastes its quota", allTeams, Unused, "a"}
	if got := lists.Map(shown, func(r Row) string { return r.Team }); !slices.Equal(got, want) {
		t.Fatalf("teams = %q, want %q", got, want)
	}
	if total := shown[3]; *total.Jobs != 2 || total.GPUHours != 15 || *total.Cost != 30 {
		t.Errorf("the total has %d jobs, %g GPU-hours and a cost of %g, want 2, 15 and 30", *total.Jobs, total.GPUHours, *total.Cost)
	}
}
