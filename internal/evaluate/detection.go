package evaluate

import (
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/fit/detection"
	"github.com/kelvin-ebm/kelvin/internal/fit/imagefit"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

const (
	maxDetectionRows    = 2000 // of each side
	maxDetectionColumns = 1024
	// detectionShades is the resolution of pixels. A finer one would only find that samples are never exactly black.
	detectionShades = 8
	float32Error    = 1e-6 // bounds the relative error of a sample
	detectionStream = 45   // under rng.Evaluate
)

// detectionInput is what a classifier gets to tell samples from data, without the differences that a perfect model would have too.
type detectionInput struct {
	states  []float32  // [n·dim], of the samples
	noise   float64    // standard deviation of the normal noise that states have, and that rows get
	columns []ask.Cell // the features
	names   []string   // of the features, for advice; nil if they have no useful ones
	// bins returns the bins for the features of training rows, [n·len(columns)], which have the given noise.
	bins             func(rows []float64, noise float64) detection.Bins
	withTrainingRows bool // the classifier also learns from complete training rows

	// beforeDenoising compares noisy states with noisy rows, which shows whether the last step is to blame; nil for other samples.
	beforeDenoising *detectionInput

	emptyCells  [][]bool        // [n][dim], the cells that files of the samples leave empty; nil for none
	emptyAs     map[int]float64 // the feature of an empty cell, by the index of each column whose gaps count
	differences [][2]int        // further features: the number at the first index minus that at the second
}

// hidesGap reports whether a row has a gap that the classifier does not see, since its cell is imputed.
func (in *detectionInput) hidesGap(gaps []bool) bool {
	return gaps != nil && slices.ContainsFunc(in.columns, func(c ask.Cell) bool {
		_, shown := in.emptyAs[c.At]
		return gaps[c.At] && !shown
	})
}

// gapsOf returns entry i of marks for each row, which may be nil.
func gapsOf(marks [][]bool, i int) []bool {
	if marks == nil {
		return nil
	}
	return marks[i]
}

// detect sets the detection AUROC, unless there are too few samples or test rows.
func (e Evaluator) detect(ev *Evaluation) {
	if e.Data.N() == 0 {
		return
	}
	in := e.recipe().detectionInput(ev.samples)
	if e.detectBy(ev, in, true); in.beforeDenoising != nil && ev.detected() != "" {
		noisy := Evaluation{samples: ev.samples}
		e.detectBy(&noisy, *in.beforeDenoising, false)
		ev.noisyDetection = noisy.Detection
	}
}

// detectBy sets the detection AUROC for an input. With explain, it also looks for the cause of a high one, which takes longer.
func (e Evaluator) detectBy(ev *Evaluation, in detectionInput, explain bool) {
	s, dim, seed := ev.samples, e.Data.Dim, e.Config.Seed
	states, noise, width := in.states, in.noise, len(in.columns)+len(in.differences)
	stream := rng.New(seed, rng.Evaluate, detectionStream, 0)
	features := e.detectionFeatures(in)
	realRows := func(d *datasets.Dataset) detection.Set {
		out := detection.Set{Groups: detectionRows(d, s.Labels, seed)}
		out.Blocks = d.Blocks.Thinned(out.Groups)
		row := make([]float64, dim)
		for _, i := range out.Groups {
			d.ReadRow(row, i)
			e.Data.Augment(row, -1, i) // the model has learnt flips and shifts
			if noise > 0 {
				imagefit.MapChannels(e.Noise.Channels, row)
				floats.AddScaled(row, noise, stream.Normals(dim))
				imagefit.UnmapChannels(e.Noise.Channels, row)
			}
			out.Rows = append(out.Rows, features(row, gapsOf(d.Gaps, i))...)
		}
		return out
	}
	data := realRows(e.Test)
	var samples detection.Set
	n := len(states) / dim
	for _, i := range subset.Random(n, nil, maxDetectionRows, seed) {
		samples.Rows = append(samples.Rows, features(backend.To64(states[i*dim:(i+1)*dim]), gapsOf(in.emptyCells, i))...)
		samples.Groups = append(samples.Groups, sampleGroup(i, n, s.Chains))
	}
	training := realRows(e.Data)
	bins := in.bins(training.Rows, noise)
	if in.withTrainingRows && !training.Blocks.HasRelatives() { // Otherwise they would give away their neighbours among the test rows.
		for k, i := range training.Groups {
			if !in.hidesGap(gapsOf(e.Data.Gaps, i)) {
				data.Extra = append(data.Extra, training.Rows[k*width:][:width]...)
			}
		}
	}
	result, ok := detection.Test(bins, data, samples, seed)
	if !ok {
		return
	}
	ev.Detection, ev.DetectionNullSD = &result.AUROC, &result.NullSD
	if !explain || ev.detected() == "" {
		return
	}
	if in.names != nil {
		ev.detectedBy = topColumns(in.names, result.Importance)
	}
	// Test rows from another file, or from other clusters of sequences, may differ from the training rows too.
	data.Extra = nil
	control, ok := detection.Test(bins, data, training, seed)
	if ok && control.AUROC > 0.5+significantErrors*control.NullSD {
		ev.DetectionTrain = &control.AUROC
	}
}

// detectionRows returns the indices of the rows that are compared with samples of the requested labels, which may be nil.
func detectionRows(d *datasets.Dataset, labels []int32, seed uint64) []int {
	n, weights := maxDetectionRows, weightsForLabels(d, labels)
	if weights != nil {
		ess := rowset.ESS(weights)
		if ess == 0 {
			return nil
		}
		// Beyond their ESS, rows would be repeats or close relatives, which the classifier could overfit.
		n = min(n, int(math.Round(ess)))
	}
	return subset.Random(d.N(), weights, n, seed)
}

// detectionFeatures returns a function that gives some columns of a row in the units of the file, without the noise of categories.
func (e Evaluator) detectionFeatures(in detectionInput) func(row []float64, gaps []bool) []float64 {
	scaling, indicators := e.Constants().Data, model.IndicatorColumns(e.Data)
	return func(row []float64, gaps []bool) []float64 {
		row = slices.Clone(scaling.Raw(row))
		for _, j := range indicators {
			row[j] = math.Round(row[j])
		}
		isEmpty := func(at int) bool {
			_, shown := in.emptyAs[at]
			return shown && gaps != nil && gaps[at]
		}
		out := make([]float64, len(in.columns))
		for k, c := range in.columns {
			out[k] = row[c.At]
			if c.Values != nil {
				out[k] = float64(floats.MaxIdx(row[c.At:][:c.Width]))
			}
			if isEmpty(c.At) {
				out[k] = in.emptyAs[c.At]
			}
		}
		for _, pair := range in.differences {
			// Samples are float32, so a difference is rounded far above their error, and far below any step that they resolve.
			high, low := row[pair[0]], row[pair[1]]
			unit := math.Pow10(int(math.Ceil(math.Log10(float32Error * max(math.Abs(high), math.Abs(low), math.SmallestNonzeroFloat32)))))
			difference := math.Round((high-low)/unit) * unit
			if isEmpty(pair[0]) || isEmpty(pair[1]) {
				difference = 0
			}
			out = append(out, float64(float32(difference)))
		}
		return out
	}
}

// topColumns names the few columns that help the classifier most, the best first.
func topColumns(columns []string, importance []float64) (names []string) {
	const maxNames, minShareOfBest = 4, 0.25
	var order []int
	threshold := minShareOfBest * slices.Max(importance)
	for k, v := range importance {
		if v > threshold {
			order = append(order, k)
		}
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(importance[b], importance[a]) })
	for _, k := range order[:min(len(order), maxNames)] {
		names = append(names, columns[k])
	}
	return names
}

// sampleGroup returns the same number for those of n samples that depend on each other: their chain, or with few chains their period.
func sampleGroup(i, n, chains int) int {
	const minGroups = 6
	switch {
	case chains == 0:
		return i
	case chains < minGroups:
		return i * minGroups / n
	}
	return i % chains
}

// weightsForLabels returns weights of the rows that give each class its share of the requested labels; nil if all are equal.
func weightsForLabels(d *datasets.Dataset, labels []int32) []float64 {
	if labels == nil || len(d.Labels) != d.N() {
		return d.Weights
	}
	weights := slices.Clone(d.Weights)
	if weights == nil {
		weights = slices.Repeat([]float64{1}, d.N())
	}
	requested, present := map[int]float64{}, map[int]float64{}
	for _, y := range labels {
		requested[int(y)]++
	}
	for i, y := range d.Labels {
		present[y] += weights[i]
	}
	for i, y := range d.Labels {
		if weights[i] > 0 {
			weights[i] *= requested[y] / present[y]
		}
	}
	return weights
}
