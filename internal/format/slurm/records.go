package slurm

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// record is a node, switch or block, or several under one hostlist.
type record struct {
	file   string
	line   int
	kind   string            // the first key of an entry, in lower case; "" for a row of a table
	fields map[string]string // keys in lower case
}

func (r *record) errorf(field, format string, args ...any) *decode.Error {
	return decode.Errorf(r.file, r.line, 1, field, format, args...)
}

// get returns the first of several fields that has a value.
func (r *record) get(keys ...string) string {
	for _, key := range keys {
		if v := r.fields[key]; v != "" && v != "(null)" {
			return v
		}
	}
	return ""
}

func (r *record) hosts(keys ...string) ([]string, *decode.Error) {
	hosts, err := Hosts(r.get(keys...))
	if err != nil {
		return nil, r.errorf(keys[0], "%v", err)
	}
	return hosts, nil
}

var (
	recordStart = regexp.MustCompile(`(?im)^[ \t]*(NodeName|SwitchName|BlockName|AggregatedBlock|BlockSizes)[ \t]*=`)
	sinfoHeader = regexp.MustCompile(`(?m)^[-A-Z_:/()| \t,;]*\b(NODELIST|HOSTNAMES)\b[-A-Z_:/()| \t,;]*\r?$`)
	setting     = regexp.MustCompile(`(?:^|\s)(\w+)(?: += *|=)("[^"]*"|\S*)`)
)

// Describes reports whether a text begins like one that Cluster.Add reads.
func Describes(head []byte) bool {
	known := recordStart.Match(head) || sinfoHeader.Match(head) || nodesJSON.Match(head) || topologyYAML.Match(head)
	return known && !bytes.Contains(head, []byte("apiVersion"))
}

func parseFile(file string, data []byte) ([]record, *decode.Error) {
	if nodesJSON.Match(data) {
		return parseNodesJSON(file, data)
	}
	return parseRecords(file, string(data))
}

// parseRecords reads the entries for nodes and their topology, and sinfo's tables.
func parseRecords(file, text string) ([]record, *decode.Error) {
	var entries entryReader
	var header []string
	var separator string
	for r, line := range linesOf(file, text) {
		if header == nil || strings.HasPrefix(strings.TrimSpace(line), "#") || recordStart.MatchString(line) {
			line = withoutComment(line) // in sinfo's rows it marks a node that is powering up
		}
		line = strings.TrimRight(line, " \t\r")
		switch {
		case line == "":
			entries.read(r, line)
		case recordStart.MatchString(line):
			header = nil
			entries.read(r, line)
		case sinfoHeader.MatchString(line):
			entries.isOpen = false
			separator = ""
			if strings.ContainsAny(line, "|;,") {
				separator = string(line[strings.IndexAny(line, "|;,")])
			}
			header = cells(strings.ToLower(line), separator)
		case header != nil:
			row := cells(line, separator)
			if len(row) == len(header)+1 && row[len(header)] == "" {
				row = row[:len(header)] // -o %all may end a row with a separator
			}
			if len(row) < len(header) || len(row) > len(header) && header[len(header)-1] != "reason" {
				return nil, r.errorf("", "%d fields: expected %d as in the header; use %s", len(row), len(header), SinfoCommand)
			}
			for k, key := range header {
				r.fields[key] = strings.TrimSpace(row[k])
			}
			entries.records = append(entries.records, r)
		default:
			entries.read(r, line)
		}
	}

	isOfOtherKind := func(r record) bool { return r.kind != "" && !recordStart.MatchString(r.kind+"=") }
	return slices.DeleteFunc(entries.named(), isOfOtherKind), nil
}

// shownLine matches the start of a line of scontrol in which a # is text, as in the kernel's "#1 SMP", in a reason, or
// after the state of a node that powers up.
var shownLine = regexp.MustCompile(`\sCPUAlloc=|^ReservationName=|^\s+(OS=|DrainedTRES=|(Reason|Comment|Extra)=([^"]|$)|State=(IDLE|MIXED|ALLOCATED|DOWN)\S*$)`)

// withoutComment cuts a line of a configuration file at its #. The output of scontrol has no comments.
func withoutComment(line string) string {
	before, _, hasMark := strings.Cut(line, "#")
	if hasMark && shownLine.MatchString(before) {
		return line
	}
	return before
}

// drainedTRES matches that field, in which each resource has an operator's reason in brackets. A reason may have spaces
// and brackets itself, so the field ends with its line, or under scontrol -o at one of the keys that can follow it.
var drainedTRES = regexp.MustCompile(`\sDrainedTRES=(?:.*?\)(\s+(?:Partitions|BootTime|CfgTRES|AllocTRES|CapWatts|CurrentWatts)=)|.*)`)

func withoutDrainedTRES(line string) string {
	if !strings.Contains(line, "DrainedTRES=") {
		return line
	}
	return drainedTRES.ReplaceAllString(line, "$1")
}

// withoutFreeText cuts a line of scontrol before the fields that people fill, which come last.
func withoutFreeText(line string) string {
	line = withoutDrainedTRES(line)
	for _, key := range []string{" Reason=", " Comment=", " Extra="} {
		line, _, _ = strings.Cut(line, key)
	}
	return line
}

// SinfoCommand prints the nodes in a form that Cluster.Add reads.
const SinfoCommand = "sinfo -N -o '%N|%c|%m|%G|%T'"

func cells(line, separator string) []string {
	switch separator {
	case "":
		return strings.Fields(line)
	case ",":
		return splitOutside(line, '[', ']')
	}
	row := strings.Split(line, separator)
	for i := range row {
		row[i] = strings.TrimSpace(row[i])
	}
	return row
}

// reasonText matches why a node is out of service, up to who has said so and when.
var reasonText = regexp.MustCompile(`\sReason=(.*?)(?: \[[^\]]*@[^\]]*\].*| (?:Comment|Extra)=.*)?$`)

// set keeps the first value of each key, since free text such as Reason comes last.
func (r *record) set(line string) {
	if strings.Contains(line, "Reason=") && r.fields["reason"] == "" {
		if m := reasonText.FindStringSubmatch(line); m != nil {
			r.fields["reason"] = strings.Trim(m[1], `"`)
		}
	}
	if r.isShownNode() || strings.Contains(line, " CPUAlloc=") {
		line = withoutFreeText(line) // a reason such as "count=3" is no setting
	}
	for _, m := range setting.FindAllStringSubmatch(line, -1) {
		key := strings.ToLower(m[1])
		if _, ok := r.fields[key]; !ok {
			r.fields[key] = strings.Trim(m[2], `"`)
		}
	}
}
