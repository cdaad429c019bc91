package runner

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

func TestHookIsUncalledOnlyIfNoCellCallsIt(t *testing.T) {
	note := func(texts ...string) notice.List {
		return notice.Each(notice.UncalledHook, notice.MayReverse, texts...)
	}
	cells := []sweep.Cell{{Policy: "a"}, {Policy: "b"}, {Policy: "a"}, {Policy: "gang"}}
	got := uncalledInAll(cells, []notice.List{note("a: Score", "a: VictimCost"), note("b: Score"), note("a: Score"), nil})
	if want := []string{"a: Score", "b: Score"}; !slices.Equal(got.Strings(), want) {
		t.Errorf("got %q, want %q", got.Strings(), want)
	}
}

func TestASweepOfSizesNamesTheChangeThatNeedsNoNodes(t *testing.T) {
	rows := "submit_seconds,duration_seconds,gpus\n" + strings.Repeat("0,40000,1\n", 4)
	for hour := range 23 {
		rows += fmt.Sprintf("%d,1800,8\n", 3600*(hour+1))
	}
	log := filepath.Join(t.TempDir(), "jobs.csv")
	if err := os.WriteFile(log, []byte(rows), 0o600); err != nil {
		t.Fatal(err)
	}

	for policy, spreads := range map[string]bool{"gang": true, "backfill": false} {
		p, err := tryPlan(fmt.Sprintf(`apiVersion: gangplan/v1
kind: Study
keep: summary
scenario:
  cluster: {synthetic: {hosts: 4, gpus: 8}}
  workload: {trace: %q}
  policies: [%s]
matrix: {nodes: [4, 5]}`, log, policy), "v1.0.0")
		if err != nil {
			t.Fatal(err)
		}
		dir := t.TempDir()
		run(t, p, Options{Dir: dir})
		results := finish(t, p, dir)
		if brief := written(t, results, "brief"); strings.Contains(brief, "Also: Pack pods") != spreads {
			t.Error(brief)
		}
		if !p.produces(results) {
			t.Error("the note makes the results seem to be those of another study")
		}
	}
}
