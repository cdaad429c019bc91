package rundir

import (
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"math"
	"math/big"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/reporttest"
	"github.com/gangplan/gangplan/internal/format/parquet"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/workloads"
)

// recordOf runs reporttest.DeadlockingJobs under a policy.
func recordOf(t *testing.T, label, policy string) Record {
	t.Helper()
	r, transitions := reporttest.Simulate(t, policy, func(cfg *sim.Config) { cfg.Until = reporttest.Hour }, reporttest.DeadlockingJobs()...)
	return Record{Label: label, Result: r, Transitions: transitions, Manifest: Manifest{Version: "v0.1.0",
		Scenario: Input{"gridlock.yaml", "sha256:00"}, Parameters: map[string]string{"ties": "first", "profile": "spread"}}}
}

func mustWrite(t *testing.T, dir string, records ...Record) {
	t.Helper()
	warnings, err := Write(dir, records)
	if err != nil {
		t.Fatal(err)
	}
	if len(warnings) > 0 && strconv.IntSize == 32 {
		t.Skip(warnings[0]) // 32-bit builds have no Parquet
	}
}

// files returns the content of every file under a folder.
func files(t *testing.T, dir string) map[string]string {
	t.Helper()
	all := map[string]string{}
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		b, err := os.ReadFile(path)
		name, _ := filepath.Rel(dir, path)
		all[filepath.ToSlash(name)] = string(b)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func TestRunDirFiles(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "out")
	mustWrite(t, dir, recordOf(t, "per-pod", "per-pod"), recordOf(t, "gang/strict", "gang"))
	var want []string
	for _, run := range []string{"gang_strict", "per-pod"} {
		for _, f := range []string{"decisions.parquet", "jobs.parquet", "ledger.parquet", "manifest.json", "queues.parquet", "summary.json"} {
			want = append(want, run+"/"+f)
		}
	}
	if got := slices.Sorted(maps.Keys(files(t, dir))); !slices.Equal(got, want) {
		t.Errorf("files %v, want %v", got, want)
	}
}

// Equal records give equal bytes.
func TestDeterminismOfRunDirs(t *testing.T) {
	a, b := t.TempDir(), t.TempDir()
	for _, dir := range []string{a, b} {
		if _, err := Write(dir, []Record{recordOf(t, "per-pod", "per-pod")}); err != nil {
			t.Fatal(err)
		}
	}
	if !maps.Equal(files(t, a), files(t, b)) {
		t.Error("two runs of the same scenario wrote different bytes")
	}
}

func TestManifest(t *testing.T) {
	dir := t.TempDir()
	r := recordOf(t, "gang/strict", "gang")
	if _, err := Write(dir, []Record{r}); err != nil {
		t.Fatal(err)
	}
	m, err := ReadManifest(filepath.Join(dir, "gang_strict"))
	if err != nil {
		t.Fatal(err)
	}
	if m.Label != "gang/strict" || m.Policy != "gang" || m.Seed != 7 || m.Digest != metrics.HexDigest(r.Result.Digest) ||
		m.Timing != "instant" || m.UntilNanos != reporttest.Hour || m.Version != "v0.1.0" || m.Parameters["ties"] != "first" {
		t.Errorf("manifest %+v", m)
	}
	text := files(t, dir)["gang_strict/manifest.json"]
	host, _ := os.Hostname()
	if host != "" && strings.Contains(text, host) {
		t.Error("the host's name is in the manifest")
	}
	for _, list := range []string{`"inputs": []`, `"assumptions": []`} {
		if !strings.Contains(text, list) {
			t.Errorf("no %s in %s", list, text)
		}
	}
}

