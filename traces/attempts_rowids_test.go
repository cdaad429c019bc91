package traces

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// rowsOfAttempts has ten preempted jobs, of which some ran again. Each row begins with its own number.
func rowsOfAttempts(continued int) (rows []string) {
	for i := range 10 {
		rows = append(rows, fmt.Sprintf("%d,train-%d,%[2]d,20,21,8,Preempted\n", len(rows), i))
		if i < continued {
			rows = append(rows, fmt.Sprintf("%d,train-%d,%[2]d,22,25,8,Completed\n", len(rows), i))
		}
	}
	return rows
}

func tableOfAttempts(titles string, rows []string) string {
	return titles + seriesColumns + "state\n" + strings.Join(rows, "")
}

func TestNamesJoinAttemptsIfTheIDOnlyNumbersTheRows(t *testing.T) {
	all := rowsOfAttempts(10)
	latestFirst := slices.Clone(all)
	slices.Reverse(latestFirst)
	sharedID := append(slices.Clone(all), "x,other,11,20,21,8,Preempted\n", "x,other,21,22,25,8,Completed\n")

	for _, c := range []struct {
		name, titles string
		rows         []string
		columns      map[string]string
		joined       int64
		isSaid       bool
	}{
		{"a name", "id,name", all, nil, 10, true},
		{"the id of the job", "ID,job_id", all, nil, 10, true},
		{"any title", "id,Auftrag", all, nil, 10, true},
		{"the latest first", "id,name", latestFirst, nil, 10, true},
		{"overlapping exports", "id,name", slices.Concat(all, all[:8]), nil, 10, true},
		{"nine in ten", "id,name", rowsOfAttempts(9), nil, 9, true},
		{"eight in ten", "id,name", rowsOfAttempts(8), nil, 0, false},
		{"the title names a job", "job_id,name", all, nil, 0, false},
		{"the user has chosen the id", "id,name", all, map[string]string{"id": "id"}, 0, false},
		{"the id joins attempts", "id,name", sharedID, nil, 1, false},
	} {
		trace, err := Read(strings.NewReader(tableOfAttempts(c.titles, c.rows)), "log.csv", "", Options{Columns: c.columns})
		if err != nil {
			t.Fatal(err)
		}
		if isSaid := trace.warnings.Has(attemptsByName); trace.Requeues != c.joined || isSaid != c.isSaid {
			t.Errorf("%s: %d joins with the warnings %q, want %d joins", c.name, trace.Requeues, trace.Warnings, c.joined)
		}
	}
}

func TestIDsOfRowsChangeOnlyTheNamesOfJobs(t *testing.T) {
	rows := rowsOfAttempts(10)
	got := readWithTiers(t, tableOfAttempts("id,name", rows))
	want := readWithTiers(t, tableOfAttempts("line,name", rows))
	for i := range got.Jobs {
		got.Jobs[i].ID = "train-" + fmt.Sprint(i)
	}
	if !reflect.DeepEqual(got.Jobs, want.Jobs) {
		t.Errorf("jobs = %+v, want %+v", got.Jobs, want.Jobs)
	}
	if got.warnings.Has("unused-columns") {
		t.Errorf("warnings = %q, want none on the column that joins the rows", got.Warnings)
	}
}
