package site

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// The round trip simulates a site whose truth is known, and compares the policies from its log and its GPU nodes.

const (
	trueSites         = 40
	guessedCPUsPerGPU = 16
)

var threePolicies = []string{"per-pod", "gang", "gang-topology"}

func TestNoGuessDecidesTheRoundTrip(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	shortSeeds := []uint64{1, 17, 20, 32} // small sites that have each feature between them
	for _, truth := range slices.Concat(drawSites(trueSites), drawAnyModelSites(trueSites)) {
		if !fulltest.IsOn() && !slices.Contains(shortSeeds, truth.seed) {
			continue
		}
		t.Run(fmt.Sprint(truth.seed), func(t *testing.T) {
			t.Logf("%+v", truth)
			log := truth.log(t)
			want := truth.delaysFrom(t, log)
			if queues := truth.scenarioFrom(t, log).Parsed().Queues; file.HasModelQueues(queues) && !truth.hasModelQuotas {
				t.Errorf("queues = %s, want none for a GPU model", file.Inline(queues))
			}

			withGPUs := lists.Filter(log, func(r sacctRow) bool { return r.gpus > 0 })
			if got := truth.delaysFrom(t, withGPUs); !slices.Equal(got, want) {
				t.Errorf("delays without the CPU partition = %v, want %v", got, want)
			}
			if got := truth.delaysFrom(t, lists.Map(log, withExcessDoubled)); !slices.Equal(got, want) {
				t.Errorf("delays with doubled requests = %v, want %v", got, want)
			}

			for _, today := range []string{"", "gang"} {
				o := Options{Policy: today, Purpose: Purpose{Use: ForInit}} // the uplinks are then today's, and no what-if
				fast, slow := truth.settleFrom(t, log, o, "1"), truth.settleFrom(t, log, o, "16")
				if fast.Facts != slow.Facts {
					t.Errorf("facts with slow uplinks = %+v, want %+v", slow.Facts, fast.Facts)
				}
			}
		})
	}
}

// A job that is admitted to a flavor whose nodes are too small would time out there for ever.
func TestKueueFinishesTheLargeJobsThatTakeAnyModel(t *testing.T) {
	sites := drawAnyModelSites(trueSites)
	if testing.Short() {
		sites = sites[:1]
	}
	for _, truth := range sites {
		for name, s := range map[string]*scenario.Scenario{"site": truth.scenario(t, threePolicies...), "log": truth.scenarioFrom(t, truth.log(t))} {
			runs := runAll(t, s, 1)
			perPod, kueue := delaysOf(runs[0]), delaysOf(runs[1])
			undone, _ := runs[1].Metrics.Get("work.undone_gpu_hours")
			if undone > 0 || kueue.WorkSeconds > 3*perPod.WorkSeconds {
				t.Errorf("the %s of %+v: Kueue leaves %.0f GPU-hours undone, and has %.0f against %.0f", name, truth, undone, kueue, perPod)
			}
		}
	}
}

// The figures have no bound. The test keeps those of the validation page true.
func TestTheRoundTripHasItsPublishedResult(t *testing.T) {
	fulltest.Only(t, "it replays 40 sites for a published figure")

	var misses, missesOfTopology int
	withQuotas, found := map[bool]int{}, map[bool]int{} // sites, by whether their quotas are by model
	sites := drawSites(trueSites)
	for _, truth := range sites {
		inferred := truth.scenarioFrom(t, truth.log(t))
		if truth.hasQuotas {
			withQuotas[truth.hasModelQuotas]++
		}
		if truth.hasQuotas && truth.hasItsQuotasIn(inferred) {
			found[truth.hasModelQuotas]++
		} else if truth.hasQuotas {
			t.Logf("%+v: the log shows %+v", truth, inferred.Parsed().Facts.Inferred())
		}

		if shown := inferred.Parsed().Facts.Inferred(); !truth.hasQuotas && shown.Quotas != "" {
			t.Errorf("%+v has no quotas, and the log shows %+v", truth, shown)
		}

		fromLog := runAll(t, inferred, study.UsualReplays)
		onSite := runAll(t, truth.scenario(t, threePolicies...), study.UsualReplays)

		best := lowestScore(fromLog)
		if isClearlyBehind(best, onSite) {
			misses++
			t.Logf("%+v: the log has %.0f, and the site %.0f", truth, lists.Map(fromLog, delaysOf), lists.Map(onSite, delaysOf))
		}
		if isClearlyBehind(slices.Index(threePolicies, "gang-topology"), onSite) {
			missesOfTopology++
		}
	}

	page, err := os.ReadFile("../../../docs/validation.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range []string{
		fmt.Sprintf("| the best from the log | %d of %d |", misses, len(sites)),
		fmt.Sprintf("| always Kueue with topology | %d of %d |", missesOfTopology, len(sites)),
		fmt.Sprintf("| for each team | %d of %d |", found[false], withQuotas[false]),
		fmt.Sprintf("| for each team and GPU model | %d of %d |", found[true], withQuotas[true]),
	} {
		if !strings.Contains(string(page), row) {
			t.Errorf("the validation page lacks the row %s", row)
		}
	}
}