// summary.json has metrics, verdicts, exact sums and the final rates needed for extension.
func TestSummary(t *testing.T) {
	dir := t.TempDir()
	r, transitions := reporttest.Simulate(t, "per-pod", nil, reporttest.DeadlockingJobs()...)
	if _, err := Write(dir, []Record{{Label: "per-pod", Result: r, Transitions: transitions}}); err != nil {
		t.Fatal(err)
	}
	var s metrics.Summary
	if err := json.Unmarshal([]byte(files(t, dir)["per-pod/summary.json"]), &s); err != nil {
		t.Fatal(err)
	}
	if s.Policy != "per-pod" || s.EndNanos != r.End || len(s.Metrics) != len(metrics.All()) {
		t.Errorf("summary of %s, end %d, %d metrics", s.Policy, s.EndNanos, len(s.Metrics))
	}
	if len(s.Verdicts) != 1 || s.Verdicts[0].Kind != "deadlock" || !slices.Equal(s.Verdicts[0].Jobs, []string{"A", "B"}) {
		t.Errorf("verdicts %v", s.Verdicts)
	}
	held := s.Models[0].Accounts[ledger.Held]
	if s.Models[0].Model != "H100" || held.Account != "held" || held.Held != 8000 || s.Models[0].Running != 0 {
		t.Errorf("a deadlock that holds %+v", s.Models[0])
	}
}

// The exact sums of a model add up to its capacity times the run's length.
func TestSummarySumsAreExact(t *testing.T) {
	r := recordOf(t, "per-pod", "per-pod").Result
	sum := new(big.Int)
	for _, a := range metrics.NewMeasurement(r).Summary("per-pod").Models[0].Accounts {
		n, ok := new(big.Int).SetString(a.Sum, 10)
		if !ok {
			t.Fatalf("%s is %q", a.Account, a.Sum)
		}
		sum.Add(sum, n)
	}
	if want := new(big.Int).Mul(big.NewInt(8000), big.NewInt(reporttest.Hour)); sum.Cmp(want) != 0 {
		t.Errorf("the accounts sum to %v, want %v", sum, want)
	}
}

func open(t *testing.T, path string) *parquet.Table {
	t.Helper()
	table, meta, err := parquet.OpenParquet(path)
	if err != nil {
		t.Fatal(err)
	}
	if len(meta) != 2 || meta[0][0] != "gangplan.manifest" || !json.Valid([]byte(meta[0][1])) || meta[1][0] != "gangplan.columns" {
		t.Errorf("%s: metadata %v", path, meta)
	}
	var columns map[string]struct{ Unit, Doc string }
	if err := json.Unmarshal([]byte(meta[1][1]), &columns); err != nil {
		t.Fatal(err)
	}
	for _, c := range table.Columns() {
		if in := columns[c.Name]; c.Doc == "" || c.Unit == "" || in.Doc != c.Doc || in.Unit != c.Unit {
			t.Errorf("%s: column %s has unit %q and doc %q, in JSON %v", path, c.Name, c.Unit, c.Doc, in)
		}
	}
	return table
}

// Events that never happened are null, so column averages skip them.
func TestJobsParquet(t *testing.T) {
	dir := t.TempDir()
	jobs := append(reporttest.DeadlockingJobs(), reporttest.Gang("huge", 5, 9, 60))
	r, transitions := reporttest.Simulate(t, "gang", nil, jobs...)
	mustWrite(t, dir, Record{Label: "gang", Result: r, Transitions: transitions})
	table := open(t, filepath.Join(dir, "gang", "jobs.parquet"))
	cell := func(name string, row int) any {
		column := table.Index(name)
		switch {
		case table.IsNull(column, row):
			return nil
		case table.Columns()[column].Kind == parquet.String:
			return table.Strings(column)[row]
		case table.Columns()[column].Kind == parquet.Bool:
			return table.Bools(column)[row]
		}
		return table.Int64s(column)[row]
	}
	for _, c := range []struct {
		column string
		row    int
		want   any
	}{
		{"id", 0, "A"}, {"job", 1, int64(1)}, {"queue", 0, "default"}, {"tenant", 0, "team"}, {"state", 0, "finished"},
		{"wait_ns", 1, 600 * reporttest.Second}, {"jct_ns", 1, 1200 * reporttest.Second}, {"run_ns", 1, 600 * reporttest.Second}, {"gpus_milli", 0, int64(8000)}, {"pods", 0, int64(8)},
		{"state", 2, "queued"}, {"never_fits", 2, true}, {"wait_ns", 2, nil}, {"finish_ns", 2, nil}, {"first_admit_ns", 2, nil},
		{"submit_ns", 2, 5 * reporttest.Second}, {"evictions_pods_ready", 0, int64(0)},
	} {
		if got := cell(c.column, c.row); got != c.want {
			t.Errorf("%s of job %d is %v, want %v", c.column, c.row, got, c.want)
		}
	}
	if !table.IsNull(table.Index("allreduce_slowdown"), 0) {
		t.Error("a job without an all-reduce has a slowdown")
	}
}

