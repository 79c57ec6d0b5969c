package experiment

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"reflect"
	"slices"
	"strings"
	"unicode"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/sections"
)

var nameForm = lazyregexp.New(`^[A-Za-z0-9_][A-Za-z0-9._-]{0,99}$`)

// isOrdinaryName reports whether people could give a folder this name, such as "my run" or "größe". A path is not a name.
func isOrdinaryName(name string) bool {
	return strings.Trim(name, ". ") != "" && !strings.ContainsFunc(name, func(r rune) bool { return r == '/' || r == '\\' || unicode.IsControl(r) })
}

// unreadKey is the fault of a key that the experiment does not read, whatever its value.
type unreadKey struct{ error }

// under adds the name of a section to the keys in its errors.
func under(section string, err error) (errs []error) {
	for _, e := range flatten(err) {
		errs = append(errs, fmt.Errorf("%s.%w", section, e))
	}
	return errs
}

// Validate reports every fault of a resolved experiment. Each error starts with its key: `sampler.step_size: -0.1, want a positive number`.
// What depends on the data, such as the dimension of the model, is checked when they are read.
func (c *Config) Validate() error {
	if err := c.validateLimits(); err != nil { // first, since other checks allocate by these numbers
		return err
	}
	if c.Tempering.Chains == AllRows && !c.Loss.StartsAtData() {
		return fmt.Errorf("tempering.chains: all under loss.kind: %s, want a number: a chain starts at every row under %s alone", c.Loss.Kind, plainCD)
	}
	c = c.Clone()
	c.assumeRows()
	c.DropStaleDefaults()
	if err := c.noiseClash(); err != nil {
		if c.Model.TakesNoise() { // keys of another network must be known, so that an override can leave them out
			return errors.Join(append(under("model", c.Model.Validate()), err)...)
		}
		return err
	}
	if err := c.scalesClash(); err != nil {
		return errors.Join(append(under("model", c.Model.Validate()), err)...)
	}
	var errs clashes
	errs.when(!nameForm.MatchString(c.Name), "name: %q, want at most 100 letters, digits, dots, dashes and underscores: it names the run's folder", c.Name)
	if err := advice.CheckAccepted(c.Accept); err != nil {
		errs = append(errs, fmt.Errorf("accept: %w", err))
	}
	if c.Data.Dataset == "" {
		errs.when(true, "data.dataset: missing, want one of %s", strings.Join(namesOf("data"), ", "))
	} else {
		errs = append(errs, under("data", c.Data.Validate())...)
	}
	model := c.Model.Validate()
	if untrained := c.Model.Untrained(); untrained != nil && model != nil && !strings.Contains(model.Error(), notAnOption) { // a missing key is not worth reporting, since the model cannot be trained at all
		model = untrained
	}
	errs = append(errs, under("model", model)...)
	errs = append(errs, under("loss", c.Loss.Validate())...)
	sampler := under("sampler", c.Sampler.Validate())
	if c.Data.Discrete() {
		sampler = withoutRealKeys(sampler)
	}
	errs = append(errs, sampler...)
	// Of these two checks only the first with faults is reported, since both can find the same. For discrete states, validateStates
	// explains more.
	checks := []func() clashes{c.validateFit, c.validateStates}
	if c.Data.Discrete() {
		slices.Reverse(checks)
	}
	for _, check := range checks {
		if found := check(); len(found) > 0 {
			errs = append(errs, found...)
			break
		}
	}
	if c.WhyUnread("tempering") == "" {
		errs = append(errs, under("tempering", c.Tempering.Validate())...)
		errs = append(errs, c.validateLadder()...)
	}
	errs = append(errs, c.validateTable()...)
	errs = append(errs, c.validateStudent()...)
	errs = append(errs, c.validateNoise()...)
	errs = append(errs, c.validateContext()...)
	errs = append(errs, c.validateDomain()...)
	errs = append(errs, c.validateWeights()...)
	errs = append(errs, c.validateBuffer()...)
	errs = append(errs, c.validateUnread()...)
	errs = append(errs, c.validateSet()...)
	errs = append(errs, under("averaging", c.Averaging.Validate())...)
	errs = append(errs, c.validateShards()...)
	errs = append(errs, c.validateOpenLength()...)
	errs = append(errs, under("optimizer", c.Optimizer.Validate())...)
	errs = append(errs, under("train", validateTrain(c.Train))...)
	errs.when(c.Train.Patience > 0 && c.Evaluate.Every == 0, "train.patience: %d waits for a better likelihood of held-out rows, want evaluate.every: the steps between two of them", c.Train.Patience)
	errs = append(errs, under("evaluate", validateEvaluate(c.Evaluate))...)
	errs = append(errs, under("backend", c.Backend.Validate())...)
	errs = append(c.validateGenerated(), errs...)
	// Report only one fault of model.kind, since the answer to all is another kind.
	wrong := false
	errs = slices.DeleteFunc(errs, func(err error) bool {
		again := wrong
		is := strings.HasPrefix(err.Error(), "model.kind: ")
		wrong = wrong || is
		return is && again
	})
	return errors.Join(errs...)
}

