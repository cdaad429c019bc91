package outages

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/duration"
	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// Log is a table of outages as it was read, such as the output of `sacctmgr -P show event`.
type Log struct {
	rows     []outageRow
	dated    bool // the times are ns from 1970
	zoned    bool // and they say their offset from UTC
	hasState bool
	warnings notice.List

	given  *file.Failures
	origin int64 // the time of the rows at which sim.OutageLog begins
	period int64 // as in sim.OutageLog

	table     *tableread.Reader
	columns   [numOutageColumns]outageColumn
	timed     bool // a time has been read, so dated is known
	withUnits bool // some time is written as a duration
}

type outageRow struct {
	node     string
	from, to int64 // to is stillDown if the log has no end
}

const stillDown = -1

type outageColumn struct {
	at   int    // -1 if the table lacks it
	unit string // of plain numbers
}

const (
	nodeColumn = iota
	startColumn
	endColumn
	durationColumn
	stateColumn
	numOutageColumns
)

// outageColumnNames are the keys of each column. That of a time may end in one of timeSuffixes.
var outageColumnNames = [numOutageColumns][]string{
	nodeColumn:     {"node", "nodename", "nodeid", "nodes", "host", "hostname", "server"},
	startColumn:    {"start", "timestart", "starttime", "startdate", "startedat", "begin", "from", "failedat"},
	endColumn:      {"end", "timeend", "endtime", "enddate", "endedat", "to", "repairedat"},
	durationColumn: {"duration", "downtime"},
	stateColumn:    {"state"},
}

var timeSuffixes = map[string]string{"": "", "utc": "", "ms": "ms", "s": "s", "sec": "s", "seconds": "s",
	"min": "m", "minutes": "m", "h": "h", "hours": "h", "d": "d", "days": "d"}

func findOutageColumns(header []string) (columns [numOutageColumns]outageColumn) {
	for c, names := range outageColumnNames {
		columns[c].at = -1
		isTime := c != nodeColumn && c != stateColumn
		for _, name := range names {
			for i, cell := range header {
				suffix, begins := strings.CutPrefix(tableread.Key(cell), name)
				unit, known := timeSuffixes[suffix]
				if columns[c].at < 0 && begins && (suffix == "" || isTime && known) {
					columns[c] = outageColumn{i, unit}
				}
			}
		}
	}
	return columns
}

func scoreOutageHeader(cells []string) (known int) {
	for _, c := range findOutageColumns(cells) {
		if c.at >= 0 {
			known++
		}
	}
	return known
}

func readOutageLog(in io.Reader, name string) (*Log, error) {
	src, err := tableread.Open(in, name, limits.ScenarioBytes)
	if err != nil {
		return nil, err
	}
	l := &Log{}
	l.table, err = src.Table(scoreOutageHeader, "")
	if err != nil {
		return nil, err
	}
	if err := l.readHeader(); err != nil {
		return nil, err
	}
	for {
		cells, err := l.table.Next()
		if cells == nil {
			l.warnings = l.table.Warnings
			return l, cmp.Or(err, l.refuseSerialDates())
		}
		if err := l.readRow(cells); err != nil {
			return nil, err
		}
	}
}

func (l *Log) readHeader() error {
	t := l.table
	l.columns = findOutageColumns(t.Header)
	c := &l.columns
	if c[nodeColumn].at < 0 || c[startColumn].at < 0 || c[endColumn].at < 0 && c[durationColumn].at < 0 {
		return t.HeaderError(-1, "", "expected the columns node, start and end (or duration), or the output of "+
			"sacctmgr -P show event, but the header has %s", text.Few(t.Header, 8))
	}
	for _, column := range c[startColumn : durationColumn+1] {
		if column.at >= 0 {
			t.Notation.Columns = append(t.Notation.Columns, column.at)
		}
	}
	l.hasState = c[stateColumn].at >= 0
	if reason := tableread.Column(t.Header, "Reason"); reason >= 0 && l.hasState { // sacctmgr does not quote
		shapes := make([]tableread.Shape, len(t.Header))
		shapes[reason].Free = true
		t.Unquoted(shapes)
	}
	return nil
}

// refuseSerialDates rejects a log whose times may be a spreadsheet's dates, which count days from
// 1900. As seconds, all of them would lie between the 10th and the 17th hour.
func (l *Log) refuseSerialDates() error {
	const year2000, year2069 = 36_526e9, 62_000e9
	start := l.columns[startColumn]
	outside := func(row outageRow) bool { return row.from < year2000 || row.from > year2069 }
	if start.unit != "" || l.withUnits || len(l.rows) == 0 || slices.ContainsFunc(l.rows, outside) {
		return nil
	}
	name := l.table.Header[start.at]
	return l.table.HeaderError(start.at, name, "the numbers may be seconds or a spreadsheet's dates: "+
		"save the cells as dates, or name the column %s_seconds", name)
}

