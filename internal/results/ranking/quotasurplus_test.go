package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestASurplusOfQuotaIsNamedOnlyBesideItsTimeouts(t *testing.T) {
	twice := &hardware.QuotaSurplus{GPUs: 64, QuotaGPUs: 128}
	for name, c := range map[string]struct {
		surplus          *hardware.QuotaSurplus
		timeouts, booked float64
		want             bool
	}{
		"admitted jobs lack nodes": {twice, 100, 500, true},
		"no timeouts":              {twice, 0, 500, false},
		"most are preemptions":     {twice, 2, 500, false},
		"pods only start slowly":   {twice, 100, 0, false},
		"no surplus":               {nil, 100, 500, false},
	} {
		run := &metrics.Run{Metrics: metrics.Values{{Name: metrics.Requeues, Number: 120}, {Name: timeouts, Number: c.timeouts}, {Name: bookedQuota, Number: c.booked}}}
		run.Setup = &metrics.Setup{QuotaSurplus: c.surplus}
		if got := excessQuotaNotes([]*Candidate{{Runs: []*metrics.Run{run}}}).Has(notice.ExcessQuotas); got != c.want {
			t.Errorf("%s: note = %t, want %t", name, got, c.want)
		}
	}
}

func TestTheLargestSurplusIsNamed(t *testing.T) {
	withQuota := func(gpus float64) *Candidate {
		run := &metrics.Run{Metrics: metrics.Values{{Name: metrics.Requeues, Number: 9}, {Name: timeouts, Number: 9}, {Name: bookedQuota, Number: 5}}}
		run.Setup = &metrics.Setup{QuotaSurplus: &hardware.QuotaSurplus{GPUs: 64, QuotaGPUs: gpus}}
		return &Candidate{Name: whole(gpus), Runs: []*metrics.Run{run}}
	}
	notes := excessQuotaNotes([]*Candidate{withQuota(80), withQuota(96)})
	if want := surplusNote(&hardware.QuotaSurplus{GPUs: 64, QuotaGPUs: 96}, "under 96, "); len(notes) != 1 || notes[0].Text != want.Text {
		t.Errorf("notes = %v, want %q", notes, want.Text)
	}
}
