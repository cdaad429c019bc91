package size

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// mornings has five jobs of one node on each of some days.
func mornings(days int) (rows string) {
	for day := range days {
		rows += strings.Repeat(fmt.Sprintf("%d,4,8,a\n", 24*day), 5)
	}
	return rows
}

func TestOnlyAMeasuredKindOfQuestionGetsAChance(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const pool = "prices: {gpuHour: {default: 1}}\nrented: [{name: cloud, gpus: 8, nodeHour: 100, max: 4}]"
	for name, c := range map[string]struct {
		nodes, days        int
		more, target       string
		headroom           float64
		chance, ofHeadroom float64 // 0 for none
	}{
		"a purchase":         {3, 28, "", "p95<=1m", 0.2, 0.5, 0.8},
		"much headroom":      {3, 28, "", "p95<=1m", 1, 0.5, 0.85},
		"spare nodes":        {12, 28, "", "p95<=1m", 0.2, 0.8, 0.8},
		"under three weeks":  {3, 20, "", "p95<=1m", 0.2, 0, 0},
		"another target":     {3, 28, "", "mean<=1m", 0.2, 0, 0},
		"the p95 of a group": {3, 28, "", "queue.default.wait.p95_seconds<=1m", 0.2, 0, 0},
		"a rented pool":      {3, 28, pool, "p95<=1h", 0.2, 0, 0},
	} {
		a, f := sizeLog(t, c.nodes, mornings(c.days), c.more, c.target, func(q *Question) { q.Headroom = c.headroom })
		r := a.Answer().Result().Ruling
		if got, withHeadroom := file.Or(r.Chance, 0), file.Or(r.ChanceWithHeadroom, 0); got != c.chance || withHeadroom != c.ofHeadroom {
			t.Errorf("%s: the chances are %g and %g, want %g and %g", name, got, withHeadroom, c.chance, c.ofHeadroom)
		}
		if got, want := f.Notes.Has(notice.FitsLoggedJobs), c.chance == 0; got != want {
			t.Errorf("%s: warns of a busier month: %v, want %v", name, got, want)
		}
	}
}

func TestAPurchaseHasASaferSizeOnlyWithHeadroom(t *testing.T) {
	for headroom, wantSafer := range map[float64]bool{0: false, 0.2: true} {
		_, f := sizeLog(t, 3, mornings(28), "", "p95<=1m", func(q *Question) { q.Headroom = headroom })
		if got := f.Margin.Purchase(); got.Nodes != "2 nodes" || (got.Safer != "") != wantSafer {
			t.Errorf("headroom %g: purchase = %+v, want 2 nodes, and a safer size: %v", headroom, got, wantSafer)
		}
	}
}
