package imported

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"google.golang.org/protobuf/encoding/protowire"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// ReadONNX reads a model from the content of an ONNX file, as torch.onnx.export writes it.
//
// Parameters have their names in the module. The current exporter marks parameters and buffers, and then only parameters are trained. In
// other files all arrays of floating-point numbers are trained, except for the statistics of batch norms.
func ReadONNX(content []byte) (*Model, error) {
	if what := foreign(content); what != "" {
		return nil, fmt.Errorf("%s, want a model that torch.onnx.export wrote", what)
	}
	f, err := parseONNX(content)
	if err != nil {
		return nil, fmt.Errorf("no ONNX, or damaged: %w", err)
	}
	if err := f.readable(); err != nil {
		return nil, err
	}
	m := &Model{Format: "onnx"}
	known := map[string]bool{}
	for _, t := range f.graph.tensors {
		if known[t.name] {
			return nil, fmt.Errorf("tensor %q twice", t.name)
		}
		known[t.name] = true
		t.aliases = f.graph.aliases[t.name]
	}
	for _, in := range f.graph.inputs {
		switch {
		case !known[in.name]:
			m.inputs = append(m.inputs, in)
		case len(f.graph.roles) > 0: // older files list initial values among the inputs
			return nil, fmt.Errorf("its input %q has the name of a parameter, and the exporter has made one of the two: use another name for the argument of forward", in.name)
		}
	}
	switch strings.Join(f.graph.outputs, ", ") {
	case "log_prob, energy", "log_prob, energy, gradient", "energy, gradient": // Kelvin has exported a trained model.
		f.graph.outputs = []string{"energy"}
	}
	if len(f.graph.outputs) != 1 {
		return nil, fmt.Errorf("its results are %s, want one: let forward return the energy alone", strings.Join(f.graph.outputs, ", "))
	}
	if len(f.graph.roles) == 0 {
		f.graph.part()
	}
	statistics := f.graph.statistics()
	for _, t := range f.graph.tensors {
		role := f.graph.roles[t.name]
		trained := t.elem.kind == float && !statistics[t.name]
		if len(f.graph.roles) > 0 {
			trained = t.elem.kind == float && role == "PARAMETER"
		}
		switch {
		case trained && len(f.graph.roles) == 0 && folded(t.name):
			if size(t.dims) > 1 {
				return nil, fmt.Errorf("tensor %q has lost its name, and could not be trained or handed back: use torch.onnx.export(…, dynamo=True, optimize=False), or do_constant_folding=False and training=TrainingMode.PRESERVE in the older exporter", t.name)
			}
			m.fixed, m.nameless = append(m.fixed, t), append(m.nameless, t) // a buffer or a parameter with one number: the file does not say
		case trained:
			m.params = append(m.params, t)
		default:
			m.fixed = append(m.fixed, t)
		}
	}
	// The exporter leaves out parameters that are not used. It also leaves out those that it replaced by a computed value; then the file
	// has numbers without a name.
	nameless := slices.ContainsFunc(m.fixed, func(t *tensor) bool { return t.elem.kind == float && f.graph.roles[t.name] == "" })
	for _, name := range f.declared {
		if !known[name] && nameless {
			return nil, fmt.Errorf("parameter %q was folded into a constant, and %w", name, errOptimized)
		}
	}
	if err := f.optimized(m.params, m.fixed); err != nil {
		return nil, err
	}
	m.compute = func(b *builder, in []value, weights map[string]value) []value {
		s := &onnxScope{b: b, file: f, opset: f.opset, values: weights}
		for i, v := range in {
			s.values[m.inputs[i].name] = v
		}
		return s.run(f.graph.nodes, f.graph.outputs)
	}
	return m, nil
}

// The versions of ONNX's operations that can be read, up to the newest one that was tested.
const (
	oldestONNX = 7
	newestONNX = 29
)

// readable returns an error unless the operations of a file and of its functions have versions that can be read.
func (f *onnxFile) readable() error {
	versions := []int{f.opset}
	for _, fn := range f.functions {
		if fn.opset > 0 { // 0 if it only has operations of other sets
			versions = append(versions, fn.opset)
		}
	}
	for _, v := range versions {
		if v < oldestONNX || v > newestONNX {
			return fmt.Errorf("version %d of ONNX's operations, want %d to %d: torch.onnx.export(…, opset_version=20), or onnx.version_converter", v, oldestONNX, newestONNX)
		}
	}
	return nil
}

// part separates parameters that the older exporter merged. If several have equal initial values, as biases do, it writes the values once,
// and names the others by Identity nodes.
func (g *onnxGraph) part() {
	first := map[string]*tensor{}
	for _, t := range g.tensors {
		first[t.name] = t
	}
	g.nodes = slices.DeleteFunc(g.nodes, func(n *onnxNode) bool {
		if n.op != "Identity" || len(n.in) != 1 || len(n.out) != 1 || first[n.in[0]] == nil || first[n.in[0]].elem.kind != float || folded(n.out[0]) {
			return false
		}
		own := *first[n.in[0]]
		own.name = n.out[0]
		first[own.name] = &own
		g.tensors = append(g.tensors, &own)
		return true
	})
}

