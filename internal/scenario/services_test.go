package scenario

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/model/hardware"
)

func TestOnlyAListedJobOfTheWholePeriodIsAService(t *testing.T) {
	const team = "{id: a, gpus: 8, duration: 1h, submitEvery: 6h, arrivals: random}"
	for fields, want := range map[string][]string{
		"workload: {jobs: [" + team + ", {id: s, gpus: 8, duration: 28d}]}":                     {"s"},
		"workload: {jobs: [" + team + ", {id: s, gpus: 8, duration: 27d}]}":                     nil,
		"workload: {jobs: [" + team + ", {id: s, count: 2, gpus: 8, duration: 90d}]}":           {"s-0", "s-1"},
		"workload: {jobs: [" + team + ", {id: s, gpus: 8, duration: 90d}]}\nscale: {demand: 2}": {"s", "s~2"},
		"workload: {jobs: [{id: a, gpus: 8, duration: 1h}, {id: b, gpus: 8, duration: 90d}]}":   nil,
		"workload: {jobs: [{id: a, gpus: 8, duration: 90d, count: 2, submitEvery: 1h}]}":        nil,
	} {
		c := resolveWorkload(t, fields).Config
		var got []string
		for _, j := range c.Expanded().Jobs {
			if hardware.Of(c).Services.Has(&j) {
				got = append(got, j.ID)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: services = %v, want %v", fields, got, want)
		}
	}
}
