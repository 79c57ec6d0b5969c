package evaluation

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/learn"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Evaluation compares a trained model with data that it was not trained on. A pointer is nil if the figure does not exist. For example,
// densities are not integrated in more than two dimensions, and the distribution of data from a file is unknown.
type Evaluation struct {
	Name    string `json:"name"`
	Step    int    `json:"step"`
	Backend string `json:"backend"`

	NLL      *float64 `json:"nll"`          // mean −log p(x) over the test rows, in nats
	NLLKind  string   `json:"nll_kind"`     // quadrature: exact; bridge: with log Z from the ladder; importance: from draws of the mixture; empty without an NLL
	NLLError *float64 `json:"nll_std_err"`  // standard error over the test rows and, for a bridge, over the ladders
	BitsPer  *float64 `json:"bits_per_dim"` // the same in bits per dimension, in the units of the data's file
	LogZ     *float64 `json:"log_z"`        // log Z used for the NLL
	Entropy  *float64 `json:"entropy"`      // entropy of the data's distribution, the lowest expected NLL of any model
	// TrueNLL is the NLL of the test rows under the data's own distribution. It depends on the test rows, so it may be below the entropy.
	TrueNLL *float64    `json:"true_nll"`
	NLLBox  *[2]float64 `json:"nll_box"` // range of the square to which the density was restricted if it has no finite integral; else null
	NLLNote string      `json:"nll_note,omitempty"`
	// NLLNoise is the standard deviation of the noise that was added to the rows for all likelihoods, on the path noise; else 0.
	NLLNoise float64  `json:"nll_noise,omitempty"`
	NLLDoubt string   `json:"nll_doubt,omitempty"` // why the NLL is not reliable, if its log Z is uncertain; else empty
	Notes    []string `json:"notes,omitempty"`     // why some figures are missing
	TestRows int      `json:"test_rows"`

	// DequantisedBits is the bits per dimension of test images with uniform noise of one step and no other, under the density of the target rung.
	// It is nil unless the rungs are noise levels and the file has whole numbers.
	DequantisedBits *float64 `json:"dequantised_bits_per_dim"`
	// DequantisedBitsBound is an upper bound of the same for the model followed by one step that removes its noise, as papers on diffusion
	// models report it. It is nil without tempering.covariance.
	DequantisedBitsBound *float64 `json:"dequantised_bits_per_dim_bound"`

	TrainNLL   *float64   `json:"train_nll"`                  // mean −log p(x) over the training rows
	Gap        *float64   `json:"generalisation_gap"`         // how much less likely test rows are than training rows, in nats; needs no log Z
	GapError   *float64   `json:"generalisation_gap_std_err"` // its standard error over the rows
	Overfitted bool       `json:"overfitted"`                 // the gap is certainly larger than in a normal fit
	Base       string     `json:"base,omitempty"`             // the base that the network improves, if it was selected with held-out rows
	BaseNLL    *float64   `json:"base_nll"`                   // mean −log p(x) over the test rows under that base alone
	Kept       *int       `json:"kept_step,omitempty"`        // step of the model's weights if train.patience selected them; 0 is the start
	Transforms []string   `json:"transforms,omitempty"`       // for each column of numbers under model.transform: auto: linear, log or normal_scores
	Estimates  []Estimate `json:"simple_estimates,omitempty"` // the same rows under each baseline
	Outside    *float64   `json:"samples_outside"`            // share of the samples far outside of all data
	Troubles   []Trouble  `json:"troubles,omitempty"`         // problems at the end of the training
	Advice     []string   `json:"advice,omitempty"`           // certain problems of the model, and what to change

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
	// SamplesDoubt is why all figures of the samples are missing, if their ladder is unreliable; else empty.
	SamplesDoubt string `json:"samples_doubt,omitempty"`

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

	// The replay buffer of a short-run model, judged like the samples; left out for other models.
	BufferMMD2    *float64 `json:"buffer_mmd2"`
	BufferFrechet *float64 `json:"buffer_frechet"`
	BufferClassTV *float64 `json:"buffer_class_tv"`

	buffer     []float32               // the states that these are of
	classifier *diagnostics.Classifier // nil until one is trained
	noise      float64                 // data noise to recommend for overfitted models; 0 if not known
	detectedBy []string                // the columns of a table by which its samples are easily told from data
	samples    *Samples
	pairsOf    [2]*diagnostics.SiteRows // of the training rows and of the samples; nil for real numbers
	tempering  *Tempering               // ladder with an exact kernel; nil without a ladder

	conclusion, samplesConclusion tempering.Advice // the parts of Verdict and SamplesVerdict
}

