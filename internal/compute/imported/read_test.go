package imported

import (
	"bytes"
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"
)

func content(t testing.TB, name string) []byte {
	t.Helper()
	b, err := os.ReadFile(filepath.Join("..", "..", "..", "pkg", "models", "testdata", name))
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// A file that is not a model is refused with one line that says what it is.
func TestOtherFilesAreNamed(t *testing.T) {
	whole := content(t, "python/MLP.onnx")
	for _, tc := range []struct{ name, content, want string }{
		{"nothing", "", "an empty file"},
		{"weights of torch.save", "PK\x03\x04archive", "a zip file"},
		{"a pickle", "\x80\x02}q\x00.", "a pickle of Python"},
		{"safetensors", "\x10\x00\x00\x00\x00\x00\x00\x00{\"a\": 1}", "a file of safetensors"},
		{"MLIR", "module @jit_f {}", "a text of MLIR: kind: jax reads it"},
		{"text", "hello, world", "no ONNX, or damaged"},
		{"half a model", string(whole[:len(whole)/2]), "no ONNX, or damaged"},
		{"a pointer of Git LFS", "version https://git-lfs.github.com/spec/v1\n", "a pointer of Git LFS"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			_, err := ReadONNX([]byte(tc.content))
			if err == nil || !strings.Contains(err.Error(), tc.want) || strings.Contains(err.Error(), "\n") {
				t.Errorf("error %v, want one line with %q", err, tc.want)
			}
		})
	}
}

func field(field protowire.Number, content []byte) []byte {
	return protowire.AppendBytes(protowire.AppendTag(nil, field, protowire.BytesType), content)
}

func TestWeightsInAnotherFileAreRefused(t *testing.T) {
	tensor := append(protowire.AppendVarint(protowire.AppendTag(nil, 2, protowire.VarintType), 1), field(8, []byte("net.weight"))...)
	tensor = append(tensor, field(13, field(1, []byte("location")))...)
	model := append(field(8, protowire.AppendVarint(protowire.AppendTag(nil, 2, protowire.VarintType), 20)), field(7, field(5, tensor))...)
	_, err := ReadONNX(model)
	if err == nil || !strings.Contains(err.Error(), `tensor "net.weight": its numbers are in another file`) {
		t.Errorf("error %v, want it to say where the numbers are", err)
	}
}

// The exporter's optimizer merges equal arrays, and precomputes with parameters: training would silently be wrong.
func TestWhatTheOptimizerMergedIsRefused(t *testing.T) {
	for name, want := range map[string]string{"Merged": `"net.4.weight", or put an equal`, "Squared": `"beta" for an equal`, "Computed": "beforehand"} {
		model := content(t, "python/"+name+".onnx")
		_, err := ReadONNX(model)
		_, kept := Strip(model) // a run does not keep the comments, which show it
		for _, err := range []error{err, kept} {
			if err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "optimize=False") {
				t.Errorf("%s: error %v, want one with %q and the way out", name, err, want)
			}
		}
	}
	model := content(t, "python/Twice.onnx")
	stripped, err := Strip(model)
	for _, model := range [][]byte{model, stripped} {
		if m, fault := ReadONNX(model); errors.Join(err, fault) != nil || len(m.params) != 5 {
			t.Errorf("parameters in two places: error %v, want a model with five", errors.Join(err, fault))
		}
	}
}

// Equal models have equal bytes, and a model without its comments is the same model.
func TestStripping(t *testing.T) {
	whole := content(t, "python/CNN.onnx")
	once, err := Strip(whole)
	if err != nil {
		t.Fatal(err)
	}
	if twice, err := Strip(once); err != nil || string(twice) != string(once) {
		t.Errorf("stripped again it is another file: %v", err)
	}
	a, err := ReadONNX(whole)
	if err != nil {
		t.Fatal(err)
	}
	b, err := ReadONNX(once)
	if err != nil || len(a.Params()) != len(b.Params()) {
		t.Errorf("%v, or other parameters", err)
	}
}

