package notice

import "regexp"

// ForPage returns the shortest form of a note for a reader who has no command line.
//
// A note of today's code keeps its flags in its Remedy. But scenarios, runs and fetched logs store what an importer has guessed
// as one text, flags and all, so those are cut off here.
func (n Note) ForPage() string {
	if n.Remedy != "" {
		return n.Fact()
	}
	return flagClause.ReplaceAllString(flagHint.ReplaceAllString(n.Brief(), ""), ".")
}

// Clause returns the text of a note for a labelled line, and apart from it any parenthesis that names a flag.
func (n Note) Clause() (clause, hint string) {
	whole := n.String()
	return flagHint.ReplaceAllString(whole, ""), flagHint.FindString(whole)
}

var (
	flagHint   = regexp.MustCompile(` \(([^()]* )?--[a-z][^()]*\)`)
	flagClause = regexp.MustCompile(`[;:.] [^;:.]* --[a-z].*`) // from the clause on that names a flag
)
