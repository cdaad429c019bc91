package metrics

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/reporttest"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"
)

// stored writes the summary of a run and reads it back.
func stored(t interface{ Fatal(...any) }, s *Summary) *Summary {
	text, err := json.Marshal(s)
	if err != nil {
		t.Fatal(err)
	}
	out := &Summary{}
	if err := json.Unmarshal(text, out); err != nil {
		t.Fatal(err)
	}
	return out
}

// Extending a stored run gives exactly the metrics of extending the live result.
func TestExtendedMatchesMeasure(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := drawResult(t)
		r.ReservedRate = rapid.Int64Range(0, 64_000).Draw(t, "quota taken")
		r.AtRisk = ledger.Uint128{Hi: rapid.Uint64Range(0, 1<<20).Draw(t, "hi"), Lo: rapid.Uint64().Draw(t, "lo")}
		b := NewLedgerTotals(r)
		end := r.End
		if r.Books.Rates(0)[ledger.Running] == 0 {
			end += rapid.Int64Range(0, 1<<50).Draw(t, "later")
		}
		b.ExtendTo(end)
		got, err := stored(t, NewMeasurement(r).Summary("gang")).Extended(end)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(Measure(r, b), got); diff != "" {
			t.Fatal(diff)
		}
	})
}

func TestExtendedErrors(t *testing.T) {
	for _, c := range []struct {
		spoil func(s *Summary)
		end   int64
		want  string
	}{
		{func(s *Summary) { s.AtRisk = "-1" }, 2, "expected a whole number"},
		{func(s *Summary) { s.Reserved = "1e9" }, 2, "expected a whole number"},
		{func(s *Summary) { s.Models[0].Accounts[3].Sum = strings.Repeat("9", 40) }, 2, "expected a whole number"},
		{func(s *Summary) { s.Models[0].Accounts = s.Models[0].Accounts[1:] }, 2, "accounts, expected"},
		{func(s *Summary) { s.Models[0].Accounts[0].Account = "idle" }, 2, "account idle in the place of"},
		{func(s *Summary) { s.Models[0].Running = 8000 }, 2, "still running"},
		{func(s *Summary) {}, -1, "to the earlier"},
	} {
		r := reporttest.Result(0, 8)
		s := stored(t, NewMeasurement(r).Summary("gang"))
		c.spoil(s)
		if _, err := s.Extended(r.End + c.end); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%v, expected %q", err, c.want)
		}
	}
}

func TestSummaryGolden(t *testing.T) {
	reporttest.Golden(t, "summary.json", reporttest.JSON(t, NewMeasurement(reporttest.FullResult()).Summary("gang/strict")))
}
