package matrix

import (
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// This file reads and writes what a study asks beyond its axes.

// TodayFile is the name by which a saved study refers to its scenario without the what-ifs.
const TodayFile = "today.yaml"

// readToday parses the scenario without the what-ifs, if the study has any.
func (r *studyReader) readToday(studyDir string) {
	hasToday := r.Today.Node != nil
	hasWhatIfs := len(r.WhatIfs) > 0
	switch {
	case hasWhatIfs && !hasToday:
		r.failAtPath(decode.At("whatIfs"), "expected today beside it, with the scenario that lacks these changes")
	case hasToday && !hasWhatIfs:
		r.failAtPath(decode.At("today"), "expected whatIfs beside it, with the names of the changes")
	case hasToday:
		var dir string
		r.Step("today", func() { r.TodayBase, dir = r.readScenario(r.Today, studyDir) })
		if r.Errs.Len() == 0 && filepath.Clean(dir) != filepath.Clean(r.Dir) {
			r.failAtPath(decode.At("today"), "expected a file in the folder of the scenario, since both name the same inputs")
		}
	}
}

// SourceWithQuestion returns Source with the targets and what-ifs that the caller has given to a study of StudyOf.
func (s *Study) SourceWithQuestion() []byte {
	source := slices.Clone(s.Source)
	add := func(isSet bool, field, value string) {
		if isSet {
			source = fmt.Appendf(source, "%s: %s\n", field, value)
		}
	}

	add(len(s.Targets) > 0, "targets", quotedList(s.Targets))
	add(s.AcceptLoad, "acceptLoad", "true")
	add(s.LeadWithSteps, "leadWithSteps", "true")
	add(s.KeepSettings, "keepSettings", "true")
	add(s.TodayBase != nil, "whatIfs", quotedList(s.WhatIfs))
	add(s.TodayBase != nil, "today", TodayFile)
	return source
}

func quotedList(items []string) string {
	return "[" + strings.Join(lists.Map(items, strconv.Quote), ", ") + "]"
}
