package calibrate

import (
	"fmt"
	"math"
	"reflect"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology/fabric"
)

func measure(t *testing.T, p fabric.Profile, nodes int) []fabric.Point {
	t.Helper()
	points, err := fabric.Measure(p, fabric.AllReduce, nodes, p.HostGPUs(), fabric.SweepSizes())
	if err != nil {
		t.Fatal(err)
	}
	return points
}

// logOf writes what nccl-tests would print on a profile.
func logOf(t *testing.T, p fabric.Profile, nodes int) string {
	var b strings.Builder
	for i := range nodes * 8 {
		fmt.Fprintf(&b, "#  Rank %2d Group  0 Pid 7 on h%d device  %d [0x1b] NVIDIA H100\n", i, i/8, i%8)
	}
	b.WriteString("# size count type redop root time algbw busbw #wrong time algbw busbw #wrong\n")
	for _, at := range measure(t, p, nodes) {
		result := fmt.Sprintf(" %.2f %.2f %.2f 0", float64(at.Nanos)/1000, at.AlgBW, at.BusBW)
		fmt.Fprintf(&b, "  %d %d float sum -1%s%[3]s\n", at.Bytes, at.Bytes/4, result)
	}
	return b.String()
}

func TestPrintedFabricPredictsOtherNodeCounts(t *testing.T) {
	base, _ := fabric.Lookup("h100-ndr")
	for _, name := range []string{"aws-p4d", "a3-mega", "b300-800g"} {
		truth, _ := fabric.Lookup(name)
		truth.HopMicros = 20
		runs, err := Read("log", strings.NewReader(logOf(t, truth, 1)+logOf(t, truth, 2)+logOf(t, truth, 4)), Shape{})
		if err != nil {
			t.Fatal(err)
		}
		fit, err := New(base, runs)
		if err != nil {
			t.Fatal(err)
		}
		f, err := file.Parse("s.yaml", []byte(fit.YAML()+`apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 1, gpus: 8}}
workload: {jobs: [{id: a, duration: 1, gpus: 1}]}`))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.Resolve(f, ".")
		if err != nil {
			t.Fatal(err)
		}
		for _, nodes := range []int{1, 8} {
			want := measure(t, truth, nodes)
			for i, got := range measure(t, s.Config.Fabric.Profile(), nodes) {
				if math.Abs(float64(got.Nanos)/float64(want[i].Nanos)-1) > 0.05 {
					t.Errorf("%s on %d nodes: %v, want %v", name, nodes, got, want[i])
				}
			}
		}
	}
}

func TestRead(t *testing.T) {
	p, _ := fabric.Lookup("h100-ndr")
	log := logOf(t, p, 2)
	want, _ := Read("log", strings.NewReader(log), Shape{})
	for _, tt := range []struct {
		edits []string
		given Shape
		err   string
	}{
		{edits: []string{"\n", "\r\n"}},
		{edits: []string{"\n", "\n[1,0]<stdout>:"}},
		{edits: []string{"\n", "\n 0: h0:7:7 [0] NCCL INFO Connected\n 0: "}},
		{edits: []string{" root", "", " -1", "", " Group  0", ""}},
		{edits: []string{"\n", "\n\x1b[32m", " ", "\u00a0"}},
		{edits: []string{"# size", "#"}},
		{edits: []string{"#  Rank", "Rank"}},
		{edits: []string{"\n", "\n[pod/launcher/mpi] 2026-03-02T09:00:00.5Z "}},
		{edits: []string{"sum -1", "sum -1h0:7:7 [0] NCCL INFO Launch mode Parallel\nh1:7:7 [0] NCCL INFO Connected\n"}},
		{edits: []string{"#  Rank  8", "...\n", "Rank  9", "", "Rank 1", ""}, given: Shape{2, 8}},
		{edits: []string{"sum -1", "sum 0"}, err: "not one of all_reduce_perf"},
		{edits: []string{"Rank", ""}, given: Shape{2, 8}},
		{edits: []string{"Rank", ""}, given: Shape{1, 8}, err: "not that of all_reduce on 8 ranks"},
		{edits: []string{"Rank  3", ""}, err: "log:18: the Rank lines"},
		{edits: []string{"on h1", "on h0"}, err: "expected --nodes and --gpus"},
		{edits: []string{"9 Group  0", "9 Group  1"}, err: "log:10: the ranks form several groups"},
		{edits: []string{"#  Rank  0", "# Collective test starting: alltoall_perf\n#  Rank  0"}, err: "a run of alltoall"},
		{edits: []string{" 60.00", " NaN"}, err: "expected a size, time or bandwidth"},
		{edits: []string{" 60.00", " 0"}, err: "is not size over time"},
		{edits: []string{"8 2 float", "8 2 float\n"}, err: "log:18: the row is incomplete"},
		{edits: []string{"float", "7"}, err: "no results"},
	} {
		got, err := Read("log", strings.NewReader(strings.NewReplacer(tt.edits...).Replace(log)), tt.given)
		if tt.err != "" || err != nil {
			if tt.err == "" || !strings.Contains(fmt.Sprint(err), tt.err) {
				t.Errorf("%q: %v, want %q", tt.edits, err, tt.err)
			}
		} else if len(got) != 1 || got[0].Shape != (Shape{2, 8}) || !reflect.DeepEqual(got[0].Nanos, want[0].Nanos) {
			t.Errorf("%q: %v", tt.edits, got)
		}
	}
}

