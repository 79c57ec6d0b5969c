package internal_test

import (
	"errors"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testfiles"
)

// maxPublicPackages is the limit for pkg.
const maxPublicPackages = 24

// sources reads the declarations of Kelvin's packages without compiling them. The types of other modules stay unknown.
type sources struct {
	t        *testing.T
	fset     *token.FileSet
	packages map[string]*types.Package
	files    map[string][]*ast.File
}

// Import implements [types.Importer].
func (s *sources) Import(path string) (*types.Package, error) {
	folder, own := strings.CutPrefix(path+"/", module)
	if !own {
		return nil, errors.ErrUnsupported
	}
	if s.packages[path] != nil {
		return s.packages[path], nil
	}
	found, err := build.ImportDir(filepath.Join(testfiles.Root(), folder), 0)
	if err != nil {
		s.t.Fatal(err)
	}
	for _, name := range found.GoFiles {
		file, err := parser.ParseFile(s.fset, filepath.Join(found.Dir, name), nil, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			s.t.Fatal(err)
		}
		s.files[path] = append(s.files[path], file)
	}
	config := types.Config{Importer: s, IgnoreFuncBodies: true, Error: func(error) {}}
	s.packages[path], _ = config.Check(path, s.fset, s.files[path], nil) // The errors are about the unknown types.
	return s.packages[path], nil
}

// load returns a package by its name in this folder's tests.
func (s *sources) load(name string) *types.Package {
	path := module + name
	if name == root {
		path = strings.TrimSuffix(module, "/")
	}
	p, _ := s.Import(path) // It fails only for other modules.
	return p
}

// resolves reports whether a name of a package exists, and then each further name as a member of the one before it, or of its elements.
func resolves(p *types.Package, names []string) bool {
	found := p.Scope().Lookup(names[0])
	for _, name := range names[1:] {
		if found == nil {
			break
		}
		owner := found.Type()
		for {
			container, is := owner.(interface{ Elem() types.Type })
			if !is {
				break
			}
			owner = container.Elem()
		}
		found, _, _ = types.LookupFieldOrMethod(owner, true, nil, name)
	}
	return found != nil
}

// What is public is what the manual shows: all of that, and nothing of an internal type by way of an alias.
func TestPublicNames(t *testing.T) {
	s := &sources{t, token.NewFileSet(), map[string]*types.Package{}, map[string][]*ast.File{}}
	public := 0
	for name := range listImports(t) {
		p := s.load(name)
		for _, file := range s.files[p.Path()] {
			for _, comment := range file.Comments {
				if strings.Contains("\n"+comment.Text(), "\nDeprecated:") {
					t.Errorf("%s: a deprecated name, want it deleted", s.fset.Position(comment.Pos()))
				}
			}
		}
		if within(name, "pkg") {
			public++
		} else if name != root {
			continue
		}
		for _, declared := range p.Scope().Names() {
			if alias, is := p.Scope().Lookup(declared).(*types.TypeName); is && alias.IsAlias() {
				if target := types.Unalias(alias.Type()).String(); strings.Contains(target, module+"internal/") {
					t.Errorf("%s.%s is an alias of %s, want a type of its own", name, declared, target)
				}
			}
		}
	}
	if public > maxPublicPackages {
		t.Errorf("%d packages in pkg, want at most %d", public, maxPublicPackages)
	}

	list, err := os.ReadFile(filepath.Join("testdata", "documented.txt"))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(list)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		owner, members, _ := strings.Cut(line, ":")
		for member := range strings.FieldsSeq(members) {
			if path := strings.Split(owner+"."+member, "."); !resolves(s.load(path[0]), path[1:]) {
				t.Errorf("%s.%s is documented, and does not exist", owner, member)
			}
		}
	}
}
