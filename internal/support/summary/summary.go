// Package summary has the one description of a run by which runs are compared: for a folder and for a job of a cluster, in the terminal,
// on the live page and in Python.
//
//	run := summary.New(summary.Source{Name: "a", State: "finished", Settings: settings, Result: evaluate.ResultOf(ev)})
//	nll, _ := evaluate.KeyFigureNamed("validation_nll")
//	ranking := summary.Rank([]*summary.Setting{summary.NewSetting("a", run), summary.NewSetting("b", other)}, nll)
//	if best, found := ranking.Best(); found {
//		fmt.Println(best.Name, best.Format(nll))
//	}
//
// A [Run] has the figures of one training. A [Setting] has runs that differ only in their seeds.
package summary

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
)

// Run describes a training and its results. Figures have the keys of [Figure], and are in the units of the data.
type Run struct {
	Name           string  `json:"name"`
	State          string  `json:"state"` // running, finished, stopped, interrupted or failed; of a job its phase
	Why            string  `json:"why,omitempty"`
	Steps          int     `json:"steps"`                      // made so far
	StepsWanted    int     `json:"steps_wanted"`               // 0 if not known
	StepsPerSecond float64 `json:"steps_per_second,omitempty"` // over the whole training

	// Data is equal for runs with the same rows in the same split; "" if it is not known yet.
	Data string `json:"data,omitempty"`
	// Loss is equal for runs whose losses are the same function of a model and its rows.
	Loss string `json:"loss,omitempty"`

	Evaluated bool `json:"evaluated"` // the present weights have an evaluation; without one there are only the figures loss and seconds
	Result
}

// Result is what the evaluation of a model adds to the summary of its run. Clusters store it as JSON.
type Result struct {
	Figures map[string]float64 `json:"figures"`          // only those that are reliable
	Errors  map[string]float64 `json:"errors,omitempty"` // standard errors of some, over the held-out rows and log Z
	// Missing says for nll and mmd2 why they are not among the figures, if the model could have had them.
	Missing map[string]string `json:"missing,omitempty"`

	HasDensity     bool `json:"has_density,omitempty"`     // the model has a likelihood, even if it is not reliable
	ValidationRows int  `json:"validation_rows,omitempty"` // on which the evaluation has measured; 0 for none

	PoorFit bool `json:"poor_fit,omitempty"`  // a baseline is clearly better, or the samples are easily told from data
	Kept    *int `json:"kept_step,omitempty"` // of the weights, if held-out rows have chosen them

	Verdict string `json:"verdict,omitempty"` // on the chains, in a few words such as "mixes"
	Unmixed bool   `json:"unmixed,omitempty"` // the samples are not the model's, so that their figures rank nothing
	// Density is empty if likelihoods are those of the rows in all of space, and else names their noise or their subspace.
	Density string `json:"density,omitempty"`
	// Batches has validation_nll for equal parts of the validation rows, which give the error of a difference between two models.
	Batches []float64 `json:"validation_batches,omitempty"`
}

// Exact is the [Result.Verdict] of a model whose samples are independent draws.
const Exact = "exact"

// Source is what a folder or a cluster knows of a run.
type Source struct {
	Name, State, Why   string
	Steps, StepsWanted int
	Seconds            float64           // of training, over all starts, without waiting and evaluation
	Losses             []float64         // of the last records, see [LossRecords]
	Settings           map[string]string // of the resolved experiment, by keys such as data.path
	Checksum           string            // of the training, validation and test rows of a file; "" if it is not known
	Result             *Result           // nil unless the present weights were evaluated
}

// LossRecords is the number of last records whose mean is the figure loss, since a single batch is noisy.
const LossRecords = 20

// New returns the summary of a run.
func New(s Source) *Run {
	r := &Run{Name: s.Name, State: s.State, Why: s.Why, Steps: s.Steps, StepsWanted: s.StepsWanted, Evaluated: s.Result != nil}
	r.Data, r.Loss = identifyData(s), hashSettings(s.Settings, "loss.", "data.standardise", "data.divide", "data.subtract")
	r.Figures = map[string]float64{}
	if s.Result != nil {
		r.Result = *s.Result
		r.Figures = map[string]float64{}
		maps.Copy(r.Figures, s.Result.Figures)
	}
	if last := s.Losses[max(0, len(s.Losses)-LossRecords):]; len(last) > 0 {
		r.Figures[LossKey] = average(last)
	}
	if seconds := math.Round(s.Seconds*1000) / 1000; seconds > 0 { // A stored record has milliseconds.
		r.Figures[SecondsKey], r.StepsPerSecond = seconds, float64(s.Steps)/seconds
	}
	maps.DeleteFunc(r.Figures, func(_ string, v float64) bool { return math.IsNaN(v) || math.IsInf(v, 0) })
	return r
}

