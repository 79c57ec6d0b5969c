// Package runjob has the jobs of a cluster that are about a trained model: its evaluation with the report, and its sampling. The lead opens
// the model as a run in a temporary folder, does what the commands do there, and returns the files as [Results].
//
//	replica.Options{BuildOffer: runjob.Replicated}    // a replica
//	results, err := runjob.DecodeResults(result)      // export
//	err = results.Write(dir)
package runjob

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/offers"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// Replicated builds any experiment for a replica: a training with its evaluation, or the sampling of an energy or of a trained model.
func Replicated(offer replica.Offer) (replica.Experiment, error) {
	switch spec, isSampling := samplejob.Parse(offer.Experiment); {
	case isSampling && spec.Sample.Trained != nil:
		return samplingOf(spec, offer)
	case isSampling:
		return spec.Replicated(offer.Files)
	}
	p, err := offers.Parts(offer)
	if err != nil {
		return replica.Experiment{}, err
	}
	job := offers.Helping(p)
	job.Every, job.Transient, job.Conclude = p.Config.Train.CutInterval(), true, conclude
	job.Lead = func(ctx context.Context, l samplejob.Leading) ([]byte, error) { return finishTraining(ctx, p, l) }
	exp := offers.Offered(p)
	exp.Job = job.Replica()
	return exp, nil
}

// inRun calls work with a model as a run in an empty folder, and returns the results that work has described and left there. The weights
// are those of best, or if that is nil those of the cut of one group.
func inRun(ctx context.Context, p *model.Model, b *backend.Backend, cut *checkpoint.Cut, best []byte, work func(*runs.Run) (Results, error)) (_ []byte, err error) {
	if best != nil {
		weights, err := replica.DecodeTensors(best)
		if err != nil {
			return nil, fmt.Errorf("the best weights: %w", err)
		}
		for _, name := range []string{"params", "ema"} {
			if cut.Files[name] != nil {
				cut.Files[name] = weights
			}
		}
	}
	learner, err := p.Learner(b)
	if err != nil {
		return nil, err
	}
	defer learner.Close()
	if err := learner.Restore(cut); err != nil {
		return nil, err
	}
	trained, ofTrained, _, err := evaluate.UseBlend(ctx, b, p, learner, nil)
	if err != nil {
		return nil, err
	}
	if trained, err = evaluate.UseDuration(ctx, b, trained, learner); err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp("", "kelvin-run-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	results, err := work(&runs.Run{Dir: dir, Parts: trained, Backend: b, Trainer: ofTrained})
	if err != nil {
		return nil, errors.New(strings.ReplaceAll(err.Error(), dir, p.Config.Name))
	}
	return results.pack(dir)
}
