package sweep

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Window names the measurement window of some cells; "" if they were stored without one.
func Window(cells []*Cell) string {
	return metrics.Period(lists.Map(cells, func(c *Cell) metrics.Values { return c.Metrics })...)
}

// inWindow returns the metric that measures the same as a whole-run metric, but in the window.
func inWindow(name string) (string, bool) {
	if name == "gpu_hours.unused" {
		name = "unused_gpu_hours"
	}
	_, ok := metrics.Lookup("window." + name)
	return "window." + name, ok
}

// extensionNote names the period of a whole-run metric, which depends on the other cells. It
// returns "" for other metrics, and where that period is the window of every cell.
func (s *Sweep) extensionNote(name string) string {
	windowed, ok := inWindow(name)
	latest, differs := 0.0, false
	for i := range s.Cells {
		c := &s.Cells[i]
		whole, _ := c.Metrics.Get("gpu_hours.capacity")
		window, _ := c.Metrics.Get("window.gpu_hours.capacity")
		from, _ := c.Metrics.Get("window.from_seconds")
		latest, differs = max(latest, c.EndSeconds), differs || whole != window || from != 0
	}
	if !ok || !differs {
		return ""
	}
	period := "0s to " + tableprint.Duration(latest) + ", the end of the slowest run"
	if s.Axis("until") >= 0 {
		period = "0s to until"
	}
	return name + " covers " + period + "; " + windowed + " does not depend on other runs"
}

// leadWithWindow puts the windowed form of every extended metric first, and notes the periods.
func (s *Sweep) leadWithWindow(shown []string) (metrics []string, notes notice.List) {
	_, stored := s.Cells[0].Metrics.Get("window.seconds")
	if !stored && slices.ContainsFunc(shown, func(name string) bool { return strings.HasPrefix(name, "window.") }) {
		notes.Add(notice.Warning("no-window", "the sweep was stored without window.* metrics: run it again to get them"))
	}
	for _, name := range shown {
		note := s.extensionNote(name)
		if note == "" {
			continue
		}
		notes.Add(notice.Assumption("period", "%s", note))
		if windowed, _ := inWindow(name); stored && !slices.Contains(shown, windowed) {
			metrics = append(metrics, windowed)
		}
	}
	return append(metrics, shown...), notes
}
