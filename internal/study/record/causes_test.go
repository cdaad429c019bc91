package record

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/audit"
)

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

	if a := Audit(pooled); !a.Recorded().Leading().Is(metrics.CauseLimit) || !LacksMainCause(pooled) {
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

func TestACauseCanReverseAnAnswerOnlyIfItLeads(t *testing.T) {
	s := onFortyNodes(t, "submit_hours,duration_hours,gpus,recorded_wait_hours\n0,2,320,0\n1,2,320,1\n9,1,8,0\n", "")
	evidence := metrics.CauseDetail{Limit: &metrics.RecordedLimit{Kind: metrics.OfUser, Names: []string{"a"}, GPUs: 8}}
	for share, want := range map[float64]notice.Weight{0.3: notice.MayChange, 0.6: notice.MayReverse} {
		a := Audit(s)
		a.Waiting = &audit.Causes{Limits: share, Nodes: 1 - share}
		a.Causes = []metrics.Cause{metrics.NewCause(metrics.CauseLimit, share, evidence)}
		if notes := CauseNotes(s, a); len(notes.OfWeight(want)) != 1 || len(WithoutPurchaseNotes(notes)) > 0 {
			t.Errorf("with a share of %v: %v", share, notes)
		}
	}
}
