package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
)

// listed is what `go list` says about a package.
type listed struct {
	ImportPath, Name, Dir string
	GoFiles, CgoFiles     []string
	ImportMap             map[string]string // from the paths in the source to vendored packages
	Module                *struct{ Main bool }
}

func (p listed) inMainModule() bool { return p.Module != nil && p.Module.Main }

// publicPackages returns the packages of a tree that other modules can import. It checks the types of their declarations from the source,
// which takes seconds; compiling the tree would take minutes.
func publicPackages(dir string) (public []*types.Package, err error) {
	packages, err := list(dir)
	if err != nil {
		return nil, err
	}
	l := &loader{files: token.NewFileSet(), listed: map[string]listed{}, loaded: map[string]*types.Package{"unsafe": types.Unsafe}}
	for _, p := range packages {
		l.listed[p.ImportPath] = p
	}
	for _, p := range packages {
		if !p.inMainModule() || len(p.GoFiles)+len(p.CgoFiles) == 0 || p.Name == "main" || isInternal(p.ImportPath) {
			continue
		}
		pkg, err := l.load(p.ImportPath)
		if err != nil {
			return nil, err
		}
		public = append(public, pkg)
	}
	return public, nil
}

// list returns the packages of a tree and everything that they import.
func list(dir string) (out []listed, err error) {
	cmd := exec.Command("go", "list", "-deps", "-json=ImportPath,Name,Dir,GoFiles,CgoFiles,ImportMap,Module", "./...")
	cmd.Dir, cmd.Stderr = dir, os.Stderr
	text, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go list in %s: %w", dir, err)
	}
	for dec := json.NewDecoder(bytes.NewReader(text)); ; {
		var p listed
		if err := dec.Decode(&p); errors.Is(err, io.EOF) {
			return out, nil
		} else if err != nil {
			return nil, err
		}
		out = append(out, p)
	}
}

// loader checks each package once. Its maps are keyed by import paths.
type loader struct {
	files  *token.FileSet
	listed map[string]listed
	loaded map[string]*types.Package
}

// load returns the declarations of a package.
func (l *loader) load(path string) (*types.Package, error) {
	if pkg, ok := l.loaded[path]; ok {
		return pkg, nil
	}
	p, ok := l.listed[path]
	if !ok {
		return nil, fmt.Errorf("go list does not know %s", path)
	}
	var files []*ast.File
	for _, name := range slices.Concat(p.GoFiles, p.CgoFiles) {
		file, err := parser.ParseFile(l.files, filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		files = append(files, file)
	}
	config := types.Config{IgnoreFuncBodies: true, FakeImportC: true, Error: func(error) {}, Importer: importerFunc(func(path string) (*types.Package, error) {
		if vendored, ok := p.ImportMap[path]; ok {
			path = vendored
		}
		return l.load(path)
	})}
	pkg, err := config.Check(path, l.files, files, nil)
	if err != nil && len(p.CgoFiles) == 0 { // the types of C are not known here, and no promised name has one
		return nil, err
	}
	l.loaded[path] = pkg
	return pkg, nil
}

type importerFunc func(path string) (*types.Package, error)

func (f importerFunc) Import(path string) (*types.Package, error) { return f(path) }
