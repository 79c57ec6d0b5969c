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

// aliasedMembers returns the fields and methods of the types of internal/sampling that the package evaluation exports as aliases.
func aliasedMembers(t *testing.T, root string, exported []string) (members []string) {
	paths, _ := filepath.Glob(filepath.Join(root, "internal", "sampling", "*.go"))
	for _, path := range slices.DeleteFunc(paths, func(p string) bool { return strings.HasSuffix(p, "_test.go") }) {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range exportedBy(file) {
			if owner, _, is := strings.Cut(name, "."); is && slices.Contains(exported, "evaluation."+owner) {
				members = append(members, "evaluation."+name)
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
		for _, name := range exportedBy(file) {
			names = append(names, file.Name.Name+"."+name)
		}
	}
	names = append(names, aliasedMembers(t, root, names)...)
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
