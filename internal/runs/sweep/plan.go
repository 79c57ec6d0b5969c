package sweep

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// Plan is the list of trainings of a sweep. All of them are valid experiments.
type Plan struct {
	File   string   // file of the experiment
	Keys   []string // keys with several values
	Trials []*Trial
	Notes  []string // tell what was left out, one line each

	base    *experiment.Config // the experiment without any setting
	reader  Reader
	name    string
	dir     string
	index   trialIndex
	models  buildable
	given   []Export // see [PlanOptions.Exports]
	trained bool     // this process has begun a training
	holes   bool     // invalid combinations were left out

	exports map[string]*experiment.Config // see [Plan.checkInputs]

	search *search // nil for a grid or random samples

	clock sync.Mutex // guards state, time and progress of the trials
}

// Trial is one training of a sweep.
type Trial struct {
	Number int      `json:"number"` // its number in the sweep's folder, from 1
	Set    []string `json:"set"`    // settings that replace the file's values, in the form of --set
	State  string   `json:"state"`
	Why    string   `json:"why,omitempty"` // why it was stopped, has failed, or is unknown
	Took   float64  `json:"seconds"`       // time that the sweep has spent on it

	Config *experiment.Config `json:"-"`
	Steps  int                `json:"-"` // steps of the whole training

	now *progress // nil unless it is running
}

// The states of a trial.
const (
	Waiting     = "waiting"
	Interrupted = "interrupted" // continued when the sweep is started again
	Finished    = "finished"    // its folder has the ended training, with an evaluation
	Stopped     = "stopped"     // stopped early, since others were better
	Failed      = "failed"      // the training itself has failed
	Unknown     = "unknown"     // something else kept the sweep from its result, such as a lost connection, a cancelled job or a full disk
)

// PlanOptions select the combinations of settings to train.
type PlanOptions struct {
	Samples     int  // number of random settings, each with all listed seeds, which depend on the experiment's seed; 0: the whole grid
	Search      bool // choose settings while the sweep runs, see [Plan.Search]; the plan starts with one training run
	SkipInvalid bool // leave out combinations that are not valid experiments, instead of refusing the sweep

	// DataDir is the folder in which replicas read the data, see [recipes.ForReplicas]; "" for that of the experiment's file.
	DataDir string
	// Reader reads the experiment with the settings of a run; nil for [recipes.ForReplicas].
	Reader Reader
	// Exports are the experiments of a sweep from Python. [Plan.Open] compares their networks with those that are given now.
	Exports []Export
}

// Reader reads the file of an experiment, with settings in the form of --set.
type Reader interface {
	Load(path string, sets []string) (*experiment.Config, error)
}

// New reads the settings of a sweep, see [parseSetting], and checks the experiments of all trainings.
func New(file string, sets []string, o PlanOptions) (*Plan, error) {
	p := &Plan{File: file, reader: o.Reader, models: buildable{}, given: o.Exports}
	if p.reader == nil {
		p.reader = recipes.ForReplicas{DataDir: o.DataDir}
	}
	p.reader = exportsReader{p.reader, o.Exports}
	settings, err := parseSettings(sets)
	if err != nil {
		return nil, err
	}
	for _, s := range settings {
		if s.several() {
			p.Keys = append(p.Keys, s.Key)
		}
	}
	if len(p.Keys) == 0 {
		return nil, advice.Flagf("--set", "no setting with several values, give one such as --set optimizer.lr=0.001,0.01")
	}
	if p.base, err = p.reader.Load(file, nil); err != nil { // faults of the file itself, not of a setting
		return nil, err
	}
	if o.DataDir != "" {
		p.Notes = p.base.Notes()
	}
	if o.Search {
		p.search = &search{Settings: settings, Seed: p.base.Seed}
		if err := p.begin(); err != nil {
			return nil, err
		}
		p.name = p.Trials[0].Config.Name
		return p, nil
	}
	combinations, err := grid(settings)
	if o.Samples > 0 {
		combinations, err = samples(settings, o.Samples, p.base.Seed)
	}
	if err != nil {
		return nil, err
	}
	p.index.Split = p.chooseSplit(combinations)
	if err := p.check(combinations, o.SkipInvalid); err != nil {
		return nil, err
	}
	p.name = p.Trials[0].Config.Name
	return p, nil
}

func parseSettings(sets []string) (settings []setting, err error) {
	for _, text := range sets {
		s, err := parseSetting(text)
		switch {
		case err != nil:
			return nil, err
		case slices.ContainsFunc(settings, func(o setting) bool { return o.Key == s.Key }):
			return nil, advice.Flagf("--set "+s.Key, "given twice, want all values in one: --set %s=…,…", s.Key)
		case s.Key == "name" && s.several():
			return nil, advice.Flagf("--set name", "a sweep names its runs itself: give one name or none")
		}
		settings = append(settings, s)
	}
	return settings, nil
}

