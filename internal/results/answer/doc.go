// Package answer is what a planning command has to say, apart from how a format shows it.
//
// run, size, advise, backtest, sweep, compare and cluster import each build an [Answer] from their own
// result, which stays their JSON type. terminal.go writes an answer on one screen, long.go in full with the
// markup of text.go or markdown.go, and package htmlreport as a page. A writer arranges what it is
// given and chooses among the notes by their weights. It never decides whether a note applies.
//
// A command words only its own decision, and hands it over in a Brief with the results of the other stages.
// Each sentence of a headline has a role (sentence.go), by which pages and slides select. size.go words what a size gives.
// result.go has the key answer of every JSON.
// lead.go decides what the reader sees first, and Answer.Screen arranges the parts for a terminal and a page
// alike. The long formats add any note that no sentence quotes. A new format is one more writer.
package answer
