package traces

import (
	"encoding/csv"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/parquet"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/workloads"
)

// WriteCSV writes jobs so that reading them back gives equal jobs, if they are in the
// order of workloads.Sort and the reader finds their models by name. Optional columns that
// no job uses are left out. A job that CSV cannot express is an error that names it, and
// nothing is written. Text that a spreadsheet would evaluate gets a leading apostrophe, which the
// reader removes.
func WriteCSV(w io.Writer, jobs []workloads.Job) error { return writeCSV(w, jobs, "") }

// writeCSV gives the first job the text covers, unless it is empty.
func writeCSV(w io.Writer, jobs []job, covers string) error {
	columns, err := usedColumns(jobs)
	if err != nil {
		return err
	}
	out := csv.NewWriter(w)
	record := make([]string, len(columns))
	escaped := needsEscapes(jobs)
	write := func(cells []string, mark, coverageCell string) {
		record = record[:len(columns)]
		for k, slot := range columns {
			record[k] = cells[slot]
		}
		if escaped {
			escapeCells(record)
			record = append(record, mark)
		}
		if covers != "" {
			record = append(record, coverageCell)
		}
		out.Write(record) // out.Error reports write errors
	}
	write(columnNames, escapedColumn, coverage.Column)
	coverageCell := covers
	for i := range jobs {
		write(cellsOf(jsonTexts(&jobs[i])), "true", coverageCell)
		coverageCell = ""
	}
	out.Flush()
	return out.Error()
}

// columnNames are the slots, then the column for several PodSets.
var columnNames = append(slices.Clone(slotNames), podSetsKey)

// usedColumns returns the columns that are needed to write the jobs, or an error if one of
// them cannot be written.
func usedColumns(jobs []job) (columns []int, err error) {
	used := make([]bool, len(columnNames))
	for _, name := range []string{"id", "row", "submit_seconds", "duration_seconds"} {
		used[slots[name]] = true
	}
	for i := range jobs {
		texts := jsonTexts(&jobs[i])
		for slot, s := range cellsOf(texts) {
			if s != strings.TrimSpace(s) {
				return nil, unwritable(&jobs[i], columnNames[slot]+": CSV cannot keep the blanks around "+decode.Quote(s))
			}
			used[slot] = used[slot] || s != ""
		}
		if needsEmptyTenant(texts[0]) {
			used[slots["tenant"]] = true
		}
		if err := checkReadBack(&jobs[i], texts...); err != nil {
			return nil, err
		}
	}
	var last []int // the columns of a site and of conditions must not move those of the pods
	for slot, is := range used {
		switch {
		case !is:
		case slot >= slots[siteFields[0].name] && slot < firstPodSlot:
			last = append(last, slot)
		default:
			columns = append(columns, slot)
		}
	}
	return append(columns, last...), nil
}

// cellsOf arranges the result of jsonTexts by columnNames.
func cellsOf(texts [][]string) []string {
	return append(texts[0], string(appendPodSets(nil, texts[1:])))
}

// WriteParquet is like WriteCSV. A column is of integers or floats if that keeps all its values,
// and otherwise of strings. It fails on 32-bit processors.
func WriteParquet(w io.Writer, jobs []workloads.Job) error { return writeParquet(w, jobs, "") }

// writeParquet gives the first job the text covers, unless it is empty.
func writeParquet(w io.Writer, jobs []job, covers string) error {
	used, err := usedColumns(jobs)
	if err != nil {
		return err
	}
	columns := parquetColumns(jobs, used)
	if covers != "" {
		columns = append(columns, parquet.Column{Name: coverage.Column, Kind: parquet.String})
	}
	t := parquet.NewTable(columns...)
	for i := range jobs {
		if covers != "" && i == 0 {
			t.AppendString(len(used), covers)
		} else if covers != "" {
			t.AppendNull(len(used))
		}
		cells := cellsOf(jsonTexts(&jobs[i]))
		for k, slot := range used {
			switch s := cells[slot]; {
			case s == "":
				t.AppendNull(k)
			case columns[k].Kind == parquet.Int64:
				n, _ := strconv.ParseInt(s, 10, 64)
				t.AppendInt64(k, n)
			case columns[k].Kind == parquet.Float64:
				x, _ := strconv.ParseFloat(s, 64)
				t.AppendFloat64(k, x)
			default:
				t.AppendString(k, s)
			}
		}
	}
	return parquet.WriteParquet(w, t, nil)
}

func parquetColumns(jobs []job, used []int) []parquet.Column {
	columns := make([]parquet.Column, len(used))
	for k, slot := range used {
		if columns[k].Name = columnNames[slot]; slot == len(slotNames) || formAt(slot) != number {
			columns[k].Kind = parquet.String
		}
	}
	for i := range jobs {
		cells := cellsOf(jsonTexts(&jobs[i]))
		for k, slot := range used {
			if s := cells[slot]; columns[k].Kind != parquet.String && strings.Contains(s, ".") {
				columns[k].Kind = parquet.Float64
				if x, _ := strconv.ParseFloat(s, 64); strconv.FormatFloat(x, 'f', -1, 64) != s {
					columns[k].Kind = parquet.String
				}
			}
		}
	}
	return columns
}
