package checkpoint

import (
	"archive/zip"
	"bytes"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// network returns the network to which testdata/weights belongs.
func network(t testing.TB) models.Network {
	t.Helper()
	n, err := models.NewMLP(2, models.MLPConfig{Hidden: []int{16, 16}, Activation: "silu", Init: "torch"})
	if err != nil {
		t.Fatal(err)
	}
	return n
}

func fitted(t *testing.T, name string) ([]float32, []string) {
	t.Helper()
	tensors, _, err := ReadWeights(filepath.Join("testdata", "weights", name))
	if err != nil {
		t.Fatal(err)
	}
	flat, notes, err := FitParams(network(t), tensors)
	if err != nil {
		t.Fatal(err)
	}
	return flat, notes
}

// The files have the same network in several precisions, and once with the names of DataParallel.
func TestWeightsOfEveryPrecision(t *testing.T) {
	want, notes := fitted(t, "module_prefix.safetensors")
	if len(notes) != 1 || !strings.Contains(notes[0], `"module." is taken out`) {
		t.Errorf("notes %q, want one on the prefix", notes)
	}
	if len(want) != 337 || want[0] != -0.5696224 || want[336] != 0.07298804 { // as Python reads them: net.0.weight[0, 0], net.4.bias
		t.Fatalf("%d numbers from %v to %v", len(want), want[0], want[len(want)-1])
	}
	for _, tc := range []struct {
		name string
		tol  float64 // half a unit in the last place, relative
	}{{"f64.safetensors", 0}, {"f16.safetensors", 1.0 / 2048}, {"bf16.safetensors", 1.0 / 256}} {
		got, notes := fitted(t, tc.name)
		if len(notes) != 0 {
			t.Errorf("%s: notes %q, want none", tc.name, notes)
		}
		for i := range want {
			if math.Abs(float64(got[i]-want[i])) > tc.tol*math.Abs(float64(want[i]))+1e-7*tc.tol {
				t.Fatalf("%s: number %d is %v, want %v", tc.name, i, got[i], want[i])
			}
		}
	}
}

func TestHalfPrecisionIsExact(t *testing.T) {
	for _, tc := range []struct {
		dtype string
		bits  []byte
		want  []float64
	}{
		{"F16", []byte{0x00, 0x3c, 0x00, 0xc0, 0x01, 0x00, 0xff, 0x7b, 0x00, 0x7c}, []float64{1, -2, math.Ldexp(1, -24), 65504, math.Inf(1)}},
		{"BF16", []byte{0x80, 0x3f, 0x00, 0xc0, 0x01, 0x00, 0x7f, 0x7f, 0x80, 0xff}, []float64{1, -2, math.Ldexp(1, -133), 0x1.fep127, math.Inf(-1)}},
	} {
		raw := append(with(`{"a":{"dtype":"`+tc.dtype+`","shape":[5],"data_offsets":[0,10]}}`, 0), tc.bits...)
		tensors, _, err := decodeAs(bytes.NewReader(raw), int64(len(raw)), weightKinds, nil)
		if err != nil {
			t.Fatal(err)
		}
		for i, v := range tensors[0].Data.([]float32) {
			if float64(v) != tc.want[i] {
				t.Errorf("%s: number %d is %v, want %v", tc.dtype, i, v, tc.want[i])
			}
		}
	}
}

// Prefixes by wrappers and other modules are removed only if all names fit then.
func TestNamesOfWrappedModules(t *testing.T) {
	n := network(t)
	theta := make([]float32, models.NumParams(n))
	for i := range theta {
		theta[i] = float32(i)
	}
	for _, tc := range []struct {
		name   string
		rename func(string) string
		extra  []Tensor
		note   string
	}{
		{"as they are", func(s string) string { return s }, nil, ""},
		{"compiled", func(s string) string { return "_orig_mod." + s }, nil, `"_orig_mod." is taken out`},
		{"compiled and parallel", func(s string) string { return "module._orig_mod." + s }, nil, `"module._orig_mod." is taken out`},
		{"an inner module compiled", func(s string) string { return strings.Replace(s, "net.", "net._orig_mod.", 1) }, nil, `"_orig_mod." is taken out`},
		{"averaged", func(s string) string { return "module." + s }, []Tensor{{averaged, []int{}, []int64{7}}}, `"module." is taken out`},
		{"a bare Sequential", func(s string) string { return strings.TrimPrefix(s, "net.") }, nil, `begin with "", which is taken for the network's "net."`},
		{"another name, wrapped", func(s string) string { return "module.energy.layers." + strings.TrimPrefix(s, "net.") }, nil, `begin with "energy.layers."`},
	} {
		t.Run(tc.name, func(t *testing.T) {
			tensors, err := ParamTensors(n, theta)
			if err != nil {
				t.Fatal(err)
			}
			for i := range tensors {
				tensors[i].Name = tc.rename(tensors[i].Name)
			}
			slices.Reverse(tensors)
			got, notes, err := FitParams(n, append(tensors, tc.extra...))
			if err != nil || !slices.Equal(got, theta) {
				t.Fatalf("other weights (%v)", err)
			}
			if said := strings.Join(notes, "\n"); (tc.note == "") != (said == "") || !strings.Contains(said, tc.note) {
				t.Errorf("notes %q, want %q", said, tc.note)
			}
		})
	}
}

func TestWeightsThatAreRefused(t *testing.T) {
	n := network(t)
	for _, tc := range []struct {
		name  string
		spoil func([]Tensor) []Tensor
		want  string
	}{
		{"not a number", func(p []Tensor) []Tensor { p[2].Data.([]float32)[17] = float32(math.NaN()); return p }, `tensor "net.2.weight": NaN at [1 1], want finite numbers`},
		{"infinite", func(p []Tensor) []Tensor { p[1].Data.([]float32)[3] = float32(math.Inf(-1)); return p }, `tensor "net.0.bias": -Inf at [3]`},
		{"too large", func(p []Tensor) []Tensor { p[5].Data = []float64{1e39}; return p }, `tensor "net.4.bias": 1e+39 at [0] is too large for float32`},
		{"whole numbers", func(p []Tensor) []Tensor { p[5].Data = []int8{1}; return p }, `tensor "net.4.bias": whole numbers or truth values, I8`},
		{"missing", func(p []Tensor) []Tensor { return p[1:] }, "missing: net.0.weight"},
		{"another shape", func(p []Tensor) []Tensor { p[0].Shape = []int{2, 16}; return p }, "of another shape: net.0.weight is [2 16], want [16 2]"},
		{"one too many", func(p []Tensor) []Tensor { return append(p, Tensor{"net.6.bias", []int{1}, []float32{1}}) }, "not in the network: net.6.bias"},
		{"another model", func([]Tensor) []Tensor { return []Tensor{{"a", []int{1}, []float32{1}}} }, "missing: net.0.weight, net.0.bias, net.2.weight, net.2.bias, net.4.weight and 1 more; not in the network: a"},
		{"nothing", func([]Tensor) []Tensor { return nil }, "missing: net.0.weight"},
		{"the average beside the weights", func(p []Tensor) []Tensor {
			for _, t := range p {
				p = append(p, Tensor{"module." + t.Name, t.Shape, t.Data})
			}
			return p
		}, "not in the network: module.net.0.weight"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			tensors, err := ParamTensors(n, make([]float32, models.NumParams(n)))
			if err != nil {
				t.Fatal(err)
			}
			for i := range tensors {
				tensors[i].Data = slices.Clone(tensors[i].Data.([]float32))
			}
			_, _, err = FitParams(n, tc.spoil(tensors))
			if err == nil || !strings.Contains(err.Error(), tc.want) || strings.Contains(err.Error(), "\n") {
				t.Errorf("%v, want one line with %q", err, tc.want)
			}
		})
	}
	tensors, _, err := ReadWeights(filepath.Join("testdata", "weights", "nan.safetensors"))
	if err != nil {
		t.Fatal(err)
	}
	if _, _, err = FitParams(n, tensors); err == nil || !strings.Contains(err.Error(), `tensor "net.0.bias": NaN at [0]`) {
		t.Errorf("nan.safetensors: %v", err)
	}
}

