package demand

import (
	"fmt"
	"regexp"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
)

// Expected is the work that a planner has stated for a new cluster, which has no log.
type Expected struct {
	Mix            string  `json:"mix,omitempty"` // "" if all jobs are listed
	MeanGPUs       float64 `json:"mean_gpus"`
	LargestJobGPUs float64 `json:"largest_job_gpus,omitempty"` // 0 if that is unknown

	PeriodSeconds float64 `json:"period_seconds,omitempty"` // in which the jobs arrive; 0 if that is unknown
}

// MadeUp begins an answer on the expected work of one scenario or several. It ends in a space, and is "" if all are nil.
func MadeUp(works ...*Expected) string {
	var mixes []string
	var means, largest, days []float64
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
		if w.PeriodSeconds > 0 {
			days = append(days, w.PeriodSeconds/(24*3600))
		}
		if w.LargestJobGPUs > 0 {
			largest = append(largest, w.LargestJobGPUs)
		}
	}
	if mixes == nil {
		return ""
	}

	sentence := fmt.Sprintf("Made-up jobs (%s) that ask for %s GPUs on average", text.List(mixes), text.Span(means, amountText))
	if days != nil {
		sentence += " for " + text.Span(days, amountText) + " days"
	}
	if largest != nil {
		sentence += "; the largest has " + text.Span(largest, amountText)
	}
	return sentence + ". "
}

// madeUpSubject matches the sentence of MadeUp where another follows on what was simulated.
var madeUpSubject = regexp.MustCompile(`^Made-up jobs \(.*\. Simulated `)

// WithoutDetails shortens a subject that begins with MadeUp to the form of a log's, for a caption. Any other stays as it is.
func WithoutDetails(subject string) string {
	return madeUpSubject.ReplaceAllString(subject, "Made-up input: ")
}

func amountText(amount float64) string {
	if amount < 10 {
		return text.Trimmed(amount, 1)
	}
	return text.Number(amount, 0)
}
