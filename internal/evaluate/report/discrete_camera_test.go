package report

import (
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/states"
)

func TestSpaceOfStatesFromElsewhere(t *testing.T) {
	for _, tc := range []struct {
		kind string
		row  []float32
		want states.Space
	}{
		{"real", []float32{0.3, 1}, states.Space{}},
		{"binary", []float32{0, 1, 1}, states.Space{Sites: 3, Values: 2}},
		{"categorical", []float32{0, 1, 0, 1, 0, 0}, states.Space{Sites: 2, Values: 3}},
		{"categorical", []float32{0, 0, 0}, states.Space{}},
	} {
		if got := spaceOf(tc.kind, tc.row); !got.Equal(tc.want) {
			t.Errorf("%s %v: %v, want %v", tc.kind, tc.row, got, tc.want)
		}
	}
}
