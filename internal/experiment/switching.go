package experiment

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// switching is a file with overrides that choose another kind, for example of optimizer, dataset or loss. Keys of the file that only its
// own kind uses are then left out. A contradiction within the file, or within the overrides, remains a fault.
type switching struct {
	file      string
	text      string
	overrides []override
	reader    Reader
	faults    []Fault // syntax faults of the file and the overrides

	before         map[string]bool // keys with faults in the file alone
	withoutChoices map[string]bool // keys with faults if the overrides that choose a kind are left out
	needed         map[string]bool // keys that another setting requires: they stay, with their faults
}

// leftOut is a key of the file that was removed.
type leftOut struct {
	path  string
	entry *entry
}

// dropStaleKeys removes keys of the file whose faults are caused by the overrides, until there are no more. It returns the experiment, with
// a note of what was left out, and the remaining faults.
func (s *switching) dropStaleKeys(root *node, c *Config, faults []Fault) (*Config, []Fault) {
	s.before = s.faultKeys(nil)
	s.withoutChoices = s.before
	choices := slices.DeleteFunc(slices.Clone(s.overrides), func(o override) bool { return !o.chooses() })
	if len(choices) < len(s.overrides) {
		s.withoutChoices = s.faultKeys(slices.DeleteFunc(slices.Clone(s.overrides), override.chooses))
	}
	s.needed = map[string]bool{}
	var gone []leftOut
	for {
		out := s.stale(root, faults, len(choices) > 0)
		if len(out) == 0 {
			break
		}
		for _, path := range out {
			gone = append(gone, leftOut{path, root.remove(path)})
		}
		c, faults = build(root, s.file, s.faults, s.reader)
		for i := len(gone) - 1; i >= 0; i-- {
			path := gone[i].path
			if !names(faults, path) {
				continue
			}
			// Another setting requires the key. If that is a word in the file, remove it too; otherwise put the key back.
			if by, entry := s.requiring(root, path); entry != nil {
				gone = append(gone, leftOut{by, entry})
			} else {
				root.restore(path, gone[i].entry)
				gone = slices.Delete(gone, i, i+1)
				s.needed[path] = true
			}
			c, faults = build(root, s.file, s.faults, s.reader)
		}
	}
	if len(gone) > 0 {
		if len(choices) == 0 {
			choices = s.overrides
		}
		c.notes = append(c.notes, s.note(c, gone, choices))
	}
	return c, faults
}

// note tells the user which keys of the file were left out, why, and the values used instead.
func (s *switching) note(c *Config, gone []leftOut, because []override) string {
	var keys, flags []string
	for _, g := range gone {
		text := fmt.Sprintf("%s (line %d", g.path, g.entry.at.Line)
		if c.HasDefault(g.path) && c.WhyUnread(g.path) == "" {
			text += ", now " + c.TextOf(g.path)
		}
		keys = append(keys, text+")")
	}
	for _, o := range because {
		flags = append(flags, "--set "+strings.TrimSpace(o.flag))
	}
	return printable(fmt.Sprintf("%s: left out, since it does not apply with %s: %s", s.file, strings.Join(flags, " "), strings.Join(keys, ", ")))
}

// faultKeys returns the keys with faults if the file is read with the given overrides.
func (s *switching) faultKeys(overrides []override) map[string]bool {
	r := &reading{from: Origin{File: s.file}}
	root := r.read([]byte(s.text))
	if root == nil {
		root = &node{kind: mapNode}
	}
	for _, o := range overrides {
		r.apply(root, o)
	}
	_, faults := build(root, s.file, r.faults, s.reader)
	paths := map[string]bool{}
	for _, f := range faults {
		paths[f.Path] = true
	}
	return paths
}

// requiring finds and removes the setting that requires a key, as buffer.init: point requires buffer.point. It only considers words in the
// file, and returns a nil entry if there is none.
func (s *switching) requiring(root *node, path string) (by string, e *entry) {
	section, _, _ := cutSection(path)
	for _, word := range slices.Clone(root.below(section).pairs) {
		by := join(section, word.key)
		if t := typeAt(strings.Split(by, ".")); word.at.Flag != "" || t == nil || t.Kind() != reflect.String || chosen(by) {
			continue
		}
		e := root.remove(by)
		if _, faults := build(root, s.file, s.faults, s.reader); !names(faults, path) {
			return by, e
		}
		root.restore(by, e)
	}
	return "", nil
}

// names reports whether one of the faults is about the key.
func names(faults []Fault, path string) bool {
	return slices.ContainsFunc(faults, func(f Fault) bool { return f.Path == path })
}

// chosen reports whether users choose this kind themselves; other kinds have defaults that depend on other keys.
func chosen(path string) bool {
	return slices.Contains([]string{"data.dataset", "model.kind", "loss.kind"}, path)
}

// stale returns the keys of the file that the overrides make invalid. If one of them is a kind, it returns only that one, since the faults
// of other keys in its section may depend on it.
func (s *switching) stale(root *node, faults []Fault, choices bool) (paths []string) {
	for _, f := range faults {
		e := root.find(f.Path)
		switch {
		case e == nil || e.at.Flag != "" || slices.Contains(paths, f.Path):
		case chosen(f.Path), s.needed[f.Path]:
		case f.unread && !s.before[f.Path], choices && !s.before[f.Path] && !s.withoutChoices[f.Path]:
			if strings.HasSuffix(f.Path, ".kind") {
				return []string{f.Path}
			}
			paths = append(paths, f.Path)
		}
	}
	return paths
}

// chooses reports whether an override chooses a kind or another word, which decides which other keys are read.
func (o override) chooses() bool {
	_, short := shortForms[strings.Join(o.path, ".")]
	t := typeAt(o.path)
	return short || t != nil && t.Kind() == reflect.String
}

// find returns the entry at a path; nil if there is none.
func (n *node) find(path string) *entry {
	var e *entry
	for _, key := range strings.Split(path, ".") {
		if e = n.get(key); e == nil {
			return nil
		}
		n = e.value
	}
	return e
}

// below returns the value at a path: the node itself if path is empty, and an empty node if there is none.
func (n *node) below(path string) *node {
	if path == "" {
		return n
	}
	if e := n.find(path); e != nil {
		return e.value
	}
	return &node{}
}

// remove removes the entry at a path, which must exist.
func (n *node) remove(path string) *entry {
	if i := strings.LastIndexByte(path, '.'); i >= 0 {
		n, path = n.find(path[:i]).value, path[i+1:]
	}
	e := n.get(path)
	n.pairs = slices.DeleteFunc(n.pairs, func(other *entry) bool { return other == e })
	return e
}

// restore undoes remove.
func (n *node) restore(path string, e *entry) {
	if i := strings.LastIndexByte(path, '.'); i >= 0 {
		n = n.find(path[:i]).value
	}
	n.pairs = append(n.pairs, e)
}
