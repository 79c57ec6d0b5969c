package ownloop

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// A saved state is a safetensors file. It has the tensors of the chains' cut as FILE/NAME, and these.
const (
	baseTensor    = "base"    // see baseNumbers
	recordsTensor = "records" // the metrics, in CBOR
	factsPrefix   = "facts:"  // before the names of the model's facts, which earlier versions have not saved
)

// ErrOtherFit is the error of [Chains.Load] for a state that needs the model of [ModelFor].
var ErrOtherFit = errors.New("state: its base or reference was fitted to other rows")

// The keys of its metadata, and the only value of the first so far.
const (
	formatKey, metaKey = "kelvin.chains", "kelvin.meta"
	format             = "1"
)

// Save writes the state of the chains to a file. The weights are not part of it.
func (c *Chains) Save(path string) error {
	cut, err := c.driven.Cut()
	if err != nil {
		return err
	}
	records, err := cbor.Marshal(c.records)
	if err != nil {
		return err
	}
	base := baseNumbers(c.model)
	tensors := []checkpoint.Tensor{{Name: baseTensor, Shape: []int{len(base)}, Data: base}, {Name: recordsTensor, Shape: []int{len(records)}, Data: records}}
	tensors = append(tensors, c.search.listTensors()...)
	facts, err := c.model.FactsFile()
	if err != nil {
		return err
	}
	for _, t := range facts {
		t.Name = factsPrefix + t.Name
		tensors = append(tensors, t)
	}
	for _, file := range slices.Sorted(maps.Keys(cut.Files)) {
		for _, t := range cut.Files[file] {
			t.Name = file + "/" + t.Name
			tensors = append(tensors, t)
		}
	}
	return checkpoint.WriteSafetensors(path, tensors, map[string]string{formatKey: format, metaKey: string(cut.Meta)})
}

// readState returns the content of a file of Save.
func readState(path string) ([]checkpoint.Tensor, map[string]string, error) {
	tensors, metadata, err := checkpoint.ReadSafetensors(path)
	switch {
	case err != nil || metadata[formatKey] == "":
		return nil, nil, errors.New("state: damaged, or no state of chains: want the result of state_dict()")
	case metadata[formatKey] != format:
		return nil, nil, fmt.Errorf("state: format %s, want %s: use the version of Kelvin that has saved it", metadata[formatKey], format)
	}
	return tensors, metadata, nil
}

// ModelFor returns m with the base and the reference of the state in a file of [Chains.Save].
func ModelFor(m *model.Model, path string) (*model.Model, error) {
	tensors, _, err := readState(path)
	if err != nil {
		return nil, err
	}
	fit, err := savedFit(m, tensors)
	if fit == nil {
		return m, err
	}
	return model.WithFit(m, fit)
}

// Load continues from a file of Save, which chains with the same settings have written. After an error the chains are as they were.
func (c *Chains) Load(path string) error {
	tensors, metadata, err := readState(path)
	if err != nil {
		return err
	}
	switch fit, err := savedFit(c.model, tensors); {
	case err != nil:
		return err
	case fit != nil:
		return ErrOtherFit
	}
	var records []runlog.Record
	encoded, err := checkpoint.Values[uint8](tensors, recordsTensor, -1)
	if err != nil || cbor.Unmarshal(encoded, &records) != nil {
		return errors.New("state: its metrics are damaged: want the result of state_dict()")
	}
	cut := checkpoint.Cut{Files: map[string][]checkpoint.Tensor{}, Meta: json.RawMessage(metadata[metaKey])}
	for _, t := range tensors {
		if file, name, ok := strings.Cut(t.Name, "/"); ok {
			t.Name = name
			cut.Files[file] = append(cut.Files[file], t)
		}
	}
	search, err := c.search.readTensors(tensors)
	if err != nil {
		return err
	}
	if err := c.restore(cut); err != nil {
		return err
	}
	c.search = search
	c.records, c.began = records, time.Now()
	if n := len(records); n > 0 {
		c.began = c.began.Add(-time.Duration(records[n-1].Seconds * float64(time.Second)))
	}
	return nil
}

// restore sets the chains to a cut, or leaves them as they are.
func (c *Chains) restore(cut checkpoint.Cut) error {
	before, unsaved := c.driven.Cut() // chains that have diverged cannot be saved, and have nothing to lose
	err := c.driven.Restore(cut)
	if err == nil {
		return nil
	}
	cause := errors.Unwrap(err)
	if cause == nil {
		cause = err
	}
	err = fmt.Errorf("state: %w: give these chains the settings of those that were saved", cause)
	if unsaved != nil {
		return err
	}
	return errors.Join(err, c.driven.Restore(before))
}

// savedFit returns the facts that m needs to continue a saved state; nil if it has them.
func savedFit(m *model.Model, tensors []checkpoint.Tensor) (fit *model.Facts, err error) {
	var ofFacts []checkpoint.Tensor
	for _, t := range tensors {
		if name, ok := strings.CutPrefix(t.Name, factsPrefix); ok {
			t.Name = name
			ofFacts = append(ofFacts, t)
		}
	}
	saved, err := model.DecodeFacts(ofFacts)
	if saved == nil && err == nil {
		saved, err = earlierFacts(m, tensors)
	}
	if saved != nil {
		fit, err = m.FitOf(saved)
	}
	if err != nil {
		return nil, fmt.Errorf("state: %w", err)
	}
	return fit, nil
}
