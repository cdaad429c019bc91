package archtest

import (
	"go/ast"
	"go/token"
	"go/types"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// importers decode Kubernetes objects with the tags of internal/kube.
var importers = []string{"internal/kube", "internal/importer/kubernetes"}

// The decoder reports every field that has no place in a struct and is not listed as irrelevant.
// This closes the other way to drop one: a place that only validation reads, or nothing.
func TestEveryImportedFieldIsUsedOrReported(t *testing.T) {
	h := load(t)
	var declared []*ast.Ident
	used := map[token.Pos]bool{}
	for _, p := range h.pkgs {
		for _, f := range p.files {
			if !slices.Contains(importers, p.path) || strings.Contains(f.name, "/watch") {
				continue
			}
			ast.Inspect(f.tree, func(n ast.Node) bool {
				switch n := n.(type) {
				case *ast.FuncDecl:
					return !validates(n)
				case *ast.SelectorExpr:
					if o := p.info.Uses[n.Sel]; o != nil {
						used[o.Pos()] = true
					}
				case *ast.Field:
					tag := tagOf(n)
					if tag.Get("whole")+tag.Get("irrelevant") != "" {
						return false
					}
					if name := tag.Get("yaml"); name != "" && name != "metadata" { // Object has the name
						declared = append(declared, n.Names...)
					}
				}
				return true
			})
		}
	}
	if len(declared) < 200 {
		t.Fatalf("only %d fields were found", len(declared))
	}
	for _, name := range declared {
		if !used[name.Pos()] {
			t.Errorf(`%s: %s is decoded and never used: use it, or tag it whole:"yes" or irrelevant:"yes"`, h.fset.Position(name.Pos()), name)
		}
	}
}

func tagOf(f *ast.Field) reflect.StructTag {
	if f.Tag == nil {
		return ""
	}
	return reflect.StructTag(strings.Trim(f.Tag.Value, "`"))
}

func validates(f *ast.FuncDecl) bool {
	return f.Recv != nil && (f.Name.Name == "check" || types.ExprString(f.Recv.List[0].Type) == "*checker")
}
