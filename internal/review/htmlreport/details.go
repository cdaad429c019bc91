package htmlreport

import (
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
)

// This file folds away what the slides have no room for: every row of the answer's tables, and every note.

// A screen is what the command has printed, as the template takes it.
type screen struct {
	*answer.Screen
	Tables  []explainedTable
	Notices []string // on what the simulation lacks
}

type explainedTable struct {
	answer.Table
	Legend string
}

func screenOf(a *answer.Answer) *screen {
	s := &screen{Screen: a.Screen(answer.Page)}
	add := func(g tableprint.Grid, legend ...string) {
		if len(g.Rows) > 0 {
			s.Tables = append(s.Tables, explainedTable{answer.Table{Grid: g}, strings.Join(legend, " ")})
		}
	}

	if s.Schedule.IsShown() { // each of its sizes has a table, so that a narrow page has room for the costs
		for _, g := range s.Schedule.Grids() {
			add(g)
		}
		s.Tables[len(s.Tables)-1].Legend = strings.Join(s.Schedule.Legend, " ")
	}
	if s.Teams != nil {
		add(a.Brief.Teams.Grid(), a.Brief.Teams.Legend())
	}
	add(s.Table.Grid(), s.Legend...)
	return s
}

// assume adds assumptions and warnings. Write places them.
func (p *Page) assume(notes notice.List) {
	p.notes.Add(notes...)
	p.section(answer.Assumed) // it follows the sections so far
}

// placeNotes puts each note that a screen does not give in full into the first place that suits it: the notices under that screen,
// the list of findings, or the assumptions.
func (p *Page) placeNotes(s *screen) {
	a, told := p.result.Answer, s.Told()
	notices := p.notes.Where(func(n notice.Note) bool { return !n.InHeadline() })
	if explains := a.Brief.ExplainsIgnored; explains != nil {
		notices = notices.WithoutIgnored(explains)
	}
	s.Notices = told.Notes(answer.WithRowNames(notices.Notices())).Strings()

	finding := p.section(answer.Finding)
	findings := append(notice.List(a.Findings).Where(notice.Note.InHeadline), a.OwnFindings()...)
	finding.Items = told.Paragraphs(append(finding.Items, lists.Map(told.Notes(findings), notice.Note.Fact)...))

	assumed := p.section(answer.Assumed)
	assumed.Items = lists.Map(told.Notes(p.notes.Ordinary()), func(n notice.Note) string { return n.Text }) // a remedy has flags
	if assumed.Items == nil && assumed.Tables == nil {
		assumed.Sentences = []string{"The results record no further assumption or warning."}
	}
}
