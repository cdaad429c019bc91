package metrics

import (
	"encoding/json"
	"math"
	"math/big"
	"reflect"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/uint128"
	"github.com/gangplan/gangplan/internal/dev/reporttest"
	_ "github.com/gangplan/gangplan/internal/dev/seeded"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"pgregory.net/rapid"
)

// drawRow generates a self-consistent job outcome.
func drawRow(t *rapid.T) sim.JobRow {
	nanos := func(label string, most int64) int64 { return rapid.Int64Range(0, most).Draw(t, label) }
	row := sim.JobRow{State: sim.Queued, Pods: 1, GPUs: nanos("gpus", 64_000), Submit: nanos("submit", 1000*reporttest.Second),
		FirstAdmit: -1, FirstStart: -1, Finish: -1, Work: nanos("work", 5000*reporttest.Second)}
	row.Carried = nanos("carried", 9) == 0
	row.Requeues = int32(nanos("requeues", 3))
	row.Evictions[nanos("cause", int64(sim.NumCauses)-1)] = int32(nanos("evictions", 4))
	switch nanos("fate", 3) {
	case 0:
		row.State = sim.Future
	case 1:
		reporttest.Finish(&row, nanos("wait", 5000), nanos("run", 5000))
		row.AllReduce, row.Step = nanos("all-reduce", 4_000_000), 1_000_000
	case 2:
		row.State, row.FirstAdmit = sim.Admitted, row.Submit
	}
	return row
}

func drawResult(t *rapid.T) *sim.Result {
	r := reporttest.Result(0, 8)
	r.Jobs = rapid.SliceOfN(rapid.Custom(drawRow), 0, 40).Draw(t, "jobs")
	return r
}

// naiveQuantile is the reference implementation of nearest rank.
func naiveQuantile(values []float64, percent int) (float64, bool) {
	values = slices.Sorted(slices.Values(values))
	for i := range values {
		if (i+1)*100 >= percent*len(values) {
			return values[i], !math.IsInf(values[i], 1)
		}
	}
	return 0, false
}

// naiveTimes lists each measured job's time from submission to an event, +Inf for never.
func naiveTimes(r *sim.Result, of func(row *sim.JobRow) int64) []float64 {
	var times []float64
	for j := range r.Jobs {
		row := &r.Jobs[j]
		switch {
		case row.Carried || row.State == sim.Future:
		case of(row) < 0:
			times = append(times, math.Inf(1))
		default:
			times = append(times, float64(of(row)-row.Submit)/1e9)
		}
	}
	return times
}

func TestQuantilesAgainstNaive(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := drawResult(t)
		vs := Measure(r, nil)
		for name, of := range map[string]func(row *sim.JobRow) int64{
			"wait":           func(row *sim.JobRow) int64 { return row.FirstStart },
			"admission_wait": func(row *sim.JobRow) int64 { return row.FirstAdmit },
			"jct":            func(row *sim.JobRow) int64 { return row.Finish },
		} {
			times := naiveTimes(r, of)
			for _, q := range quantiles {
				want, wantOK := naiveQuantile(times, q.percent)
				if !wantOK {
					want = 0
				}
				if got, ok := vs.Get(name + "." + q.name + "_seconds"); got != want || ok != wantOK {
					t.Fatalf("%s.%s is %v %v, want %v %v of %v", name, q.name, got, ok, want, wantOK, times)
				}
			}
		}
	})
}

// Metrics are bit-identical under any job order.
func TestMeasureIgnoresTheOrderOfJobs(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := drawResult(t)
		want, err := json.Marshal(Measure(r, nil))
		if err != nil {
			t.Fatal(err)
		}
		r.Jobs = rapid.Permutation(r.Jobs).Draw(t, "order")
		if got, _ := json.Marshal(Measure(r, nil)); string(got) != string(want) {
			t.Fatalf("%s\n%s", got, want)
		}
	})
}

