package steps

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/report"
)

// gangsOn returns a log of gangs of two to four nodes, with some changes as pairs of a path and a value.
func gangsOn(t *testing.T, nodes string, pairs ...string) *scenario.Scenario {
	t.Helper()
	var log strings.Builder
	log.WriteString("submit_seconds,duration_seconds,gpus\n")
	for i := range 150 {
		fmt.Fprintf(&log, "%d,%d,%d\n", 1500*i, 3600+i*2713%9000, []int{8, 16, 32, 8, 16, 24}[i*7%6])
	}
	path := filepath.Join(t.TempDir(), "log.csv")
	if err := os.WriteFile(path, []byte(log.String()), 0o666); err != nil {
		t.Fatal(err)
	}
	return logOn(t, path, nodes, pairs...)
}

// logOn is gangsOn for the log in a file.
func logOn(t *testing.T, path, nodes string, pairs ...string) *scenario.Scenario {
	t.Helper()
	dir := filepath.Dir(path)
	var c quickstart.Changes
	c.SetTrace([]string{path}, dir)
	c.SetNodes(nodes, dir)
	for i := 0; i < len(pairs); i += 2 {
		c.Set("test", pairs[i], pairs[i+1])
	}
	start, err := quickstart.New(&c, dir, nil)
	if err != nil {
		t.Fatal(err)
	}

	start.SetSteps(true) // as a flag does
	return start.Scenario
}

// probed compares that log in steps.
func probed(t *testing.T, nodes string, pairs ...string) *report.Document {
	t.Helper()
	return inSteps(t, gangsOn(t, nodes, pairs...))
}

func inSteps(t *testing.T, s *scenario.Scenario) *report.Document {
	t.Helper()
	comparison, err := Run(t.Context(), s, study.Options{Replays: s.Replays})
	if err != nil {
		t.Fatal(err)
	}
	if err := comparison.SettleDoubts(t.Context(), study.Options{Replays: s.Replays}); err != nil {
		t.Fatal(err)
	}
	return study.Compare(s, comparison.Stored())
}

const ratio = "fabric.levels.rack.oversubscription"

// talkative are training models that communicate so much that hashed routes decide on topology.
const talkative = "{byGPUs: [{of: [{communication: 0.7}]}]}"

func TestAProbeAgreesWithTheRunThatStatesItsRatio(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, today := range []string{"null", "gang", "backfill"} {
		d := probed(t, "4x4x8", "today", today)
		if len(d.Probes) == 0 {
			t.Fatalf("today %s: there is no probe", today)
		}
		highestInVain, lowestThatPays := 1.0, 32.0
		for _, p := range d.Probes {
			pays := p.Pays
			stated := probed(t, "4x4x8", "today", today, ratio, fmt.Sprint(p.Oversubscription))
			if pays != addsTopology(d.Recommendation, stated.Recommendation) || stated.Probes != nil {
				t.Errorf("today %s: the probe is %+v, but stating it gives %q and the probes %v", today, p, stated.Recommendation.Changes, stated.Probes)
			}

			if pays {
				lowestThatPays = min(lowestThatPays, p.Oversubscription)
			} else {
				highestInVain = max(highestInVain, p.Oversubscription)
			}
		}
		if lowestThatPays != 2*highestInVain || len(d.Probes) > 3 {
			t.Errorf("today %s: the probes are %v, want at most three that enclose the ratio from which topology pays", today, d.Probes)
		}
	}
}

// The logs are drawn alike, with other loads. On the medium one, topology pays only without locality, which costs a further point.
func TestAProbeTriesEachSetupWithTopology(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, log := range []string{"calm", "medium", "busy"} {
		path := filepath.Join("testdata", log+".csv")
		guessed := inSteps(t, logOn(t, path, "3x11x8", "workload.start", "empty", "replays", "5"))
		verdicts := map[bool]int{}
		for _, p := range guessed.Probes {
			stated := inSteps(t, logOn(t, path, "3x11x8", "workload.start", "empty", "replays", "5", ratio, fmt.Sprint(p.Oversubscription))).Recommendation
			if p.Pays != addsTopology(guessed.Recommendation, stated) {
				t.Errorf("%s: the probe is %+v, but stating its ratio gives %q in place of %q", log, p, stated.Changes, guessed.Recommendation.Changes)
			}
			verdicts[p.Pays]++
		}
		if len(verdicts) != 2 {
			t.Errorf("%s: probes = %+v, want one that pays and one that does not", log, guessed.Probes)
		}
	}
}

func TestNoProbeIsMadeWhereUplinksCannotMatter(t *testing.T) {
	for name, d := range map[string]*report.Document{
		"one rack":      probed(t, "16x8"),
		"one pod a job": probed(t, "2x2x32"),
		"no models":     probed(t, "4x4x8", "workload.models", "null"),
	} {
		if d.Probes != nil {
			t.Errorf("%s: the probes are %v", name, d.Probes)
		}
	}
}

func TestAnIdleClusterIsProbedFromTheHighestRatio(t *testing.T) {
	d := probed(t, "4x16x8", "today", "backfill")
	if len(d.Probes) != 1 || d.Probes[0].Oversubscription != 16 {
		t.Errorf("the probes are %v", d.Probes)
	}
}

func TestAProbeGetsOneReplayOnALargeCluster(t *testing.T) {
	for name, c := range map[string]struct {
		scenario *scenario.Scenario
		want     int
	}{
		"256 nodes":                 {gangsOn(t, "16x16x8"), 5},
		"257 nodes":                 {gangsOn(t, "257x1x8"), 1},
		"257 nodes, stated replays": {gangsOn(t, "257x1x8", "replays", "5"), 5},
	} {
		if got := probeReplays(c.scenario, 5); got != c.want {
			t.Errorf("%s: %d replays, want %d", name, got, c.want)
		}
	}
}

func TestGuessedUplinksAloneRecommendNoTopology(t *testing.T) {
	for name, c := range map[string]struct {
		pairs     []string
		isAdvised bool
	}{
		"a guessed network":                   {nil, false},
		"stated flows":                        {[]string{"fabric.flows", "16"}, true},
		"a profile with flows":                {[]string{"fabric", "h100-roce"}, true},
		"a stated ratio":                      {[]string{ratio, "4"}, true},
		"a named profile with a stated ratio": {[]string{"fabric", "meta-24k", ratio, "7"}, true},
	} {
		r := probed(t, "4x4x8", append(c.pairs, "today", "gang", "workload.models", talkative)...).Recommendation
		if slices.Contains(r.Changes, "topology") != c.isAdvised || (r.NarrowUplinks == nil) != c.isAdvised {
			t.Errorf("%s: changes = %q, with narrow uplinks = %+v; want topology: %t", name, r.Changes, r.NarrowUplinks, c.isAdvised)
		}
	}
}

// addsTopology reports whether the recommendation for a stated ratio places jobs by topology. A first Kueue always has a Topology
// of hosts, so it counts only if the guessed ratio does not call for it too.
func addsTopology(guessed, stated *metrics.Recommendation) bool {
	has := func(r *metrics.Recommendation, change string) bool { return slices.Contains(r.Changes, change) }
	return has(stated, "topology") || has(stated, "locality") || has(stated, "gang-admission") && !has(guessed, "gang-admission")
}
