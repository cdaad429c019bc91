package sweep

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

func quotaAxis(queue string, values ...string) Axis {
	a := axisOn("queues["+queue+"].quota.gpu", values...)
	a.Name = "queues[" + queue + "].quota.gpu"
	return a
}

// setupsWith returns those whose values, joined by spaces, are among some.
func setupsWith(r *Review, values ...string) []*Setup {
	return lists.Filter(r.Setups, func(s *Setup) bool { return slices.Contains(values, strings.Join(s.Cells[0].Values, " ")) })
}

func TestACellIsNamedByItsDifferencesFromToday(t *testing.T) {
	axes := []Axis{axisOn("nodes", "12", "14"), axisOn("scale.demand", "1", "1.5"), quotaAxis("llm", "48", "80"), quotaAxis("vision", "32", "48"),
		axisOn("packing", "false", "true")}
	s := madeUpSweep(axes, oneHour)
	s.Today = &Today{At: make([]int, len(axes))}

	r := reviewOf(s)
	for values, want := range map[string]string{
		"14 1.5 48 32 false": "14 nodes, 1.5× demand",
		"12 1 80 48 false":   "quotas llm=80, vision=48",
		"12 1 80 32 false":   "a quota of 80 GPUs for llm",
		"12 1 48 32 true":    "packing",
	} {
		if got := setupsWith(r, values)[0].Name; got != want {
			t.Errorf("%s is called %q, want %q", values, got, want)
		}
	}

	whole, _ := r.WholeTable()
	table := whole.Grid()
	if got := table.Rows[0][slices.Index(table.Header, "packing")]; got != "off" {
		t.Errorf("the whole table has %q for the switch, want off, as the grid has", got)
	}

	s.Today = nil
	if got, want := setupsWith(reviewOf(s), "12 1 48 32 true")[0].Name, "packing, quotas llm=48, vision=32, 12 nodes, 1× demand"; got != want {
		t.Errorf("without a today, the name is %q, want %q", got, want)
	}
}

func TestASetOfCellsIsNamedByWhatTheyShare(t *testing.T) {
	axes := []Axis{axisOn("policy", "per-pod", "gang"), axisOn("nodes", "8", "12", "16", "20"), axisOn("scale.demand", "1", "2")}
	for want, values := range map[string][]string{
		"on 8 nodes":                {"per-pod 8 1", "per-pod 8 2", "gang 8 1", "gang 8 2"},
		"under per-pod on 12 nodes": {"per-pod 12 1", "per-pod 12 2"},
		"under gang on 8 to 16 nodes with 2× demand":                                        {"gang 8 2", "gang 12 2", "gang 16 2"},
		"under gang on 8 nodes with 1× demand, and under per-pod on 8 nodes with 2× demand": {"gang 8 1", "per-pod 8 2"},
		"in the 3 cells marked !":                                                           {"gang 8 2", "gang 12 2", "gang 20 2"},
	} {
		r := reviewOf(madeUpSweep(axes, oneHour))
		setups := setupsWith(r, values...)
		r.flagCells(noteOn(r, candidatesOf(setups)))
		if got := r.Where(candidatesOf(setups), nil); got != want {
			t.Errorf("%v are named %q, want %q", values, got, want)
		}
		if isFlagged := strings.Contains(r.marks().of(setups[0]), flagMark); isFlagged != strings.Contains(want, flagMark) {
			t.Errorf("%v have the mark: %v", values, isFlagged)
		}
	}
}

func TestOnlyNeighboursOnAnOrderedAxisAreARange(t *testing.T) {
	r := reviewOf(madeUpSweep([]Axis{axisOn("checkpoint", "none", "4h", "30m", "1h")}, oneHour))
	for want, values := range map[string][]string{"checkpoints every 30m to 4h": {"30m", "1h", "4h"}, "checkpoints every 1h to 4h": {"1h", "4h"}} {
		if got := r.rangeOf(r.Dimensions[0], setupsWith(r, values...)); got != want {
			t.Errorf("%v are %q, want %q", values, got, want)
		}
	}
	for _, values := range [][]string{{"30m", "4h"}, {"none", "30m"}, {"1h"}} {
		if got := r.rangeOf(r.Dimensions[0], setupsWith(r, values...)); got != "" {
			t.Errorf("%v are the range %q", values, got)
		}
	}
}

