package experiment

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// This file reads the text of an experiment.

// A Reader reads experiments from texts.
type Reader struct {
	// Decide returns the experiment with its defaults, and the faults that it has found beside those of [Config.Validate].
	Decide func(*Config) (*Config, []error)
	// Cache becomes that of the experiment's [Inputs]. Without one no file is opened, so the text must have data.dataset.
	Cache *sync.Map
	// DataDir is the folder at which a relative data.path starts if the data can be read there; else it is that of the experiment's file.
	DataDir string

	text   textKind // once it is known
	recipe Recipe   // in the text
}

// Parse reads a text, applies the overrides ("a.b=c", where c is YAML), fills the defaults and checks it. Errors call the file name, and
// relative paths start at its folder. A *Error lists every fault.
func (f Reader) Parse(name string, raw []byte, sets []string) (*Config, error) {
	c, err := f.parse(name, raw, sets)
	if err != nil && f.text.isStored() { // People edit copies of stored experiments.
		f.text = byExplain
		if edited, failed := f.parse(name, raw, sets); failed == nil {
			edited.Note(name + " is a stored experiment that lacks keys, so all that are left out get the defaults of a new run")
			return edited, nil
		}
	}
	return c, err
}

// ReadText reads the file of an experiment. The error is an [*Error].
func ReadText(path string) ([]byte, error) {
	whole := func(format string, args ...any) error {
		return &Error{File: path, Faults: []Fault{{At: Origin{File: path}, Text: fmt.Sprintf(format, args...)}}}
	}
	f, err := os.Open(path)
	var pathError *fs.PathError
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, whole("no such file")
	case errors.As(err, &pathError):
		return nil, whole("cannot be opened: %v", pathError.Err)
	case err != nil:
		return nil, whole("cannot be opened: %v", err)
	}
	defer f.Close()
	if info, err := f.Stat(); err == nil && info.IsDir() {
		return nil, whole("a folder, want an experiment file in it")
	}
	raw, err := io.ReadAll(io.LimitReader(f, maxBytes+1))
	if err != nil {
		return nil, whole("cannot be read: %v", err)
	}
	return raw, nil
}

// parse reads a text, and gives the reader its kind unless that has one.
func (f *Reader) parse(name string, raw []byte, sets []string) (*Config, error) {
	from := Origin{File: name}
	src, unread := readSource(raw, from)
	fail := func(faults []Fault) error {
		sortFaults(faults)
		return &Error{File: name, Faults: faults, lines: src.lines}
	}
	if unread != nil {
		return nil, fail([]Fault{*unread})
	}
	r := &reading{from: from}
	root := r.read([]byte(src.text))
	if len(r.faults) > 0 && root == nil {
		return nil, fail(r.faults)
	}
	switch {
	case root == nil && len(sets) == 0:
		r.fault(from, "", "empty, want sections such as data, model and train; `coordinator config schema` has them all")
		return nil, fail(r.faults)
	case root == nil:
		root = &node{kind: mapNode, at: from}
	case root.kind != mapNode:
		r.fault(root.at, "", "%s, want sections such as data, model and train", root.what())
		return nil, fail(r.faults)
	}
	kind, err := kindOfText(src.text, root)
	if err == nil && kind != byHand {
		f.recipe, err = readRecipe(src.text)
	}
	if err != nil {
		return nil, fail([]Fault{{At: from, Text: err.Error()}})
	}
	f.text = cmp.Or(f.text, kind)
	var overrides []override
	for _, set := range sets {
		if o, ok := r.parseOverride(set); ok {
			overrides = append(overrides, o)
			r.apply(root, o)
		}
	}
	if f.Cache != nil {
		r.detectDataset(root, f.chooseFolder(root, name))
	}
	c, faults := build(root, name, r.faults, *f)
	if len(faults) > 0 && len(overrides) > 0 {
		s := &switching{file: name, text: src.text, overrides: overrides, faults: r.faults, reader: *f}
		c, faults = s.dropStaleKeys(root, c, faults)
	}
	if len(faults) > 0 {
		return nil, fail(faults)
	}
	c.readKnownRows(raw)
	return c, nil
}

// build turns a tree into an experiment with its defaults, and returns all its faults after the known ones.
func build(root *node, name string, known []Fault, given Reader) (*Config, []Fault) {
	c := &Config{Dir: filepath.Dir(name), text: given.text, recipe: given.recipe, inputs: Inputs{Cache: given.Cache}}
	d := &decoder{faults: slices.Clone(known), origins: map[string]Origin{}, excused: map[string]bool{}}
	for _, f := range known {
		if f.Path != "" {
			d.excused[f.Path] = true
		}
	}
	d.structValue(root, reflect.ValueOf(c).Elem(), "")
	c.origins = maps.Clone(d.origins)
	d.dropExcess(c, Origin{File: name})
	maps.DeleteFunc(c.origins, func(path string, _ Origin) bool { return d.isExcused(path) }) // the default is used
	if !c.IsSet("name") {
		base := filepath.Base(name)
		c.Name = strings.TrimSuffix(base, filepath.Ext(base))
		if !nameForm.MatchString(c.Name) {
			c.Name = usertext.Name(c.Name, 100)
		}
		c.defaults = map[string]decision{"name": {layer: GeneralLayer}}
	} else if !nameForm.MatchString(c.Name) && isOrdinaryName(c.Name) {
		c.Name = usertext.Name(c.Name, 100)
	}
	if err := c.moveToFolder(given.chooseFolder(root, name)); err != nil {
		d.faults = append(d.faults, Fault{At: Origin{File: name}, Text: err.Error()})
	}
	c, found := given.Decide(c)
	errs := append(flatten(c.Validate()), found...)
	wrong := map[string]bool{} // sections with a wrong kind; their missing keys are not reported, since another kind may not need them
	for _, err := range errs {
		path, _, _ := cutKey(err.Error())
		if section, ok := strings.CutSuffix(path, ".kind"); ok {
			wrong[section] = true
		}
	}
	for _, err := range errs {
		path, _, _ := cutKey(err.Error())
		section, key, _ := cutSection(path)
		if _, set := d.origins[path]; d.isExcused(path) || wrong[section] && key != "kind" && !set {
			continue
		}
		_, unread := errors.AsType[unreadKey](err)
		d.faults = append(d.faults, Fault{At: d.origin(path, Origin{File: name}), Path: path, Text: err.Error(), unread: unread})
	}
	return c, d.faults
}

// origin returns where the key was set, or else the nearest section around it.
func (d *decoder) origin(path string, file Origin) Origin {
	for path != "" {
		if o, ok := d.origins[path]; ok {
			return o
		}
		path = path[:max(0, strings.LastIndexAny(path, ".["))]
	}
	return file
}
