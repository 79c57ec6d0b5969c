// Package offers builds the model that a coordinator offers to its replicas, for training it and for evaluating or sampling it.
//
//	parts, err := offers.Parts(offer)
//	job := offers.Helping(parts)
package offers

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Config returns the experiment of an offer, whose data it fetches.
func Config(offer replica.Offer) (*experiment.Config, error) {
	cfg, err := recipes.Parse(filepath.Join(offer.Dir, model.ExperimentFile), offer.Experiment, nil)
	if err != nil {
		return nil, err
	}
	cfg.Files = offer.Files
	return cfg, cfg.PlaceData(func(f experiment.DataFile) (string, error) {
		if offer.Data == nil {
			return "", fmt.Errorf("%s: the coordinators have %s, and this replica has no folder for data", f.Key, f.Path)
		}
		return offer.Data(f.Hash, f.Path)
	})
}

// Parts builds the model of a training, and checks that a replica can train it.
func Parts(offer replica.Offer) (*model.Model, error) {
	cfg, err := Config(offer)
	if err != nil {
		return nil, err
	}
	p, err := built(cfg, offer)
	if err != nil {
		return nil, err
	}
	if offer.FitOnce && offer.Facts == nil { // The job has no checkpoint yet.
		err = model.RefuseWrongResult(p)
	}
	return p, errors.Join(err, evaluate.New(p).CheckPatience(), p.CheckMemory(hostmem.Limit()))
}

// built makes the parts with what has been fitted to the data already, if anything has.
func built(cfg *experiment.Config, offer replica.Offer) (*model.Model, error) {
	switch {
	case offer.Facts != nil:
		return model.BuildShared(cfg, func() []byte { return offer.Facts })
	case offer.Board != nil && cfg.FitsContextMixture():
		m, err := model.BuildTogether(cfg, offer.Board)
		return m, err
	case offer.Await != nil && cfg.Data.Path != "": // toy data are fitted at once
		return model.BuildShared(cfg, offer.Await)
	}
	return model.BuildWith(cfg, model.Own{FitAll: !offer.FitOnce}, nil)
}

// Helping returns the job of a replica that answers the tasks of a model's evaluation or sampling.
func Helping(p *model.Model) samplejob.Job {
	return samplejob.Job{Help: func(_ context.Context, b *backend.Backend) (sampling.Helper, error) {
		m := p
		return report.Helper(evaluate.Helper(m, model.Helper(m, b))), nil
	}}
}
