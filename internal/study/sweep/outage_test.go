package sweep

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/study/size"
)

const onFourNodes = "cluster: {synthetic: {hosts: 4, gpus: 8}}"

// morningsOf has four jobs of one node on each morning of twelve weeks, and some more in the last four.
func morningsOf(more int) string {
	log := "submit_hours,duration_hours,gpus\n"
	for day := range 84 {
		log += strings.Repeat(fmt.Sprintf("%d,4,8\n", 24*day), 4+more*(day/56))
	}
	return log
}

func TestTheEffectOfAnOutageHasItsPeriod(t *testing.T) {
	s := sweepOfSite(t, morningsOf(0), onFourNodes, "outage: [none, 1@20d+10d]", "")
	e := s.Review(s.AllCells()).Effect
	if e.Outage == nil || e.Outage.Jobs != 100 {
		t.Fatalf("period = %+v, want one of 100 jobs", e.Outage)
	}
	if before, after, whole := *e.Outage.Before.P95WaitSeconds, *e.Outage.After.P95WaitSeconds, *e.After.P95WaitSeconds; before > 60 || after < 4*3600 || whole > 60 {
		t.Errorf("the wait goes from %gs to %gs, and to %gs in the whole log; want 4h only in the period", before, after, whole)
	}
}

func TestASweepWithATargetWarnsOfHardPeriods(t *testing.T) {
	for _, c := range []struct {
		more         int
		axes         string
		rise, outage bool
	}{
		{0, "nodes: [4, 6]", false, false},
		{2, "nodes: [4, 6]", true, false},
		{0, "nodes: [4, 6], outage: [none, 1@20d+10d]", false, true},
		{0, "nodes: [4, 6], outage: [none, 1@1d+80d]", false, false},
	} {
		notes := sweepOfSite(t, morningsOf(c.more), onFourNodes, c.axes, "p95<=1h").Warnings.OfWeight(notice.MayReverse)
		if rise, outage := notes.Has(notice.RisingLoad), notes.Has(size.UnservedPeriod); rise != c.rise || outage != c.outage {
			t.Errorf("%+v: note on a rise: %v, and on an outage: %v", c, rise, outage)
		}
	}
}
