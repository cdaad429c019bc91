package file

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"

	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// Override replaces one field of a scenario before decoding, so that its value is validated like
// any other and errors point to its origin.
//
// Path uses dots and brackets, as in workload.jobs[0].gpus. Brackets may also hold the name of a
// list entry, as in queues[research].quota.gpu, or a key that contains dots. Missing mappings are
// created; list entries are not, except a registered policy whose parameter is set.
// The value null removes the field. The path `policy` selects the
// policies to run: one or a list of labels, names or mappings with parameters. A path may
// continue into a parameter that packs several settings, as in policies[volcano].queues[a].weight.
type Override struct {
	Path, Value Value // Path is a scalar
}

// Value is an undecoded YAML value with its position.
type Value struct {
	Origin string
	Node   *yaml.Node
}

// ParseValue parses YAML from a source without lines, such as a flag. origin appears in errors. The
// error is a decode.Errors.
func ParseValue(origin, text string) (Value, error) {
	for doc, err := range decode.Documents(origin, text) {
		if err != nil {
			err.Line, err.Column = 0, 0
			return Value{}, decode.Errors{err}
		}
		visit(doc, forgetPosition)
		return Value{origin, doc.Content[0]}, nil
	}
	return Value{}, decode.Errors{{File: origin, Msg: "empty: expected a value"}}
}

func forgetPosition(n *yaml.Node) { n.Line, n.Column = 0, 0 }

// Set parses an override from a source such as a flag.
func Set(origin, path, value string) (Override, error) {
	v, err := ParseValue(origin, value)
	return Override{Value{origin, &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: path}}, v}, err
}

// WithText returns a scalar with another text, at the same position. It returns n if that has the text already.
func WithText(n *yaml.Node, text string) *yaml.Node {
	if decode.Resolve(n).Value == text {
		return n
	}
	return &yaml.Node{Kind: yaml.ScalarNode, Value: text, Line: n.Line, Column: n.Column}
}

// Join merges overrides of the same field into one whose value lists theirs.
func Join(overrides []Override) Override {
	first := overrides[0]
	list := &yaml.Node{Kind: yaml.SequenceNode, Tag: "!!seq", Line: first.Value.Node.Line, Column: first.Value.Node.Column}
	for _, o := range overrides {
		list.Content = append(list.Content, o.Value.Node)
	}
	return Override{first.Path, Value{first.Value.Origin, list}}
}

// visit visits a node and all below it; aliases are not followed.
func visit(n *yaml.Node, do func(n *yaml.Node)) {
	do(n)
	for _, c := range n.Content {
		visit(c, do)
	}
}

// String returns the value on one line. A scalar is not quoted.
func (v Value) String() string {
	n := decode.Resolve(v.Node)
	if n.Kind == yaml.ScalarNode {
		return n.Value
	}
	flat := unpackedCopy(n)
	visit(flat, func(n *yaml.Node) {
		n.Style |= yaml.FlowStyle
		n.HeadComment, n.LineComment, n.FootComment = "", "", ""
	})
	b, err := yaml.Marshal(flat)
	if err != nil {
		return decode.Describe(n)
	}
	return strings.Join(strings.Fields(string(b)), " ")
}

// unpackedCopy returns a deep copy that the YAML library can encode.
func unpackedCopy(n *yaml.Node) *yaml.Node { return (&copier{unpacks: true}).copy(n) }

// copier deep-copies nodes, each once, so that aliases point to the copied anchors. Packed
// nodes never change, so copies share them unless unpacks is set.
type copier struct {
	done    map[*yaml.Node]*yaml.Node
	onCopy  func(from, to *yaml.Node) // optional; called for each copy
	unpacks bool
}

func (c *copier) copy(n *yaml.Node) *yaml.Node {
	if decode.IsPacked(n) && !c.unpacks {
		return n
	}
	if decode.IsPacked(n) {
		tree := decode.Resolve(n) // new, and so a copy already
		if c.onCopy != nil {
			visit(tree, func(n *yaml.Node) { c.onCopy(n, n) })
		}
		return tree
	}
	if n == nil || c.done[n] != nil {
		return c.done[n]
	}
	if c.done == nil {
		c.done = map[*yaml.Node]*yaml.Node{}
	}
	to := *n
	c.done[n] = &to
	if c.onCopy != nil {
		c.onCopy(n, &to)
	}
	to.Alias = c.copy(n.Alias)
	to.Content = make([]*yaml.Node, len(n.Content))
	for i := range n.Content {
		to.Content[i] = c.copy(n.Content[i])
	}
	return &to
}

