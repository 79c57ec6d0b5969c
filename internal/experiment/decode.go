package experiment

import (
	"fmt"
	"maps"
	"math"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
)

// shortForms has the sections that may be written as a single word, with the key that the word sets.
var shortForms = map[string]string{"backend": "kind", "loss.interpolant": "kind", "loss.coupling": "kind", "sampler.interpolant": "kind"}

var keyForm = regexp.MustCompile(`^([a-z0-9_]+(?:\[[0-9]+\])?(?:\.[a-z0-9_]+(?:\[[0-9]+\])?)*): `)

// asWritten has the keys whose text may be a number without quotes, since columns without names are called 1, 2 and so on.
var asWritten = map[string]bool{"data.columns": true, "data.categories": true, "data.leave_out": true, "data.missing_values": true, "data.dequantise_columns": true, "data.labels": true, "data.subject": true, "data.context": true, "model.periodic": true}

// oneOrSeveral has the keys whose list may be written as its single name.
var oneOrSeveral = map[string]bool{"data.context": true, "accept": true}

// severalPaths has the keys that take a path or a list of paths. A list becomes one text, see [rowset.List].
var severalPaths = map[string]bool{"data.path": true, "data.test_path": true}

// inSeconds has the keys whose value is a duration.
var inSeconds = map[string]bool{"train.cut_every": true, "train.max_time": true}

// allRows has the keys that take a whole number or the word all.
var allRows = map[string]bool{"train.batch": true, "tempering.chains": true}

// orAuto has the keys that take a number of at least 0 or the word auto, with the number that stands for it.
var orAuto = map[string]float64{"data.block_rows": dependence.Auto, "loss.data_noise": losses.AutoNoise, "optimizer.weight_decay": Auto, "loss.l2": Auto, "model.waves": Auto, "model.trees": Auto, "model.squares": Auto, "model.components": Auto}

// selfDecoding is a type that reads its own YAML, such as a schedule. The faults that it reports start with key paths
// relative to it.
type selfDecoding interface {
	UnmarshalYAML(unmarshal func(any) error) error
}

// decoder writes a tree into a struct by its yaml tags, and records where each key was set.
type decoder struct {
	faults  []Fault
	origins map[string]Origin
	// excused has the keys that already have a fault. Further faults that Validate finds in them are consequences and are not reported.
	excused map[string]bool
}

func (d *decoder) fault(at Origin, path, format string, args ...any) {
	d.faults = append(d.faults, Fault{At: at, Path: path, Text: fmt.Sprintf(format, args...)})
	d.excused[path] = true
}

// meant adds the key that was probably meant to the last fault.
func (d *decoder) meant(key string) { d.faults[len(d.faults)-1].Meant = key }

// structKeys are the yaml keys of a struct, in order, and the numbers of their fields.
type structKeys struct {
	keys  []string
	index map[string]int
}

var keysOf sync.Map // reflect.Type → structKeys: every file is compared with them many times

// fields lists the yaml keys of a struct with their fields. The caller must not change them.
func fields(t reflect.Type) (keys []string, index map[string]int) {
	if known, ok := keysOf.Load(t); ok {
		known := known.(structKeys)
		return known.keys, known.index
	}
	index = map[string]int{}
	for i := range t.NumField() {
		f := t.Field(i)
		key, _, _ := strings.Cut(f.Tag.Get("yaml"), ",")
		if !f.IsExported() || key == "" || key == "-" {
			continue
		}
		keys = append(keys, key)
		index[key] = i
	}
	keysOf.Store(t, structKeys{slices.Clip(keys), index})
	return slices.Clip(keys), index
}

func (d *decoder) structValue(n *node, v reflect.Value, path string) {
	keys, index := fields(v.Type())
	for _, e := range n.pairs {
		if i, ok := index[e.key]; ok {
			d.keyed(e, v.Field(i), join(path, e.key))
			continue
		}
		meant := d.unknown(e, keys, kindKeys(path, n, keys), path)
		switch {
		case meant == "":
		case n.get(meant) == nil: // continue as if it were spelt correctly, for the faults below it
			d.keyed(e, v.Field(index[meant]), join(path, meant))
		default: // the correct key is there too, so this one is only checked for faults
			origins := maps.Clone(d.origins)
			d.keyed(e, reflect.New(v.Field(index[meant]).Type()).Elem(), join(path, meant))
			d.origins = origins
		}
	}
}

