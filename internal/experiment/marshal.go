package experiment

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/goccy/go-yaml"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Marshal writes the experiment as YAML with all keys and their values, after a comment with the version of the format. Parse reads it back
// as the same experiment, whatever the defaults are by then.
func Marshal(c *Config) ([]byte, error) { return (&writer{}).write(c, c.storedAs()) }

// Explain is Marshal with comments: above each key what it does, and after it who set it. The result is a valid experiment too, in which a
// key that is deleted gets its default, unless c is that of a stored run.
func Explain(c *Config) (string, error) {
	ofRun := !c.IsNew()
	text, err := (&writer{explained: c, docs: docs()}).write(c, pick(ofRun, c.storedAs(), byExplain))
	return string(text), err
}

type writer struct {
	bytes.Buffer
	explained *Config                // for Explain: the experiment that the comments are about; else nil
	docs      map[string]keyDoc      // for Explain
	only      func(path string) bool // which keys to write; nil: all
}

func (w *writer) wants(path string) bool { return w.only == nil || w.only(path) }

// write returns the experiment as a text of a kind.
func (w *writer) write(c *Config, kind textKind) ([]byte, error) {
	w.WriteString(kind.comment())
	var err error
	if kind != byHand {
		err = w.writeRecipe(c.recipe)
	}
	if err = cmp.Or(err, w.config(c)); err != nil {
		return nil, fmt.Errorf("experiment: write %s: %w", c.Name, err)
	}
	return w.Bytes(), nil
}

// keepsZero reports whether an optional key is written even if it is zero, since the reader would give it its default.
func (w *writer) keepsZero(c *Config, path string) bool {
	if path == "averaging.momentum" && c.Averaging.Outer == "nesterov" { // A stored experiment without it has 0.9.
		return true
	}
	kind := c.field(path).Kind()
	return w.only != nil || w.explained != nil && c.IsGiven(path) && kind != reflect.Pointer && kind != reflect.String && kind != reflect.Struct
}

func (w *writer) config(c *Config) error {
	v, unread := reflect.ValueOf(*c), c.unreadKeys()
	keys, index := fields(v.Type())
	for _, key := range keys {
		f := v.Field(index[key])
		if f.Kind() != reflect.Struct {
			if !w.wants(key) || omitted(v.Type().Field(index[key]), f) && !w.keepsZero(c, key) {
				continue
			}
			if err := w.line("", key, key, f); err != nil {
				return err
			}
			continue
		}
		if unread.why(key) != "" {
			continue // the section's keys would be refused
		}
		if w.explained != nil {
			fmt.Fprintf(w, "\n# %s\n", w.docs[key].text)
		}
		subKeys, subIndex := fields(f.Type())
		if !slices.ContainsFunc(subKeys, func(sub string) bool { return w.wants(join(key, sub)) }) {
			continue
		}
		fmt.Fprintf(w, "%s:\n", key)
		for _, sub := range subKeys {
			value := f.Field(subIndex[sub])
			if !w.wants(join(key, sub)) || omitted(f.Type().Field(subIndex[sub]), value) && !w.keepsZero(c, join(key, sub)) {
				continue
			}
			if unread.why(join(key, sub)) != "" {
				continue // the key would be refused if it were set
			}
			if join(key, sub) == "evaluate.every" && c.Model.IsField() && value.IsZero() && w.explained == nil {
				continue // the fields of earlier versions lack it
			}
			if err := w.line("  ", join(key, sub), sub, value); err != nil {
				return err
			}
		}
	}
	return nil
}

// omitted reports whether a key is left out: its tag has omitempty, and its value is empty.
func omitted(f reflect.StructField, v reflect.Value) bool {
	_, options, _ := strings.Cut(f.Tag.Get("yaml"), ",")
	return strings.Contains(options, "omitempty") && (v.IsZero() || v.Kind() == reflect.Slice && v.Len() == 0)
}

func (w *writer) line(indent, path, key string, v reflect.Value) error {
	value, err := valueOf(path, v)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	if allRows[path] && v.Int() == AllRows {
		value = "all"
	}
	if auto, ok := orAuto[path]; ok && value == fmt.Sprint(auto) {
		value = "auto"
	}
	text := indent + key + ": " + value
	if w.explained == nil {
		fmt.Fprintln(w, text)
		return nil
	}
	if doc := w.explained.doc(path, w.docs[path]); doc != "" {
		for _, row := range wrap(doc, 100) {
			fmt.Fprintf(w, "%s# %s\n", indent, row)
		}
	}
	fmt.Fprintf(w, "%-36s # %s\n", text, w.explained.who(path, w.docs[path].follows))
	return nil
}

// who says who chose the value of a key. follows says what its general default depends on.
func (c *Config) who(path, follows string) string {
	if o, ok := c.origins[path]; ok {
		who := []string{o.place()}
		for _, inner := range slices.Sorted(maps.Keys(c.origins)) { // a flag such as --set optimizer.lr.end=0 may change a part of the value
			if o := c.origins[inner]; o.Flag != "" && strings.HasPrefix(inner, path+".") && !slices.Contains(who, o.place()) {
				who = append(who, o.place())
			}
		}
		return strings.Join(who, ", ")
	}
	if c.IsGiven(path) {
		return "set by the program"
	}
	if layer := cmp.Or(c.defaults[path].layer, GeneralLayer); layer != GeneralLayer {
		return layer
	}
	if follows != "" {
		return "default, depends on " + follows
	}
	return "default"
}

