package traces

import (
	"bufio"
	"bytes"
	"io"
	"strings"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/internal/model/joblist"
)

// writeJSONL gives the first job the text covers, unless it is empty.
func writeJSONL(w io.Writer, jobs *joblist.List, covers string) error {
	for _, j := range jobs.All() {
		if err := checkReadBack(j, jsonTexts(j)...); err != nil {
			return err
		}
	}
	out := bufio.NewWriter(w)
	for i, j := range jobs.All() {
		line := appendJSON(nil, jsonTexts(j))
		if i == 0 && covers != "" {
			line = append(bytes.TrimSuffix(line, []byte("}\n")), `,"`+coverage.Column+`":`...)
			line = append(line, tableprint.MustMarshal(covers)+"}\n"...)
		}
		out.Write(line) // Flush reports write errors
	}
	return out.Flush()
}

// jsonTexts returns a job's field texts by slot. A single PodSet shares the job's slice; several
// get one slice each.
func jsonTexts(j *job) [][]string {
	all := [][]string{jobTexts(j)}
	if len(j.PodSets) == 1 {
		writePods(all[0], &j.PodSets[0])
		return all
	}
	for i := range j.PodSets {
		texts := make([]string, len(slotNames))
		writePods(texts, &j.PodSets[i])
		all = append(all, texts)
	}
	return all
}

// appendJSON appends the line of a job.
func appendJSON(b []byte, all [][]string) []byte {
	b = appendFields(append(b, '{'), all[0])
	if needsEmptyTenant(all[0]) {
		b = append(b, `,"tenant":""`...)
	}
	if len(all) > 1 {
		b = appendPodSets(append(b, `,"`+podSetsKey+`":`...), all[1:])
	}
	return append(b, "}\n"...)
}

// appendPodSets appends a list of PodSets, unless there are none.
func appendPodSets(b []byte, sets [][]string) []byte {
	if len(sets) == 0 {
		return b
	}
	before := byte('[')
	for _, texts := range sets {
		b, before = append(appendFields(append(b, before, '{'), texts), '}'), ','
	}
	return append(b, ']')
}

// appendFields appends the fields that have a text.
func appendFields(b []byte, texts []string) []byte {
	first := true
	for slot, s := range texts {
		if s == "" {
			continue
		}
		if !first {
			b = append(b, ',')
		}
		first = false
		b = append(b, '"')
		b = append(b, slotNames[slot]...)
		b = append(b, `":`...)
		b = appendValue(b, formAt(slot), s)
	}
	return b
}

// appendValue appends a field's text in its form.
func appendValue(b []byte, f form, s string) []byte {
	switch {
	case f == number || f == flag || f == memory && tableread.Digits(s):
		return append(b, s...)
	case f == list:
		return append(b, tableprint.MustMarshal(strings.Split(s, "|"))...)
	}
	return append(b, tableprint.MustMarshal(s)...)
}
