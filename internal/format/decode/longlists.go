package decode

import (
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"gopkg.in/yaml.v3"
)

// The YAML library parses a whole document at once, into thirty times the bytes of its text. A long
// list is therefore cut out of the text and parsed in pieces, whose items are packed. A placeholder
// takes its place, and blanks keep the positions of what follows. With the library alone, a run of
// 100,000 listed jobs took 620 MB in place of 285 MB.
//
// The tokens only propose the cuts, and the library confirms them. A cut within a string or within
// brackets leaves a piece that does not parse, and a list that is itself within a string leaves no
// placeholder among the nodes.

// pieceBytes is the least size of a piece. A shorter list is parsed with its document.
const pieceBytes = 256 << 10

const placeholder = "0"

// A longList is the part of a list that is parsed in pieces. Its last items stay in the text.
type longList struct {
	flow     bool  // it is in brackets
	indent   int   // of its dashes
	cuts     []int // offsets of the bounds of the pieces: starts of lines, or else after a bracket or comma
	document int   // offset of the start of its document

	// Set when the pieces are parsed.
	items         []*yaml.Node
	firstLine     int      // of its document
	placeholderAt position // of the node
}

// position counts as the library does, in lines and characters from 1.
type position struct{ line, column int }

// after returns the position at the end of a text that begins at p.
func (p position) after(text string) position {
	if last := strings.LastIndexByte(text, '\n'); last >= 0 {
		p = position{p.line + strings.Count(text, "\n"), 1}
		text = text[last+1:]
	}
	return position{p.line, p.column + utf8.RuneCountInString(text)}
}

// findLongLists returns the outermost lists under some keys that have at least one piece of a size.
func findLongLists(text string, keys []string, size int) (lists []*longList) {
	var list *longList // the one around the token
	previous := token{kind: documentToken, from: -1}
	var key token
	depth, document := 0, 0
	isWanted := func() bool { // a list that begins after previous
		if previous.kind == documentToken {
			return slices.Contains(keys, "")
		}
		return previous.kind == colonToken && key.kind == scalarToken && slices.Contains(keys, strings.Trim(text[key.from:key.to], `"'`))
	}
	for t := range tokens(text) {
		if list != nil && list.endsAt(t, depth) {
			list = nil
		}
		switch {
		case t.kind == documentToken:
			document = t.from
		case list != nil:
			cut, startsItem := list.cutAt(t, depth)
			if startsItem && cut-list.cuts[len(list.cuts)-1] >= size {
				list.cuts = append(list.cuts, cut)
				if len(list.cuts) == 2 {
					lists = append(lists, list)
				}
			}
		case !isWanted():
		case t.kind == dashToken && t.from-t.indent > previous.from:
			list = &longList{indent: t.indent, cuts: []int{t.from - t.indent}, document: document}
		case text[t.from] == '[':
			list, depth = &longList{flow: true, cuts: []int{t.to}, document: document}, t.depth
		}
		key, previous = previous, t
	}
	return lists
}

// endsAt reports whether a token lies after the items. depth is that of the list's opening bracket.
func (l *longList) endsAt(t token, depth int) bool {
	switch {
	case t.kind == documentToken:
		return true
	case l.flow:
		return t.depth <= depth
	case t.depth > 0 || t.kind == closeToken:
		return false
	}
	return t.indent < l.indent || t.indent == l.indent && t.kind != dashToken
}

// cutAt returns the offset at which a token lets a piece end.
func (l *longList) cutAt(t token, depth int) (offset int, ok bool) {
	if l.flow {
		return t.to, t.kind == commaToken && t.depth == depth+1
	}
	return t.from - t.indent, t.kind == dashToken && t.indent == l.indent
}

