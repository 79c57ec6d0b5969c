package imported_test

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testinputs"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// ONNX's own cases of its operations give the right results, or are refused with a reason: with all numbers known in advance, with the
// first array on the device, and with all arrays there.
func TestOperationsOfONNX(t *testing.T) {
	if exec.Command("python3", "-c", "import onnx").Run() != nil {
		t.Skip("the cases come with Python's package onnx, which is not installed")
	}
	testutil.Long(t, "ONNX's own cases of its operations")
	testinputs.Files(t, "internal/compute/imported/testdata/cases.py")
	cmd := exec.Command("python3", "testdata/cases.py", os.Getenv("KELVIN_TEST_ONNX"))
	cmd.Stderr = os.Stderr
	pipe, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := cmd.Wait(); err != nil {
			t.Error(err)
		}
	}()
	b, equal, refused := testutil.Backend(t, backend.Go), 0, map[string][]string{}
	for r := bufio.NewReader(pipe); ; {
		parts, err := readParts(r)
		if errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			t.Fatal(err)
		}
		name := string(parts[0])
		n, _ := strconv.Atoi(string(parts[4]))
		c, err := imported.NewCase(parts[1], parts[5:5+n], parts[5+n:])
		if err == nil {
			err = runCase(t, b, c, number(parts[2]), number(parts[3]))
		}
		switch {
		case err == nil:
			equal++
		case strings.HasPrefix(err.Error(), "differs") || strings.Contains(err.Error(), "runtime error"):
			t.Errorf("%s: %v", name, err)
		default:
			refused[err.Error()] = append(refused[err.Error()], name)
		}
	}
	count := 0
	for why, names := range refused {
		count += len(names)
		t.Logf("refused: %s (%d: %s)", why, len(names), names[0])
	}
	t.Logf("%d equal, %d refused", equal, count)
}

func readParts(r io.Reader) ([][]byte, error) {
	part := func() ([]byte, error) {
		var n [4]byte
		if _, err := io.ReadFull(r, n[:]); err != nil {
			return nil, err
		}
		out := make([]byte, binary.LittleEndian.Uint32(n[:]))
		_, err := io.ReadFull(r, out)
		return out, err
	}
	first, err := part()
	if err != nil {
		return nil, err
	}
	count, err := strconv.Atoi(string(first))
	if err != nil {
		return nil, err
	}
	out := make([][]byte, count)
	for i := range out {
		if out[i], err = part(); err != nil {
			return nil, err
		}
	}
	return out, nil
}

func number(text []byte) float64 {
	v, _ := strconv.ParseFloat(string(text), 64)
	return v
}

// runCase returns nil if every way that can be built gives the right numbers.
func runCase(t *testing.T, b *backend.Backend, c imported.Case, relative, absolute float64) error {
	var refused error
	built := false
	relative, absolute = c.Tolerance(relative, absolute)
	for _, moving := range []func(i int) bool{func(int) bool { return false }, func(i int) bool { return i == 0 }, func(int) bool { return true }} {
		got, err := evalCase(b, c, moving)
		if err != nil {
			if refused == nil {
				refused = err
			}
			if strings.Contains(err.Error(), "runtime error") {
				return err
			}
			continue
		}
		built = true
		if len(got) != len(c.Out) {
			return fmt.Errorf("differs: %d results, want %d", len(got), len(c.Out))
		}
		for i, want := range c.Out {
			if !slices.Equal(got[i].Shape, want.Shape) {
				return fmt.Errorf("differs: result %d is %v, want %v", i+1, got[i].Shape, want.Shape)
			}
			for k, w := range want.Data {
				v := got[i].Data[k]
				if !(v == w || math.IsNaN(v) && math.IsNaN(w) || math.Abs(v-w) <= absolute+relative*math.Abs(w)) {
					return fmt.Errorf("differs: result %d has %v at %d, want %v", i+1, v, k, w)
				}
			}
		}
	}
	if built {
		return nil
	}
	return refused
}

func evalCase(b *backend.Backend, c imported.Case, moving func(i int) bool) (out []imported.Array, err error) {
	inputs := []backend.Input{{Name: "like", Shape: shape()}}
	args := []testutil.Tensor{testutil.Array([]float64{0})}
	at := make([]int, len(c.In))
	for i, a := range c.In {
		if moving(i) && len(a.Data) > 0 {
			at[i] = len(inputs)
			inputs = append(inputs, backend.Input{Name: fmt.Sprintf("in%d", i), Shape: shape(a.Shape...)})
			args = append(args, testutil.Array(a.Data, a.Shape...))
		}
	}
	var dims [][]int
	p, err := backend.Compile(b, "case", inputs, func(in []*Node) []*Node {
		nodes := make([]*Node, len(c.In))
		for i, k := range at {
			if k > 0 {
				nodes[i] = in[k]
			}
		}
		made, failed := c.Build(in[0].Graph(), nodes, in[0])
		if failed != nil {
			panic(failed)
		}
		for _, n := range made {
			dims = append(dims, slices.Clone(n.Shape().Dimensions))
		}
		return made
	})
	if err != nil {
		return nil, err
	}
	defer p.Close()
	return runProgram(p, args, dims)
}

func shape(dims ...int) shapes.Shape { return shapes.Make(dtypes.Float64, dims...) }

func runProgram(p *backend.Program, in []testutil.Tensor, dims [][]int) ([]imported.Array, error) {
	args := make([]*tensors.Tensor, len(in))
	for i, a := range in {
		args[i] = tensors.FromFlatDataAndDimensions(slices.Clone(a.Data), a.Shape...)
	}
	defer backend.Release(args...)
	results, err := p.Run(args...)
	if err != nil {
		return nil, err
	}
	defer backend.Release(results...)
	out := make([]imported.Array, len(results))
	for i, r := range results {
		data, err := backend.ReadFloats(r)
		if err != nil {
			return nil, err
		}
		out[i] = imported.Array{Shape: dims[i], Data: data}
	}
	return out, nil
}
