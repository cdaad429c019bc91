package ranking

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
)

// contestOfUplinks has a delay without topology for each of 1:1, 2:1, 4:1 and so on. With topology, every delay is 100 minutes. Its
// points begin at the narrowest uplinks, as they do if those are today's.
func contestOfUplinks(rival string, minutes ...float64) *Contest {
	var points []Point
	for at, delay := range slices.Backward(minutes) {
		ratio := fmt.Sprint(1<<at, ":1")
		rows := []*Candidate{replayedRow("gang", delay, delay), replayedRow(rival, 100, 100)}
		points = append(points, Point{Rows: rows, Name: ratio + " uplinks", Ratio: ratio, Place: []int{at}})
	}
	return NewContest(points, NoRow)
}

func TestASweepOfUplinksSaysWhereTopologyPays(t *testing.T) {
	for name, c := range map[string]struct {
		minutes      []float64
		pays, quoted []string
		title        string
	}{
		"from a ratio on": {[]float64{100, 104, 140, 210}, []string{"4:1", "8:1"}, []string{"4:1", "8:1"}, "Topology pays from 4:1 uplinks on."},
		"always":          {[]float64{140, 160, 210}, []string{"1:1", "2:1", "4:1"}, []string{"1:1", "4:1"}, "Topology pays with all tested uplinks from 1:1 to 4:1."},
		"never":           {[]float64{50, 104}, nil, []string{"2:1"}, "Topology does not clearly pay with any tested uplinks from 1:1 to 2:1."},
		"in between":      {[]float64{100, 150, 100}, []string{"2:1"}, []string{"2:1"}, "Topology pays only with 2:1 uplinks."},
		"with a gap":      {[]float64{150, 100, 150}, []string{"1:1", "4:1"}, []string{"1:1", "4:1"}, "Topology pays only with 1:1 and 4:1 uplinks."},
	} {
		words := contestOfUplinks(TopologyPolicy, c.minutes...).Headline().Words("", nil)
		if words.Topology == nil {
			t.Fatalf("%s: the headline is %q, want one on topology", name, words.String())
		}
		ratioOf := func(r answer.TopologyRatio) string { return r.Ratio }
		pays := lists.Map(lists.Filter(words.Topology.Ratios, func(r answer.TopologyRatio) bool { return r.Pays }), ratioOf)
		quoted := lists.Map(words.Topology.Quoted(), ratioOf)
		if !slices.Equal(pays, c.pays) || !slices.Equal(quoted, c.quoted) || words.Sentences[0].Text != c.title {
			t.Errorf("%s: topology pays at %q, and %q quotes %q; want %+v", name, pays, words.Sentences[0].Text, quoted, c)
		}
	}
}

func TestTopologyGetsNoCreditForAnotherScheduler(t *testing.T) {
	c := contestOfUplinks(TopologyPolicy, 140, 160)
	for _, p := range c.points {
		p.Rows[0].Runs[0].Policy = "per-pod"
	}
	if words := c.Headline().Words("", nil); words.Topology != nil {
		t.Errorf("the headline is %q, want a choice of a policy", words.String())
	}
}

func TestTheRatiosThatASweepSkipsAreNamed(t *testing.T) {
	for paying, want := range map[string]bool{"4:1": false, "8:1": true} {
		topology := answer.Topology{Ratios: []answer.TopologyRatio{{Ratio: "2:1"}, {Ratio: paying, Pays: true}}}
		if got := topology.Gap(); (got != "") != want {
			t.Errorf("from 2:1 to %s, the gap is %q, want one: %t", paying, got, want)
		}
	}
}

func TestASweepOfUplinksWithoutTopologyChoosesAPolicy(t *testing.T) {
	if words := contestOfUplinks("volcano", 100, 200).Headline().Words("", nil); words.Topology != nil {
		t.Errorf("the headline is %q, want a choice of a policy", words.String())
	}
}
