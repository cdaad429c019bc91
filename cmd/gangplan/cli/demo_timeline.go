package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
)

// timelineJob is that whose life the demo seven-of-eight tells after its table.
const timelineJob = "retry"

// jobIndex returns -1 if no job has the ID.
func jobIndex(cfg *sim.Config, id string) int {
	for j := range cfg.NumJobs() {
		if cfg.Job(j).ID == id {
			return j
		}
	}
	return -1
}

type timelineLine struct {
	at   int64
	text string
}

// printTimeline prints what happens to one job and to the nodes under each policy.
func printTimeline(ctx context.Context, p *tableprint.Printer, s *scenario.Scenario, job int) error {
	outcomes, err := study.Run(ctx, s.Config, study.Choices(s), study.Options{Record: true})
	if err != nil {
		return err
	}
	spec := s.Config.Job(job)
	p.Printf("\nAt %s the job %s is submitted to an empty pool, and loses a node while its pods start.\n",
		tableprint.Duration(time.Duration(spec.Submit).Seconds()), spec.ID)
	for i := range outcomes {
		lines := append(nodeLines(s.Config), jobLines(&outcomes[i], job)...)
		slices.SortStableFunc(lines, func(a, b timelineLine) int { return cmp.Compare(a.at, b.at) })
		p.Printf("\n%s\n", ranking.SchedulerOf(outcomes[i].Label))
		for _, line := range lines {
			p.Printf("%9s  %s\n", "+"+tableprint.Duration(time.Duration(line.at-spec.Submit).Seconds()), line.text)
		}
	}
	return p.Err
}

func nodeLines(cfg *sim.Config) (lines []timelineLine) {
	verbs := map[sim.ActionKind]string{sim.DoDelete: "disappears", sim.DoUp: "is back", sim.DoAdd: "is back"}
	for _, a := range cfg.Actions {
		if verb := verbs[a.Do]; verb != "" && a.Node >= 0 {
			lines = append(lines, timelineLine{a.Time, "node " + cfg.Cluster.Nodes[a.Node].Name + " " + verb})
		}
	}
	return lines
}

// jobLines words the transitions of a job. Pods that become ready together share a line.
func jobLines(o *study.Outcome, job int) (lines []timelineLine) {
	own := lists.Filter(o.Transitions, func(t sim.Transition) bool { return int(t.Job) == job })
	pods, ready := int(o.Result.Row(job).Pods), 0
	for i, t := range own {
		var what string
		switch {
		case t.Kind == sim.Admit:
			what = "admitted with " + text.Count(pods, "pod")
		case t.Kind == sim.Ready:
			ready++
			moreFollow := i+1 < len(own) && own[i+1].Time == t.Time
			if !moreFollow {
				what = fmt.Sprintf("%d of %d pods are ready and wait", ready, pods)
			}
		case t.Kind == sim.Evict && t.Why.String() == sim.CausePodsReady.String():
			what = "waitForPodsReady times out and evicts all pods"
			ready = 0
		case t.Kind == sim.Requeue:
			what = "the backoff ends, and the job is requeued"
		case t.Kind == sim.Barrier:
			what = fmt.Sprintf("%d of %d pods are ready, and the job runs", t.Count, pods)
		case t.Kind == sim.Finish:
			what = "the job finishes"
		}
		if what != "" {
			lines = append(lines, timelineLine{t.Time, what})
		}
	}
	return lines
}
