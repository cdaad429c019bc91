package tableprint

import "github.com/gangplan/gangplan/internal/base/notice"

// Notices prints the notices among the lists, to stand above a table.
func (p *Printer) Notices(lists ...[]string) {
	if notices := notice.In(lists...); len(notices) > 0 {
		p.List("notices", notices)
		p.Printf("\n")
	}
}

// MarkdownNotices is Notices for Markdown.
func (p *Printer) MarkdownNotices(lists ...[]string) {
	if notices := notice.In(lists...); len(notices) > 0 {
		p.MarkdownList("Notices", notices)
		p.Printf("\n")
	}
}
