package archtest

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"testing"
)

// A command builds one answer, and a writer only shows it. A second ranking could name another winner than the headline.
var (
	decidingFunctions = []string{"ranking.Rank", "ranking.Brief", "ranking.Conclude"}
	knowPages         = []string{"internal/results/answer", "internal/review"}
)

// breachesOfWriters lists the places in a file of some package that decide where they should show, or the reverse.
func breachesOfWriters(path string, file *ast.File) (names []string) {
	isWriter := withinAny(path, []string{"internal/review"})
	for node := range ast.Preorder(file) {
		literal, isLiteral := node.(*ast.CompositeLit)
		switch name := qualifiedName(node); {
		case isWriter && slices.Contains(decidingFunctions, name):
			names = append(names, name)
		case isWriter && isLiteral && qualifiedName(literal.Type) == "answer.Answer":
			names = append(names, "answer.Answer")
		case name == "answer.Page" && !withinAny(path, knowPages):
			names = append(names, name)
		}
	}
	return names
}

// qualifiedName returns "" for a node that is no name such as ranking.Rank.
func qualifiedName(node ast.Node) string {
	selector, isSelector := node.(*ast.SelectorExpr)
	if !isSelector {
		return ""
	}
	return fmt.Sprint(selector.X, ".", selector.Sel)
}

func TestWritersDecideNothing(t *testing.T) {
	for _, p := range load(t).pkgs {
		for _, source := range p.files {
			for _, name := range breachesOfWriters(p.path, source.tree) {
				t.Errorf("%s uses %s: let the command build the answer, and the writer select from it", p.path, name)
			}
		}
	}
}

func TestTheRuleOnWritersFindsEachBreach(t *testing.T) {
	const source = "package p\nvar a, b, c = ranking.Rank(nil), answer.Answer{}, answer.Page"
	file, err := parser.ParseFile(token.NewFileSet(), "p.go", source, 0)
	if err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string][]string{
		"internal/review/plots": {"ranking.Rank", "answer.Answer"},
		"internal/study/plan":   {"answer.Page"},
	} {
		if got := breachesOfWriters(path, file); !slices.Equal(got, want) {
			t.Errorf("%s: breaches = %q, want %q", path, got, want)
		}
	}
}
