package main

import (
	"fmt"
	"go/constant"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"log"
	"os"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
)

func main() {
	list, err := io.ReadAll(os.Stdin)
	if err != nil {
		log.Fatal(err)
	}
	exports := map[string]string{}
	for line := range strings.Lines(string(list)) {
		path, file, _ := strings.Cut(strings.TrimSpace(line), " ")
		exports[path] = file
	}
	open := func(path string) (io.ReadCloser, error) { return os.Open(exports[path]) }
	packages := importer.ForCompiler(token.NewFileSet(), "gc", open)
	var g generator
	for _, path := range os.Args[1:] {
		p, err := packages.Import(path)
		if err != nil {
			log.Fatal(err)
		}
		for _, name := range p.Scope().Names() {
			if token.IsExported(name) {
				g.object(p.Scope().Lookup(name))
			}
		}
	}
	fmt.Println("package uses")
	for _, p := range g.imports {
		fmt.Printf("import %s %q\n", g.qualifier(p), p.Path())
	}
	fmt.Print(g.body.String())
}

type generator struct {
	imports []*types.Package
	body    strings.Builder
}

func (g *generator) qualifier(p *types.Package) string {
	g.imports = lists.AppendNew(g.imports, p)
	return fmt.Sprint(p.Name(), slices.Index(g.imports, p))
}

// assign requires an expression to be assignable to a type.
func (g *generator) assign(t types.Type, expression string) {
	fmt.Fprintf(&g.body, "var _ %s = %s\n", types.TypeString(t, g.qualifier), expression)
}

func (g *generator) object(o types.Object) {
	name, t := g.qualifier(o.Pkg())+"."+o.Name(), o.Type()
	if generic, ok := t.(interface{ TypeParams() *types.TypeParamList }); ok && generic.TypeParams().Len() > 0 {
		var err error
		if t, err = types.Instantiate(nil, t, []types.Type{types.Typ[types.Int]}, true); err != nil {
			log.Fatalf("%s: only one type parameter that admits int is supported: %v", name, err)
		}
		name += "[int]"
	}
	switch o := o.(type) {
	case *types.Const:
		g.assign(types.Default(t), name)
		if o.Val().Kind() != constant.Float { // another value makes the key a duplicate
			fmt.Fprintf(&g.body, "var _ = map[bool]int{false: 0, %s == %s: 0}\n", name, o.Val().ExactString())
		}
	case *types.Var:
		g.variable(name, t)
	case *types.Func:
		g.assign(t, name)
	case *types.TypeName:
		g.members(name, t)
	}
}

func (g *generator) members(name string, t types.Type) {
	if types.Comparable(t) {
		fmt.Fprintf(&g.body, "var _ map[%s]bool\n", name)
	}
	if s, ok := t.Underlying().(*types.Struct); ok {
		g.variable("new("+name+")", s)
	} else { // the conversion needs identical underlying types
		fmt.Fprintf(&g.body, "var _ = (*%s)(new(%s))\n", types.TypeString(t.Underlying(), g.qualifier), name)
	}
	for _, receiver := range []types.Type{t, types.NewPointer(t)} {
		for m := range types.NewMethodSet(receiver).Methods() {
			if m.Obj().Exported() {
				g.assign(m.Type(), "any(nil).("+types.TypeString(receiver, g.qualifier)+")."+m.Obj().Name())
			}
		}
	}
}

// variable checks the type of an addressable expression. It checks an unnamed struct field by
// field, because another package cannot spell one that has unexported fields.
func (g *generator) variable(expression string, t types.Type) {
	switch t := t.(type) {
	case *types.Pointer:
		g.variable("(*"+expression+")", t.Elem())
	case *types.Slice:
		g.variable("append("+expression+")[0]", t.Elem())
	case *types.Struct:
		for f := range t.Fields() {
			if f.Exported() {
				g.variable(expression+"."+f.Name(), f.Type())
			}
		}
	case *types.Named:
		if !t.Obj().Exported() && t.Obj().Pkg() != nil { // another package cannot spell it either
			g.variable(expression, t.Underlying())
			return
		}
		g.assign(types.NewPointer(t), "&"+expression)
	default:
		g.assign(types.NewPointer(t), "&"+expression)
	}
}