// keyed decodes the value of one key.
func (d *decoder) keyed(e *entry, v reflect.Value, path string) {
	d.origins[path] = e.at
	if e.value.kind == nullNode && !isSection(v.Type()) {
		d.fault(e.at, path, "%s: no value, want %s, or leave the key out for its default", path, want(v.Type()))
		return
	}
	d.value(e.value, v, path, e.at)
}

// isSection reports whether a type is a section with keys, and not a schedule.
func isSection(t reflect.Type) bool {
	return t.Kind() == reflect.Struct && !reflect.PointerTo(t).Implements(reflect.TypeFor[selfDecoding]())
}

// kindKeys returns the keys of a section that its kind reads, or all keys if the section has no kinds. n is the section, or nil.
func kindKeys(section string, n *node, keys []string) []string {
	name, kind := "kind", map[string]string{"model": "mlp", "loss": temperedCD, "sampler": "mala"}[section]
	if section == "data" {
		name = "dataset"
	}
	if n != nil && n.get(name) != nil {
		kind = n.get(name).value.text
	}
	var out []string
	for _, key := range keys {
		if key == name || slices.ContainsFunc(keyUses(section, key), func(u use) bool { return slices.Contains(u.kinds, kind) }) {
			out = append(out, key)
		}
	}
	if len(out) < 2 { // no kinds, or no known one
		return keys
	}
	return out
}

// unknown reports a key that the section does not have, and returns the key that was probably meant, or "". If none is similar, the message
// lists offered.
func (d *decoder) unknown(e *entry, keys, offered []string, path string) string {
	in := ""
	if path != "" {
		in = " in `" + path + "`"
	}
	here := join(path, e.key)
	if strings.Trim(e.key, "0123456789") == "" {
		d.fault(e.at, here, "unknown key `%s`%s: the comma before it ends a value, want a point in decimal numbers", e.key, in)
		return ""
	}
	if near, ok := nearest(e.key, keys); ok {
		d.fault(e.at, here, "unknown key `%s`%s, did you mean `%s`?", e.key, in, near)
		d.meant(near)
		return near
	}
	elsewhere := keyPaths(e.key)
	section, key, dotted := strings.Cut(e.key, ".")
	switch {
	case len(elsewhere) > 0:
		d.fault(e.at, here, "unknown key `%s`%s, did you mean `%s`?", e.key, in, strings.Join(elsewhere, "` or `"))
		if len(elsewhere) == 1 {
			d.meant(elsewhere[0])
		}
	case dotted && slices.Contains(keyPaths(key), e.key):
		d.fault(e.at, here, "unknown key `%s`, did you mean `%s: {%s: …}`? (dots are for --set)", e.key, section, key)
		d.meant(e.key)
	default:
		d.fault(e.at, here, "unknown key `%s`%s, want one of %s", e.key, in, strings.Join(offered, ", "))
	}
	return ""
}

// keyPaths lists the paths of all keys with this name.
func keyPaths(key string) []string {
	var paths []string
	t := reflect.TypeFor[Config]()
	sections, index := fields(t)
	for _, s := range sections {
		if f := t.Field(index[s]).Type; f.Kind() == reflect.Struct {
			if keys, _ := fields(f); slices.Contains(keys, key) {
				paths = append(paths, join(s, key))
			}
		}
	}
	return paths
}

