package decode

import (
	"iter"
	"strings"
)

// A token is a part of a YAML text that gives it its structure. Tokens are found many times faster
// than the text is parsed, and without memory. They mean nothing in a text that is not valid.
type token struct {
	kind     tokenKind
	from, to int // offsets
	indent   int // bytes before it in its line
	depth    int // brackets and braces around it
}

type tokenKind int

const (
	scalarToken   tokenKind = iota // or an alias
	dashToken                      // of an item in a block list
	colonToken                     // after a key
	openToken                      // [ or {
	closeToken                     // ] or }
	commaToken                     // within brackets or braces
	propertyToken                  // an anchor, a tag, or the ? before a key
	documentToken                  // ---
)

// tokenizer holds the state between two tokens.
type tokenizer struct {
	text      string
	lineStart int
	depth     int
	// parent is the indentation of the innermost key or dash outside brackets. A scalar continues
	// on the lines that are indented further.
	parent int
}

// tokens yields the tokens of a text, and skips its comments.
func tokens(text string) iter.Seq[token] {
	return func(yield func(token) bool) {
		z := &tokenizer{text: text}
		keyIndent := 0 // where the key would begin if a colon came next
		previous := token{kind: documentToken}
		for at := z.skipSpace(0); at < len(text); at = z.skipSpace(previous.to) {
			t := token{from: at, indent: at - z.lineStart, depth: z.depth}
			startsNode := previous.kind == dashToken || previous.kind == colonToken || previous.from < z.lineStart
			if startsNode && z.depth == 0 {
				keyIndent = t.indent
			}
			if text[at] == ':' && z.depth == 0 && z.blankAt(at+1) {
				z.parent = keyIndent
			}
			t.kind, t.to = z.next(at)
			t.depth = min(t.depth, z.depth)
			if lastBreak := strings.LastIndexByte(text[at:t.to], '\n'); lastBreak >= 0 {
				z.lineStart = at + lastBreak + 1
			}
			if !yield(t) {
				return
			}
			previous = t
		}
	}
}

// skipSpace returns the offset of the next token.
func (z *tokenizer) skipSpace(at int) int {
	for at < len(z.text) {
		switch z.text[at] {
		case '\n':
			at++
			z.lineStart = at
		case ' ', '\t', '\r':
			at++
		case '#':
			at = z.endOfLine(at)
		default:
			return at
		}
	}
	return at
}

// next returns the kind and the end of the token that begins at an offset.
func (z *tokenizer) next(at int) (kind tokenKind, end int) {
	c, inFlow := z.text[at], z.depth > 0
	switch {
	case at == z.lineStart && strings.HasPrefix(z.text[at:], "---") && z.blankAt(at+3):
		z.depth, z.parent = 0, 0
		return documentToken, at + 3
	case c == '[' || c == '{':
		z.depth++
		return openToken, at + 1
	case inFlow && (c == ']' || c == '}'):
		z.depth--
		return closeToken, at + 1
	case inFlow && c == ',':
		return commaToken, at + 1
	case c == ':' && (inFlow || z.blankAt(at+1)):
		return colonToken, at + 1
	case c == '-' && !inFlow && z.blankAt(at+1):
		z.parent = at - z.lineStart
		return dashToken, at + 1
	case c == '&' || c == '!' || c == '?' && z.blankAt(at+1):
		return propertyToken, z.endOfWord(at)
	case c == '"' || c == '\'':
		return scalarToken, z.endOfQuoted(at)
	case !inFlow && (c == '|' || c == '>'):
		return scalarToken, z.endOfIndented(z.endOfLine(at))
	}
	return scalarToken, z.endOfPlain(at)
}

func (z *tokenizer) blankAt(at int) bool {
	if at >= len(z.text) {
		return true
	}
	c := z.text[at]
	return c == ' ' || c == '\n' || c == '\t' || c == '\r'
}

// endsFlowScalar reports whether the byte at an offset is a comma or a bracket that counts as such.
func (z *tokenizer) endsFlowScalar(at int) bool {
	c := z.text[at]
	return z.depth > 0 && (c == ',' || c == '[' || c == ']' || c == '{' || c == '}')
}

func (z *tokenizer) endOfLine(at int) int {
	length := strings.IndexByte(z.text[at:], '\n')
	if length < 0 {
		return len(z.text)
	}
	return at + length
}

func (z *tokenizer) endOfWord(at int) int {
	for !z.blankAt(at) && !z.endsFlowScalar(at) {
		at++
	}
	return at
}

func (z *tokenizer) endOfQuoted(at int) int {
	quote := z.text[at]
	for at++; at < len(z.text); at++ {
		c := z.text[at]
		escapesNext := quote == '"' && c == '\\' || quote == '\'' && strings.HasPrefix(z.text[at:], "''")
		if escapesNext {
			at++
		} else if c == quote {
			return at + 1
		}
	}
	return len(z.text)
}

func (z *tokenizer) endOfPlain(at int) int {
	for at++; at < len(z.text); at++ {
		c := z.text[at]
		if c == ':' && z.blankAt(at+1) || c == '#' && z.blankAt(at-1) || z.endsFlowScalar(at) {
			return at
		}
		if c == '\n' && z.depth == 0 {
			return z.endOfIndented(at)
		}
	}
	return at
}

// endOfIndented takes the end of a line, and returns that of the last line which continues its scalar.
func (z *tokenizer) endOfIndented(end int) int {
	for end < len(z.text) {
		line := z.text[end+1 : z.endOfLine(end+1)]
		content := strings.TrimLeft(line, " ")
		if len(line)-len(content) <= z.parent && strings.TrimSpace(content) != "" {
			break
		}
		end += 1 + len(line)
	}
	return end
}

// leastNodes returns a lower bound on the nodes of the largest document of a valid text.
func leastNodes(text string) (most int64) {
	var nodes int64
	previous := documentToken
	inNewItem := false // the previous token is the first after a dash
	for t := range tokens(text) {
		startsBlockMapping := t.kind == colonToken && t.depth == 0 && inNewItem
		if t.kind == documentToken {
			nodes = 0
		} else if t.kind == scalarToken || t.kind == openToken || startsBlockMapping {
			nodes++
		}
		most = max(most, nodes)
		inNewItem = previous == dashToken
		previous = t.kind
	}
	return most
}
