package imported

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"google.golang.org/protobuf/encoding/protowire"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// This file reads the parts of an ONNX file that a model needs. It does not use generated code, since the field numbers of onnx.proto never
// change.

// onnxFile is a model: a graph, and functions that its nodes call by name.
type onnxFile struct {
	graph     onnxGraph
	opset     int
	byKelvin  bool                        // see [ByKelvin]
	functions map[[2]string]*onnxFunction // by domain and name
	declared  []string                    // parameters of the module according to the signature of its graph
	known     map[string]string           // for these, the role that comments of operations mention: parameter, buffer or constant; empty in a stripped file
}

type onnxGraph struct {
	nodes   []*onnxNode
	tensors []*tensor // initial values, in the order of the file
	inputs  []input
	outputs []string
	roles   map[string]string   // roles of the graph's inputs according to torch.onnx.export: PARAMETER, BUFFER … …
	aliases map[string][]string // the other names of tied weights, see namesKey
}

type onnxFunction struct {
	inputs, outputs []string
	attrs           map[string]*onnxAttr // defaults
	nodes           []*onnxNode
	opset           int
}

type onnxNode struct {
	op, domain, name string
	line             string // line of the Python file that it comes from
	comment          string // the operation of PyTorch, %mul : … (args = (%x, %p_scale), …)
	in, out          []string
	attrs            map[string]*onnxAttr
}

type onnxAttr struct {
	f      float64
	i      int
	s      string
	floats []float64
	ints   []int
	texts  []string
	t      *tensor
	g      *onnxGraph
	ref    string // in a function: the attribute of the caller that this one refers to
}

const (
	maxNodes  = 1 << 20
	maxNested = 16
)

var errNested = fmt.Errorf("more than %d graphs in one another", maxNested)

var (
	torchParameter = lazyregexp.New(`: PARAMETER target='([^']+)'`)
	torchInput     = lazyregexp.New(`(?m)^(\w+): [A-Z_]+ target='([^']+)'`)
)

func parseONNX(b []byte) (*onnxFile, error) {
	f := &onnxFile{functions: map[[2]string]*onnxFunction{}, known: map[string]string{}}
	graph, opsets := false, false
	err := fields(b, func(field protowire.Number, _ uint64, b []byte) (err error) {
		switch field {
		case 2:
			f.byKelvin = f.byKelvin || string(b) == goProducer
		case 7:
			graph = true
			err = f.graph.parse(b, f, 0)
		case 8:
			opsets = true
			err = opset(b, &f.opset)
		case 14:
			f.byKelvin = f.byKelvin || bytes.Contains(b, []byte(exporterKey))
		case 25:
			err = f.parseFunction(b)
		}
		return err
	})
	if err == nil && (!graph || !opsets || len(f.graph.outputs) == 0) {
		err = errNoModel
	}
	return f, err
}

// opset reads the version of ONNX's own operations.
func opset(b []byte, into *int) error {
	domain, version := "", 0
	err := fields(b, func(field protowire.Number, n uint64, b []byte) error {
		switch field {
		case 1:
			domain = string(b)
		case 2:
			version = int(n)
		}
		return nil
	})
	if isONNX(domain) {
		*into = version
	}
	return err
}

func isONNX(domain string) bool { return domain == "" || domain == "ai.onnx" }

func (g *onnxGraph) parse(b []byte, f *onnxFile, depth int) error {
	if depth > maxNested {
		return errNested
	}
	g.roles, g.aliases = map[string]string{}, map[string][]string{}
	return fields(b, func(field protowire.Number, _ uint64, b []byte) error {
		switch field {
		case 1:
			n, err := parseONNXNode(b, f, depth)
			if g.nodes = append(g.nodes, n); len(g.nodes) > maxNodes {
				return fmt.Errorf("more than %d operations", maxNodes)
			}
			return err
		case 5:
			t, err := parseONNXTensor(b)
			g.tensors = append(g.tensors, t)
			return err
		case 15:
			return errors.New("it has sparse tensors, want dense ones")
		case 16: // the signature has a line `p_name: PARAMETER target='name'` for each
			for _, m := range torchParameter.FindAllSubmatch(b, -1) {
				f.declared = append(f.declared, string(m[1]))
			}
			for _, m := range torchInput.FindAllSubmatch(b, -1) {
				f.known[string(m[2])] = string(m[1])
			}
		case 11, 12, 13:
			in, role, aliases, err := parseONNXValue(b)
			switch field {
			case 11:
				g.inputs = append(g.inputs, in)
			case 12:
				g.outputs = append(g.outputs, in.name)
			}
			if role != "" {
				g.roles[in.name] = role
			}
			if aliases != nil {
				g.aliases[in.name] = aliases
			}
			return err
		}
		return nil
	})
}

