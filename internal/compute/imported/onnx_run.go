package imported

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/encoding/protowire"
)

// onnxScope maps names to values in a graph. An inner graph also sees the names of the graph around it.
type onnxScope struct {
	b      *builder
	file   *onnxFile
	opset  int
	values map[string]value
	outer  *onnxScope
	depth  int
}

func (s *onnxScope) find(name string) (value, bool) {
	for ; s != nil; s = s.outer {
		if v, ok := s.values[name]; ok {
			return v, true
		}
	}
	return value{}, false
}

// run builds the nodes of a graph and returns the values of its outputs.
func (s *onnxScope) run(nodes []*onnxNode, outputs []string) []value {
	for _, n := range nodes {
		s.build(n)
	}
	out := make([]value, len(outputs))
	for i, name := range outputs {
		v, ok := s.find(name)
		if !ok {
			panic(fmt.Errorf("its result %q is made by no operation", name))
		}
		out[i] = v
	}
	s.b.noteUses(out)
	return out
}

// fault is an error in one operation. Enclosing operations pass it on unchanged.
type fault struct {
	error
	placed bool // the text already has the line of Python
}

func (f fault) Unwrap() error { return f.error }

// build adds one operation.
func (s *onnxScope) build(n *onnxNode) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case fault:
			panic(r)
		default:
			text, _, _ := strings.Cut(fmt.Sprint(r), "\n") // GoMLX's panics carry a stack trace
			name := n.op
			if !isONNX(n.domain) {
				name = n.domain + "." + n.op
			}
			if n.line != "" {
				text += " (" + n.line + ")"
			} else if n.name != "" {
				text += fmt.Sprintf(" (node %s)", n.name)
			}
			panic(fault{error: fmt.Errorf("operation %s: %s", name, text)})
		}
	}()
	c := &onnxCall{onnxNode: n, scope: s, b: s.b, in: make([]value, len(n.in)), asked: make([]bool, len(n.in)), read: map[string]bool{}}
	for i, name := range n.in {
		if name == "" {
			continue
		}
		v, ok := s.find(name)
		if !ok {
			panic(fmt.Errorf("its operand %q is made by no operation before it", name))
		}
		c.in[i] = v
	}
	out := s.b.step(n, c.in, c.compute)
	for i, name := range n.out {
		if name == "" {
			continue
		}
		if i >= len(out) {
			panic(fmt.Errorf("its result %d is not known here", i+1))
		}
		s.values[name] = out[i]
	}
}

// compute builds the results of the operation.
func (c *onnxCall) compute() (out []value) {
	n, s := c.onnxNode, c.scope
	if f := s.file.functions[[2]string{n.domain, n.op}]; f != nil {
		out = c.call(f)
	} else if op := onnxOps[n.op]; op != nil && (isONNX(n.domain) || n.domain == "com.microsoft" && n.op == "Gelu") {
		out = []value{op(c)}
	} else if op := kelvinOps[n.op]; op != nil && (n.domain == "kelvin" || n.domain == "com.microsoft") {
		out = []value{op(c)}
	} else if op := onnxMany[n.op]; op != nil && isONNX(n.domain) {
		out = op(c)
	} else if why := onnxRefused[n.op]; why != "" {
		panic(errors.New(why))
	} else {
		panic(errors.New("not known here, want the same by other operations"))
	}
	c.complete()
	c.typed(out)
	s.b.count(c.in, out)
	s.b.observe(n.op, out)
	return out
}

// onnxMeaningless has attributes that can be ignored: how something is computed, what happens in training, descriptions of results that an
// energy does not use, and options of a missing operand.
var onnxMeaningless = map[string]string{
	"Attention":          "softmax_precision qk_matmul_output_mode",
	"BatchNormalization": "momentum spatial",
	"Cast":               "saturate round_mode",
	"CastLike":           "saturate round_mode",
	"Dropout":            "seed ratio",
	"GRU":                "hidden_size",
	"Gemm":               "beta",
	"GridSample":         "align_corners",
	"GroupNormalization": "stash_type",
	"If":                 "then_branch else_branch",
	"LSTM":               "hidden_size",
	"LayerNormalization": "stash_type",
	"MaxPool":            "storage_order",
	"Pad":                "value",
	"RMSNormalization":   "stash_type",
	"RNN":                "hidden_size",
	"Resize":             "antialias coordinate_transformation_mode cubic_coeff_a exclude_outside extrapolation_value keep_aspect_ratio_policy mode nearest_mode",
	"Shape":              "start end",
	"SplitToSequence":    "keepdims",
	"TopK":               "sorted",
}

// The operations that can leave the range of a type, and those whose results have another type.
var (
	onnxArithmetic = set("Add Sub Mul Div Neg Abs Sum Pow Mod Mean ReduceSum ReduceProd ReduceSumSquare ReduceL1 CumSum MatMul Gemm Einsum")
	onnxOwnType    = set("Cast CastLike Constant ConstantOfShape EyeLike Shape Size ArgMax ArgMin NonZero SequenceLength If Identity")
)