// A row has the job's request, GPU-time and verdicts.
func TestJobsTableOfAJob(t *testing.T) {
	r := reporttest.Result(3, 8)
	r.Config.Jobs[0].Model = &workloads.ModelProfile{Name: "bert-large"}
	r.Config.Jobs[1].Queue = "vision" // a LocalQueue
	r.Config.Jobs[1].PodSets = []workloads.PodSet{{Name: "launcher"}, {Name: "workers", Models: []string{"h100", "a100"}}}
	reporttest.Finish(&r.Jobs[0], 10, 600)
	r.Jobs[0].Spent.Settle(&ledger.Stretch{Milli: 8000, Wall: 2 * reporttest.Hour, Useful: reporttest.Hour, Unshared: reporttest.Hour * 3 / 2})
	r.Jobs[0].Spent.Lose(&ledger.Stretch{Milli: 4000, Wall: reporttest.Hour})
	r.Jobs[1].Refusal = sim.ReasonShape
	r.Findings = []sim.Finding{{Kind: sim.Deadlock, Jobs: []int32{1, 2}}, {Kind: sim.Deadlock, Jobs: []int32{2}}, {Kind: sim.Starvation, Jobs: []int32{2}}}
	table := wholeTable(jobsTable, &Record{Result: r})
	for _, c := range []struct {
		column string
		want   [3]string
	}{
		{"profile", [3]string{"bert-large"}}, {"local_queue", [3]string{1: "vision"}}, {"gpu_models", [3]string{1: "h100,a100"}},
		{"refusal", [3]string{1: "shape"}}, {"verdicts", [3]string{1: "deadlock", 2: "deadlock,starvation"}}, {"queue", [3]string{"default", "default", "default"}},
	} {
		if values := table.Strings(table.Index(c.column)); [3]string(values) != c.want {
			t.Errorf("%s is %q, want %q", c.column, values, c.want)
		}
	}
	for column, want := range map[string]float64{"useful_gpu_hours": 8, "stall_locality_gpu_hours": 4, "stall_contention_gpu_hours": 4, "lost_gpu_hours": 4, "bounded_slowdown": 6.1} {
		if got := table.Float64s(table.Index(column))[0]; got != want {
			t.Errorf("%s is %v, want %v", column, got, want)
		}
	}
	if stable := table.Int64s(table.Index("stable_id"))[0]; uint64(stable) != r.Config.Jobs[0].StableID() {
		t.Errorf("stable id %x", stable)
	}
}

func TestJobsTableHidesWaitsOfCarriedJobs(t *testing.T) {
	r := reporttest.Result(1)
	reporttest.Finish(&r.Jobs[0], 10, 20)
	r.Jobs[0].Carried = true
	table := wholeTable(jobsTable, &Record{Result: r})
	if !table.IsNull(table.Index("wait_ns"), 0) || table.IsNull(table.Index("start_ns"), 0) {
		t.Error("a carried job has a wait, or has not started")
	}
}

