package answer

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/dev/reporttest"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func loadOf(name string, busyPercent, waitMinutes float64) metrics.ModelLoad {
	return metrics.ModelLoad{Name: name, BusyGPUHours: busyPercent, CapacityGPUHours: 100, HasJobs: true, P95: new(60 * waitMinutes)}
}

func severalWaiting(minutes float64) metrics.ModelLoad {
	return metrics.ModelLoad{Name: needs.Several, HasJobs: true, P95: new(60 * minutes)}
}

func TestTheModelWithTheLongestWaitIsFirst(t *testing.T) {
	a, b := loadOf("a", 90, 1), loadOf("b", 10, 5)
	recorded := &metrics.LogCheck{LogHistory: metrics.LogHistory{P95ByModel: map[string]float64{"a": 900, "b": 60}}}
	for name, c := range map[string]struct {
		models Models
		want   []string
	}{
		"simulated":          {Models{Loads: metrics.ModelLoads{a, b, severalWaiting(3)}}, []string{"b", "a"}},
		"recorded":           {Models{Loads: metrics.ModelLoads{a, b}, IsLogged: true}, []string{"a", "b"}},
		"several wait most":  {Models{Loads: metrics.ModelLoads{a, b, severalWaiting(9)}}, []string{needs.Several, "b", "a"}},
		"beyond four models": {Models{Loads: metrics.ModelLoads{a, b, loadOf("c", 0, 4), loadOf("d", 0, 3), loadOf("e", 0, 2)}}, []string{"b", "c", "d", "e"}},
	} {
		named, _, _ := c.models.shown(recorded)
		if got := lists.Map(named, func(l metrics.ModelLoad) string { return l.Name }); !slices.Equal(got, c.want) {
			t.Errorf("%s: models = %v, want %v", name, got, c.want)
		}
	}
}

func TestTheWordsOnTheModels(t *testing.T) {
	idle := metrics.ModelLoad{Name: "idle", CapacityGPUHours: 100}
	retired := metrics.ModelLoad{Name: "retired", HasJobs: true}
	var lines []string
	for _, loads := range []metrics.ModelLoads{
		{loadOf("a", 61, 1260), loadOf("b\nc", 29, 2), idle},
		{loadOf("a", 61, 9), retired},
		{idle, severalWaiting(5)},
		{loadOf("a", 1, 9), loadOf("b", 2, 8), loadOf("c", 3, 7), loadOf("d", 4, 6), loadOf("e", 10, 5), loadOf("f", 30, 4)},
	} {
		lines = append(lines, inSentences(ModelsOfBase(loads, false).clauses(nil)...))
	}
	reporttest.Golden(t, "models.golden", strings.Join(lines, "\n")+"\n")
}

func TestRecordedSharesReplaceThoseOfTheReplay(t *testing.T) {
	today := Models{Loads: metrics.ModelLoads{loadOf("a", 20, 0), loadOf("b", 30, 0)}, IsLogged: true}
	check := &metrics.LogCheck{LogHistory: metrics.LogHistory{P95ByModel: map[string]float64{}, BusyByModel: map[string]float64{"a": 0.75, "b": 0.25}}}
	if named, _, _ := today.shown(check); named[0].Name != "a" || named[0].Busy() != 0.75 {
		t.Errorf("shown = %+v, want a first, at 0.75", named)
	}
	if !today.Loads.Misplace("a", check) || today.Loads.Misplace("b", check) {
		t.Error("want only a to be misplaced")
	}
}
