package gomlxexport_test

import (
	"encoding/csv"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/gomlx/compute"
	"github.com/gomlx/compute/dtypes"
	_ "github.com/gomlx/compute/gobackend"
	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/ml/layers"
	"github.com/gomlx/gomlx/ml/layers/activation"
	"github.com/gomlx/gomlx/ml/layers/attention"
	"github.com/gomlx/gomlx/ml/layers/norm"
	"github.com/gomlx/gomlx/ml/model"

	"github.com/kelvin-ebm/kelvin/gomlxexport"
)

var backend = must(compute.NewWithConfig("go"))

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// runKelvin writes files into a new folder, and runs the program of `make build` there.
func runKelvin(t *testing.T, files map[string]string, arguments string) (dir string) {
	dir = t.TempDir()
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	cmd := exec.CommandContext(t.Context(), must(filepath.Abs("../bin/coordinator")), strings.Fields(arguments)...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "KELVIN_BACKEND=go")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return dir
}

func TestKelvinTrainsTheExport(t *testing.T) {
	content, err := gomlxexport.Export(backend, model.NewStore(), func(s *model.Scope, in []*graph.Node) *graph.Node {
		h := activation.Swish(layers.DenseWithBias(s.In("hidden"), in[0], 64))
		return layers.DenseWithBias(s.In("out"), h, 1)
	}, shapes.Make(dtypes.Float32, 2))
	if err != nil {
		t.Fatal(err)
	}
	const text = "{data: {dataset: two_moons}, model: {kind: onnx, path: energy.onnx}, train: {steps: 10}, evaluate: {figures: false, measure: 0, samples: 16}}"
	runKelvin(t, map[string]string{"energy.onnx": string(content), "moons.yaml": text}, "train moons.yaml")
}

func TestKelvinComputesTheSameEnergies(t *testing.T) {
	type node = *graph.Node
	for name, layer := range map[string]func(s *model.Scope, h node) node{
		"activations": func(_ *model.Scope, h node) node {
			return graph.Add(activation.Gelu(h), activation.Relu(graph.Softplus(h)))
		},
		"norms":  func(s *model.Scope, h node) node { return norm.RMSNorm(s, norm.LayerNorm(s, h, -1).Done()).Done() },
		"cumsum": func(_ *model.Scope, h node) node { return graph.CumSum(h, 1) },
		"attention": func(s *model.Scope, h node) node {
			return attention.SelfAttention(s, graph.Reshape(h, -1, 6, 6), 2, 4).Done()
		},
		"embedding": func(s *model.Scope, h node) node { return layers.Embedding(s, graph.ArgMax(h, 1), h.DType(), 36, 3) },
		"convolution and pooling": func(s *model.Scope, h node) node {
			h = layers.Convolution(s, graph.Reshape(h, -1, 6, 6, 1)).Channels(2).KernelSize(3).PadSame().Done()
			return graph.Add(graph.MaxPool(h).Window(2).Done(), graph.MeanPool(h).Window(2).Done())
		},
		"frozen variable and large constant": func(s *model.Scope, h node) node {
			scale := s.VariableWithValue("scale", float32(2)).SetTrainable(false).NodeValue(h)
			return graph.Add(graph.Mul(h, scale), graph.Const(h.Graph(), [][]float32{slices.Repeat([]float32{0.1, -0.4}, 18)}))
		},
	} {
		t.Run(name, func(t *testing.T) {
			network := func(s *model.Scope, in []node) node {
				h := layer(s.In("layer"), layers.DenseWithBias(s.In("in"), in[0], 36))
				return layers.DenseWithBias(s.In("out"), graph.Tanh(graph.Reshape(h, in[0].Shape().Dimensions[0], -1)), 1)
			}
			store := model.NewStore()
			if err := store.SetRNGStateFromSeed(1); err != nil {
				t.Fatal(err)
			}
			content, err := gomlxexport.Export(backend, store, network, shapes.Make(dtypes.Float32, 2))
			if err != nil {
				t.Fatal(err)
			}
			points := [][]float32{{0.3, -0.7}, {1.1, 0.4}, {-0.6, 0.2}}
			text := "a,b\n"
			for _, p := range points {
				text += fmt.Sprintf("%g,%g\n", p[0], p[1])
			}
			dir := runKelvin(t, map[string]string{"energy.onnx": string(content), "points.csv": text}, "energies points.csv --model energy.onnx --out found.csv")
			table := must(csv.NewReader(strings.NewReader(string(must(os.ReadFile(filepath.Join(dir, "found.csv")))))).ReadAll())
			direct := must(model.NewExec(backend, store, network))
			for i, want := range must(direct.Exec(points))[0].Value().([][]float32) {
				got := must(strconv.ParseFloat(table[1+i][slices.Index(table[0], "energy")], 64))
				if !(math.Abs(got-float64(want[0])) < 1e-4) { // rounding in float32
					t.Errorf("E(%v) = %g, want %g", points[i], got, want[0])
				}
			}
		})
	}
}

func TestCoupledRowsAreRefused(t *testing.T) {
	_, err := gomlxexport.Export(backend, model.NewStore(), func(_ *model.Scope, in []*graph.Node) *graph.Node {
		return graph.ReduceSum(graph.Softmax(in[0], 0), 1)
	}, shapes.Make(dtypes.Float32, 2))
	if err == nil || !strings.Contains(err.Error(), "other rows") {
		t.Errorf("error %v, want one about the other rows", err)
	}
}
