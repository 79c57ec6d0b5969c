package model

import (
	"bytes"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

func experimentOn(t *testing.T, dir, data string) *experiment.Config {
	t.Helper()
	cfg, err := recipes.Parse(filepath.Join(dir, "x.yaml"), []byte("data: "+data+"\nmodel: {kind: mlp, hidden: [4]}\nloss: {kind: parallel_tempering_cd}\ntrain: {steps: 4, batch: 8}\n"), nil)
	if err != nil {
		t.Fatal(err)
	}
	return cfg
}

func TestSharedFactsReplaceTheFit(t *testing.T) {
	dir := t.TempDir()
	write := func(shift float64) {
		text := "x,y\n"
		for i := range 60 {
			text += fmt.Sprintf("%.4g,%.4g\n", math.Sin(float64(i))+shift, math.Cos(3*float64(i)))
		}
		if err := os.WriteFile(filepath.Join(dir, "t.csv"), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write(0)
	cfg := experimentOn(t, dir, "{dataset: csv, path: t.csv}")
	first, err := Build(cfg, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	shared := func(file []byte) *Model {
		p, err := BuildShared(cfg, func() []byte { return file })
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	file, err := first.SharedFacts()
	if err != nil {
		t.Fatal(err)
	}
	for _, given := range [][]byte{file, nil} {
		if again, err := shared(given).SharedFacts(); err != nil || !bytes.Equal(again, file) {
			t.Errorf("with %d bytes of facts: other facts, %v", len(given), err)
		}
	}
	// No fit would find this mixture.
	facts, _ := first.Facts()
	facts.Constants.Mixture.Means[0][0] = 77
	tensors, _ := facts.tensors()
	var marked bytes.Buffer
	if err := checkpoint.EncodeSafetensors(&marked, tensors, nil); err != nil {
		t.Fatal(err)
	}
	if got := shared(marked.Bytes()).Mixture.Means[0][0]; got != 77 {
		t.Errorf("mean %g: the mixture was fitted again", got)
	}
	write(1)
	if p := shared(marked.Bytes()); p.Mixture.Means[0][0] == 77 || p.RowsSeen() == facts.Data.Checksum {
		t.Error("the facts of other rows were taken")
	}
}

// Numbers that are uniform on 0 … 255 have the mean 127.5 and the standard deviation 73.9.
func TestLargeDataAreFittedByASample(t *testing.T) {
	testutil.Long(t, "fits to data of more than 2²⁶ numbers")
	const rows, dim = 70_000, 1000
	dir, head := t.TempDir(), fmt.Sprintf("{'descr': '|u1', 'fortran_order': False, 'shape': (%d, %d)}", rows, dim)
	file := slices.Concat([]byte("\x93NUMPY\x01\x00"), []byte{byte(len(head)), 0}, []byte(head), make([]byte, rows*dim))
	_, _ = rand.NewChaCha8([32]byte{}).Read(file[len(file)-rows*dim:])
	path := filepath.Join(dir, "x.npy")
	if err := os.WriteFile(path, file, 0o600); err != nil {
		t.Fatal(err)
	}
	cfg := experimentOn(t, dir, "{dataset: npy, path: x.npy, test_fraction: 0, standardise: true}")
	sampled, err := Build(cfg, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	whole, err := BuildWith(cfg, Own{FitAll: true}, nil)
	if err != nil {
		t.Fatal(err)
	}
	sum := 0.0
	for i := range rows {
		sum += float64(file[len(file)-(i+1)*dim])
	}
	if got := whole.Data.Shift[0]; math.Abs(got-sum/rows) > 1e-9 || got == sampled.Data.Shift[0] {
		t.Errorf("means %g of all rows and %g of a sample, want %g and another", got, sampled.Data.Shift[0], sum/rows)
	}
	for j, mean := range sampled.Data.Shift {
		if math.Abs(mean-127.5) > 3 || math.Abs(1/sampled.Data.Scale[j]-73.9) > 3 { // five standard errors of a mean of 16,777 rows
			t.Fatalf("column %d: mean %g, scale %g", j, mean, sampled.Data.Scale[j])
		}
	}
	// A training of an earlier version continues with its own fit.
	facts, err := whole.SharedFacts()
	if err != nil {
		t.Fatal(err)
	}
	resumed, err := BuildShared(cfg, func() []byte { return facts })
	if err != nil || !reflect.DeepEqual(resumed.Constants(), whole.Constants()) || !slices.Equal(resumed.Data.Row(5), whole.Data.Row(5)) {
		t.Fatalf("%v, want the base and the rows of the first fit", err)
	}
	if err := os.Truncate(path, 1000); err != nil {
		t.Fatal(err)
	}
	_, cut := resumed.factsFile()
	for _, err := range []error{resumed.writeBatch(0, 0, 8, make([]float32, 8*dim), nil), cut} {
		if resumed.Data.Mapped() && (err == nil || !strings.Contains(err.Error(), "x.npy: was truncated")) {
			t.Errorf("got %v, want that the file was truncated", err)
		}
	}
}
