package size

import (
	"regexp"
	"slices"
	"strings"
)

// Published is the range of the speeds that public benchmarks measured for one GPU model over another.
type Published struct {
	Least  float64 `json:"least"`
	Most   float64 `json:"most"`
	Source string  `json:"source"`
}

const (
	lambdaSource = "lambdal/deeplearning-benchmark aa5addb6"
	mosaicSource = "mosaicml/llm-foundry 8c8dd48f7"
)

// publishedRatios has, by a faster and a slower model, the extremes over the benchmarks of training.
// Ratios of other pairs are not derived from these, since the extremes belong to different networks.
//
// These are the measurements, of training on SXM parts. The column Peak has the ratio of peak FLOP/s:
//
//	Speed of                    Peak  Least, median, most  Measured on
//	H100 over A100 80 GB        3.2   1.81, 2.16, 2.84     39 MPT configurations in bf16 (mosaicml/llm-foundry 8c8dd48f7)
//	H100 over A100 80 GB        3.2   1.45, 1.92, 2.05     seven models on one GPU in fp16 (lambdal/deeplearning-benchmark aa5addb6)
//	H200 over H100              1.0   1.06, 1.13, 1.48     the same
//	B200 over H100              2.3   1.10, 1.68, 2.20     the same
//	A100 80 GB over V100 16 GB  2.5   1.90, 2.67, 5.17     the same
var publishedRatios = map[[2]string]Published{
	{"h100", "a100"}: {1.45, 2.84, mosaicSource + " and " + lambdaSource},
	{"h200", "h100"}: {1.06, 1.48, lambdaSource},
	{"b200", "h100"}: {1.10, 2.20, lambdaSource},
	{"a100", "v100"}: {1.90, 5.17, lambdaSource},
}

// publishedRatio returns the range of the speed of a model over another, or nil.
func publishedRatio(model, other string) *Published {
	for pair, p := range publishedRatios {
		switch {
		case isModel(model, pair[0]) && isModel(other, pair[1]):
			return &p
		case isModel(model, pair[1]) && isModel(other, pair[0]):
			return &Published{1 / p.Most, 1 / p.Least, p.Source}
		}
	}
	return nil
}

var (
	wordPattern      = regexp.MustCompile(`[a-z0-9]+`)
	otherPartPattern = regexp.MustCompile(`^(mig|shared|\dg|pci.*|nvl|cnx|(32|40|94)(gb?)?)$`)
)

// isModel recognises h100 in NVIDIA-H100-80GB-HBM3, but not b200 in gb200, and no slice of a GPU. The benchmarks
// measured SXM parts, of which the A100 had 80 GB and the V100 16 GB.
func isModel(name, model string) bool {
	words := wordPattern.FindAllString(strings.ToLower(name), -1)
	isOtherPart := func(word string) bool { return otherPartPattern.MatchString(word) }
	return slices.Contains(words, model) && !slices.ContainsFunc(words, isOtherPart)
}