func TestASwitchIsAdvisedWithAVerbOfItsOwn(t *testing.T) {
	s := madeUpSweep([]Axis{axisOn("packing", "false", "true"), quotaAxis("llm", "48", "80")}, oneHour)
	s.Today = &Today{At: []int{0, 0}}
	r := reviewOf(s)
	for values, want := range map[string]string{
		"true 48":  "pack pods",
		"true 80":  "pack pods and use a quota of 80 GPUs for llm",
		"false 80": "use a quota of 80 GPUs for llm",
	} {
		if got := (judging{r}).actionOf(setupsWith(r, values)[0], r.Dimensions); got != want {
			t.Errorf("%s: action = %q, want %q", values, got, want)
		}
	}
}

func TestTheBestQuotasThatFitNameTheOtherSettingsOfTheirFigure(t *testing.T) {
	s := madeUpSweep([]Axis{quotaAxis("llm", "48", "80"), axisOn("packing", "false", "true")}, func(v map[string]string) float64 {
		return map[string]float64{"48 false": 9, "80 false": 7, "48 true": 3, "80 true": 1}[v["queues[llm].quota.gpu"]+" "+v["packing"]]
	})
	s.Today = &Today{At: []int{0, 0}}
	for _, c := range s.AllCells() {
		c.ExcessQuota = float64(32 * c.At[0])
	}

	if got := reviewOf(s).onQuotas; len(got) != 2 || !strings.Contains(got[1], "With packing") {
		t.Errorf("the sentences %q give today's quotas the delay that packing gives", got)
	}
}

func TestRacksByHostsAreCounted(t *testing.T) {
	axes := []Axis{axisOn("racks", "3", "4"), axisOn("cluster.synthetic.hosts", "4", "5")}
	for i := range axes {
		axes[i].Role = SizeRole
	}
	r := reviewOf(withGPUsOfKinds(madeUpSweep(axes, oneHour)))
	if got, want := setupsWith(r, "4 5")[0].Name, "5 hosts per rack, 4 racks"; got != want {
		t.Errorf("the cell is called %q, want %q", got, want)
	}
}

// noteOn words a note on some cells, and one that names no cell.
func noteOn(r *Review, cells []*ranking.Candidate) func() notice.List {
	return func() notice.List {
		return notice.List{notice.Doubt(notice.EngineVerdict, "%s", r.Where(cells, nil)), notice.Doubt(notice.Chance, "chance")}
	}
}

func TestACaveatCountsNoMarksThatTheGridMayLack(t *testing.T) {
	r := reviewOf(madeUpSweep([]Axis{axisOn("a", countTo(4)...), axisOn("b", countTo(4)...), axisOn("c", countTo(4)...)}, oneHour))
	diagonal := candidatesOf(setupsWith(r, "1 1 1", "2 2 2", "3 3 3"))
	r.flagCells(noteOn(r, diagonal))
	if len(r.flaggedBy) != 1 || !r.flaggedBy.Has(notice.EngineVerdict) {
		t.Errorf("the marks belong to %v, want the note on the cells", r.flaggedBy)
	}
	if got, want := r.Where(diagonal, nil), "in 3 of the 64 cells (marked !)"; got != want {
		t.Errorf("the cells are named %q, want %q", got, want)
	}
}

func TestWordingANoteMarksNoCell(t *testing.T) {
	r := reviewOf(madeUpSweep([]Axis{axisOn("a", countTo(4)...), axisOn("b", countTo(4)...)}, oneHour))
	diagonal := setupsWith(r, "1 1", "2 2", "3 3")
	if got, want := r.Where(candidatesOf(diagonal), nil), "in 3 of the 16 cells"; got != want {
		t.Errorf("the cells are named %q, want %q", got, want)
	}
	if r.flagged != nil {
		t.Errorf("%d cells have a mark, want none", len(r.flagged))
	}
}
