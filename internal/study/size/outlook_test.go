package size

import (
	"strconv"
	"testing"

	"github.com/gangplan/gangplan/internal/study/decide"
)

func TestTheSizesOfAnOutlook(t *testing.T) {
	for _, c := range []struct {
		name           string
		today, most    int
		suffice        string // y for each of 1, 2, 3... nodes that does
		fewest, needed int
	}{
		{"today suffices", 3, 0, "-yyy", 2, 3},
		{"a purchase", 1, 0, "--yy", 3, 3},
		{"a smaller cluster meets it by chance", 2, 0, "y--y", 4, 4},
		{"no size", 2, 0, "----", 0, 0},
		{"the most that the record supports", 2, 3, "--yy", 3, 3},
		{"more than the record supports", 2, 3, "---y", 0, 0},
	} {
		s := &search{q: &Question{Field: Nodes, Extreme: "smallest", baseNodes: c.today, todaysNodes: c.today, catalogue: &catalogue{}}}

		for i, mark := range c.suffice {
			p := &Point{Values: []string{strconv.Itoa(i + 1)}, onTargets: decide.Misses, Seeds: []Seed{{isUnsupported: c.most > 0 && i >= c.most}}}
			if mark == 'y' {
				p.onTargets = decide.Meets
			}
			p.judge()
			s.points, s.q.Values = append(s.points, p), append(s.q.Values, p.Values)
		}
		s.sufficient = s.first()
		f := &PolicyResult{Today: &Today{Nodes: c.today, point: s.points[c.today-1]}}
		s.chooseFromCurve(f)
		a := &Answer{Policies: []PolicyResult{*f}, question: s.q, first: s}
		s.q.Targets = []Target{{}}
		if o := a.Outlook(); o.Fewest != c.fewest || o.Needed != c.needed {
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
		if o.Needed != 16 || *o.Cost != want {
			t.Errorf("%s: %+v", more, o)
		}
	}
}

func TestTheHeadroomOfAnOfferIsAShareOfAllGPUs(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const speeds = "\nreference: {gpuModel: a100}\nspeeds: {a100: 1, b200: 2}"

	// Today's 8 nodes have 64 GPUs, and the jobs need 128. A headroom of 20 % takes 153.6, and so 89.6 more than today's.
	for more, want := range map[string]struct{ bought, withHeadroom int }{
		"offers: [{name: o, gpus: 8, nodeHour: 12}]":                          {8, 12},
		"offers: [{name: o, gpus: 16, nodeHour: 12}]":                         {4, 6},
		"offers: [{name: o, gpus: 8, nodes: 8, nodeHour: 12}]":                {8, 16},
		"offers: [{name: o, gpus: 8, nodes: 12, nodeHour: 1}]":                {12, 12},
		"offers: [{name: o, gpus: 8, gpuModel: b200, nodeHour: 12}]" + speeds: {4, 6},
	} {
		q := askOf(t, parse(t, evenJobs+more), []string{"nodes=8..20"}, "wait.p90_seconds<=6h")
		q.Headroom, q.ForPlan = 0.2, true
		a, f := findAnswer(t, q)

		o := a.Outlook()
		bought, withHeadroom := f.Choice.Owned.Bought(), o.OwnedWithHeadroom.Bought()
		if len(withHeadroom) != 1 || bought[0].Nodes != want.bought || withHeadroom[0].Nodes != want.withHeadroom || o.WithHeadroom != 8+want.withHeadroom {
			t.Errorf("%s: bought = %+v, and with headroom %+v, want %+v", more, bought, withHeadroom, want)
		}

	}
}
