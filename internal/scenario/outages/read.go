package outages

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// Log is a table of outages as it was read, such as the output of `sacctmgr -P show event`.
type Log struct {
	rows     []outageRow
	dated    bool // the times are ns from 1970
	zoned    bool // and they say their offset from UTC
	hasState bool
	warnings notice.List
	covers   coverage.Coverage // as the file states it

	given  *file.Failures
	origin int64 // the time of the rows at which sim.OutageLog begins
	period int64 // as in sim.OutageLog

	table     *tableread.Reader
	columns   [numOutageColumns]outageColumn
	timed     bool // a time has been read, so dated is known
	withUnits bool // some time is written as a duration

	plainSeconds bool // some time is a number whose unit nothing states
	powerSaving  int  // rows that were left out
	degraded     int  // likewise
}

type outageRow struct {
	node     string
	from, to int64           // to is stillDown if the log has no end
	kind     slurm.EventKind // Outage or Drain
}

const stillDown = -1

type outageColumn struct {
	at   int   // -1 if the table lacks it
	half int   // the column that may have its date or its time of day, or -1
	unit int64 // ns of a plain number; 0 if the title states none
}

const (
	nodeColumn = iota
	startColumn
	endColumn
	durationColumn
	stateColumn
	numOutageColumns
)

// outageColumnNames are the keys of each column. That of a time may end in a unit.
var outageColumnNames = [numOutageColumns][]string{
	nodeColumn: {"node", "nodename", "nodeid", "nodes", "host", "hostname", "server"},
	startColumn: {"start", "timestart", "starttime", "startdate", "started", "startedat", "starttimestamp", "begin", "begintime",
		"from", "failedat"},
	endColumn:      {"end", "timeend", "endtime", "enddate", "ended", "endedat", "endtimestamp", "finish", "to", "repairedat"},
	durationColumn: {"duration", "downtime", "elapsed"},
	stateColumn:    {"state"},
}

