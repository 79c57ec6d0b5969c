package imported

import (
	"bytes"
	"encoding/hex"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// hloFunc is a function of a text of StableHLO.
type hloFunc struct {
	args   []string // %arg0 …
	names  []string // their names in Python: p['net'][0]['w']
	types  []hloType
	ops    []hloOp
	result []string
}

// hloOp is one operation, split into the parts of its line.
type hloOp struct {
	op   string   // without stablehlo.
	out  string   // %7, or %7:2 for two results
	in   []string // operands
	text string   // everything after the name
	mark string   // mark of its line in Python: #loc7
	typ  hloType  // type of the result
	// regions are functions inside an operation, which can use the values around them: the function of a reduction, the branches of a
	// condition, or the condition and the body of a loop.
	regions []*hloFunc
}

// body is the operation of the first region: add, maximum …; "" if there is none and it returns one of its operands.
func (o hloOp) body() string {
	switch {
	case len(o.regions) == 0 || len(o.regions[0].ops) == 0:
		return ""
	case len(o.regions[0].ops) > 1:
		return "several operations"
	}
	return o.regions[0].ops[0].op
}

type hloType struct {
	dims []int // −1 if not fixed
	elem elem
}

var (
	hloTensor  = lazyregexp.New(`tensor<((?:[0-9?]+x)*)([a-z][a-zA-Z0-9]*)`)
	hloValue   = lazyregexp.New(`%[\w#]+`)
	hloArg     = lazyregexp.New(`(%arg\d+): (tensor<[^>]*>)(?: \{[^}]*\})?(?: loc\((?:"([^"]*)"|[^)]*)\))?`)
	hloName    = lazyregexp.New(`^[A-Za-z_]\w*`)
	hloNumbers = lazyregexp.New(`-?\d+`)
	hloOpName  = lazyregexp.New(`^"?([\w.]+)"?`)
	hloTypes   = map[string]elem{"f64": {float, 8, 'f'}, "f32": {float, 4, 'f'}, "f16": {float, 2, 'f'}, "bf16": {float, 2, 'b'}, "i1": {boolean, 1, 'u'},
		"i8": {integer, 1, 'i'}, "i16": {integer, 2, 'i'}, "i32": {integer, 4, 'i'}, "i64": {integer, 8, 'i'},
		"ui8": {integer, 1, 'u'}, "ui16": {integer, 2, 'u'}, "ui32": {integer, 4, 'u'}, "ui64": {integer, 8, 'u'}}
)

// hloTypeOf reads the first type of a text.
func hloTypeOf(text string) (t hloType) {
	m := hloTensor.FindStringSubmatch(text)
	if m == nil {
		return t
	}
	t.dims, t.elem = []int{}, hloTypes[m[2]]
	for d := range strings.SplitSeq(strings.TrimSuffix(m[1], "x"), "x") {
		if n, err := strconv.Atoi(d); err == nil {
			t.dims = append(t.dims, n)
		} else if d == "?" {
			t.dims = append(t.dims, -1)
		}
	}
	return t
}

// withoutPlace removes ` loc(…)` from the end of a line.
func withoutPlace(line string) string {
	if i := strings.LastIndex(line, " loc("); i >= 0 && strings.HasSuffix(line, ")") {
		return line[:i]
	}
	return line
}

// hloFrame is a function that continues after a region.
type hloFrame struct {
	f  *hloFunc
	op *hloOp // the operation with the region if its line ends after the region; otherwise it is the last one of f
}

func parseHLO(content []byte) (map[string]*hloFunc, error) {
	funcs := map[string]*hloFunc{}
	var f *hloFunc
	var around []hloFrame
	n := 0
	for raw := range bytes.Lines(content) {
		line := strings.TrimSpace(string(raw))
		if n++; n > maxNodes {
			return nil, fmt.Errorf("more than %d lines", maxNodes)
		}
		if rest, ok := strings.CutPrefix(line, "func.func "); ok {
			name := strings.TrimPrefix(hloCallee.FindString(rest), "@")
			_, args, ok := strings.Cut(rest, "@"+name+"(")
			if !ok {
				return nil, fmt.Errorf("line %d: %.40q", n, line)
			}
			f, around = &hloFunc{}, nil
			head, _, _ := strings.Cut(args, ") -> ")
			for _, a := range hloArg.FindAllStringSubmatch(head, -1) {
				f.args, f.types, f.names = append(f.args, a[1]), append(f.types, hloTypeOf(a[2])), append(f.names, a[3])
			}
			funcs[name] = f
			continue
		}
		if f == nil || line == "" {
			continue
		}
		var err error
		if f, around, err = parseHLOLine(line, f, around); err != nil {
			return nil, fmt.Errorf("line %d: %w", n, err)
		}
	}
	if funcs["main"] == nil || len(funcs["main"].result) == 0 {
		return nil, errNoModel
	}
	return funcs, nil
}

// parseHLOLine adds a line to the function f, or enters or leaves one of its regions.
func parseHLOLine(line string, f *hloFunc, around []hloFrame) (*hloFunc, []hloFrame, error) {
	enter := func(op *hloOp, region *hloFunc) (*hloFunc, []hloFrame, error) {
		if region == nil || len(around) >= maxNested {
			return nil, nil, fmt.Errorf("%.40q: %w", line, errNested)
		}
		return region, append(around, hloFrame{f, op}), nil
	}
	last := func(f *hloFunc) *hloOp {
		if len(f.ops) == 0 {
			return &hloOp{}
		}
		return &f.ops[len(f.ops)-1]
	}
	whole := line
	line = withoutPlace(line)
	var top hloFrame
	if len(around) > 0 {
		top = around[len(around)-1]
	}
	switch {
	case line == "cond {":
		if o := last(f); o.op == "while" {
			return enter(nil, o.regions[0])
		}
		return nil, nil, fmt.Errorf("%.40q without a loop before it", line)
	case line == "} do {" && top.f != nil && top.op == nil && last(top.f).op == "while":
		return last(top.f).regions[1], around, nil
	case strings.HasPrefix(line, "reducer(") && strings.HasSuffix(line, "{"): // (%sum, %x) (%other sum, %y): the sums come first
		region, names := &hloFunc{}, hloArg.FindAllStringSubmatch(whole, -1)
		for first := range 2 {
			for i := first; i < len(names); i += 2 {
				region.args = append(region.args, names[i][1])
			}
		}
		o := last(f)
		o.regions = []*hloFunc{region}
		return enter(nil, region)
	case line == "}" && top.f != nil && top.op == nil:
		last(top.f).mark = hloPlace.FindString(whole[len(line):])
		return top.f, around[:len(around)-1], nil
	case line == "}, {" && top.op != nil:
		region := &hloFunc{}
		top.op.regions = append(top.op.regions, region)
		return region, around, nil
	case strings.HasPrefix(line, "})") && top.op != nil:
		o := top.op
		o.text += line[2:]
		o.mark = hloPlace.FindString(whole[len(line):])
		o.typ = hloTypeOf(line[strings.LastIndex(line, "->")+1:])
		top.f.ops = append(top.f.ops, *o)
		return top.f, around[:len(around)-1], nil
	case strings.HasPrefix(line, "^bb0("):
		for _, a := range hloArg.FindAllStringSubmatch(whole, -1) {
			f.args = append(f.args, a[1])
		}
		return f, around, nil
	}
	if rest, ok := strings.CutPrefix(strings.TrimPrefix(line, "stablehlo."), "return "); ok {
		f.result = hloValue.FindAllString(rest[:strings.LastIndex(rest+" : ", " : ")], -1)
		return f, around, nil
	}
	out, rest, ok := strings.Cut(line, " = ")
	name := hloOpName.FindStringSubmatch(rest)
	if !ok || !strings.HasPrefix(out, "%") || name == nil {
		return f, around, nil
	}
	o := hloOp{op: strings.TrimPrefix(name[1], "stablehlo."), out: out, text: rest[len(name[0]):], mark: hloPlace.FindString(whole[len(line):])}
	operands, _, _ := strings.Cut(o.text, " : ")
	operands, _, _ = strings.Cut(operands, " <{")
	o.in = hloValue.FindAllString(operands, -1)
	if o.op == "while" { // (%iterArg = %arg0, %iterArg_1 = %c)
		var names, in []string
		for i, name := range o.in {
			if i%2 == 0 {
				names = append(names, name)
			} else {
				in = append(in, name)
			}
		}
		o.in, o.regions = in, []*hloFunc{{args: names}, {args: names}}
	}
	if strings.HasSuffix(line, "({") {
		o.regions = []*hloFunc{{}}
		return enter(&o, o.regions[0])
	}
	o.typ = hloTypeOf(o.text[max(strings.LastIndex(o.text, "->"), strings.LastIndex(o.text, " : "), 0):])
	f.ops = append(f.ops, o)
	return f, around, nil
}

// list returns the whole numbers of an attribute, written as dims = [0, 1], dim = 0, or array<i64: 1, 2>; nil if it is missing.
func (o hloOp) list(key string) []int {
	_, rest, ok := strings.Cut(o.text, key+" = ")
	if !ok {
		return nil
	}
	end := " ,:}"
	switch {
	case strings.HasPrefix(rest, "dense<"):
		rest, end = rest[6:], ">"
	case strings.HasPrefix(rest, "array<i64"):
		rest, end = strings.TrimPrefix(rest[9:], ":"), ">"
	case strings.HasPrefix(rest, "[["):
		rest, _, _ = strings.Cut(rest, "]]")
		end = "\n"
	case strings.HasPrefix(rest, "["):
		end = "]"
	}
	if i := strings.IndexAny(rest, end); i >= 0 {
		rest = rest[:i]
	}
	out := []int{}
	for _, n := range hloNumbers.FindAllString(rest, -1) {
		v, err := strconv.Atoi(n)
		if err != nil {
			panic(fmt.Errorf("%s = %s", key, rest))
		}
		out = append(out, v)
	}
	return out
}

// pair returns the two lists of an attribute such as contracting_dims = [1] x [0].
func (o hloOp) pair(key string) (a, b []int) {
	_, rest, ok := strings.Cut(o.text, key+" = ")
	if !ok {
		return nil, nil
	}
	first, second, _ := strings.Cut(rest, " x ")
	return hloOp{text: "k = " + first}.list("k"), hloOp{text: "k = " + second}.list("k")
}

// dense reads the numbers of a constant.
func (o hloOp) dense() *array {
	_, text, ok := strings.Cut(o.text, "dense<")
	text, _, closed := strings.Cut(text, ">")
	if !ok || !closed {
		panic(errors.New("a constant whose numbers are elsewhere"))
	}
	out := &array{kind: o.typ.elem.kind, dims: o.typ.dims}
	n := size(out.dims)
	if raw, ok := strings.CutPrefix(text, `"0x`); ok {
		b, err := hex.DecodeString(strings.Trim(raw, `"`))
		if err != nil {
			panic(err)
		}
		out.data = decode(b, o.typ.elem)
	} else {
		for _, s := range strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune("[], ", r) }) {
			out.data = append(out.data, o.typ.elem.number(s))
		}
	}
	if len(out.data) == 1 && n != 1 {
		return constant(&array{out.kind, []int{}, out.data}).known.expand(out.dims)
	}
	if len(out.data) != n {
		panic(fmt.Errorf("%d numbers for %v", len(out.data), out.dims))
	}
	return out
}

