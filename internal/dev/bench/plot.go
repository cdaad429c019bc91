package main

import (
	"bytes"
	"os"

	"github.com/gangplan/gangplan/internal/review/figure"
)

// plot draws time and memory against each axis.
func plot(file string, rows []row) error {
	chart := figure.Chart{Title: "CPU time and peak memory of whole runs", Columns: 2,
		Caption: "Jobs: scale-*, on 12,500 nodes. Nodes: zones-*, with 100,000 jobs. Queues: queues-*, with 100 jobs and 8 nodes for each."}
	for _, axis := range []string{"jobs", "nodes", "queues"} {
		var seconds, memory []figure.Point
		for _, r := range rows {
			if r.axis == axis && !r.now.timedOut {
				seconds = append(seconds, figure.Point{X: float64(r.size), Y: r.now.seconds})
				memory = append(memory, figure.Point{X: float64(r.size), Y: r.now.mebibytes})
			}
		}
		chart.Panels = append(chart.Panels, panel(axis, "CPU seconds", seconds), panel(axis, "peak MiB", memory))
	}
	var svg bytes.Buffer
	if err := chart.Write(&svg, "svg"); err != nil {
		return err
	}
	return os.WriteFile(file, svg.Bytes(), 0o666)
}

func panel(x, y string, points []figure.Point) figure.Panel {
	if len(points) == 0 {
		return figure.Panel{Empty: "not measured"}
	}
	return figure.Panel{X: figure.Axis{Label: x, Scale: figure.Log}, Y: figure.Axis{Label: y, Scale: figure.Log},
		Lines: []figure.Line{{Points: points, Marks: points}}}
}
