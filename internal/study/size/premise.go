package size

import (
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/record"
)

// plainOpening matches the words that have a capital letter only because they begin a sentence, unlike the name of a scheduler.
var plainOpening = regexp.MustCompile(`^(Add|All|At|Buy|Even|In|Keep|No|On|Own|Plan|Rent|The|This|Today's|Under|With|You)\b`)

// OnQuotasOf begins the sentences of a purchase with the premise that the site has the quotas which a scenario has inferred.
// Without such quotas it returns them as they are.
func OnQuotasOf(f *file.File, sentences []string) []string {
	premise := record.QuotaPremise(f)
	at := slices.IndexFunc(sentences, func(sentence string) bool { return sentence != NodesMayHelp })
	if premise == nil || at < 0 {
		return sentences
	}

	rest := ", " + plainOpening.ReplaceAllStringFunc(sentences[at], strings.ToLower)
	if other, isConditional := strings.CutPrefix(sentences[at], "If "); isConditional {
		rest = " and " + other
	}
	return slices.Replace(slices.Clone(sentences), at, at+1, "If "+premise[0]+rest)
}
