package workloads

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/topology"
)

// mix is a population of jobs: classes in fixed proportions.
type mix struct {
	name       string
	classes    []class // by ascending size; their slots add up to blockJobs
	models     []ModelChoice
	gangsThird bool // gangs have a third of every block's GPU-hours, see block.balance
}

// class describes the jobs of one size, which fill exactly slots places in each block. Durations
// are log-normal, with median and 99th percentile in seconds.
type class struct {
	gpus        int32 // a power of two, so that halving it to fit a cluster stays exact
	slots       int
	median, p99 float64
}

// blockJobs is the number of consecutive jobs whose composition is exact.
const blockJobs = 1024

// Gangs of this many GPUs and more take checkpoints, and are the gangs whose share of
// the GPU-hours the llm mix fixes.
const (
	gangGPUs           = 32
	checkpointInterval = 30 * 60 * int64(1e9) // ns
	checkpointCost     = 30 * int64(1e9)      // ns
)

// Durations end at 50 days: the longest job of the Helios clusters, 4,320,009 s, and
// close to Philly's. They begin at one second.
const (
	maxSynthetic = 50 * 24 * 3600 * int64(1e9) // ns
	minSynthetic = int64(1e9)                  // ns
)

// mixes holds the populations. They are inspired by published statistics, not fitted:
//
// deep-learning: Philly's GPU jobs run for a median of 874 s and a mean of 18,006 s with a
// 99th percentile of 254,758 s in the published sample, on 1.93 GPUs on average; those
// of Helios on 3.72. Most jobs ask for one GPU, nearly all for at most a node. Here: 70 %
// ask for one, 96 % for at most eight, the mean is 2.9, and durations have a median of
// 900 s, a 99th percentile of 250,000 s and so a mean of about 4.3 hours.
//
// llm: Acme's Kalos cluster asks for 26.8 GPUs on average with a median far below; most
// of its jobs evaluate or debug, a few pretrain. Here 62 of 1024 jobs are gangs of 32 to
// 512 GPUs, running for about two hours, which have a third of the GPU-hours.
//
// pretraining: Kalos itself (Hu et al., NSDI 2024, and cluster_summary.csv of InternLM/AcmeTrace).
// Its jobs have 1 GPU in the median, 26.8 on average and at most 1,024, and run for 124 s in the
// median and 1,260 s on average. Those of 256 GPUs and more have 96 % of the GPU-hours, and 3.2 % of
// all pretrain. The classes are chosen to give these figures; their split and models are assumed.
var mixes = [...]mix{
	{
		name: "deep-learning",
		classes: []class{
			{1, 717, 900, 250_000},
			{2, 92, 900, 250_000},
			{4, 87, 900, 250_000},
			{8, 87, 900, 250_000},
			{16, 26, 900, 250_000},
			{32, 11, 900, 250_000},
			{64, 4, 900, 250_000},
		},
		models: []ModelChoice{
			{8, knownModels("resnet-50", "vgg-16", "bert-large", "gpt-2-large")},
			{32, knownModels("bert-large", "gpt-2-large", "llama-3-8b")},
			{64, knownModels("llama-3-8b", "t5-11b")},
		},
	},
	{
		name: "llm",
		classes: []class{
			{1, 240, 1800, 129_600},
			{2, 96, 1800, 129_600},
			{4, 144, 1800, 129_600},
			{8, 380, 1800, 129_600},
			{16, 102, 1800, 129_600},
			{32, 40, 6020, 24_080},
			{64, 14, 6020, 24_080},
			{128, 5, 6020, 24_080},
			{256, 2, 6020, 24_080},
			{512, 1, 6020, 24_080},
		},
		gangsThird: true,
		models: []ModelChoice{
			{8, knownModels("bert-large", "gpt-2-large", "llama-3-8b")},
			{32, knownModels("llama-3-8b", "t5-11b")},
			{64, knownModels("llama-3-8b", "llama-3-70b")},
			{128, knownModels("llama-3-70b", "gpt-3-175b")},
			{512, knownModels("llama-3-70b", "gpt-3-175b", "llama-3-405b")},
		},
	},
	{
		name: "pretraining",
		classes: []class{
			{1, 621, 100, 10_500},
			{2, 60, 100, 10_500},
			{4, 110, 100, 10_500},
			{8, 130, 100, 10_500},
			{16, 22, 600, 30_500},
			{32, 18, 600, 30_500},
			{64, 14, 600, 30_500},
			{128, 14, 600, 30_500},
			{256, 11, 3600, 139_000},
			{512, 12, 3600, 139_000},
			{1024, 12, 3600, 139_000},
		},
		models: []ModelChoice{
			{64, knownModels("llama-3-8b")},
			{256, knownModels("llama-3-8b", "llama-3-70b")},
			{512, knownModels("llama-3-70b", "gpt-oss-120b")},
			{1024, knownModels("llama-3-70b", "gpt-oss-120b", "llama-3-405b")},
		},
	},
}

