package sim

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/sim/ledger"
)

func TestAPeriodListReturnsItsPeriods(t *testing.T) {
	var list periodList
	var want []waitPeriod
	p := waitPeriod{to: 5, jobs: 1}
	for i := range 20_000 {
		p = p.next()
		if i%3 == 0 {
			p = waitPeriod{from: p.from + int64(i%2), to: p.to + int64(i%7), jobs: i % 500, isCounted: i%5 == 0, keepsStale: i%4 == 0}
		}
		list.add(p)
		want = append(want, p)
	}

	var got []waitPeriod
	collect := func(position uint32, p waitPeriod) bool {
		got = append(got[:position], p)
		return true
	}
	middle := want[len(want)/2].to
	list.take(middle, collect)
	if len(got) == 0 || got[len(got)-1].to > middle {
		t.Fatalf("got %d of %d periods up to the middle", len(got), len(want))
	}

	list.take(Never, collect)
	if !slices.Equal(got, want) || len(list.chunks) > 0 {
		t.Errorf("got %d periods, want the %d that were added; %d chunks are left", len(got), len(want), len(list.chunks))
	}
}

func TestResamplingSplitsAPeriodOnlyAtAnInstant(t *testing.T) {
	// The period has a step of 1,000 ns, and its first nine tenths have a step of 999.97 ns.
	start := waitSampler{questions: exactQuestions, total: 1000*samplesPerTotal - 1200}
	for _, c := range []struct {
		name       string
		finish     furtherFinish
		keepsStale bool
		sample     uint32 // whose cause is logged
		want       uint64 // 0: the runs differ
	}{
		{"a finish that is due", furtherFinish{at: 90}, false, 1, 999},
		{"a stale finish", furtherFinish{at: 90, isStale: true}, false, 1, 1000},
		{"a stale finish that is kept", furtherFinish{at: 90, isStale: true}, true, 1, 999},
		{"a finish in the next instant", furtherFinish{at: 100}, false, 1, 1000},
		{"a cause that is not logged", furtherFinish{at: 90}, false, 2, 0},
	} {
		var sum ledger.Uint128
		log := waitLog{sampler: start, causes: []loggedCause{{sample: c.sample, sum: &sum}}}
		log.periods.add(waitPeriod{to: 100, jobs: 12, keepsStale: c.keepsStale})
		isEqual := log.resample([]furtherFinish{c.finish}, Never)
		if isEqual != (c.want > 0) || sum.Lo != c.want {
			t.Errorf("%s: charged %d, want %d; the runs are equal: %t", c.name, sum.Lo, c.want, isEqual)
		}
	}
}

func TestTheRunsDifferIfAFurtherInstantEndsTheCountingEarlier(t *testing.T) {
	for at, want := range map[int64]bool{5: false, 10: true} {
		log := waitLog{sampler: waitSampler{questions: exactQuestions - 1, total: 1e9}}
		log.periods.add(waitPeriod{to: 10, jobs: 1, isCounted: true})
		got := log.resample([]furtherFinish{{at: at}}, Never)
		if got != want {
			t.Errorf("with a finish at %d, the runs are equal: %t", at, got)
		}
	}
}
