package kubernetes

import (
	"time"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

// promptExit is the time that an evicted pod is taken to need. A dump cannot show it, since such pods
// are gone. The preset has the whole grace period, which holds only for a program that ignores SIGTERM.
const promptExit = file.Duration(time.Second)

// readTiming gives the scenario the latencies that the dump shows, and those of a quiet control plane for
// the other steps. An imported run time already includes the job's initialisation. A dump that shows too
// little gets the timing of a log. No dump shows ties or operators, so those are always as for a log.
func (im *importer) readTiming() {
	im.file.Ties = "random"
	im.file.Notice = &file.Notice{After: file.Duration(time.Hour), Action: "suspend", RejectUnfit: true}
	im.file.Timing = file.Timing{Preset: file.LoggedTiming, Termination: new(promptExit)}

	lags, preset := im.lags, sim.Kubernetes
	if lags.Start == nil && lags.Release == nil && lags.Ready == nil {
		return
	}
	// beyond returns the part of a measured delay that other steps of the preset do not explain.
	beyond := func(measured time.Duration, steps int64) *file.Duration {
		return new(file.Duration(max(0, measured-time.Duration(steps)).Round(100 * time.Millisecond)))
	}
	none := new(file.Duration(0))
	timing := file.Timing{Preset: preset.Name, Termination: new(promptExit), Start: &file.StartUp{InitMin: none, InitMax: none}}
	if lags.Create != nil {
		timing.PodCreate = beyond(*lags.Create, preset.Unsuspend)
		timing.Jitter = new(file.Milli(1000)) // the measurement is a mean
	}
	if lags.Release != nil {
		timing.FinishLag = beyond(*lags.Release, 0)
	}
	switch {
	case lags.Start != nil:
		timing.Start.Median = beyond(*lags.Start, preset.Bind)
	case lags.Ready != nil:
		// The work then runs from PodsReady to Finished, which both follow the pods by about a second.
		steps := preset.ReadyLag
		if im.file.UsesTopology() {
			steps += preset.Ungate
		}
		timing.Start.Median = beyond(*lags.Ready, steps)
	}
	timing.Start.P99 = timing.Start.Median
	im.file.Timing = timing
	im.assume("%sthe control plane has the latencies of %d Workloads, and an evicted pod exits after %s",
		asImported, lags.Workloads, promptExit)
}