// wrap breaks a text into lines of at most width characters, unless a word is longer.
func wrap(text string, width int) []string {
	var lines []string
	length := 0
	for _, word := range strings.Fields(text) {
		n := utf8.RuneCountInString(word)
		if len(lines) == 0 || length+1+n > width {
			lines, length = append(lines, word), n
			continue
		}
		lines[len(lines)-1] += " " + word
		length += 1 + n
	}
	return lines
}

// place is the line or the flag, on one line.
func (o Origin) place() string {
	if text := cmp.Or(o.reason, o.Flag); text != "" {
		return strings.Join(strings.Fields(text), " ")
	}
	return fmt.Sprintf("line %d", o.Line)
}

// valueOf returns the value of a key in YAML's one-line form.
func valueOf(path string, v reflect.Value) (string, error) {
	if severalPaths[path] && rowset.Listed(v.String()) != nil {
		v = reflect.ValueOf(rowset.Listed(v.String()))
	}
	value, err := flow(v)
	if err != nil || path != "data.missing_values" {
		return value, err
	}
	items := make([]string, v.Len())
	for i := range items {
		if items[i] = v.Index(i).String(); !decimalForm.MatchString(items[i]) {
			items[i] = quoted(items[i])
		}
	}
	return "[" + strings.Join(items, ", ") + "]", nil
}

// DataLine writes a data section on one line, ready for an experiment: "data: {dataset: csv, path: x.csv}".
func DataLine(c datasets.Config) (string, error) {
	var pairs []string
	v := reflect.ValueOf(c)
	keys, index := fields(v.Type())
	for _, key := range keys {
		if omitted(v.Type().Field(index[key]), v.Field(index[key])) {
			continue
		}
		value, err := valueOf("data."+key, v.Field(index[key]))
		if err != nil {
			return "", fmt.Errorf("data.%s: %w", key, err)
		}
		pairs = append(pairs, key+": "+value)
	}
	return "data: {" + strings.Join(pairs, ", ") + "}", nil
}

// flow writes a value in YAML's one-line form.
func flow(v reflect.Value) (string, error) {
	if !v.IsValid() || v.Kind() == reflect.Pointer && v.IsNil() {
		return "null", nil
	}
	if m, ok := v.Interface().(interface{ MarshalYAML() (any, error) }); ok {
		out, err := m.MarshalYAML()
		if err != nil {
			return "", err
		}
		return flow(reflect.ValueOf(out))
	}
	switch v.Kind() {
	case reflect.Pointer:
		return flow(v.Elem())
	case reflect.String:
		return quoted(v.String()), nil
	case reflect.Bool:
		return strconv.FormatBool(v.Bool()), nil
	case reflect.Float64, reflect.Float32:
		return float(v.Float())
	case reflect.Int, reflect.Int32, reflect.Int64:
		return strconv.FormatInt(v.Int(), 10), nil
	case reflect.Uint, reflect.Uint32, reflect.Uint64:
		return strconv.FormatUint(v.Uint(), 10), nil
	case reflect.Slice:
		items := make([]string, v.Len())
		for i := range items {
			var err error
			if items[i], err = flow(v.Index(i)); err != nil {
				return "", err
			}
		}
		return "[" + strings.Join(items, ", ") + "]", nil
	case reflect.Struct:
		var pairs []string
		keys, index := fields(v.Type())
		for _, key := range keys {
			if omitted(v.Type().Field(index[key]), v.Field(index[key])) {
				continue
			}
			value, err := flow(v.Field(index[key]))
			if err != nil {
				return "", fmt.Errorf("%s: %w", key, err)
			}
			pairs = append(pairs, key+": "+value)
		}
		return "{" + strings.Join(pairs, ", ") + "}", nil
	}
	return "", fmt.Errorf("no way to write a %s", v.Type())
}

// float writes the shortest text that is read back as the same number. It has a point before an exponent, because YAML 1.1 takes 5e-05 for text.
func float(f float64) (string, error) {
	if math.IsNaN(f) || math.IsInf(f, 0) {
		return "", fmt.Errorf("%g, want a finite number", f)
	}
	s := strconv.FormatFloat(f, 'g', -1, 64)
	if mantissa, exponent, ok := strings.Cut(s, "e"); ok && !strings.Contains(mantissa, ".") {
		s = mantissa + ".0e" + exponent
	}
	return s, nil
}

var plainText = lazyregexp.New(`^[A-Za-z_./][A-Za-z0-9_./-]*(:[A-Za-z0-9_./-]+)?$`)

// quoted writes text without quotes only if no YAML reader could misread it.
func quoted(s string) string {
	if plainText.MatchString(s) && scalar(s) == nil {
		switch strings.ToLower(s) {
		case "null", "yes", "no", "on", "off", "y", "n", "true", "false", ".", "..":
		default:
			return s
		}
	}
	return strconv.QuoteToGraphic(s)
}

// Section returns one section of an experiment as [Marshal] writes it, without its name and indentation: "kind: mlp\nhidden: [64, 64]\n".
func Section(c *Config, name string) (string, error) {
	text, err := Marshal(c)
	if err != nil {
		return "", err
	}
	var out strings.Builder
	within := false
	for line := range strings.Lines(string(text)) {
		row, indented := strings.CutPrefix(line, "  ")
		if within = indented && within || line == name+":\n"; within && indented {
			out.WriteString(row)
		}
	}
	return out.String(), nil
}

// ParseNetwork is the inverse of [Section] for the model. The result is empty for a text that this version cannot read: it only suggests defaults.
func ParseNetwork(text string) *models.Config {
	var section models.Config
	if err := yaml.Unmarshal([]byte(text), &section); err != nil {
		return &models.Config{}
	}
	return &section
}
