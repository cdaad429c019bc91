// Package answer is what a planning command has to say, apart from how a format shows it.
//
// run, size, advise, backtest, sweep and compare each build an [Answer] from their own result, which
// stays their JSON type. text.go writes an answer for a terminal, markdown.go as Markdown, and package
// htmlreport as a page. A writer arranges what it is given, and never reads or edits a sentence.
package answer
