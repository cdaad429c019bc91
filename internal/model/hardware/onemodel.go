package hardware

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// OneModel is SameModels for a figure or a change of a single model. It returns "" if the name stands for none, or for several.
func OneModel(name string, models []string) string {
	if slices.Contains(models, name) {
		return name
	}
	if same := lists.Distinct(SameModels(name, models)); len(same) == 1 {
		return same[0]
	}
	return ""
}

// SelectedModels is SameModels for a name by which a user selects jobs, nodes or a metric. Such a name may add the memory or
// the board to that of a model, but no other word: llm/h100 does not mean the H100s of every team.
func SelectedModels(name string, models []string) []string {
	return lists.Filter(SameModels(name, models), func(model string) bool {
		own := wordsOf(model)
		isForeign := func(word string) bool { return !slices.Contains(own, word) && !detailPattern.MatchString(word) }
		namesTeam := strings.Count(name, "/") > strings.Count(model, "/") // which may be called gpu, or shared
		return !namesTeam && !slices.ContainsFunc(wordsOf(name), isForeign)
	})
}

// SelectedModel is OneModel for such a name.
func SelectedModel(name string, models []string) string {
	return OneModel(name, SelectedModels(name, models))
}