// setVerdict takes the verdict from the last round of a ladder.
func (ev *Evaluation) setVerdict(last *tempering.Round) {
	ev.conclusion = last.Conclusion()
	ev.Restarts, ev.Verdict, ev.Status = last.Restarts, ev.conclusion.String(), last.Status()
}

// States returns the samples of the evaluation; nil if there were none, and if the evaluation was read from a file.
func (ev *Evaluation) States() *Samples { return ev.samples }

// Drawn returns the tempering for the samples or for log Z; nil without a ladder.
func (ev *Evaluation) Drawn() *Tempering {
	if ev.samples != nil && ev.samples.Tempering != nil {
		return ev.samples.Tempering
	}
	return ev.tempering
}

// energies adapts a learner to the interface of package diagnostics.
func energies(t engine.Learner) diagnostics.Energies {
	return func(points []float64) ([]float64, error) { return t.Energies(backend.To32(points)) }
}

// mostChains limits the number of parallel chains for samples, unless the training has more.
const mostChains = 10_000

// sampler returns a trainer of the same model with fixed weights and new chains. Schedules of the sampler have their value at the step of
// the weights.
func (p *Parts) sampler(b *backend.Backend, w trainedState, seed uint64, samples int) (*engine.Trainer, error) {
	return startedAt(b, p.samplerConfig(w, seed, samples), w.theta)
}

func (p *Parts) samplerConfig(w trainedState, seed uint64, samples int) engine.TrainerConfig {
	cfg := p.chains
	sp := &cfg.Spec
	if p.sites != nil { // one chain for each sample, since pair correlations need independent samples, and chains of discrete states decorrelate slowly
		sp.Chains = max(sp.Chains, min(samples, mostChains))
		cfg.Tempering.Chains = sp.Chains
	}
	sp.Pool, sp.Mix, sp.FromData, sp.Batch = sp.Chains, false, false, 0
	sp.Optimizer = learn.OptimizerConfig{Kind: "sgd"} // which keeps no copies of the parameters
	sp.Seed = seed
	cfg.StepsBefore, cfg.Start = w.steps, p.startOf(w)
	cfg.Layout = engine.Layout{}
	cfg.Tempering.Scans, cfg.Buffer.Warmup, cfg.Buffer.Reinit = 1, 0, 0
	if cfg.Buffer.Init == "" || cfg.Buffer.Init == "data" {
		cfg.Buffer.Init = "normal" // starting at the data would hide modes that the chains cannot reach
		if p.Base != nil || p.Reference != nil || p.sites != nil {
			cfg.Buffer.Init = "reference"
		}
	}
	return cfg
}

// startedAt returns a trainer whose chains have made their first scan under the given weights.
func startedAt(b *backend.Backend, cfg engine.TrainerConfig, theta []float32) (*engine.Trainer, error) {
	t, err := engine.NewTrainer(b, cfg)
	if err != nil {
		return nil, err
	}
	if err := t.StartAt(theta); err != nil {
		t.Close()
		return nil, err
	}
	return t, nil
}

// Evaluate samples the model and compares it with the test rows. If ctx is cancelled after something was measured, it returns the error
// together with the figures so far.
func (p *Parts) Evaluate(ctx context.Context, b *backend.Backend, l engine.Learner) (*Evaluation, error) {
	var ev *Evaluation
	err := p.sparing(l, func() (err error) {
		ev, err = p.evaluate(ctx, b, l)
		return err
	})
	if changed := p.verify(); changed != nil {
		return nil, fmt.Errorf("evaluate: %w", changed)
	}
	return ev, err
}

