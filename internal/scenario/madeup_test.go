package scenario

import (
	"math"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func mustResolveText(t *testing.T, text string) *Scenario {
	t.Helper()
	s, err := resolveText(text)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestOnlyAMixThatOutlastsItsArrivalsMissesItsLoad(t *testing.T) {
	const large = "cluster: {synthetic: {racks: 8, hosts: 16, gpus: 8}}\n"
	for text, want := range map[string]bool{
		large + "workload: {synthetic: {mix: deep-learning, load: 0.9, jobs: 2000}}":              true,
		large + "workload: {synthetic: {mix: deep-learning, load: 0.9, jobs: 2000}, start: warm}": false,
		"workload: {synthetic: {mix: llm, load: 0.8, jobs: 4000}}":                                false,
		"workload: {jobs: [{id: batch, count: 9, gpus: 8, duration: 9d}]}":                        false,
	} {
		notes := mustResolveText(t, text).Warnings.Only(notice.MissedLoad)
		if (len(notes) == 1) != want || want && notes[0].FailsStrict() {
			t.Errorf("%s: notes = %v, want one that passes --strict: %t", text, notes, want)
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
