package hardware

import (
	"slices"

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
