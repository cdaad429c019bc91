package tracetool

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/traces"
)

func inspect(t testing.TB, r io.Reader) *Summary {
	var in Inspector
	trace, err := traces.Scan(r, "t", "", traces.Options{}, in.Add)
	if err != nil {
		t.Fatal(err)
	}
	return in.Summary(trace)
}

// The figures were computed from the files independently. 0 is a figure that was not.
func TestPublicTraces(t *testing.T) {
	shared := fulltest.Shared(t)
	// Rows, jobs, GPU-hours, and the mean, p95 and maximum of durations.
	for file, want := range map[string][6]float64{
		"swf/RICC-2010-2.swf.gz":                       {447794, 447794, 0, 11847, 56275, 363357},
		"philly-derived/philly_jobs_pollux_sia.csv.gz": {82247, 82247, 978078, 13136, 43646, 4628226},
		"openb-v2023/openb_pod_list_default.csv":       {8152, 7255, 51471, 28949, 18064, 12537496},
		"muri/trace1.csv":                              {1494, 1494, 383327, 250452},
		"muri/trace3.csv":                              {992, 992, 116690, 46865},
		"tiresias/60_job.csv":                          {60, 60, 0, 178},
		"nrel-eagle/sample_eagle_data.csv":             {1000, 1000, 10, 9872, 15008, 172829},
		"pai-v2020/pai_instance_table.tail28k.csv.gz":  {28008, 19907, 0, 17671, 50401, 2376540}, // 764 still run
	} {
		data, err := os.ReadFile(filepath.Join(shared, "traces", file))
		if err != nil {
			t.Fatal(err)
		}
		s := inspect(t, bytes.NewReader(data))
		for i, got := range []float64{float64(s.Rows), float64(s.Jobs), s.GPUHours, s.Duration.Mean, s.Duration.P95, s.Duration.Max} {
			if want[i] != 0 && math.Round(got) != want[i] {
				t.Errorf("%s: figure %d is %v, want %v", file, i, got, want[i])
			}
		}
		if w := s.RecordedWait; s.Format == "swf" {
			if got := fmt.Sprintf("%.0f %.0f %.0f %.3f %d", w.P50, w.Mean, w.Max, *s.OfferedLoad, s.Tenants); got != "10 15971 4377709 0.872 176" {
				t.Errorf("%s: waits, load and users are %s", file, got)
			}
		}
	}
}

func TestQuantilesAcrossChunks(t *testing.T) {
	var s sample
	for i := range int64(40_000) {
		s.add((i*7919%40_000 + 1) * 1e9)
	}
	if got := *s.distribution(); got != (Distribution{20000.5, 20000.5, 36000.1, 38000.05, 39600.01, 40000}) {
		t.Errorf("got %+v", got)
	}
}

func TestAnonymizeLeavesNoNameAndKeepsMatches(t *testing.T) {
	const log = "id,submit_s,duration_s,pods,gpus_per_pod,tenant,queue,image,namespace,labels,pod_affinity,node,node_affinity,tolerations,podset,resources\n" +
		"Xa,0,1,1,1,Xt,Xq,Xi,Xn,Xk=Xv,rack@Xn#Xk=Xv,Xh,Xg>8,Xs=Xc:NoSchedule,Xp,corp.com/X=1|rdma/Xhca=1\n"
	trace, err := traces.Read(strings.NewReader(log), "t", "", traces.Options{})
	if err != nil {
		t.Fatal(err)
	}
	jobs, _ := Anonymize(joblist.Of(slices.Repeat(trace.Jobs, 2))) // they share their slices
	var b strings.Builder
	if err := traces.WriteCovered(&b, "csv", jobs, coverage.Coverage{}); err != nil || strings.Contains(b.String(), "X") || !strings.Contains(b.String(), "rdma/resource-1") ||
		strings.Count(b.String(), "namespace-1,name-1=name-2,image-1,rack@namespace-1#name-1=name-2") != 2 {
		t.Errorf("%v\n%s", err, &b)
	}
}

func TestAnonymizeKeepsJobPolicies(t *testing.T) {
	const log = "id,submit_s,duration_s,pods,gpus_per_pod,podset,job_policies\na,0,1,1,1,secret,PodEvicted:RestartJob@secret\n"
	trace, err := traces.Read(strings.NewReader(log), "t", "", traces.Options{})
	if err != nil {
		t.Fatal(err)
	}
	jobs, _ := Anonymize(joblist.Of(trace.Jobs))
	var b strings.Builder
	if err := traces.WriteCovered(&b, "csv", jobs, coverage.Coverage{}); err != nil || !strings.Contains(b.String(), "PodEvicted:RestartJob@name-1") {
		t.Errorf("%v\n%s", err, &b)
	}
}

// BenchmarkInspect reports the memory that the process takes for 5 million rows.
func BenchmarkInspect(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(50)) // as the command does
	for b.Loop() {
		r, w := io.Pipe()
		go func() {
			out := bufio.NewWriter(w)
			fmt.Fprintln(out, "id,submit_s,duration_s,wait_s,gpus")
			for i := range 5_000_000 {
				fmt.Fprintf(out, "%d,%[1]d,%d,%d,8\n", i, i%9973, i%101)
			}
			w.CloseWithError(out.Flush())
		}()
		inspect(b, r)
	}
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	b.ReportMetric(float64(m.Sys)/1e6, "MB")
}
