package ranking

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTheBaseIsTheRowThatTheHeadlineComparesWith(t *testing.T) {
	for name, c := range map[string]struct {
		minutes     [3]float64 // of per-pod, gang and gang-topology
		today, want string
		isRival     bool
	}{
		"the best row is a level rival":  {minutes: [3]float64{290, 62, 60}, want: "per-pod", isRival: true},
		"only one row is behind":         {minutes: [3]float64{61, 290, 60}, want: "gang", isRival: true},
		"today's row is behind":          {minutes: [3]float64{290, 200, 60}, today: "gang", want: "gang"},
		"today's row is the best of all": {minutes: [3]float64{290, 200, 60}, today: "gang-topology", want: "gang-topology"},
	} {
		var runs []metrics.Run
		for i, policy := range []string{"per-pod", "gang", "gang-topology"} {
			runs = append(runs, rowOf(policy, "", "", c.minutes[i]))
			runs[i].Setup.IsToday = policy == c.today
		}
		bases := lists.Filter(Brief(Rank(ByPolicy(runs))).Rows, func(row answer.Row) bool { return row.IsBase })
		if len(bases) != 1 || bases[0].Policy != c.want || bases[0].IsRival != c.isRival || bases[0].Deciding != nil {
			t.Errorf("%s: the bases are %+v, want %s with IsRival %t", name, bases, c.want, c.isRival)
		}
	}
}

func TestALevelRowIsNotTheBaseOfAnAdvisedOne(t *testing.T) {
	rows := Brief(Rank(ByPolicy([]metrics.Run{rowOf("gang", "", "", 62), rowOf("gang-topology", "", "", 60)}))).Rows
	if at := slices.IndexFunc(rows, func(row answer.Row) bool { return row.IsBase }); at < 0 || !rows[at].Advised {
		t.Errorf("rows = %+v, want an advised one as the base", rows)
	}
}

func TestTheRowsHaveTheJobDelayIfThatDecides(t *testing.T) {
	loser := rowOf("per-pod", "", "", 58)
	loser.Metrics[slices.IndexFunc(loser.Metrics, func(v metrics.Value) bool { return v.Name == metrics.JobDelay })].Number = 60 * 300

	got := map[string]float64{}
	for _, row := range Brief(Rank(ByPolicy([]metrics.Run{loser, rowOf("gang", "", "", 60)}))).Rows {
		if row.Deciding != nil {
			got[row.Policy] = row.Deciding.Value / 60
		}
	}
	if got["per-pod"] != 300 || got["gang"] != 60 {
		t.Errorf("the deciding minutes are %v, want 300 for per-pod and 60 for gang", got)
	}
}