// namesKey is the key under which Kelvin's exporter lists all names of a tied weight, one a line. The file has it under one of them.
const namesKey = "kelvin.names"

// parseONNXValue reads the type of a value. A dimension without a fixed size is −1.
func parseONNXValue(b []byte) (in input, role string, aliases []string, err error) {
	in.dims = nil
	err = fields(b, func(field protowire.Number, _ uint64, b []byte) error {
		switch field {
		case 1:
			in.name = string(b)
		case 2:
			return fields(b, func(field protowire.Number, _ uint64, b []byte) error {
				if field != 1 {
					return nil // no tensor
				}
				return fields(b, func(field protowire.Number, n uint64, b []byte) error {
					switch field {
					case 1:
						in.kind, in.double = onnxTypes[int(n)].kind, int(n) == 11
					case 2:
						in.dims = []int{}
						return fields(b, func(_ protowire.Number, _ uint64, b []byte) error {
							d := -1
							err := fields(b, func(field protowire.Number, n uint64, _ []byte) error {
								if field == 1 {
									d = int(int64(n))
								}
								return nil
							})
							in.dims = append(in.dims, d)
							return err
						})
					}
					return nil
				})
			})
		case 4:
			key, value, err := entry(b)
			if strings.HasSuffix(key, "graph_signature.InputSpec.kind") {
				role = value
			}
			if key == namesKey {
				aliases = strings.Split(value, "\n")
			}
			return err
		}
		return nil
	})
	return in, role, aliases, err
}

func (f *onnxFile) parseFunction(b []byte) error {
	fn := &onnxFunction{attrs: map[string]*onnxAttr{}}
	var name, domain string
	err := fields(b, func(field protowire.Number, _ uint64, b []byte) (err error) {
		switch field {
		case 1:
			name = string(b)
		case 4:
			fn.inputs = append(fn.inputs, string(b))
		case 5:
			fn.outputs = append(fn.outputs, string(b))
		case 7:
			var n *onnxNode
			n, err = parseONNXNode(b, f, 0)
			fn.nodes = append(fn.nodes, n)
		case 9:
			err = opset(b, &fn.opset)
		case 10:
			domain = string(b)
		case 11:
			err = parseONNXAttr(b, f, 0, fn.attrs)
		}
		return err
	})
	f.functions[[2]string{domain, name}] = fn
	return err
}

func parseONNXNode(b []byte, f *onnxFile, depth int) (*onnxNode, error) {
	n := &onnxNode{attrs: map[string]*onnxAttr{}}
	err := fields(b, func(field protowire.Number, _ uint64, b []byte) error {
		switch field {
		case 1:
			n.in = append(n.in, string(b))
		case 2:
			n.out = append(n.out, string(b))
		case 3:
			n.name = string(b)
		case 4:
			n.op = string(b)
		case 5:
			return parseONNXAttr(b, f, depth, n.attrs)
		case 6:
			if line := pythonLine(string(b)); line != "" {
				n.line = line
			}
		case 7:
			n.domain = string(b)
		case 9:
			key, value, err := entry(b)
			if strings.HasSuffix(key, "stack_trace") {
				n.line = pythonLine(value)
			} else if strings.HasSuffix(key, "fx_node") {
				n.comment = value
			}
			return err
		}
		return nil
	})
	return n, err
}

func parseONNXAttr(b []byte, f *onnxFile, depth int, into map[string]*onnxAttr) error {
	a := &onnxAttr{}
	var name string
	err := fields(b, func(field protowire.Number, n uint64, b []byte) (err error) {
		switch field {
		case 1:
			name = string(b)
		case 2:
			a.f = float64(math.Float32frombits(uint32(n)))
		case 3:
			a.i = int(int64(n))
		case 4:
			a.s = string(b)
		case 5:
			a.t, err = parseONNXTensor(b)
		case 6:
			a.g = &onnxGraph{}
			err = a.g.parse(b, f, depth+1)
		case 7:
			if b == nil {
				a.floats = append(a.floats, float64(math.Float32frombits(uint32(n))))
			}
			a.floats = append(a.floats, decode(b, onnxTypes[1])...)
		case 8:
			a.ints, err = varints(a.ints, n, b)
		case 9:
			a.texts = append(a.texts, string(b))
		case 21:
			a.ref = string(b)
		}
		return err
	})
	into[name] = a
	return err
}

