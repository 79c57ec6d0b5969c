// Apiuse finds where programs that were written for an earlier tree of this module would not compile with the current tree. It uses every
// exported name as a program could, functions and methods by their signatures, fields by their types, comparable types with ==, and lets
// the compiler judge: a type that has moved and left an alias is still the same type.
//
//	go run ./scripts/apiuse OLD_TREE
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"go/types"
	"log"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 2 {
		log.Fatal("usage: apiuse OLD_TREE")
	}
	if err := check(os.Args[1]); err != nil {
		log.Fatal("apiuse: ", err)
	}
}

// check compiles files that use the old tree's names as a package of this tree, without writing them into it.
func check(old string) error {
	public, err := publicPackages(old)
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "apiuse")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	here, err := os.Getwd()
	if err != nil {
		return err
	}
	var overlay struct{ Replace map[string]string }
	overlay.Replace = map[string]string{}
	aliases := publicAliases(public...)
	for _, pkg := range public {
		name := strings.ReplaceAll(pkg.Path(), "/", "_") + "_.go"
		overlay.Replace[filepath.Join(here, "apiuses", name)] = filepath.Join(dir, name)
		if err := os.WriteFile(filepath.Join(dir, name), uses(pkg, aliases), 0o644); err != nil {
			return err
		}
	}
	text, err := json.Marshal(overlay)
	if err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(dir, "overlay.json"), text, 0o644); err != nil {
		return err
	}
	const flags = "-gcflags=-e -N -l -dwarf=false" // all errors, and no effort for the code, which never runs
	out, err := exec.Command("go", "build", flags, "-overlay", filepath.Join(dir, "overlay.json"), "./apiuses").CombinedOutput()
	if err != nil {
		return fmt.Errorf("programs written against %s do not compile: %w\n%s", old, err, out)
	}
	return nil
}

// isInternal reports whether programs of other modules cannot import a package.
func isInternal(importPath string) bool { return strings.Contains(importPath+"/", "/internal/") }

// publicAliases returns the exported aliases of internal types, by the path and name of the type: "example.org/internal/model.Facts".
// A program can name such a type only by its alias.
func publicAliases(packages ...*types.Package) map[string]types.Object {
	aliases := map[string]types.Object{}
	for _, pkg := range packages {
		for _, name := range pkg.Scope().Names() {
			obj, is := pkg.Scope().Lookup(name).(*types.TypeName)
			if !is || !obj.Exported() || !obj.IsAlias() {
				continue
			}
			if t, is := types.Unalias(obj.Type()).(*types.Named); is && t.Obj().Pkg() != nil && isInternal(t.Obj().Pkg().Path()) {
				aliases[t.String()] = obj
			}
		}
	}
	return aliases
}

// file is a Go file that is being written.
type file struct {
	body    bytes.Buffer
	imports map[string]string // local names by path
	named   []string          // paths that the next declaration needs
	used    map[string]bool
	self    string
	aliases map[string]types.Object // see publicAliases
}

// uses returns a file with a declaration for each use of a package.
func uses(pkg *types.Package, aliases map[string]types.Object) []byte {
	f := &file{imports: map[string]string{}, used: map[string]bool{}, self: pkg.Path(), aliases: aliases}
	self := f.qualifier(pkg)
	for _, name := range pkg.Scope().Names() {
		if obj := pkg.Scope().Lookup(name); obj.Exported() {
			f.use(self+"."+name, obj)
		}
	}
	out := bytes.NewBufferString("package uses\n\nimport (\n")
	for path := range f.used {
		fmt.Fprintf(out, "\t%s %q\n", f.imports[path], path)
	}
	fmt.Fprintf(out, ")\n\n%s", f.body.Bytes())
	return out.Bytes()
}

func (f *file) qualifier(p *types.Package) string {
	name, ok := f.imports[p.Path()]
	if !ok {
		name = fmt.Sprintf("p%d", len(f.imports))
		f.imports[p.Path()] = name
	}
	f.named = append(f.named, p.Path())
	return name
}

// text returns the name of a type in the file. Internal types are named by their public aliases, if they have any.
func (f *file) text(t types.Type) string {
	text := types.TypeString(t, func(p *types.Package) string {
		if isInternal(p.Path()) {
			return "<" + p.Path() + ">"
		}
		return f.qualifier(p)
	})
	return internalName.ReplaceAllStringFunc(text, func(name string) string {
		parts := internalName.FindStringSubmatch(name)
		if alias, ok := f.aliases[parts[1]+"."+parts[2]]; ok {
			return f.qualifier(alias.Pkg()) + "." + alias.Name()
		}
		f.named = append(f.named, parts[1]) // declare leaves the declaration out
		return name
	})
}