// value decodes n into v. at is the place to report if the value as a whole is wrong.
func (d *decoder) value(n *node, v reflect.Value, path string, at Origin) {
	if self, ok := v.Addr().Interface().(selfDecoding); ok {
		d.self(self, n, v.Type(), path, at)
		return
	}
	t := v.Type()
	wrong := func() { d.fault(at, path, "%s: %s, want %s", path, n.what(), want(t)) }
	switch t.Kind() {
	case reflect.Pointer:
		p := reflect.New(t.Elem())
		d.value(n, p.Elem(), path, at)
		v.Set(p)
	case reflect.Struct:
		field, short := shortForms[path]
		_, index := fields(t)
		switch {
		case n.kind == mapNode:
			d.structValue(n, v, path)
		case n.kind == nullNode: // a section whose keys are all commented out
		case short && (n.kind == plainNode || n.kind == quotedNode):
			d.keyed(&entry{key: field, at: at, value: n}, v.Field(index[field]), join(path, field))
		default:
			d.fault(at, path, "%s: %s, want a section with the keys %s", path, n.what(), strings.Join(kindKeys(path, nil, fieldNames(t)), ", "))
		}
	case reflect.Slice:
		if at.Flag != "" {
			n = n.listed(t.Elem().Kind())
		}
		if oneOrSeveral[path] && (n.kind == plainNode || n.kind == quotedNode) {
			n = &node{kind: listNode, at: n.at, items: []*node{n}}
		}
		if n.kind != listNode {
			wrong()
			return
		}
		if len(n.items) == 0 {
			return // stays nil, so that the list is equal after writing and reading
		}
		list := reflect.MakeSlice(t, len(n.items), len(n.items))
		for i, item := range n.items {
			place := fmt.Sprintf("%s[%d]", path, i)
			before := len(d.faults)
			d.value(item, list.Index(i), place, item.at)
			if len(d.faults) > before {
				d.excused[path] = true
			}
		}
		v.Set(list)
	case reflect.String:
		switch {
		case severalPaths[path] && n.paths() != "":
			v.SetString(n.paths())
		case n.kind == quotedNode:
			v.SetString(word(path, n.text))
		case n.kind != plainNode:
			wrong()
		default:
			list, _, _ := strings.Cut(path, "[")
			if f := scalar(n.text); f != nil && !(asWritten[list] && reflect.TypeOf(f).Kind() == reflect.Float64) {
				d.fault(at, path, "%s: %s, want text; with quotes it is: \"%s\"", path, n.what(), n.text)
				return
			}
			v.SetString(word(path, n.text))
		}
	case reflect.Bool:
		b, isBool := truth(n.text)
		if n.kind != plainNode && n.kind != quotedNode || !isBool {
			wrong()
			return
		}
		v.SetBool(b)
	case reflect.Float64, reflect.Float32:
		f, err := n.number()
		if auto, ok := orAuto[path]; ok && strings.EqualFold(n.text, "auto") {
			f, err = auto, nil
		} else if ok && err == nil && f < 0 {
			d.fault(at, path, "%s: %g, want 0 or more, or auto", path, f)
			return
		}
		if err == errNoNumber && inSeconds[path] {
			f, err = n.seconds()
		}
		if err != nil {
			d.fault(at, path, "%s: %s, %s%s", path, n.what(), err, n.advice())
			return
		}
		v.SetFloat(f)
	case reflect.Int, reflect.Int64, reflect.Int32, reflect.Uint64, reflect.Uint32, reflect.Uint:
		d.integer(n, v, path, at)
	default:
		panic(fmt.Sprintf("experiment: %s has the type %s, which the decoder does not know", path, t))
	}
}

// listed reads a list that a flag has without brackets: a,b for [a, b], and one word for a list of words.
func (n *node) listed(of reflect.Kind) *node {
	parts := strings.Split(n.text, ",")
	if n.kind != plainNode || len(parts) == 1 && of != reflect.String || of == reflect.Slice {
		return n
	}
	list := &node{kind: listNode, at: n.at}
	for _, part := range parts {
		list.items = append(list.items, &node{kind: plainNode, text: strings.TrimSpace(part), at: n.at})
	}
	return list
}

func (d *decoder) integer(n *node, v reflect.Value, path string, at Origin) {
	i, err := n.integer()
	auto, takesAuto := orAuto[path]
	switch {
	case takesAuto && strings.EqualFold(n.text, "auto"):
		v.SetInt(int64(auto))
	case takesAuto && err == nil && i.Sign() < 0:
		d.fault(at, path, "%s: %s, want 0 or more, or auto", path, n.text)
	case allRows[path] && strings.EqualFold(n.text, "all"):
		v.SetInt(AllRows)
	case allRows[path] && err == nil && i.Sign() < 0: // AllRows is -1, but users must write all
		d.fault(at, path, "%s: %s, want at least 1, or all", path, n.text)
	case err != nil:
		d.fault(at, path, "%s: %s, %s%s", path, n.what(), err, n.advice())
	case v.CanUint():
		if i.Sign() < 0 || !i.IsUint64() || v.OverflowUint(i.Uint64()) {
			d.fault(at, path, "%s: %s, want a whole number from 0 to %d", path, n.text, uint64(math.MaxUint64)>>(64-v.Type().Bits()))
			return
		}
		v.SetUint(i.Uint64())
	case !i.IsInt64() || v.OverflowInt(i.Int64()):
		d.fault(at, path, "%s: %s, use a smaller whole number", path, n.text)
	default:
		v.SetInt(i.Int64())
	}
}

