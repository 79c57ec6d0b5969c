package report

import (
	"context"
	"errors"
	"runtime"
	"slices"
	"sync"

	"github.com/fxamacker/cbor/v2"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// figuresMagic is the setup of the stage in which a replica rasterises figures. Its task has display lists, and its answer their PNG
// files, both as arrays of CBOR.
const figuresMagic = "display lists\n"

// errNotRasterised leaves a figure to be drawn when it is saved, which also reports what is wrong with it.
var errNotRasterised = errors.New("the figure was not rasterised")

// shareFigures draws figures in the light theme while another replica of the job draws most of them in the dark one, and then releases
// the replicas. These are one task, since a busy lead with one core would hand out each further task late. With more cores, or
// without replicas, it draws nothing.
func shareFigures(ctx context.Context, figures []plots.ReportFigure) {
	defer sampling.KeepHelpers(ctx, 0)
	replicas := sampling.ReplicasOf(ctx)
	if replicas == nil || replicas.Size() == 1 || !sampling.HasOneCore() {
		return
	}
	figures = slices.DeleteFunc(slices.Clone(figures), func(f plots.ReportFigure) bool { return f.Figure == nil })
	lent := len(figures) * 4 / 5 // the helper begins later, and must decode them
	lists := make([][]byte, lent)
	var layout, dark sync.WaitGroup
	layout.Add(lent)
	files := sync.OnceValue(func() [][]byte {
		layout.Wait()
		return rasteriseOn(ctx, replicas, lists)
	})
	for i, f := range figures[:lent] {
		dark.Go(func() {
			laidOut := sync.OnceFunc(layout.Done)
			defer laidOut()
			prepare(f.Figure, true, func(list []byte) ([]byte, error) {
				lists[i] = list
				laidOut()
				if all := files(); i < len(all) && len(all[i]) > 0 {
					return all[i], nil
				}
				return nil, errNotRasterised
			})
		})
	}
	layout.Wait()
	runtime.Gosched() // so that the task is sent first
	for _, f := range figures {
		prepare(f.Figure, false, nil)
	}
	for _, f := range figures[lent:] {
		prepare(f.Figure, true, nil)
	}
	dark.Wait()
}

// prepare is [plots.Figure.Prepare] for a figure that may panic.
func prepare(f *plots.Figure, dark bool, ask func(list []byte) ([]byte, error)) {
	_ = recovering(func() error { return f.Prepare(dark, ask) }) // see errNotRasterised
}

// rasteriseOn returns the PNG files that a helper makes of display lists; nil if there is no helper.
func rasteriseOn(ctx context.Context, replicas sampling.Replicas, lists [][]byte) (files [][]byte) {
	stage := &sampling.Stage{Name: "figures", Setup: []byte(figuresMagic)}
	err := replicas.Borrow(ctx, stage, sampling.Aside, func(remote sampling.Worker, _ bool) error {
		if remote == nil {
			return errNotRasterised
		}
		task, err := cbor.Marshal(lists)
		if err != nil {
			return err
		}
		answer, err := remote(ctx, task)
		if err != nil {
			return err
		}
		return sampling.Decode(answer, &files)
	})
	if err != nil {
		return nil
	}
	return files
}

// rasterise answers the task of rasteriseOn. A list that cannot be drawn gets an empty file.
func rasterise(_ context.Context, task []byte) ([]byte, error) {
	var lists [][]byte
	if err := sampling.Decode(task, &lists); err != nil {
		return nil, err
	}
	files := make([][]byte, len(lists))
	for i, list := range lists {
		if file, err := plots.Rasterise(list); err == nil {
			files[i] = file
		}
	}
	return cbor.Marshal(files)
}

// Helper returns the part of a replica in a report. It leaves all stages but that of the figures to other.
func Helper(other sampling.Helper) sampling.Helper {
	return func(setup []byte) (sampling.Worker, func(), error) {
		if string(setup) != figuresMagic {
			return other(setup)
		}
		return rasterise, func() {}, nil
	}
}
