package runlog_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testfiles"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// TestEveryColumnHasARow looks in the source for keys that are written to records: rec.Set("key", …) and the parts of losses.
func TestEveryColumnHasARow(t *testing.T) {
	written := map[string]bool{}
	add := func(key ast.Expr) {
		if text, ok := key.(*ast.BasicLit); ok {
			name, _ := strconv.Unquote(text.Value)
			written[name] = true
		}
	}
	isPart := func(of ast.Expr) bool {
		name, ok := of.(*ast.Ident)
		return ok && name.Name == "Part"
	}
	for _, dir := range []string{"internal/training", "pkg/losses"} {
		root := filepath.Join(testfiles.Root(), dir)
		if err := filepath.WalkDir(root, func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return err
			}
			file, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
			if err != nil {
				return err
			}
			ast.Inspect(file, func(n ast.Node) bool {
				switch n := n.(type) {
				case *ast.CallExpr:
					if f, ok := n.Fun.(*ast.SelectorExpr); ok && (f.Sel.Name == "Set" || f.Sel.Name == "SetList") && len(n.Args) == 2 {
						add(n.Args[0])
					}
				case *ast.CompositeLit:
					if list, ok := n.Type.(*ast.ArrayType); ok && isPart(list.Elt) {
						for _, part := range n.Elts {
							add(part.(*ast.CompositeLit).Elts[0])
						}
					} else if isPart(n.Type) {
						add(n.Elts[0])
					}
				}
				return true
			})
			return nil
		}); err != nil {
			t.Fatal(err)
		}
	}
	if len(written) < 15 || !written["loss"] || !written["cd_loss"] || !written["energy_data"] {
		t.Fatalf("found %d keys, want those of a record and of the losses", len(written))
	}
	for key := range written {
		if !slices.ContainsFunc(runlog.Columns(), func(c runlog.Column) bool { return c.Key == key }) {
			t.Errorf("%s is written into records, and has no row in columns.go", key)
		}
	}
}

func TestColumns(t *testing.T) {
	seen := map[string]bool{}
	for _, c := range runlog.Columns() {
		if seen[c.Key] || c.Title == "" || c.About == "" || !slices.Contains([]string{"", "rung", "pair", "batch"}, c.By) || !slices.Contains([]string{"", "run", "detail"}, c.Only) {
			t.Errorf("%+v: want one row a key, with a title and a description, and known values", c)
		}
		seen[c.Key] = true
	}
}