// hasItsQuotasIn reports whether a scenario has quotas of the site's form for its teams, and all at which jobs waited are true.
func (s trueSite) hasItsQuotasIn(inferred *scenario.Scenario) bool {
	evident := inferred.Parsed().Facts.Inferred().EvidentQuotas()
	if evident == "" || file.HasModelQueues(inferred.Parsed().Queues) != s.hasModelQuotas {
		return false
	}
	for pair := range strings.SplitSeq(evident, ",") {
		isOfTeam := slices.ContainsFunc(trueTeams, func(team string) bool { return strings.HasPrefix(pair, team) })
		if !isOfTeam || !strings.HasSuffix(pair, fmt.Sprint("=", s.quotaGPUs())) {
			return false
		}
	}
	return true
}

// withExcessDoubled doubles the CPUs and the memory of a job that has more than the guessed share of its GPUs.
func withExcessDoubled(r sacctRow) sacctRow {
	if r.cpus > guessedCPUsPerGPU*r.gpus {
		r.cpus *= 2
	}
	return r
}

// settleFrom takes the ratio of the uplinks, or "" for the assumed one.
func (s trueSite) settleFrom(t *testing.T, log []sacctRow, o Options, uplinks string) *Site {
	t.Helper()
	o.Dir = "."
	o.Infers = true
	o.Changes = &quickstart.Changes{}
	o.Changes.SetTrace([]string{writeTemporary(t, "sacct.txt", asSacct(log))}, o.Dir)
	o.Changes.SetNodes(writeTemporary(t, "nodes.csv", s.gpuNodes()), o.Dir)
	if uplinks != "" {
		o.Changes.Set("--set", "fabric.levels.rack.oversubscription", uplinks)
	}

	settled, err := Settle(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	return settled
}

func writeTemporary(t *testing.T, name, content string) (path string) {
	t.Helper()
	path = filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func (s trueSite) scenarioFrom(t *testing.T, log []sacctRow) *scenario.Scenario {
	t.Helper()
	resolved, err := s.settleFrom(t, log, Options{}, "").Scenario()
	if err != nil {
		t.Fatal(err)
	}
	if err := resolved.Select(threePolicies); err != nil {
		t.Fatal(err)
	}
	return resolved
}

func (s trueSite) delaysFrom(t *testing.T, log []sacctRow) []metrics.Delays {
	t.Helper()
	return lists.Map(runAll(t, s.scenarioFrom(t, log), 2), delaysOf)
}

func runAll(t *testing.T, s *scenario.Scenario, replays int) []*metrics.Run {
	t.Helper()
	outcomes, err := study.Run(t.Context(), s.Config, study.Choices(s), study.Options{Replays: replays, OnlyDelays: true})
	if err != nil {
		t.Fatal(err)
	}
	return lists.Map(outcomes, func(o study.Outcome) *metrics.Run { return o.Measure() })
}

func delaysOf(r *metrics.Run) metrics.Delays { return metrics.DelaysOf(r.Metrics) }

// lowestScore returns a position among the runs.
func lowestScore(runs []*metrics.Run) int {
	return lists.Order(len(runs), func(i int) float64 { return metrics.ScoreSeconds(delaysOf(runs[i])) })[0]
}

// isClearlyBehind reports whether the run with the lowest score beats the one at a position.
func isClearlyBehind(at int, runs []*metrics.Run) bool {
	row := func(i int) *ranking.Candidate { return &ranking.Candidate{Runs: runs[i : i+1]} }
	sides, _ := ranking.Compare(row(lowestScore(runs)), row(at))
	return sides.Winner == ranking.A
}