// Mixes returns the names of the synthetic mixes.
func Mixes() []string {
	return lists.Map(mixes[:], func(m mix) string { return m.name })
}

// LargestJobOf returns the GPUs of the largest job of a mix, or 0 if there is no such mix.
func LargestJobOf(name string) int32 {
	m := lookupMix(name)
	if m == nil {
		return 0
	}
	return m.class(blockJobs - 1).gpus
}

// ModelChoice lists the models for jobs of up to MaxGPUs GPUs; 0 means unbounded.
type ModelChoice struct {
	MaxGPUs int32
	Models  []*ModelProfile
}

// MixModels returns the model choices of a mix by ascending MaxGPUs. The last is unbounded. Their Models are shared.
func MixModels(name string) ([]ModelChoice, bool) {
	m := lookupMix(name)
	if m == nil {
		return nil, false
	}
	choices := slices.Clone(m.models)
	choices[len(choices)-1].MaxGPUs = 0
	return choices, true
}

// AssignModels draws a model, keyed by StableID, for each multi-GPU job without one, and returns
// the number assigned. It uses the first choice that covers the job's size. A model is eligible
// only if two replicas fit, since one replica exchanges no gradients; a job may therefore get none.
func AssignModels(jobs []Job, seed uint64, choices []ModelChoice) int {
	given := 0
	for i := range jobs {
		j := &jobs[i]
		gpus := j.TotalGPUs() / topology.Milli
		if j.Model != nil || gpus < 2 {
			continue
		}
		fit := fitting(choices, gpus)
		if len(fit) == 0 {
			continue
		}
		j.Model = fit[rng.Below(rng.Hash(seed, rng.Model, j.StableID(), 0), uint64(len(fit)))]
		given++
	}
	return given
}

// fitting returns the eligible models for a job size.
func fitting(choices []ModelChoice, gpus int64) []*ModelProfile {
	var fit []*ModelProfile
	for _, c := range choices {
		if c.MaxGPUs != 0 && gpus > int64(c.MaxGPUs) {
			continue
		}
		for _, m := range c.Models {
			if 2*m.Parts() <= gpus {
				fit = append(fit, m)
			}
		}
		break
	}
	return fit
}

func lookupMix(name string) *mix {
	return lists.Find(mixes[:], func(m *mix) bool { return m.name == name })
}

// class returns the class that owns a slot of a block.
func (m *mix) class(slot int) *class {
	for i := range m.classes {
		if slot < m.classes[i].slots {
			return &m.classes[i]
		}
		slot -= m.classes[i].slots
	}
	panic("workloads: the slots of a mix do not fill a block")
}

// modelsFor returns the models for a job size. Single-GPU jobs do not communicate and get
// none.
func (m *mix) modelsFor(gpus int32) []*ModelProfile {
	if gpus == 1 {
		return nil
	}
	for i := range m.models {
		if gpus <= m.models[i].MaxGPUs {
			return m.models[i].Models
		}
	}
	return nil
}
