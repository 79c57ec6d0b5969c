package recipes_test

import (
	"cmp"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testfiles"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has the rows, networks, losses and keys whose combinations TestDefaultsAreAsRecorded reads.

// A rowsCase is a data section with the keys that always go with it. dim is 0 if no network of a program is tried on it.
type rowsCase struct {
	name, yaml string
	dim        int
}

var arrays = map[string]struct {
	shape []int
	at    func(i int, z float64) float64 // number i, from a normal one
}{
	"narrow": {[]int{1500, 4}, nil},
	"plane":  {[]int{900, 2}, nil},
	"few":    {[]int{120, 4}, nil},
	"dozen":  {[]int{12, 4}, nil},
	"many":   {[]int{250_000, 2}, nil},
	"wide":   {[]int{600, 36}, nil},
	"far":    {[]int{900, 4}, func(_ int, z float64) float64 { return 1e5 + z }},
	"flat":   {[]int{900, 4}, func(i int, z float64) float64 { return z * float64(min(1, i%4)) }},
	"angles": {[]int{900, 4}, func(_ int, z float64) float64 { return 3 * math.Tanh(z) }},
	"spins":  {[]int{300, 30}, func(_ int, z float64) float64 { return 3 * math.Tanh(z) }},
	"bits":   {[]int{1500, 6}, func(_ int, z float64) float64 { return math.Round((1 + math.Tanh(z)) / 2) }},
	"frames": {[]int{1500, 12}, func(i int, z float64) float64 {
		return []float64{0, 1.5, 0, 0, 0, 0, 1.5, 0, 0, 1.5, 0.7, 1.3}[i%12] + z/20
	}},
	"gas":     {[]int{1500, 12}, nil},
	"digits":  {[]int{400, 8, 8}, func(_ int, z float64) float64 { return max(0, z) }},
	"photos":  {[]int{400, 8, 8}, func(i int, z float64) float64 { return math.Sin(float64(i/64)) + z*float64(1+i/64%7)/50 }},
	"large":   {[]int{240, 18, 18}, func(_ int, z float64) float64 { return max(0, z) }},
	"scenery": {[]int{240, 18, 18}, func(i int, z float64) float64 { return math.Sin(float64(i/324)+float64(i%18)/9) + z/9 }},
}

// networkFiles are copied from the repository, each with rows of its shape.
var networkFiles = map[string]string{
	"energy": "examples/python/energy.onnx", "particles": "examples/python/particles.onnx", "quad": "pkg/models/testdata/python/Quad.onnx",
	"cnn": "pkg/models/testdata/python/CNN.onnx", "field": "pkg/models/testdata/python/TimeField.onnx", "terms": "internal/energy/terms/testdata/model.onnx",
}

// writeRowsCases writes the files of all cases into a new working directory.
func writeRowsCases(t *testing.T) (cases []rowsCase) {
	t.Helper()
	root := testfiles.Root()
	t.Chdir(t.TempDir())
	write := func(name string, content []byte) {
		if err := os.WriteFile(name, content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	copyFile := func(name, from string) []byte {
		content, err := os.ReadFile(filepath.Join(root, from))
		if err != nil {
			t.Fatal(err)
		}
		write(name, content)
		return content
	}
	writeRows := func(name string, shape []int, at func(int, float64) float64) (dim int) {
		dim = 1
		for _, side := range shape[1:] {
			dim *= side
		}
		x, labels := rng.New(1, rng.Dataset, 0, 0).Normals(shape[0]*dim), make([]int64, shape[0])
		for i := range x {
			if at != nil {
				x[i] = at(i, x[i])
			}
			labels[i/dim] = int64(i / dim % 3)
		}
		var file strings.Builder
		if err := datasets.WriteNPZ(&file, []datasets.Array{{Name: "x", Shape: shape, Data: x}, {Name: "y", Shape: shape[:1], Data: labels}}); err != nil {
			t.Fatal(err)
		}
		write(name+".npz", []byte(file.String()))
		return dim
	}
	add := func(name string, dim int, data, more string) {
		cases = append(cases, rowsCase{name, fmt.Sprintf("data: {%s}\n%s", data, more), dim})
	}
	npz := func(name string) string { return "dataset: npz, array: x, path: " + name + ".npz" }
	for name, a := range arrays {
		data, more := npz(name), ""
		switch name {
		case "bits":
			data += ", states: binary"
		case "angles":
			more = `model: {bounds: ["-3.2..3.2"]}`
		case "spins":
			more = `model: {bounds: ["-3.2..3.2"], periodic: ["*"]}`
		}
		add(name, writeRows(name, a.shape, a.at), data, more)
	}
	copyFile("both.onnx", "internal/energy/terms/testdata/both.onnx")
	for name, from := range networkFiles {
		network, err := imported.ReadONNX(copyFile(name+".onnx", from))
		if err != nil {
			t.Fatal(err)
		}
		shape := append([]int{900}, network.StateShape()...)
		for i := range shape {
			shape[i] = cmp.Or(max(0, shape[i]), 3)
		}
		writeRows(name, shape, func(_ int, z float64) float64 { return max(z, -1) })
		more := fmt.Sprintf("model: {kind: onnx, path: %s.onnx}\n", name)
		if name == "terms" {
			more += "loss: {terms: [{name: both, path: both.onnx}]}"
		}
		add("file-"+name, 0, npz(name), more)
	}
	var numbers, words strings.Builder
	for i, z := range rng.New(2, rng.Dataset, 0, 0).Normals(600) {
		fmt.Fprintf(&numbers, "%.3f,%.3f,%.3f\n", z, math.Sin(float64(i)), 50+z*z)
		fmt.Fprintf(&words, "%s,%.3f\n", []string{"red", "blue", "green"}[i%3], z)
	}
	write("numbers.csv", []byte("a,b,c\n"+numbers.String()))
	write("words.csv", []byte("colour,size\n"+words.String()))
	write("family.fasta", []byte(">a\nACDEFGHIKL\n>b\nMNPQRSTVWY\n>c\nACDEFSTVWY\n>d\nMNPQRGHIKL\n>e\nYCDEFGHIKL\n"))
	write("rna.fasta", []byte(">a\nACGUACGUAC\n>b\nGGCUAUUGCA\n>c\nUUAGCCGAUA\n>d\nCAUGGUACCG\n>e\nAGGCUUCAUG\n"))
	add("table", 3, "dataset: csv, path: numbers.csv", "")
	add("words", 0, "dataset: csv, path: words.csv", "")
	add("given", 0, "dataset: csv, path: numbers.csv, context: [a]", "")
	add("given-classes", 0, npz("few")+", labels: y, context: [labels]", "")
	add("given-digits", 0, npz("digits")+", labels: y, context: [labels]", "")
	add("labelled", 0, npz("digits")+", labels: y", "")
	add("family", 0, "dataset: fasta, path: family.fasta, split: random", "")
	add("rna", 0, "dataset: fasta, path: rna.fasta, split: random", "")
	add("toy", 2, "dataset: two_moons", "")
	add("toy-file", 0, "dataset: two_moons", "model: {kind: onnx, path: energy.onnx}")
	add("missing", 4, npz("missing"), "")
	slices.SortFunc(cases, func(a, b rowsCase) int { return strings.Compare(a.name, b.name) })
	return cases
}

// lossKinds repeats the more usual ones.
var lossKinds = strings.Fields(`- - - - - - - - parallel_tempering_cd persistent_cd persistent_cd contrastive_divergence short_run score_matching
	sliced_score_matching denoising_score_matching energy_matching flow_matching flow_matching equilibrium_matching`)

var otherKeys = strings.Fields(`data.standardise=true data.standardise=false data.test_fraction=0 data.validation_fraction=0 data.dequantise=uniform
	model.base=flat model.base=gaussian model.base=none model.base=student model.base=mixture model.subspace=false model.bounds=["-9.."] model.hidden=[200,200]
	model.kind=mlp model.kind=conv model.kind=unet model.kind=rbm model.kind=mixture model.kind=experts model.kind=field_mlp model.num_classes=3 model.transform=none
	loss.data_noise=0.1 loss.energy_penalty=0.1 loss.sigma=0.3 loss.lambda_cd=0 loss.compat=torchebm loss.coupling=ot loss.work_weight=2
	sampler.kind=hmc sampler.kind=mala sampler.kind=langevin sampler.kind=slice sampler.steps=9 sampler.box=[-9,9] sampler.clamp=[-9,9] sampler.mass=adapt sampler.step_size=0.02
	tempering.rungs=1 tempering.rungs=1 tempering.rungs=2 tempering.chains=16 tempering.split=2 tempering.placement=rung tempering.reference=gaussian tempering.reference=mixture
	tempering.reference=variational tempering.path=power tempering.path=linear tempering.path=linear tempering.path=noise tempering.path=trajectory tempering.betas=[0,0.5,1]
	buffer.size=1024 buffer.init=data optimizer.kind=sgd optimizer.kind=adam optimizer.weight_decay=0.01 optimizer.ema=0 optimizer.lr=0.003 optimizer.min_drift_ess=0
	train.batch=32 train.batch=all train.steps=700 train.epochs=30 train.max_time=60 train.patience=0 train.patience=3 train.whiten=false train.whiten=true train.chain_steps=3
	evaluate.every=100 evaluate.every=0 evaluate.scans=30 averaging.groups=2`)

// programs are what happens to an experiment after it has been read.
var programs = strings.Fields(`- - - - - - - dense dense dense formula formula potential potential core field dense+rows dense+rows formula+rows field+rows rows loss
	dense+loop loop start=flat start=gaussian start=mixture start=student start=none dense+start=gaussian replicas replicas+groups rungs stored resumed parse parse+dense`)

// formula is exp(θ)·‖x‖ to a power.
type formula struct {
	dim   int
	power float64
}

func (f formula) Dim() int { return f.dim }

func (formula) Params() []models.Param {
	return []models.Param{{Name: "log_constant", Shape: []int{1}, Init: func([]int, *models.Stream) []float64 { return []float64{0} }}}
}

func (f formula) Energy(x *Node, w []*Node) *Node {
	if f.power == 2 {
		return Mul(ReduceSum(Square(x), 1), Exp(ReduceAllSum(w[0])))
	}
	gap := Sub(Slice(x, AxisRange(), AxisRange(0, 1)), Slice(x, AxisRange(), AxisRange(1, 2)))
	return Mul(ReduceSum(Exp(MulScalar(Abs(gap), f.power)), 1), Exp(ReduceAllSum(w[0])))
}

// potential is an MLP of the distances of four particles in three dimensions.
type potential struct{ mlp *models.MLP }

func (potential) Dim() int                 { return 12 }
func (p potential) Params() []models.Param { return p.mlp.Params() }

func (p potential) Energy(x *Node, w []*Node) *Node {
	var distances []*Node
	for i := range 4 {
		for j := range i {
			between := Sub(Slice(x, AxisRange(), AxisRange(3*i, 3*i+3)), Slice(x, AxisRange(), AxisRange(3*j, 3*j+3)))
			distances = append(distances, Sqrt(ReduceAndKeep(Square(between), ReduceSum, 1)))
		}
	}
	return p.mlp.Energy(Concatenate(distances, 1), w)
}

// buildNetwork returns the network that a word of programs names, for rows of dim numbers; nil for other words.
func buildNetwork(word string, dim int) (models.Network, error) {
	mlp := models.MLPConfig{Hidden: []int{64}, Activation: "silu", Init: models.Config{Kind: "mlp"}.WithDefaults().Init}
	switch {
	case word == "potential" && dim == 12:
		inner, err := models.NewMLP(6, mlp)
		return potential{inner}, err
	case word == "dense" || word == "potential":
		return models.NewMLP(dim, mlp)
	case word == "formula":
		return formula{dim, 2}, nil
	case word == "core":
		return formula{dim, 5}, nil
	case word == "field":
		return models.Config{Kind: "time_mlp"}.WithDefaults().BuildNetwork(dim, 0)
	}
	return nil, nil
}
