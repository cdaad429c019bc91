package upgrade

import (
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// This file takes the stored headlines apart, whose sentences had no roles, and whose remedies were not marked.

// fillRoles splits the headline of an opening into its sentences, and gives each the role that its place and its words show.
func fillRoles(opening *object) {
	if opening == nil || opening.has("roles") {
		return
	}
	var sentences, roles []string
	for _, entry := range opening.texts("headline") {
		for sentence := range strings.SplitAfterSeq(entry, ". ") {
			sentence = strings.TrimSpace(sentence)
			if sentence != "" {
				roles = append(roles, roleOf(sentence, len(sentences), opening.isTrue("refusal")))
				sentences = append(sentences, sentence)
			}
		}
	}
	opening.set("headline", listOf(sentences...))
	opening.set("roles", listOf(roles...))
}

func roleOf(sentence string, position int, isRefusal bool) string {
	isReason := isRefusal && position == 1
	switch {
	case position == 0:
		return "decision"
	case strings.HasPrefix(sentence, "This holds if "):
		return "premise"
	case isReason, strings.HasPrefix(sentence, "But "):
		return "reservation"
	}
	return "figures"
}

// withoutRemedies returns some paragraphs without the remedies of a result's findings.
func withoutRemedies(paragraphs []string, root *object) (kept []string) {
	for _, paragraph := range paragraphs {
		for _, finding := range root.children("findings") {
			remedy := finding.text("remedy")
			if remedy == "" {
				continue
			}
			for _, joint := range joints {
				paragraph = strings.ReplaceAll(paragraph, joint+remedy+".", ".")
			}
			paragraph = strings.TrimPrefix(paragraph, remedy+".")
		}
		if paragraph != "" {
			kept = append(kept, paragraph)
		}
	}
	return kept
}

var (
	sentenceEnd  = regexp.MustCompile(`[.?] `)
	quoted       = regexp.MustCompile("`[^`]*`")
	flag         = regexp.MustCompile(`(^| )--[a-z]`)
	flagInParens = regexp.MustCompile(` \(([^()]* )?--[a-z][^()]*\)`)
	clauseStart  = regexp.MustCompile(`[;:] |, so `)
)

// withoutFlags returns as many paragraphs. One that is only a remedy becomes empty, unless it is the first.
func withoutFlags(paragraphs []string) []string {
	cut := lists.Map(paragraphs, cutFlags)
	if len(cut) > 0 && cut[0] == "" {
		cut[0] = paragraphs[0]
	}
	return cut
}

// cutFlags ends each sentence before the clause with its first flag. A whole command in backticks stays.
func cutFlags(paragraph string) string {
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