// Auto stands for the word auto in the keys whose numbers follow the size of the data.
const Auto = -1

// assumeRows gives the keys that wait for the data some valid values.
func (c *Config) assumeRows() {
	const someRows = 128
	c.CountRows(someRows * max(1, c.Train.Split) * max(1, c.Tempering.Split))
	if value(c.Model.Components) == Auto {
		c.Model.Components = new(pick(c.Data.HasContext(), 0, 1))
	}
	for _, weight := range []*float64{&c.Optimizer.WeightDecay, &c.Loss.L2} {
		if *weight == Auto {
			*weight = 0
		}
	}
}

func (c *Config) validateBuffer() (errs clashes) {
	if !c.Loss.KeepsBuffer() {
		return nil
	}
	if c.Tempering.Chains > 0 {
		errs = under("buffer", c.Buffer.Validate(c.Tempering.Chains))
	}
	errs.when(c.Loss.LikeTorchEBM() && c.Buffer.Init != "normal", "buffer.init: %s under loss.compat: torchebm, want normal: the original fills its buffer with 0.01·N(0, I)", c.Buffer.Init)
	errs.when(c.Buffer.Init == "reference" && !c.HasReference(), "buffer.init: reference needs a Gaussian to draw from, use tempering.path: linear with several rungs, model.base: gaussian, or init: normal")
	return errs
}

// CheckChosen returns an error if a setting is still to be chosen by trials, which only a training on one machine makes.
func (c *Config) CheckChosen() error {
	if c.Loss.DataNoise == losses.AutoNoise {
		return errors.New("loss.data_noise: auto is chosen by `coordinator train` alone: use a number here, for example that in the experiment.yaml of such a run")
	}
	return nil
}

// validateUnread refuses keys that the experiment does not read. In sections that are not used at all, this includes values that a program set.
func (c *Config) validateUnread() (errs []error) {
	if c.Model.IsField() && c.Loss.Chains() { // validateFit refuses this pair, and its remedy decides which keys are read.
		return nil
	}
	v, unread := reflect.ValueOf(*c), c.unreadKeys()
	sections, at := fields(v.Type())
	for _, section := range sections {
		part := v.Field(at[section])
		if !isSection(part.Type()) {
			continue
		}
		whole := unread.why(section) != "" && section != "sampler" // Every experiment has the defaults of a sampler.
		keys, index := fields(part.Type())
		for _, key := range keys {
			path := join(section, key)
			_, set := c.origins[path]
			if why := unread.why(path); why != "" && (set || whole && !part.Field(index[key]).IsZero()) {
				errs = append(errs, unreadKey{fmt.Errorf("%s: %s", path, why)})
			}
		}
	}
	return errs
}

// validateSet refuses empty values in the file or a flag, which a section would take for keys that were left out.
func (c *Config) validateSet() (errs []error) {
	for _, path := range slices.Sorted(maps.Keys(c.origins)) {
		section, key, ok := cutSection(path)
		if !ok || section != "model" && section != "loss" && section != "sampler" {
			continue
		}
		if keyFields()[path] == nil || !c.field(path).IsZero() {
			continue
		}
		switch c.field(path).Kind() {
		case reflect.String:
			errs = append(errs, fmt.Errorf("%s: empty, want a word, or leave the key out for its default", path))
		case reflect.Int:
			if key == "leapfrog_steps" || key == "solver_steps" || key == "levels" || key == "blocks" {
				errs = append(errs, fmt.Errorf("%s: 0, want at least 1", path))
			}
		case reflect.Slice:
			if key == "hidden" || key == "channels" || key == "stds" {
				errs = append(errs, fmt.Errorf("%s: empty, want at least one number, or leave the key out for its default", path))
			}
		}
	}
	return errs
}

