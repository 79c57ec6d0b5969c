//go:build cgo && linux

package cli

import (
	"bytes"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// writeShiftedTask returns an experiment with an MLP from a file, for curved and correlated rows around 300, where TF32 has steps of 0.25.
func (m gpuMachine) writeShiftedTask(hidden ...int) string {
	const (
		rows, dim = 4000, 10
		offset    = 300
	)
	random := rand.New(rand.NewPCG(1, 2))
	var values []float32
	for range rows * dim / 2 {
		a := random.NormFloat64()
		values = append(values, float32(offset+a), float32(offset+a+0.2*math.Cos(2*a)+0.05*random.NormFloat64()))
	}
	var data bytes.Buffer
	must(m.t, datasets.WriteNPZ(&data, []datasets.Array{{Name: "x", Shape: []int{rows, dim}, Data: values}}))
	network, err := models.Config{Kind: "mlp", Hidden: hidden}.Build(dim)
	must(m.t, err)
	file, err := kelvin.Export(m.t.Context(), network, 1)
	must(m.t, err)
	return m.write("shifted.yaml", fmt.Sprintf("data: {path: %s}\nmodel: {kind: onnx, path: %s}\ntrain: {steps: 500, patience: 0, frames: 0}\n",
		m.write("rows.npz", data.String()), m.write("mlp.onnx", string(file))))
}

// The network has only a first and a last layer, so all its wide products read states or their gradients. So do those of the mixture
// reference and of the whitening. The hidden width is that of the states, which shapes cannot tell apart.
func TestRoundingLeavesTheStatesAlone(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	m := withCards(t, 1)
	for layers, hidden := range map[int][]int{1: {10}, 2: {10, 10}} {
		r := m.train(m.writeShiftedTask(hidden...), "--set", "backend.precision=bf16", "--set", "train.steps=2",
			"--set", "evaluate={samples: 16, scans: 1, measure: 0, projections: 2, figures: false}")
		if rounds := strings.Contains(r.programs, "x10xbf16>"); rounds != (layers > 1) {
			t.Errorf("%d hidden layers: products are rounded: %t", layers, rounds)
		}
	}
}

// The stand-in rounds the factors of the products that allow TF32, as tensor cores do, and computes those of bfloat16 as they are.
func TestRoundedTrainingsKeepTheirLikelihood(t *testing.T) {
	if os.Getenv("KELVIN_TEST_LONG") == "" {
		t.Skip("KELVIN_TEST_LONG=1 trains two tasks in three precisions")
	}
	rewrite, err := filepath.Abs("../../test/gpu/standin/rewrite.py")
	must(t, err)
	for _, task := range []string{"moons", "shifted"} {
		t.Run(task, func(t *testing.T) {
			m := withCards(t, 1).with("XLA_FLAGS=", "STANDIN_REWRITE=python3 -S '"+rewrite+"' rounded")
			experiment := "../../examples/two-moons.yaml"
			if task == "shifted" {
				experiment = m.writeShiftedTask(32, 32)
			}
			train := func(precision string) gpuRun {
				return m.train(experiment, "--set", "evaluate.figures=false", "--set", "backend.precision="+precision)
			}
			exact := train(backend.Float32)
			want, stdErr := exact.number(t, "evaluation.json", "nll"), exact.number(t, "evaluation.json", "nll_std_err")
			for _, precision := range []string{backend.TF32, backend.BF16} {
				r := train(precision)
				got := r.number(t, "evaluation.json", "nll")
				if t.Logf("%s: NLL %.4f, in float32 %.4f ± %.4f", precision, got, want, stdErr); r.Digest == exact.Digest || !(got-want <= 2*stdErr) {
					t.Errorf("%s: want other parameters, and an NLL that is at most two standard errors higher", precision)
				}
			}
		})
	}
}