// exactColumn reads a column of decimals from a Parquet file. The amounts of these tests fit into 64 bits.
func exactColumn(t *testing.T, path string, column int) (amounts []ledger.Uint128) {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	header, next, err := parquet.TextRows(data, func(int64) error { return nil })
	if err != nil {
		t.Fatal(err)
	}

	cells := make([]string, len(header))
	for err = next(cells); err == nil; err = next(cells) {
		amount, err := strconv.ParseUint(cells[column], 10, 64)
		if err != nil {
			t.Fatal(err)
		}
		amounts = append(amounts, ledger.Uint128{Lo: amount})
	}
	if err != io.EOF {
		t.Fatal(err)
	}
	return amounts
}

// Buckets sum to the ledger totals, and each bucket to capacity x time.
func TestLedgerParquet(t *testing.T) {
	dir := t.TempDir()
	r := recordOf(t, "per-pod", "per-pod")
	mustWrite(t, dir, r)
	path := filepath.Join(dir, "per-pod", "ledger.parquet")
	table := open(t, path)
	from, to, account, amount := table.Int64s(0), table.Int64s(1), table.Strings(3), exactColumn(t, path, 4)
	if table.Rows() != 720*len(ledger.Accounts()) {
		t.Fatalf("%d rows, want a row per account and 5 s of an hour", table.Rows())
	}
	accounts, buckets := map[string]ledger.Uint128{}, map[int64]ledger.Uint128{}
	for row := range table.Rows() {
		a, b := accounts[account[row]], buckets[from[row]]
		v := amount[row]
		a.Add(v)
		b.Add(v)
		accounts[account[row]], buckets[from[row]] = a, b
		if table.Strings(2)[row] != "H100" || to[row] != from[row]+5*reporttest.Second || table.Float64s(5)[row] != metrics.Hours(v) {
			t.Errorf("row %d: %v", row, from[row])
		}
	}
	for _, a := range ledger.Accounts() {
		if sum := r.Result.Books.Sum(0, a); accounts[a.String()] != sum {
			t.Errorf("the buckets of %s sum to %v, want %v", a, accounts[a.String()], sum)
		}
	}
	for at, sum := range buckets {
		if want := (ledger.Uint128{Lo: uint64(5 * reporttest.Second * 8000)}); sum != want {
			t.Errorf("the bucket at %d holds %v, want %v", at, sum, want)
		}
	}
}

// Of two gangs that each need the whole cluster, one runs and one waits, under quota.
func TestQueuesParquet(t *testing.T) {
	dir := t.TempDir()
	mustWrite(t, dir, recordOf(t, "gang", "gang"))
	table := open(t, filepath.Join(dir, "gang", "queues.parquet"))
	for _, c := range []struct {
		second int64
		want   map[string]float64
	}{
		{100, map[string]float64{"pending_jobs": 1, "admitted_jobs": 1, "running_jobs": 1, "wanted_gpus": 8, "bound_gpus": 8, "charged_gpus": 8, "nominal_gpus": 8, "borrowed_gpus": 0, "utilisation": 1}},
		{1000, map[string]float64{"pending_jobs": 0, "admitted_jobs": 1, "running_jobs": 1, "wanted_gpus": 0, "bound_gpus": 8, "utilisation": 1}},
		{2000, map[string]float64{"pending_jobs": 0, "admitted_jobs": 0, "running_jobs": 0, "wanted_gpus": 0, "bound_gpus": 0, "charged_gpus": 0, "nominal_gpus": 8, "utilisation": 0}},
	} {
		row := int(c.second / 5)
		if table.Int64s(0)[row] != c.second*reporttest.Second || table.Strings(table.Index("queue"))[row] != "default" {
			t.Fatalf("row %d is at %d", row, table.Int64s(0)[row])
		}
		for name, want := range c.want {
			column := table.Index(name)
			if got := table.Float64s(column)[row]; table.IsNull(column, row) || got != want {
				t.Errorf("%s at %d s is %v or missing, want %v", name, c.second, got, want)
			}
		}
	}
}