// identifyData returns [Run.Data]. The settings and the seed of a toy distribution determine its rows. Those for early stopping are
// drawn in addition, and neither they nor their number enter a figure.
func identifyData(s Source) string {
	if s.Checksum != "" {
		return hashText(s.Checksum)
	}
	if s.Settings["data.path"] != "" || s.Settings["data.dataset"] == "" {
		return ""
	}
	settings := maps.Clone(s.Settings)
	settings["data.seed"] = cmp.Or(settings["data.seed"], settings["seed"])
	delete(settings, "data.validation_fraction")
	return hashSettings(settings, "data.")
}

// hashSettings returns the hash of the settings whose keys have one of the prefixes.
func hashSettings(settings map[string]string, prefixes ...string) string {
	var lines []string
	for key, value := range settings {
		if slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(key, prefix) }) {
			lines = append(lines, key+"="+value)
		}
	}
	slices.Sort(lines)
	return hashText(strings.Join(lines, "\n"))
}

func hashText(text string) string { return fmt.Sprintf("%.8x", sha256.Sum256([]byte(text))) }

func average(values []float64) (mean float64) {
	for _, v := range values {
		mean += v
	}
	return mean / float64(len(values))
}

// Keys of figures that have a part in the rules of comparisons.
const (
	NLLKey     = "nll"
	MMDKey     = "mmd2"
	LossKey    = "loss"
	SecondsKey = "seconds"
	// GainKey is the figure for the gain over the run's mixture, whose own NLL has MixtureKey. DoubtfulGainKey replaces it if log Z is
	// not reliable, and a blend has its β as BetaKey. Only the first is a [Figure], since the others rank nothing.
	GainKey, MixtureKey, DoubtfulGainKey, BetaKey = "gain", "mixture_nll", "gain_in_doubt", "blend_beta"
	// Validation precedes the key of a figure of the test rows in that of the same figure of the validation rows.
	Validation = "validation_"
)

// Figure is a number by which trained models are compared.
type Figure struct {
	Key    string `json:"key"`
	Title  string `json:"title"`
	Unit   string `json:"unit,omitempty"`
	Format string `json:"format"`           // of fmt
	Higher bool   `json:"higher,omitempty"` // higher is better

	OfDensity bool `json:"-"` // it is a likelihood
	OfSamples bool `json:"-"` // it is measured on samples
	OfTest    bool `json:"-"` // it is measured on the test rows
}

// Has reports whether the run has the figure with a key.
func (r *Run) Has(key string) bool {
	_, has := r.Figures[key]
	return has
}

// FormatFigure returns a figure of the run for people, with its error if it has one; a dash if the run lacks it.
func (r *Run) FormatFigure(f Figure) string {
	v, has := r.Figures[f.Key]
	if !has {
		return "–"
	}
	return f.format(v, r.Errors[f.Key])
}

// format returns a value with its standard error, unless that is 0.
func (f Figure) format(value, stdErr float64) string {
	if stdErr > 0 {
		return fmt.Sprintf(f.Format+" ± "+f.Format, value, stdErr)
	}
	return fmt.Sprintf(f.Format, value)
}

// Basis returns a text that is equal for the runs whose values of a figure can be ranked against each other. It is "" if the run's value
// cannot be ranked at all: the run has none, has not ended with an evaluation, or its samples are not the model's.
func (r *Run) Basis(f Figure) string {
	switch {
	case !r.Has(f.Key) || !r.Evaluated || f.OfSamples && r.Unmixed:
		return ""
	case f.Key == SecondsKey:
		return SecondsKey
	case r.Data == "":
		return ""
	case f.Key == LossKey:
		return r.Data + " " + r.Loss
	case f.OfDensity:
		return r.Data + " " + r.Density
	}
	return r.Data
}
