package imagefit

import (
	"encoding/json"
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// channelImages returns 200 images of 8 × 8 pixels, with a channel for each function of a standard normal number.
func channelImages(of ...func(z float64) float64) *datasets.Dataset {
	z, d := rand.New(rand.NewPCG(1, 2)), &datasets.Dataset{Dim: 64 * len(of), Shape: []int{len(of), 8, 8}}
	for j := range 200 * d.Dim {
		d.Rows = append(d.Rows, of[j/64%len(of)](z.NormFloat64()))
	}
	return d
}

func TestOnlyFieldsThatNeedThemGetMaps(t *testing.T) {
	normal := func(z float64) float64 { return z }
	for name, tc := range map[string]struct {
		d    *datasets.Dataset
		want []string
	}{
		"normal":            {channelImages(normal, normal, normal), nil},
		"log-normal":        {channelImages(math.Exp), []string{"log"}},
		"log-normal bytes":  {channelImages(func(z float64) float64 { return math.Round(min(255, 10*math.Exp(z))) }), nil},
		"ink on a ground":   {channelImages(func(z float64) float64 { return min(1, max(0, z-1)) }), nil},
		"units":             {channelImages(normal, func(z float64) float64 { return z / 200 }, normal), []string{"linear", "linear", "linear"}},
		"offsets, and skew": {channelImages(func(z float64) float64 { return z + 300 }, math.Exp, normal), []string{"linear", "log", "linear"}},
	} {
		if got := FitChannels(tc.d, false).Kinds(); !slices.Equal(got, tc.want) {
			t.Errorf("%s: %v, want %v", name, got, tc.want)
		}
	}
}

// The logarithm makes a log-normal field standard normal, and its log slope is −log x, whose mean is 0.
func TestALogNormalFieldBecomesNormal(t *testing.T) {
	d := channelImages(math.Exp)
	m, states := FitChannels(d, false), slices.Clone(d.Rows)
	logDet := MapChannels(m, states) / float64(len(states))
	if mean, std := stat.MeanStdDev(states, nil); math.Abs(mean) > 0.02 || math.Abs(std-1) > 0.02 || math.Abs(stat.Skew(states, nil)) > 0.1 || math.Abs(logDet) > 0.05 {
		t.Errorf("mean %g, deviation %g, skewness %g, log slope %g", mean, std, stat.Skew(states, nil), logDet)
	}
	if UnmapChannels(m, states); !floats.EqualApprox(states, d.Rows, 1e-9) {
		t.Error("the inverse gives other rows")
	}
	text, _ := json.Marshal(m)
	if read, err := ParseChannels(text, 64); err != nil || !reflect.DeepEqual(read, m) {
		t.Errorf("read again: %v", err)
	}
	if _, err := ParseChannels(text, 48); err == nil {
		t.Error("maps of other images were read")
	}
}
