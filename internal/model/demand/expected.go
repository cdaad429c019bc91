package demand

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
)

// Expected is the work that a planner has stated for a new cluster, which has no log.
type Expected struct {
	Mix            string  `json:"mix,omitempty"` // "" if all jobs are listed
	MeanGPUs       float64 `json:"mean_gpus"`
	LargestJobGPUs float64 `json:"largest_job_gpus,omitempty"` // 0 if that is unknown
}

// MadeUp begins an answer on the expected work of one scenario or several. It ends in a space, and is "" if all are nil.
func MadeUp(works ...*Expected) string {
	var mixes []string
	var means, largest []float64
	for _, w := range works {
		if w == nil {
			continue
		}
		mix := "as listed"
		if w.Mix != "" {
			mix = "mix " + w.Mix
		}
		mixes = lists.AppendNew(mixes, mix)
		means = append(means, w.MeanGPUs)
		if w.LargestJobGPUs > 0 {
			largest = append(largest, w.LargestJobGPUs)
		}
	}
	if mixes == nil {
		return ""
	}

	sentence := fmt.Sprintf("Made-up jobs (%s) that ask for %s GPUs on average", text.List(mixes), text.Span(means, gpusText))
	if largest != nil {
		sentence += "; the largest has " + text.Span(largest, gpusText)
	}
	return sentence + ". "
}

func gpusText(gpus float64) string {
	if gpus < 10 {
		return text.Trimmed(gpus, 1)
	}
	return text.Number(gpus, 0)
}