func parseONNXTensor(b []byte) (*tensor, error) {
	t := &tensor{}
	code := 0
	var ints []int
	external := false
	err := fields(b, func(field protowire.Number, n uint64, b []byte) (err error) {
		switch field {
		case 1:
			t.dims, err = varints(t.dims, n, b)
		case 2:
			code = int(n)
		case 4, 10:
			if b == nil { // not packed
				width := 4 + 4*int(field/10)
				for range width {
					b, n = append(b, byte(n)), n>>8
				}
			}
			t.raw = append(t.raw, b...)
		case 5, 7, 11:
			ints, err = varints(ints, n, b)
		case 8:
			t.name = string(b)
		case 9:
			t.raw = b
		case 13:
			external = true
		case 14:
			external = external || n == 1
		}
		return err
	})
	if err != nil {
		return t, err
	}
	var ok bool
	if t.elem, ok = onnxTypes[code]; !ok {
		return t, fmt.Errorf("tensor %q: numbers of ONNX's type %d, want float, integer or bool", t.name, code)
	}
	if external {
		return t, fmt.Errorf("tensor %q: its numbers are in another file, want one file: torch.onnx.export(…, external_data=False)", t.name)
	}
	if t.raw == nil && ints != nil {
		for _, v := range ints {
			for range t.elem.width {
				t.raw, v = append(t.raw, byte(v)), v>>8
			}
		}
	}
	return t, t.check()
}

var onnxTypes = map[int]elem{
	1: {float, 4, 'f'}, 2: {integer, 1, 'u'}, 3: {integer, 1, 'i'}, 4: {integer, 2, 'u'}, 5: {integer, 2, 'i'}, 6: {integer, 4, 'i'}, 7: {integer, 8, 'i'},
	9: {boolean, 1, 'u'}, 10: {float, 2, 'f'}, 11: {float, 8, 'f'}, 12: {integer, 4, 'u'}, 13: {integer, 8, 'u'}, 16: {float, 2, 'b'},
}

// fields calls f for each field of a message; n is the value of a number, b that of text or of a message.
func fields(b []byte, f func(field protowire.Number, n uint64, b []byte) error) error {
	for len(b) > 0 {
		field, kind, n := protowire.ConsumeTag(b)
		if n < 0 {
			return protowire.ParseError(n)
		}
		b = b[n:]
		var number uint64
		var content []byte
		switch kind {
		case protowire.VarintType:
			number, n = protowire.ConsumeVarint(b)
		case protowire.Fixed32Type:
			var v uint32
			v, n = protowire.ConsumeFixed32(b)
			number = uint64(v)
		case protowire.Fixed64Type:
			number, n = protowire.ConsumeFixed64(b)
		case protowire.BytesType:
			content, n = protowire.ConsumeBytes(b)
			if content == nil {
				content = []byte{}
			}
		default:
			return errors.New("a group of fields")
		}
		if n < 0 {
			return protowire.ParseError(n)
		}
		b = b[n:]
		if err := f(field, number, content); err != nil {
			return err
		}
	}
	return nil
}

// varints reads a repeated whole number, packed or not.
func varints(to []int, n uint64, b []byte) ([]int, error) {
	if b == nil {
		return append(to, int(int64(n))), nil
	}
	for len(b) > 0 {
		v, k := protowire.ConsumeVarint(b)
		if k < 0 {
			return to, protowire.ParseError(k)
		}
		to, b = append(to, int(int64(v))), b[k:]
	}
	return to, nil
}

// entry reads a key-value pair of texts.
func entry(b []byte) (key, value string, err error) {
	err = fields(b, func(field protowire.Number, _ uint64, b []byte) error {
		switch field {
		case 1:
			key = string(b)
		case 2:
			value = string(b)
		}
		return nil
	})
	return key, value, err
}

var (
	pythonFrame = lazyregexp.New(`File "([^"\n]*)", line (\d+)[^\n]*(?:\n\s+([^\n]+))?`)
	pythonShort = lazyregexp.New(`([^\s(]+\.py)\((\d+)\)`) // form of the older exporter
)

// pythonLine returns the innermost line of a stack trace that is in the user's own code, without the folders of the machine.
func pythonLine(trace string) string {
	for _, m := range slices.Backward(pythonFrame.FindAllStringSubmatch(trace, -1)) {
		if !strings.Contains(m[1], "site-packages") {
			return strings.TrimSuffix(fmt.Sprintf("%s line %s: %s", m[1][strings.LastIndexAny(m[1], `/\`)+1:], m[2], strings.TrimSpace(m[3])), ": ")
		}
	}
	for _, m := range pythonShort.FindAllStringSubmatch(trace, -1) {
		if !strings.Contains(m[1], "site-packages") {
			return fmt.Sprintf("%s line %s", m[1][strings.LastIndexAny(m[1], `/\`)+1:], m[2])
		}
	}
	return ""
}
