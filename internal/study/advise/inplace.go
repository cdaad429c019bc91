package advise

import (
	"context"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// FairShare is the name of the candidate that turns fair share on or off.
const FairShare = "fair-share"

const turnOnFairShare = "turn on fair share"

const fairShareSeemsOn refusal = "those whom it would help did not really wait that long, so it or a priority seems to be on already"

// SeemsToHaveFairShare reports whether the site of a scenario with one policy probably has the fair share that the scenario lacks.
// Most Slurm sites do, and a log does not say so. Turning it on would then seem to gain what the site has already. own is the
// run of the scenario, or nil if nobody has made it.
func SeemsToHaveFairShare(ctx context.Context, s *scenario.Scenario, own *study.Outcome) (bool, error) {
	// 1. An import knows better, and a what-if has to ask the cluster of its log.
	f := s.Parsed()
	if f.Slurm != nil && f.Slurm.Seen != nil || s.TraceFormat == "" || lookUp(FairShare, s.Policies[0].Root()) == nil {
		return false, nil
	}
	logged, err := asLogged(s)
	if err != nil {
		return false, err
	}

	// 2. The recorded starts must show some priority.
	if audit := record.Audit(logged); audit == nil || !audit.ShowsPriorities() {
		return false, nil
	}

	// 3. The recorded waits must fit a run with fair share better than one without: as a whole, or those of the users who gain.
	steps, err := applyEach(logged, []string{FairShare})
	if steps == nil || steps[0].action() != turnOnFairShare {
		return false, err
	}
	runOf := func(of *scenario.Scenario) (*study.Outcome, error) {
		outcomes, err := study.Run(ctx, of.Config, study.Choices(of), study.Options{IsKept: of.Config.NumJobs() <= fewJobs})
		if err != nil {
			return nil, err
		}
		return &outcomes[0], nil
	}
	with, err := runOf(steps[0].to.Scenario)
	if err == nil && (own == nil || logged != s) {
		own, err = runOf(logged)
	}
	if err != nil {
		return false, err
	}
	fitsBetter := record.ReferenceOf(logged).FitsBetter(record.WaitsOf(with.Measure()), record.WaitsOf(own.Measure()))
	return fitsBetter || record.RealShareOfGain(logged, own.Result, with.Result) < leastRealGain, nil
}

// leastRealGain is the share of a replay's gain below which the log's users had that gain already.
const leastRealGain = 1.0 / 3

// asLogged returns a scenario without its what-if, and with its policy.
func asLogged(s *scenario.Scenario) (*scenario.Scenario, error) {
	if s.Parsed().Workload.Logged == nil || record.DifferenceOf(s.Parsed()) == 0 {
		return s, nil
	}
	f, err := s.Parsed().AsLogged()
	if err != nil {
		return nil, err
	}
	logged, err := s.WithFile(f)
	if err != nil {
		return nil, err
	}
	logged.SetPolicies(s.Policies)
	return logged, nil
}
