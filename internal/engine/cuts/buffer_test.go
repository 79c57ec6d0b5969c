package cuts

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Discrete states have one byte per site. An impossible value is refused before anything is written, no matter in which group it is.
func TestBufferOfDiscreteStates(t *testing.T) {
	bits := states.Space{Sites: 2, Values: 2}
	meta, err := json.Marshal(Meta{Rungs: 1, Chains: 2, Pool: 2, Dim: 2, Space: bits})
	if err != nil {
		t.Fatal(err)
	}
	group := func() *checkpoint.Cut {
		return &checkpoint.Cut{Meta: meta, Files: map[string][]checkpoint.Tensor{"chains": {
			vector("betas", []float64{1}), vector("column_start", make([]uint64, 2)), {Name: "live", Shape: []int{2, 2}, Data: make([]uint8, 4)}}}}
	}
	cut, err := Merge([]*checkpoint.Cut{group(), group()}, nil)
	if err != nil {
		t.Fatal(err)
	}
	before, err := cut.Sum()
	if err != nil {
		t.Fatal(err)
	}
	buffer, err := ReadBuffer(&cut)
	if err != nil {
		t.Fatal(err)
	}
	if size := buffer.Stats().Bytes; size != 8 {
		t.Errorf("%d bytes of two groups of two states of two bits, want 8", size)
	}
	err = buffer.SetArrays(&cut, []datasets.Array{
		{Name: "group0_rung0", Shape: []int{2, 2}, Data: []float64{1, 0, 1, 1}}, {Name: "group1_rung0", Shape: []int{2, 2}, Data: []float64{1, 0, 0.5, 1}}})
	if err == nil || !strings.Contains(err.Error(), "group1_rungs: states") {
		t.Errorf("half a bit: %v", err)
	}
	if after, err := cut.Sum(); err != nil || after != before {
		t.Errorf("a refused import changed the cut (%v)", err)
	}
}