func TestWeightsOfAnotherPrecisionAreNoted(t *testing.T) {
	for code, want := range map[int]string{1: "", 10: "half precision", 11: "float64", 16: "half precision"} {
		m := &Model{params: []*tensor{{name: "net.weight", elem: onnxTypes[code]}}}
		if got := strings.Join(m.Notes(), "\n"); (got == "") != (want == "") || !strings.Contains(got, want) {
			t.Errorf("type %d: %q, want a word of %q", code, got, want)
		}
	}
}

func TestKelvinsExportersAreKnownByAMarkThatStripRemoves(t *testing.T) {
	for name, mark := range map[string][]byte{
		"python/MLP.onnx": field(14, append(field(1, []byte(exporterKey)), field(2, []byte("python"))...)),
		"jax/MLP.mlir":    []byte(exporterComment + "\n"),
	} {
		plain := content(t, name)
		marked := append(bytes.Clone(plain), mark...)
		if ByKelvin(plain) || !ByKelvin(marked) {
			t.Errorf("%s: by Kelvin %t, and with the mark %t", name, ByKelvin(plain), ByKelvin(marked))
		}
		want, _ := Strip(plain)
		if got, err := Strip(marked); err != nil || !bytes.Equal(got, want) {
			t.Errorf("%s: the mark changes the stripped file: %v", name, err)
		}
	}
}

// If the older exporter computed a single number, it is not known whether this contains a parameter.
func TestNumbersThatLostTheirNameAreNoted(t *testing.T) {
	whole := content(t, "python/Squared.onnx")
	var out bytes.Buffer
	untold := &message{gone: map[protowire.Number]bool{4: true}} // the older exporter says no roles
	graph := &message{gone: map[protowire.Number]bool{13: true, 16: true}, in: map[protowire.Number]*message{11: untold, 12: untold,
		5: {change: func(b []byte) ([]byte, error) {
			return bytes.Replace(b, field(8, []byte("beta")), field(8, []byte("/Mul")), 1), nil
		}}}}
	if err := strip(&out, whole, &message{in: map[protowire.Number]*message{7: graph}}); err != nil {
		t.Fatal(err)
	}
	m, err := ReadONNX(out.Bytes())
	if err != nil {
		t.Fatal(err)
	}
	if got := strings.Join(m.Notes(), "\n"); !strings.Contains(got, "/Mul") || !strings.Contains(got, "do_constant_folding=False") {
		t.Errorf("%q, want a word of the number and the way out", got)
	}
}

func TestPythonLines(t *testing.T) {
	trace := "File \"/home/me/energy.py\", line 12, in forward\n    return x.foo()\n  File \"/usr/lib/site-packages/torch/nn/linear.py\", line 3, in forward\n    return y"
	if got := pythonLine(trace); got != "energy.py line 12: return x.foo()" {
		t.Errorf("%q", got)
	}
}

func FuzzReadONNX(f *testing.F) {
	for _, name := range []string{"MLP", "RBF", "Quad", "TopK"} {
		f.Add(content(f, "python/"+name+".onnx"))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		if m, err := ReadONNX(b); err == nil {
			_, _ = m.Roles()
			m.Params()
		}
		_, _ = Strip(b)
		_, _ = Whole(b, func(string) ([]byte, error) { return b, nil })
	})
}

func FuzzReadStableHLO(f *testing.F) {
	f.Add(content(f, "jax/MLP.mlir"), content(f, "jax/MLP.safetensors"))
	f.Fuzz(func(t *testing.T, text, weights []byte) {
		first, err := ReadWeights(weights)
		if err != nil {
			return
		}
		_, _ = ReadStableHLO(text, first)
	})
}

func TestWeightsAreReadWhateverTheLengthOfTheirHeader(t *testing.T) {
	const header = `{"w":{"dtype":"F32","shape":[1],"data_offsets":[0,4]}}`
	for _, length := range []int{'<', '{', 0x0280, 0x0480, 0x0580, 0x8b1f} { // the first bytes of other formats
		file := binary.LittleEndian.AppendUint64(nil, uint64(length))
		file = append(file, header+strings.Repeat(" ", length-len(header))+"\x00\x00\x80\x3f"...)
		if arrays, err := ReadWeights(file); err != nil || len(arrays) != 1 || arrays[0].Data[0] != 1 {
			t.Errorf("a header of %d bytes: %v, %v, want one array with the number 1", length, arrays, err)
		}
	}
}
