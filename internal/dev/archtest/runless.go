package archtest

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
)

// checkRunless finds the ways in which one of runlessPackages could start a simulation. Every study that simulates takes
// a context, and the engine itself is made by sim.New.
func checkRunless(fset *token.FileSet, pkgs []*pkg) []finding {
	const remedy = "make the run in sweep/runner or in advise, and hand its result to this package"
	var out []finding
	for _, p := range pkgs {
		if !slices.Contains(runlessPackages, p.path) {
			continue
		}
		out = append(out, checkImports(fset, p, "runless", map[string]string{"context": remedy})...)
		for _, f := range p.files {
			for node := range ast.Preorder(f.tree) {
				if name, isName := node.(*ast.SelectorExpr); isName && types.ExprString(name) == "sim.New" {
					out = append(out, finding{fset.Position(name.Pos()), "runless", "use of sim.New: " + remedy})
				}
			}
		}
	}
	return out
}
