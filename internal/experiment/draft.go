package experiment

import (
	"maps"
	"reflect"
)

// GeneralLayer names the defaults that belong to no recipe.
const GeneralLayer = "default"

// undecided is the value of a decision until its draft is finished, since schedules get their lengths last.
const undecided = ""

// A Draft is an experiment while it gets its defaults. The first default of a key holds, and none changes a value of the user's.
type Draft struct {
	*Config
	Layer string // the words by which [Explain] names the defaults that are filled next
}

// NewDraft returns a copy of an experiment without its defaults, but for its name. Keys that a program has changed count as the user's.
func NewDraft(c *Config, in Inputs) *Draft {
	d := &Draft{Config: c.Clone(), Layer: GeneralLayer}
	d.inputs, d.defaults = in, map[string]decision{}
	for path, was := range c.defaults {
		if path == "name" && c.HasDefault(path) { // It is that of the file.
			d.defaults[path] = was
		} else if c.HasDefault(path) {
			d.field(path).SetZero()
		}
	}
	return d
}

// Fill sets a key to its default unless it has a value. into is the key's field, so that the compiler checks the type.
func Fill[T any](d *Draft, path string, into *T, value T) {
	if !d.IsSet(path) {
		Replace(d, path, into, value)
	}
}

// Replace is [Fill] for a key that has a provisional default, such as one with which the rows had to be read.
func Replace[T any](d *Draft, path string, into *T, value T) {
	*into = value
	d.defaults[path] = decision{layer: d.Layer}
}

// FillValue is [Fill] for a value of the key's type.
func (d *Draft) FillValue(path string, value any) {
	if !d.IsSet(path) {
		d.field(path).Set(reflect.ValueOf(value))
		d.defaults[path] = decision{layer: d.Layer}
	}
}

// FillSection fills the keys that are not zero in a section, as the WithDefaults of its package returns it.
func (d *Draft) FillSection(name string, withDefaults any) {
	section := reflect.ValueOf(withDefaults)
	_, keys := fields(section.Type())
	for key, i := range keys {
		if !section.Field(i).IsZero() {
			d.FillValue(join(name, key), section.Field(i).Interface())
		}
	}
}

// FillFrom fills all keys with the values of another experiment, zeros too, except those that skips names.
func (d *Draft) FillFrom(other *Config, skips func(path string) bool) {
	for path := range keyFields() {
		if !skips(path) {
			d.FillValue(path, other.field(path).Interface())
		}
	}
}

// Finish returns the experiment. From now on, a key whose value changes counts as the user's.
func (d *Draft) Finish() *Config {
	if steps := d.KnownSteps(); steps > 0 {
		d.Stretch(steps)
	}
	for path, was := range d.defaults {
		if was.value == undecided {
			d.defaults[path] = decision{was.layer, d.TextOf(path)}
		}
	}
	return d.Config
}

// TakeChanges gives an experiment the keys and the numbers of the recipe of after that differ from those of before. It takes the inputs
// and the rest of the recipe from after.
func (c *Config) TakeChanges(before, after *Config) {
	own, was, is := c.recipe, before.recipe, after.recipe
	is.SecondPhase = pick(was.SecondPhase == is.SecondPhase, own.SecondPhase, is.SecondPhase)
	is.UsualRate = pick(was.UsualRate == is.UsualRate, own.UsualRate, is.UsualRate)
	c.inputs, c.recipe, c.defaults = after.inputs, is, maps.Clone(c.defaults)
	for path := range keyFields() {
		if before.TextOf(path) == after.TextOf(path) {
			continue
		}
		c.field(path).Set(after.field(path))
		delete(c.defaults, path)
		if is, ok := after.defaults[path]; ok {
			c.defaults[path] = is
		}
	}
}
