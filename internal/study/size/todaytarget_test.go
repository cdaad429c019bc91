package size

import (
	"math"
	"testing"

	"github.com/gangplan/gangplan/internal/study/record"
)

// Each day four jobs come to two nodes, so half of them wait for four hours.
func TestATargetOfTodayKeepsTodaysWait(t *testing.T) {
	rows := daily(4, "4,8,a")
	for more, want := range map[string]float64{"": 4 * 3600, "record: {waits: {p95: 5h}}": 5 * 3600} {
		a, f := sizeLog(t, 2, rows, more, "p95<=today")
		if got := a.question.Targets[0].Value; math.Abs(got-want) > 60 || !f.Today.suffices() {
			t.Errorf("%q: bound = %gs and today suffices = %t, want %gs, which today keeps", more, got, f.Today.suffices(), want)
		}
		stored, err := ParseTargets(a.Targets)
		if err != nil || stored[0] != a.question.Targets[0] {
			t.Errorf("%q: stored target = %+v, %v, want %+v", more, stored, err, a.question.Targets[0])
		}
	}
}

func TestATargetOfTodayComesBeforeTheWhatIf(t *testing.T) {
	a, f := sizeLog(t, 2, daily(4, "4,8,a"), "scale: {demand: 2, samePeaks: true}", "p95<=today", func(q *Question) {
		today, err := record.With(q.evaluator.Base, "scale", "null")
		if err != nil {
			t.Fatal(err)
		}
		q.evaluator.SetToday(today, []string{"scale.demand=2"})
	})
	if got := a.question.Targets[0].Value; math.Abs(got-4*3600) > 60 || f.sufficient.Nodes() <= 2 {
		t.Errorf("bound = %gs on %v nodes, want today's 4h, which takes more nodes", got, f.Answer)
	}
}

func TestANewClusterHasNoToday(t *testing.T) {
	if _, err := Find(t.Context(), askAsSize(t, fourNodes+onePoolOfTeams, nil, "p95<=today")); err == nil {
		t.Error("a new cluster gets a target of today")
	}
}
