//go:build unix

package cli

import (
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"
)

// overload describes a log that asks for more than 32 nodes can do.
type overload struct {
	jobs     int
	gap      float64 // mean seconds between submissions
	gpus     []int   // of a job, each as likely
	queues   int
	isVaried bool // each job has its own requests of CPU and memory
}

// command writes the log, and returns the arguments that simulate it once under a policy.
func (o overload) command(b *testing.B, policy string) []string {
	r := rand.New(rand.NewPCG(1, 1))
	rows := []string{"id,submit_seconds,duration_seconds,gpus,queue,cpus_per_pod,memory_per_pod"}
	var submit float64
	for i := range o.jobs {
		submit += o.gap * r.ExpFloat64()
		gpus := o.gpus[r.IntN(len(o.gpus))]
		cpus, memory := 2+r.IntN(13), 8+r.IntN(113) // per GPU
		if !o.isVaried {
			cpus, memory = 8, 64
		}
		perPod := min(gpus, 8)
		rows = append(rows, fmt.Sprintf("j%d,%.0f,%.0f,%d,q%d,%d,%dGiB",
			i, submit, 60+3540*r.ExpFloat64(), gpus, r.IntN(o.queues), perPod*cpus, perPod*memory))
	}
	path := filepath.Join(b.TempDir(), "log.csv")
	if err := os.WriteFile(path, []byte(strings.Join(rows, "\n")), 0o644); err != nil {
		b.Fatal(err)
	}

	var quotas []string
	for q := range o.queues {
		quotas = append(quotas, fmt.Sprintf("q%d=%d", q, 32*8/o.queues))
	}
	return []string{"run", path, "--nodes", "32x8", "--policy", policy, "--quotas", strings.Join(quotas, ","),
		"--set", "workload.start=empty", "--set", "workload.models=null"}
}

func mustExecute(b *testing.B, args []string) {
	var stderr strings.Builder
	if code := execute(b.Context(), args, nil, io.Discard, &stderr); code != 0 {
		b.Fatalf("%v exits with %d: %s", args, code, &stderr)
	}
}

// cpuTime returns the user and system time of the process so far, which other work on the machine hardly changes.
func cpuTime(b *testing.B) time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		b.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// benchmarkOverload runs two commands in turn on one processor. It fails if the least CPU time of the second exceeds mostRatio
// times that of the first.
func benchmarkOverload(b *testing.B, mostRatio float64, commands ...[]string) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	best := [2]time.Duration{time.Hour, time.Hour}
	for b.Loop() {
		for turn := range 3 * len(best) {
			i := turn % len(best)
			start := cpuTime(b)
			mustExecute(b, commands[i])
			best[i] = min(best[i], cpuTime(b)-start)
		}
	}

	ratio := float64(best[1]) / float64(best[0])
	b.ReportMetric(ratio, "ratio")
	if ratio > mostRatio {
		b.Errorf("the runs take %v", best)
	}
}

// BenchmarkVariedRequests compares a Kueue backlog of equal requests with one in which they vary, at a load of 1.5.
func BenchmarkVariedRequests(b *testing.B) {
	for _, queues := range []int{1, 4} {
		b.Run(fmt.Sprint("queues=", queues), func(b *testing.B) {
			equal := overload{jobs: 8000, gap: 69.375, gpus: []int{1, 1, 1, 1, 2, 4, 8, 8, 16, 32}, queues: queues}
			varied := equal
			varied.isVaried = true
			benchmarkOverload(b, 5, equal.command(b, "kueue"), varied.command(b, "kueue"))
		})
	}
}

// BenchmarkOperatorBacklog compares a log at a load of 3 with one that is four times as long, as is its backlog of suspended gangs.
func BenchmarkOperatorBacklog(b *testing.B) {
	short := overload{jobs: 10_000, gap: 131.25, gpus: []int{8, 16, 16, 32, 32, 64}, queues: 1}
	long := short
	long.jobs *= 4
	benchmarkOverload(b, 5, short.command(b, "per-pod"), long.command(b, "per-pod"))
}

// BenchmarkRefusedBacklog compares a run in which no job waits with one in which a ResourceQuota refuses nearly all.
func BenchmarkRefusedBacklog(b *testing.B) {
	log := overload{jobs: 20_000, gap: 20, gpus: []int{1}, queues: 1}
	command := func(field string) []string {
		return append(log.command(b, "per-pod"), "--quotas", "q0=16", "--set", "resourceQuotas="+field)
	}
	benchmarkOverload(b, 3, command("false"), command("true"))
}

// BenchmarkReleaseProfile runs what users wait for. `make profile` stores its CPU profile, with which releases are built.
func BenchmarkReleaseProfile(b *testing.B) {
	venus := filepath.Join(publicTraces(b), "helios-venus/jobs.csv.gz")
	ctc := filepath.Join(publicTraces(b), "ctc-sp2/jobs.swf.gz")
	for b.Loop() {
		mustExecute(b, []string{"run", venus, "--nodes", "15x9x8"})
		mustExecute(b, []string{"plan", venus, "--nodes", "15x9x8", "--policy", "kueue", "--quotas", "none"})
		mustExecute(b, []string{"run", ctc, "--nodes", "338x1", "--policy", "backfill,slurm"})
		mustExecute(b, []string{"run", "-f", "../../../testdata/works/scale-100k.yaml"})
	}
}