func TestRunsOfTwoSystemsAreReported(t *testing.T) {
	p, _ := fabric.Lookup("h100-ndr")
	log := logOf(t, p, 1)
	runs, _ := Read("log", strings.NewReader(log+strings.ReplaceAll(log, "H100", "A100")), Shape{})
	if fit, err := New(p, runs); err != nil || !strings.Contains(fit.YAML(), `mix "NVIDIA H100" and "NVIDIA A100"`) {
		t.Errorf("no warning; error %v", err)
	}
}

// runOfBandwidths has one bus bandwidth in GB/s for each size from 1 MiB on.
func runOfBandwidths(shape Shape, busGBps ...float64) Run {
	r := Run{Shape: shape, Name: "log", Op: fabric.AllReduce}
	for i, speed := range busGBps {
		size := int64(1 << 20 << i)
		r.Sizes = append(r.Sizes, size)
		r.Nanos = append(r.Nanos, float64(size)*fabric.BusFactor(r.Op, int64(shape.Nodes*shape.GPUs))/speed)
	}
	return r
}

func TestTheLargestMessagesDecideTheBandwidth(t *testing.T) {
	base, _ := fabric.Lookup("a100-hdr")
	rising := []float64{30, 50, 75, 100, 125, 150, 170, 185, 194, 215, 225, 230, 234, 235}
	oneHost, fourHosts := Shape{Nodes: 1, GPUs: 8}, Shape{Nodes: 4, GPUs: 8}
	for name, c := range map[string]struct {
		run                Run
		busGBps            float64
		lacksLarge, isPoor bool
	}{
		"a plateau":    {run: runOfBandwidths(oneHost, rising...), busGBps: 235},
		"still rising": {run: runOfBandwidths(oneHost, rising[:9]...), busGBps: 194, lacksLarge: true},
		"a collapse":   {run: runOfBandwidths(fourHosts, 4, 7, 12, 17, 24, 30, 5, 5, 5, 5, 5, 5, 5, 5), busGBps: 5, isPoor: true},
	} {
		fit, err := New(base, []Run{c.run})
		if err != nil {
			t.Fatal(err)
		}
		model := c.run
		model.Nanos = fit.model(&c.run)
		if got := peak([]Run{*model.largestUpTo(model.largest())}); math.Abs(got/c.busGBps-1) > 0.03 {
			t.Errorf("%s: large messages reach %.1f GB/s, want %v", name, got, c.busGBps)
		}
		lacksLarge := strings.Contains(strings.Join(fit.gaps(), "\n"), "large messages")
		if lacksLarge != c.lacksLarge || fit.warnings().Has(poorFit) != c.isPoor {
			t.Errorf("%s: notes = %q", name, fit.Notes())
		}
	}
}
