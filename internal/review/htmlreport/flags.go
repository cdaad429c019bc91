package htmlreport

import (
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/results/answer"
)

// The reader of a page has no command line. A stored answer keeps only the sentences that were written for
// a terminal, so a page has to cut their remedies off. A whole command in backticks stays.
var (
	sentenceEnd  = regexp.MustCompile(`[.?] `)
	quoted       = regexp.MustCompile("`[^`]*`")
	flag         = regexp.MustCompile(`(^| )--[a-z]`)
	flagInParens = regexp.MustCompile(` \(([^()]* )?--[a-z][^()]*\)`)
	clauseStart  = regexp.MustCompile(`[;:] |, so `)
)

// withoutFlags returns a part whose sentences propose no flags.
func withoutFlags(part answer.Part) answer.Part {
	each := func(paragraphs []string) (kept []string) {
		for _, paragraph := range paragraphs {
			if rest := cutRemedies(paragraph); rest != "" {
				kept = append(kept, rest)
			}
		}
		return kept
	}
	if headline := each(part.Headline); headline != nil {
		part.Headline = headline
	}
	part.Details, part.Remarks = each(part.Details), each(part.Remarks)
	return part
}

// cutRemedies ends each sentence of a paragraph before the clause with its first flag.
func cutRemedies(paragraph string) string {
	var kept []string
	rest := flagInParens.ReplaceAllString(paragraph, "")
	for rest != "" {
		end := len(rest)
		if at := sentenceEnd.FindStringIndex(rest); at != nil {
			end = at[1]
		}
		kept, rest = append(kept, beforeFlag(strings.TrimSpace(rest[:end]))), rest[end:]
	}
	return strings.Join(slices.DeleteFunc(kept, func(s string) bool { return s == "" }), " ")
}

func beforeFlag(sentence string) string {
	unquoted := quoted.ReplaceAllStringFunc(sentence, func(command string) string { return strings.Repeat("x", len(command)) })
	at := flag.FindStringIndex(unquoted)
	if at == nil {
		return sentence
	}
	clauses := clauseStart.FindAllStringIndex(sentence[:at[1]], -1)
	if clauses == nil {
		return ""
	}
	return sentence[:clauses[len(clauses)-1][0]] + "."
}
