package record

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// This file reads the value of --quotas, which is a list or the name of a table.

// A quotaRow is one entry of that value.
type quotaRow struct {
	Quota
	from file.Moment // 0 for the beginning of the log
}

// pair writes the row as --quotas takes it.
func (row quotaRow) pair() string {
	if row.from == 0 {
		return row.Quota.pair()
	}
	return row.Quota.pair() + "@" + row.from.String()
}

type quotaRows []quotaRow

// with appends a row, or says what is wrong with it. from may be "".
func (rows quotaRows) with(name, gpus, from string) (quotaRows, error) {
	n, err := strconv.ParseFloat(gpus, 64)
	switch {
	case name == "":
		return nil, errors.New("expected the name of a queue")
	case err != nil || !(n >= 0 && n <= 1e9):
		return nil, fmt.Errorf("%q: expected a number of GPUs", gpus)
	}

	row := quotaRow{Quota: Quota{Name: name, GPUs: n}}
	if number, notNumber := strconv.ParseFloat(from, 64); notNumber == nil && number != 0 { // a spreadsheet may save a date so
		return nil, fmt.Errorf("%q is a number without a unit: expected a date such as 2026-03-15, or a time such as 14d", from)
	}
	if from != "" {
		if err := row.from.FromText(from); err != nil {
			return nil, err
		}
	}
	for _, other := range rows {
		switch {
		case other.Name != name:
		case other.from == 0 && row.from == 0:
			return nil, fmt.Errorf("%s is given twice: expected each queue once, or a date for each further quota, which a table has in the column from", name)
		case other.from == row.from:
			return nil, fmt.Errorf("%s is given twice from %s: expected one quota for each date", name, row.from)
		case other.from != 0 && row.from != 0 && other.from.IsDate() != row.from.IsDate():
			return nil, fmt.Errorf("%s is given from %s and from %s: expected only dates, or only times", name, other.from, row.from)
		}
	}
	return append(rows, row), nil
}

// byName returns the rows of each name, the earliest first. It leaves out a row that repeats the quota before it.
func (rows quotaRows) byName() (histories []quotaRows) {
	for _, own := range lists.GroupBy(rows, func(row quotaRow) string { return row.Name }) {
		// A later date is a lower Moment, and a later time a higher one.
		slices.SortFunc(own, func(a, b quotaRow) int { return cmp.Compare(max(a.from, -a.from), max(b.from, -b.from)) })
		histories = append(histories, slices.CompactFunc(own, func(a, b quotaRow) bool { return a.GPUs == b.GPUs }))
	}
	return histories
}

// today returns the last quota of each name.
func (rows quotaRows) today() (quotas []Quota) {
	for _, own := range rows.byName() {
		quotas = append(quotas, own[len(own)-1].Quota)
	}
	return quotas
}

// QuotasIn reads the value of --quotas, and returns today's quotas. A table has the encoding, and the decimal mark of the log.
func QuotasIn(given, encoding string, log *file.Trace) ([]Quota, error) {
	rows, err := quotaRowsIn(given, encoding, log)
	return rows.today(), err
}

func quotaRowsIn(given, encoding string, log *file.Trace) (quotaRows, error) {
	switch {
	case given == "none":
		return nil, nil
	case strings.Contains(given, "="):
		return parseQuotaRows(given)
	}
	return readQuotas(given, encoding, log)
}

// parseQuotas returns today's quotas in a list.
func parseQuotas(list string) ([]Quota, error) {
	rows, err := parseQuotaRows(list)
	return rows.today(), err
}

func parseQuotaRows(list string) (rows quotaRows, err error) {
	for hasMore := true; hasMore; {
		var pair string
		pair, list, hasMore = text.CutOutsideName(strings.TrimSpace(list), ",")
		name, value, _ := text.CutOutsideName(pair, "=")
		gpus, from, _ := strings.Cut(value, "@")
		rows, err = rows.with(text.Unquoted(strings.TrimSpace(name)), strings.TrimSpace(gpus), strings.TrimSpace(from))
		if err != nil {
			return nil, fmt.Errorf("--quotas %s: %w, as in vision=24,speech=16", pair, err)
		}
	}
	return rows, nil
}

// The headers of a table of quotas, in the order of preference.
var (
	nameColumns  = []string{"queue", "partition", "name", "vc", "team", "account"}
	quotaColumns = []string{"gpus", "gpu", "quota", "limit", "gpu_quota", "gpu_limit"}
	modelColumns = []string{"gpu_model", "gpu_type", "model"}
)

func columnOf(header, names []string) int {
	for _, name := range names {
		if at := tableread.Column(header, name); at >= 0 {
			return at
		}
	}
	return -1
}

// readQuotas reads numbers with the decimal mark that is stated for the log, since an ambiguous one asks for that.
func readQuotas(path, encoding string, log *file.Trace) (rows quotaRows, err error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("--quotas: %w: expected a table, a list such as vision=24,speech=16, or none", err)
	}
	defer f.Close()
	source, err := tableread.OpenIn(encoding, f, path, limits.InputBytes)
	if err != nil {
		return nil, err
	}
	table, err := source.Table(func(cells []string) int {
		return min(1, 1+columnOf(cells, nameColumns)) + min(1, 1+columnOf(cells, quotaColumns))
	}, "")
	if err != nil {
		return nil, err
	}
	name, gpus := columnOf(table.Header, nameColumns), columnOf(table.Header, quotaColumns)
	if name < 0 || gpus < 0 {
		return nil, table.HeaderError(-1, "", "expected the columns queue and gpus")
	}
	model, from := columnOf(table.Header, modelColumns), tableread.Column(table.Header, "from")
	table.Notation.Columns = []int{gpus}
	if log != nil {
		table.Notation.Decimal = map[string]byte{"point": '.', "comma": ','}[log.Decimal]
	}
	for {
		cells, err := table.Next()
		if cells == nil {
			return rows, err
		}
		if err := table.CheckCells(name, model, gpus, from); err != nil {
			return nil, err
		}
		if tableread.IsTotal(tableread.First(cells)) {
			continue
		}
		queue := cells[name]
		if model >= 0 {
			queue = modelQueueName(queue, cells[model])
		}
		var date string
		if from >= 0 && !tableread.IsMissing(cells[from]) {
			date = cells[from]
			if err := new(file.Moment).FromText(date); err != nil {
				return nil, table.CellError(from, table.Header[from], "%v", err)
			}
		}
		number, err := table.Number(cells[gpus])
		if err == nil {
			rows, err = rows.with(queue, number, date)
		}
		if err != nil {
			return nil, table.CellError(gpus, table.Header[gpus], "%v", err)
		}
	}
}
