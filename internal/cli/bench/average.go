package bench

import (
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
)

// Average is an averaging round as both sides compute it, on one core each. Rates count the parameters of all groups as
// float32, for every format.
type Average struct {
	Program string          `json:"program"`
	Params  int             `json:"params"`
	Groups  int             `json:"groups"`
	Rounds  int             `json:"rounds"`
	Formats []AverageFormat `json:"formats"`
}

// AverageFormat is one wire format, medians over the rounds.
type AverageFormat struct {
	Format     string  `json:"format"`
	Bytes      int     `json:"bytes"`       // of one group's contribution
	EncodeGBps float64 `json:"encode_gbps"` // a group makes its contribution
	CheckGBps  float64 `json:"check_gbps"`  // the leader searches for invalid numbers
	MeanGBps   float64 `json:"mean_gbps"`   // decodes, takes the mean in the fixed tree, and makes the outer step
	RoundMS    float64 `json:"round_ms"`    // of the leader: check and mean
}

// Run times Rounds rounds in one of [averaging.Formats].
func (b *Average) Run(format string) (AverageFormat, error) {
	cfg := averaging.Config{Groups: b.Groups, Format: format}.WithDefaults()
	theta := make([]float32, b.Params)
	outer, err := averaging.NewOuter(cfg, theta)
	if err != nil {
		return AverageFormat{}, err
	}
	groups, moved := make([]*averaging.Group, b.Groups), make([]float32, b.Params)
	for g := range groups {
		if groups[g], err = averaging.NewGroup(cfg, theta); err != nil {
			return AverageFormat{}, err
		}
	}
	out := AverageFormat{Format: format, Bytes: averaging.Size(format, b.Params)}
	var encode, check, mean, round []float64 // seconds
	for range 1 + b.Rounds {                 // the first warms up
		var vectors []averaging.Vector
		start := time.Now()
		lap := func() float64 {
			d := time.Since(start).Seconds()
			start = time.Now()
			return d
		}
		for g, group := range groups {
			for i := range moved { // the numbers do not matter, as long as groups differ
				moved[i] = theta[i] + float32((i*7+g*13)%1001-500)*1e-5
			}
			lap()
			vectors = append(vectors, group.Contribution(moved))
			encode = append(encode, lap())
		}
		r := outer.Open(1)
		lap()
		for g, v := range vectors {
			if err := r.Add(averaging.Contribution{Generation: 1, Round: r.Number(), Group: g, Vector: v}); err != nil {
				return out, err
			}
		}
		check = append(check, lap())
		update, err := outer.Step(r)
		if err != nil {
			return out, err
		}
		mean = append(mean, lap())
		round = append(round, check[len(check)-1]+mean[len(mean)-1])
		for _, group := range groups {
			if theta, err = group.Apply(update); err != nil {
				return out, err
			}
		}
	}
	rate := func(times []float64, groups, warm int) float64 {
		_, median, _ := quantiles(times[warm:])
		return float64(4*b.Params*groups) / median / 1e9
	}
	out.EncodeGBps, out.CheckGBps, out.MeanGBps = rate(encode, 1, b.Groups), rate(check, b.Groups, 1), rate(mean, b.Groups, 1)
	_, median, _ := quantiles(round[1:])
	out.RoundMS = 1e3 * median
	return out, nil
}
