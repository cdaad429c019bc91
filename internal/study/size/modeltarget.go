package size

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// This file serves the targets on the jobs that need one GPU model. A log with only totals of GPUs ties no job to a model, although
// its guessed pods may fit the nodes of just one.

// WithJobsOfTargets returns an evaluator whose groups follow the guessed pods, if a target on a GPU model has jobs only then.
// Otherwise it returns e, which stays as it is. The answer must name the PodsPremise.
func WithJobsOfTargets(targets []Target, e *study.Evaluator) *study.Evaluator {
	if !slices.ContainsFunc(targets, Target.boundsJobsOfModel) {
		return e
	}
	s, _, invalid := e.Resolve(nil)
	if invalid != nil { // the command completes or refuses it
		return e
	}

	guessed := *s.Config
	hardware.Of(&guessed).GroupsByGuessedPods = true
	for _, t := range targets {
		if t.modelWithoutJobs(s.Config) != "" && t.modelWithoutJobs(&guessed) == "" {
			byGuess := e.On(e.Base)
			byGuess.GroupsByGuessedPods = true
			return byGuess
		}
	}
	return e
}

// boundsJobsOfModel reports whether a target bounds a wait or a delay of the jobs that need some GPU model.
func (t Target) boundsJobsOfModel() bool {
	return t.BoundsTime() && strings.HasPrefix(t.Metric, string(metrics.ByModel)+".")
}

// modelWithoutJobs returns the GPU model on whose jobs a target is, if no job needs it, and otherwise "".
func (t Target) modelWithoutJobs(c *sim.Config) string {
	if !t.boundsJobsOfModel() {
		return ""
	}
	groups := metrics.ModelGroups(c)
	if groups == nil {
		return ""
	}

	prefix, _ := metrics.Scope(t.Metric)
	_, name, _ := strings.Cut(strings.TrimSuffix(prefix, "."), ".")
	model := hardware.SelectedModel(name, groups.Names)
	if model == needs.Several {
		return ""
	}

	for job := range c.DistinctTemplates() {
		if groups.NameOf(job) == model {
			return ""
		}
	}
	return model
}

// GuessedPodGPUs returns the GPUs of the largest guessed pod if the groups of a configuration follow those pods, and otherwise 0.
func GuessedPodGPUs(c *sim.Config) (gpus int64) {
	if !hardware.Of(c).GroupsByGuessedPods {
		return 0
	}
	for job := range c.DistinctTemplates() {
		if needs.HasGuessedPods(job) {
			gpus = max(gpus, job.PodSets[0].Request[topology.GPU]/topology.Milli)
		}
	}
	return gpus
}

// PodsPremise returns the clause on which an answer holds that has some GuessedPodGPUs. It is nil for 0.
func PodsPremise(gpus int64) []string {
	if gpus == 0 {
		return nil
	}
	return []string{fmt.Sprintf("your large jobs have pods of %d GPUs, which is a guess", gpus)}
}

// targetWithoutJobs returns nil unless no size meets the targets because one of them is on a GPU model that no job needs.
func (s *search) targetWithoutJobs() *Refusal {
	suffices := func(p *Point) bool { return p != nil && p.suffices() }
	if s.q.given == nil || slices.ContainsFunc(s.points, suffices) {
		return nil
	}
	for _, t := range s.q.Targets {
		if model := t.modelWithoutJobs(s.q.given.Config); model != "" {
			return &Refusal{Obstacle: NoJobs, Because: "no job needs " + text.OneLine(model),
				More:   []string{"The target covers only the jobs that can use no other GPU model."},
				Remedy: "Give --target a wait of all jobs, such as 'p95<=1h'"}
		}
	}
	return nil
}
