package report

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// frameGrid is the number of points on each side of the landscapes for the GIF.
const frameGrid = 96

// FramesFolder, in a run's folder, has a file for each of them.
const FramesFolder = "frames"

// Landscape is an energy on a grid over a rectangle, with states of the target rung.
type Landscape struct {
	Step           int
	X0, X1, Y0, Y1 float64
	N              int       // points per side
	Energy         []float64 // [N, N], row by row from Y0 up
	Points         []float64 // [n, 2]

	axes *frameAxes // for a frame without states whose model has a transform; else nil
}

// Landscape evaluates the energy on a grid of n×n points over the data and a margin around them. The dimension must be 2.
func (r Reporter) Landscape(l engine.Learner, n int) (*Landscape, error) {
	out, err := r.surface(l, n)
	if c := progress.ChainsOf(r.Config, l); err == nil && c != nil {
		var chains []float32
		if chains, err = c.TargetChains(); err == nil {
			out.Points = r.RowsOfStates(chains)
		}
	}
	return out, err
}

// surface returns a landscape without states.
func (r Reporter) surface(l engine.Learner, n int) (*Landscape, error) {
	if r.Data.Dim != 2 {
		return nil, fmt.Errorf("landscape: dimension %d, want 2", r.Data.Dim)
	}
	out := &Landscape{Step: l.Step(), N: n}
	out.X0, out.X1, out.Y0, out.Y1 = frame(subset.Shown(r.Data, r.Data.N(), r.Config.Seed))
	var err error
	out.Energy, err = r.recipe().rowEnergies(l)(out.grid().Points())
	return out, err
}

func (l *Landscape) grid() plots.Grid {
	return plots.Grid{X0: l.X0, X1: l.X1, Y0: l.Y0, Y1: l.Y1, NX: l.N, NY: l.N, Values: l.Energy}
}

// frame returns a rectangle around rows [n, 2]. The margin is a quarter of the larger side, or of each side if their units differ.
func frame(rows []float64) (x0, x1, y0, y1 float64) {
	x0, x1, y0, y1 = math.Inf(1), math.Inf(-1), math.Inf(1), math.Inf(-1)
	for i := 0; i+1 < len(rows); i += 2 {
		x0, x1 = min(x0, rows[i]), max(x1, rows[i])
		y0, y1 = min(y0, rows[i+1]), max(y1, rows[i+1])
	}
	mx := 0.25 * max(x1-x0, y1-y0, 1e-6)
	my := mx
	if plots.OwnUnits(x1-x0, y1-y0) {
		mx, my = 0.25*(x1-x0), 0.25*(y1-y0)
	}
	return x0 - mx, x1 + mx, y0 - my, y1 + my
}

// Save writes the landscape among the frames of a run's folder.
func (l *Landscape) Save(dir string) error {
	if err := os.MkdirAll(filepath.Join(dir, FramesFolder), 0o777); err != nil {
		return fmt.Errorf("frame of step %d: %w", l.Step, err)
	}
	tensors, box, err := l.tensors("")
	if err != nil {
		return err
	}
	return checkpoint.WriteSafetensors(filepath.Join(dir, FramesFolder, fmt.Sprintf("%08d.safetensors", l.Step)), tensors, map[string]string{"box": box})
}

// tensors returns the numbers of a landscape with names that begin with a prefix, and the corners of its rectangle as JSON.
func (l *Landscape) tensors(prefix string) ([]checkpoint.Tensor, string, error) {
	box, err := json.Marshal([]float64{l.X0, l.X1, l.Y0, l.Y1})
	return []checkpoint.Tensor{
		{Name: prefix + "energy", Shape: []int{l.N, l.N}, Data: backend.To32(l.Energy)},
		{Name: prefix + "points", Shape: []int{len(l.Points) / 2, 2}, Data: backend.To32(l.Points)},
	}, string(box), err
}

// Frames reads the saved landscapes of a run from a step on, in order.
func Frames(dir string, from int) ([]*Landscape, error) {
	entries, err := os.ReadDir(filepath.Join(dir, FramesFolder))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	var out []*Landscape
	for _, e := range entries {
		var step int
		if n, err := fmt.Sscanf(e.Name(), "%d.safetensors", &step); n != 1 || err != nil || step < from || filepath.Ext(e.Name()) != ".safetensors" {
			continue
		}
		l, err := loadFrame(filepath.Join(dir, FramesFolder, e.Name()))
		if err != nil {
			return nil, err
		}
		l.Step = step
		out = append(out, l)
	}
	slices.SortFunc(out, func(a, b *Landscape) int { return a.Step - b.Step })
	return out, nil
}

func loadFrame(path string) (*Landscape, error) {
	tensors, meta, err := checkpoint.ReadSafetensors(path)
	if err != nil {
		return nil, err
	}
	l, err := frameOf(tensors, "", meta["box"])
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return l, nil
}

// frameOf makes a landscape from the result of [Landscape.tensors], without its step.
func frameOf(tensors []checkpoint.Tensor, prefix, corners string) (*Landscape, error) {
	energy, err := checkpoint.Values[float32](tensors, prefix+"energy", -1, -1)
	if err != nil {
		return nil, err
	}
	points, err := checkpoint.Values[float32](tensors, prefix+"points", -1, 2)
	if err != nil {
		return nil, err
	}
	var box []float64
	if err := json.Unmarshal([]byte(corners), &box); err != nil || len(box) != 4 {
		return nil, fmt.Errorf("box %q, want four numbers", corners)
	}
	n := int(math.Sqrt(float64(len(energy))))
	if n*n != len(energy) {
		return nil, fmt.Errorf("energy has %d points, want a square grid", len(energy))
	}
	return &Landscape{X0: box[0], X1: box[1], Y0: box[2], Y1: box[3], N: n, Energy: backend.To64(energy), Points: backend.To64(points)}, nil
}

// Frame returns the landscape for the GIF; nil unless the dimension is 2 and the model has an energy.
func (r Reporter) Frame(l engine.Learner) (*Landscape, error) {
	if !r.hasFrames() {
		return nil, nil
	}
	out, err := r.Landscape(l, frameGrid)
	if err == nil {
		out.show(out.Points)
	}
	return out, err
}

func (r Reporter) hasFrames() bool {
	return r.Data.Dim == 2 && r.Field() == nil && r.Kind() != model.Conditional && r.Config.Train.Frames > 0
}

// show adds states to a frame. It ignores states that are not finite, which the training itself reports.
func (l *Landscape) show(states []float64) { l.Points = firstPoints(finite(states), 2) }

// FormingGIF draws the landscapes that were saved during the run as an animation; nil if there are none.
func FormingGIF(dir, name string) ([]byte, error) {
	kept, err := Frames(dir, 0)
	if err != nil || len(kept) == 0 {
		return nil, err
	}
	frames := make([]plots.Frame, len(kept))
	for i, l := range kept {
		density, err := l.grid().Density()
		if err != nil {
			return nil, fmt.Errorf("frame of step %d: %w", l.Step, err)
		}
		frames[i] = plots.Frame{Grid: density, Samples: l.Points, Label: fmt.Sprintf("step %d", l.Step)}
	}
	var out bytes.Buffer
	if err := plots.FormingGIF(&out, frames, plots.FormingOptions{Title: name}); err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}
