package tableprint

import "github.com/gangplan/gangplan/internal/base/notice"

// Notices prints the notices among lists of assumptions and warnings, to stand above a table.
func (p *Printer) Notices(lists ...[]string) { p.NoticeTexts(notice.Texts(notice.Of(lists...))) }

// NoticeTexts is Notices for texts that are ready to be shown.
func (p *Printer) NoticeTexts(texts []string) {
	if len(texts) > 0 {
		p.List("notices", texts)
		p.Printf("\n")
	}
}

// MarkdownNotices is Notices for Markdown.
func (p *Printer) MarkdownNotices(lists ...[]string) {
	texts := notice.Texts(notice.Of(lists...))
	if len(texts) > 0 {
		p.MarkdownList("Notices", texts)
		p.Printf("\n")
	}
}
