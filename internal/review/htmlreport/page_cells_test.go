package htmlreport

import "testing"

func TestOnlyATableWithSharesSplitsThemOff(t *testing.T) {
	table := newTable("", 1)
	table.Rows = [][]string{{"name", "load  50%"}}
	if got := cells(table, 0)[1]; got != (cell{Text: "load  50%"}) {
		t.Errorf("a user's text became %+v", got)
	}
	table.Rows, table.Shares = [][]string{{"idle", "12.5  50.0%"}}, true
	if got := cells(table, 0)[1]; got != (cell{Text: "12.5", Share: "50.0%"}) {
		t.Errorf("an amount with its share became %+v", got)
	}
}
