package run

import (
	"context"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/steps"
)

// DoubtsStart reports whether the steps of a scenario begin on an empty cluster although its jobs are long.
func DoubtsStart(s *scenario.Scenario) bool {
	return s.Parsed().Steps && s.Warnings.Has(notice.LateWork)
}

// CheckStart runs warm, which is s with a warm start, and puts its answer into the warning about the empty start, in
// s and in its outcomes. The warning leaves the headline if both starts propose the same setup.
func CheckStart(ctx context.Context, s, warm *scenario.Scenario, outcomes []study.Outcome, opts study.Options) error {
	addsJobs := warm.Config.NumJobs() > s.Config.NumJobs()
	if !DoubtsStart(s) || !addsJobs {
		return nil
	}
	warmOutcomes, err := steps.Run(ctx, warm, opts)
	if err != nil {
		return err
	}
	emptySteps := ranking.StepsIn(study.Compare(s, outcomes).Finding)
	warmSteps := ranking.StepsIn(study.Compare(warm, warmOutcomes).Finding)
	if emptySteps == nil || warmSteps == nil {
		return nil
	}

	note := withWarmAnswer(s.Warnings.Only(notice.LateWork)[0], emptySteps, warmSteps)
	s.Warnings = append(s.Warnings.Without(notice.LateWork), note)
	for i, c := range study.Choices(s) {
		outcomes[i].Doubts, outcomes[i].Caveats = c.Doubts, c.Caveats
	}
	return nil
}

func withWarmAnswer(n notice.Note, empty, warm *ranking.Steps) notice.Note {
	answer := `the steps give another answer: "` + strings.TrimSuffix(warm.Headline()[0], ".") + `"`
	if empty.Proposed().Name == warm.Proposed().Name {
		answer = "the same step suffices: " + warm.Lateness()
		n = n.Weighing(notice.MayChange)
	}
	return n.WithRemedy("; ", "with them (--set workload.start=warm) %s", answer).
		WithShort("The simulation starts empty. With a busy start, %s.", answer)
}
