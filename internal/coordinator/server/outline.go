package server

import (
	"cmp"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/training"
)

// outline has the part of an experiment that its text determines.
type outline struct {
	*training.Outline
	spec     []byte          // the text
	sampling *samplejob.Spec // nil for a training
}

// readOutline reads a training or a sampling. The latter has 0 steps, since it ends by its own rules.
func readOutline(text []byte, dir string) (outline, error) {
	job, ok := samplejob.Parse(text)
	if !ok {
		read, err := training.ReadOutline(text, dir)
		return outline{Outline: read, spec: text}, err
	}
	if err := job.Validate(); err != nil {
		return outline{}, err
	}
	read := &training.Outline{
		Config: &experiment.Config{Name: job.Name}, YAML: text, Rest: text,
		Layout: job.Layout(), Averaging: job.Averaging(), CutEvery: job.CutInterval(),
	}
	return outline{Outline: read, spec: text, sampling: &job}, nil
}

// checkLimits returns an error if the experiment is too large to be submitted.
func (o outline) checkLimits() error {
	if o.sampling == nil {
		return cmp.Or(o.Config.CheckLimits(), o.Config.CheckSize(o.YAML, ledger.MaxSpec))
	}
	if len(o.YAML) > ledger.MaxSpec {
		return fmt.Errorf("sample: %d bytes, want at most %d: shorten the command", len(o.YAML), ledger.MaxSpec)
	}
	return nil
}