func findOutageColumns(header []string) (columns [numOutageColumns]outageColumn) {
	for c, names := range outageColumnNames {
		columns[c] = outageColumn{at: -1, half: -1}
		isTime := c != nodeColumn && c != stateColumn
		for _, name := range names {
			for i, title := range header {
				unit, matches := int64(0), tableread.Key(title) == name
				if isTime {
					unit, matches = tableread.TimeTitle(title, name)
				}
				if matches && columns[c].at < 0 {
					columns[c].at, columns[c].unit = i, unit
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

func readOutageLog(in io.Reader, name, encoding string) (*Log, error) {
	src, err := tableread.OpenIn(encoding, in, name, limits.ScenarioBytes)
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
			return l, cmp.Or(err, l.conclude())
		}
		for _, column := range l.columns {
			if err := l.table.CheckCells(column.at); err != nil {
				return nil, err
			}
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
	used := func(at int) bool {
		return slices.ContainsFunc(c[:], func(column outageColumn) bool { return column.at == at })
	}
	for i := startColumn; i <= durationColumn; i++ {
		column := &c[i]
		if column.at < 0 {
			continue
		}
		if title := t.Header[column.at]; tableread.HasDaysInClock(title) {
			return t.HeaderError(column.at, title, tableread.DaysInClock)
		}
		t.Notation.Columns = append(t.Notation.Columns, column.at)
		if i != durationColumn {
			column.half = tableread.OtherHalf(t.Header, column.at, i == startColumn, used)
		}
		if column.half >= 0 {
			t.Notation.Columns = append(t.Notation.Columns, column.half)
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

// conclude checks what only all rows together show.
func (l *Log) conclude() (err error) {
	t := l.table
	l.covers, err = coverage.Parse(t.Annotations)
	if err != nil {
		return t.Errorf(1, 1, "", "%v", err)
	}
	l.warnings = t.Warnings
	if l.powerSaving > 0 {
		l.warnings.Add(notice.Warning("power-saving-events", "left out %s of Slurm's power saving or of future nodes",
			text.Count(l.powerSaving, "event")).Weighing(notice.Background))
	}
	if l.degraded > 0 {
		l.warnings.Add(notice.Warning("degraded-nodes", "left out %s in which Slurm drained only some GPUs, cores or memory of a node",
			text.Count(l.degraded, "event")).Weighing(notice.Background))
	}
	return l.refuseSerialDates()
}

// refuseSerialDates rejects a log whose times may be a spreadsheet's dates, which count days from
// 1900. As seconds, all of them would lie between the 10th and the 17th hour.
func (l *Log) refuseSerialDates() error {
	const year2000, year2069 = 36_526e9, 62_000e9
	start := l.columns[startColumn]
	outside := func(row outageRow) bool { return row.from < year2000 || row.from > year2069 }
	if start.unit != 0 || l.withUnits || len(l.rows) == 0 || slices.ContainsFunc(l.rows, outside) {
		return nil
	}
	name := l.table.Header[start.at]
	return l.table.HeaderError(start.at, name, "the numbers may be seconds or a spreadsheet's dates: "+
		"save the cells as dates, or name the column %s_seconds", name)
}

func hasNoEnd(cell string) bool {
	return tableread.IsMissing(cell) || strings.EqualFold(cell, "ongoing") || strings.EqualFold(cell, "open")
}

func (l *Log) readRow(cells []string) (err error) {
	c := &l.columns
	name := cells[c[nodeColumn].at]
	kind := slurm.Outage
	if l.hasState {
		state := cells[c[stateColumn].at]
		if isClusterEvent := name == "" && state == ""; isClusterEvent {
			return nil
		}
		kind = slurm.KindOfEvent(state)
	}
	switch kind {
	case slurm.PowerSaving, slurm.Future:
		l.powerSaving++
		return nil
	case slurm.Degraded:
		l.degraded++
		return nil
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
	row.kind = kind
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
	given := func(column int) bool { return l.columns[column].at >= 0 && !hasNoEnd(cells[l.columns[column].at]) }
	last := endColumn
	switch {
	case given(endColumn):
		row.to, err = l.instant(cells, endColumn)
	case given(durationColumn):
		last = durationColumn
		row.to, err = l.length(cells)
		row.to += row.from
	default:
		return row, nil
	}
	cell := cells[l.columns[last].at]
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
	c := l.columns[column]
	cell := cells[c.at]
	if c.half >= 0 {
		cell, _ = tableread.JoinHalves(cell, cells[c.half])
	}
	number, err := l.table.Number(cell)
	if err != nil {
		return 0, err
	}
	if c.unit == demand.Day && tableread.IsNumber(number) && tableread.IsSerial(number) {
		days, _ := strconv.ParseFloat(number, 64)
		cell = tableread.SerialDate(math.Round(days*86400) / 86400)
	}
	date, zoned, err := l.table.DateIn(cell, nil)
	isDate := err == nil
	_, unknownZone := errors.AsType[*tableread.ZoneError](err)
	switch {
	case isDate && (date.Year() < 1980 || date.Year() > 2069):
		return 0, fmt.Errorf("%s: expected a date from 1980 to 2069", decode.Quote(cell))
	case isDate:
		ns = date.UnixNano()
		zoned = zoned || strings.HasSuffix(tableread.TitleKey(l.table.Header[c.at]), "utc")
	case unknownZone:
		return 0, fmt.Errorf("%w: write its offset, such as -06:00, or leave it out", err)
	case errors.Is(err, tableread.ErrNoDate):
		ns, err = l.timeFromNumber(number, c)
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

// timeFromNumber parses a point in time that is no date.
func (l *Log) timeFromNumber(number string, c outageColumn) (int64, error) {
	if tableread.AsTimeOfDay(number) != "" && strings.Contains(number, ":") && c.unit == 0 {
		return 0, fmt.Errorf("%s is a time of day: expected its date with it, or in a column such as Start Date", decode.Quote(number))
	}
	whole, _, _ := strings.Cut(number, ".")
	ns, err := tableread.Duration(number, cmp.Or(c.unit, tableread.UnitOfUnixTime(whole), int64(time.Second)))
	if err != nil {
		return 0, fmt.Errorf("%s: expected a number, a duration such as 1h30m or a date such as %s, from 0 to 100 years",
			decode.Quote(number), time.DateTime)
	}
	isNumber := tableread.IsNumber(number)
	l.withUnits = l.withUnits || !isNumber
	l.plainSeconds = l.plainSeconds || isNumber && c.unit == 0 && ns > 0 && ns < int64(file.UnixTimes)
	return ns, nil
}

// length parses the duration of a row. A number without a unit is seconds only beside starts that are such
// numbers too.
func (l *Log) length(cells []string) (int64, error) {
	c := l.columns[durationColumn]
	title := l.table.Header[c.at]
	number, err := l.table.Number(cells[c.at])
	if err != nil {
		return 0, err
	}
	const remedy = "end the column's name with the unit (ms, seconds, minutes, hours or days), as in %s_hours"
	unit := cmp.Or(tableread.UnitOfClock(title), c.unit)
	if unit == 0 && tableread.IsNumber(number) && strings.Trim(number, "0.") != "" {
		if l.dated || l.withUnits || l.columns[startColumn].unit != 0 {
			return 0, fmt.Errorf("the unit of %s is ambiguous: "+remedy, number, title)
		}
		l.plainSeconds = true
	}
	ns, err := tableread.Duration(number, cmp.Or(unit, int64(time.Second)))
	if errors.Is(err, tableread.ErrAmbiguousClock) {
		err = fmt.Errorf("%w: "+remedy, err, title)
	}
	return ns, err
}

// merge cuts the outages to the time from begin to end, and joins those of a node and a kind that overlap. It sorts
// the rows by node, kind and start.
func (l *Log) merge(begin, end int64) {
	slices.SortStableFunc(l.rows, func(a, b outageRow) int {
		return cmp.Or(cmp.Compare(a.node, b.node), cmp.Compare(a.kind, b.kind), cmp.Compare(a.from, b.from))
	})
	merged := l.rows[:0]
	for _, row := range l.rows {
		if row.to == stillDown || row.to > end {
			row.to = end
		}
		endedBefore := row.from < begin && row.to <= begin
		row.from = max(row.from, begin)
		last := len(merged) - 1
		switch {
		case endedBefore, row.from >= end:
		case last >= 0 && merged[last].node == row.node && merged[last].kind == row.kind && row.from <= merged[last].to:
			merged[last].to = max(merged[last].to, row.to)
		default:
			merged = append(merged, row)
		}
	}
	l.rows = merged
}
