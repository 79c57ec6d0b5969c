package samplers

import (
	"slices"
	"testing"
)

func TestMALAIsComparableAndTakesAMass(t *testing.T) {
	if k := newMALA(Config{}, nil); k != (MALA{}) {
		t.Errorf("%#v, want the zero MALA", k)
	}
	for _, k := range []MALA{{Mass: []float64{1, 4}}, {Mass: Mass{1, 4}}} {
		if k == (MALA{}) || !slices.Equal(k.mass(), Mass{1, 4}) {
			t.Errorf("%#v has the mass %v, want 1 and 4", k, k.mass())
		}
	}
}
