package advise

import (
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/record"
)

// FairShare is the name of the candidate that turns fair share on or off.
const FairShare = "fair-share"

const fairShareSeemsOn levers.Refusal = "the order of the recorded starts shows that it or a priority seems to be on already"

// showsFairShare reports whether the log of a scenario with one policy shows fair share or a priority. Most Slurm sites have one,
// and a log does not say so. Turning it on would then seem to gain what the site has already.
func showsFairShare(s *scenario.Scenario) (bool, error) {
	f := s.Parsed()
	isImported := f.Slurm != nil && f.Slurm.Seen != nil // its configuration tells
	if isImported || s.TraceFormat == "" || levers.LookUp(FairShare, s.Policies[0].Root()) == nil {
		return false, nil
	}

	logged, err := asLogged(s)
	if err != nil {
		return false, err
	}
	audit := record.Audit(logged)
	return audit != nil && audit.ShowsPriorities(), nil
}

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