// internalName matches the marks that text puts on names of internal packages.
var internalName = regexp.MustCompile(`<([\w./-]+)>\.(\w+)`)

// declare writes a declaration if every package can name its types.
func (f *file) declare(format string, a ...any) {
	line, named := fmt.Sprintf(format, a...), f.named
	f.named = nil
	if slices.ContainsFunc(named, isInternal) {
		return
	}
	for i, c := range line { // p3.name is an unexported type
		if c == '.' && i+1 < len(line) && line[i+1] >= 'a' && line[i+1] <= 'z' && i > 0 && line[i-1] >= '0' && line[i-1] <= '9' {
			return
		}
	}
	for _, path := range append(named, f.self) {
		f.used[path] = true
	}
	f.body.WriteString(line + "\n")
}

func (f *file) use(name string, obj types.Object) {
	switch obj := obj.(type) {
	case *types.Const:
		f.declare("const _ = %s", name)
		if t, ok := types.Unalias(obj.Type()).(*types.Named); ok {
			f.declare("var _ %s = %s", f.text(t), name)
		}
	case *types.Var:
		f.declare("var _ *%s = &%s", f.text(obj.Type()), name)
	case *types.Func:
		f.function(name, obj.Type().(*types.Signature))
	case *types.TypeName:
		if t, ok := obj.Type().(interface{ TypeParams() *types.TypeParamList }); ok && t.TypeParams().Len() > 0 {
			f.declare("// %s is generic: see its tests", name)
			return
		}
		f.typeOf(name, obj.Type())
	}
}

// function uses a function by its signature; a generic function with the first type that each of its type parameters allows.
func (f *file) function(name string, s *types.Signature) {
	var args []types.Type
	var given []string
	for p := range s.TypeParams().TypeParams() {
		arg := types.Type(types.Typ[types.Int])
		if constraint, ok := p.Constraint().Underlying().(*types.Interface); ok && constraint.NumEmbeddeds() > 0 {
			if union, ok := constraint.EmbeddedType(0).Underlying().(*types.Union); ok {
				arg = union.Term(0).Type()
			} else if constraint, ok := constraint.EmbeddedType(0).Underlying().(*types.Interface); ok && constraint.NumEmbeddeds() > 0 {
				if union, ok := constraint.EmbeddedType(0).(*types.Union); ok {
					arg = union.Term(0).Type()
				}
			}
		}
		args, given = append(args, arg), append(given, f.text(arg))
	}
	if args != nil {
		t, err := types.Instantiate(nil, s, args, false)
		if err != nil {
			log.Fatalf("apiuse: %s: %v", name, err)
		}
		s, name = t.(*types.Signature), name+"["+strings.Join(given, ", ")+"]"
	}
	f.declare("var _ %s = %s", f.text(s), name)
}

// retyped has the fields that literals and assignments can still set as before, but that programs read with another type now.
var retyped = map[string]bool{
	// MALA could be compared with == at 29f4110, and had a slice at 40f897bd. No type allows both.
	"samplers.MALA.Mass": true,
}

// incomparable has the types that lost == for good.
var incomparable = map[string]bool{
	// It could be compared at 031cd84, and has a field with a function since 29f4110. Only Kelvin's own tests use it.
	"chaos.ClusterConfig": true,
}

func (f *file) typeOf(name string, t types.Type) {
	_, short, _ := strings.Cut(name, ".")
	short = path.Base(f.self) + "." + short
	if _, is := t.Underlying().(*types.Interface); !is && types.Comparable(t) && !incomparable[short] {
		f.declare("var _ = func(a, b %s) bool { return a == b }", name)
	}
	switch u := t.Underlying().(type) {
	case *types.Interface:
		if !u.IsMethodSet() { // a constraint
			return
		}
		f.declare("var _ = func(v %s) %s { return v }", name, f.text(u))
		f.declare("var _ = func(v %s) %s { return v }", f.text(u), name)
		return
	case *types.Struct:
		for field := range u.Fields() {
			if field.Exported() {
				if !retyped[short+"."+field.Name()] {
					f.declare("var _ = func(v *%s) *%s { return &v.%s }", name, f.text(field.Type()), field.Name())
				}
				f.declare("var _ = func(v %s) %s { return %s{%s: v} }", f.text(field.Type()), name, name, field.Name())
			}
		}
	default:
		f.declare("var _ = func(v %s) %s { return %s(v) }", f.text(u), name, name)
	}
	for _, recv := range []types.Type{t, types.NewPointer(t)} {
		star := strings.Repeat("*", len(recv.String())-len(t.String()))
		for m := range types.NewMethodSet(recv).Methods() {
			if m.Obj().Exported() {
				f.declare("var _ = func(v %s%s) %s { return v.%s }", star, name, f.text(m.Type()), m.Obj().Name())
			}
		}
	}
}
