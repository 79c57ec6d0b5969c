package gonetwork

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/kelvin-ebm/kelvin/internal/compute/onnxwriter"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/exporter"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file compares a caller's network with that of a stored run.

// fingerprintFile is in the folder of a run whose network is not exported. Runs of earlier versions lack it.
const fingerprintFile = "network.json"

// WriteFingerprint stores the fingerprint of a network that is not exported in the folder of its run.
func (n *Network) WriteFingerprint(ctx context.Context, dir string) error {
	if n.NotExported == nil {
		return nil
	}
	fingerprint, err := n.function.Fingerprint(ctx)
	if err != nil { // The network needs a GPU, or has an error that its first step reports.
		return nil
	}
	text, err := json.Marshal(fingerprint)
	if err != nil {
		return err
	}
	return files.WriteAtomic(filepath.Join(dir, fingerprintFile), text, 0o666)
}

// RemoveFingerprint removes what a start that was killed before its first checkpoint has left in the folder of a new run.
func RemoveFingerprint(dir string) error {
	if err := os.Remove(filepath.Join(dir, fingerprintFile)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// readExport returns the file of a run's network if it was exported from Go; else nil.
func readExport(stored *experiment.Config) []byte {
	if !stored.Model.FromFile() {
		return nil
	}
	content, err := stored.ReadFile(stored.Model.Path)
	if err != nil || !onnxwriter.IsProducerOf(content) {
		return nil
	}
	return content
}

// Reopen compares a network with that of the run in dir, whose experiment is stored. It returns the network to build the run with, which is
// nil if the run has its file. The error is [model.ErrOtherNetwork] if the two differ.
func Reopen(ctx context.Context, dir string, stored *experiment.Config, network models.Network) (models.Network, error) {
	content := readExport(stored)
	if content == nil {
		network, how := compareWithFingerprint(ctx, dir, stored, network)
		return network, describeMismatch(dir, how)
	}
	return nil, describeMismatch(dir, compareWithFile(ctx, content, stored, network))
}

// CheckResumed returns an error if a run that continues with a network without a file would follow a wrong gradient.
func CheckResumed(ctx context.Context, dir string, cfg *experiment.Config, network models.Network) error {
	f, err := exporter.NewCallable(network, classesOf(cfg) > 0)
	if err != nil {
		return err
	}
	if err := checkGradient(ctx, cfg, f); err != nil {
		return fmt.Errorf("run %s has no file of its network, which has a %w: train in another folder; %s", dir, err, StopGradientAdvice)
	}
	return nil
}

func describeMismatch(dir string, how error) error {
	if how == nil {
		return nil
	}
	return fmt.Errorf("run %s was trained with %w than the given one: %w; give the network of its training, or train in another folder", dir, model.ErrOtherNetwork, how)
}

// CheckBuiltIn returns an error if the run in dir needs a program's network, and m was built with another one from its model section.
func CheckBuiltIn(ctx context.Context, dir string, m *model.Model) error {
	if m.Own {
		return nil
	}
	if _, how := compareWithFingerprint(ctx, dir, m.Config, m.Network); how == nil {
		return nil
	}
	return fmt.Errorf("run %s has a network from Go that could not be exported: open it from a program that gives this network", dir)
}

// WithFileOf returns the experiment of a resumed run with the exported network that it began with.
func WithFileOf(stored, cfg *experiment.Config) *experiment.Config {
	section := stored.Model
	if cfg.Model.Frozen != nil { // so that a change is noticed
		section.Frozen = cfg.Model.Frozen
	}
	return withFile(cfg, section, readExport(stored))
}

// arrangeLike returns a network of GoMLX's layers with the parameters in the order and the shapes of a fingerprint; any other one as it is.
func arrangeLike(stored exporter.Fingerprint, network models.Network) models.Network {
	if layers, is := network.(*models.GoMLXModel); is {
		return layers.Arrange(stored.ListParams())
	}
	return network
}

// compareWithFingerprint returns the network as the run's checkpoints have it, and a clause that says how it differs from the run's.
func compareWithFingerprint(ctx context.Context, dir string, stored *experiment.Config, network models.Network) (models.Network, error) {
	text, err := os.ReadFile(filepath.Join(dir, fingerprintFile))
	if errors.Is(err, fs.ErrNotExist) {
		return network, nil
	}
	var want exporter.Fingerprint
	if err == nil {
		err = json.Unmarshal(text, &want)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", fingerprintFile, err)
	}
	network = arrangeLike(want, network)
	f, err := exporter.NewCallable(network, classesOf(stored) > 0)
	if err != nil {
		return nil, err
	}
	return network, compareFunction(ctx, want, f)
}

func compareWithFile(ctx context.Context, content []byte, stored *experiment.Config, network models.Network) error {
	f, err := exporter.NewCallable(network, classesOf(stored) > 0)
	if err != nil {
		return err
	}
	earlier, err := f.Import(content, nil)
	if err != nil {
		return err
	}
	want, err := earlier.Fingerprint(ctx)
	if err != nil {
		return err
	}
	if f, err = exporter.NewCallable(arrangeLike(want, network), classesOf(stored) > 0); err != nil {
		return err
	}
	mismatch := compareFunction(ctx, want, f)
	if mismatch == nil {
		return nil
	}
	// Some networks amplify rounding errors, which only another export has in common with the file.
	if content, err = f.Export(ctx, stored.Seed); err != nil {
		return mismatch
	}
	if f, err = f.Import(content, nil); err != nil {
		return err
	}
	return compareFunction(ctx, want, f)
}

func compareFunction(ctx context.Context, want exporter.Fingerprint, f *exporter.Callable) error {
	got, err := f.Fingerprint(ctx)
	if err != nil {
		return err
	}
	return want.Compare(got)
}