// check makes trials from the combinations. It drops duplicates, and with skip also invalid experiments.
func (p *Plan) check(combinations [][]string, skip bool) error {
	read, unread := map[string]bool{}, map[string]error{}
	seen := map[string]bool{}
	var faults []string
	invalid := 0
	for _, set := range combinations {
		cfg, left, err := p.load(set, unread)
		steps := 0
		if err == nil {
			if steps, err = p.models.steps(cfg); err != nil {
				err = advice.Flagf("--set "+strings.Join(left, " --set "), "%w", err)
			}
		}
		if err != nil {
			invalid++
			text := err.Error()
			if !strings.Contains(text, "--set ") { // the fault is in a key of the file but is caused by a setting
				with := "--set " + strings.Join(set, " --set ")
				if p.given != nil {
					with = strings.Join(set, ", ")
				}
				text = fmt.Sprintf("with %s: %s", with, text)
			}
			if !slices.Contains(faults, text) {
				faults = append(faults, text)
			}
			continue
		}
		for _, s := range left {
			read[keyOf(s)] = true
		}
		if text := strings.Join(left, "\n"); !seen[text] {
			seen[text] = true
			p.Trials = append(p.Trials, &Trial{Set: left, State: Waiting, Config: cfg, Steps: steps})
		}
	}
	const shown = 5
	if len(faults) > shown {
		faults = append(faults[:shown], fmt.Sprintf("… and %d more faults", len(faults)-shown))
	}
	switch {
	case invalid > 0 && (!skip || len(p.Trials) == 0):
		way := "--skip-invalid leaves these out"
		if len(p.Trials) == 0 || p.given != nil { // Python has no such option.
			way = "correct or remove these values"
		}
		return fmt.Errorf("no valid experiment: %d of %d runs; none has begun (%s):\n%s", invalid, len(combinations), way, strings.Join(faults, "\n"))
	case invalid > 0:
		p.holes = true
		p.Notes = append(p.Notes, fmt.Sprintf("left out as no valid experiment: %d of %d combinations: %s", invalid, len(combinations), strings.Join(faults, "; ")))
	}
	for _, key := range slices.Sorted(maps.Keys(unread)) {
		if !read[key] {
			return unread[key]
		}
		p.Notes = append(p.Notes, fmt.Sprintf("%s is left out of the runs that do not read it", key))
	}
	return nil
}

// buildable caches the number of training rows for combinations of data, model and loss that fit together. Checking this needs the data,
// for example for the dimension of a model.
type buildable map[string]int

// steps builds an experiment and counts its training steps.
func (b buildable) steps(cfg *experiment.Config) (int, error) {
	key := cfg.Dir + "\n"
	for _, section := range []string{"data", "model", "loss", "sampler", "tempering"} {
		text, err := experiment.Section(cfg, section)
		if err != nil {
			return 0, err
		}
		key += text + "\n"
	}
	if _, known := b[key]; !known {
		parts, err := model.Build(cfg.Clone(), nil, nil)
		if err != nil {
			return 0, err
		}
		b[key] = parts.Data.N()
	}
	return cfg.TotalSteps(b[key]), nil
}

// load reads an experiment with the settings that apply to it: if a sweep compares kinds, each kind reads only its own options. The errors
// of the other settings go into unread, by key.
func (p *Plan) load(set []string, unread map[string]error) (*experiment.Config, []string, error) {
	for {
		cfg, err := p.loadTrial(set)
		faults, ours := errors.AsType[*experiment.Error](err)
		if !ours {
			return cfg, set, err
		}
		var left []string
		for _, s := range set {
			i := slices.IndexFunc(faults.Faults, func(f experiment.Fault) bool { return f.Unread() && f.At.Flag == "--set "+s })
			if i < 0 {
				left = append(left, s)
				continue
			}
			unread[keyOf(s)] = advice.Flagf("--set "+s, "%s", faults.Faults[i].Text)
		}
		if len(left) == len(set) {
			return nil, nil, err
		}
		set = left
	}
}

func keyOf(set string) string {
	key, _, _ := strings.Cut(set, "=")
	return key
}

// Value returns the trial's value for a key of the sweep; "" if the trial does not read the key.
func (t *Trial) Value(key string) string {
	for _, s := range t.Set {
		if k, value, _ := strings.Cut(s, "="); k == key {
			return value
		}
	}
	return ""
}

// Varied returns the settings that distinguish the trial from others in the plan, for display.
func (p *Plan) Varied(t *Trial) string {
	var out []string
	for _, key := range p.Keys {
		if value := t.Value(key); value != "" {
			out = append(out, key+"="+value)
		}
	}
	return strings.Join(out, " ")
}

// Name is the name of the experiment. The names of the trainings begin with it.
func (p *Plan) Name() string { return p.name }
