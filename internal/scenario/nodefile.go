package scenario

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/decode"
	"github.com/gangplan/gangplan/internal/limits"
)

// nodesFrom reads a node CSV; NodesFrom describes the format.
func (r *resolver) nodesFrom(from *NodesFrom) nodeList {
	enum(r, at("cluster", "from", "format"), from.Format, []string{"csv"}, true)
	list := nodeList{}
	r.input(at("cluster", "from"), from.File, from.SHA256, func(shown string, in io.Reader) {
		f := &nodeFile{name: shown, in: csv.NewReader(limits.ScenarioBytes.Reader(in)), errs: &r.errs, gpus: from.GPUs}
		entries := f.read()
		if len(r.errs.list) > 0 && entries == nil {
			return
		}
		levels := firstNonNil(r.File.Cluster.Levels, append(f.levels(), hostLevel))
		list = r.listedNodes(entries, levels, func(entry int, field, msg string) { f.fail(f.lines[entry], 1, field, "%s", msg) })
	})
	return list
}

type nodeFile struct {
	name   string
	in     *csv.Reader
	errs   *errorList
	gpus   int // default GPUs per node; 0 makes the column required
	header []string
	lines  []int // line of each entry
}

func (f *nodeFile) fail(line, column int, field, format string, args ...any) {
	f.errs.add(decode.Errorf(f.name, line, column, field, format, args...))
}

// nodeColumns sets the fields of a Node that have a column of their own.
var nodeColumns = map[string]func(n *Node, s string) error{
	"name":     func(n *Node, s string) error { n.Name = s; return nil },
	"ip":       func(n *Node, s string) error { n.Name = s; return nil },
	"gpus":     func(n *Node, s string) error { return setCount(&n.GPUs, s, 0) },
	"count":    func(n *Node, s string) error { return setCount(&n.Count, s, 1) },
	"gpuModel": func(n *Node, s string) error { n.GPUModel = s; return nil },
	"model":    func(n *Node, s string) error { n.GPUModel = s; return nil },

	"nvlinkDomain": func(n *Node, s string) error { n.NVLinkDomain = s; return nil },

	"cpu":    func(n *Node, s string) error { return n.CPU.fromText(s) },
	"memory": func(n *Node, s string) error { return n.Memory.fromText(s) },
	"pods": func(n *Node, s string) error {
		var pods int
		err := setCount(&pods, s, 1)
		n.Pods = int64(pods)
		return err
	},
}

func setCount(to *int, s string, least int) error {
	n, err := strconv.ParseUint(s, 10, 31)
	if err != nil || int(n) < least {
		return fmt.Errorf("%s: expected a whole number of at least %d", decode.Quote(s), least)
	}
	*to = int(n)
	return nil
}

// levels returns the columns that are levels.
func (f *nodeFile) levels() []string {
	return slices.DeleteFunc(slices.Clone(f.header), func(name string) bool { return nodeColumns[name] != nil })
}

// read returns the entries, or nil if the file is not a node list.
func (f *nodeFile) read() []Node {
	before := len(f.errs.list)
	f.header = slices.Clone(f.record())
	if !f.checkHeader(len(f.errs.list) == before) {
		return nil
	}
	entries := []Node{}
	for record := f.record(); record != nil && !f.errs.full(); record = f.record() {
		if len(entries) == limits.Nodes.Int() {
			f.fail(f.line(0), 1, "", "the file has %v", limits.Nodes.Exceeded())
			return nil
		}
		entries = append(entries, f.entry(record))
		f.lines = append(f.lines, f.line(0))
	}
	if len(entries) == 0 && len(f.errs.list) == before {
		f.fail(1, 1, "", "no nodes: expected rows after the header")
	}
	return entries
}

// checkHeader validates the header. If readable is false, the read error is already reported.
func (f *nodeFile) checkHeader(readable bool) bool {
	if f.header == nil {
		if readable {
			f.fail(1, 1, "", "no header: expected a CSV with the columns name and gpus")
		}
		return false
	}
	for i, name := range f.header {
		if f.header[i] = strings.TrimSpace(name); f.header[i] == "" || slices.Contains(f.header[:i], f.header[i]) {
			f.fail(1, 1, decode.Quote(name), "expected a name that no other column has")
			return false
		}
	}
	known := slices.Clone(f.header)
	if slices.Contains(known, "ip") {
		known = append(known, "name")
	}
	if f.gpus > 0 {
		known = append(known, "gpus")
	}
	for _, name := range []string{"name", "gpus"} {
		if !slices.Contains(known, name) {
			f.fail(1, 1, name, "missing column: the header has %s", strings.Join(f.header, ", "))
			return false
		}
	}
	return true
}

// record returns the next row, or nil at the end or after an error.
func (f *nodeFile) record() []string {
	record, err := f.in.Read()
	if e, ok := errors.AsType[*csv.ParseError](err); ok {
		f.fail(e.Line, e.Column, "", "%v", e.Err)
	} else if err != nil && err != io.EOF {
		f.fail(0, 0, "", "cannot be read: %s", reason(err))
	}
	if err != nil {
		return nil
	}
	return record
}

func (f *nodeFile) line(column int) int {
	line, _ := f.in.FieldPos(column)
	return line
}

// entry converts a row. Empty cells leave fields unset.
func (f *nodeFile) entry(record []string) Node {
	n := Node{GPUs: f.gpus}
	for i, name := range f.header {
		s := strings.TrimSpace(record[i])
		set := nodeColumns[name]
		switch {
		case s == "":
		case set == nil:
			if n.Domains == nil {
				n.Domains = map[string]string{}
			}
			n.Domains[name] = s
		default:
			if err := set(&n, s); err != nil {
				line, column := f.in.FieldPos(i)
				f.fail(line, column, name, "%v", err)
			}
		}
	}
	return n
}
