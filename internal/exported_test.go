package internal_test

import (
	"flag"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testfiles"
)

var promise = flag.Bool("promise", false, "write the exported names to exported.txt")

// exportedBy returns the exported names of a file: constants, variables, functions, types, and their fields and methods as Type.Name.
func exportedBy(file *ast.File) (names []string) {
	add := func(owner string, ids ...*ast.Ident) {
		for _, id := range ids {
			if id.IsExported() && (owner == "" || ast.IsExported(owner)) {
				names = append(names, strings.TrimPrefix(owner+"."+id.Name, "."))
			}
		}
	}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			owner := ""
			if n.Recv != nil {
				for part := range ast.Preorder(n.Recv.List[0].Type) {
					if id, is := part.(*ast.Ident); is && owner == "" {
						owner = id.Name
					}
				}
			}
			add(owner, n.Name)
		case *ast.ValueSpec:
			add("", n.Names...)
		case *ast.TypeSpec:
			add("", n.Name)
			members := &ast.FieldList{}
			switch t := n.Type.(type) {
			case *ast.StructType:
				members = t.Fields
			case *ast.InterfaceType:
				members = t.Methods
			}
			for _, member := range members.List {
				add(n.Name.Name, member.Names...)
			}
		default:
			return true
		}
		return false
	})
	return names
}

// borrowedMembers returns the names that a file exports through types of internal packages: the fields and methods of an alias
// (type T = impl.T), and the fields of a defined type (type T impl.T), which has methods of its own.
func borrowedMembers(t *testing.T, root string, file *ast.File) (names []string) {
	folders := map[string]string{} // of the internal packages, by their names in the file
	for _, spec := range file.Imports {
		if folder, is := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), module); is && strings.HasPrefix(folder, "internal/") {
			name := filepath.Base(folder)
			if spec.Name != nil {
				name = spec.Name.Name
			}
			folders[name] = filepath.Join(root, folder)
		}
	}
	for node := range ast.Preorder(file) {
		spec, is := node.(*ast.TypeSpec)
		if !is || !spec.Name.IsExported() {
			continue
		}
		if from, is := spec.Type.(*ast.SelectorExpr); is {
			if folder, is := folders[from.X.(*ast.Ident).Name]; is {
				for _, member := range membersOf(t, folder, from.Sel.Name, spec.Assign.IsValid()) {
					names = append(names, spec.Name.Name+"."+member)
				}
			}
		}
	}
	return names
}

// membersOf returns the exported fields of a type that is declared in a folder, and its methods if these are wanted.
func membersOf(t *testing.T, folder, typeName string, methods bool) (members []string) {
	paths, _ := filepath.Glob(filepath.Join(folder, "*.go"))
	for _, path := range slices.DeleteFunc(paths, func(p string) bool { return strings.HasSuffix(p, "_test.go") }) {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		if !methods {
			file.Decls = slices.DeleteFunc(file.Decls, func(d ast.Decl) bool { _, is := d.(*ast.FuncDecl); return is })
		}
		for _, name := range exportedBy(file) {
			if member, is := strings.CutPrefix(name, typeName+"."); is {
				members = append(members, member)
			}
		}
	}
	return members
}

// Every exported name outside of internal packages is a promise for ever, so a new one needs an edit of exported.txt that a review sees.
func TestExportedNamesAreListed(t *testing.T) {
	root := testfiles.Root()
	paths, err := filepath.Glob(filepath.Join(root, "*.go"))
	if err == nil {
		err = filepath.WalkDir(filepath.Join(root, "pkg"), func(path string, d fs.DirEntry, err error) error {
			if err == nil && (d.Name() == "internal" || d.Name() == "testdata") {
				return filepath.SkipDir
			}
			paths = append(paths, path)
			return err
		})
	}
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, path := range paths {
		if !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range append(exportedBy(file), borrowedMembers(t, root, file)...) {
			names = append(names, file.Name.Name+"."+name)
		}
	}
	slices.Sort(names)
	names = slices.Compact(names) // of files for several systems
	const list = "exported.txt"
	if *promise {
		if err := os.WriteFile(list, []byte(strings.Join(names, "\n")+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	text, err := os.ReadFile(list)
	if err != nil {
		t.Fatal(err)
	}
	listed := strings.Fields(string(text))
	for _, name := range names {
		if _, found := slices.BinarySearch(listed, name); !found {
			t.Errorf("%s is new: unexport it, move it to an internal package, or promise it with go test ./internal -promise", name)
		}
	}
	for _, name := range listed {
		if _, found := slices.BinarySearch(names, name); !found {
			t.Errorf("%s is no longer declared: keep it, or if an alias still provides it, run go test ./internal -promise", name)
		}
	}
}

// The map in pkg/README.md names every package that the layers of TestImportRules have.
func TestTheMapHasEveryPackage(t *testing.T) {
	text, err := os.ReadFile(filepath.Join(testfiles.Root(), "pkg", "README.md"))
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range slices.Concat(layers...) {
		if short, is := strings.CutPrefix(name, "pkg/"); is && !strings.Contains(string(text), "`"+short+"`") {
			t.Errorf("pkg/README.md lacks `%s`", short)
		}
	}
}
