package kubernetes

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/scenario"
)

// maxListed is how many names a note lists before it counts the rest.
const maxListed = 3

// note is a fixed sentence, or a summary of possibly thousands of objects.
type note struct {
	text      string
	one, many string // singular and plural templates, with %s for the names
	names     []string

	kind notice.Kind // if set, the scenario keeps the note as a notice
	code notice.Code // of that notice

	remedy string // of that notice, with any flags; may be ""

	ofReader notice.Kind // of a notice of the reader, whose text names that kind already
}

// note records a difference from the real cluster, once. Only the import prints it, so it suits
// what cannot change a result or what the scenario itself shows.
func (im *importer) note(format string, args ...any) { im.notice("", "", format, args...) }

// notice is note for input that is left out or guessed, which every result of the scenario shows.
func (im *importer) notice(kind notice.Kind, code notice.Code, format string, args ...any) {
	im.noticeWithRemedy(kind, code, fmt.Sprintf(format, args...), "")
}

// noticeWithRemedy is notice for input that a flag can supply.
func (im *importer) noticeWithRemedy(kind notice.Kind, code notice.Code, sentence, remedy string) {
	if !slices.ContainsFunc(im.notes, func(n *note) bool { return n.text == sentence }) {
		im.notes = append(im.notes, &note{text: sentence, kind: kind, code: code, remedy: remedy})
	}
}

// noteName adds a name to the summary with the given templates.
func (im *importer) noteName(one, many, name string) { im.noticeName("", "", one, many, name) }

// noticeName is noteName for a notice.
func (im *importer) noticeName(kind notice.Kind, code notice.Code, one, many, name string) {
	for _, n := range im.notes {
		if n.many == many {
			n.names = append(n.names, name)
			return
		}
	}
	im.notes = append(im.notes, &note{one: one, many: many, names: []string{name}, kind: kind, code: code})
}

func (n *note) sentence() string {
	if n.names == nil {
		return n.text
	}
	return strings.Replace(text.CountOf(len(n.names), n.one, n.many), "%s", text.Few(n.names, maxListed), 1)
}

// printedNotes formats the notes in order of creation.
func (im *importer) printedNotes() notice.List {
	return lists.Map(im.notes, func(n *note) notice.Note {
		return notice.Note{Kind: n.ofReader, Code: notice.Stated, Text: n.sentence()}.WithRemedy(": ", "%s", n.remedy)
	})
}

// keepNotices stores the notices in the file and in s, which was resolved from it.
func (im *importer) keepNotices(s *scenario.Scenario) {
	for _, n := range im.notes {
		if n.kind != "" {
			kept := n.kind.Note(n.code, "%s", text.OneLine(n.sentence())).WithRemedy(": ", "%s", n.remedy)
			if n.code == notice.JobsLeftOut || n.code == placeholderJob {
				im.noteOnJobs(kept)
			} else {
				im.file.Keep(kept)
			}
			s.Assumptions.Add(kept)
		}
	}
}

// noteOnJobs keeps a note with the jobs of the dump, so that it goes when a log replaces them.
func (im *importer) noteOnJobs(n notice.Note) {
	fact, isFact := n.AsFact()
	if !isFact {
		fact = notice.Fact{Code: notice.FactRemark, Value: text.OneLine(n.Text)}
	}
	im.file.Workload.Facts = im.file.Workload.Facts.With(fact)
}

// assume is note for what every run of the scenario should list among its assumptions.
func (im *importer) assume(format string, args ...any) {
	im.note(format, args...)
	im.file.Assumed = appendOnce(im.file.Assumed, fmt.Sprintf(format, args...))
}

// notModelled records what can change the result and is not simulated.
func (im *importer) notModelled(format string, args ...any) {
	im.file.NotModelled = appendOnce(im.file.NotModelled, fmt.Sprintf(format, args...))
}

func appendOnce(list []string, sentence string) []string {
	return lists.AppendNew(list, text.OneLine(sentence))
}
