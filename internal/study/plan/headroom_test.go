package plan

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/size"
)

// Queue a needs ten nodes each morning, and queue b two each evening. With borrowing, ten nodes serve both.
func TestAPlanSeeksOnlyTheHeadroomThatIsRead(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,queue\n"
	for day := range 12 {
		log += strings.Repeat(fmt.Sprintf("%d,8,8,a\n", 24*day), 10) + strings.Repeat(fmt.Sprintf("%d,8,8,b\n", 24*day+12), 2)
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o644); err != nil {
		t.Fatal(err)
	}
	site := siteFile(t, "replays: 1\nqueues: [{name: a, quota: {gpu: 32}}, {name: b, quota: {gpu: 16}}]")

	find := func(ctx context.Context) (*Plan, int32) {
		var runs atomic.Int32
		ctx = study.Sharing(ctx, func(study.Finished) { runs.Add(1) })
		p, err := Find(ctx, &Question{Evaluator: &study.Evaluator{Base: site, Dir: dir}, Policy: func(*scenario.Scenario) error { return nil },
			Targets: []string{"p95<=30m"}, Headroom: 0.2, AcceptLoad: true})
		if err != nil {
			t.Fatal(err)
		}
		return p, runs.Load()
	}
	stored, allRuns := find(t.Context())
	shown, runs := find(study.Without(t.Context(), study.HeadroomOfSteps))

	if shown.Kind != answer.ChangeAndBuy || shown.Nodes.WithHeadroom == nil {
		t.Fatalf("the plan is %s with the nodes %+v, want changes and a purchase with headroom", shown.Kind, shown.Nodes)
	}
	if diff := cmp.Diff(resultAsJSON(t, stored), resultAsJSON(t, shown)); diff != "" {
		t.Errorf("the answer depends on the headroom of today's settings:\n%s", diff)
	}
	if runs >= allRuns || !shown.steps.asIs.answer.LacksHeadroom() {
		t.Errorf("%d runs, and %d with all headroom; want fewer, and none for the headroom of today's settings", runs, allRuns)
	}
	if s := stored.steps; !s.asIs.SupportsHeadroom || !s.withChanges.SupportsHeadroom {
		t.Errorf("a stored plan has the sizes %+v and %+v, want headroom in both", s.asIs.Outlook, s.withChanges.Outlook)
	}
}

func resultAsJSON(t *testing.T, p *Plan) string {
	t.Helper()
	text, err := json.MarshalIndent(p.Answer().Result(), "", " ")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// On five nodes, one wide job runs beside the small ones. On six to eight, both run at once and shut those out.
func TestAPlanWithoutASaferSizeSaysSoInPlaceOfItsRows(t *testing.T) {
	site, err := file.Parse("test", []byte(`apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 4, gpus: 8}}
policies: [backfill]
workload:
  jobs:
  - {id: first, gpus: 24, duration: 10h}
  - {id: second, gpus: 24, duration: 10h, submit: 1m}
  - {id: small, count: 60, submit: 1h, submitEvery: 5m, gpus: 16, duration: 4m}`))
	if err != nil {
		t.Fatal(err)
	}
	p, err := Find(t.Context(), &Question{Evaluator: &study.Evaluator{Base: site}, Policy: func(*scenario.Scenario) error { return nil },
		Targets: []string{"p95<=30m"}, Headroom: 0.2, Forbid: levers.Names(), AcceptLoad: true})
	if err != nil {
		t.Fatal(err)
	}

	a := p.Answer()
	if nodes := lists.Map(a.Result().Rows, func(row answer.Row) int { return row.Nodes }); !slices.Equal(nodes, []int{4, 5}) {
		t.Errorf("the rows have %v nodes, want only today's 4 and the purchase of 5", nodes)
	}
	if !slices.ContainsFunc(a.Brief.Sentences, func(s answer.Sentence) bool { return s.Code == size.NoHeadroom }) || a.Doubts().Has(size.NoHeadroom) {
		t.Errorf("the headline = %q and the caveats = %q, want the note %s only in the headline", p.Decision, a.Doubts().Strings(), size.NoHeadroom)
	}
}
