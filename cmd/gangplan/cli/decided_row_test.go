package cli

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/deck"
	"github.com/gangplan/gangplan/internal/study/size"
)

// writeDailyBursts writes a log in which four jobs of 8 GPUs arrive together each day, and a scenario that has prices for them.
func writeDailyBursts(t *testing.T) {
	log := "id,submit_seconds,duration_seconds,gpus\n"
	for i := range 56 {
		log += fmt.Sprintf("j%d,%d,%d,8\n", i, i/4*86400+i%4, 36000+i%7*60)
	}
	write(t, "bursts.csv", log)
	write(t, "priced.yaml", "{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8, gpuModel: a100}}, "+
		"workload: {trace: bursts.csv}, policies: [backfill], replays: 1, prices: {currency: USD, nodeHour: {a100: 12}}}")
}

func advisedRowsOf(result answer.Result) []answer.Row {
	return lists.Filter(result.Rows, func(row answer.Row) bool { return row.Advised })
}

func TestTheRecommendedRowHasTheNodesOfTheDecision(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	writeDailyBursts(t)
	const small, large = "bursts.csv --policy backfill --nodes 2x8", "bursts.csv --policy backfill --nodes 6x8"
	const offer = "-f priced.yaml --set offers=[{name:%20big,gpus:%2016,gpuModel:%20a100,nodeHour:%2015}]"
	const pool = "-f priced.yaml --set rented=[{name:%20cloud,max:%204,gpus:%208,nodeHour:%2030,after:%201m}]"
	for _, c := range []struct {
		line string
		kind answer.Kind
	}{
		{"size " + large, answer.Keep},
		{"size " + small, answer.Buy},
		{"size " + offer, answer.Buy},
		{"size " + pool, answer.Own},
		{"size " + small + " --growth 1% --through 30d", answer.Buy},
		{"plan " + large, answer.Keep},
		{"plan " + small, answer.Buy},
		{"plan " + offer, answer.Buy},
		{"plan " + pool, answer.Own},
		{"sweep " + small + " --vary nodes=2,4,8 --replays 1 --plots=false --out sizes", answer.Buy},
	} {
		args := lists.Map(words(c.line+" --target p95<=30m -o json"), func(word string) string { return strings.ReplaceAll(word, "%20", " ") })
		out, _ := gangplan(t, exitOK, args...)
		var got struct {
			Answer       answer.Result
			BeforeBuying *string `json:"before_buying"`
		}
		if err := json.Unmarshal([]byte(out), &got); err != nil {
			t.Fatal(err)
		}

		ruling, advised := got.Answer.Ruling, advisedRowsOf(got.Answer)
		if ruling.Kind != c.kind || ruling.Nodes == nil || c.kind == answer.Keep && *ruling.Nodes != 6 {
			t.Errorf("%s: decision = %+v, want %s with its nodes", c.line, ruling, c.kind)
		} else if len(advised) != 1 || advised[0].Nodes != *ruling.Nodes {
			t.Errorf("%s: the advised rows are %+v, want one with %d nodes", c.line, advised, *ruling.Nodes)
		}
		if ruling.BuyAfter != "" || got.BeforeBuying != nil {
			t.Errorf("%s: the purchase waits for %q, want no condition", c.line, ruling.BuyAfter)
		}
	}
}

func TestAStoredSizeThatKeepsItsNodesRecommendsThem(t *testing.T) {
	t.Chdir(t.TempDir())
	writeDailyBursts(t)
	gangplan(t, exitOK, words("size bursts.csv --policy backfill --nodes 6x8 --target p95<=30m --out kept")...)

	// Earlier releases marked the minimum, which is in an earlier row.
	path := filepath.Join("kept", size.File)
	var stored map[string]any
	if err := json.Unmarshal([]byte(textOf(t, path)), &stored); err != nil {
		t.Fatal(err)
	}
	stored["opening"].(map[string]any)["advised_rows"] = []int{1}
	for i, row := range stored["answer"].(map[string]any)["rows"].([]any) {
		row.(map[string]any)["advised"] = i == 1
	}
	data, _ := json.Marshal(stored)
	if err := os.WriteFile(path, data, 0o644); err != nil {
		t.Fatal(err)
	}

	read, err := size.Read(path)
	if err != nil {
		t.Fatal(err)
	}
	told := read.Answer()
	marked := slices.IndexFunc(told.Screen(answer.Text).Table.Rows, func(row answer.Row) bool { return row.Advised })
	if rows := told.Result().Rows; len(advisedRowsOf(told.Result())) != 1 || marked < 0 || !rows[marked].Advised || rows[marked].Nodes != 6 {
		t.Errorf("the table marks row %d of %+v, want the row of 6 nodes", marked, rows)
	}
}

