package record

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/study/audit"
)

func TestCatchingUpAfterAShutdownIsNoRise(t *testing.T) {
	for waitHours, isRise := range map[int]bool{0: true, 200: false} {
		log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n" + strings.Repeat(fmt.Sprintf("0,1,8,%d\n", waitHours), 3)
		for day := 9; day < 28; day++ {
			log += strings.Repeat(fmt.Sprintf("%d,20,64,0\n", 24*day), 1+3*(day/21))
		}
		if s := onFortyNodes(t, log, ""); (ShiftOf(s) != nil) != isRise || (LastWeekOf(s) != nil) != isRise {
			t.Errorf("after a wait of %d hours: %+v", waitHours, ShiftOf(s))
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
