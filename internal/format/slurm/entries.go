package slurm

import (
	"regexp"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// entryStart matches the keys with which an entry of slurm.conf, topology.conf or scontrol begins.
var entryStart = regexp.MustCompile(`(?i)^[ \t]*(NodeName|NodeSet|DownNodes|FrontendName|PartitionName|ReservationName|` +
	`SwitchName|BlockName|AggregatedBlock|BlockSizes)[ \t]*=`)

// An entryReader joins lines of KEY=VALUE into records. An entry ends where the next begins, and its first key gives
// its kind. An empty line ends nothing, since Slurm 24.05 and 24.11 print one within each node.
type entryReader struct {
	records     []record
	isOpen      bool // the last record may have further lines
	indentation int  // of the first line of that record
	isContinued bool // the line before has ended with a backslash
}

// read takes a line without its comment and its trailing spaces, and an empty record at its position. It reports
// whether the line belongs to an entry.
func (e *entryReader) read(at record, line string) bool {
	followsBackslash := e.isContinued
	line, e.isContinued = strings.CutSuffix(line, `\`)
	if line == "" {
		return false
	}

	indentation := len(line) - len(strings.TrimLeft(line, " \t"))
	if start := entryStart.FindStringSubmatch(line); start != nil {
		at.kind = strings.ToLower(start[1])
	}

	switch {
	case e.isOpen && (followsBackslash || e.continues(at.kind, indentation)):
	case at.kind != "":
		e.records = append(e.records, at)
		e.isOpen = true
		e.indentation = indentation
	default:
		// scontrol does not indent the further lines of a node's comment, and the node goes on after them.
		e.isOpen = e.isOpen && e.last().isShownNode()
		return false
	}
	e.last().set(line)
	return true
}

// continues reports whether a line goes on with the open entry. kind is its first key if that can begin an entry.
func (e *entryReader) continues(kind string, indentation int) bool {
	if kind == "" {
		return indentation > 0
	}

	// scontrol shows the ReservationName of a node, and each NodeName of a reservation of cores.
	open := e.last()
	namesOthers := open.isShownNode() || open.kind == "reservationname"
	return namesOthers && kind != open.kind && indentation > e.indentation
}

func (e *entryReader) last() *record { return &e.records[len(e.records)-1] }

// isShownNode reports whether a record is from scontrol show nodes.
func (r *record) isShownNode() bool { return r.fields["cpualloc"] != "" }

// named returns the records without the entries whose first key has no value, which describe nothing.
func (e *entryReader) named() []record {
	return lists.Filter(e.records, func(r record) bool { return r.kind == "" || r.get(r.kind) != "" })
}
