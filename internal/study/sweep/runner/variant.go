package runner

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/steps"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// variant is one scenario of a study, shared by policies and seeds.
type variant struct {
	study.Variant
	set     []file.Override
	written []file.Override // set, as it was before describe

	// Set by describe.
	manifest    rundir.Manifest // the fields common to all runs
	policies    []scenario.PolicyChoice
	today       string // its label
	logged      string // the name of the policy under which its run times were measured, or ""
	stepsOwner  string // as steps.Owner returns it
	seed        uint64
	fingerprint string
	outline     scenario.Outline
	traits      traits
	nodes       int
	cost        float64
	assumptions notice.List
	warnings    notice.List
	groups      metrics.GroupNames

	pools             []file.RentedPool
	quotasCountPools  bool
	leavesPackingOpen bool
	isHopeless        bool // see scenario.HasHopelessTimeout
}

// describe resolves the scenario and keeps only its metadata.
func (s *variant) describe(e *study.Evaluator) error {
	s.written = s.set
	resized, notes, err := resize(e, s.written)
	if err != nil {
		return err
	}
	s.set = resized
	r, f, err := e.Resolve(s.set)
	if err != nil {
		return err
	}

	// The cell still stands for today's scenario if that has such a timeout.
	s.outline = r.Outline()
	s.isHopeless = scenario.HasHopelessTimeout(r.Config)
	if s.isHopeless {
		s.set = append(slices.Clip(s.set), scenario.OneAttempt())
		r, f, err = e.Resolve(s.set)
		if err != nil {
			return err
		}
	}

	s.manifest = *study.Manifest("", r)
	s.policies, s.seed, s.fingerprint = r.Policies, r.Config.Seed, f.Fingerprint()
	s.today = r.Today().Policy
	if logged := scenario.LoggedClusterOf(r.Config); logged != nil {
		s.logged = logged.Policy().Name
	}
	s.stepsOwner = steps.Owner(r, r.Policies)
	s.leavesPackingOpen = steps.LeavesPackingOpen(r)
	s.traits = traitsOf(r)
	s.pools, s.quotasCountPools = f.Rented, r.QuotasCountPools()
	s.assumptions, s.warnings = study.StoredNotes(r), r.Warnings
	s.assumptions.Add(notes...)
	s.nodes, s.cost = r.Nodes(), cost(r.Config)
	s.groups = metrics.GroupNamesOf(r.Config)
	s.Load = func() (*scenario.Scenario, error) { return s.reload(e) }
	return nil
}

// cost estimates relative run time. It grows with pods, and with load as pending jobs are retried.
func cost(c *sim.Config) float64 {
	var pods, requested, span float64
	for i := range c.NumJobs() {
		j := c.Job(i)
		span = max(span, float64(j.Submit))
		for k := range j.PodSets {
			count := float64(j.PodSets[k].Count)
			pods += count
			requested += float64(count * float64(j.PodSets[k].Request[topology.GPU]) * float64(j.Duration))
		}
	}
	available := float64(c.Cluster.Capacity()[topology.GPU]) * max(span, 1)
	return pods * (1 + requested/max(available, 1))
}

// reload resolves the scenario again, for a run.
func (s *variant) reload(e *study.Evaluator) (*scenario.Scenario, error) {
	r, _, err := e.Resolve(s.set)
	if err != nil {
		return nil, err
	}
	if "sha256:"+r.Hash() != s.manifest.Scenario.Hash {
		return nil, fmt.Errorf("the files of the study changed while it was running")
	}
	return r, nil
}

// exactVersion adds the binary's hash to unversioned builds, which must not share cells.
func exactVersion(version string) (string, error) {
	if version != "devel" && !strings.HasSuffix(version, "+dirty") {
		return version, nil
	}
	sum, err := programHash()
	if err != nil {
		return "", fmt.Errorf("this build has no version, and its program cannot be read: %w", err)
	}
	return version + "-" + sum[:12], nil
}

var programHash = sync.OnceValues(func() (string, error) {
	path, err := os.Executable()
	if err != nil {
		return "", err
	}
	program, err := sealOf(filepath.Split(path))
	return program.SHA256, err
})
