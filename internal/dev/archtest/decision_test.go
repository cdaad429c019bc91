package archtest

import (
	"go/ast"
	"go/token"
	"slices"
	"strings"
	"testing"
)

// The notes, the screen and the page of a sweep only tell its decision. If one of them changed it, the formats could disagree.
const (
	decidingPackage  = "internal/study/sweep"
	decidingReceiver = "judging"
	decisionComment  = "The decision."
)

// decisionFields returns the fields of Review from the comment that opens the decision to the next empty line.
func decisionFields(fset *token.FileSet, p *pkg) (names []string) {
	for _, source := range p.files {
		for node := range ast.Preorder(source.tree) {
			spec, isType := node.(*ast.TypeSpec)
			if !isType || spec.Name.Name != "Review" {
				continue
			}
			nextLine := 0
			for _, field := range spec.Type.(*ast.StructType).Fields.List {
				line := fset.Position(field.Pos()).Line
				if line != nextLine && !strings.HasPrefix(field.Doc.Text(), decisionComment) {
					continue
				}
				for _, name := range field.Names {
					names = append(names, name.Name)
				}
				nextLine = line + 1
			}
		}
	}
	return names
}

// typeNameOf returns the name of a type without its star, or "".
func typeNameOf(e ast.Expr) string {
	if star, isPointer := e.(*ast.StarExpr); isPointer {
		e = star.X
	}
	if name, isName := e.(*ast.Ident); isName {
		return name.Name
	}
	return ""
}

// reviewsIn returns the names of a function's receiver and parameters that are a Review or one of the types around it.
func reviewsIn(function *ast.FuncDecl) (names []string) {
	given := function.Type.Params.List
	if function.Recv != nil {
		given = slices.Concat(function.Recv.List, given)
	}
	for _, field := range given {
		if slices.Contains([]string{"Review", decidingReceiver, "caveats", "briefing", "paging"}, typeNameOf(field.Type)) {
			for _, name := range field.Names {
				names = append(names, name.Name)
			}
		}
	}
	return names
}

// checkDecision finds the assignments to the decision of a given Review, or to a part of it, outside the methods of judging.
func checkDecision(fset *token.FileSet, p *pkg) (found []finding) {
	fields := decisionFields(fset, p)
	for _, source := range p.files {
		for _, declaration := range source.tree.Decls {
			function, isFunction := declaration.(*ast.FuncDecl)
			if !isFunction || function.Recv != nil && typeNameOf(function.Recv.List[0].Type) == decidingReceiver {
				continue
			}
			reviews := reviewsIn(function)
			for node := range ast.Preorder(function) {
				assignment, isAssignment := node.(*ast.AssignStmt)
				if !isAssignment {
					continue
				}
				for _, target := range assignment.Lhs {
					if owner, field := rootOf(target); slices.Contains(reviews, owner) && slices.Contains(fields, field) {
						found = append(found, finding{fset.Position(target.Pos()), "decision", function.Name.Name + " writes " + field + ": only the methods of judging may"})
					}
				}
			}
		}
	}
	return found
}

// rootOf returns r and verdicts for an expression such as r.verdicts[0].Chosen.
func rootOf(e ast.Expr) (owner, field string) {
	for {
		switch part := e.(type) {
		case *ast.Ident:
			return part.Name, field
		case *ast.SelectorExpr:
			e = part.X
			if part.Sel.Name != "Review" {
				field = part.Sel.Name
			}
		case *ast.IndexExpr:
			e = part.X
		case *ast.StarExpr:
			e = part.X
		default:
			return "", ""
		}
	}
}

func TestOnlyJudgingWritesTheDecisionOfASweep(t *testing.T) {
	h := load(t)
	at := slices.IndexFunc(h.pkgs, func(p *pkg) bool { return p.path == decidingPackage })
	if at < 0 || decisionFields(h.fset, h.pkgs[at]) == nil {
		t.Fatalf("%s has no type Review with the comment %q", decidingPackage, decisionComment)
	}
	report(t, checkDecision(h.fset, h.pkgs[at]))
}

func TestDecisionRule(t *testing.T) {
	const review = "package sweep\ntype Review struct {\n// The decision.\nChosen *Setup\nverdicts []Verdict\n\nhasGrid bool\n}\n"
	for function, want := range map[string]int{
		"func (r judging) f() { r.Chosen = nil }":                    0,
		"func (r briefing) f() { r.hasGrid = true }":                 0,
		"func (r briefing) f(v *Verdict) { v.Chosen = r.Chosen }":    0,
		"func (r briefing) f() { r.Review.Chosen = nil }":            1,
		"func (r *Review) f() { _, r.verdicts[0].Chosen = 1, true }": 1,
		"func f(r *Review) { r.verdicts = nil }":                     1,
	} {
		fset, p := token.NewFileSet(), &pkg{path: decidingPackage}
		p.addFile(fset, "sweep/review.go", []byte(review+function), true)
		if got := checkDecision(fset, p); len(got) != want {
			t.Errorf("%s: findings = %v, want %d", function, got, want)
		}
	}
}