// number reads one number: 1.5e+00, true, or the bits of one, 0xFF800000.
func (e elem) number(s string) float64 {
	if bits, ok := strings.CutPrefix(s, "0x"); ok {
		if v, err := strconv.ParseUint(bits, 16, 64); err == nil {
			raw := make([]byte, e.width)
			for i := range raw {
				raw[i], v = byte(v), v>>8
			}
			return decode(raw, e)[0]
		}
	}
	if s == "true" || s == "false" {
		return truth(s == "true")
	}
	v, err := strconv.ParseFloat(s, 64)
	if err != nil {
		panic(fmt.Errorf("the number %.20q", s))
	}
	return v
}

var (
	hloPlace = lazyregexp.New(`#loc\d+`)
	hloLine  = lazyregexp.New(`^loc\("([^"]+)":(\d+):`)
)

// hloPlaces returns the lines in Python that a text mentions, by their marks: #loc7 = loc("/home/me/energy.py":12:9 to :20). For calls,
// `callsite(#loc7 at #loc5)`, the inner line comes first.
func hloPlaces(content []byte) map[string]string {
	places := map[string]string{}
	for line := range bytes.Lines(content) {
		if mark, text, ok := strings.Cut(strings.TrimSpace(string(line)), " = "); ok && strings.HasPrefix(mark, "#loc") {
			places[mark] = text
		}
	}
	return places
}

// pythonOf returns the line of the user's code for a mark, without the folders of the machine; "" if the text does not have it.
func pythonOf(places map[string]string, mark string, depth int) string {
	text := places[mark]
	if m := hloLine.FindStringSubmatch(text); m != nil && !strings.Contains(m[1], "site-packages") {
		return fmt.Sprintf("%s line %s", m[1][strings.LastIndexAny(m[1], `/\`)+1:], m[2])
	}
	if depth < maxNested {
		for _, next := range hloPlace.FindAllString(text, 8) {
			if line := pythonOf(places, next, depth+1); line != "" {
				return line
			}
		}
	}
	return ""
}