// statistics returns the names of the means and variances of batch norms.
func (g *onnxGraph) statistics() map[string]bool {
	out := map[string]bool{}
	for _, n := range g.nodes {
		if n.op == "BatchNormalization" && len(n.in) >= 5 {
			out[n.in[3]], out[n.in[4]] = true, true
		}
	}
	return out
}

// folded reports whether the older exporter invented the name, for a value that it had computed from parameters.
func folded(name string) bool {
	return strings.HasPrefix(name, "onnx::") || strings.HasPrefix(name, "/") || !slices.ContainsFunc([]rune(name), func(r rune) bool { return r < '0' || r > '9' })
}

// Strip removes stack traces and comments from the content of a model's file. The model does not need them, and they reveal folders of the
// machine that wrote it. Equal models then have equal bytes, wherever they were exported.
func Strip(content []byte) ([]byte, error) {
	if what := foreign(content); strings.HasPrefix(what, "a text of MLIR") {
		return stripHLO(content), nil
	} else if what != "" {
		return content, nil // reading the file reports the error
	}
	if _, err := ReadONNX(content); errors.Is(err, errOptimized) { // this can only be detected by the comments
		return nil, err
	}
	return stripONNX(content)
}

const foreignWeights = "a file of safetensors, which only holds weights"

// foreign names the format of a file that is not a model.
func foreign(content []byte) string {
	// Safetensors begin with the length of their header, whose bytes may be those of a prefix below: 640 is that of a pickle.
	const lengthBytes = 8
	hasHeader := len(content) > lengthBytes+1 && content[lengthBytes] == '{'
	if hasHeader && binary.LittleEndian.Uint64(content) <= uint64(len(content)-lengthBytes) {
		return foreignWeights
	}
	for _, f := range []struct{ prefix, what string }{
		{"PK\x03\x04", "a zip file: weights of torch.save, or an archive"},
		{"\x80\x02", "a pickle of Python"}, {"\x80\x04", "a pickle of Python"}, {"\x80\x05", "a pickle of Python"},
		{"\x89HDF", "a file of HDF5"}, {"\x93NUMPY", "an array of NumPy"}, {"\x1f\x8b", "a file that gzip made"},
		{"module ", "a text of MLIR: kind: jax reads it"}, {"#loc", "a text of MLIR: kind: jax reads it"}, {"ML\xefR", "bytecode of MLIR"},
		{"version https://git-lfs", "a pointer of Git LFS: `git lfs pull` fetches the file"}, {"<", "a page of the web"}, {"{", "a file of JSON"},
	} {
		if bytes.HasPrefix(content, []byte(f.prefix)) {
			return f.what
		}
	}
	switch {
	case len(content) == 0:
		return "an empty file"
	case hasHeader: // truncated
		return foreignWeights
	}
	return ""
}

var errNoModel = errors.New("no model in it")

// stripONNX is [Strip] for ONNX: it removes stack traces, names of files and comments.
func stripONNX(b []byte) ([]byte, error) {
	var out bytes.Buffer
	err := strip(&out, b, stripped)
	return out.Bytes(), err
}

// message says which fields of a protobuf message are removed, and which contain messages to be stripped.
type message struct {
	gone map[protowire.Number]bool
	in   map[protowire.Number]*message
	// entry marks a key-value pair, which is removed unless its key is needed.
	entry bool
	// change returns the new content of a message; nil if it is not changed.
	change func(b []byte) ([]byte, error)
}

var stripped = func() *message {
	gone := func(n ...protowire.Number) map[protowire.Number]bool {
		m := map[protowire.Number]bool{}
		for _, f := range n {
			m[f] = true
		}
		return m
	}
	pairs := &message{entry: true}
	value := &message{gone: gone(3), in: map[protowire.Number]*message{4: pairs}}
	tensor := &message{gone: gone(12, 16)}
	graph, attr := &message{gone: gone(10)}, &message{gone: gone(13)}
	node := &message{gone: gone(6, 9), in: map[protowire.Number]*message{5: attr}}
	attr.in = map[protowire.Number]*message{5: tensor, 6: graph, 10: tensor, 11: graph}
	graph.in = map[protowire.Number]*message{1: node, 5: tensor, 11: value, 12: value, 13: value, 16: pairs}
	function := &message{gone: gone(8, 12, 14), in: map[protowire.Number]*message{7: node, 11: attr}}
	return &message{gone: gone(6, 14), in: map[protowire.Number]*message{7: graph, 25: function}}
}()

