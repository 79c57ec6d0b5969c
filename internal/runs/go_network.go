package runs

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/runs/gonetwork"
)

// This file makes Options.Network a part of its run.

// prepareNetwork exports the network of a new run, or compares that of a resumed one with the run's. It returns the experiment to train.
func (o *Options) prepareNetwork(ctx context.Context, cfg *experiment.Config) (_ *experiment.Config, err error) {
	o.goNetwork = nil
	if o.Network == nil {
		return cfg, nil
	}
	if !o.Resume {
		own := o.own()
		o.goNetwork, err = apart(ctx, func() (*gonetwork.Network, error) { return gonetwork.Prepare(ctx, cfg, own) })
		return cfg, err
	}
	began, err := LoadExperiment(o.Out)
	if err != nil { // run.changes reports the error
		return cfg, nil
	}
	if o.Network, err = gonetwork.Reopen(ctx, o.Out, began, o.Network); err != nil {
		return cfg, err
	}
	if o.Network != nil {
		return apart(ctx, func() (*experiment.Config, error) { return cfg, gonetwork.CheckResumed(ctx, o.Out, cfg, o.Network) })
	}
	return gonetwork.WithFileOf(began, cfg), nil
}

// keepNetwork is called once the model is built. From then on an exported network is one from a file, which other processes can train.
func (r *run) keepNetwork(ctx context.Context) error {
	n := r.opts.goNetwork
	if n == nil {
		return gonetwork.CheckBuiltIn(ctx, r.folder.dir, r.parts)
	}
	if n.NotExported == nil {
		r.opts.Network = nil
	}
	r.mismatches = n.Warnings()
	r.cards = append(r.cards, r.mismatches...)
	return n.WriteFingerprint(ctx, r.folder.dir)
}