// Counts are consistent and quantiles are monotone.
func TestMetricsAreConsistent(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		vs := Measure(drawResult(t), nil)
		value := func(name string) float64 { v, _ := vs.Get(name); return v }
		if value("jobs.finished")+value("jobs.unfinished") != value("jobs.submitted") || value("jobs.unstarted") > value("jobs.unfinished") {
			t.Fatalf("counts do not fit: %v", vs)
		}
		for _, name := range []string{"wait.p50_seconds", "wait.p90_seconds", "wait.p95_seconds", "wait.p99_seconds"} {
			most, finite := vs.Get("wait.max_seconds")
			if v, ok := vs.Get(name); finite && (!ok || v > most) {
				t.Fatalf("%s is %v, the largest %v", name, v, most)
			}
		}
		if v, ok := vs.Get("bounded_slowdown.p50"); ok && v < 1 {
			t.Fatalf("a bounded slowdown of %v", v)
		}
	})
}

func TestValuesRoundTrip(t *testing.T) {
	number := rapid.Float64().Filter(func(f float64) bool { return !math.IsInf(f, 0) && !math.IsNaN(f) })
	rapid.Check(t, func(t *rapid.T) {
		vs := Values{}
		for range rapid.IntRange(0, 8).Draw(t, "n") {
			v := Value{Name: rapid.String().Draw(t, "name"), Null: rapid.Bool().Draw(t, "null")}
			if !v.Null {
				v.Number = number.Draw(t, "number")
			}
			vs = append(vs, v)
		}
		b, err := json.Marshal(vs)
		if err != nil {
			t.Fatal(err)
		}
		var back Values
		if err := json.Unmarshal(b, &back); err != nil {
			t.Fatalf("%s: %v", b, err)
		}
		if len(vs) > 0 && !reflect.DeepEqual(back, vs) {
			t.Fatalf("%s read back as %v", b, back)
		}
	})
}

// GPU-hours are within a rounding of the exact quotient, and whole hours exact.
func TestHours(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		whole := rapid.Uint64Range(0, 1<<53).Draw(t, "hours")
		var u ledger.Uint128
		u.AddProduct(whole, milliNanosPerHour)
		if got := Hours(u); got != float64(whole) {
			t.Fatalf("%d hours are %v", whole, got)
		}
		u.Add(ledger.Uint128{Lo: rapid.Uint64Range(0, milliNanosPerHour-1).Draw(t, "rest")})
		if got, near := Hours(u), u.Float64()/float64(milliNanosPerHour); math.Abs(got-near) > 4e-16*near {
			t.Fatalf("%v is %v hours, about %v", u, got, near)
		}
	})
}

func TestExactSumEqualsThatOfBigIntegers(t *testing.T) {
	var sum exactSum
	want := new(big.Int)
	for _, value := range []int64{math.MinInt64, -1, 3, math.MaxInt64, math.MaxInt64} {
		for _, weight := range []uint128.Uint128{{Lo: 1}, {Hi: 1 << 40, Lo: 5 << 32}, {Hi: math.MaxUint64, Lo: math.MaxUint64}} {
			sum.add(weight, value)
			want.Add(want, new(big.Int).Mul(bigInt(weight), big.NewInt(value)))
			if got := sum.value(); got.Cmp(want) != 0 {
				t.Fatalf("the sum is %v after adding %v x %d, want %v", got, weight, value, want)
			}
		}
	}
}

// These delays and weights have no exact sum in floating point.
func TestDelaysIgnoreTheOrderOfJobs(t *testing.T) {
	var rows []sim.JobRow
	for i := range int64(50) {
		work := 1e9 + 7*i*i
		rows = append(rows, sim.JobRow{State: sim.Finished, GPUs: 1000 + i, Work: work, Finish: work + 100_000_001*i})
	}
	measure := func() [3]float64 {
		var d delays
		for i := range rows {
			d.add(&rows[i], true)
		}
		job, _ := d.jobDelay()
		work, _ := d.workDelay()
		return [3]float64{job, work, Hours(d.submittedWork)}
	}
	want := measure()
	if want[0] != 2.4500000245 {
		t.Errorf("the job delay is %v s, want 2.4500000245", want[0])
	}
	slices.Reverse(rows)
	if got := measure(); got != want {
		t.Errorf("%v in reverse, %v before", got, want)
	}
}
