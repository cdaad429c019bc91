package calibrate

import (
	"cmp"
	"math"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/topology/fabric"
)

// ringRun is a ring of a bus bandwidth with 120 µs of latency, for messages from 1 MiB to the largest.
func ringRun(op fabric.Collective, shape Shape, busGBps float64, largest int64) Run {
	r := Run{Shape: shape, Name: "log", Op: op}
	for size := int64(1 << 20); size <= largest; size *= 2 {
		r.Sizes = append(r.Sizes, size)
		r.Nanos = append(r.Nanos, 120e3+float64(size)*fabric.BusFactor(op, int64(shape.Nodes*shape.GPUs))/busGBps)
	}
	return r
}

func TestAcross(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	on := func(nodes, gpus int, busGBps float64) Run {
		return ringRun(fabric.AllReduce, Shape{nodes, gpus}, busGBps, 8<<30)
	}
	upTo := func(size int64, busGBps float64) Run { return ringRun(fabric.AllReduce, Shape{4, 8}, busGBps, size) }
	gather := func(busGBps float64) Run { return ringRun(fabric.AllGather, Shape{4, 8}, busGBps, 8<<30) }
	delayed := func(r Run) Run {
		r.Nanos = lists.Map(r.Nanos, func(ns float64) float64 { return ns + 50e3 })
		return r
	}
	fast, slow := on(4, 8, 360), on(4, 8, 160)
	sagging := on(4, 8, 360) // the model cannot follow it at the largest size
	sagging.Nanos[len(sagging.Nanos)-1] *= 1.4
	otherGPU := slow
	fast.Device, otherGPU.Device = "H100", "A100"

	for _, tt := range []struct {
		name, profile  string
		within, across []Run

		hostGBps float64
		warnings []notice.Code
		fails    bool
	}{
		{name: "a loss", within: []Run{on(1, 8, 480), fast}, across: []Run{slow}, hostGBps: 160},
		{name: "a profile with a narrow tier", profile: "meta-24k", within: []Run{fast}, across: []Run{slow}, hostGBps: 160},
		{name: "all-gathers", within: []Run{gather(360)}, across: []Run{gather(160)}, hostGBps: 160},
		{name: "a shorter sweep", within: []Run{fast}, across: []Run{upTo(largeMessage, 160)}, hostGBps: 160},
		{name: "more hosts", within: []Run{fast}, across: []Run{on(16, 8, 160)}, hostGBps: 160, warnings: []notice.Code{otherHosts}},
		{name: "trees of two", within: []Run{on(2, 8, 300)}, across: []Run{on(2, 8, 150)}, hostGBps: 80, warnings: []notice.Code{twoHosts}},
		{name: "NVL72", profile: "gb200-nvl72", within: []Run{on(72, 4, 360)}, across: []Run{on(72, 4, 180)}, hostGBps: 10},
		{name: "other GPUs", within: []Run{fast}, across: []Run{otherGPU}, hostGBps: 160, warnings: []notice.Code{mixedGPUs}},
		{name: "the mean of two runs", within: []Run{fast}, across: []Run{slow, on(4, 8, 250)}, hostGBps: 200,
			warnings: []notice.Code{acrossDisagree}},
		{name: "one run of no use", within: []Run{fast}, across: []Run{gather(50), slow}, hostGBps: 160, warnings: []notice.Code{acrossLeftOut}},

		{name: "noise", within: []Run{fast}, across: []Run{on(4, 8, 355)}},
		{name: "only more latency", within: []Run{fast}, across: []Run{delayed(fast)}},
		{name: "the model's own error", within: []Run{sagging}, across: []Run{delayed(sagging)}},
		{name: "as slow as its hosts within a rack", within: []Run{fast, on(8, 8, 300)}, across: []Run{on(8, 8, 299)},
			warnings: []notice.Code{withinDisagree}},
		{name: "the same file", within: []Run{fast}, across: []Run{fast}, warnings: []notice.Code{acrossIsCopy}},
		{name: "swapped files", within: []Run{slow}, across: []Run{fast}, warnings: []notice.Code{acrossIsFaster}},
		{name: "the flag is missing", within: []Run{fast, slow}, warnings: []notice.Code{withinDisagree}},

		{name: "one host within", within: []Run{on(1, 8, 480)}, across: []Run{slow}, fails: true},
		{name: "one host across", within: []Run{fast}, across: []Run{on(1, 8, 480)}, fails: true},
		{name: "two hosts against four", within: []Run{fast}, across: []Run{on(2, 8, 360)}, fails: true},
		{name: "a part of each host", within: []Run{fast, on(4, 1, 45)}, across: []Run{on(4, 1, 20)}, fails: true},
		{name: "more GPUs", within: []Run{on(4, 4, 180)}, across: []Run{slow}, fails: true},
		{name: "small messages across", within: []Run{fast}, across: []Run{upTo(8<<20, 160)}, fails: true},
		{name: "small messages within", within: []Run{upTo(8<<20, 360)}, across: []Run{slow}, fails: true},
		{name: "one NVLink domain", profile: "gb200-nvl72", within: []Run{on(18, 4, 800)}, across: []Run{on(36, 4, 400)}, fails: true},
	} {
		t.Run(tt.name, func(t *testing.T) {
			base, _ := fabric.Lookup(cmp.Or(tt.profile, "h100-ndr"))
			fit, err := New(base, tt.within)
			if err != nil {
				t.Fatal(err)
			}

			err = fit.AddAcross("rack", tt.across)
			if (err != nil) != tt.fails {
				t.Fatalf("error = %v, want one: %v", err, tt.fails)
			}
			if tt.fails {
				return
			}

			if !(math.Abs(fit.hostGBps-tt.hostGBps) <= 0.01*tt.hostGBps) {
				t.Errorf("hostGBps = %v, want %v", fit.hostGBps, tt.hostGBps)
			}
			var codes []notice.Code
			for _, warning := range fit.warnings() {
				codes = append(codes, warning.Code)
			}
			if !slices.Equal(codes, tt.warnings) {
				t.Errorf("warnings = %v, want %v", codes, tt.warnings)
			}
		})
	}
}

func TestMessagesThatOnlyOneRunHasDoNotCount(t *testing.T) {
	r := Run{Sizes: []int64{1, 2, 4, 8, 16}, Nanos: []float64{10, 20, 40, 80, 999}}
	for size, want := range map[int64][]int64{8: {4, 8}, 3: {2, 4}} {
		if got := r.largestUpTo(size).Sizes; !slices.Equal(got, want) {
			t.Errorf("beside a run of up to %d bytes, the compared sizes are %v, want %v", size, got, want)
		}
	}
}
