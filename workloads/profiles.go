package workloads

import "github.com/gangplan/gangplan/internal/base/lists"

// DefaultOverlapMilli is the share of the backward pass that hides communication where
// nothing better is known. Horovod's published VGG-16 scaling lies between no overlap
// and full overlap; half explains it.
const DefaultOverlapMilli = 500

const millisecond = int64(1e6)

// profiles holds the models in ascending order of their parameters. The gradient of a
// parameter takes 2 bytes in bf16 and 4 in fp32. Where a model is cut by tensor (TP) and
// pipeline (PP) parallelism, GradientBytes is one rank's share, the model's gradient
// divided by TP x PP: each rank group of the same cut reduces only that.
//
// Estimated compute times follow 6 x parameters x tokens per rank / (MFU x peak), with
// an assumed model FLOP utilisation (MFU) of 0.4.
var profiles = [...]ModelProfile{
	{
		Name: "mpi-latency", GradientBytes: 800, GPU: "h100", Compute: 50 * millisecond, Estimate: true,
		Layout: &Layout{Messages: 100},
		Source: "estimated, not measured: 50 iterations of a conjugate-gradient solver, each 1 ms and two blocking all-reduces of 8 bytes",
	},
	{
		Name: "resnet-50", Parameters: 25_600_000, GradientBytes: 102_400_000,
		GPU: "a100", Compute: 90 * millisecond, OverlapMilli: DefaultOverlapMilli,
		Source: "25.6 M parameters, fp32; A100, batch 256: 80 to 100 ms by published 2.5 to 3.2 k images/s (secondary source; the middle is taken)",
	},
	{
		Name: "vgg-16", Parameters: 138_300_000, GradientBytes: 553_000_000,
		GPU: "p100", Compute: 444 * millisecond, OverlapMilli: DefaultOverlapMilli, Estimate: true,
		Source: "138 M parameters, fp32; P100, batch 64: 144 images/s as recalled from Horovod's benchmarks, not re-checked",
	},
	{
		Name: "bert-large", Parameters: 336_000_000, GradientBytes: 672_000_000,
		GPU: "a100", Compute: 132 * millisecond, OverlapMilli: DefaultOverlapMilli, Estimate: true,
		Source: "336 M parameters, bf16; compute estimated: 8192 tokens per A100 at 0.4 x 312 TFLOP/s",
	},
	{
		Name: "gpt-2-large", Parameters: 708_000_000, GradientBytes: 1_416_000_000,
		GPU: "a100", Compute: 224_900_000, OverlapMilli: 0,
		Source: "708 M parameters, bf16; measured on one A100, batch 16: 0.2249 s; no overlap was seen (T. Lazauskas, The Impact of GPU Networking, Baskerville)",
	},
	{
		Name: "llama-3-8b", Parameters: 8_030_000_000, GradientBytes: 16_060_000_000,
		GPU: "h100", Compute: 567 * millisecond, OverlapMilli: DefaultOverlapMilli,
		Others:     []StepTime{{"gb200", 260 * millisecond}, {"b200", 268 * millisecond}},
		FullyShard: true, Layout: &Layout{Layers: 32, Hidden: 4096, KVHidden: 1024, Tokens: 8192},
		Source: "8.03 B parameters, bf16, FSDP as in the H100 run; measured on H100, B200 and GB200 in FP8: 14451, 30624 and 31508 tokens/s/GPU, one sequence of 8192 tokens (NVIDIA Megatron-Bridge 25.11)",
	},
	{
		Name: "t5-11b", Parameters: 11_300_000_000, GradientBytes: 22_600_000_000,
		GPU: "h100", Compute: 1404 * millisecond, OverlapMilli: DefaultOverlapMilli, Estimate: true,
		Source: "11.3 B parameters, bf16; compute estimated: 8192 tokens per H100 at 0.4 x 989 TFLOP/s",
	},
	{
		Name: "llama-3-70b", Parameters: 70_600_000_000, GradientBytes: 4_412_500_000, Tensor: 4, Pipeline: 8,
		GPU: "h100", Compute: 10_230 * millisecond, OverlapMilli: DefaultOverlapMilli,
		Layout: &Layout{Layers: 80, Hidden: 8192, KVHidden: 1024, Tokens: 8192, MicroBatches: 64, Interleave: 5, IncludedMilli: 139},
		Source: "70.6 B parameters, bf16, per rank of TP4 x PP8; step of 64 H100 (DP2, batch 128) from 1602 tokens/s/GPU, its exposed communication included (NVIDIA Megatron-Bridge 25.11)",
	},
	{
		Name: "gpt-oss-120b", Parameters: 116_800_000_000, GradientBytes: 233_600_000_000,
		GPU: "gb200", Compute: 5190 * millisecond, OverlapMilli: DefaultOverlapMilli,
		Layout: &Layout{Layers: 36, Hidden: 2880, KVHidden: 512, Tokens: 16384, MicroBatches: 5,
			Expert: 64, TopK: 4, ExpertMilli: 982, IncludedMilli: 75},
		Source: "117 B parameters, 4 of 128 experts per token, bf16; step of 64 GB200 (EP64, batch 1280 x 4096) from 15784 tokens/s/GPU, its exposed communication included (NVIDIA Megatron-Bridge 26.02)",
	},
	{
		Name: "gpt-3-175b", Parameters: 175_000_000_000, GradientBytes: 5_468_750_000, Tensor: 8, Pipeline: 8,
		GPU: "h100", Compute: 8154 * millisecond, OverlapMilli: DefaultOverlapMilli, Estimate: true,
		Layout: &Layout{Layers: 96, Hidden: 12288, Tokens: 2048, MicroBatches: 96},
		Source: "175 B parameters, bf16, per rank of TP8 x PP8; compute estimated: 96 sequences of 2048 tokens per 64 H100 at 0.4 x 989 TFLOP/s",
	},
	{
		Name: "llama-3-405b", Parameters: 405_000_000_000, GradientBytes: 12_656_250_000, Tensor: 8, Pipeline: 8,
		GPU: "h100", Compute: 14_000 * millisecond, OverlapMilli: DefaultOverlapMilli,
		Layout: &Layout{Layers: 126, Hidden: 16384, KVHidden: 1024, Tokens: 8192, MicroBatches: 64, Interleave: 8,
			Context: 2, IncludedMilli: 220},
		Source: "Llama 3.1, 405 B parameters, bf16, per rank of TP8 x PP8; step of 1024 H100 (CP2, batch 512), its exposed communication included (NVIDIA Megatron-Bridge 25.11)",
	},
}

// LookupModel returns the profile with the exact name. It is shared: copy it before modifying it.
func LookupModel(name string) (*ModelProfile, bool) {
	p := lists.Find(profiles[:], func(p *ModelProfile) bool { return p.Name == name })
	return p, p != nil
}

// ModelNames returns the names LookupModel knows, smallest model first.
func ModelNames() []string {
	return lists.Map(profiles[:], func(p ModelProfile) string { return p.Name })
}
