package decode

import (
	"encoding/binary"
	"strings"

	"gopkg.in/yaml.v3"
)

// packedKind marks a node that stands for a whole mapping or list. Its Value is the encoded tree,
// and the Content of its Alias holds the prototypes to which the encoding refers.
const packedKind yaml.Kind = 1 << 16

// A Packer stores trees of nodes in about the bytes of their text, where a parsed node takes 170.
// Like an alias, a packed node has only a position of its own, and Resolve gives its content. Each
// call of Resolve makes a new tree, so changes to that tree are not kept.
//
// The zero value is ready for use. Its nodes may be resolved concurrently, but not during Pack.
type Packer struct {
	prototypes *yaml.Node
	index      map[prototype]int // into the Content of prototypes
	buffer     []byte

	// Packed nodes and their values are allocated in blocks. One by one they would lie scattered among
	// the parsed nodes, which soon are garbage, and leave the heap full of gaps that are too small to use.
	unusedNodes []yaml.Node
	values      *strings.Builder
}

// prototype is what many nodes have in common. It includes the value only for the key of a mapping.
type prototype struct {
	kind       yaml.Kind
	style      yaml.Style
	tag, value string

	headComment, lineComment, footComment string
}

// IsPacked reports whether a node came from a Packer. Such a node never changes.
func IsPacked(n *yaml.Node) bool { return n != nil && n.Kind == packedKind }

// Pack returns a packed node for a mapping or a list. It returns n itself if that is a scalar, or
// holds an anchor or an alias.
func (p *Packer) Pack(n *yaml.Node) *yaml.Node {
	nodes, plain := countNodes(n)
	if !plain || n.Kind == yaml.ScalarNode {
		return n
	}
	if p.prototypes == nil {
		p.prototypes, p.index, p.values = &yaml.Node{}, map[prototype]int{}, &strings.Builder{}
	}
	p.buffer = binary.AppendUvarint(p.buffer[:0], uint64(nodes))
	p.encode(n, n, false)
	packed := p.newNode()
	*packed = yaml.Node{Kind: packedKind, Value: p.newValue(p.buffer), Alias: p.prototypes, Line: n.Line, Column: n.Column}
	return packed
}

func (p *Packer) newNode() *yaml.Node {
	const block = 32
	if len(p.unusedNodes) == 0 {
		p.unusedNodes = make([]yaml.Node, block)
	}
	n := &p.unusedNodes[0]
	p.unusedNodes = p.unusedNodes[1:]
	return n
}

// newValue returns a copy of an encoding. The blocks double, so that a few nodes take little.
func (p *Packer) newValue(encoding []byte) string {
	const largestBlock = 256 << 10
	if p.values.Cap()-p.values.Len() < len(encoding) {
		size := max(len(encoding), min(2*p.values.Cap(), largestBlock))
		p.values.Reset()
		p.values.Grow(size)
	}
	start := p.values.Len()
	p.values.Write(encoding)
	return p.values.String()[start:]
}

// countNodes returns the size of a tree, and false if it has an anchor, an alias or a packed node.
func countNodes(n *yaml.Node) (nodes int, plain bool) {
	if n.Anchor != "" || n.Alias != nil {
		return 0, false
	}
	nodes = 1
	for _, child := range n.Content {
		below, plain := countNodes(child)
		if !plain {
			return 0, false
		}
		nodes += below
	}
	return nodes, true
}

// encode appends a node's prototype, its position relative to its parent, and its value or children.
func (p *Packer) encode(n, parent *yaml.Node, isKey bool) {
	shared := prototype{n.Kind, n.Style, n.Tag, "", n.HeadComment, n.LineComment, n.FootComment}
	own := n.Value
	if isKey {
		shared.value, own = n.Value, ""
	}
	p.buffer = binary.AppendUvarint(p.buffer, uint64(p.indexOf(shared)))
	p.buffer = binary.AppendVarint(p.buffer, int64(n.Line-parent.Line))
	p.buffer = binary.AppendVarint(p.buffer, int64(n.Column-parent.Column))
	if n.Kind == yaml.ScalarNode {
		p.buffer = binary.AppendUvarint(p.buffer, uint64(len(own)))
		p.buffer = append(p.buffer, own...)
		return
	}
	p.buffer = binary.AppendUvarint(p.buffer, uint64(len(n.Content)))
	for i, child := range n.Content {
		p.encode(child, n, n.Kind == yaml.MappingNode && i%2 == 0)
	}
}

func (p *Packer) indexOf(of prototype) int {
	i, known := p.index[of]
	if known {
		return i
	}
	of.value = strings.Clone(of.value) // it must not keep the text of the file alive
	i = len(p.prototypes.Content)
	p.index[of] = i
	p.prototypes.Content = append(p.prototypes.Content, &yaml.Node{Kind: of.kind, Style: of.style, Tag: of.tag,
		Value: of.value, HeadComment: of.headComment, LineComment: of.lineComment, FootComment: of.footComment})
	return i
}

// unpacker decodes one packed node. All its nodes share two allocations.
type unpacker struct {
	rest       string
	prototypes []*yaml.Node
	nodes      []yaml.Node  // not yet used
	children   []*yaml.Node // likewise
}

func unpack(packed *yaml.Node) *yaml.Node {
	u := &unpacker{rest: packed.Value, prototypes: packed.Alias.Content}
	nodes := u.unsigned()
	u.nodes, u.children = make([]yaml.Node, nodes), make([]*yaml.Node, nodes-1)
	return u.decode(packed)
}

func (u *unpacker) decode(parent *yaml.Node) *yaml.Node {
	n := &u.nodes[0]
	u.nodes = u.nodes[1:]
	*n = *u.prototypes[u.unsigned()]
	n.Line = parent.Line + u.signed()
	n.Column = parent.Column + u.signed()
	length := u.unsigned()
	switch {
	case length == 0:
	case n.Kind == yaml.ScalarNode:
		n.Value, u.rest = u.rest[:length], u.rest[length:]
	default:
		n.Content, u.children = u.children[:length:length], u.children[length:]
		for i := range n.Content {
			n.Content[i] = u.decode(n)
		}
	}
	return n
}

// unsigned reads what binary.AppendUvarint wrote. That package reads no strings.
func (u *unpacker) unsigned() (x int) {
	for shift := 0; ; shift += 7 {
		b := u.rest[0]
		u.rest = u.rest[1:]
		x |= int(b&0x7f) << shift
		if b < 0x80 {
			return x
		}
	}
}

// signed reads what binary.AppendVarint wrote.
func (u *unpacker) signed() int {
	x := u.unsigned()
	return x>>1 ^ -(x & 1)
}