// With returns a copy of a parsed file with the overrides applied in order, `policy` last. The overrides are facts, and Vary applies
// what-ifs. Facts that state the network also remove the guessed flows. The error is a decode.Errors.
func (f *File) With(overrides ...Override) (*File, error) {
	return f.with(overrides, (*File).statesNetwork)
}

// with removes the guessed flows if endsGuess holds for the changed file and one of the overrides.
func (f *File) with(overrides []Override, endsGuess func(*File, Override) bool) (*File, error) {
	out := &File{name: f.name, foreign: map[*yaml.Node]string{}, originalModels: f.OriginalGPUModels()}
	whole := copier{onCopy: func(from, to *yaml.Node) {
		if name, ok := f.foreign[from]; ok {
			out.foreign[to] = name
		}
	}}
	out.root = whole.copy(f.root)
	d, applied := newDecoder(out), map[*yaml.Node]bool{}
	overrides = withTimeoutOff(overrides)
	for _, last := range []bool{false, true} {
		for i := range overrides {
			if l := (&overrider{Decoder: d, given: &overrides[i], applied: applied}); last == (l.given.Path.String() == PolicyPath) {
				l.apply()
			}
		}
	}
	d.earlier = f
	if err := out.decodeWith(d); err != nil {
		return nil, err
	}
	if slices.ContainsFunc(overrides, func(o Override) bool { return endsGuess(out, o) }) {
		stated, err := out.WithoutGuessedFlows()
		if err != nil {
			return nil, err
		}
		out = stated
	}
	return out.withStartUpOf(f)
}

// withTimeoutOff removes all of waitForPodsReady if the last word on its timeout is that there is none. The mapping without that
// field would stand for Kueue's default timeout, so the removal follows the overrides of its other fields.
func withTimeoutOff(overrides []Override) []Override {
	for _, o := range slices.Backward(overrides) {
		path := o.Path.String()
		switch {
		case path == timeoutPath && o.Value.Node.ShortTag() == "!!null":
			o.Path.Node = WithText(o.Path.Node, o.Field())
			return append(slices.Clip(overrides), o)
		case path == timeoutPath, path == "waitForPodsReady":
			return overrides
		}
	}
	return overrides
}

// Fingerprint returns the hex SHA-256 of every field except name, policies and seed. It is stricter
// than Scenario.Hash: equivalent files can differ, but no field is overlooked.
func (f *File) Fingerprint() string {
	content := *f
	content.Name, content.Policies, content.Seed = "", nil, nil
	if !content.Steps { // no run depends on it
		content.Today = ""
	}
	if !Or(content.Workload.Feedback, false) { // a run treats false as absent
		content.Workload.Feedback = nil
	}
	jobs := content.Workload.Jobs
	content.Workload.Jobs = jobs[:0] // their JSON is many times the file, so it is hashed job by job
	const list = `"Jobs":[`
	head, tail, isListed := bytes.Cut([]byte(tableprint.MustMarshal(&content)), []byte(list))
	sum := sha256.New()
	sum.Write(head)
	if isListed {
		io.WriteString(sum, list)
	}
	for i := range jobs {
		if i > 0 {
			io.WriteString(sum, ",")
		}
		io.WriteString(sum, tableprint.MustMarshal(&jobs[i]))
	}
	sum.Write(tail)
	return hex.EncodeToString(sum.Sum(nil))
}

func (f *File) nameOf(n *yaml.Node) string {
	if name, ok := f.foreign[n]; ok {
		return name
	}
	return f.name
}

// EachField visits every scalar of a parsed file in order, with the path that an override takes.
func (f *File) EachField(visit func(path, value string)) { eachScalar("", f.root, visit) }

func eachScalar(path string, n *yaml.Node, visit func(path, value string)) {
	if decode.IsPacked(n) {
		n = decode.Resolve(n)
	}
	switch n.Kind {
	case yaml.DocumentNode:
		eachScalar(path, n.Content[0], visit)
	case yaml.MappingNode:
		for pair := range slices.Chunk(n.Content, 2) {
			eachScalar(strings.TrimPrefix(path+"."+pair[0].Value, "."), pair[1], visit)
		}
	case yaml.SequenceNode:
		for i, item := range n.Content {
			eachScalar(fmt.Sprintf("%s[%d]", path, i), item, visit)
		}
	case yaml.ScalarNode:
		visit(path, n.Value)
	}
}
