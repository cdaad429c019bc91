package file

import (
	"encoding/json"

	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/workloads"
)

// RunTime is one duration, or a log-normal one that the seed draws for each copy of a job.
type RunTime struct {
	Median Duration `yaml:"median,required,short"` // half of the copies run for at most this time
	P99    Duration `yaml:"p99,positive"`          // at least median; default: every copy takes the median
}

// IsDrawn reports whether the copies differ.
func (t RunTime) IsDrawn() bool { return t.P99 > t.Median }

// IsPlain reports whether the field is a single duration. It is then written and hashed as one.
func (t RunTime) IsPlain() bool { return t.P99 == 0 }

// Mean returns the ns that a copy takes on average. A long tail puts that far above the median.
func (t RunTime) Mean() int64 {
	if !t.IsDrawn() {
		return int64(t.Median)
	}
	mean := rng.LogNormalsOf(float64(t.Median), float64(t.P99)).Mean()
	return int64(min(mean, float64(workloads.MaxTime)))
}

// MarshalJSON serves the fingerprints of a file.
func (t RunTime) MarshalJSON() ([]byte, error) {
	if t.IsPlain() {
		return json.Marshal(t.Median)
	}
	return json.Marshal([]Duration{t.Median, t.P99})
}
