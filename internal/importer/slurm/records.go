package slurm

import (
	"cmp"
	"encoding/binary"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/spool"
	format "github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// eachAttempt is eachRecord for the files of a log, which may overlap. It passes on the newest record of each
// attempt that has started, by submission and id. read may ask for the needed and the further columns.
func eachAttempt(log *importedLog, needed, further []string, read func(cell func(column string) string)) error {
	const separator, endSize = "\x00", 8
	var store spool.Spool
	defer store.Close()
	sorter, columns := store.NewSorter(), slices.Concat(needed, further)
	var b []byte
	add := func(cell func(string) string) {
		_, end, started := recordedPeriod(cell)
		if !started {
			return
		}
		id := cmp.Or(cell("JobID"), cell("JobIDRaw"))
		b = spool.AppendNatural(b[:0], strings.Join([]string{cell("Submit"), id, cell("Cluster"), cell("Start"), separator}, " "))
		b = binary.BigEndian.AppendUint64(b, ^uint64(end.Unix())) // the newest first
		for _, column := range columns {
			b = append(append(b, cell(column)...), separator...)
		}
		sorter.Add(b)
	}
	for _, path := range log.paths {
		if err := eachRecord(log.encoding, path, needed, add); err != nil {
			return err
		}
	}

	last := ""
	for record := range sorter.All() {
		attempt, rest, _ := strings.Cut(record, separator)
		if attempt == last {
			continue
		}
		last = attempt
		cells := strings.Split(strings.Clone(rest[endSize:]), separator)
		read(func(column string) string { return cells[slices.Index(columns, column)] })
	}
	return store.Err()
}

// eachRecord reads the output of sacct -P, and fails unless that has the needed columns. A cell of any other
// column may be empty.
func eachRecord(encoding, log string, needed []string, read func(cell func(column string) string)) error {
	return tableread.WithFileIn(encoding, log, func(src *tableread.Source) error {
		table, err := format.OpenSacct(src)
		if err != nil {
			return err
		}
		for _, column := range needed {
			if tableread.Column(table.Header, column) < 0 {
				return errors.New("no column " + column)
			}
		}
		var row []string
		positions := map[string]int{}
		cell := func(column string) string {
			at, known := positions[column]
			if !known {
				at = tableread.Column(table.Header, column)
				positions[column] = at
			}
			if at < 0 {
				return ""
			}
			return row[at]
		}
		for {
			row, err = table.Next()
			if row == nil {
				return err
			}
			read(cell)
		}
	})
}

// recordedPeriod returns when an attempt started and ended, or until when it has run so far.
func recordedPeriod(cell func(column string) string) (start, end time.Time, started bool) {
	start, err := parseDate(cell("Start"))
	if err != nil {
		return start, end, false
	}
	end, err = parseDate(cell("End"))
	if err != nil {
		elapsed, _ := format.ParseTimeSpan(cell("Elapsed")) // without it the attempt counts for nothing
		end = start.Add(time.Duration(seconds(elapsed)))
	}
	return start, end, true
}