func (p *Parts) evaluate(ctx context.Context, b *backend.Backend, l engine.Learner) (*Evaluation, error) {
	p, shortened, err := p.withinBudget(ctx, l.Step())
	if err != nil {
		return nil, err
	}
	cfg := p.Config
	ev := &Evaluation{Name: cfg.Name, Step: l.Step(), Backend: b.Kind(), TestRows: p.Test.N(), Samples: cfg.Evaluate.Samples, Explorer: sampling.Explorer(cfg.Sampler)}
	for _, note := range []string{p.RowsNote(), shortened} {
		if note != "" {
			ev.Notes = append(ev.Notes, note)
		}
	}
	if q := p.Mixture; q != nil {
		k := len(q.Weights) - min(1, numberOf(cfg.Model.Components)) // without the component for gross outliers
		ev.Base = fmt.Sprintf("a mixture of %d normal distributions", k)
		if k == 1 {
			ev.Base = "a normal distribution"
		}
		if q.Discrete != nil {
			ev.Base += " with a tree of the discrete columns"
		}
		ev.Transforms = p.transforms()
	}
	p.TrimMemory()
	w, err := trainedStateOf(l)
	if err != nil {
		return nil, err
	}
	// If a figure fails, add a note and continue with the others.
	figure := func(err error) {
		if err != nil && ctx.Err() == nil {
			ev.Notes = append(ev.Notes, err.Error())
		}
		p.TrimMemory()
	}
	figure(p.sample(ctx, b, w, ev, l))
	if p.Test.N() > 0 {
		modelled := p.modelled()
		figure(modelled.likelihood(ctx, b, w, ev, l))
		figure(modelled.judge(ctx, ev, l, p.Data))
		if slices.ContainsFunc(p.Test.Gaps, func(gaps []bool) bool { return gaps != nil }) {
			ev.Notes = append(ev.Notes, "test rows have missing values: the likelihood is that of their known cells; in pictures and distances the others are drawn from the mixture")
		}
		if n := p.noisy(); n != nil {
			ev.NLLNoise = n.SigmaMin
			figure(p.dequantised(ctx, b, w.theta, ev))
		}
	}
	if ctx.Err() != nil {
		err := fmt.Errorf("evaluate: %w", ctx.Err())
		if ev.samples == nil && ev.tempering == nil {
			return nil, err
		}
		ev.Notes = append(ev.Notes, "interrupted: figures are missing or from few scans")
		return ev, err
	}
	if p.Test.N() == 0 {
		ev.Notes = append(ev.Notes, "no test rows to compare with")
		if ev.tempering != nil && p.Missing != nil { // all other figures of the density need rows
			ev.Evidence = ev.tempering.Final().LogZ
		}
		return ev, nil
	}
	if ev.samples != nil && ev.SamplesDoubt == "" {
		figure(p.discrepancy(ev))
		figure(p.space().distances(ev))
		figure(p.classify(ev))
		p.detect(ev)
	}
	figure(p.judgeBuffer(ev, l))
	ev.judgeFit()
	ev.Advice = p.advise(ev)
	return ev, nil
}

// TrimMemory returns free memory to the system if the data or the model are so large that memory may be scarce.
func (p *Parts) TrimMemory() {
	const many = 4 << 20 // numbers
	if p.Data.N()*p.Data.Dim+models.NumParams(p.Network) > many {
		hostmem.Release()
	}
}

