package slurm

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// Rules collects the settings of a site from the output of scontrol, sacctmgr -P and sshare -P, and
// from slurm.conf. What scontrol shows goes before slurm.conf, because it is in effect.
type Rules struct {
	Config   map[string]Entry // by key in lower case; each entry has that one setting
	DumpedAt string           // the date in the heading of scontrol show config

	Partitions, Reservations, Nodes, NodeSets []Entry

	QOS, Associations, Shares, Events, PastReservations []Entry
}

// Entry is a partition, a reservation, a setting or a row of a table.
type Entry struct {
	record
	shown bool // by scontrol, and not read from slurm.conf
}

// Get returns the first of several fields that has a value. Keys are in lower case, without spaces.
func (e Entry) Get(keys ...string) string {
	for _, key := range keys {
		if value := e.get(key); value != "" && value != "N/A" {
			return value
		}
	}
	return ""
}

// Has reports whether the entry has a field, even without a value.
func (e Entry) Has(key string) bool {
	_, has := e.fields[key]
	return has
}

// Errorf returns an error at the entry's line.
func (e Entry) Errorf(field, format string, args ...any) *decode.Error {
	return e.errorf(field, format, args...)
}

// Add reads a file, and reports whether it has any rules. The weights of nodes do not count.
func (r *Rules) Add(file, text string) (found bool, err *decode.Error) {
	lines := strings.Split(strings.ReplaceAll(text, "\r\n", "\n"), "\n")
	const mostLinesAbove = 10 // such as the command itself, or a warning
	for i, line := range lines[:min(len(lines), mostLinesAbove+1)] {
		header := strings.Split(strings.ToLower(strings.ReplaceAll(line, " ", "")), "|")
		table := r.tableFor(header)
		if table != nil {
			return true, readTable(file, header, lines, i+1, table)
		}
	}
	return r.readSettings(file, text), nil
}

// HasRules reports whether a text begins like one that Rules.Add reads.
func HasRules(head []byte) bool {
	var r Rules
	found, _ := r.Add("", string(head))
	return found || len(r.Nodes) > 0
}

func (r *Rules) tableFor(header []string) *[]Entry {
	has := func(columns ...string) bool {
		return !slices.ContainsFunc(columns, func(c string) bool { return !slices.Contains(header, c) })
	}
	switch {
	case has("jobid"):
		return nil
	case has("account", "user", "rawusage"):
		return &r.Shares
	case has("account", "user", "share"), has("account", "user", "fairshare"):
		return &r.Associations
	case has("name", "timestart", "timeend"):
		return &r.PastReservations
	case has("nodename", "timestart", "timeend"):
		return &r.Events
	case has("name", "priority"):
		return &r.QOS
	}
	return nil
}

// readTable reads the lines from the index first on.
func readTable(file string, header, lines []string, first int, table *[]Entry) *decode.Error {
	if *table == nil {
		*table = []Entry{} // an empty table differs from a missing one
	}
	reason := slices.Index(header, "reason")
	for i, line := range lines[first:] {
		if strings.TrimSpace(line) == "" {
			continue
		}
		e := Entry{record: record{file: file, line: first + i + 1, fields: map[string]string{}}}
		row := strings.Split(line, "|")
		if extra := len(row) - len(header); extra > 0 && reason >= 0 { // free text may hold the separator
			row = slices.Delete(row, reason, reason+extra)
		}
		if len(row) != len(header) {
			return e.errorf("", "%d fields: expected %d as in the header; write the table with the option -P", len(row), len(header))
		}
		for k, key := range header {
			e.fields[key] = strings.TrimSpace(row[k])
		}
		*table = append(*table, e)
	}
	return nil
}

var (
	configLine   = regexp.MustCompile(`^(\w+)\s*=\s*(.*)$`)
	configDate   = regexp.MustCompile(`^Configuration data as of (\S+)`)
	schedulerKey = regexp.MustCompile(`^(scheduler|priority|preempt|select|topology|accountingstorage)`)
)

// readSettings reads KEY=VALUE. In the output of scontrol, entries continue on indented lines.
func (r *Rules) readSettings(file, text string) (found bool) {
	var entries entryReader
	var shown bool
	for at, line := range linesOf(file, text) {
		line = withoutComment(line)
		line = strings.TrimRight(line, " \t")
		isOfEntry := entries.read(at, line)
		switch {
		case isOfEntry:
		case configDate.MatchString(line):
			r.DumpedAt = configDate.FindStringSubmatch(line)[1]
			shown, found = true, true
		case strings.HasPrefix(line, "No reservations in the system"):
			found = true
		default:
			found = r.addSetting(Entry{at, shown}, line) || found
		}
	}
	return r.addEntries(entries.named()) || found
}

// addSetting reports whether a line sets something that concerns scheduling.
func (r *Rules) addSetting(e Entry, line string) bool {
	m := configLine.FindStringSubmatch(line)
	if m == nil {
		return false
	}
	key := strings.ToLower(m[1])
	e.fields[key] = strings.Trim(m[2], `"`)
	if r.Config == nil {
		r.Config = map[string]Entry{}
	}
	if e.shown || !r.Config[key].shown {
		r.Config[key] = e
	}
	return schedulerKey.MatchString(key)
}

// addEntries applies the entries called DEFAULT, and reports whether any is not a node.
func (r *Rules) addEntries(records []record) (found bool) {
	defaults := map[string]map[string]string{"partitionname": {}, "nodename": {}, "reservationname": {}}
	for _, record := range records {
		e, kind := Entry{record: record}, record.kind
		if kind == "nodeset" {
			r.NodeSets, found = append(r.NodeSets, e), true
			continue
		}
		if defaults[kind] == nil { // such as a switch, which has no rules
			continue
		}
		if strings.EqualFold(e.get(kind), "DEFAULT") && e.get("totalnodes") == "" {
			maps.Copy(defaults[kind], e.fields)
			continue
		}
		for key, value := range defaults[kind] {
			e.fields[key] = cmp.Or(e.fields[key], value)
		}
		switch kind {
		case "nodename":
			r.Nodes = append(r.Nodes, e)
		case "reservationname":
			r.Reservations, found = append(r.Reservations, e), true
		default:
			r.addPartition(e)
			found = true
		}
	}
	return found
}

func (r *Rules) addPartition(e Entry) {
	e.shown = e.get("totalnodes") != ""
	i := slices.IndexFunc(r.Partitions, func(o Entry) bool { return o.get("partitionname") == e.get("partitionname") })
	if i < 0 {
		r.Partitions = append(r.Partitions, e)
	} else if e.shown || !r.Partitions[i].shown {
		r.Partitions[i] = e
	}
}
