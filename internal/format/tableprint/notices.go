package tableprint

// Notices prints the list that stands above a table.
func (p *Printer) Notices(sentences []string) {
	if len(sentences) > 0 {
		p.List("notices", sentences)
		p.Printf("\n")
	}
}

// MarkdownNotices is Notices for Markdown.
func (p *Printer) MarkdownNotices(sentences []string) {
	if len(sentences) > 0 {
		p.MarkdownList("Notices", sentences)
		p.Printf("\n")
	}
}