// notAnOutage matches the states of Slurm in which a node is switched off to save power, or does not
// exist yet.
var notAnOutage = regexp.MustCompile(`(?i)power|future|~`)

var noEnd = regexp.MustCompile(`(?i)^(|-|unknown|none|null|nan|nat|n/?a|\\N|ongoing|open)$`)

func (l *Log) readRow(cells []string) (err error) {
	c := &l.columns
	name := cells[c[nodeColumn].at]
	if l.hasState {
		state := cells[c[stateColumn].at]
		isClusterEvent := name == "" && state == ""
		if isClusterEvent || notAnOutage.MatchString(state) {
			return nil
		}
	}
	if tableread.IsTotal(name) {
		return nil
	}
	names := []string{name}
	if strings.ContainsAny(name, "[,") {
		names, err = slurm.Hosts(name)
	} else if name == "" {
		err = errors.New("empty: expected the name of the node that failed")
	}
	if err != nil {
		return l.cellError(nodeColumn, err)
	}
	row, err := l.readTimes(cells)
	for _, row.node = range names {
		l.rows = append(l.rows, row)
	}
	if tooMany := limits.Jobs.Check(int64(len(l.rows))); err == nil && tooMany != nil {
		return l.cellError(nodeColumn, fmt.Errorf("the outages count as %w", tooMany))
	}
	return err
}

func (l *Log) readTimes(cells []string) (row outageRow, err error) {
	row.to = stillDown
	row.from, err = l.instant(cells, startColumn)
	if err != nil {
		return row, l.cellError(startColumn, err)
	}
	last := endColumn
	if l.columns[endColumn].at < 0 {
		last = durationColumn
	}
	cell := cells[l.columns[last].at]
	switch {
	case noEnd.MatchString(cell):
		return row, nil
	case last == endColumn:
		row.to, err = l.instant(cells, endColumn)
	default:
		row.to, err = l.length(cell, l.columns[last].unit)
		row.to += row.from
	}
	if err == nil && row.to < row.from {
		err = fmt.Errorf("%s: expected a time that is not before the start, %s", decode.Quote(cell), cells[l.columns[startColumn].at])
	}
	if err != nil {
		return row, l.cellError(last, err)
	}
	return row, nil
}

func (l *Log) cellError(column int, err error) error {
	i := l.columns[column].at
	return l.table.CellError(i, l.table.Header[i], "%v", err)
}

// instant parses a date, a Unix time or a time from the beginning of the log.
func (l *Log) instant(cells []string, column int) (ns int64, err error) {
	cell := cells[l.columns[column].at]
	date, zoned, err := l.table.Date(cell)
	isDate := err == nil
	switch {
	case isDate && (date.Year() < 1980 || date.Year() > 2069):
		return 0, fmt.Errorf("%s: expected a date from 1980 to 2069", decode.Quote(cell))
	case isDate:
		ns = date.UnixNano()
	case errors.Is(err, tableread.ErrNoDate):
		ns, err = l.length(cell, l.columns[column].unit)
		isDate, zoned = ns >= int64(file.UnixTimes), true
	}
	if err != nil {
		return 0, err
	}
	if l.timed && isDate != l.dated {
		return 0, fmt.Errorf("%s: expected either dates or times from the beginning of the log, not both", decode.Quote(cell))
	}
	l.timed, l.dated, l.zoned = true, isDate, zoned
	return ns, nil
}

// length parses a duration, or a number in a unit that is seconds if it is "".
func (l *Log) length(cell, unit string) (int64, error) {
	number, err := l.table.Number(cell)
	if err != nil {
		return 0, err
	}
	if file.IsDecimal(number) {
		number += unit
	} else {
		l.withUnits = true
	}
	ns, err := duration.Parse(strings.ReplaceAll(number, " ", ""))
	if err != nil || ns < 0 {
		return 0, fmt.Errorf("%s: expected a number, a duration such as 1h30m or a date such as %s, from 0 to 100 years",
			decode.Quote(cell), time.DateTime)
	}
	return ns, nil
}

// merge closes the open outages at end, and joins those of a node that overlap. It sorts the rows by
// node and start.
func (l *Log) merge(end int64) {
	slices.SortStableFunc(l.rows, func(a, b outageRow) int { return cmp.Or(cmp.Compare(a.node, b.node), cmp.Compare(a.from, b.from)) })
	merged := l.rows[:0]
	for _, row := range l.rows {
		if row.to == stillDown || row.to > end {
			row.to = end
		}
		last := len(merged) - 1
		switch {
		case row.from >= end:
		case last >= 0 && merged[last].node == row.node && row.from <= merged[last].to:
			merged[last].to = max(merged[last].to, row.to)
		default:
			merged = append(merged, row)
		}
	}
	l.rows = merged
}
