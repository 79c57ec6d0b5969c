package coordinator

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/fit/fitonce"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// This file sees to it that the replicas of an experiment fit its model to the data once: the facts come from its cuts, or before the first
// cut from one replica.

// withFacts completes the offer of an experiment in the ledger. If its cuts are so old that they have no facts, every replica fits as then.
func (j *LedgerStore) withFacts(offer replica.Offer) (replica.Offer, error) {
	exp, err := j.experiment()
	if err != nil {
		return offer, err
	}
	offer.FitOnce = len(exp.Cuts) == 0
	for _, c := range slices.Backward(exp.Cuts) { // all have the same facts
		if offer.Facts, err = j.factsOf(c); err == nil {
			return offer, nil
		}
	}
	if err != nil {
		if _, _, past := j.pastFiles(); errors.Is(past, checkpoint.ErrNoCut) { // Resume reports it, and nothing is trained
			return offer, nil
		}
		return offer, j.deposed(fmt.Errorf("experiment %s: what its cuts say of the data: %w", exp.Name, err))
	}
	return offer, nil
}

// factsOf returns the file of a cut that has its facts; nil if it has none.
func (j *LedgerStore) factsOf(c ledger.Cut) ([]byte, error) {
	manifest, err := j.node.Blob(j.lead, c.Manifest)
	if err != nil {
		return nil, err
	}
	index, err := checkpoint.ParseIndex(manifest)
	if err != nil {
		return nil, err
	}
	cut, err := cuts.Only(index, cuts.FactsFile).Load(j.readFile, 1, nil)
	if err == nil {
		cut, err = cuts.GroupCut(cut, 0)
	}
	if err != nil || len(cut.Files[cuts.FactsFile]) == 0 {
		return nil, err
	}
	var file bytes.Buffer
	err = checkpoint.EncodeSafetensors(&file, cut.Files[cuts.FactsFile], nil)
	return file.Bytes(), err
}

// withBoard adds the requests of package fitonce to the handler of the subject at which replicas get the offer. A fit depends
// on the settings, so a replica that has begun with earlier ones takes no part.
func (r *membership) withBoard(others transport.Handler) transport.Handler {
	board := new(fitonce.Board)
	return func(ctx context.Context, m transport.Message) (transport.Message, error) {
		if m.Type != transport.TypeCommand {
			return others(ctx, m)
		}
		if err := r.checkSettings("without a lease", m.Scan); err != nil {
			return transport.Message{}, err
		}
		answer, err := board.Answer(runclock.Now(), m.Payload)
		if err != nil {
			return transport.Message{}, fmt.Errorf("%w: %w", transport.ErrMalformed, err)
		}
		return m.Reply(transport.TypeCommand, answer), nil
	}
}
