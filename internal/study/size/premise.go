package size

import (
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/record"
)

// plainOpening matches a first word whose capital letter only begins the sentence, if it is no nameOfScheduler.
var (
	plainOpening    = regexp.MustCompile(`^[A-Z][a-z]*\b`)
	nameOfScheduler = regexp.MustCompile(`^(Kueue|Slurm|Volcano)`)
)

// OnQuotasOf begins the sentences of a purchase with the premise that the site has the quotas which a scenario has inferred.
// Without such quotas it returns them as they are.
func OnQuotasOf(f *file.File, sentences []string) []string {
	premise := record.QuotaPremise(f)
	at := slices.IndexFunc(sentences, func(sentence string) bool { return sentence != NodesMayHelp })
	if premise == nil || at < 0 {
		return sentences
	}

	sentence := sentences[at]
	if !nameOfScheduler.MatchString(sentence) {
		sentence = plainOpening.ReplaceAllStringFunc(sentence, strings.ToLower)
	}
	rest := ", " + sentence
	if other, isConditional := strings.CutPrefix(sentence, "if "); isConditional {
		rest = " and " + other
	}
	return slices.Replace(slices.Clone(sentences), at, at+1, "If "+premise[0]+rest)
}