// self lets a type read its own YAML. Before that, it reports numbers that are not finite, and unknown keys.
func (d *decoder) self(into selfDecoding, n *node, t reflect.Type, path string, at Origin) {
	before := len(d.faults)
	plain := d.plain(n, t, path, at)
	if len(d.faults) > before {
		d.excused[path] = true
	}
	err := into.UnmarshalYAML(func(dst any) error {
		p, ok := dst.(*any)
		if !ok {
			return fmt.Errorf("experiment: %s decodes itself into %T, want *any", t, dst)
		}
		*p = plain
		return nil
	})
	for _, err := range flatten(err) {
		place, text := path, err.Error()
		if key, rest, ok := cutKey(text); ok {
			place, text = join(path, key), rest
		}
		if !d.isExcused(place) {
			origin, known := d.origins[place]
			if !known {
				origin = at
			}
			d.fault(origin, place, "%s: %s%s", place, text, n.below(strings.TrimPrefix(strings.TrimPrefix(place, path), ".")).advice())
		}
		d.excused[path] = true
	}
}

// plain converts the tree to Go values: map[string]any, []any, float64, bool, string. t is used to find unknown keys.
func (d *decoder) plain(n *node, t reflect.Type, path string, at Origin) any {
	for t != nil && t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	switch n.kind {
	case mapNode:
		out := map[string]any{}
		var keys []string
		var index map[string]int
		if t != nil && t.Kind() == reflect.Struct {
			keys, index = fields(t)
		}
		for _, e := range n.pairs {
			key := e.key
			if _, known := index[key]; !known && index != nil {
				if key = d.unknown(e, keys, keys, path); key == "" || n.get(key) != nil {
					continue
				}
			}
			var sub reflect.Type
			if i, known := index[key]; known {
				sub = t.Field(i).Type
			}
			here := join(path, key)
			d.origins[here] = e.at
			if e.value.kind == nullNode && sub != nil {
				d.fault(e.at, here, "%s: no value, want %s, or leave the key out for its default", here, want(sub))
				continue
			}
			out[key] = d.plain(e.value, sub, here, e.at)
		}
		return out
	case listNode:
		out := make([]any, len(n.items))
		for i, item := range n.items {
			out[i] = d.plain(item, nil, fmt.Sprintf("%s[%d]", path, i), item.at)
		}
		return out
	case quotedNode:
		return word(path, n.text)
	case plainNode:
		if b, ok := truth(n.text); ok && t != nil && t.Kind() == reflect.Bool {
			return b
		}
		v := scalar(n.text)
		switch v := v.(type) {
		case nil:
			return word(path, n.text)
		case error:
			d.fault(at, path, "%s: %s, %s", path, n.text, v)
			return 1.0 // the fault is reported; any number prevents further ones
		}
		return v
	}
	return nil
}

// isExcused reports whether the key or a section around it already has a fault.
func (d *decoder) isExcused(path string) bool {
	for {
		if d.excused[path] {
			return true
		}
		i := strings.LastIndexAny(path, ".[")
		if i < 0 {
			return false
		}
		path = path[:i]
	}
}

// want describes in words the values of a type.
func want(t reflect.Type) string {
	if t.Kind() == reflect.Struct && !isSection(t) {
		return "a number or a schedule"
	}
	switch t.Kind() {
	case reflect.Pointer:
		return want(t.Elem())
	case reflect.Bool:
		return "true or false"
	case reflect.String:
		return "text"
	case reflect.Float64, reflect.Float32:
		return "a number"
	case reflect.Slice:
		switch t.Elem().Kind() {
		case reflect.Float64, reflect.Float32:
			return "a list of numbers such as [0.5, 1]"
		case reflect.Int, reflect.Int64:
			return "a list of whole numbers such as [64, 64]"
		case reflect.Slice:
			return "a list of lists"
		}
		return "a list"
	case reflect.Struct:
		return "a section"
	}
	return "a whole number"
}

func fieldNames(t reflect.Type) []string {
	names, _ := fields(t)
	return names
}

// flatten splits joined errors.
func flatten(err error) []error {
	if err == nil {
		return nil
	}
	if joined, ok := err.(interface{ Unwrap() []error }); ok {
		var out []error
		for _, e := range joined.Unwrap() {
			out = append(out, flatten(e)...)
		}
		return out
	}
	return []error{err}
}

// cutKey splits the text of an error into the key path and the rest.
func cutKey(text string) (key, rest string, ok bool) {
	m := keyForm.FindString(text)
	if m == "" {
		return "", text, false
	}
	return strings.TrimSuffix(m, ": "), text[len(m):], true
}
