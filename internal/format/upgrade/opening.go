package upgrade

import (
	"regexp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// typeOpening takes the target out of the legend of a plan, and the flags out of the words that a page shows. Until 0.16, each
// writer did that for itself.
func typeOpening(root *object) {
	withoutHints(root, "assumed")

	opening := root.child("opening")
	if opening == nil {
		return
	}
	withoutHints(opening, "assumed")

	// The labels of a plan's rows are worded as it is read, and none says "needed" any more.
	if legend := opening.texts("legend"); slices.Contains(legend, onNeededRows) {
		opening.set("legend", listOf(slices.DeleteFunc(legend, func(entry string) bool { return entry == onNeededRows })...))
	}

	legend := opening.texts("legend")
	for i, entry := range legend {
		if found := targetEntry.FindStringSubmatch(entry); found != nil {
			opening.fill("target", objectOf("label", found[1], "bounds", found[2]))
			opening.set("legend", listOf(slices.Delete(legend, i, i+1)...))
			return
		}
	}
}

const onNeededRows = `A row with "needed" has the fewest nodes that meet the target.`

var targetEntry = regexp.MustCompile(`^(Target|Default target): (.*)\.$`)

func withoutHints(o *object, key string) {
	if clauses := o.texts(key); clauses != nil {
		o.set(key, listOf(lists.Map(clauses, func(clause string) string { return flagInParens.ReplaceAllString(clause, "") })...))
	}
}
