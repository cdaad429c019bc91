package quickstart

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Seeds is the axis with which made-up jobs are swept. With one draw, a slower network can win by chance.
const Seeds = "1..3"

// NewClusterSettings returns some values of --set after those that a scenario without a log starts from. Its control plane
// acts as that of a log. Listed jobs replace the mix.
func NewClusterSettings(stated []string) []string {
	sets := func(field string) bool {
		return slices.ContainsFunc(stated, func(s string) bool { return strings.HasPrefix(s, field) })
	}
	mix := "workload.synthetic.jobs=null"
	listsJobs := sets("workload.jobs") && !sets("workload.synthetic")
	if listsJobs {
		mix = "workload.synthetic=null"
	}
	settings := []string{"timing=kubernetes", "ties=random", "notice=" + operator}

	given := &Changes{}
	for _, setting := range stated {
		path, value, _ := strings.Cut(setting, "=")
		given.Set("--set", path, value)
	}
	if given.needsDefaultTimeout() {
		settings = append(settings, "waitForPodsReady={}")
	}

	const policy = "assumedPolicy=gang-topology" // scripts read the runs by position, so the list keeps its order
	return slices.Concat(settings, []string{policy, mix}, stated)
}

// StateDemand rewrites the mix of a scenario with NewClusterSettings in GPUs, so that no change of the nodes changes the jobs.
func (s *Start) StateDemand() error {
	if s.file.Workload.Synthetic == nil || s.file.Workload.Trace != nil {
		return nil
	}

	mix := *s.file.Workload.Synthetic
	const digits = 1e6 // more would show the rounding of the product
	gpus := float64(s.ListedGPUs() / topology.Milli)
	mix.DemandGPUs = cmp.Or(mix.DemandGPUs, math.Round(mix.Load*gpus*digits)/digits)
	mix.Load = 0
	mix.LargestJobGPUs = min(mix.LargestJob(), workloads.LargestJobOf(mix.Mix))
	mix.CheckpointCost = cmp.Or(mix.CheckpointCost, new(file.Duration(0)))

	var c Changes
	c.Set(generated, "workload.synthetic", file.Block(mix))
	comment := func(field, value, sentence string) {
		c.Set(generated, "workload.synthetic."+field, value+" # "+sentence)
	}
	comment("mix", mix.Mix, "llm, deep-learning or pretraining; if you know your teams' jobs, list them instead")
	comment("demandGPUs", file.Inline(mix.DemandGPUs), "the GPUs that the jobs ask for on average")
	comment("largestJobGPUs", file.Inline(mix.LargestJobGPUs), "a power of two; larger jobs of the mix shrink to it, and run longer")
	comment("checkpointCost", file.Inline(*mix.CheckpointCost), "the pause of a job of 32 GPUs or more, after every 30m")
	if hasDeclinedDefault := omittedControlPlane(s.file).list != nil; hasDeclinedDefault {
		c.Set(generated, "infer", "false")
	}
	f, err := c.Apply(s.file)
	if err != nil {
		return err
	}
	return s.Replace(f, nil)
}

// TakesSeeds reports whether a sweep draws the jobs of a scenario with Seeds, unless it is given others.
func TakesSeeds(f *file.File) bool { return f.Seed == nil && f.IsNewCluster() }
