package answer

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/reporttest"
)

func TestEachOutcomeOfASizeHasItsWords(t *testing.T) {
	const hour = 3600
	wait := func(before, after Value) []SizeFigure {
		return []SizeFigure{{Title: "p95 wait", Before: before, After: after}}
	}
	today, unknown, expected := Time(18*hour), Value{}, TimeRange(2.4*hour, 5.6*hour)
	falls, busy := wait(today, expected), Busy{Share: "35%"}
	delays := []SizeFigure{
		{Title: "work delay", Before: Time(4.7 * hour), After: Time(2760)},
		{Title: "job delay", Before: Time(hour / 2), After: Time(hour / 2)},
	}

	variants := []struct {
		name    string
		outcome SizeOutcome
	}{
		{"the next smaller size may miss", SizeOutcome{Standing: SmallerMayMiss, Size: "16 nodes", Smaller: "14", Basis: Estimated, Figures: falls, Busy: busy}},
		{"the next smaller size misses", SizeOutcome{Standing: SmallerMisses, Size: "2 nodes", Smaller: "1", Basis: Estimated, Figures: falls}},
		{"one node", SizeOutcome{Standing: Meets, Size: "1 node", IsSingular: true, Basis: Estimated, Figures: wait(unknown, Time(0))}},
		{"today's size in the log", SizeOutcome{Standing: Meets, Size: "your 12 nodes", IsToday: true, Basis: Recorded, Figures: wait(unknown, Time(2*hour)), Busy: busy}},
		{"today's size in a run", SizeOutcome{Standing: Meets, Size: "your 12 nodes", IsToday: true, Figures: wait(unknown, Time(2*hour)), Busy: busy}},
		{"smaller than today's", SizeOutcome{Standing: Smallest, Size: "8 nodes", Basis: Estimated, Figures: wait(Time(60), expected)}},
		{"a search with gaps, and seeds", SizeOutcome{Standing: SmallestTested, Size: "21 nodes", Target: "the target in 9 of 10 seeds", Basis: Estimated, Figures: wait(unknown, expected)}},
		{"another field than the size", SizeOutcome{Standing: Smallest, Extreme: "largest tested demand", Size: "twice the demand", Basis: Estimated, Figures: wait(unknown, expected)}},
		{"several kinds of node, with prices", SizeOutcome{Standing: Cheapest, Size: "14 h100 nodes and your 8 a100 nodes", Basis: Estimated, Figures: falls, Busy: Busy{"61%", "h100"}, MonthlyCost: "322,560 USD"}},
		{"a first stage", SizeOutcome{Standing: FirstStage, Size: "2 more nodes", Where: "on 14 nodes", Basis: Estimated, Figures: wait(today, TimeRange(5*hour, 10*hour))}},
		{"no sure size", SizeOutcome{Standing: NoneIsSure, Target: "all targets", Where: "on 18 nodes", Basis: Estimated, Figures: falls}},
		{"no size", SizeOutcome{Standing: AllMiss, Where: "on 18 nodes", Basis: Estimated, Figures: wait(today, today)}},
		{"all sizes are overloaded", SizeOutcome{Standing: AllOverloaded, Where: "on 18 nodes", Basis: Estimated, Figures: wait(Time(600*hour), Time(200*hour)), Busy: Busy{Share: "100%"}}},
		{"the end of an overload", SizeOutcome{Where: "on 18 nodes", Basis: Estimated, Figures: wait(unknown, expected), EndsOverload: true}},
		{"room for large jobs", SizeOutcome{Where: "on 18 nodes", Basis: Estimated, Figures: wait(unknown, expected), FitsLargeJobs: true}},
		{"a job that never starts", SizeOutcome{Standing: AllMiss, Where: "on 18 nodes", Basis: Estimated, Figures: wait(today, Wait(nil))}},
		{"work that never finishes", SizeOutcome{Standing: AllMiss, Where: "on 18 nodes", Fault: "most of the work never finishes"}},
		{"after another decision, with a cost", SizeOutcome{Basis: Estimated, Figures: falls, MonthlyCost: "322,560 USD"}},
		{"simulated delays", SizeOutcome{Where: "with 3 more nodes", Figures: delays, Busy: busy}},
		{"against a range", SizeOutcome{Where: "on 16 nodes", Basis: Estimated, Figures: wait(TimeRange(9*hour, 12*hour), expected)}},
		{"against another size than today's", SizeOutcome{Where: "on 16 nodes", Figures: []SizeFigure{{Title: "work delay", Before: today, After: Time(2 * hour), BeforeOn: "8 nodes"}}}},
	}

	var all strings.Builder
	for _, v := range variants {
		sentences := v.outcome.Sentences(Decision)
		fmt.Fprintf(&all, "== %s\n", v.name)
		for _, s := range sentences {
			fmt.Fprintf(&all, "%-9s %s\n", s.Role, s.Text)
		}
		all.WriteString("\n")
	}
	reporttest.Golden(t, "sizes.golden", all.String())
}
