package kube

import (
	"cmp"
	"encoding/binary"
	"hash/fnv"
	"io"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
)

func scalar(n *yaml.Node) string {
	if decode.IsNull(n) || n.Kind != yaml.ScalarNode {
		return ""
	}
	return n.Value
}

// fingerprint hashes a value, ignoring field order and null fields. Values past the budget all hash
// to 0.
func fingerprint(n *yaml.Node, budget *int) uint64 {
	n = decode.Resolve(n)
	if *budget--; *budget < 0 || n == nil {
		return 0
	}
	h := fnv.New64a()
	switch n.Kind {
	case yaml.ScalarNode:
		io.WriteString(h, "s"+n.Value)
	case yaml.SequenceNode:
		io.WriteString(h, "l")
		for _, c := range n.Content {
			h.Write(binary.LittleEndian.AppendUint64(nil, fingerprint(c, budget)))
		}
	case yaml.MappingNode:
		fields := slices.DeleteFunc(decode.Members(n), func(m decode.Member) bool { return decode.IsNull(m.Value) })
		slices.SortStableFunc(fields, func(a, b decode.Member) int { return cmp.Compare(a.Key.Value, b.Key.Value) })
		for _, m := range fields {
			io.WriteString(h, "k"+m.Key.Value+"\x00")
			h.Write(binary.LittleEndian.AppendUint64(nil, fingerprint(m.Value, budget)))
		}
	}
	return h.Sum64()
}

// detached copies an object without its status, managedFields or references to the input text. The
// copy is truncated at the budget.
func detached(n *yaml.Node, budget *int) *yaml.Node { return copyWithout(n, "status", budget) }

// copyWithout is detached for any field. It omits that only at the top, as deeper fields of the same
// name mean something else.
func copyWithout(n *yaml.Node, field string, budget *int) *yaml.Node {
	n = decode.Resolve(n)
	if *budget--; *budget < 0 {
		return &yaml.Node{Kind: yaml.ScalarNode, Line: n.Line, Column: n.Column}
	}
	out := &yaml.Node{Kind: n.Kind, Style: n.Style, Tag: n.Tag, Value: strings.Clone(n.Value), Line: n.Line, Column: n.Column}
	for _, c := range decode.Items(n) {
		out.Content = append(out.Content, copyWithout(c, "", budget))
	}
	for _, m := range decode.Members(n) {
		if key := m.Key.Value; (field == "" || key != field) && key != "managedFields" {
			out.Content = append(out.Content, copyWithout(m.Key, "", budget), copyWithout(m.Value, "", budget))
		}
	}
	return out
}