// cutLongLists returns a text without its long lists, and those lists.
func cutLongLists(text string, keys []string, size int) (rest string, lists []*longList) {
	if len(text) < size || len(keys) == 0 || !hasPlainLines(text) || hasDirective(text) {
		return text, nil
	}
	var b strings.Builder
	var packer Packer
	done, at := 0, position{1, 1} // the end of what b stands for
	for _, l := range findLongLists(text, keys, size) {
		start := at.after(text[done:l.cuts[0]])
		end, endsAt := l.parse(text, start, &packer)
		if len(l.items) == 0 {
			continue
		}
		l.firstLine = start.line - strings.Count(text[l.document:l.cuts[0]], "\n")
		b.WriteString(text[done:l.cuts[0]])
		b.WriteString(l.standIn(start, endsAt))
		done, at = end, endsAt
		lists = append(lists, l)
	}
	if lists == nil {
		return text, nil
	}
	return b.String() + text[done:], lists
}

// hasPlainLines reports whether all line breaks that the library knows end in \n.
func hasPlainLines(text string) bool {
	isUsed := func(lineBreak string) bool { return strings.Contains(text, lineBreak) }
	return strings.Count(text, "\r") == strings.Count(text, "\r\n") &&
		!slices.ContainsFunc([]string{"\u0085", "\u2028", "\u2029"}, isUsed)
}

// hasDirective reports whether a line begins like %YAML or %TAG. A directive is the start of its
// document, which the tokens put at the ---, and it would not apply to the pieces.
func hasDirective(text string) bool {
	return strings.HasPrefix(text, "%") || strings.Contains(text, "\n%")
}

// parse packs the items of the pieces, and returns where they end. It stops before a piece that is
// not valid by itself, which the document then reports, or that has an anchor for later aliases.
func (l *longList) parse(text string, at position, packer *Packer) (end int, endsAt position) {
	end = l.cuts[0]
	for _, cut := range l.cuts[1:] {
		items := l.parsePiece(text[end:cut], at)
		if items == nil {
			break
		}
		for _, item := range items {
			l.items = append(l.items, packer.Pack(item))
		}
		end, at = cut, at.after(text[end:cut])
	}
	return end, at
}

// parsePiece returns the items of a piece that begins at a position, or nil.
func (l *longList) parsePiece(piece string, at position) []*yaml.Node {
	if l.flow {
		piece = "[" + piece + "]"
		at.column--
	}
	var doc yaml.Node
	d := yaml.NewDecoder(strings.NewReader(piece))
	if d.Decode(&doc) != nil || d.Decode(new(yaml.Node)) != io.EOF {
		return nil
	}
	list := doc.Content[0]
	_, plain := countNodes(list)
	if !plain || list.Kind != yaml.SequenceNode || len(list.Content) == 0 {
		return nil
	}
	last := list.Content[len(list.Content)-1]
	last.FootComment = strings.TrimSpace(last.FootComment + "\n" + list.FootComment + "\n" + doc.FootComment)
	shift(list, at)
	return list.Content
}

// shift moves the nodes of a text to where that text begins.
func shift(n *yaml.Node, to position) {
	if n.Line == 1 {
		n.Column += to.column - 1
	}
	n.Line += to.line - 1
	for _, child := range n.Content {
		shift(child, to)
	}
}

// standIn returns a placeholder item, with blanks that make it reach from start to end.
func (l *longList) standIn(start, end position) string {
	item := placeholder + ","
	l.placeholderAt = start
	if !l.flow {
		item = strings.Repeat(" ", l.indent) + "- " + placeholder
		l.placeholderAt.column = len(item)
	}
	item += strings.Repeat("\n", end.line-start.line)
	return item + strings.Repeat(" ", end.column-start.after(item).column)
}

// restore replaces the placeholder below n with the items, and reports whether it is there.
func (l *longList) restore(n *yaml.Node) bool {
	if n.Kind == yaml.SequenceNode && len(n.Content) > 0 {
		first := n.Content[0]
		if first.Kind == yaml.ScalarNode && first.Value == placeholder && l.placeholderAt == (position{first.Line, first.Column}) {
			var packer Packer
			if first.HeadComment != "" { // it stands above the first piece, and so stayed in the text
				item := Resolve(l.items[0])
				item.HeadComment = first.HeadComment
				l.items[0] = packer.Pack(item)
			}
			for _, item := range n.Content[1:] {
				l.items = append(l.items, packer.Pack(item))
			}
			n.Content, l.items = l.items, nil
			return true
		}
	}
	return slices.ContainsFunc(n.Content, l.restore)
}
