package cli

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
)

// smallDemos gives the PodSets whose bound pods each small demo counts.
var smallDemos = map[string][]string{
	"mpi":   {"workers", "launcher"},
	"spark": {"driver", "executor"},
}

// demoSnapshot is when they are counted. No pod of these scenarios has left its node by then.
const demoSnapshot = 2 * time.Minute

// printSmallDemo prints the comment that opens the scenario's text, and a line for each policy.
func printSmallDemo(ctx context.Context, w io.Writer, s *scenario.Scenario, text []byte) error {
	outcomes, err := study.Run(ctx, s.Config, study.Choices(s), study.Options{Record: true})
	if err != nil {
		return err
	}
	table := smallTable(s, outcomes)
	p := &tableprint.Printer{W: w}
	p.Printf("%s\n\n", demoTitle(text))
	p.Cells(table.Header, table.Rows, table.Words)
	return p.Err
}

func smallTable(s *scenario.Scenario, outcomes []study.Outcome) tableprint.Grid {
	header := append([]string{"pods bound at " + tableprint.Duration(demoSnapshot.Seconds())}, smallDemos[s.Name]...)
	holds := heldGPUHours(outcomes[0].Result) > 0
	if holds {
		header = append(header, "GPU-hours held idle")
	}
	var rows [][]string
	for i := range outcomes {
		o := &outcomes[i]
		row := []string{o.Label}
		for _, set := range smallDemos[s.Name] {
			row = append(row, boundPods(o, set))
		}
		if holds {
			row = append(row, fmt.Sprintf("%.0f", heldGPUHours(o.Result)))
		}
		rows = append(rows, append(row, ending(o.Result)))
	}
	return tableprint.Grid{Header: append(header, "outcome"), Rows: rows, Words: 1}
}

func boundPods(o *study.Outcome, name string) string {
	var bound, all int32
	for j, job := range o.Result.Config.Expanded().Jobs {
		var end int32
		for _, set := range job.PodSets {
			if end += set.Count; set.Name != name {
				continue
			}
			all += set.Count
			for _, t := range o.Transitions {
				if t.Kind == sim.Bind && t.Time <= int64(demoSnapshot) && int(t.Job) == j && t.Rank < end && t.Rank >= end-set.Count {
					bound++
				}
			}
		}
	}
	return fmt.Sprintf("%d of %d", bound, all)
}

func heldGPUHours(r *sim.Result) float64 {
	held, _ := metrics.Measure(r, nil).Get("gpu_hours.held")
	return held
}

func ending(r *sim.Result) string {
	if len(r.Findings) > 0 {
		return r.Findings[0].Kind.String()
	}
	for i := range r.NumJobs() {
		if r.Row(i).State != sim.Finished {
			return "unfinished"
		}
	}
	return "all finish by " + lastFinish(r)
}

func lastFinish(r *sim.Result) string {
	var last int64
	for i := range r.NumJobs() {
		last = max(last, r.Row(i).Finish)
	}
	return file.Duration(last).String()
}
