package experiment

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"
)

// This file gives access to the keys of an experiment by their paths, and keeps the user's values apart from defaults.

// A decision is the default that a key has got.
type decision struct {
	layer string
	value string // see [Config.TextOf]; a key with another value has been changed by a program
}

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

// TextOf returns the value of a key as YAML, which unlike the value shares no pointer or list with it.
func (c *Config) TextOf(path string) string {
	text, err := flow(c.field(path))
	if err != nil { // Validate reports numbers that are not finite.
		return err.Error()
	}
	return text
}

// IsSet reports whether a key has a value: from the file, a flag, a program, or as a default.
func (c *Config) IsSet(path string) bool {
	_, stated := c.origins[path]
	_, decided := c.defaults[path]
	return stated || decided || !c.field(path).IsZero()
}

// HasDefault reports whether a key has got a default, and still has it.
func (c *Config) HasDefault(path string) bool {
	d, ok := c.defaults[path]
	return ok && (d.value == undecided || d.value == c.TextOf(path))
}

// IsGiven reports whether the value of a key is the user's.
func (c *Config) IsGiven(path string) bool { return c.IsSet(path) && !c.HasDefault(path) }

// ListGivenKeys returns the paths of the keys for which [Config.IsGiven] holds, in any order.
func (c *Config) ListGivenKeys() []string {
	return slices.DeleteFunc(slices.Collect(maps.Keys(keyFields())), func(path string) bool { return !c.IsGiven(path) })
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

// IsStated reports whether a flag or a file that a person wrote sets a key.
func (c *Config) IsStated(path string) bool {
	_, fromFile := c.Line(path)
	return c.IsWritten(path) && (!fromFile || c.text == byHand)
}

// Forget lets a key count as a program's, although the file or a flag has set it.
func (c *Config) Forget(path string) { delete(c.origins, path) }

// IsWritten reports whether the file or a flag sets a key, or a part of one such as loss.coupling.kind.
func (c *Config) IsWritten(path string) bool { return c.origins[path] != Origin{} }

// IsZero reports whether a key is off or empty.
func (c *Config) IsZero(path string) bool { return c.field(path).IsZero() }

// Unset turns a key off, as if nobody had set it.
func (c *Config) Unset(path string) {
	c.field(path).SetZero()
	c.Forget(path)
}

// Count returns the field of a key that is a whole number.
func (c *Config) Count(path string) *int { return c.field(path).Addr().Interface().(*int) }
