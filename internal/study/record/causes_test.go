package record

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/audit"
)

func TestCatchingUpAfterAShutdownIsNoRise(t *testing.T) {
	type outage struct{ hours, arrivals int }
	for o, isRise := range map[outage]bool{{0, 0}: true, {200, 0}: false, {200, 9}: true} {
		log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n" + strings.Repeat(fmt.Sprintf("0,1,8,%d\n", o.hours), 3)
		log += strings.Repeat("100,1,8,100\n", o.arrivals)
		for day := 9; day < 28; day++ {
			log += strings.Repeat(fmt.Sprintf("%d,20,64,0\n", 24*day), 1+3*(day/21))
		}
		if s := onFortyNodes(t, log, ""); (ShiftOf(s) != nil) != isRise || (LastWeekOf(s) != nil) != isRise {
			t.Errorf("after %+v: %+v", o, ShiftOf(s))
		}
	}
}

func TestOnePoolDoesNotHideTheQuotasOfALog(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours,queue,user\n"
	for day := range 10 {
		log += fmt.Sprintf("%d,2,8,0,a,x\n%[1]d,2,8,2,a,y\n%[1]d,2,8,4,a,z\n%d,1,320,0,b,x\n", 24*day, 24*day+10)
	}
	s := onFortyNodes(t, log, "")
	f, err := With(s.Parsed(), "queues", "[{name: all}]", "workload.rules", "[{set: {queue: all}}]")
	if err != nil {
		t.Fatal(err)
	}
	pooled, err := s.WithFile(f)
	if err != nil {
		t.Fatal(err)
	}

	if a := Audit(pooled); !a.Recorded().IsAtQuotas() || !LacksMainCause(pooled) {
		t.Errorf("%+v", a.Summary)
	}
}

func TestMoreNodesMayShortenABacklogThatNoRunHas(t *testing.T) {
	p95 := MetricOf("p95")
	for share, wantLow := range map[float64]float64{0.05: 9000, 0.4: 5000} {
		r := &Record{Recorded: map[string]float64{p95: 9000}, Simulated: map[string]float64{p95: 0}, audit: &audit.Audit{Seconds: SixDays}}
		r.audit.BacklogShare = share
		r.terms = map[string]terms{p95: {recorded: 9000, floor: 9000, lowFloor: 5000}}
		if wait, _ := r.EstimateLarger(p95, 0); wait.Low != wantLow || wait.High != 9000 {
			t.Errorf("with a share of %v: %+v", share, wait)
		}
	}
}

// Each job of a day needs the whole cluster, and there are six of them from day 18 on.
func TestAPeakThatHasPassedIsNoRise(t *testing.T) {
	for lastBusyDay, isRise := range map[int]bool{22: false, 27: true} {
		log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n"
		for day := range 28 {
			for job := 0; job == 0 || day >= 18 && day <= lastBusyDay && job < 6; job++ {
				log += fmt.Sprintf("%d,3,320,%d\n", 24*day, 3*job)
			}
		}
		for _, whatIf := range []string{"", "scale: {cluster: 3}"} {
			if shift := ShiftOf(onFortyNodes(t, log, whatIf)); (shift != nil) != isRise {
				t.Errorf("until day %d, with %q: %+v", lastBusyDay, whatIf, shift)
			}
		}
	}
}

func TestALimitIsNamedBesideALackOfNodes(t *testing.T) {
	s := onFortyNodes(t, "submit_hours,duration_hours,gpus,recorded_wait_hours\n0,2,320,0\n1,2,320,1\n9,1,8,0\n", "")
	for share, isNamed := range map[float64]bool{0.1: false, 0.3: true, 0.6: false} {
		a := Audit(s)
		a.Waiting = &audit.Causes{Limits: share, Nodes: 1 - share}
		a.Detail = &metrics.CauseDetail{Limit: &metrics.RecordedLimit{Kind: metrics.OfUser, Names: []string{"a"}, GPUs: 8}}
		if notes := limitNotes(s, a); (notes != nil) != isNamed || len(WithoutPurchaseNotes(notes)) > 0 {
			t.Errorf("with a share of %v: %v", share, notes)
		}
	}
}
