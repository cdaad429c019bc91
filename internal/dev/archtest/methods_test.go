package archtest

import (
	"fmt"
	"go/token"
	"testing"
)

func TestNoTypeAboveTheEngineHasTooManyMethods(t *testing.T) {
	h := load(t)
	for _, p := range h.pkgs {
		report(t, checkMethods(h.fset, p))
	}
}

func TestMethodRule(t *testing.T) {
	for _, c := range []struct {
		path      string
		receivers []string // they take turns
		methods   int
		want      int
	}{
		{"x", []string{"a"}, mostMethods, 0},
		{"x", []string{"a"}, mostMethods + 2, 1},
		{"x", []string{"r a[T]", "r *a[T]"}, mostMethods + 1, 1},
		{"x", []string{"a", "b"}, mostMethods + 1, 0},
		{enginePackage, []string{"a"}, mostMethods + 1, 0},
	} {
		fset, p := token.NewFileSet(), &pkg{path: c.path}
		for i := range c.methods {
			source := fmt.Appendf(nil, "package x\nfunc (%s) m%d() {}", c.receivers[i%len(c.receivers)], i)
			p.addFile(fset, fmt.Sprintf("x/m%d.go", i), source, true)
		}
		if got := checkMethods(fset, p); len(got) != c.want {
			t.Errorf("%+v: findings = %v, want %d", c, got, c.want)
		}
	}
}
