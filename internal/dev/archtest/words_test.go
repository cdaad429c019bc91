package archtest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// wordingFolders have the packages that word or show answers. The readers of users' files and the upgrade of stored ones must
// search text, and so are not among them.
var wordingFolders = []string{"cmd", "report", "internal/base/notice", "internal/results", "internal/study", "internal/review"}

var searchesOfText = []string{"Contains", "Cut", "CutPrefix", "CutSuffix", "HasPrefix", "HasSuffix", "Index", "LastIndex",
	"Replace", "ReplaceAll", "Split", "TrimPrefix", "TrimSuffix"}

// knownSearches are the phrases that some package may look for, each with the reason.
var knownSearches = map[string]string{
	`"queue preemption"`:               "it begins the stored names of some settings",
	`" and "`:                          "it parts the sources in the stored key source of a published speed",
	`", null"`:                         "it begins the clause on JSON in the description of a metric",
	`"{{if .HasAvailableLocalFlags}}"`: "it is a part of cobra's template",
	`"{{if .HasHelpSubCommands}}"`:     "likewise",
	`"font-family:Liberation Sans;font-variant:normal;"`: "it is a style in gonum's SVG",
}

// wordBesideBlank tells a phrase from a name, a path or punctuation.
var wordBesideBlank = regexp.MustCompile(`[A-Za-z]{2} | [A-Za-z]{2}`)

// searchedPhrases returns the literal phrases that a file looks for in some text.
func searchedPhrases(file *ast.File) (phrases []string) {
	for node := range ast.Preorder(file) {
		call, isCall := node.(*ast.CallExpr)
		if !isCall || len(call.Args) < 2 {
			continue
		}
		function, isOfStrings := strings.CutPrefix(types.ExprString(call.Fun), "strings.")
		if !isOfStrings || !slices.Contains(searchesOfText, function) {
			continue
		}
		for part := range ast.Preorder(call.Args[1]) {
			if literal, isLiteral := part.(*ast.BasicLit); isLiteral && wordBesideBlank.MatchString(literal.Value) {
				phrases = append(phrases, literal.Value)
			}
		}
	}
	return phrases
}

func TestNoCodeSearchesFinishedWords(t *testing.T) {
	for _, p := range load(t).pkgs {
		if !slices.ContainsFunc(wordingFolders, func(folder string) bool { return strings.HasPrefix(p.path+"/", folder+"/") }) {
			continue
		}
		for _, source := range p.files {
			for _, phrase := range searchedPhrases(source.tree) {
				if knownSearches[phrase] == "" {
					t.Errorf("%s looks for %s, and would break silently if that were reworded: give the fact a typed field", p.path, phrase)
				}
			}
		}
	}
}

func TestOnlyAPhraseCountsAsFinishedWords(t *testing.T) {
	const source = `package p; var a, b, c = strings.HasPrefix(s, "Use "+name), strings.HasPrefix(s, "wait."), strings.Split(s, ", ")`
	file, err := parser.ParseFile(token.NewFileSet(), "p.go", source, 0)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := searchedPhrases(file), []string{`"Use "`}; !slices.Equal(got, want) {
		t.Errorf("phrases = %q, want %q", got, want)
	}
}