// validateTrain reports every fault of the section.
func validateTrain(c sections.Train) error {
	var errs clashes
	_ = errs.when(c.Steps < 0 || c.Steps > math.MaxInt32, "steps: %d, want 1 to %d", c.Steps, math.MaxInt32) ||
		errs.when(c.Epochs < 0 || c.Epochs > 1_000_000_000, "epochs: %d, want 1 to 1000000000", c.Epochs) ||
		errs.when(c.Steps == 0 && c.Epochs == 0 && c.MaxTime == 0, "steps: 0, want at least 1, or leave the key out") ||
		errs.when(c.Steps != 0 && c.Epochs != 0, "epochs: %d and steps: %d, set only one of the two", c.Epochs, c.Steps)
	errs.when(c.Batch < 1 || c.Batch > math.MaxInt32, "batch: %d, want at least 1", c.Batch)
	errs.when(c.Split < 1 || c.Batch > 0 && c.Batch%c.Split != 0, "split: %d, want a divisor of batch, %d", c.Split, c.Batch)
	errs.when(!(c.CutEvery >= 0 && c.CutEvery <= 1e9), "cut_every: %g, want seconds, or 0 for no cuts on the way", c.CutEvery)
	errs.when(!(c.MaxTime >= 0 && c.MaxTime <= 1e9), "max_time: %g, want seconds or a duration such as 2h, or 0 for no limit", c.MaxTime)
	errs.when(c.LogEvery < 1, "log_every: %d, want at least 1", c.LogEvery)
	errs.when(c.Patience < 0, "patience: %d, want at least 0", c.Patience)
	errs.when(c.ChainSteps < 0 || c.ChainSteps > maxPerStep, "chain_steps: %d, want 0 to %d", c.ChainSteps, maxPerStep)
	errs.when(c.MaxScans < 0 || c.MaxScans > maxPerStep, "max_scans: %d, want 0 to %d", c.MaxScans, maxPerStep)
	errs.when(!(c.ScorePrior >= 0 && c.ScorePrior <= maxPerStep), "score_prior: %g, want 0 to %d", c.ScorePrior, maxPerStep)
	errs.when(c.SearchPoints < 0 || c.SearchPoints > maxPerStep, "search_points: %d, want 0 to %d", c.SearchPoints, maxPerStep)
	errs.when(c.WarmBase != "" && !slices.Contains(warmBases(), c.WarmBase), "warm_base: %q, want auto, keep or refit", c.WarmBase)
	if c.TrajectoryBytes != nil {
		errs.when(*c.TrajectoryBytes < 0, "trajectory_bytes: %d, want at least 0", *c.TrajectoryBytes)
	}
	errs.when(c.Frames < 0 || c.Frames > 1000, "frames: %d, want 0 to 1000", c.Frames)
	return errors.Join(errs...)
}

// validateEvaluate reports every fault of the section.
func validateEvaluate(c sections.Evaluate) error {
	var errs []error
	for _, k := range []struct {
		key           string
		value, lo, hi int
	}{{"samples", c.Samples, 2, 10_000_000}, {"scans", c.Scans, 1, math.MaxInt32}, {"measure", c.Measure, 0, math.MaxInt32}, {"every", c.Every, 0, math.MaxInt32}, {"check_scans", c.CheckScans, 0, math.MaxInt32},
		{"ladders", c.Ladders, 0, 1_000_000}, {"projections", c.Projections, 1, 1_000_000}} {
		if k.value < k.lo || k.value > k.hi {
			errs = append(errs, fmt.Errorf("%s: %d, want %d to %d", k.key, k.value, k.lo, k.hi))
		}
	}
	if !(c.Budget >= 0 && c.Budget <= math.MaxFloat64) {
		errs = append(errs, fmt.Errorf("budget: %g, want a share of the training's work, or 0 for no limit", c.Budget))
	}
	return errors.Join(errs...)
}

// maxPerStep is the limit of train.chain_steps and train.max_scans.
const maxPerStep = 100_000

// warmBases returns the values of train.warm_base.
func warmBases() []string { return []string{"auto", "keep", "refit"} }
