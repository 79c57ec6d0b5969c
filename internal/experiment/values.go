package experiment

import (
	"reflect"
	"strings"
	"sync"
)

// This file gives access to the keys of an experiment by their paths, and keeps the user's values apart from defaults.

// A decision is the default that a key has got.
type decision struct {
	layer string
	value string // see [Config.textOf]; a key with another value has been changed by a program
}

const (
	general   = "default" // names the layers that belong to no recipe
	undecided = ""        // the value of a decision until schedules have their lengths
)

// keyFields has the index of the field of each key, such as seed and train.batch.
var keyFields = sync.OnceValue(func() map[string][]int {
	all, root := map[string][]int{}, reflect.TypeFor[Config]()
	_, sections := fields(root)
	for section, i := range sections {
		if !isSection(root.Field(i).Type) {
			all[section] = []int{i}
			continue
		}
		_, keys := fields(root.Field(i).Type)
		for key, k := range keys {
			all[join(section, key)] = []int{i, k}
		}
	}
	return all
})

// field returns that of one of keyFields.
func (c *Config) field(path string) reflect.Value {
	return reflect.ValueOf(c).Elem().FieldByIndex(keyFields()[path])
}

// textOf returns the value of a key as YAML, which unlike the value shares no pointer or list with it.
func (c *Config) textOf(path string) string {
	text, err := flow(c.field(path))
	if err != nil { // Validate reports numbers that are not finite.
		return err.Error()
	}
	return text
}

// take copies a key from another experiment, with its decision.
func (c *Config) take(from *Config, path string) {
	c.field(path).Set(from.field(path))
	delete(c.defaults, path)
	if d, ok := from.defaults[path]; ok {
		c.defaults[path] = d
	}
}

// isSet reports whether a key has a value: from the file, a flag, a program, or as a default.
func (c *Config) isSet(path string) bool {
	_, stated := c.origins[path]
	_, decided := c.defaults[path]
	return stated || decided || !c.field(path).IsZero()
}

// hasDefault reports whether a key has got a default, and still has it.
func (c *Config) hasDefault(path string) bool {
	d, ok := c.defaults[path]
	return ok && (d.value == undecided || d.value == c.textOf(path))
}

// isGiven reports whether the value of a key is the user's.
func (c *Config) isGiven(path string) bool { return c.isSet(path) && !c.hasDefault(path) }

// IsGiven reports whether the value of a key, such as data.test_fraction, is the user's and no default.
func IsGiven(c *Config, path string) bool { return c.isGiven(path) }

// fill sets a key to its default unless it has a value. into is the key's field, so that the compiler checks the type.
func fill[T any](c *Config, path string, into *T, value T) {
	if !c.isSet(path) {
		*into = value
		c.defaults[path] = decision{layer: c.layer}
	}
}

// fillValue is [fill] for a value of reflection.
func (c *Config) fillValue(path string, value reflect.Value) {
	if !c.isSet(path) {
		c.field(path).Set(value)
		c.defaults[path] = decision{layer: c.layer}
	}
}

// fillSection takes the defaults that the package of a section gives it.
func (c *Config) fillSection(name string, withDefaults any) {
	section := reflect.ValueOf(withDefaults)
	_, keys := fields(section.Type())
	for key, i := range keys {
		if !section.Field(i).IsZero() {
			c.fillValue(join(name, key), section.Field(i))
		}
	}
}

// Line returns the line of the experiment's file that sets a key. ok is false if the key is not set, or if a program or a flag sets it or a
// part of it.
func (c *Config) Line(path string) (line int, ok bool) {
	for key, o := range c.origins {
		if o.Flag != "" && (key == path || strings.HasPrefix(key, path+".")) {
			return 0, false
		}
	}
	o, ok := c.origins[path]
	return o.Line, ok
}

// Flagged reports whether a flag sets a key.
func (c *Config) Flagged(path string) bool { return c.origins[path].Flag != "" }

// Attribute tells [Explain] that an override, such as "data.table=true", was not typed by the user, and gives the words to show in its place.
func (c *Config) Attribute(override, reason string) {
	for path, o := range c.origins {
		if o.Flag == "--set "+override {
			o.reason = reason
			c.origins[path] = o
		}
	}
}

func pick[T any](condition bool, yes, no T) T {
	if condition {
		return yes
	}
	return no
}
