package decode

import (
	"fmt"
	"io"
	"iter"
	"reflect"
	"regexp"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/memory"
)

// Documents yields the document nodes of a YAML text, and stops after a syntax error or if the nodes
// cannot fit in memory. It applies limits.YAMLEntries first, because the library cannot be stopped within a document.
//
// The items of a long list under one of the keys in packed are packed nodes, as a Packer makes them.
// The empty key stands for a document that is a list.
func Documents(file, text string, packed ...string) iter.Seq2[*yaml.Node, *Error] {
	return documents(file, text, packed, pieceBytes)
}

func documents(file, text string, packed []string, pieceSize int) iter.Seq2[*yaml.Node, *Error] {
	return func(yield func(*yaml.Node, *Error) bool) {
		entries := strings.Count(text, "\n") + strings.Count(text, ",")
		if err := limits.YAMLEntries.Check(int64(entries)); err != nil {
			yield(nil, Errorf(file, 0, 0, "", "the YAML has %v", err))
			return
		}

		rest, lists := cutLongLists(text, packed, pieceSize)
		yielded, restored := 0, true
		for doc, err := range parseWhole(file, rest) {
			for err == nil && restored && len(lists) > 0 && lists[0].firstLine <= doc.Line {
				restored = lists[0].restore(doc)
				lists = lists[1:]
			}
			if !restored {
				break
			}
			if !yield(doc, err) || err != nil {
				return
			}
			yielded++
		}
		if restored {
			return
		}
		for doc, err := range parseWhole(file, text) { // what was cut out was no list
			yielded--
			if (yielded < 0 || err != nil) && !yield(doc, err) {
				return
			}
		}
	}
}

// bytesPerNode is a lower bound: a node, and the pointer to it.
var bytesPerNode = int64(reflect.TypeFor[yaml.Node]().Size() + reflect.TypeFor[*yaml.Node]().Size())

// parseWhole yields the documents of a text as the library parses them.
func parseWhole(file, text string) iter.Seq2[*yaml.Node, *Error] {
	return func(yield func(*yaml.Node, *Error) bool) {
		if err := checkMemory(text); err != nil {
			yield(nil, &Error{File: file, Msg: err.Error()})
			return
		}
		for d := yaml.NewDecoder(strings.NewReader(text)); ; {
			doc := &yaml.Node{}
			err := d.Decode(doc)
			if err != nil && err != io.EOF {
				yield(nil, syntaxError(file, text, err))
			}
			if err != nil || len(doc.Content) > 0 && !yield(doc, nil) {
				return
			}
		}
	}
}

// checkMemory refuses a text whose nodes cannot fit. The library cannot be stopped once it has begun.
func checkMemory(text string) error {
	if len(text) < pieceBytes {
		return nil
	}
	// Decoding the nodes, and the library's own state, take up to as much again.
	least := leastNodes(text) * bytesPerNode
	return memory.CheckInput("parsing it", least, 2*least)
}

// syntaxError extracts the line from an error of yaml.v3, which omits it for the first line and
// for unknown anchors. It also names the usual causes, which the library does not.
func syntaxError(file, text string, err error) *Error {
	if invalid := CheckText(file, text); invalid != nil {
		return invalid
	}
	msg, line := strings.TrimPrefix(err.Error(), "yaml: "), 1
	if n, _ := fmt.Sscanf(msg, "line %d:", &line); n == 1 {
		_, msg, _ = strings.Cut(msg, ": ")
	} else if strings.HasPrefix(msg, "unknown anchor") {
		line = 0
	}
	// The library reports either the faulty line or the one before it.
	lines := strings.SplitN(text, "\n", line+2)
	for i := max(0, line-2); i < min(len(lines), line+1); i++ {
		for _, slip := range slips {
			if at := slip.pattern.FindStringSubmatchIndex(lines[i]); at != nil {
				return Errorf(file, i+1, at[2]+1, "", "not valid YAML: %s", slip.cause)
			}
		}
	}
	return Errorf(file, line, 0, "", "not valid YAML: %s", msg)
}

// slips are what editors and web pages put into YAML. The group of a pattern is the faulty part of a line.
var slips = []struct {
	pattern *regexp.Regexp
	cause   string
}{
	{regexp.MustCompile(`^ *(\t)`), "a tab in the indentation: expected spaces"},
	{regexp.MustCompile(`^(?:[ -]*|[^#"']*:)(\x{a0})`), "a no-break space, as copied from a web page: expected a plain space"},
	{regexp.MustCompile("^(```)"), "a Markdown code fence: remove the lines of ```"},
}
