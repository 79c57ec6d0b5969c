package experiment

import (
	"maps"
	"path"
	"reflect"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// Unread reports whether the fault is a key that nothing reads because of other keys, such as optimizer.beta1 with optimizer.kind: sgd.
func (f Fault) Unread() bool {
	return f.unread || strings.Contains(f.Text, notAnOption)
}

// notAnOption is part of the error for a key that only another kind reads.
const notAnOption = ": not an option of kind "

// Numeric reports whether a key, such as optimizer.lr, takes a number, and whether the number must be whole.
func Numeric(key string) (number, whole bool) {
	t := typeAt(strings.Split(key, "."))
	switch {
	case t == nil:
		return false, false
	case t.Kind() == reflect.Struct: // a schedule may be a number
		return !isSection(t), false
	}
	switch t.Kind() {
	case reflect.Float64, reflect.Float32:
		return true, false
	case reflect.Int, reflect.Int32, reflect.Int64, reflect.Uint, reflect.Uint32, reflect.Uint64:
		return true, true
	}
	return false, false
}

// MarshalSet writes only the keys that the experiment's file and flags set. Reading it fills in the defaults again.
func MarshalSet(c *Config) ([]byte, error) {
	open := c.Clone()
	for path, s := range open.Schedules() {
		*s = c.unstretched(path, *s)
	}
	w := &writer{only: func(path string) bool { _, set := c.origins[path]; return set || path == "name" }}
	return w.write(open, c.text)
}

// ListStated returns the sorted keys whose values are the user's. Of a stored experiment, which has all keys, only flags count.
func ListStated(c *Config) (keys []string) {
	for _, key := range slices.Sorted(maps.Keys(keyFields())) {
		isFlagged := false
		for path, o := range c.origins {
			isFlagged = isFlagged || o.Flag != "" && (path == key || strings.HasPrefix(path, key+"."))
		}
		if isFlagged || c.IsGiven(key) && !c.IsStored() {
			keys = append(keys, key)
		}
	}
	return keys
}

// unstretched returns a schedule whose length depends on the run again, unless the experiment set its length.
func (c *Config) unstretched(path string, s schedules.Config) schedules.Config {
	if _, set := c.origins[path+".steps"]; !set && s.Steps > 0 {
		s.Steps = schedules.WholeRun
	}
	if s.Main != nil {
		main := c.unstretched(path+".main", *s.Main)
		s.Main = &main
	}
	return s
}

// Difference is a key with different values in several experiments.
type Difference struct {
	Key    string
	Values []string // value in each experiment, as YAML; empty if the key is not there
}

// Differences returns the keys whose values differ between experiments, in the order of a file. The names of the experiments do not count.
func Differences(configs []*Config) ([]Difference, error) {
	var keys []string
	at := map[string][]string{}
	for i, c := range configs {
		c = c.Clone()
		if err := c.Rebase("."); err != nil {
			return nil, err
		}
		for _, name := range c.namedFiles() {
			if base := path.Base(*name); keptName.MatchString(base) { // compare kept files by their content, not by the folder of the run
				*name = base
			}
		}
		text, err := (&writer{}).write(c, byHand)
		if err != nil {
			return nil, err
		}
		section, place := "", 0
		for line := range strings.Lines(string(text)) {
			key, value, _ := strings.Cut(strings.TrimSuffix(line, "\n"), ":")
			if !strings.HasPrefix(key, "  ") {
				section = ""
			}
			if value == "" {
				section = key
				continue
			}
			key, value = join(section, strings.TrimSpace(key)), strings.TrimSpace(value)
			if at[key] == nil {
				at[key] = make([]string, len(configs))
				keys = slices.Insert(keys, place, key) // next to its neighbours
			}
			place = slices.Index(keys, key) + 1
			at[key][i] = value
		}
	}
	var out []Difference
	for _, key := range keys {
		if values := at[key]; key != "name" && len(slices.Compact(slices.Clone(values))) > 1 {
			out = append(out, Difference{key, values})
		}
	}
	return out, nil
}
