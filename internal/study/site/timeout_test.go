package site

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/study"
)

// A gang of two pods is nearly never ready after 1m, and nearly always after 20m.
func TestNoRunOfTheInferenceHasAHopelessTimeout(t *testing.T) {
	log := "submit_hours,recorded_wait_hours,duration_hours,gpus\n"
	for i := range 120 {
		log += fmt.Sprintf("%d,0.1,1,16\n", 2*i)
	}

	for timeout, wantsTimeout := range map[string]bool{"1m": false, "20m": true} {
		o := Options{Dir: ".", Policy: "gang", Changes: &quickstart.Changes{}}
		o.Infers = true
		o.Changes.SetTrace([]string{writeTemporary(t, "log.csv", log)}, o.Dir)
		o.Changes.SetNodes("4x8", o.Dir)
		o.Changes.Set("--set", "timing.start", "{median: 4m, p99: 12m}")
		o.Changes.Set("--set", "waitForPodsReady.timeout", timeout)

		hadTimeout := make(chan bool, 100)
		ctx := study.Sharing(t.Context(), func(run study.Finished) {
			if run.Label == "gang" {
				hadTimeout <- run.Result.Config.PodsReady.Enabled
			}
		})
		settled, err := Settle(ctx, o)
		if err != nil {
			t.Fatal(err)
		}
		close(hadTimeout)

		if len(hadTimeout) == 0 {
			t.Fatalf("%s: the inference made no run under Kueue", timeout)
		}
		for got := range hadTimeout {
			if got != wantsTimeout {
				t.Errorf("%s: a run has a timeout = %v, want %v", timeout, got, wantsTimeout)
			}
		}
		if settled.Base.WaitForPodsReady == nil {
			t.Errorf("%s: the site has lost its timeout", timeout)
		}
	}
}
