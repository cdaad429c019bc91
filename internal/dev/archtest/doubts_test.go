package archtest

import (
	"go/ast"
	"go/constant"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

// A stored result keeps only the sentence of a doubt, and a new wording would drop it from the headline.
func TestEveryDoubtIsReadBackWithItsCodeAndWeight(t *testing.T) {
	doubts := 0
	for _, p := range load(t).pkgs {
		for _, f := range p.files {
			for n := range ast.Preorder(f.tree) {
				call, isCall := n.(*ast.CallExpr)
				if !isCall {
					continue
				}
				method, isMethod := call.Fun.(*ast.SelectorExpr)
				if !isMethod || method.Sel.Name != "Doubt" {
					continue
				}
				doubts++
				argument := func(i int) string { return constant.StringVal(p.info.Types[call.Args[i]].Value) }
				stored := notice.Parse(argument(1))[0]
				if stored.Code != notice.Code(argument(0)) || stored.Weight != notice.MayReverse {
					t.Errorf("%s: heavy in notice/stored.go has no phrase of %s", f.name, argument(0))
				}
			}
		}
	}
	if doubts == 0 {
		t.Error("no doubt was found")
	}
}