// Quota columns are null for a queue without GPU quota.
func TestQueueWithoutQuota(t *testing.T) {
	r, _ := reporttest.Simulate(t, "per-pod", func(cfg *sim.Config) { cfg.Queues[0].Covers = [4]bool{} }, reporttest.Gang("A", 0, 8, 60))
	table := wholeTable(queuesTable, &Record{Result: r})
	for _, c := range table.Columns() {
		ofQuota := slices.Contains([]string{"nominal_gpus", "charged_gpus", "borrowed_gpus", "utilisation"}, c.Name)
		if at := table.Index(c.Name); table.IsNull(at, 0) != (ofQuota || c.Name == "cohort") {
			t.Errorf("%s is null: %v", c.Name, table.IsNull(at, 0))
		}
	}
}

// A zero-length run has one zero-width bucket.
func TestTablesOfNoTime(t *testing.T) {
	r, _ := reporttest.Simulate(t, "gang", nil, reporttest.Gang("huge", 0, 9, 60))
	ledgerTotals, queues := wholeTable(ledgerTable, &Record{Result: r}), wholeTable(queuesTable, &Record{Result: r})
	if ledgerTotals.Rows() != len(ledger.Accounts()) || queues.Rows() != 1 || !queues.IsNull(queues.Index("pending_jobs"), 0) {
		t.Errorf("%d and %d rows", ledgerTotals.Rows(), queues.Rows())
	}
}

// The digest can be recomputed from decisions.parquet.
func TestDecisionsParquet(t *testing.T) {
	dir := t.TempDir()
	r := recordOf(t, "gang", "gang")
	mustWrite(t, dir, r)
	path := filepath.Join(dir, "gang", "decisions.parquet")
	open(t, path)
	steps, err := mustOpen(t, filepath.Join(dir, "gang")).steps()
	if err != nil {
		t.Fatal(err)
	}
	digest := sim.NewDigest
	for _, s := range steps {
		digest = digest.Add(s.Transition)
	}
	if len(steps) == 0 || digest != r.Result.Digest {
		t.Errorf("the digest of %d decisions is %x, want %x", len(steps), digest, r.Result.Digest)
	}
	first := steps[0]
	if first.Kind != sim.Submit || first.ID != "A" || first.Queue != "default" || first.Node != "" {
		t.Errorf("first decision %+v", first)
	}
	bind := steps[slices.IndexFunc(steps, func(s Step) bool { return s.Kind == sim.Bind })]
	if bind.Node != "n1" || bind.Queue != "" || bind.Rank != 0 {
		t.Errorf("first bind %+v", bind)
	}
}

func TestNoDecisionsWithoutTransitions(t *testing.T) {
	dir := t.TempDir()
	r := recordOf(t, "gang", "gang")
	r.Transitions = nil
	mustWrite(t, dir, r)
	if _, present := files(t, dir)["gang/decisions.parquet"]; present {
		t.Error("decisions were written though none were kept")
	}
}

// wholeTable materialises one table of a record.
func wholeTable(declared Table, r *Record) *parquet.Table {
	t := parquet.NewTable(declared.Columns...)
	for put := declared.pull(r); put(t); {
	}
	return t
}

// The series has a row for each value, in a fixed order.
func TestSeriesTable(t *testing.T) {
	r := reporttest.FullResult()
	table := wholeTable(seriesTable, &Record{Result: r})
	metrics, levels, values := table.Strings(1), table.Strings(2), table.Int64s(3)
	var got []string
	for row := range table.Rows() {
		got = append(got, fmt.Sprintf("%d %s %s %d", table.Int64s(0)[row]/reporttest.Hour, metrics[row], levels[row], values[row]))
	}
	want := []string{"0 free  12000", "0 fgd  0", "0 largest_gang  12000",
		"0 largest_gang rack 8000", "0 unusable rack 0", "0 largest_gang host 8000", "0 unusable host 0",
		"8 free  9000", "8 fgd  1001", "8 largest_gang  7000",
		"8 largest_gang rack 5001", "8 unusable rack 3001", "8 largest_gang host 4000", "8 unusable host 1000"}
	if !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
	r.Samples = nil
	if seriesTable.rows(&Record{Result: r}) >= 0 {
		t.Error("a series without samples")
	}
}

