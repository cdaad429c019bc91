package htmlreport

import (
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
)

// This file gives each note one place on a page: the opening, the top, the section Finding or the assumptions.

// assume adds assumptions and warnings. Write places them.
func (p *Page) assume(notes notice.List) {
	p.notes.Add(notes...)
	p.section(answer.Assumed) // it follows the sections so far
}

// placeNotes puts each note that the opening does not give in full into the first place that suits it.
func (p *Page) placeNotes() {
	told := new(answer.Told)
	var findings notice.List
	notices := p.notes.Where(func(n notice.Note) bool { return !n.InHeadline() })
	if o := p.Opening; o != nil {
		told = o.Told()
		findings = append(notice.List(o.answer.Findings).Where(notice.Note.InHeadline), o.answer.OwnFindings()...)
		if explains := o.answer.Brief.ExplainsIgnored; explains != nil {
			notices = notices.WithoutIgnored(explains)
		}
	}

	p.Notices = told.Notes(answer.WithRowNames(notices.Notices())).Strings()
	if untold := told.Notes(findings); untold != nil {
		p.section(answer.Finding).Items = lists.Map(untold, notice.Note.Fact)
	}

	assumed := p.section(answer.Assumed)
	assumed.Items = lists.Map(told.Notes(p.notes.Ordinary()), func(n notice.Note) string { return n.Text }) // a remedy has flags
	if assumed.Items == nil && assumed.Tables == nil {
		assumed.Sentences = []string{"The results record no further assumption or warning."}
	}
}