// typed sets the type that whole numbers have in the file. For nearly all operations it is the type of the first operand.
func (c *onnxCall) typed(out []value) {
	from := map[string]int{"Where": 1, "OneHot": 2}[c.op]
	if from >= len(c.in) || c.in[from].kind != integer || c.in[from].whole.width == 0 || onnxOwnType[c.op] || !isONNX(c.domain) {
		return
	}
	for i, v := range out {
		if v.kind == integer && onnxArithmetic[c.op] {
			out[i] = c.b.fit(v, c.in[from].whole)
		} else if v.kind == integer && v.list == nil {
			out[i].whole = c.in[from].whole
		}
	}
}

// complete panics if an operation has attributes or operands that its implementation did not read. Later versions and other exporters may
// add some.
func (c *onnxCall) complete() {
	for _, name := range slices.Sorted(maps.Keys(c.attrs)) {
		if !c.read[name] && !slices.Contains(strings.Fields(onnxMeaningless[c.op]), name) {
			panic(fmt.Errorf("its attribute %s is not known here, want the same by other operations", name))
		}
	}
	for i, v := range c.in {
		if v.ok() && !c.asked[i] {
			panic(fmt.Errorf("its operand %d is not known here, want the same by other operations", i+1))
		}
	}
}

// call builds a function of the file, which has its own names.
func (c *onnxCall) call(f *onnxFunction) []value {
	c.every()
	for name := range c.attrs {
		c.read[name] = true
	}
	if c.scope.depth >= maxNested {
		panic(errNested)
	}
	inner := &onnxScope{b: c.b, file: c.scope.file, opset: f.opset, values: map[string]value{}, depth: c.scope.depth + 1}
	for i, name := range f.inputs {
		if i < len(c.in) && c.in[i].ok() {
			inner.values[name] = c.in[i]
		}
	}
	attrs := maps.Clone(f.attrs)
	maps.Copy(attrs, c.attrs)
	nodes := make([]*onnxNode, len(f.nodes))
	for i, n := range f.nodes {
		own := *n
		own.attrs = map[string]*onnxAttr{}
		for name, a := range n.attrs {
			if a.ref == "" {
				own.attrs[name] = a
			} else if given := attrs[a.ref]; given != nil {
				own.attrs[name] = given
			}
		}
		own.in = slices.Clone(n.in)
		for k, name := range own.in {
			if i := slices.Index(f.inputs, name); i >= 0 && (i >= len(c.in) || !c.in[i].ok()) {
				own.in[k] = "" // left out by the caller
			}
		}
		if own.line == "" {
			own.line = c.line
		}
		nodes[i] = &own
	}
	return inner.run(nodes, f.outputs)
}

// branch builds a graph that is an attribute.
func (c *onnxCall) branch(g *onnxGraph) []value {
	inner := &onnxScope{b: c.b, file: c.scope.file, opset: c.scope.opset, values: map[string]value{}, outer: c.scope, depth: c.scope.depth + 1}
	for _, t := range g.tensors {
		inner.values[t.name] = c.b.read(t)
	}
	return inner.run(g.nodes, g.outputs)
}

// onnxCall is one operation with its operands.
type onnxCall struct {
	*onnxNode
	scope *onnxScope
	b     *builder
	in    []value // read by has, arg or every, which record the access
	asked []bool
	read  map[string]bool // attributes that attr read
}

// has reports whether operand i is there.
func (c *onnxCall) has(i int) bool {
	if i >= len(c.in) || !c.in[i].ok() {
		return false
	}
	c.asked[i] = true
	return true
}

// every returns all operands, for operations that take any number.
func (c *onnxCall) every() []value {
	for i := range c.in {
		c.asked[i] = true
	}
	return c.in
}

// attr returns an attribute; nil if it is left out.
func (c *onnxCall) attr(name string) *onnxAttr {
	c.read[name] = true
	return c.attrs[name]
}

// arg returns an operand that must be there.
func (c *onnxCall) arg(i int) value {
	if !c.has(i) {
		panic(fmt.Errorf("operand %d is missing", i+1))
	}
	return c.in[i]
}

func (c *onnxCall) int(name string, otherwise int) int {
	if a := c.attr(name); a != nil {
		return a.i
	}
	return otherwise
}

func (c *onnxCall) float(name string, otherwise float64) float64 {
	if a := c.attr(name); a != nil {
		return a.f
	}
	return otherwise
}

func (c *onnxCall) text(name, otherwise string) string {
	if a := c.attr(name); a != nil {
		return a.s
	}
	return otherwise
}

// list returns the whole numbers of an attribute; nil if it is left out.
func (c *onnxCall) list(name string) []int {
	if a := c.attr(name); a != nil {
		return slices.Clone(a.ints)
	}
	return nil
}