// sample draws the samples of an evaluation, and records the statistics.
func (p *Parts) sample(ctx context.Context, b *backend.Backend, w trainedState, ev *Evaluation, l engine.Learner) error {
	e := p.Config.Evaluate
	o := p.UsualDraw(e.Samples)
	o.Scan = p.tellScans("samples")
	if burn, separate := p.ChainScans(w.steps); separate {
		o.Burn = burn
		ev.Explorer += fmt.Sprintf(", short-run: %d steps of a new chain for each sample", burn*p.Config.Sampler.Steps)
	}
	if p.Config.Tempering.Rungs > 1 {
		o.Scans = max(e.Measure, (e.Samples+p.Config.Tempering.Chains-1)/p.Config.Tempering.Chains*o.Gap)
		o.Scans, o.Stop = p.untilSure(o.Scans)
		o.thinned = p.noisy() != nil // its few ladders give many samples each, and correlated samples inflate every distance from the data
		if p.Data.Dim <= 2 || e.Measure == 0 || !p.Config.Sampler.Adjusted() || p.Config.Tempering.Path == "power" {
			o.Stop.LogZ.Restarts = 0 // no likelihood is needed, so it is enough that the ladders agree
		}
	}
	draw := func() (*Samples, error) { return p.draw(ctx, b, w, o) }
	if p.past != nil {
		switch {
		case p.lengths.measureGiven:
			o.Scans, o.Stop = p.untilSure(max(1, e.Measure))
		case p.Config.Tempering.Path != tempering.PathTrajectory: // asked for where temperatures do not do
			o.Scans, o.Stop = 0, Until{}
		}
		draw = func() (*Samples, error) { return p.drawAlong(ctx, b, l, p.past, o) }
	}
	s, err := draw()
	if s == nil {
		return err
	}
	ev.ExplorerAccept = s.Accept
	if s.Tempering != nil {
		last := s.Tempering.Final()
		ev.setVerdict(last)
		ev.SwapAccept = last.SwapAccept()
		ev.Temperatures = last.Temperatures
		if p.Config.Sampler.Adjusted() || last.Path == tempering.PathTrajectory {
			ev.tempering = s.Tempering
		}
	}
	if s.Round != nil {
		ev.SamplesVerdict, ev.SamplesDoubt = s.Round.Verdict(), s.Round.SamplesDoubt()
		ev.SamplesStatus, ev.samplesConclusion = s.Round.Status(), s.Round.Conclusion()
	}
	if err == nil {
		ev.samples = s
	}
	return err
}

func (p *Parts) likelihood(ctx context.Context, b *backend.Backend, w trainedState, ev *Evaluation, l engine.Learner) error {
	if distribution := p.Test.Law; distribution != nil {
		if h := distribution.Entropy(); !math.IsNaN(h) {
			ev.Entropy = &h
		}
		if known := p.trueNLL(p.Test.N()); len(known) > 0 {
			mean, _ := sampling.MeanAndError(known)
			ev.TrueNLL = &mean
		}
	}
	if p.field() != nil {
		ev.NLLNote = "a vector field has no density"
		return nil
	}
	if p.NoLaw {
		ev.NLLNote = "loss.kind: " + p.Config.Loss.Kind + " teaches an energy that is no log density"
		return nil
	}
	if err := p.insideWalls(); err != nil {
		return err
	}
	return errors.Join(p.space().exact(b, w, ev, l, engine.MaxEnumerated), p.besideMixture(ctx, b, w, ev, l), p.evidence(ctx, b, w, ev, l))
}

// insideWalls returns an error if test rows are outside of the sampler's box.
func (p *Parts) insideWalls() error {
	box, walled := p.Config.Sampler.Bounds()
	if !walled {
		return nil
	}
	row := make([]float64, p.Test.Dim)
	for i := range p.Test.N() {
		p.Test.ReadRow(row, i)
		if j := slices.IndexFunc(row, func(v float64) bool { return !(v >= box.Lo && v <= box.Hi) }); j >= 0 {
			return fmt.Errorf("test row %d has %g, outside sampler.box, where the model has no density: no likelihood", i, row[j])
		}
	}
	return nil
}

func (p *Parts) discrepancy(ev *Evaluation) error {
	seed := p.Config.Seed
	mmd, err := diagnostics.MMD2From(backend.To64(ev.samples.X), rowsOf(p.Test, seed), diagnostics.MMDOptions{Seed: seed})
	if err != nil {
		return err
	}
	ev.MMD2, ev.MMDNullSD, ev.MMDPValue = &mmd.Squared, &mmd.NullSD, &mmd.PValue
	return nil
}

func bounds(rows []float64) (lo, hi float64) {
	lo, hi = math.Inf(1), math.Inf(-1)
	for _, v := range rows {
		lo, hi = min(lo, v), max(hi, v)
	}
	return lo, hi
}

// JSON returns the evaluation as indented JSON. Keys are stable; figures that do not exist are null.
func (ev *Evaluation) JSON() ([]byte, error) {
	text, err := json.MarshalIndent(ev, "", "  ")
	if err != nil {
		return nil, fmt.Errorf("evaluation: %w", err)
	}
	return append(text, '\n'), nil
}
