package sampling

import (
	"math"
	"reflect"
	"testing"
)

// Options that can be decoded keep every field on their way to a replica.
func FuzzEncodedOptions(f *testing.F) {
	energy, err := AnalyticEnergy("harmonic", 2, nil)
	if err != nil {
		f.Fatal(err)
	}
	for _, request := range []Request{
		{},
		{Sampler: []string{"kind=hmc", "mass=[1, 2]", "step_size={kind: cosine, start: 0.1, end: 0.01, steps: 9}"}},
		{Sampler: []string{"kind=mala", "box=[-5, 5]"}, Tempering: []string{"betas=[0, 0.1, 1]", "schedule=seo"}},
	} {
		request.Samples = 10
		want, err := request.Plan(energy)
		if err != nil {
			f.Fatal(err)
		}
		want.names, want.accepted = []string{"a", "b"}, []string{"rounding"}
		if want.automatic != nil {
			want.automatic.Lower = []float64{0, math.Inf(-1)}
		}
		data, err := EncodeOptions(want)
		if err != nil {
			f.Fatal(err)
		}
		if got, err := DecodeOptions(data); err != nil || !reflect.DeepEqual(got, want) {
			f.Errorf("%+v (%v), want %+v", got, err, want)
		}
		f.Add(data)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		if o, err := DecodeOptions(data); err == nil {
			if _, err := EncodeOptions(o); err != nil {
				t.Error(err)
			}
		}
	})
}
