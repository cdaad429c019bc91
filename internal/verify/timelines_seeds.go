package verify

import (
	"cmp"
	"fmt"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/verify/watch"
	"github.com/gangplan/gangplan/sim"
)

const (
	minSeeds = 20  // runs for each recorded repetition
	maxSeeds = 300 // limit per repetition when searching for a seed that fits a race

	// minShare of the seeds must fit a case whose repetitions all had the same outcome.
	minShare = 0.2
)

// outcome runs a scenario under the conditions of every repetition.
func (c *timelineCase) outcome() Outcome {
	o := Outcome{ID: c.ID, Verdict: Outside}
	var first, failed *difference
	for _, phases := range c.starts() {
		fit := o.Seeds.Fit
		d, err := c.runSeeds(phases, &o.Seeds)
		if err != nil {
			o.Reason = err.Error()
			return o
		}
		if first = cmp.Or(first, d); o.Seeds.Fit == fit {
			failed = cmp.Or(failed, d)
		}
	}
	o.Seeds.Share = float64(o.Seeds.Fit) / float64(o.Seeds.Tried)
	if !c.races() && o.Seeds.Share < minShare {
		failed = cmp.Or(failed, first)
	}
	o.Reason = fmt.Sprintf("%d of %d seeds fit (%.3g %%)", o.Seeds.Fit, o.Seeds.Tried, 100*o.Seeds.Share)
	switch {
	case failed != nil:
		o.Reason, o.Want, o.Got = failed.what+"; "+o.Reason, failed.want, failed.got
	case c.races():
		o.Verdict, o.Reason = Within, "a race: "+o.Reason
	case first != nil:
		o.Verdict = Within
	default:
		o.Verdict = Equal
	}
	return o
}

// difference is the first mismatch with a recording.
type difference struct {
	what      string
	want, got any
}

// runSeeds runs further seeds, taking the conditions in turn, and adds them to the counts. It
// returns the difference of the first run that does not fit.
func (c *timelineCase) runSeeds(phases []conditions, seeds *Seeds) (first *difference, err error) {
	runs := make([]*prepared, len(phases))
	for i, of := range phases {
		if runs[i], err = c.scenario.prepare(of); err != nil {
			return nil, err
		}
	}
	fit := seeds.Fit
	for n := 0; n < minSeeds || seeds.Fit == fit && n < maxSeeds*len(runs) && c.races(); n++ {
		seeds.Tried++
		i := n % len(runs)
		r, err := runs[i].run(uint64(seeds.Tried))
		if err != nil {
			return nil, err
		}
		if d := c.compare(r); d == nil {
			seeds.Fit++
		} else if first == nil {
			d.what = fmt.Sprintf("begun %g ms into a second: %s", phases[i].offset, d.what)
			first = d
		}
	}
	return first, nil
}

// prepared is a scenario that is ready to run with any seed.
type prepared struct {
	config *sim.Config
	policy scenario.PolicyChoice
}

func (s *timelineScenario) prepare(of conditions) (*prepared, error) {
	file, err := s.convert(of)
	if err != nil {
		return nil, err
	}
	ready, err := scenario.Resolve(file, "")
	if err != nil {
		return nil, fmt.Errorf("not a valid scenario: %w", err)
	}
	return &prepared{ready.Config, ready.Policies[0]}, nil
}

func (p *prepared) run(seed uint64) (*watch.Record, error) {
	config := *p.config
	config.Seed = seed
	return watch.FromRun(&config, p.policy.Declaration.New(p.policy.Params))
}
