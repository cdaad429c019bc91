package plan

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
)

// planWithoutTopology plans for 24 nodes under a Kueue without a Topology, on which jobs of many sizes leave GPUs scattered.
// Topology is the only change that the plan may make.
func planWithoutTopology(t *testing.T, seed uint64, more string) *Plan {
	t.Helper()
	random, dir := rand.New(rand.NewPCG(seed, 0)), t.TempDir()
	log, sizes := "submit_seconds,duration_seconds,gpus\n", []int{1, 2, 4, 4, 6, 8, 8, 16}
	for submit := 0; submit < 8*24*3600; submit += random.IntN(3600) {
		log += fmt.Sprintf("%d,%d,%d\n", submit, 600+random.IntN(24*3600), sizes[random.IntN(len(sizes))])
	}
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o644); err != nil {
		t.Fatal(err)
	}
	site, err := file.Parse("test", []byte(`apiVersion: gangplan/v1
kind: Scenario
policies: [gang]
replays: 1
cluster: {synthetic: {hosts: 24, gpus: 8}}
workload: {start: empty, trace: {file: jobs.csv}}
prices: {nodeHour: {default: 20}}
waitForPodsReady: {}
`+more))
	if err != nil {
		t.Fatal(err)
	}

	p, err := Find(t.Context(), &Question{Evaluator: &study.Evaluator{Base: site, Dir: dir}, Policy: func(*scenario.Scenario) error { return nil },
		Targets: []string{"p95<=1h"}, Headroom: 0.2, Forbid: lists.Filter(levers.Names(), func(name string) bool { return name != "topology" })})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestADeclinedPurchaseIsARow(t *testing.T) {
	for name, c := range map[string]struct {
		seed         uint64
		toBuy, nodes int
		cost         float64
	}{
		"it saves two of five nodes":  {2, 5, 27, 43200},
		"it saves the whole purchase": {5, 1, 24, 0},
	} {
		t.Run(name, func(t *testing.T) {
			p := planWithoutTopology(t, c.seed, "")
			if p.Kind != answer.Buy || *p.Nodes.ToBuy != c.toBuy {
				t.Fatalf("the plan is %s with %d nodes, want a purchase of %d", p.Kind, *p.Nodes.ToBuy, c.toBuy)
			}

			rows := p.Answer().Result().Rows
			row := rows[len(rows)-1]
			if row.Declined != answer.Irreversible || row.Advised || !slices.Equal(row.Changes, []string{"topology"}) {
				t.Fatalf("the last row = %+v, want topology, declined as irreversible", row)
			}
			if row.Nodes != c.nodes || *row.AddedCost != c.cost || row.ExpectedWait.High > p.Bound {
				t.Errorf("the row has %d nodes for %v, and the wait %+v; want %d for %v within the target", row.Nodes, *row.AddedCost, row.ExpectedWait, c.nodes, c.cost)
			}
			if brief := briefOf(t, p); !strings.Contains(brief, row.Name) || !strings.Contains(brief, p.Declined[0].reason()) {
				t.Errorf("the brief lacks the row or its reason: %s", brief)
			}

			stored := readBack(t, p)
			live, read := p.Answer().Screen(answer.Page), stored.Answer().Screen(answer.Page)
			if diff := cmp.Diff(live.Table.Grid().Rows, read.Table.Grid().Rows) + cmp.Diff(live.Legend, read.Legend); diff != "" {
				t.Errorf("the stored plan has another table:\n%s", diff)
			}
			cost := lists.Find(stored.Answer().Summary().Points, func(point *answer.Point) bool { return point.Label == answer.CostPoint })
			if want := p.declinedOnSlide(); cost == nil || !strings.HasSuffix(cost.Text, want) {
				t.Errorf("the cost on the first slide = %+v, want it to end in %q", cost, want)
			}
		})
	}
}

func readBack(t *testing.T, p *Plan) *Plan {
	t.Helper()
	data, err := json.Marshal(p)
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), File)
	if err := os.WriteFile(path, data, 0o644); err != nil {
		t.Fatal(err)
	}
	stored, err := Read(path)
	if err != nil {
		t.Fatal(err)
	}
	return stored
}

func TestAChangeThatSavesMuchIsNotDeclined(t *testing.T) {
	p := planWithoutTopology(t, 1, "")
	nodes := lists.Map(p.Answer().Result().Rows, func(row answer.Row) int { return row.Nodes })
	if want := []int{24, 24, 26, 29, 32, 29}; p.Kind != answer.ChangeAndBuy || p.Declined != nil || !slices.Equal(nodes, want) {
		t.Errorf("the plan is %s, declines %+v and has rows of %v nodes; want changes with a purchase, nothing declined and %v", p.Kind, p.Declined, nodes, want)
	}
}

func TestTablesOfOffersAndMixesHaveTheDeclinedRow(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for more, want := range map[string][]string{
		"offers: [{name: cheap, gpus: 8, nodeHour: 15}]":         {"1", "15"},
		"rented: [{name: cloud, gpus: 8, nodeHour: 60, max: 1}]": {"24", "496"},
	} {
		p := planWithoutTopology(t, 8, more)
		table, _ := p.table()
		last := table.Rows[len(table.Rows)-1]
		if !strings.HasSuffix(last.Label(), declinedMark) || len(last.Cells) != len(table.Columns) || !slices.Equal(last.Cells[:2], want) {
			t.Errorf("%s: the table = %q, want a declined row with the nodes and the hourly cost %q", more, table.Grid().Rows, want)
		}
	}
}

func TestTheCheapestHarmfulChangeIsShownIfItSavesNodes(t *testing.T) {
	p := planWithoutTopology(t, 2, "")
	s := p.steps
	on27, on29 := s.declined[0].proposal, &proposal{advice: s.advice, sizing: s.asIs}

	s.declined = nil
	s.decline(on29, answer.Harmful, "fair-share")
	if got := s.cheaperSetups(p); got != nil {
		t.Errorf("declined = %+v, want nothing that needs as many nodes as the plan", got)
	}

	s.decline(on27, answer.Harmful, "borrowing")
	s.decline(on29, answer.Harmful, "strategy")
	if got := s.cheaperSetups(p); len(got) != 1 || got[0].Because != answer.Harmful || got[0].Refused[0] != "borrowing" || got[0].Point.Nodes != 27 {
		t.Errorf("declined = %+v, want only borrowing on 27 nodes, as harmful", got)
	}
}
