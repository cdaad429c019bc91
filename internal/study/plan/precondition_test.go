package plan

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestAStoredPlanKeepsWhatPrecedesItsPurchase(t *testing.T) {
	dir, _ := madeUpSite(t, 1, 0.9, 0)
	p := planSite(t, dir, "", 0)

	for _, c := range []struct {
		edit func()
		want answer.Precondition
	}{
		{func() {}, answer.AfterTarget},
		{func() { p.DefaultTarget = false }, ""},
		{func() { p.FirstStage = &p.Sizes[1] }, ""},
		{func() {
			p.Kind, p.WithChanges, p.Findings = answer.ChangeAndBuy, new(*p.AsIs), notice.Findings{{Code: restsOnCorrection, Text: "It may."}}
		}, answer.AfterChanges},
		{func() {
			p.Kind, p.WithChanges = answer.Buy, nil
			p.userBurst = &metrics.RecordedBurst{User: "a", Limit: &metrics.RaisedLimit{GPUs: 8}}
			p.steps.conclude(p)
		}, answer.AfterRemedy},
	} {
		c.edit()
		data, err := json.Marshal(p)
		if err != nil {
			t.Fatal(err)
		}
		path := filepath.Join(t.TempDir(), File)
		if err := os.WriteFile(path, data, 0o600); err != nil {
			t.Fatal(err)
		}
		stored, err := Read(path)
		if err != nil {
			t.Fatal(err)
		}

		if (stored.BeforeBuying != "") != (c.want != "") || stored.HasEarlierStep() != (c.want == answer.AfterRemedy) {
			t.Errorf("before_buying = %q, want that of %q", stored.BeforeBuying, c.want)
		}
		for _, result := range []answer.Result{p.Answer().Result(), stored.Answer().Result()} {
			advised := lists.Filter(result.Rows, func(row answer.Row) bool { return row.Advised })
			if result.Ruling.BuyAfter != c.want || len(advised) != 1 || advised[0].Nodes != *result.Ruling.Nodes {
				t.Errorf("decision = %+v with the advised rows %+v, want %q and one row with its nodes", result.Ruling, advised, c.want)
			}
		}
	}
}
