// Package autoconfig makes an experiment from data alone. It is the one place that looks at rows to choose a recipe, for the commands that
// take data instead of an experiment, and for the Train functions of Go and Python:
//
//	data                                  recipe            selected by
//	a table                               table             its format
//	an array [n, d]                       table             data.table: true
//	an array of 0 and 1, or of −1 and 1   discrete states   data.states: binary; not in Go and Python
//	aligned sequences                     Potts model       their format
//	images of at least 8 × 8 pixels       noise levels      their shape
//	anything with data.context            conditional       that key
//	other arrays                          plain energy      none of these
//
// It only chooses keys of the section data. The defaults of package experiment follow from these, as they do for any file.
package autoconfig

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/runs"
)

// A setting is a key that was chosen for the data.
type setting struct {
	key, value string // the value is YAML
	why        string
}

func (s setting) override() string { return s.key + "=" + s.value }

var (
	asTable      = setting{"data.table", "true", "each row is a record, and each column a quantity of its own"}
	asBits       = setting{"data.states", "binary", "all numbers are 0 and 1, or −1 and 1"}
	resized      = setting{"data.resize", fmt.Sprintf("[%d, %[1]d]", commonSide), "the images have different sizes"}
	randomSplit  = setting{"data.split", "random", "all sequences are alike, so no cluster of them can be held out"}
	standardised = setting{"data.standardise", "true", "the defaults are made for numbers with a spread of about 1"}
)

// commonSide is the height and width that images of different sizes get: the largest at which the defaults were measured.
const commonSide = 32

// A source is an experiment whose data keys are still to be chosen.
type source struct {
	name string // of its file, see [recipes.Parse]
	text []byte
	sets []string
	own  []setting // that follow from the path of the data
	frontEnd
}

// frontEnd has the promised differences between the command line and the programs of Go and Python.
type frontEnd struct {
	// keepsNumbers leaves an array of bits real numbers, unless the user's keys need discrete states. Programs rely on getting −1 and 1
	// back, and on the questions that only a table answers.
	keepsNumbers bool
	// modelsWords makes categories of words beside plain numbers too. Programs rely on the shapes of rows of numbers alone.
	modelsWords bool
}

var commandLine, program = frontEnd{modelsWords: true}, frontEnd{keepsNumbers: true}

// parse reads the experiment with further settings. The user's overrides come last, so they win.
func (s source) parse(settings ...setting) (*experiment.Config, error) {
	settings = slices.Concat(settings, s.own)
	var sets []string
	for _, one := range settings {
		sets = append(sets, one.override())
	}
	cfg, err := recipes.ParseLocal(s.name, s.text, append(sets, s.sets...))
	if err != nil {
		return nil, err
	}
	for _, one := range settings {
		cfg.Attribute(one.override(), "chosen, since "+one.why)
	}
	return cfg, nil
}

// parseUnchosen reads the experiment before its rows are known. The user's keys may need a setting that is yet to be chosen, as
// model.kind: rbm needs bits; it is then assumed, and returned. An error is that of the experiment as it was given.
func (s source) parseUnchosen() (*experiment.Config, setting, error) {
	cfg, err := s.parse()
	if err == nil {
		return cfg, setting{}, nil
	}
	for _, assumed := range []setting{asTable, asBits, resized} {
		if cfg, failed := s.parse(assumed); failed == nil {
			return cfg, assumed, nil
		}
	}
	return nil, setting{}, err
}

// Complete is [recipes.ParseLocal] with the data keys that suit the rows, as far as the experiment leaves them open. If a run is resumed,
// nothing is chosen, since it keeps its own keys. Errors are an [*experiment.Error], or those of reading the data.
func Complete(name string, text []byte, sets []string, resumed bool) (*experiment.Config, error) {
	s := source{name: name, text: text, sets: sets, frontEnd: program}
	cfg, assumed, err := s.parseUnchosen()
	if err != nil || resumed || cfg.Data.IsTable() && assumed != asTable {
		return cfg, err
	}
	c, err := s.choose(cfg, assumed)
	if err != nil {
		return nil, err
	}
	c.releaseRows()
	return c.Config, nil
}

// HasCheckpoint reports whether a folder has a run that can be resumed.
func HasCheckpoint(dir string) bool {
	store, err := runs.RunCuts(dir)
	if err != nil {
		return false
	}
	steps, err := store.Steps()
	return err == nil && len(steps) > 0
}
