package record

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func fileWith(t *testing.T, name, content string) (path string) {
	t.Helper()
	path = filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestATableOfQuotasSaysWhichIsInForce(t *testing.T) {
	const dated, ended = "queue,gpus,from\n", "queue,gpus,from,to\n"
	for name, c := range map[string]struct{ table, dateOrder, want string }{
		"no dates":                 {"queue,gpus,end\na,8,soon\nb,4,\n", "", "a=8,b=4"},
		"a cut":                    {dated + "a,24,2026-03-22\na,48,\n", "", "a=48,a=24@2026-03-22"},
		"a grant":                  {ended + "a,24,,\na,48,2026-03-01,2026-03-22\n", "", "a=24,a=48@2026-03-01,a=24@2026-03-22"},
		"a grant within a grant":   {ended + "a,8,,\na,16,1d,9d\na,32,2d,3d\n", "", "a=8,a=16@1d,a=32@2d,a=16@3d,a=8@9d"},
		"grants that overlap":      {ended + "a,8,,\na,16,1d,3d\na,32,2d,4d\n", "", "a=8,a=16@1d,a=32@2d,a=8@4d"},
		"ends on the day before":   {ended + "a,48,,2026-03-21\na,24,2026-03-22,9999-12-31\n", "", "a=48,a=24@2026-03-22"},
		"only ends":                {"queue,gpus,until\na,24,\na,48,2026-03-22\n", "", "a=48,a=24@2026-03-22"},
		"the end of an allocation": {ended + "a,24,,2026-12-31\n", "", "a=24"},
		"a later row shows it":     {dated + "a,48,3/1/2026\na,24,3/22/2026\n", "", "a=48@2026-03-01,a=24@2026-03-22"},
		"the flag says it":         {dated + "a,48,3/1/2026\na,24,3/4/2026\n", "day-first", "a=48@2026-01-03,a=24@2026-04-03"},
		"the log has another":      {dated + "a,24,3/22/2026\n", "day-first", "a=24@2026-03-22"},
	} {
		rows, err := readQuotas(fileWith(t, "q.csv", c.table), "", &file.Trace{DateOrder: c.dateOrder})
		want, _ := parseQuotaRows(c.want)
		if got := slices.Concat(rows.byName()...); err != nil || !slices.Equal(got, want) {
			t.Errorf("%s: quotas = %v with the error %v, want %s", name, lists.Map(got, quotaRow.pair), err, c.want)
		}
	}
}

func TestAnErrorInATableOfQuotasNamesItsCell(t *testing.T) {
	for table, want := range map[string]string{
		"queue,gpus\n":                       "q.csv:1:",
		"queue,gpus,from\na,8,46082\n":       "q.csv:2:5: from",
		"queue,gpus,from\na,8,3/1/2026\n":    "q.csv:2:5: from",
		"queue,gpus,from\na,x,1d\n":          "q.csv:2:3: gpus",
		"queue,gpus,from,to\na,8,2d,1d\n":    "q.csv:2:8: to",
		"queue,gpus,from\na,8,1d\na,16,1d\n": "q.csv:3:1: queue",
	} {
		if _, err := readQuotas(fileWith(t, "q.csv", table), "", nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: error = %v, want one at %s", table, err, want)
		}
	}
}

// A comparison of each row with all earlier ones would take over ten seconds.
func TestYearsOfDailyQuotasAreRead(t *testing.T) {
	const teams, days = 50, 1000
	var table strings.Builder
	table.WriteString("queue,gpus,from\n")
	for i := range teams * days {
		fmt.Fprintf(&table, "team%d,%d,%dd\n", i%teams, 1+i/teams/100, i/teams)
	}
	began := time.Now()
	histories, err := QuotasIn(fileWith(t, "q.csv", table.String()), "", nil)
	if err != nil || len(histories) != teams || len(histories[0].Earlier) != 9 || time.Since(began) > 8*time.Second {
		t.Errorf("%d histories after %v with the error %v, want %d at once", len(histories), time.Since(began), err, teams)
	}
}

func TestNamesThatNoJobHas(t *testing.T) {
	log := fileWith(t, "jobs.csv", "submit_seconds,duration_seconds,gpus,team,user\n0,60,1,llm,ann\n0,60,1,r\u00e9seau,bo\n")
	const known = "llm=48,r\u00e9seau=8"
	for given, want := range map[string]struct {
		refusal string
		isNamed bool
	}{
		known + ",idle=8":            {},
		known + ",lmm=24@2d":         {isNamed: true},
		"*=48,lmm=24":                {isNamed: true},
		known + ",LLM=24@2d":         {refusal: "letter case"},
		known + ",re\u0301seau=4@2d": {refusal: "Unicode form"},
		known + ",user:*=8":          {},
		"lmm=24":                     {refusal: "llm"},
	} {
		e := logIn(t, filepath.Dir(log), "jobs.csv", "policies: [backfill]\n")
		err := StateQuotas(e, given)
		if (err != nil) != (want.refusal != "") || !strings.Contains(fmt.Sprint(err), want.refusal) {
			t.Errorf("%s: error = %v, want one with %q", given, err, want.refusal)
		} else if isNamed := e.Base.Facts.Has(notice.FactUnknownQuotas); isNamed != want.isNamed {
			t.Errorf("%s: a name is called unknown = %t, want %t", given, isNamed, want.isNamed)
		}
	}
}