// ints returns whole numbers that are an operand in newer versions and an attribute in older ones; nil if both are missing.
func (c *onnxCall) ints(i int, name string) []int {
	if list := c.list(name); !c.has(i) {
		return list
	}
	if c.in[i].known == nil {
		panic(fmt.Errorf("its %s depend on the states, use sizes that are the same for all", name))
	}
	return c.in[i].known.ints()
}

// number returns an operand that must be a constant with one number.
func (c *onnxCall) number(i int, name string) float64 {
	v := c.arg(i)
	if v.known == nil || len(v.known.data) != 1 {
		panic(fmt.Errorf("its %s is not one known number", name))
	}
	return v.known.data[0]
}

// axisOf converts an axis that may be negative, which counts from the end, to an index from 0.
func axisOf(axis, rank int) int {
	if axis < -rank || axis >= rank {
		panic(fmt.Errorf("axis %d of an array with %d", axis, rank))
	}
	if axis < 0 {
		axis += rank
	}
	return axis
}

func axesOf(axes []int, rank int) []int {
	out := make([]int, len(axes))
	for i, a := range axes {
		out[i] = axisOf(a, rank)
	}
	return out
}

// maxOutside limits the data from other files. It is the limit that protobuf has for the model's own file.
const maxOutside = 2 << 30

// Whole returns the content of a model's file, including numbers that are in other files: by default torch.onnx.export writes
// energy.onnx.data next to energy.onnx. read returns the content of a file by its path from the folder of the model. If there are no other
// files, the content is unchanged.
//
// The entries are those of ONNX's external data: location, and offset and length in bytes, which may be left out.
func Whole(content []byte, read func(path string) ([]byte, error)) ([]byte, error) {
	if foreign(content) != "" || !bytes.Contains(content, []byte("location")) {
		return content, nil
	}
	files, total := map[string][]byte{}, 0
	var failed error
	tensor := &message{change: func(b []byte) ([]byte, error) {
		out, err := inside(b, func(path string, from, n int) ([]byte, error) {
			if !filepath.IsLocal(filepath.FromSlash(path)) {
				return nil, fmt.Errorf("its numbers are in %.200q, want a file in the folder of the model", path)
			}
			if _, known := files[path]; !known {
				var err error
				if files[path], err = read(path); err != nil {
					return nil, fmt.Errorf("its numbers are in another file: %w: put both files in one folder, or use torch.onnx.export(…, external_data=False)", err)
				}
			}
			all := files[path]
			if n < 0 {
				n = len(all) - from
			}
			if from < 0 || n < 0 || from > len(all) || n > len(all)-from {
				return nil, fmt.Errorf("its numbers are %d bytes from byte %d on of %s, which has %d: use the two files of one export", n, from, path, len(all))
			}
			if total += n; total > maxOutside {
				return nil, fmt.Errorf("its numbers are more than %d bytes", maxOutside)
			}
			return all[from : from+n], nil
		})
		failed = errors.Join(failed, err)
		return out, err
	}}
	graph, attr := &message{}, &message{}
	node := &message{in: map[protowire.Number]*message{5: attr}}
	attr.in = map[protowire.Number]*message{5: tensor, 6: graph, 10: tensor, 11: graph}
	graph.in = map[protowire.Number]*message{1: node, 5: tensor}
	var out bytes.Buffer
	err := strip(&out, content, &message{in: map[protowire.Number]*message{7: graph, 25: {in: map[protowire.Number]*message{7: node}}}})
	switch {
	case failed != nil:
		return nil, failed
	case err != nil:
		return content, nil // reading the file reports the error
	}
	return out.Bytes(), nil
}

// inside copies the numbers of a tensor into it if they are in another file.
func inside(b []byte, read func(path string, from, n int) ([]byte, error)) ([]byte, error) {
	var out []byte
	name, path, from, n := "", "", 0, -1
	for rest := b; len(rest) > 0; {
		field, kind, size := protowire.ConsumeField(rest)
		if size < 0 {
			return nil, protowire.ParseError(size)
		}
		whole := rest[:size]
		rest = rest[size:]
		_, _, k := protowire.ConsumeTag(whole)
		var text []byte
		if kind == protowire.BytesType {
			text, _ = protowire.ConsumeBytes(whole[k:])
		}
		switch field {
		case 13:
			key, value, err := entry(text)
			switch key {
			case "location":
				path = value
			case "offset":
				from, err = strconv.Atoi(value)
			case "length":
				n, err = strconv.Atoi(value)
			}
			if err != nil {
				return nil, err
			}
			continue
		case 14:
			continue
		case 8:
			name = string(text)
		}
		out = append(out, whole...)
	}
	if path == "" {
		return b, nil
	}
	numbers, err := read(path, from, n)
	if err != nil {
		return nil, fmt.Errorf("tensor %q: %w", name, err)
	}
	return protowire.AppendBytes(protowire.AppendTag(out, 9, protowire.BytesType), numbers), nil
}