// For known other formats the error names the format and says what to do; for other files it is the error of safetensors.
func TestFilesOfOtherFormats(t *testing.T) {
	archive := func(name string) []byte {
		var b bytes.Buffer
		z := zip.NewWriter(&b)
		if _, err := z.Create(name); err != nil {
			t.Fatal(err)
		}
		if err := z.Close(); err != nil {
			t.Fatal(err)
		}
		return b.Bytes()
	}
	for _, tc := range []struct {
		name string
		raw  []byte
		want string
	}{
		{"model.pt", archive("model/data.pkl"), `a PyTorch checkpoint, want safetensors; in Python: import torch, safetensors.torch as s; s.save_file(torch.load("`},
		{"model.bin", append([]byte{0x80, 2, 0x8a, 10, 'l', 0xfc, 0x9c, 'F', 0xf9}, "pickled"...), "an old PyTorch checkpoint, which may hold programs, want safetensors"},
		{"model.npz", archive("net.0.weight.npy"), "s.save_file(dict(numpy.load("},
		{"model.zip", archive("model.safetensors"), "a zip archive, want safetensors"},
		{"cut.pt", archive("model/data.pkl")[:40], "a zip archive, as torch.save and numpy.savez write, and truncated"},
		{"model.h5", []byte("\x89HDF\r\n\x1a\nxxxx"), "an HDF5 file"},
		{"short.safetensors", with(`{"a":{"dtype":"F16","shape":[2],"data_offsets":[0,4]}}`, 3), "3 bytes of data, want 4: truncated"},
		{"empty.safetensors", nil, "0 bytes"},
		{"f8.safetensors", with(`{"a":{"dtype":"F8_E4M3","shape":[2],"data_offsets":[0,2]}}`, 2), `dtype "F8_E4M3", want one of F64, F32, `},
	} {
		path := filepath.Join(t.TempDir(), tc.name)
		if err := os.WriteFile(path, tc.raw, 0o644); err != nil {
			t.Fatal(err)
		}
		if _, _, err := ReadWeights(path); err == nil || !strings.HasPrefix(err.Error(), "read "+path) || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: %v, want %q", tc.name, err, tc.want)
		}
	}
}

// FuzzWeights: if a file is accepted, it has as many weights as the network, and all are finite.
func FuzzWeights(f *testing.F) {
	for _, name := range []string{"f16.safetensors", "bf16.safetensors", "nan.safetensors", "module_prefix.safetensors"} {
		raw, err := os.ReadFile(filepath.Join("testdata", "weights", name))
		if err != nil {
			f.Fatal(err)
		}
		f.Add(raw)
	}
	n := network(f)
	f.Fuzz(func(t *testing.T, raw []byte) {
		tensors, _, err := decodeAs(bytes.NewReader(raw), int64(len(raw)), weightKinds, nil)
		if err != nil {
			return
		}
		flat, _, err := FitParams(n, tensors)
		if err != nil {
			return
		}
		if len(flat) != models.NumParams(n) || slices.ContainsFunc(flat, func(v float32) bool { return v-v != 0 }) {
			t.Fatalf("%d numbers taken, or some that are not finite", len(flat))
		}
	})
}