// A run that takes samples has one more file.
func TestSeriesFile(t *testing.T) {
	r, _ := reporttest.Simulate(t, "gang", func(cfg *sim.Config) { cfg.SampleEvery = 60 * reporttest.Second }, reporttest.DeadlockingJobs()...)
	if len(r.Samples) < 2 {
		t.Fatalf("%d samples", len(r.Samples))
	}
	dir := t.TempDir()
	mustWrite(t, dir, Record{Label: "gang", Result: r})
	want := []string{"gang/jobs.parquet", "gang/ledger.parquet", "gang/manifest.json", "gang/queues.parquet", "gang/series.parquet", "gang/summary.json"}
	if got := slices.Sorted(maps.Keys(files(t, dir))); !slices.Equal(got, want) {
		t.Errorf("files %v, want %v", got, want)
	}
}

// Stalls by bottleneck sum to the stall accounts, in the metrics and per job.
func TestStallsByBottleneck(t *testing.T) {
	r := reporttest.Contention(t)
	vs := metrics.Measure(r, nil)
	total := 0.0
	for _, a := range metrics.StallAccounts {
		whole, parts := reporttest.Get(t, vs, "gpu_hours."+a.String()), 0.0
		for _, p := range metrics.Bottlenecks() {
			v := reporttest.Get(t, vs, "gpu_hours."+a.String()+"."+p.String())
			if parts += v; v > 0 != (p == sim.BottleneckTier1 || p == sim.BottleneckNIC && a == ledger.StallLocality) {
				t.Errorf("%s at %s is %v", a, p, v)
			}
		}
		if math.Abs(whole-parts) > 1e-9*whole || whole == 0 {
			t.Errorf("%s is %v, by place %v", a, whole, parts)
		}
		total += whole
	}
	jobs := wholeTable(jobsTable, &Record{Result: r})
	sum := 0.0
	names := jobs.Index("bottleneck")
	for column, place := range map[string]string{"stalled_tier1_gpu_hours": "rack", "stalled_nic_gpu_hours": "nic"} {
		for j, want := range []string{"rack", "rack", "nic", ""} {
			v := jobs.Float64s(jobs.Index(column))[j]
			if name := jobs.Strings(names)[j]; name != want || jobs.IsNull(names, j) != (want == "") || v > 0 != (want == place) {
				t.Errorf("job %d is bound at %q, lost %v at %s", j, name, v, place)
			}
			sum += v
		}
	}
	if math.Abs(sum-total) > 1e-9*total {
		t.Errorf("the jobs lost %v, the accounts have %v", sum, total)
	}
}

func TestManifestGolden(t *testing.T) {
	m := Manifest{Version: "v0.1.0", Scenario: Input{"demo.yaml", "sha256:12"}, Inputs: []Input{{"trace.csv", "sha256:34"}},
		Parameters: map[string]string{"ties": "first", "profile": "spread"}, Assumptions: []string{"a pod asks for 12 CPU"}}
	r := reporttest.FullResult()
	r.Config.Timing = sim.Kubernetes
	reporttest.Golden(t, "manifest.json", reporttest.JSON(t, m.complete("gang/strict", r)))
}

// The manifest must have no field for a user, host or timestamp.
func TestManifestHasNoClock(t *testing.T) {
	manifest := reflect.TypeFor[Manifest]()
	for i := range manifest.NumField() {
		name := strings.ToLower(manifest.Field(i).Name)
		for _, word := range []string{"date", "created", "host", "user", "path"} {
			if strings.Contains(name, word) {
				t.Errorf("the manifest has a field %s", name)
			}
		}
	}
}
