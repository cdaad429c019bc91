package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"slices"
	"strings"
)

// A declaration is a function, method, variable or constant at the top level of a file.
type declaration struct {
	name string

	// mentions has each identifier in its source. For testing.Short it also has "testing." and "testing.Short".
	mentions map[string]bool

	isInTestFile bool
	hasShortTag  bool // the build constraint of its file names the tag short
}

// parseFolders returns the declarations in each folder of a module.
func parseFolders(module fs.FS) (map[string][]declaration, error) {
	folders := map[string][]declaration{}
	err := fs.WalkDir(module, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}

		isIgnoredByGo := entry.Name() == "testdata" || strings.ContainsAny(entry.Name()[:1], "._")
		if entry.IsDir() && isIgnoredByGo && name != "." {
			return fs.SkipDir
		}
		if entry.IsDir() || path.Ext(name) != ".go" {
			return nil
		}

		declared, err := parseFile(module, name)
		folder := path.Dir(name)
		folders[folder] = append(folders[folder], declared...)
		return err
	})
	return folders, err
}

func parseFile(module fs.FS, name string) ([]declaration, error) {
	source, err := fs.ReadFile(module, name)
	if err != nil {
		return nil, err
	}
	file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}

	var declared []declaration
	next := declaration{
		isInTestFile: strings.HasSuffix(name, "_test.go"),
		hasShortTag:  slices.ContainsFunc(file.Comments, namesShortTag),
	}
	add := func(name *ast.Ident, source ast.Node) {
		next.name = name.Name
		next.mentions = mentionsIn(source)
		declared = append(declared, next)
	}

	ast.Inspect(file, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.FuncDecl:
			add(node.Name, node)
			return false
		case *ast.ValueSpec:
			for _, name := range node.Names {
				add(name, node)
			}
			return false
		}
		return true
	})
	return declared, nil
}

func namesShortTag(group *ast.CommentGroup) bool {
	return slices.ContainsFunc(group.List, func(line *ast.Comment) bool {
		return strings.HasPrefix(line.Text, "//go:build ") && strings.Contains(line.Text, "short")
	})
}

func mentionsIn(source ast.Node) map[string]bool {
	mentions := map[string]bool{}
	for node := range ast.Preorder(source) {
		switch node := node.(type) {
		case *ast.Ident:
			mentions[node.Name] = true
		case *ast.SelectorExpr:
			if qualifier, isName := node.X.(*ast.Ident); isName {
				mentions[qualifier.Name+"."] = true
				mentions[qualifier.Name+"."+node.Sel.Name] = true
			}
		}
	}
	return mentions
}
