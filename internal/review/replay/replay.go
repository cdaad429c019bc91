package replay

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
)

// ErrDiffers marks a replay that has another digest than the stored run.
var ErrDiffers = errors.New("the scenario has changed, or this version simulates it differently")

// Options say where the scenario and its inputs are. The zero value uses what the runs record.
type Options struct {
	File    *file.File // replaces the stored scenario
	Folders []string   // searched first for inputs; an entry may be the input itself
}

// Load returns the scenario of some runs, with their seed and their policies in order. The error
// names an input that is missing or has changed.
func Load(runs []*rundir.Run, o Options) (*scenario.Scenario, error) {
	first := runs[0]
	choices := make([]scenario.PolicyChoice, len(runs))
	for i, r := range runs {
		m := &r.Manifest
		if m.Scenario.Hash != first.Manifest.Scenario.Hash || m.Seed != first.Manifest.Seed {
			return nil, fmt.Errorf("%s and %s differ in scenario or seed: name one of them", first.Dir, r.Dir)
		}
		params := m.Parameters
		if meansOtherKueue(params["version"], m.Kueue) {
			params = map[string]string{}
			maps.Copy(params, m.Parameters)
			params["version"] = m.Kueue
		}
		var err error
		if choices[i], err = scenario.StoredChoice(m.Label, m.Policy, params); err != nil {
			return nil, fmt.Errorf("%s: %w", r.Dir, err)
		}
	}
	s, err := resolve(first, o)
	if err == nil && s.Config.Seed != first.Manifest.Seed {
		s, err = s.WithSeed(first.Manifest.Seed)
	}
	if err != nil {
		return nil, err
	}
	s.Assumptions = first.Manifest.Assumed()
	s.SetPolicies(choices)
	return s, nil
}

func resolve(r *rundir.Run, o Options) (*scenario.Scenario, error) {
	in, f := newInputs(r, o.Folders), o.File
	if f == nil {
		source, err := r.Source()
		if errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("%s was stored without its scenario: name the scenario file with -f", r.Dir)
		} else if err != nil {
			return nil, err
		}
		if f, err = file.Parse("the scenario in "+r.Dir, []byte(source.Scenario)); err != nil {
			return nil, err
		}
		if meansOtherKueue(f.Kueue, source.Kueue) {
			if f, err = withKueue(f, source.Kueue); err != nil {
				return nil, err
			}
		}
		in.stored = source.Files
	}
	s, err := scenario.ResolveWith(f, in.open)
	if in.err != nil {
		return nil, in.err // a position in the stored text would not help
	}
	return s, err
}

// meansOtherKueue reports whether the name of a release, or the default, stands for another release today than the stored one.
func meansOtherKueue(name, stored string) bool {
	today, _ := kueueversion.Lookup(name)
	return stored != "" && today.Exact() != stored
}

func withKueue(f *file.File, release string) (*file.File, error) {
	pin, err := file.Set("the stored release of Kueue", "kueue", release)
	if err != nil {
		return nil, err
	}
	return f.With(pin)
}

// Run repeats the i-th of the runs that s was loaded for. w may be nil. If the replay does not have the stored
// digest, Run returns its result with ErrDiffers.
func Run(ctx context.Context, s *scenario.Scenario, i int, r *rundir.Run, w study.Watcher) (*sim.Result, error) {
	out, err := study.Run(ctx, s.Config, study.Choices(s)[i:i+1], study.Options{Watcher: w})
	if err != nil {
		return nil, err
	}
	got, stored := metrics.HexDigest(out[0].Result.Digest), &r.Manifest
	if got == stored.Digest {
		return out[0].Result, nil
	}
	err = fmt.Errorf("%s has the digest %s and its repetition %s: %w than gangplan %s did; run it again",
		r.Dir, stored.Digest, got, ErrDiffers, stored.Version)
	if correction := CorrectionOf(s, r); correction != "" {
		err = fmt.Errorf("%w. %s", err, correction)
	}
	return out[0].Result, err
}

// CorrectionOf returns a sentence on a corrected rule that can make the repetition of a run differ, or "". That of native-gang
// applies only under ResourceQuotas, and Kueue's only where a queue has several flavors to choose from.
func CorrectionOf(s *scenario.Scenario, r *rundir.Run) string {
	if r.Manifest.Policy == "native-gang" && len(s.Config.ResourceQuotas) > 0 {
		return r.Manifest.Correction
	}
	for i := 0; i < len(s.Config.Queues) && r.Manifest.Kueue != ""; i++ {
		if slices.ContainsFunc(s.Config.Queues[i].Groups, func(g quota.Group) bool { return len(g.Flavors) > 1 }) {
			return r.Manifest.Correction
		}
	}
	return ""
}
