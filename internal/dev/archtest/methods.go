package archtest

import (
	"fmt"
	"go/ast"
	"go/token"
)

// checkMethods finds the types outside the engine that have more than mostMethods methods. The methods of an embedded
// type count for that type alone.
func checkMethods(fset *token.FileSet, p *pkg) (found []finding) {
	if p.path == enginePackage {
		return nil
	}
	methods := map[string]int{}
	for _, f := range p.files {
		for _, declaration := range f.tree.Decls {
			method, isFunction := declaration.(*ast.FuncDecl)
			if !isFunction || method.Recv == nil {
				continue
			}
			owner := receiverOf(method)
			methods[owner]++
			if methods[owner] == mostMethods+1 {
				text := fmt.Sprintf("%s has more than %d methods: give those of one job a type of their own, as sweep.Review does", owner, mostMethods)
				found = append(found, finding{fset.Position(method.Pos()), "methods", text})
			}
		}
	}
	return found
}

// receiverOf returns the name of the type that a method belongs to, without a star or type parameters.
func receiverOf(method *ast.FuncDecl) string {
	for node := range ast.Preorder(method.Recv.List[0].Type) {
		if name, isName := node.(*ast.Ident); isName {
			return name.Name
		}
	}
	return ""
}
