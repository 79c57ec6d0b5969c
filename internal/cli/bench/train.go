package bench

import (
	"fmt"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
)

// Train has the times of the training steps of one experiment.
type Train struct {
	File     string  `json:"file"`
	Model    string  `json:"model"`
	Params   int     `json:"params"`
	Backend  string  `json:"backend"`
	Repeat   int     `json:"repeat"`
	FirstMS  float64 `json:"first_ms"` // with compiling
	MinMS    float64 `json:"min_ms"`
	P10MS    float64 `json:"p10_ms"`
	MedianMS float64 `json:"median_ms"`
	// Processor time of all threads of the process in a step.
	CPUP10MS    float64 `json:"cpu_p10_ms"`
	CPUMedianMS float64 `json:"cpu_median_ms"`

	Learner    engine.Learner `json:"-"` // not yet started
	times, cpu []float64
}

// Ratios has the figures of the second experiment divided by those of the first.
type Ratios struct {
	P10       float64 `json:"p10"`
	Median    float64 `json:"median"` // of the pairs
	CPUP10    float64 `json:"cpu_p10"`
	CPUMedian float64 `json:"cpu_median"` // of the pairs
}

// InTurns runs the steps of the experiments alternately. The ratios are nil for a single experiment.
func InTurns(runs []*Train, repeat int) (*Ratios, error) {
	step := func(r *Train) (ms, cpu float64, err error) {
		before, start := processorTime(), time.Now()
		_, err = r.Learner.TrainStep()
		ms, cpu = milliseconds(start), float64((processorTime()-before).Nanoseconds())/1e6
		return ms, cpu, err
	}
	var err error
	for _, r := range runs {
		if err := r.Learner.Start(); err != nil {
			return nil, fmt.Errorf("%s: %w", r.File, err)
		}
		if r.FirstMS, _, err = step(r); err != nil {
			return nil, fmt.Errorf("%s: %w", r.File, err)
		}
	}
	start := time.Now()
	for i := 1; i < warmSteps+repeat; i++ {
		if i < warmSteps && time.Since(start) > warmTime {
			i = warmSteps
		}
		turn := slices.Clone(runs)
		if i%2 == 1 { // change the order, since the second finds the caches filled by the first
			slices.Reverse(turn)
		}
		for _, r := range turn {
			ms, cpu, err := step(r)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", r.File, err)
			}
			if i >= warmSteps {
				r.times, r.cpu = append(r.times, ms), append(r.cpu, cpu)
			}
		}
	}
	var ratios *Ratios
	if len(runs) == 2 {
		ratios = &Ratios{Median: medianRatio(runs[1].times, runs[0].times), CPUMedian: medianRatio(runs[1].cpu, runs[0].cpu)}
	}
	for _, r := range runs {
		r.MinMS = slices.Min(r.times)
		r.P10MS, r.MedianMS, _ = quantiles(r.times)
		r.CPUP10MS, r.CPUMedianMS, _ = quantiles(r.cpu)
	}
	if ratios != nil {
		ratios.P10, ratios.CPUP10 = runs[1].P10MS/runs[0].P10MS, runs[1].CPUP10MS/runs[0].CPUP10MS
	}
	return ratios, nil
}

// medianRatio is the median of a over b, pair by pair. Pairs that are too short for the clock are ignored.
func medianRatio(a, b []float64) float64 {
	var ratios []float64
	for i, v := range a {
		if b[i] > 0 {
			ratios = append(ratios, v/b[i])
		}
	}
	if len(ratios) == 0 {
		return 1
	}
	_, median, _ := quantiles(ratios)
	return median
}
