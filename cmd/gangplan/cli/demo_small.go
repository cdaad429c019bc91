package cli

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

const sevenOfEight = "seven-of-eight"

// smallDemos gives the PodSets whose bound pods each small demo counts.
var smallDemos = map[string][]string{
	sevenOfEight: {"plain", "affinity", "spread"},
	"mpi":        {"workers", "launcher"},
	"spark":      {"driver", "executor"},
}

// demoSnapshot is when they are counted. No pod of these scenarios has left its node by then.
const demoSnapshot = 2 * time.Minute

// printSmallDemo prints the comment that opens the scenario's text, and a line for each policy.
func printSmallDemo(ctx context.Context, w io.Writer, s *scenario.Scenario, text []byte) error {
	outcomes, err := runBeforeTimeline(ctx, s)
	if err != nil {
		return err
	}
	table := smallTable(s, outcomes)
	p := &tableprint.Printer{W: w}
	p.Printf("%s\n\n", demoTitle(text))
	p.Cells(table.Header, table.Rows, table.Words)
	if job := jobIndex(s.Config, timelineJob); job >= 0 {
		return printTimeline(ctx, p, s, job)
	}
	return p.Err
}

// storyOfSeven tells on a page what that demo prints.
func storyOfSeven(ctx context.Context, s *scenario.Scenario) (*answer.Answer, error) {
	outcomes, err := runBeforeTimeline(ctx, s)
	if err != nil {
		return nil, err
	}
	perPod, gang := &outcomes[0], &outcomes[1]
	busy, retry := s.Config.Job(0), s.Config.Job(jobIndex(s.Config, timelineJob))

	b := &answer.Brief{Table: answer.TableOf(smallTable(s, outcomes))}
	b.Sentences = slices.Concat(
		answer.Decision.Of(fmt.Sprintf("Under kube-scheduler, %s pods of each large job start, and cannot work.", boundPods(perPod, "plain"))),
		answer.Figures.Of(
			fmt.Sprintf("The last pod waits for a host that another job keeps busy for %s.", file.Duration(busy.Duration)),
			fmt.Sprintf("Meanwhile, the three jobs hold %.0f GPU-hours idle.", heldGPUHours(perPod.Result)),
			fmt.Sprintf("Kueue starts no pod until all fit, so they hold %.0f, and those GPUs stay free for other work.", heldGPUHours(gang.Result))))
	b.Legend = answer.Plain(fmt.Sprintf("The table ends before %s. The job %s then loses a node while its pods start, which the charts include.", file.Duration(retry.Submit), retry.ID))
	for _, row := range b.Table.Rows {
		row.Labels[0] = ranking.SchedulerOf(row.Labels[0])
	}
	slices.Reverse(b.Table.Rows) // as the charts rank them
	return &answer.Answer{Brief: b}, nil
}

// runBeforeTimeline covers the time before the timelineJob.
func runBeforeTimeline(ctx context.Context, s *scenario.Scenario) ([]study.Outcome, error) {
	before := *s.Config
	if job := jobIndex(s.Config, timelineJob); job >= 0 {
		before.Until = s.Config.Job(job).Submit - 1
	}
	return study.Run(ctx, &before, study.Choices(s), study.Options{Record: true})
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
	var last int64
	for i := range r.NumJobs() {
		row := r.Row(i)
		last = max(last, row.Finish)
		if row.State != sim.Finished && row.State != sim.Future {
			return "unfinished"
		}
	}
	return "all finish by " + tableprint.Duration(time.Duration(last).Seconds())
}
