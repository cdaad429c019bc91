package verify

import (
	"fmt"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/traces"
)

// logReading is a small log, and what package traces must make of it. Nothing is simulated.
type logReading struct {
	Lines    []string          `yaml:"lines,required"`
	Timezone string            `yaml:"timezone"` // as in workload.trace, like the next two
	Arrivals string            `yaml:"arrivals"`
	Columns  map[string]string `yaml:"columns"`

	Refusal           []string           `yaml:"refusal"`           // parts of the error with which it must be refused
	Figures           map[string]float64 `yaml:"figures"`           // see compare
	SyntheticArrivals *bool              `yaml:"syntheticArrivals"` // the assumptions say so
}

func (e *logReading) compare(m *comparison) error {
	o := traces.Options{Arrivals: e.Arrivals, Columns: e.Columns}
	if e.Timezone != "" {
		zone, err := time.LoadLocation(e.Timezone)
		if err != nil {
			return err
		}
		o.Location = zone
	}
	t, err := traces.Read(strings.NewReader(strings.Join(e.Lines, "\n")+"\n"), "log", "", o)
	for i, part := range e.Refusal {
		m.record(fmt.Sprintf("refusal[%d]", i), err != nil && strings.Contains(err.Error(), part), part, fmt.Sprint(err))
	}
	if len(e.Refusal) > 0 {
		return nil
	}
	if err != nil {
		return err
	}

	last := t.Jobs[len(t.Jobs)-1]
	occupied := float64(float64(last.GPUs) * sec(last.Duration))
	expectEntries(m, "figures", e.Figures, map[string]float64{
		"jobs": float64(len(t.Jobs)), "requeues": float64(t.Requeues),
		// These are of the last job.
		"duration": sec(last.Duration), "occupiedGPUSeconds": occupied, "usefulGPUSeconds": occupied - t.RequeuedGPUSeconds,
	})
	assumptions, _ := t.TypedNotes()
	expectValue(m, "syntheticArrivals", e.SyntheticArrivals, assumptions.Has(notice.SyntheticArrivals))
	return nil
}
