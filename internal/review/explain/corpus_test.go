package explain

import (
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/waitreason"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// Every job is explained in a priced replay of the scenario's stored text, under every policy. Outside
// `make full` each small scenario takes one policy, in turn.
func TestCorpus(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	paths := slices.DeleteFunc(must(filepath.Glob("../../../testdata/corpus/*.yaml")), func(path string) bool {
		return strings.HasSuffix(path, ".baseline.yaml") || filepath.Base(path) == "corpus.yaml"
	})
	if len(paths) == 0 {
		t.Fatal("the corpus is empty")
	}
	for i, path := range paths {
		s := must(scenario.Load(path))
		stored := must(scenario.Resolve(must(file.Parse(path, must(s.Text()))), filepath.Dir(path)))
		stored = must(stored.WithSeed(s.Config.Seed))
		if err := s.Select([]string{"all"}); err != nil || stored.Hash() != s.Hash() {
			t.Fatalf("%s: the stored text has another hash, or: %v", path, err)
		}
		stored.Config.Prices = &sim.Prices{GPUHour: slices.Repeat([]float64{2}, len(s.Config.Cluster.Models))}
		for k, choice := range study.Choices(s) {
			if fulltest.IsOn() || k == i%len(s.Policies) && s.Config.NumJobs() < 1000 {
				t.Run(s.Name+"/"+choice.Label, func(t *testing.T) { checkRun(t, s.Config, stored.Config, choice) })
			}
		}
	}
}

// integrator sums allocations over the run, to compare them with the ledger.
type integrator struct {
	*watcher
	end  int64
	sums [ledger.Running + 1]ledger.Uint128
	list []sim.Allocation
}

func (w *integrator) Between(v sim.View, from, to int64) {
	w.watcher.Between(v, from, to)
	w.list = v.AppendAllocations(w.list[:0])
	for _, a := range w.list {
		w.sums[a.Account].AddProduct(uint64(a.GPUs), uint64(max(0, min(to, w.end)-from)))
	}
}

func checkRun(t *testing.T, cfg, stored *sim.Config, choice study.Choice) {
	plain := must(study.Run(t.Context(), cfg, []study.Choice{choice}, study.Options{}))[0].Result
	all := make([]int32, cfg.NumJobs())
	for j := range all {
		all[j] = int32(j)
	}
	w := &integrator{watcher: newWatcher(stored, all, nil), end: plain.End}
	w.observe = func(s *Stretch, j int32, status sim.JobStatus, from int64) {
		if j < 5 { // holders cost time in every instant, and do not affect the sums
			w.cluster.observe(s, j, status, from)
		}
	}
	r := must(study.Run(t.Context(), stored, []study.Choice{choice}, study.Options{Watcher: w}))[0].Result
	if r.Digest != plain.Digest {
		t.Fatal("watching changed the digest")
	}
	for j, job := range w.finish(r) {
		checkJob(t, job, new(plain.Row(j)), plain.End)
	}
	run := metrics.NewRun("", r, nil)
	for _, a := range []ledger.Account{ledger.Held, ledger.Starting, ledger.Terminating, ledger.Down, ledger.BlockedReserved} {
		if want, _ := run.Metrics.Get("gpu_hours." + a.String()); metrics.Hours(w.sums[a]) != want {
			t.Errorf("%s: allocations add up to %v GPU-hours, the ledger to %v", a, metrics.Hours(w.sums[a]), want)
		}
	}
	for cause, cost := range run.Cost.Causes {
		if hours, _ := run.Metrics.Get("window.gpu_hours." + cause); math.Abs(cost-2*hours) > 1e-6 {
			t.Errorf("%s: %v GPU-hours at 2 cost %v", cause, hours, cost)
		}
	}
	if run.Cost.Unattributed != 0 {
		t.Errorf("%v of a waste of %v has no tenant", run.Cost.Unattributed, run.Cost.Wasted)
	}
}

func checkJob(t *testing.T, job *Job, row *sim.JobRow, end int64) {
	at, wait, requeues := row.Submit, int64(0), int32(0)
	for _, s := range job.Stretches {
		if s.From != at || s.Duration != s.To-s.From || s.InWait && waitreason.Meanings[s.Reason] == "" {
			t.Fatalf("%s: after %d comes %+v", job.ID, at, s)
		}
		if at = s.To; s.InWait {
			wait += s.Duration
		}
	}
	for _, e := range job.Events {
		switch e.Kind {
		case "requeue":
			requeues++
		case "fail", "finish", "cancel":
			end = e.Time
		}
	}
	want := row.Wait()
	if want < 0 {
		want = end - row.Eligible()
	}
	if row.State != sim.Future && (wait != want || at != end || requeues != row.Requeues) {
		t.Errorf("%s: wait %d, end %d, %d requeues; want %d, %d, %d", job.ID, wait, at, requeues, want, end, row.Requeues)
	}
}
