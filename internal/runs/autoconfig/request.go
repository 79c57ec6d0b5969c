package autoconfig

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// This file turns the rows and the options of a Go program into an experiment, for the packages kelvin and cluster.

// Request is kelvin.Options, which documents the fields and converts to it.
type Request struct {
	Steps         int
	Seed          uint64
	Set           []string
	Labels        []int
	Contexts      [][]float64
	Dir           string
	Resume        bool
	Energy        models.Energy
	ContextEnergy models.ContextEnergy
	Loss          losses.Loss
	Kernel        samplers.Kernel
	Progress      io.Writer
	Each          func(runlog.Record)
}

const usualSteps = 3000

// Load writes the rows into the folder scratch, so that the run is one that the commands can open, and returns their experiment.
func (o Request) Load(rows [][]float64, scratch string) (*experiment.Config, error) {
	if o.Resume && o.Dir == "" {
		return nil, errors.New("a Resume without Dir, want the folder of the run")
	}
	if o.Energy != nil && o.Contexts != nil || o.ContextEnergy != nil && o.Contexts == nil {
		return nil, errors.New("an Energy is for rows alone, and ContextEnergy for rows with Contexts: give the one that suits the data")
	}
	if err := o.writeRows(rows, filepath.Join(scratch, "data.npz")); err != nil {
		return nil, err
	}
	frozen, err := o.takeFrozen()
	if err != nil {
		return nil, describeFaults(err, scratch)
	}
	cfg, err := o.config(filepath.Join(scratch, "model.yaml"))
	if err != nil {
		return nil, describeFaults(err, scratch)
	}
	if frozen != nil {
		cfg.Model.Frozen = frozen
	}
	return cfg, nil
}

// takeFrozen removes model.frozen from Set and returns its value, since only the file that an own network becomes takes this key.
func (o *Request) takeFrozen() (frozen []string, _ error) {
	var others []string
	for _, set := range o.Set {
		if o.Network() == nil || !strings.HasPrefix(set, "model.frozen=") {
			others = append(others, set)
			continue
		}
		cfg, err := recipes.Parse("model.yaml", []byte("{data: {dataset: two_moons}, train: {steps: 1}, model: {kind: onnx, path: network.onnx}}"), []string{set})
		if err != nil {
			return nil, err
		}
		frozen = cfg.Model.Frozen
	}
	o.Set = others
	return frozen, nil
}

// describeFaults words the faults of an experiment for a caller who wrote neither a file nor a flag.
func describeFaults(err error, scratch string) error {
	text := "Options: " + err.Error()
	if list, is := errors.AsType[*experiment.Error](err); is {
		var faults []string
		for _, f := range list.Faults {
			where := "Options"
			if set, isFlag := strings.CutPrefix(f.At.Flag, "--set "); isFlag {
				where = fmt.Sprintf("Options.Set %q", set)
			}
			faults = append(faults, where+": "+f.Text)
		}
		text = strings.Join(faults, "; ")
	}
	return errors.New(strings.ReplaceAll(text, scratch+string(filepath.Separator), ""))
}

func (o Request) writeRows(rows [][]float64, path string) error {
	x, err := Flatten(rows, 0)
	if err != nil {
		return err
	}
	arrays := []datasets.Array{{Name: "x", Shape: []int{len(rows), len(rows[0])}, Data: x}}
	if o.Labels != nil {
		labels := make([]int64, len(o.Labels))
		for i, class := range o.Labels {
			labels[i] = int64(class)
		}
		arrays = append(arrays, datasets.Array{Name: "y", Shape: []int{len(labels)}, Data: labels})
	}
	if o.Contexts != nil {
		contexts, err := Flatten(o.Contexts, 0)
		if err != nil {
			return fmt.Errorf("in Contexts: %w", err)
		}
		if len(o.Contexts) != len(rows) {
			return fmt.Errorf("%d Contexts for %d rows, want one for each", len(o.Contexts), len(rows))
		}
		arrays = append(arrays, datasets.Array{Name: "context", Shape: []int{len(rows), len(o.Contexts[0])}, Data: contexts})
	}
	return runs.WriteArrays(path, arrays)
}

