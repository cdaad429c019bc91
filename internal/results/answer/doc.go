// Package answer is what a planning command has to say, apart from how a format shows it.
//
// A command builds one [Answer] from its own result, which stays its JSON type. It words only its own decision, and hands it
// over in a [Brief] with the results of the other stages. A writer selects from that value by typed fields: the Role and Code
// of a [Sentence], the Kind of a [Row], the ID of a [Column] and the Weight of a note. It never ranks, decides or edits words.
//
// # Files
//
//   - The value: answer.go, brief.go, sentence.go, statement.go, table.go, grid.go, teams.go and shortfall.go. stored.go has the part that a result stores.
//   - Arranging it: lead.go decides what the reader sees first, caveats.go which notes follow, and omission.go what a brief
//     leaves out. screen.go puts those in order for a terminal and a page alike, and slide.go for a slide. told.go keeps a
//     long format from repeating the screen.
//   - The tests of a decision: holds.go decides where each is reported, holdswords.go has their sentences, and holdstable.go their table.
//   - For a review: review.go has what a command adds for the slides. summary.go words the first slide from that, with
//     summarybars.go, summarypoints.go, summarysize.go and summarychoice.go. risks.go ranks the risks for all slides.
//     topology.go words at which uplinks topology pays. steps.go says what to do when, and grounds.go what the answer rests on.
//   - Writers: terminal.go has the brief, long.go the long formats with the markup of text.go or markdown.go, result.go the
//     key answer of every JSON, and rows.go its rows as CSV. Pages and slides are written in internal/review.
//   - Words that several commands share: purchase.go, chance.go, size.go, change.go, whatif.go, found.go, loglines.go, models.go and tiers.go.
//     period.go has those on a period and a rise of demand, and schedule.go with scheduletable.go the purchases by month.
package answer