func strip(out *bytes.Buffer, b []byte, m *message) error {
	out.Grow(len(b)) // A buffer that doubles would copy the weights several times.
	for len(b) > 0 {
		field, kind, n := protowire.ConsumeField(b)
		if n < 0 {
			return protowire.ParseError(n)
		}
		whole := b[:n]
		b = b[n:]
		inner := m.in[field]
		switch {
		case m.gone[field]:
		case inner == nil || kind != protowire.BytesType:
			out.Write(whole)
		default:
			_, _, k := protowire.ConsumeTag(whole)
			content, _ := protowire.ConsumeBytes(whole[k:])
			if inner.entry {
				key, value, err := entry(content)
				switch {
				case err != nil:
					return err
				case strings.HasSuffix(key, "InputSpec.kind"), key == namesKey:
					out.Write(whole)
				case torchParameter.MatchString(value): // keep only the names of the parameters
					var names []byte
					for _, found := range torchParameter.FindAllString(value, -1) {
						names = append(append(names, found...), '\n')
					}
					pair := protowire.AppendString(protowire.AppendTag(nil, 1, protowire.BytesType), key)
					pair = protowire.AppendBytes(protowire.AppendTag(pair, 2, protowire.BytesType), names)
					out.Write(protowire.AppendBytes(protowire.AppendTag(nil, field, protowire.BytesType), pair))
				}
				continue
			}
			var part bytes.Buffer
			if inner.change != nil {
				changed, err := inner.change(content)
				if err != nil {
					return err
				}
				out.Write(protowire.AppendVarint(protowire.AppendTag(nil, field, protowire.BytesType), uint64(len(changed))))
				out.Write(changed)
				continue
			}
			if err := strip(&part, content, inner); err != nil {
				return err
			}
			out.Write(protowire.AppendVarint(protowire.AppendTag(nil, field, protowire.BytesType), uint64(part.Len())))
			out.Write(part.Bytes())
		}
	}
	return nil
}

// The exporter's optimizer treats parameters as constants. It replaces what depends only on parameters by unnamed numbers, and merges equal
// arrays of up to 1024 numbers: for example the exponent 2 with a parameter whose initial value is 2, or the weights of two layers. The
// values of the model stay correct, but training would silently be wrong. The comments of the operations still have their original
// arguments.

var errOptimized = errors.New("could not be trained: use torch.onnx.export(…, optimize=False)")

var (
	// literal matches the names that the exporter gives to numbers in the code.
	literal = lazyregexp.New(`^(val|scalar_tensor_default)(_\d+)?$`)
	given   = lazyregexp.New(`%\w+`)
)

// optimized returns an error if the optimizer did that in a file that marks its parameters.
func (f *onnxFile) optimized(params, fixed []*tensor) error {
	if len(f.graph.roles) == 0 {
		return nil
	}
	if !slices.ContainsFunc(f.graph.nodes, func(n *onnxNode) bool { return n.op == "Constant" }) { // without the optimizer, constants are operations
		for _, t := range fixed {
			if t.elem.kind == float && f.graph.roles[t.name] == "" && (size(t.dims) > 1 || !literal.MatchString(t.name)) {
				return fmt.Errorf("the exporter computed %q beforehand, perhaps from parameters, which %w", t.name, errOptimized)
			}
		}
	}
	here, trained := map[string]bool{}, map[string]*tensor{}
	for _, t := range fixed {
		here[t.name] = true
	}
	for _, t := range params {
		here[t.name], trained[t.name] = true, t
	}
	lost := map[string]string{} // parameters that only comments mention
	for name, comment := range f.known {
		if !here[name] {
			lost["%"+comment] = name
		}
	}
	uses := map[string]int{}
	for _, n := range f.graph.nodes {
		for _, name := range n.in {
			uses[name]++
		}
	}
	for _, n := range f.graph.nodes {
		_, args, _ := strings.Cut(n.comment, "args = ")
		words := given.FindAllString(args, -1)
		if len(words) == 0 {
			continue
		}
		for _, word := range words {
			if name := lost[word]; slices.Contains(f.declared, name) {
				return fmt.Errorf("the exporter left out parameter %q, or put an equal one in its place, which %w", name, errOptimized)
			}
		}
		replaced := len(words) < len(n.in) || slices.ContainsFunc(words, func(w string) bool { return lost[w] != "" })
		for _, name := range n.in {
			if t := trained[name]; replaced && t != nil && uses[name] > 1 && !slices.Contains(words, "%"+f.known[name]) && size(t.dims) <= 1024 && even(t.values()) {
				return fmt.Errorf("the exporter put parameter %q for an equal constant, which %w", name, errOptimized)
			}
		}
	}
	return nil
}

// even reports whether numbers are evenly spaced or equal, like constants and the results of arange and linspace.
func even(v []float64) bool {
	for i := 2; i < len(v); i++ {
		if math.Abs(v[i]-2*v[i-1]+v[i-2]) > 1e-6*(math.Abs(v[i])+math.Abs(v[i-2])) {
			return false
		}
	}
	return true
}
