package summary

import (
	"math"
	"slices"
	"testing"
)

func TestSettingsAreComparedWithTheBestMixture(t *testing.T) {
	setting := func(name, rows string, nll, mixture float64, more map[string]float64) *Setting {
		r := &Result{Figures: map[string]float64{NLLKey: nll, MixtureKey: mixture, GainKey: mixture - nll}, Errors: map[string]float64{GainKey: 0.1}}
		for key, v := range more {
			r.Figures[key] = v
		}
		return NewSetting(name, New(Source{Checksum: rows, Result: r}))
	}
	doubtful := NewSetting("doubtful", New(Source{Checksum: "rows", Result: &Result{Figures: map[string]float64{MixtureKey: 35, DoubtfulGainKey: -8}}}))
	settings := []*Setting{setting("flattered", "rows", 37, 38, nil), setting("blend", "rows", 35, 35, map[string]float64{BetaKey: 0}),
		doubtful, setting("elsewhere", "other rows", 1, 9, nil)}
	by := Figure{Key: NLLKey, OfDensity: true}
	r := Rank(settings, by)
	want := []string{
		"blend is level with the mixture within the error (+0.000 ± 0.100 nats); it is a blend in which the network has the weight β = 0.00",
		"flattered is behind the mixture by 2.000 ± 0.100 nats",
		"doubtful has no reliable likelihood; it is behind the mixture by 8 nats if its log Z is right",
		"no setting beats the mixture, which has no network",
	}
	if got := r.DescribeMixture(); !slices.Equal(got, want) || r.Mixture.Figures[NLLKey] != 35 {
		t.Errorf("%q with the mixture %v, want %q and 35", got, r.Mixture.Figures, want)
	}
	good := setting("good", "rows", 34, 36, nil)
	if r = Rank([]*Setting{good, setting("blend", "rows", 35, 35, nil)}, by); r.IsMixtureUnbeaten() || math.Abs(good.Figures[GainKey]-1) > 1e-12 {
		t.Errorf("%q, want a gain of 1 nat", r.DescribeMixture())
	}
	if r = Rank([]*Setting{setting("a", "rows", 3, 2, nil), setting("b", "other rows", 3, 1, nil)}, by); r.Mixture != nil || r.DescribeMixture() != nil {
		t.Errorf("%q, want no mixture for different rows", r.DescribeMixture())
	}
}
