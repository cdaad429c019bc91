package cli

import (
	"cmp"
	"compress/gzip"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

const comparedPolicies = "per-pod,gang,gang-topology"

// A judgedOutput has the parts of the JSON of run and sweep that the tests of the standings read.
type judgedOutput struct {
	Runs    []metrics.Run
	Finding struct {
		Standings []ranking.RowStanding
		Axes      []struct{ Standings []ranking.RowStanding }
	}
}

func judgedBy(t *testing.T, command string) (output judgedOutput) {
	t.Helper()
	out, _ := gangplan(t, exitOK, words(command+" -o json")...)
	if err := json.Unmarshal([]byte(out), &output); err != nil {
		t.Fatal(err)
	}
	return output
}

func TestRunAndSweepHaveTheSameStandingsInAnyOrder(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	write(t, "s.yaml", scenarioHead+"cluster: {synthetic: {hosts: 4, gpus: 8}}\nworkload: {synthetic: {mix: llm, jobs: 60, load: 0.9}, start: empty}\nreplays: 3\n")
	byRow := func(rows []ranking.RowStanding) map[string]ranking.RowStanding {
		named := map[string]ranking.RowStanding{}
		for _, row := range rows {
			named[fmt.Sprint(row.Of, row.IsPacked)] = row
		}
		return named
	}

	want := byRow(judgedBy(t, "run -f s.yaml --policy "+comparedPolicies).Finding.Standings)
	for name, got := range map[string][]ranking.RowStanding{
		"another order": judgedBy(t, "run -f s.yaml --policy gang-topology,gang,per-pod").Finding.Standings,
		"a sweep":       judgedBy(t, "sweep -f s.yaml --out swept --plots=false --vary seed=1 --vary policy="+comparedPolicies).Finding.Axes[0].Standings,
	} {
		if len(got) != 5 || !reflect.DeepEqual(byRow(got), want) {
			t.Errorf("%s: standings = %+v, want the five of %+v", name, got, want)
		}
	}
	if got := judgedBy(t, "run -f s.yaml --packing=false --policy "+comparedPolicies).Finding.Standings; len(got) != 3 {
		t.Errorf("with --packing=false: standings = %+v, want only the asked rows", got)
	}
}

const judgedReplays, furtherReplays = 5, 20

// One run has all replays. Its first five are those of an ordinary comparison, and its first alone gives the baseline.
func TestFurtherReplaysBearOutTheStandings(t *testing.T) {
	shared := fulltest.Shared(t)
	page, err := os.ReadFile("../../../docs/validation.md")
	if err != nil {
		t.Fatal(err)
	}
	months := teamMonths(t, shared)
	if len(months) != 12 {
		t.Fatalf("%d logs, want 12", len(months))
	}
	t.Chdir(t.TempDir())

	tallies := map[int]standingTally{1: {}, judgedReplays: {}}
	for _, name := range slices.Sorted(maps.Keys(months)) {
		for _, racks := range writeTeamMonth(t, name+".csv", months[name]) {
			command := fmt.Sprintf("run %s.csv --nodes %dx2x8 --policy %s --replays %d", name, racks, comparedPolicies, judgedReplays+furtherReplays)
			runs := judgedBy(t, command).Runs
			further := standingsByReplays(runs, judgedReplays, judgedReplays+furtherReplays)
			for replays, tally := range tallies {
				for _, row := range tally.add(standingsByReplays(runs, 0, replays), further) {
					t.Logf("%s on %d racks, judged by %d: contradicted %+v", name, racks, replays, row)
				}
			}
		}
	}

	for replays, tally := range tallies {
		if row := tally.row(replays); !strings.Contains(string(page), row) {
			t.Errorf("docs/validation.md lacks the row\n%s", row)
		}
	}
}

// standingsByReplays judges some runs as if they had only the replays from one position up to another.
func standingsByReplays(runs []metrics.Run, from, to int) []ranking.RowStanding {
	runs = lists.Map(runs, func(r metrics.Run) metrics.Run { return withOnlyReplays(r, from, to) })
	return ranking.Rank(ranking.ByPolicy(runs)).Standings
}

func withOnlyReplays(r metrics.Run, from, to int) metrics.Run {
	r.Replays = r.Replays[from:to]
	r.Metrics = lists.Map(r.Metrics, func(v metrics.Value) metrics.Value {
		if r.Replays[0].Metrics.Has(v.Name) {
			v.Number = stats.Mean(lists.Map(r.Replays, func(replay metrics.Replay) float64 {
				number, _ := replay.Metrics.Get(v.Name)
				return number
			}))
		}
		return v
	})
	if r.Packed != nil {
		r.Packed = new(withOnlyReplays(*r.Packed, from, to))
	}
	return r
}

// A standingTally counts the rows of each standing.
type standingTally map[ranking.Standing]struct{ rows, contradicted, changed int }

// add counts the rows of one comparison, and returns those that the further replays contradict.
func (tally standingTally) add(judged, further []ranking.RowStanding) (contradicted []ranking.RowStanding) {
	leads := func(row ranking.RowStanding) bool { return row.Standing == ranking.Leads }
	leader := further[slices.IndexFunc(judged, leads)].Delays
	for i, row := range judged {
		count := tally[row.Standing]
		count.rows++
		if contradicts(row.Standing, further[i].Delays, leader) {
			count.contradicted++
			contradicted = append(contradicted, row)
		}
		if (row.Standing == ranking.Behind) != (further[i].Standing == ranking.Behind) {
			count.changed++
		}
		tally[row.Standing] = count
	}
	return contradicted
}

func contradicts(standing ranking.Standing, own, leader metrics.Delays) bool {
	ratio := metrics.ScoreSeconds(own) / metrics.ScoreSeconds(leader)
	switch standing {
	case ranking.Behind:
		return ratio < 1
	case ranking.Level:
		return max(ratio, 1/ratio) > 1.25
	case ranking.Trades:
		return (own.WorkSeconds < leader.WorkSeconds) == (own.JobSeconds < leader.JobSeconds)
	}
	return false
}

// row returns that of the table in docs/validation.md.
func (tally standingTally) row(replays int) string {
	row := fmt.Sprintf("| %d |", replays)
	for _, standing := range []ranking.Standing{ranking.Behind, ranking.Level, ranking.Trades} {
		row += fmt.Sprintf(" %d of %d |", tally[standing].contradicted, tally[standing].rows)
	}

	rows, changed := 0, 0
	for _, count := range tally {
		rows += count.rows
		changed += count.changed
	}
	return row + fmt.Sprintf(" %d | %d of %d |", tally[ranking.Undecided].rows, changed, rows)
}

// A teamJob has its times in seconds.
type teamJob struct{ submit, duration, gpus float64 }

func mostGPUsOf(jobs []teamJob) float64 {
	return slices.Max(lists.Map(jobs, func(j teamJob) float64 { return j.gpus }))
}

// teamMonths returns each month of one team of Venus or Philly that has 200 to 2,000 GPU jobs, and a job of at least 16 GPUs.
func teamMonths(t *testing.T, shared string) map[string][]teamJob {
	number := func(cell string) float64 {
		v, err := strconv.ParseFloat(cell, 64)
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
	months := map[string][]teamJob{}
	add := func(name string, job teamJob) {
		if job.gpus > 0 {
			months[name] = append(months[name], job)
		}
	}

	eachRowOf(t, filepath.Join(shared, "traces/helios-venus/jobs.csv.gz"), func(cell func(string) string) {
		add("venus-"+cell("queue"), teamJob{number(cell("submit_seconds")), number(cell("duration_seconds")), number(cell("gpus"))})
	})
	eachRowOf(t, filepath.Join(shared, "traces/philly-derived/philly_jobs_pollux_sia.csv.gz"), func(cell func(string) string) {
		at, err := time.Parse(time.DateTime, cell("timestamp"))
		if err != nil {
			t.Fatal(err)
		}
		name := fmt.Sprintf("philly-%s-%d", cell("cluster"), at.Month())
		add(name, teamJob{float64(at.Unix()), number(cell("duration")), number(cell("num_gpus"))})
	})

	maps.DeleteFunc(months, func(_ string, jobs []teamJob) bool {
		return len(jobs) < 200 || len(jobs) > 2000 || mostGPUsOf(jobs) < 16
	})
	return months
}

// eachRowOf reads a gzipped CSV file with a header.
func eachRowOf(t *testing.T, path string, visit func(cell func(column string) string)) {
	f, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	unzipped, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	rows, err := csv.NewReader(unzipped).ReadAll()
	if err != nil {
		t.Fatal(err)
	}

	for _, row := range rows[1:] {
		visit(func(column string) string { return row[slices.Index(rows[0], column)] })
	}
}

// writeTeamMonth writes a log, and returns the racks of 16 GPUs that it loads to at most 75 % and 55 %. The real sizes are unknown.
func writeTeamMonth(t *testing.T, path string, jobs []teamJob) []int {
	slices.SortFunc(jobs, func(a, b teamJob) int {
		return cmp.Or(cmp.Compare(a.submit, b.submit), cmp.Compare(a.duration, b.duration), cmp.Compare(a.gpus, b.gpus))
	})
	first, last := jobs[0].submit, jobs[len(jobs)-1].submit

	var log strings.Builder
	gpuSeconds := 0.0
	for i, j := range jobs {
		fmt.Fprintf(&log, "j%d,%.0f,%.0f,%.0f\n", i, j.submit-first, max(1, j.duration), j.gpus)
		gpuSeconds += j.duration * j.gpus
	}
	write(t, path, "id,submit_seconds,duration_seconds,gpus\n"+log.String())

	const rackGPUs = 16
	demand := gpuSeconds / (last - first) / rackGPUs
	fewest := math.Ceil(mostGPUsOf(jobs)/rackGPUs) + 1
	busy := max(fewest, math.Ceil(demand/0.75))
	return []int{int(busy), int(max(busy+1, math.Ceil(demand/0.55)))}
}
