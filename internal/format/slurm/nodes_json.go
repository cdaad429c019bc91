package slurm

import (
	"bytes"
	"encoding/json"
	"errors"
	"regexp"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// nodesJSON matches the output of scontrol show nodes --json and of sinfo --json.
var nodesJSON = regexp.MustCompile(`(?s)^\s*\{.*"(real_memory|sinfo)"\s*:`)

// jsonKeys maps the members of a node in JSON to the keys of scontrol show nodes.
var jsonKeys = map[string]string{"name": "nodename", "cpus": "cputot", "effective_cpus": "cpuefctv", "real_memory": "realmemory",
	"specialized_memory": "memspeclimit", "gres": "gres", "state": "state", "weight": "weight", "reason": "reason"}

func parseNodesJSON(file string, data []byte) ([]record, *decode.Error) {
	var document struct{ Nodes []json.RawMessage }
	err := json.Unmarshal(data, &document)
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		return nil, decode.Errorf(file, lineAt(data, int(syntax.Offset)), 1, "", "not valid JSON: %v", err)
	}
	if err != nil || len(document.Nodes) == 0 {
		return nil, decode.Errorf(file, 1, 1, "nodes", "expected a list of nodes: use scontrol show nodes, with or without --json")
	}
	var records []record
	offset, line := 0, 1
	for _, raw := range document.Nodes {
		skipped := max(0, bytes.Index(data[offset:], raw))
		line += bytes.Count(data[offset:offset+skipped], []byte("\n"))
		offset += skipped
		r := record{file: file, line: line, fields: map[string]string{}}
		var members map[string]json.RawMessage
		if json.Unmarshal(raw, &members) != nil || jsonText(members["name"]) == "" {
			return nil, r.errorf("name", "missing: expected a node as scontrol show nodes --json prints it")
		}
		for member, key := range jsonKeys {
			r.fields[key] = jsonText(members[member])
		}
		if r.fields["cpuefctv"] == "0" {
			delete(r.fields, "cpuefctv")
		}
		r.fields["state"] += "+" + jsonText(members["state_flags"]) // older versions keep DRAIN apart
		records = append(records, r)
	}
	return records, nil
}

func lineAt(data []byte, offset int) int {
	return 1 + bytes.Count(data[:min(offset, len(data))], []byte("\n"))
}

// jsonText returns a string, a number, a list of strings joined by +, or the number of an object such as
// {"set": true, "number": 8}.
func jsonText(raw json.RawMessage) string {
	var s string
	var list []string
	var wrapped struct{ Number json.Number }
	switch {
	case len(raw) == 0:
		return ""
	case json.Unmarshal(raw, &s) == nil:
		return s
	case json.Unmarshal(raw, &list) == nil:
		return strings.Join(list, "+")
	case json.Unmarshal(raw, &wrapped) == nil:
		return wrapped.Number.String()
	}
	return string(raw)
}
