package sweep

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
)

// Four small pods are spread over four nodes, so that a job of 8 GPUs waits for ten hours unless they are packed.
const fourSmallPods = `workload: {jobs: [{id: small, count: 4, gpus: 1, duration: 10h}, {id: whole, submit: 5m, pods: 1, gpusPerPod: 8, duration: 1h}]}`

func TestThePackedRowsFollowFromTheAxes(t *testing.T) {
	const wholeNodes = "workload: {jobs: [{id: j, count: 2, gpus: 8, duration: 9h}]}"
	for name, c := range map[string]struct {
		fields string
		axes   []string
		cells  int // with a packed run
		asMuch bool
	}{
		"policies, at each size": {fourSmallPods, []string{"policy=per-pod,gang,gang-topology", "nodes=4,6"}, 4, true},
		"with each seed":         {fourSmallPods, []string{"policy=gang,gang-topology", "seed=1,2"}, 2, true},
		"node shapes":            {fourSmallPods, []string{"nodes=2x2x8,2x1x16"}, 2, true},
		"sizes":                  {fourSmallPods, []string{"nodes=4,6"}, 0, false},
		"a quota":                {"queues: [{name: q, quota: {gpu: 8}}], " + fourSmallPods, []string{"queues[q].quota.gpu=8,16"}, 0, false},
		"packing varies":         {fourSmallPods, []string{"policy=per-pod,gang", "packing=false,true"}, 0, false},
		"packing is stated":      {"packing: false, " + fourSmallPods, []string{"policy=gang,gang-topology"}, 0, false},
		"pods fill their nodes":  {wholeNodes, []string{"policy=gang,gang-topology"}, 0, false},
	} {
		s := storedSweep(t, fmt.Sprintf(twoRacks, c.fields), c.axes...)
		packed := lists.Filter(s.AllCells(), func(cell *Cell) bool { return cell.Run().Packed != nil })
		check := s.Review(s.AllCells()).verdicts[0].Packing
		if len(packed) != c.cells || (check != nil && check.DoesAsMuch) != c.asMuch {
			t.Errorf("%s: %d packed runs and the check %+v, want %d and DoesAsMuch %v", name, len(packed), check, c.cells, c.asMuch)
		}
	}
}

func TestAQuotedPackedRowStandsUnderItsPolicy(t *testing.T) {
	s := storedSweep(t, fmt.Sprintf(twoRacks, fourSmallPods), "policy=gang,gang-topology", "nodes=4,6")
	r := s.Review(s.AllCells())
	if rows := (briefing{r}).brief().Table.Rows; rows[2].Kind != answer.PackedRow {
		t.Errorf("rows = %v, want a packed one after the two of gang", rows)
	}
	if got := r.verdicts[0].Packing.Of; got != "gang" {
		t.Errorf("packing.of = %q, want the label gang", got)
	}
}

func TestAPackedRowAndItsPlainOneShareNoPolicy(t *testing.T) {
	s := storedSweep(t, fmt.Sprintf(twoRacks, fourSmallPods), "policy=gang,gang-topology")
	r := s.Review(s.AllCells())
	both := []*Setup{r.Packed[0], setupsWith(r, "gang")[0]}

	if shared, plain := r.Shared(both), r.Apart(both[1], both); shared != "" || plain != "under gang" {
		t.Errorf("they share %q, and the plain row is %q; want nothing, and under gang", shared, plain)
	}
}

func TestOnlyAPackedRowThatADeckDrawsHasItsDemand(t *testing.T) {
	const onlySmallPods = "workload: {jobs: [{id: small, count: 4, gpus: 1, duration: 10h}]}"
	for jobs, want := range map[string]int{fourSmallPods: 1, onlySmallPods: 0} {
		s := storedSweep(t, fmt.Sprintf(twoRacks, jobs), "policy=per-pod,gang", "nodes=4,6")
		r := s.Review(s.AllCells())

		withDemand := lists.Filter(r.Packed, func(packed *Setup) bool { return packed.Runs[0].Demand != nil })
		drawn := lists.Filter(r.Pair(), r.isPacked)
		if len(drawn) != want || !slices.Equal(withDemand, drawn) {
			t.Errorf("%s: %d packed rows are drawn and %d have their demand, want the same %d", jobs, len(drawn), len(withDemand), want)
		}
	}
}

func TestAnAdvisedPackedRowIsSetAgainstTheBaselineOfItsHeadline(t *testing.T) {
	s := madeUpSweep([]Axis{axisOn("policy", "per-pod", "gang", "gang-topology"), axisOn("scale.demand", "1", "2")}, func(values map[string]string) float64 {
		return map[string]float64{"per-pod": 9, "gang": 9, "gang-topology": 3}[values["policy"]]
	})
	best := madeUpSweep(s.Axes, oneHour)
	for i := range s.Cells {
		if c := &s.Cells[i]; c.Policy == "gang" {
			c.ID = c.Digest
			s.PackedRuns = append(s.PackedRuns, PackedRun{Cell: c.ID, Run: best.Cells[i].Run()})
		}
	}

	r := reviewOf(s)
	pair := r.Pair()
	if !r.isPacked(pair[0]) || pair[1].Label() != "per-pod" {
		t.Errorf("the pair is %q and %q, want the packed row and per-pod", pair[0].Name, pair[1].Name)
	}
}

func TestOnlyAPurchaseOrAdviceToPackKeepsTheDoubtOnPacking(t *testing.T) {
	const fields = "fabric: h100-ndr, " + fourSmallPods
	for axis, want := range map[string]bool{
		"demand=1,2":         true,
		"checkpoint=1h,2h":   false, // a note advises packing
		"nodes=3,4":          true,
		"nodes=4,6":          false,
		"nodes=2x2x8,2x1x16": false,
		"uplinks=1:1,4:1":    false,
		"policy=gang,slurm":  false,
	} {
		s := storedSweep(t, fmt.Sprintf(twoRacks, fields), axis)
		needless := briefing{s.Review(s.AllCells())}.brief().Needless
		if got := slices.Contains(needless, notice.MayPack); got != want {
			t.Errorf("%s: the doubt is needless: %v, want %v", axis, got, want)
		}
	}
}

func TestEveryPolicyGetsItsPackedRowsIfOneIsQuoted(t *testing.T) {
	const onlySmallPods = "workload: {jobs: [{id: small, count: 4, gpus: 1, duration: 10h}]}"
	for jobs, want := range map[string]int{fourSmallPods: 4, onlySmallPods: 0} {
		s := storedSweep(t, fmt.Sprintf(twoRacks, jobs), "policy=per-pod,gang,gang-topology", "nodes=4,6")
		rows := (briefing{s.Review(s.AllCells())}).brief().Table.Rows
		if got := len(lists.Filter(rows, func(row answer.Row) bool { return row.Kind == answer.PackedRow })); got != want {
			t.Errorf("%s: the table has %d packed rows, want %d", jobs, got, want)
		}
	}
}
