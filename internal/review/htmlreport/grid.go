package htmlreport

import (
	"math"
	"path"
	"path/filepath"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

const (
	// mostGridValues bounds setups x metrics, beyond the metrics that the study shows.
	mostGridValues = 60_000

	strongestShade = 8  // grid.css has a colour for each from 0 on
	noShade        = -1 // for a word
)

// gridData is that of grid.js.
type gridData struct {
	*sweep.PageGrid
	Shades   [][]int  `json:"shades"`   // of each cell in each figure
	Commands []string `json:"commands"` // of each cell; "" if none repeats it
	Remark   string   `json:"remark"`   // on the figures that can be chosen

	MarksAdvice bool `json:"marksAdvice"` // false if the headline asks for something else first
}

// packGrid returns the packed gridData of a sweep, whose folder the reader knows by some name.
func packGrid(s *sweep.Sweep, r *sweep.Review, a *answer.Answer, folder string) (string, error) {
	data := gridData{MarksAdvice: a.Screen(answer.Page).Table.Grid().Recommended != nil}
	names, err := study.ChooseMetrics(s.Shown)
	if err != nil {
		return "", err
	}
	if len(r.Setups)*len(metrics.All()) <= mostGridValues {
		names = append(names, study.MetricNames()...)
	} else {
		data.Remark = "The sweep is large, so only the usual figures and the metrics of its study can be selected."
	}

	data.PageGrid = r.PageGrid(lists.Map(lists.Distinct(names), func(name string) *metrics.Metric {
		metric, _ := metrics.Lookup(name) // ChooseMetrics has checked it
		return metric
	}))
	data.Shades = lists.Map(data.Figures, shadesOf)
	data.Commands = lists.Map(data.Cells, func(c sweep.PageCell) string { return commandsOf(c, folder) })
	return pack(data)
}

// commandsOf repeats a cell from the folder of the first call, or from the sweep's own folder if the page must not name that.
func commandsOf(c sweep.PageCell, folder string) (lines string) {
	if folder == UnnamedFolder && c.IDs != nil {
		lines, folder = "# in the folder of the sweep\n", ""
	}
	for _, id := range c.IDs {
		lines += shell(append([]string{"run", "-f", path.Join(filepath.ToSlash(folder), "cells", id)}, c.Flags...)...)
	}
	return lines
}

// shadesOf has a logarithmic scale, so that one hopeless cell does not make all others look alike. It takes all shades only for
// figures that differ twofold, so that noise does not look like an effect.
func shadesOf(f sweep.PageFigure) []int {
	isNumber := func(v float64) bool { return !math.IsNaN(v) && !math.IsInf(v, 0) }
	shades := slices.Repeat([]int{noShade}, len(f.Values))
	numbers := lists.Filter(f.Values, isNumber)
	if numbers == nil {
		return shadesOfWords(f.Texts)
	}

	least, most := slices.Min(numbers), slices.Max(numbers)
	offset := max(most/100, math.SmallestNonzeroFloat32) // gives zero a place on the scale
	scaled := func(v float64) float64 { return math.Log(max(v, 0) + offset) }
	width := max(scaled(most)-scaled(least), math.Ln2)

	byText := map[string]int{} // cells that read the same must look the same
	for i, v := range f.Values {
		if !isNumber(v) {
			continue
		}
		if _, isKnown := byText[f.Texts[i]]; !isKnown {
			byText[f.Texts[i]] = int(math.Round(strongestShade * (scaled(v) - scaled(least)) / width))
		}
		shades[i] = byText[f.Texts[i]]
	}
	return shades
}

// shadesOfWords gives each of a few words, such as yes and no, its own shade. Any more words all get none.
func shadesOfWords(texts []string) []int {
	const most, step = 3, 3
	words := slices.Sorted(slices.Values(lists.Distinct(texts)))
	return lists.Map(texts, func(word string) int {
		if len(words) < 2 || len(words) > most {
			return noShade
		}
		return step * (len(words) - 1 - slices.Index(words, word))
	})
}
