package stuck

import (
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/labels"
)

func minutesBeforeNoon(minutes int) time.Time {
	return time.Date(2026, 3, 2, 12, -minutes, 0, 0, time.UTC)
}

func TestTheGraceOfAnEvictedJob(t *testing.T) {
	ago := minutesBeforeNoon
	s := &Snapshot{At: ago(0), IsGPU: labels.IsAccelerator}
	loop := func(minutes int) Evictions { return Evictions{Unready: ago(minutes), Requeues: 1} }
	kept := func(minutes int) Evictions { return Evictions{Evicted: ago(minutes), KeptGPUs: 8} }

	for name, c := range map[string]struct {
		evictions   Evictions
		needs       int
		state, want Cause // the state is that of the second of two pods, for the last minute
		doesNoWork  bool
	}{
		"a young loop":        {loop(9), 2, CannotStart, "", false},
		"an old loop":         {loop(10), 2, CannotStart, CannotStart, true},
		"a slow start":        {loop(29), 2, Starting, "", false},
		"a slower start":      {loop(30), 2, Starting, Starting, false},
		"independent pods":    {loop(10), 1, CannotStart, CannotStart, false},
		"all pods run":        {loop(10), 2, "", notReady, false},
		"just evicted":        {kept(9), 0, "", "", false},
		"evicted long ago":    {kept(10), 0, "", quotaKept, false},
		"writes a checkpoint": {kept(60), 0, Terminating, "", false},
	} {
		j := &Job{Needs: c.needs, Evidence: Declared, Bound: []Pod{{Node: "a"}, {Node: "b", State: c.state, StateSince: ago(1)}}}
		j.SetEvictions(c.evictions)
		var got Gang
		if g := s.diagnose(j); g != nil {
			got = *g
		}
		if got.Cause != c.want || got.isSurelyStuck() != c.doesNoWork {
			t.Errorf("%s: cause = %q and surely stuck = %t, want %q and %t", name, got.Cause, got.isSurelyStuck(), c.want, c.doesNoWork)
		}
	}
}

func TestNoOtherWaitStandsForARequeuedJob(t *testing.T) {
	ago := minutesBeforeNoon
	s := &Snapshot{At: ago(0), IsGPU: labels.IsAccelerator, Jobs: []*Job{
		{Name: "lab/older", Queued: ago(90)},
		{Name: "lab/requeued", Queued: ago(1), Evictions: Evictions{Unready: ago(60), Requeues: 2, Evicted: ago(1)}},
		{Name: "lab/a", Evictions: Evictions{Deactivation: RequeuingLimit, Evicted: ago(2)}},
		{Name: "lab/b", Evictions: Evictions{Deactivation: RequeuingLimit, Evicted: ago(1)}},
	}}
	report := s.Find()
	if kinds := report.Kinds(); len(kinds) != 3 || kinds[2].Jobs != 2 || report.Named[0] != 1 {
		t.Errorf("kinds = %+v and named = %v, want the requeued job first, and the deactivated ones as one kind", kinds, report.Named)
	}
}
