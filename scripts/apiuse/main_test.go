package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"strings"
	"testing"
)

// only imports one package, whatever the path.
type only struct{ *types.Package }

func (o only) Import(string) (*types.Package, error) { return o.Package, nil }

func compile(path, source string, imported *types.Package) (*types.Package, error) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "", source, 0)
	if err != nil {
		return nil, err
	}
	return (&types.Config{Importer: only{imported}}).Check(path, files, []*ast.File{file}, nil)
}

func TestChangesThatBreakPrograms(t *testing.T) {
	for _, tc := range []struct{ name, before, after, want string }{
		{"a new field", "type T struct{}", "type T struct{ N int }", ""},
		{"a new slice", "type T struct{}", "type T struct{ S []int }", "cannot be compared"},
		{"a new unexported function", "type T struct{ N int }", "type T struct{ N int; f func() }", "cannot be compared"},
		{"a map in an element", "type T [2]u; type u struct{}", "type T [2]u; type u struct{ m map[int]int }", "cannot be compared"},
		{"it was never comparable", "type T struct{ S []int }", "type T struct{ S []int; f func() }", ""},
		{"a field of another type", "type T struct{ S []int }", "type T struct{ S any }", "cannot use"},
	} {
		before, err1 := compile("example.org/lib", "package lib; "+tc.before, nil)
		after, err2 := compile("example.org/lib", "package lib; "+tc.after, nil)
		if err1 != nil || err2 != nil {
			t.Fatal(err1, err2)
		}
		_, err := compile("uses", string(uses(before, nil)), after)
		if (err == nil) != (tc.want == "") || err != nil && !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: %v, want %q", tc.name, err, tc.want)
		}
	}
}

// The members of an internal type are promised through its alias, also those whose own types are internal.
func TestTypesBehindAliases(t *testing.T) {
	const (
		public = `package lib; import "example.org/internal/impl"; type (T = impl.T; U = impl.U); type D impl.T; func (D) Own() {}`
		before = "type U struct{}; type V struct{}; type T struct{ Next *U; Hidden V }; func (T) Get() U { return U{} }"
	)
	build := func(impl string) *types.Package {
		inner, err := compile("example.org/internal/impl", "package impl; "+impl, nil)
		if err != nil {
			t.Fatal(err)
		}
		lib, err := compile("example.org/lib", public, inner)
		if err != nil {
			t.Fatal(err)
		}
		return lib
	}
	old := build(before)
	program := string(uses(old, publicAliases(old)))
	for _, tc := range []struct{ name, from, to, want string }{
		{"nothing changes", "", "", ""},
		{"a field is renamed", "Next", "Following", "Next"},
		{"a field gets another type", "Next *U", "Next U", "cannot use"},
		{"a method is renamed", "Get", "Fetch", "Get"},
	} {
		_, err := compile("uses", program, build(strings.Replace(before, tc.from, tc.to, 1)))
		if (err == nil) != (tc.want == "") || err != nil && !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: %v, want %q", tc.name, err, tc.want)
		}
	}
}