// Train trains on the rows, in Dir or else in a folder below scratch, which it returns. Several replicas are processes.
func (o Request) Train(ctx context.Context, rows [][]float64, scratch string, replicas int) (dir string, err error) {
	cfg, err := o.Load(rows, scratch)
	if err != nil {
		return "", err
	}
	options := runs.Options{Out: cmp.Or(o.Dir, filepath.Join(scratch, "run")), Resume: o.Resume, KeepData: o.Dir != "", Network: o.Network(), Loss: o.Loss, Kernel: o.Kernel,
		Progress: o.Progress, Each: o.Each, Backend: backend.Options{Progress: o.Progress}, Replicas: replicas}
	if replicas > 1 {
		options.Spawn = runs.SpawnProcess
	}
	_, err = runs.Train(advice.WithCaller(ctx, advice.Caller{Language: advice.Go, Task: advice.Train}), cfg, options)
	if errors.Is(err, runs.ErrInterrupted) && ctx.Err() != nil {
		next := "nothing is kept without Options.Dir"
		if o.Dir != "" {
			next = "nothing was written"
			if HasCheckpoint(o.Dir) {
				next = "Options.Resume continues the run in " + o.Dir
			}
		}
		return "", fmt.Errorf("%w (%w): %s", runs.ErrInterrupted, ctx.Err(), next)
	}
	return options.Out, err
}

// builtIn reports whether the network, the loss and the chain steps are all Kelvin's own.
func (o Request) builtIn() bool { return o.Network() == nil && o.Loss == nil && o.Kernel == nil }

// Network returns the caller's own network; nil for a built-in one.
func (o Request) Network() models.Network {
	if o.ContextEnergy != nil {
		return o.ContextEnergy
	}
	return o.Energy
}

// config returns the experiment, as if it were in a file. Built-in parts get the recipe that suits the rows, as on the command line.
func (o Request) config(file string) (*experiment.Config, error) {
	if !o.builtIn() {
		return recipes.Parse(file, o.experiment(), o.sets())
	}
	return Complete(file, o.experiment(), o.sets(), o.Resume && HasCheckpoint(o.Dir))
}

// experiment returns the YAML that [Request.sets] changes.
func (o Request) experiment() []byte {
	keys := ""
	if o.Contexts != nil {
		keys = ", array: x, context: context"
	} else if !o.builtIn() {
		keys = fmt.Sprintf(", table: %t", o.Energy == nil)
	}
	if o.Labels != nil {
		keys += ", labels: \"y\""
	}
	return fmt.Appendf(nil, "seed: %d\ndata: {dataset: npz, path: data.npz%s}\nevaluate: {figures: %t}\n", o.Seed, keys, o.Dir != "")
}

// sets returns Set, after the number of steps: a resumed run accepts another length only as an override.
func (o Request) sets() []string {
	hasLength := slices.ContainsFunc(o.Set, func(set string) bool {
		return strings.HasPrefix(set, "train.epochs=") || strings.HasPrefix(set, "train.max_time=")
	})
	if o.Steps == 0 && (hasLength || o.Energy != nil) {
		return o.Set
	}
	return append([]string{fmt.Sprintf("train.steps=%d", cmp.Or(o.Steps, usualSteps))}, o.Set...)
}

// Flatten returns rows as [n·dim]; with dim 0 the first row sets the length.
func Flatten(rows [][]float64, dim int) ([]float64, error) {
	if len(rows) == 0 || len(rows[0]) == 0 {
		return nil, errors.New("no rows, want at least one with a number")
	}
	dim = cmp.Or(dim, len(rows[0]))
	x := make([]float64, 0, len(rows)*dim)
	for i, row := range rows {
		if len(row) != dim {
			return nil, fmt.Errorf("rows[%d] has %d numbers, want %d", i, len(row), dim)
		}
		for j, v := range row {
			if math.IsInf(v, 0) {
				return nil, fmt.Errorf("rows[%d][%d] is %g, want a finite number, or NaN for a missing value", i, j, v)
			}
		}
		x = append(x, row...)
	}
	return x, nil
}
