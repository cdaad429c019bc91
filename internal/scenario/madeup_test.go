package scenario

import (
	"math"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/sim"
)

func mustResolveText(t *testing.T, text string) *Scenario {
	t.Helper()
	s, err := resolveText(text)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestOnlyAMixAloneStartsWarmAndIsMeasuredOverItsArrivals(t *testing.T) {
	const (
		mix    = "synthetic: {mix: llm, load: 0.9, jobs: 200}"
		listed = "jobs: [{id: a, count: 9, submitEvery: 1h, gpus: 8, duration: 9h}]"
	)
	for text, want := range map[string]struct {
		isWarm bool
		window sim.WindowKind
	}{
		"workload: {" + mix + "}":                 {true, sim.WindowArrivals},
		"workload: {" + mix + ", start: warm}":    {true, sim.WindowArrivals},
		"workload: {" + mix + "}\nuntil: 1d":      {true, sim.WindowAuto},
		"workload: {" + mix + "}\nwindow: own":    {true, sim.WindowOwn},
		"workload: {" + mix + ", start: empty}":   {false, sim.WindowAuto},
		"workload: {" + listed + "}":              {false, sim.WindowAuto},
		"workload: {" + listed + ", " + mix + "}": {false, sim.WindowAuto},
	} {
		c := mustResolveText(t, text).Config
		if c.Warm != want.isWarm || c.Window.Kind != want.window || c.Timing.Name != sim.Instant.Name {
			t.Errorf("%s: warm = %t, window = %v, timing = %s, want %+v and instant", text, c.Warm, c.Window.Kind, c.Timing.Name, want)
		}
	}
}

func TestDrawnDurationsCountWithTheirMean(t *testing.T) {
	const (
		entry = "{id: t, gpus: 8, submitEvery: 30m, arrivals: random, duration: {median: 24h, p99: 480h}}"
		week  = 7 * 24
	)
	sigma := math.Log(20) / 2.3263478740408411
	meanHours := 24 * math.Exp(sigma*sigma/2)

	// 1. The load is the stated one under every seed.
	for _, seed := range []string{"1", "2"} {
		expected := mustResolveText(t, "seed: "+seed+"\nworkload: {jobs: ["+entry+"]}").Expected
		if want := 8 * meanHours / 0.5; math.Abs(expected.MeanGPUs/want-1) > 0.001 {
			t.Errorf("seed %s: the jobs ask for %g GPUs, want %g", seed, expected.MeanGPUs, want)
		}
	}

	// 2. Ten mean durations are longer than four weeks here, although ten medians are not.
	longer := strings.NewReplacer("24h", "48h", "480h", "960h", "30m", "12h").Replace(entry)
	period := mustResolveText(t, "workload: {jobs: ["+longer+"]}").Expected.PeriodSeconds / 3600
	if want := 20 * meanHours; period <= 4*week || math.Abs(period/want-1) > 0.001 {
		t.Errorf("the jobs arrive for %gh, want %gh", period, want)
	}
}

func TestADurationNeedsAMedianBelowItsP99(t *testing.T) {
	for duration, want := range map[string]string{
		"{median: 2h, p99: 1h}": "duration.p99: ",
		"{median: 0, p99: 1h}":  "duration.median: ",
		"-1m":                   "duration: ",
	} {
		_, err := resolveText("workload: {jobs: [{id: a, gpus: 8, duration: " + duration + "}]}")
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: error = %v, want one at %q", duration, err, want)
		}
	}
}

func TestOnlyAStatedRatioThatLimitsNothingGetsACaveat(t *testing.T) {
	const cluster = `cluster:
  levels: [zone, rack, host]
  nodes:
  - {name: a, gpus: 8, path: [z0, r0]}
  - {name: b, gpus: 8, path: [z0, r1]}
  - {name: c, gpus: 8, path: [z1, r2]}
  - {name: d, gpus: 8, path: [z1, r3]}
`
	for zone, want := range map[string]bool{
		"{oversubscription: 4}":                  true,
		"{oversubscription: 2}":                  true,
		"{oversubscription: 1}":                  false,
		"{oversubscription: 16}":                 false,
		"{oversubscription: 4, efficiency: 0.5}": false,
	} {
		s := mustResolveText(t, cluster+"fabric: {profile: h100-ndr, levels: {rack: {oversubscription: 4}, zone: "+zone+"}}")
		if s.Warnings.Has(idleRatio) != want {
			t.Errorf("zone %s: warnings = %v, names the ratio: want %t", zone, s.Warnings, want)
		}
	}
}

func TestOnlyAStatedTimeoutOfAMixIsSaidToBeIgnored(t *testing.T) {
	for timeout, want := range map[string]int{"{}": 0, "{timeout: 5m}": 1} {
		s := resolveVersion(t, "v1", "workload: {"+shortMix+"}, policies: [volcano], waitForPodsReady: "+timeout)
		if ignored := s.NotesOn(s.Policies[0]).IgnoredSettings(); len(ignored) != want {
			t.Errorf("waitForPodsReady: %s: Volcano ignores %v, want %d settings", timeout, ignored, want)
		}
	}
}
