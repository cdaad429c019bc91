package size

import (
	"strconv"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/study/record"
)

// resultOf makes a search from its points for 1, 2, 3... nodes. In simulated and corrected, y meets the targets.
func resultOf(today int, simulated, corrected string) *PolicyResult {
	f := &PolicyResult{}
	for i := range simulated {
		p := Point{Values: []string{strconv.Itoa(i + 1)}, Met: simulated[i] == 'y'}
		f.Curve, f.Met = append(f.Curve, p), f.Met || p.Met
	}
	f.Today = &Today{Nodes: today, Met: f.Curve[today-1].Met, point: &f.Curve[today-1]}
	if corrected == "" {
		return f
	}
	f.Corrected = &Corrected{}
	for i := range corrected {
		p := &f.Curve[i]
		p.Corrected, p.metCorrected = append(p.Corrected, valueOf("wait.p95_seconds", 0)), corrected[i] == 'y'
		if p.metCorrected && f.Corrected.Answer == nil {
			f.Corrected.Answer, f.Corrected.last = p.Values, i
		}
	}
	return f
}

func TestTheSizesOfAnOutlook(t *testing.T) {
	for _, c := range []struct {
		name                 string
		today                int
		simulated, corrected string
		unconfirmed          bool
		fewest, needed       int
	}{
		{"today suffices", 3, "-yyy", "", false, 2, 3},
		{"a purchase", 1, "--yy", "", false, 3, 3},
		{"a smaller cluster meets it by chance", 2, "y--y", "", false, 1, 4},
		{"no size", 2, "----", "", false, 0, 0},
		{"the record asks for more", 1, "-yyy", "---y", false, 4, 4},
		{"the simulation asks for more", 1, "---y", "-yyy", false, 4, 4},
		{"the record vouches for today", 2, "---y", "yyyy", false, 2, 2},
		{"only the record has a size", 1, "----", "--yy", false, 3, 3},
		{"the record denies every size", 1, "-yyy", "----", false, 0, 0},
		{"a good match leaves the simulation alone", 1, "-yyy", "----", true, 2, 2},
	} {
		f := resultOf(c.today, c.simulated, c.corrected)
		f.unconfirmed = c.unconfirmed
		if o := f.sizes(); o.Fewest != c.fewest || o.Needed != c.needed {
			t.Errorf("%s: the fewest are %d and the needed %d, want %d and %d", c.name, o.Fewest, o.Needed, c.fewest, c.needed)
		}
	}
}

func TestAnOutlookPricesWhatItAdds(t *testing.T) {
	for more, want := range map[string]float64{
		"prices: {nodeHour: {default: 10}}":                            8 * 10 * 720,
		"offers: [{name: old, gpus: 8, gpuModel: a100, nodeHour: 12}]": 8 * 12 * 720,
	} {
		a, _ := findAnswer(t, askOf(t, parse(t, evenJobs+more), []string{"nodes=8..20"}, "wait.p90_seconds<=6h"))
		o := a.Outlook()
		if o.Needed != 16 || *o.Cost != want || a.Policies[0].Notes.Has(notice.Unconfirmed) {
			t.Errorf("%s: %+v", more, o)
		}
	}
}

func TestOnlyAnAnswerIsCalledUnconfirmed(t *testing.T) {
	for _, answer := range [][]string{nil, {"2"}} {
		f := &PolicyResult{Answer: answer, Record: &record.Record{Match: record.Good}, unconfirmed: true}
		if got := f.recordNotes(&Question{}); got.Has(notice.Unconfirmed) != (answer != nil) {
			t.Errorf("%v: %v", answer, got)
		}
	}
}