func TestSizeCallsMetricsByTheirTitles(t *testing.T) {
	t.Chdir(t.TempDir())
	writeDailyBursts(t)
	table, _ := gangplan(t, exitOK, words("size bursts.csv --policy backfill --nodes 2x8 --target wait.mean_seconds<=0s --target delay.work_seconds<=1h -o markdown")...)
	if titled := metrics.InWords(strings.ReplaceAll(table, `\_`, "_")); titled != strings.ReplaceAll(table, `\_`, "_") {
		t.Errorf("the answer has the key of a metric:\n%s", table)
	}
}

// The JSON, the rows and the slide of the steps must all hold a purchase back.
func TestEveryWriterAgreesOnWhatPrecedesAPurchase(t *testing.T) {
	if testing.Short() {
		t.Skip("makes whole plans, each twice")
	}
	t.Chdir(scratchCheckout(t))
	writeDailyBursts(t)
	const month = "docs/guides/month.csv --nodes 3x4x8 --policy kueue"
	for line, want := range map[string]answer.Precondition{
		"plan bursts.csv --policy backfill --nodes 2x8 --target p95<=30m":                                "",
		"plan bursts.csv --policy backfill --nodes 2x8":                                                  answer.AfterTarget,
		"plan docs/guides/mixed.csv --nodes docs/guides/mixed-nodes.csv --policy kueue --target p95<=2h": answer.AfterChanges,
		"sweep " + month + " --vary nodes=12,16 --replays 1 --plots=false":                               answer.AfterChanges,
	} {
		out := t.TempDir()
		got := answerOf[struct {
			Answer       answer.Result
			BeforeBuying string `json:"before_buying"`
		}](t, line+" --out "+out)
		ruling, isPlan := got.Answer.Ruling, strings.HasPrefix(line, "plan")
		if ruling.BuyAfter != want || *ruling.NodesToBuy == 0 || isPlan && (got.BeforeBuying != "") != (want != "") {
			t.Errorf("%s: decision = %+v after %q, want a purchase after %q", line, ruling, got.BeforeBuying, want)
		}

		if advised := advisedRowsOf(got.Answer); len(advised) != 1 || advised[0].Nodes != *ruling.Nodes {
			t.Errorf("%s: the advised rows are %+v, want one with %d nodes", line, advised, *ruling.Nodes)
		}

		rows, _ := gangplan(t, exitOK, words(line+" --out "+out+" -o rows")...)
		records, err := csv.NewReader(strings.NewReader(rows)).ReadAll()
		if err != nil {
			t.Fatal(err)
		}
		if column := slices.Index(records[0], "buy_after"); (column >= 0) != (want != "") || column >= 0 && records[1][column] != string(want) {
			t.Errorf("%s: rows = %q, want buy_after = %q", line, records[:2], want)
		}

		slides := slidesOf(t, out)
		steps := slides[slices.IndexFunc(slides, func(s *deck.Slide) bool { return s.Kind == deck.StepsSlide })].Table.Rows
		buysNow := slices.ContainsFunc(steps, func(step []string) bool { return step[0] == "now" && strings.HasPrefix(step[1], "Buy") })
		if buysNow != (want == "") {
			t.Errorf("%s: the steps are %q, want the purchase after %q", line, steps, want)
		}
	}
}

func TestASweepThatRecommendsASettingHasTheTeamsOfThatSetting(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	writeBusyTeam(t)
	teamsOf := func(axes string) []answer.TeamChange {
		const sweep = "sweep log.csv --nodes 4x8 --quotas a=8,b=24 --policy kueue --packing --replays 1 --plots=false "
		return answerOf[answered](t, sweep+axes+" --out "+t.TempDir()).Answer.Teams
	}
	want := teamsOf("--vary borrowing=off,on")
	if got := teamsOf("--vary borrowing=off,on --vary demand=1,1.5"); len(want) == 0 || want[0].Outcome != answer.Gains || !reflect.DeepEqual(got, want) {
		t.Errorf("beside more demand, the teams are %+v, want the gain of %+v", got, want)
	}
	if got := teamsOf("--vary demand=1,1.5"); !slices.ContainsFunc(got, func(team answer.TeamChange) bool { return team.Outcome == answer.Loses }) {
		t.Errorf("with more demand alone, the teams are %+v, want one that loses", got)
	}
}
