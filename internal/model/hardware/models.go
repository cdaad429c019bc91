package hardware

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/gangplan/gangplan/internal/base/lists"
)

var (
	// wordPattern also splits a series from its number, because RTX4090 and RTX-4090 are both common.
	wordPattern = regexp.MustCompile(`[rg]tx|[\pL\pN]+`)
	// memoryPattern matches a size, which is written as 80, 80g or 80gb.
	memoryPattern = regexp.MustCompile(`^(\d+)gi?b?$`)
	// sxmPattern matches the names of the SXM board. NVIDIA calls that of the H100 by its memory.
	sxmPattern = regexp.MustCompile(`^(sxm\d|hbm3)$`)
	// detailPattern has the words that describe the memory or the board, which many models share.
	detailPattern = regexp.MustCompile(`^(\d{1,3}|sxm|pcie?|nvl|hbm\de?|[rg]tx|mig|shared)$`)
)

// brands are the words that tell no model from another.
var brands = []string{"nvidia", "tesla", "geforce", "quadro", "amd", "instinct", "intel", "gpu"}

// SameModels returns those of the models that a name stands for, in their order, or nil. Logs, nodes and the labels of
// flavors spell one model in several ways, such as h100 and NVIDIA-H100-80GB-HBM3. Only whole words count, so an A10 is
// no A100. Only the closest models count, so the caller must pass all that it knows: beside a100, the name a100 does not
// stand for a100-80gb.
func SameModels(name string, models []string) []string {
	// 1. The same name wins. A Slurm node with GPUs of several types joins them, as in a100+t4.
	isName := func(part string) bool { return strings.EqualFold(part, name) }
	exact := lists.Filter(models, func(model string) bool {
		return isName(model) || slices.ContainsFunc(strings.Split(model, "+"), isName)
	})
	if len(exact) > 0 {
		return exact
	}

	// 2. The same words come next, whatever the brand and the punctuation.
	wanted := wordsOf(name)
	longer := lists.Filter(models, func(model string) bool { return abbreviates(wanted, wordsOf(model)) })
	equal := lists.Filter(longer, func(model string) bool { return abbreviates(wordsOf(model), wanted) })
	if len(equal) > 0 {
		return equal
	}

	// 3. A short name stands for every model that it abbreviates, as a100 does for those of 40 and 80 GB.
	if len(longer) > 0 {
		return longer
	}

	// 4. A long name stands for the abbreviations that say most of it.
	shorter := lists.Filter(models, func(model string) bool { return abbreviates(wordsOf(model), wanted) })
	return lists.Filter(shorter, func(model string) bool {
		own := wordsOf(model)
		saysMore := func(other string) bool { return abbreviates(own, wordsOf(other)) && !abbreviates(wordsOf(other), own) }
		return !slices.ContainsFunc(shorter, saysMore)
	})
}

// SameModelsAmong is SameModels for one of several names from one source, which tells those names apart. It leaves out each
// model to which another of them is closer: beside a100-80gb, the name a100 does not stand for NVIDIA-A100-SXM4-80GB.
func SameModelsAmong(name string, names, models []string) []string {
	return lists.Filter(SameModels(name, models), func(model string) bool {
		return slices.Contains(SameModels(model, names), name)
	})
}

// Abbreviates reports whether a name says nothing about a GPU that the name of a model does not say.
func Abbreviates(name, model string) bool { return abbreviates(wordsOf(name), wordsOf(model)) }

// NamesModel reports whether the value of a label is the name of a GPU model, as h100 is, unlike nvidia, true or 80gb.
func NamesModel(value string) bool {
	return slices.ContainsFunc(wordsOf(value), func(word string) bool {
		return strings.ContainsAny(word, "0123456789") && !detailPattern.MatchString(word)
	})
}

// ShortModel returns the word that tells a GPU model from others, as H100 is of NVIDIA-H100-80GB-HBM3. It returns the whole name if
// that has no such word, several, or only a number, and for a MIG slice.
func ShortModel(model string) string {
	words := lists.Filter(strings.FieldsFunc(model, func(r rune) bool { return r == '-' || r == '_' || r == ' ' }), NamesModel)
	if len(words) != 1 || slices.Contains(wordsOf(model), "mig") || unicode.IsDigit(rune(words[0][0])) { // "2 3090 nodes" would be hard to read
		return model
	}
	return words[0]
}

// wordsOf returns the words of a name that can tell one model from another, each in one spelling.
func wordsOf(name string) (words []string) {
	for _, word := range wordPattern.FindAllString(strings.ToLower(name), -1) {
		word = memoryPattern.ReplaceAllString(word, "$1")
		word = sxmPattern.ReplaceAllString(word, "sxm")
		if !slices.Contains(brands, word) {
			words = append(words, word)
		}
	}
	return words
}

// abbreviates reports whether the long name has all words of the short one. Details alone name no model, and a MIG slice is
// not the GPU of which it is a part.
func abbreviates(short, long []string) bool {
	namesModel := slices.ContainsFunc(short, func(word string) bool { return !detailPattern.MatchString(word) })
	hasOtherWord := slices.ContainsFunc(short, func(word string) bool { return !slices.Contains(long, word) })
	onlyOneIsSlice := slices.Contains(short, "mig") != slices.Contains(long, "mig")
	return namesModel && !hasOtherWord && !onlyOneIsSlice
}
