package evaluate

import (
	"encoding/json"
	"fmt"
	"math"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/subfamily"
	"github.com/kelvin-ebm/kelvin/internal/sampling/weighing"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Evaluation compares a trained model with data that it was not trained on. A pointer is nil if the metric does not exist. For example,
// densities are not integrated in more than two dimensions, and the distribution of data from a file is unknown.
type Evaluation struct {
	Name    string `json:"name"`
	Step    int    `json:"step"`
	Backend string `json:"backend"`

	// NLLDataUnits equals NLL. Programs read it that were written when NLL was that of the scaled rows.
	NLLDataUnits *float64 `json:"nll_data_units"`
	// NLLOffset is 0, except in the files of those versions, see [RestoreUnits].
	NLLOffset float64 `json:"nll_offset,omitempty"`

	NLL      *float64 `json:"nll"`          // mean −log p over the test rows, in nats; like every likelihood here in the units of the data
	NLLKind  string   `json:"nll_kind"`     // quadrature: exact; bridge: with log Z from the ladder; importance: from draws of the mixture; contexts: with a log Z for each; divergence, divergence_estimate: of a flow; empty without an NLL
	NLLError *float64 `json:"nll_std_err"`  // standard error over the test rows and, for a bridge, over the ladders
	BitsPer  *float64 `json:"bits_per_dim"` // the same in bits per dimension, in the units of the data's file
	LogZ     *float64 `json:"log_z"`        // log ∫ exp(−E) over rows in the units of the data, so that log p = −E − log Z
	// LogZOffset is the part of every log Z and of every NLL that converts it from scaled rows to the units of the data.
	// Files of earlier versions lack it, see [RestoreUnits].
	LogZOffset float64 `json:"log_z_offset,omitempty"`
	// LogZError is its standard error if it is from importance sampling. That of a ladder is in Evidence.
	LogZError *float64 `json:"log_z_std_err,omitempty"`
	Entropy   *float64 `json:"entropy"` // entropy of the data's distribution, the lowest expected NLL of any model
	// TrueNLL is the NLL of the test rows under the data's own distribution. It depends on the test rows, so it may be below the entropy.
	TrueNLL *float64    `json:"true_nll"`
	NLLBox  *[2]float64 `json:"nll_box"` // range of the square to which the density was restricted if it has no finite integral; else null
	NLLNote string      `json:"nll_note,omitempty"`
	// NLLRows is the number of test rows on which the likelihood of a flow was measured; 0 for all.
	NLLRows int `json:"nll_rows,omitempty"`
	// SubspaceDim is the dimension of the subspace within which the likelihoods are densities; 0 for all of space.
	SubspaceDim int `json:"subspace_dim,omitempty"`
	// NLLNoise is the standard deviation of the noise that was added to the rows for all likelihoods, on the path noise; else 0.
	NLLNoise float64  `json:"nll_noise,omitempty"`
	NLLDoubt string   `json:"nll_doubt,omitempty"` // why the NLL is not reliable, if its log Z is uncertain; else empty
	Notes    []string `json:"notes,omitempty"`     // why some metrics are missing
	TestRows int      `json:"test_rows"`
	// Withheld is why the metrics of the test rows are missing although there are such rows: the model may have been trained on them.
	Withheld string `json:"withheld,omitempty"`

	// Checksum identifies the training, validation and test rows. It is empty for a toy distribution, and nil in evaluations of earlier versions.
	Checksum *string `json:"checksum,omitempty"`
	// Validation has the metrics by which models are chosen; nil without validation rows.
	Validation *Validation `json:"validation,omitempty"`

	// DequantisedBits is the bits per dimension of test images with uniform noise of one step and no other, under the density of the target rung.
	// It is nil unless the rungs are noise levels and the file has whole numbers.
	DequantisedBits *float64 `json:"dequantised_bits_per_dim"`
	// DequantisedBitsBound is an upper bound of the same for the model followed by one step that removes its noise, as papers on diffusion
	// models report it. It is nil without tempering.covariance.
	DequantisedBitsBound *float64 `json:"dequantised_bits_per_dim_bound"`

	// MixtureNLL is that of the test rows under the mixture that Kelvin fits without a network: the Student mixture, else the model's own
	// base, else the best other mixture among the baselines. Gain is that minus a reliable NLL, on the rows that have both.
	MixtureNLL *float64 `json:"mixture_nll"`
	Gain       *float64 `json:"gain"`
	GainError  *float64 `json:"gain_std_err"`

	TrainNLL   *float64           `json:"train_nll"`                  // mean −log p(x) over the training rows
	Gap        *float64           `json:"generalisation_gap"`         // how much less likely test rows are than training rows, in nats; needs no log Z
	GapError   *float64           `json:"generalisation_gap_std_err"` // its standard error over the rows
	Overfitted bool               `json:"overfitted"`                 // the gap is certainly larger than in a normal fit
	Base       string             `json:"base,omitempty"`             // the base that the network improves, if it was selected with held-out rows
	BaseNLL    *float64           `json:"base_nll"`                   // mean −log p(x) over the test rows under that base alone
	Kept       *int               `json:"kept_step,omitempty"`        // step of the model's weights if train.patience selected them; 0 is the start
	Transforms []string           `json:"transforms,omitempty"`       // for each column of numbers under model.transform: auto: linear, log or normal_scores; likewise for channels
	Rules      []string           `json:"rules,omitempty"`            // that the samples of a table keep, as model.rules takes them
	Estimates  []Estimate         `json:"simple_estimates,omitempty"` // the same rows under each baseline
	Outside    *float64           `json:"samples_outside"`            // share of the samples far outside of all data
	ClusterTV  *float64           `json:"cluster_tv,omitempty"`       // of a blend: total variation between the shares of ten clusters among samples and training rows
	Troubles   []progress.Trouble `json:"troubles,omitempty"`         // problems at the end of the training
	Advice     []string           `json:"advice,omitempty"`           // certain problems of the model, and what to change

	// AdviceCodes has a code for each sentence of Advice, as docs/reference/findings.md lists them; none in evaluations of earlier versions.
	AdviceCodes []string `json:"advice_codes,omitempty"`
	// Findings has codes for what is no certain problem, as docs/reference/findings.md lists them; nil in evaluations of earlier versions.
	Findings []string `json:"findings,omitzero"`
	// Diagnosis has the verdicts and the advice as data; it is empty in evaluations of earlier versions.
	Diagnosis Diagnosis `json:"diagnosis,omitzero"`
	// Cause is the advice that explains other problems of a failed training; nil if none does. Advice still has them all.
	Cause *Cause `json:"cause,omitempty"`
	// DataFindings has what makes the training rows hard for the model, with the keys rounding, outliers, column_scales, subspace, thin_direction,
	// periodic, row_weights, leakage, dependent_rows and broken_rules. It also has the moved columns of a resumed run, with
	// column_order, and mass far from the rows, with far_mass. In Advice they follow the Troubles.
	DataFindings []progress.Trouble `json:"data_findings,omitempty"`
	// LateGain is what the second half of the training has gained; nil if it was not measured.
	LateGain *LateGain `json:"late_gain,omitempty"`
	// Blend is the blend of the network with its mixture; nil unless the model is a dense network on the flat base, or is that blend.
	Blend *Blend `json:"blend,omitempty"`
	// Importance has the method and the log Z of importance sampling, if that has drawn the samples. Later samplings keep both.
	Importance *weighing.Findings `json:"importance,omitempty"`
	// Duration is the sampler.duration that the validation rows have chosen for equilibrium matching; 0 if the experiment has one, or needs none.
	Duration float64 `json:"duration,omitempty"`
	// RateFactor is the mean factor by which lagging chains have lowered the learning rate over the training; 0 if they never did.
	RateFactor float64 `json:"learning_rate_factor,omitempty"`

	// Method states the training with its numbers, in one paragraph. Only stored evaluations have it, and not those of earlier versions.
	Method string `json:"method,omitempty"`
	// Sigma is the noise of denoising score matching without a loss.sigma, in whitened coordinates; else 0.
	Sigma float64 `json:"loss_sigma,omitempty"`

	// Fit compares the model with its best baseline, and its samples with the test rows, in one line; empty if neither was possible.
	// Verdict says nothing about that.
	Fit string `json:"fit,omitempty"`
	// PoorFit is set if a baseline is clearly better, or a test easily tells the samples from the test rows. Advice then says which.
	PoorFit bool `json:"poor_fit"`
	// Detection is the cross-validated AUROC of boosted trees that tell samples from test rows: 0.5 is ideal, and 1 the worst. It is nil
	// with fewer than about 30 of either.
	Detection       *float64 `json:"detection_auroc"`
	DetectionNullSD *float64 `json:"detection_null_sd"` // its standard deviation for equal distributions
	// DetectionTrain is the same AUROC for training rows in place of the samples. It is nil unless both differ from the test rows.
	DetectionTrain *float64 `json:"detection_train_auroc,omitempty"`
	// Copies tests whether the samples of a field, or of equilibrium matching, copy training rows; nil for other models.
	Copies *Copies `json:"copies,omitempty"`
	// Marginals has the columns of a table whose shares or quantiles differ between samples and training rows, the most certain first.
	Marginals []MarginalDifference `json:"marginals,omitempty"`

	// Spectrum has for each channel of images the power of the samples divided by that of the test rows: in the mean level, and then in
	// octaves of the wave number. Bands with next to no power have NaN. SpectrumRatio is the entry that is farthest from 1, as a factor.
	Spectrum      []Shares `json:"spectrum,omitempty"`
	SpectrumRatio *float64 `json:"spectrum_ratio"`
	// HistogramDistance is the largest Wasserstein distance between a channel's pixels in samples and test images, in standard deviations.
	HistogramDistance *float64 `json:"histogram_distance"`

	Samples   int      `json:"samples"`
	MMD2      *float64 `json:"mmd2"`                   // squared maximum mean discrepancy of samples and test rows, unbiased
	MMDNullSD *float64 `json:"mmd2_null_sd"`           // its standard deviation for equal distributions
	MMDPValue *float64 `json:"mmd2_p_value,omitempty"` // approximate; nil in evaluations of earlier versions
	SlicedW1  *float64 `json:"sliced_w1"`
	SlicedW2  *float64 `json:"sliced_w2"`

	Modes     *int     `json:"modes"` // known modes of the data's distribution
	ModesHit  *int     `json:"modes_hit"`
	ModeTV    *float64 `json:"mode_tv"`     // total variation distance between the modes' shares and their weights
	InsideAny *float64 `json:"inside_mode"` // share of the samples within some mode's radius

	Evidence *tempering.LogZ `json:"evidence"` // log Z measured on a ladder, also if the NLL does not depend on it
	// Temperatures has log Z along temperatures if Evidence was measured along past models; else nil.
	Temperatures *tempering.OtherPath `json:"temperatures,omitempty"`
	Verdict      string               `json:"verdict"` // verdict about the mixing of the ladder; empty without a ladder
	// SamplesVerdict is the verdict about the chains that produced the samples; empty for a flow or a descent.
	SamplesVerdict string `json:"samples_verdict"`
	// Status and SamplesStatus are the kinds of the two verdicts; empty without these, and in evaluations of earlier versions.
	Status        tempering.Status `json:"status,omitempty"`
	SamplesStatus tempering.Status `json:"samples_status,omitempty"`
	// SamplesDoubt is why all metrics of the samples are missing, if their ladder is unreliable; else empty.
	SamplesDoubt string `json:"samples_doubt,omitempty"`
	// SamplesStarts is empty unless the chains of the samples started at training rows, since the model's do not mix. It then says so.
	SamplesStarts string `json:"samples_starts,omitempty"`

	// PairsTrain and PairsTest compare frequencies and pair correlations of the samples of discrete states with those of the
	// training and of the test rows; nil for real numbers.
	PairsTrain *diagnostics.Agreement `json:"pairs_train,omitempty"`
	PairsTest  *diagnostics.Agreement `json:"pairs_test,omitempty"`
	// PairsIdeal is PairsTrain for as many draws of the training rows as there are samples: what a perfect model would reach.
	PairsIdeal *diagnostics.Agreement `json:"pairs_ideal,omitempty"`
	// PairsHalf is PairsTrain after half of the scans. If it is clearly lower, the chains had not reached equilibrium. Nil for a ladder.
	PairsHalf *diagnostics.Agreement `json:"pairs_half,omitempty"`
	Triples   *float64               `json:"triples_train,omitempty"` // Pearson's coefficient of the correlations of three sites, with the training rows
	Diversity *diagnostics.Diversity `json:"diversity,omitempty"`

	// Subfamilies has the parts of an alignment between which the model's chains do not pass, with their shares in data and model; nil if
	// there are none. SubfamiliesTV is the total variation between these shares, and PairsEquilibrium is PairsTrain for samples with the
	// model's own shares. All three are only reliable if Status is mixes.
	Subfamilies      []tempering.Subfamily  `json:"subfamilies,omitempty"`
	SubfamiliesTV    *float64               `json:"subfamilies_tv,omitempty"`
	PairsEquilibrium *diagnostics.Agreement `json:"pairs_equilibrium,omitempty"`

	// Contexts has the coverage of intervals and the contexts that do not mix; nil unless the model is conditional.
	Contexts *ContextMetrics `json:"contexts,omitempty"`
	// FittedLogZ normalises the energy of a conditional model; nil without model.normalise.
	FittedLogZ *FittedLogZ `json:"fitted_log_z,omitempty"`
	// Coverage50 and Coverage90 are two of its coverages as metrics, for comparisons and sweeps.
	Coverage50 *float64 `json:"coverage_50"`
	Coverage90 *float64 `json:"coverage_90"`

	SwapAccept     Shares `json:"swap_accept"`     // for each pair, while sampling
	ExplorerAccept Shares `json:"explorer_accept"` // for each rung, while sampling
	Restarts       uint64 `json:"restarts"`        // walkers that reached the target from the reference while sampling
	Explorer       string `json:"explorer"`        // "langevin (biased)" if the kernel is unadjusted

	Classes        int      `json:"classes,omitempty"` // number of labels in the data, if a classifier was trained on them
	ClassifierTest *float64 `json:"classifier_test"`   // accuracy of the classifier on the test rows
	LabelAccuracy  *float64 `json:"label_accuracy"`    // share of the samples that it assigns to their requested label
	ClassTV        *float64 `json:"class_tv"`          // total variation distance between the classes of the samples and of the data
	Frechet        *float64 `json:"frechet"`           // squared Fréchet distance in the classifier's features
	FrechetNull    *float64 `json:"frechet_null"`      // the same for equal distributions, at the same sample sizes

	// The replay buffer of a short-run model, evaluated like the samples; left out for other models.
	BufferMMD2    *float64 `json:"buffer_mmd2"`
	BufferFrechet *float64 `json:"buffer_frechet"`
	BufferClassTV *float64 `json:"buffer_class_tv"`

	stateNLL float64 // NLL before its conversion

	buffer     []float32               // the states that these are of
	classifier *diagnostics.Classifier // nil until one is trained
	noise      float64                 // data noise to recommend for overfitted models; 0 if not known
	detectedBy []string                // the columns of a table by which its samples are easily told from data
	finishMMD  func() error            // waits for the MMD while that is measured beside other metrics; else nil
	samples    *model.Samples
	pairsOf    [2]*diagnostics.SiteRows // of the training rows and of the samples; nil for real numbers
	tempering  *sampling.Tempering      // ladder with an exact kernel; nil without a ladder

	spectrumFault, histogramFault string   // how images clearly differ from the data; "" if they do not
	noisyDetection                *float64 // the detection AUROC of the states before they were denoised; nil unless the samples were detected

	subfamilies *subfamily.Measurement // nil without Subfamilies

	examples       []Example       // of a conditional model
	statesGain     bool            // Fit says what the network adds to its base
	hasGivenLabels bool            // the classes of the samples need not have the shares of the data
	shortened      string          // see [Evaluation.noteShortened]
	subspace       *model.Subspace // in which the rows lie; nil if they have full rank

	lossTrend lossTrend // see [AddRate]

	grid diagnostics.Quadrature // the limits of a quadrature; zero for its defaults
}

// setVerdict takes the verdict from the last round of a ladder.
func (ev *Evaluation) setVerdict(last *tempering.Round) {
	ev.Diagnosis.Verdict = last.Judge().Conclusion
	ev.Restarts, ev.Verdict, ev.Status = last.Restarts, ev.Diagnosis.Verdict.String(), last.Status()
}

// setDirect gives the verdicts of a model that is sampled without chains. Their status tells programs that the results can be used.
func (ev *Evaluation) setDirect(verdict string) {
	ev.Verdict, ev.SamplesVerdict, ev.Explorer = verdict, verdict, noExplorer
	ev.Status, ev.SamplesStatus = tempering.StatusMixes, tempering.StatusMixes
}

// isDirect reports whether the model was sampled without chains.
func (ev *Evaluation) isDirect() bool { return ev.Explorer == noExplorer }

// noExplorer is the [Evaluation.Explorer] of such a model.
const noExplorer = "none"

// States returns the samples of the evaluation; nil if there were none, and if the evaluation was read from a file.
func (ev *Evaluation) States() *model.Samples { return ev.samples }

// Drawn returns the tempering for the samples or for log Z; nil without a ladder.
func (ev *Evaluation) Drawn() *sampling.Tempering {
	if ev.samples != nil && ev.samples.Tempering != nil && ev.subfamilies == nil {
		return ev.samples.Tempering
	}
	return ev.tempering
}

// JSON returns the evaluation as indented JSON. Keys are stable; metrics that do not exist are null.
func (ev *Evaluation) JSON() ([]byte, error) {
	text, err := json.MarshalIndent(ev, "", "  ")
	if err != nil {
		return nil, fmt.Errorf("evaluation: %w", err)
	}
	return append(text, '\n'), nil
}

// Shares are numbers from 0 to 1. NaN means that there is none, for example for a pair that was never tried; it becomes null in JSON.
type Shares []float64

// MarshalJSON implements [json.Marshaler].
func (s Shares) MarshalJSON() ([]byte, error) {
	if s == nil {
		return []byte("null"), nil
	}
	out := make([]*float64, len(s))
	for i, x := range s {
		if !math.IsNaN(x) {
			out[i] = &x
		}
	}
	return json.Marshal(out)
}

// String formats them as "98 60 – %".
func (s Shares) String() string {
	out := make([]string, len(s))
	for i, x := range s {
		out[i] = "–"
		if !math.IsNaN(x) {
			out[i] = fmt.Sprintf("%.0f", 100*x)
		}
	}
	return strings.Join(out, " ") + " %"
}

// BufferStates returns the states of the replay buffer that an evaluation has compared with the data, [n·dim]; nil except for a short-run model.
func BufferStates(ev *Evaluation) []float32 { return ev.buffer }
