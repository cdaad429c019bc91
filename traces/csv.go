package traces

import (
	"encoding/csv"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/parquet"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/internal/model/joblist"
)

// writeCSV gives the first job the text covers, unless it is empty.
func writeCSV(w io.Writer, jobs *joblist.List, covers string) error {
	found, err := survey(jobs)
	if err != nil {
		return err
	}
	columns := found.columns()
	out := csv.NewWriter(w)
	record := make([]string, len(columns))
	write := func(cells []string, mark, coverageCell string) {
		record = record[:len(columns)]
		for k, slot := range columns {
			record[k] = cells[slot]
		}
		if found.hasFormula {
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
	for _, j := range jobs.All() {
		write(cellsOf(jsonTexts(j)), "true", coverageCell)
		coverageCell = ""
	}
	out.Flush()
	return out.Error()
}

// columnNames are the slots, then the column for several PodSets.
var columnNames = append(slices.Clone(slotNames), podSetsKey)

// contents is what a writer of columns must know before its first row. Its slices are by columnNames.
type contents struct {
	used       []bool
	kinds      []parquet.Kind
	hasFormula bool
}

// survey looks at every cell, and returns an error if a job cannot be written.
func survey(jobs *joblist.List) (*contents, error) {
	c := &contents{used: make([]bool, len(columnNames)), kinds: make([]parquet.Kind, len(columnNames))}
	for _, name := range []string{"id", "row", "submit_seconds", "duration_seconds"} {
		c.used[slots[name]] = true
	}
	for slot := range c.kinds {
		if slot == len(slotNames) || formAt(slot) != number {
			c.kinds[slot] = parquet.String
		}
	}
	for _, j := range jobs.All() {
		texts := jsonTexts(j)
		for slot, s := range cellsOf(texts) {
			if s != strings.TrimSpace(s) {
				return nil, unwritable(j, columnNames[slot]+": CSV cannot keep the blanks around "+decode.Quote(s))
			}
			if s != "" {
				c.add(slot, s)
			}
		}
		if needsEmptyTenant(texts[0]) {
			c.used[slots["tenant"]] = true
		}
		if err := checkReadBack(j, texts...); err != nil {
			return nil, err
		}
	}
	return c, nil
}

func (c *contents) add(slot int, cell string) {
	c.used[slot] = true
	c.hasFormula = c.hasFormula || tableprint.IsFormula(cell)
	if c.kinds[slot] != parquet.String && strings.Contains(cell, ".") {
		c.kinds[slot] = parquet.Float64
		if x, _ := strconv.ParseFloat(cell, 64); strconv.FormatFloat(x, 'f', -1, 64) != cell {
			c.kinds[slot] = parquet.String
		}
	}
}

// columns returns the used slots in the order of the file.
func (c *contents) columns() (columns []int) {
	var last []int // the columns of a site and of conditions must not move those of the pods
	for slot, is := range c.used {
		switch {
		case !is:
		case slot >= slots[siteFields[0].name] && slot < firstPodSlot:
			last = append(last, slot)
		default:
			columns = append(columns, slot)
		}
	}
	return append(columns, last...)
}

// cellsOf arranges the result of jsonTexts by columnNames.
func cellsOf(texts [][]string) []string {
	return append(texts[0], string(appendPodSets(nil, texts[1:])))
}

// writeParquet is like writeCSV. A column is of integers or floats if that keeps all its values, and otherwise of strings.
func writeParquet(w io.Writer, jobs *joblist.List, covers string) error {
	found, err := survey(jobs)
	if err != nil {
		return err
	}
	used := found.columns()
	var columns []parquet.Column
	for _, slot := range used {
		columns = append(columns, parquet.Column{Name: columnNames[slot], Kind: found.kinds[slot]})
	}
	if covers != "" {
		columns = append(columns, parquet.Column{Name: coverage.Column, Kind: parquet.String})
	}
	i := 0
	return parquet.StreamParquet(w, columns, nil, func(t *parquet.Table) bool {
		if i == jobs.Len() {
			return false
		}
		if covers != "" && i == 0 {
			t.AppendString(len(used), covers)
		} else if covers != "" {
			t.AppendNull(len(used))
		}
		cells := cellsOf(jsonTexts(new(jobs.Job(i))))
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
		i++
		return true
	})
}
