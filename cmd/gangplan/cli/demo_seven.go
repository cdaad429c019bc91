package cli

import (
	"context"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
)

// This file tells the story of seven of eight, for the terminal and the page alike.

const sevenOfEight = "seven-of-eight"

// storyOfSeven runs that demo, whose policies are per-pod and gang.
func storyOfSeven(ctx context.Context, s *scenario.Scenario, source []byte) (*answer.Answer, error) {
	outcomes, err := runBeforeTimeline(ctx, s)
	if err != nil {
		return nil, err
	}
	withSpareQuota, err := podsWithSpareQuota(ctx, source)
	if err != nil {
		return nil, err
	}
	onLostNode, err := storyOfLostNode(ctx, s)
	if err != nil {
		return nil, err
	}

	b := &answer.Brief{Subject: demoTitle(source), Table: answer.TableOf(tableOfSeven(outcomes)), Also: answer.Further(onLostNode...)}
	b.Sentences = slices.Concat(
		answer.Decision.Of("kube-scheduler starts "+boundPods(&outcomes[0], "plain")+" pods, which hold their GPUs and cannot work."),
		answer.Figures.Of(
			"Kueue starts "+boundPods(&outcomes[1], "plain")+", because the busy host uses up quota that the job needs.",
			"With spare quota, Kueue would start "+withSpareQuota+" too, as in the tutorial."))
	b.Legend = answer.Plain("Affinity keeps the pods in one block, and spread divides them among the racks.")
	b.Legend = append(b.Legend, answer.Definition("", "held", "the idle GPU-hours of jobs that had started only some pods"))
	b.Legend = append(b.Legend, answer.Details("This table leaves out the fourth job, so the whole run has a few more held GPU-hours.")...)
	b.More = "-o table shows each event, and --report page.html draws the timeline."
	return &answer.Answer{Brief: b}, nil
}

// runBeforeTimeline covers the time before the timelineJob.
func runBeforeTimeline(ctx context.Context, s *scenario.Scenario) ([]study.Outcome, error) {
	before := *s.Config
	before.Until = s.Config.Job(jobIndex(s.Config, timelineJob)).Submit - 1
	return study.Run(ctx, &before, study.Choices(s), study.Options{Record: true})
}

// podsWithSpareQuota returns those that Kueue starts if the quota has room for the busy host beside the job.
func podsWithSpareQuota(ctx context.Context, source []byte) (string, error) {
	s, err := varyDemo(source, "queues[0].quota.gpu", "72", "policies", "[gang]")
	if err != nil {
		return "", err
	}
	outcomes, err := runBeforeTimeline(ctx, s)
	if err != nil {
		return "", err
	}
	return boundPods(&outcomes[0], "plain"), nil
}

func tableOfSeven(outcomes []study.Outcome) tableprint.Grid {
	g := tableprint.Grid{Header: []string{"pods started", "plain job", "with affinity", "with spread", "held GPU-h", "done by"}, Words: 1}
	for i := range outcomes {
		o := &outcomes[i]
		held := fmt.Sprintf("%.0f", heldGPUHours(o.Result))
		g.Rows = append(g.Rows, []string{
			ranking.SchedulerOf(o.Label), boundPods(o, "plain"), boundPods(o, "affinity"), boundPods(o, "spread"), held, lastFinish(o.Result),
		})
	}
	return g
}

// storyOfLostNode says how each policy gets the timelineJob to run.
func storyOfLostNode(ctx context.Context, s *scenario.Scenario) ([]string, error) {
	outcomes, err := study.Run(ctx, s.Config, study.Choices(s), study.Options{Record: true})
	if err != nil {
		return nil, err
	}
	job := jobIndex(s.Config, timelineJob)
	submit := s.Config.Job(job).Submit
	lost, back := s.Config.Actions[0].Time, s.Config.Actions[1].Time

	sentences := []string{fmt.Sprintf("At %s a fourth job loses a node for %s while its pods start.", file.Duration(submit), file.Duration(back-lost))}
	for _, o := range outcomes {
		reaction := "keeps its pods waiting"
		var runs int64
		for _, t := range o.Transitions {
			switch {
			case int(t.Job) != job:
			case t.Kind == sim.Evict && t.Why.String() == sim.CausePodsReady.String():
				reaction = fmt.Sprintf("evicts them at its timeout of %s", file.Duration(t.Time-submit))
			case t.Kind == sim.Barrier:
				runs = t.Time
			}
		}
		sentences = append(sentences, fmt.Sprintf("%s %s; the job runs after %s.", ranking.SchedulerOf(o.Label), reaction, file.Duration(runs-submit)))
	}
	return sentences, nil
}
