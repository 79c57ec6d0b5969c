package evaluation

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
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
func (p *Parts) Landscape(l engine.Learner, n int) (*Landscape, error) {
	out, err := p.surface(l, n)
	if c := ChainsOf(p.Config, l); err == nil && c != nil {
		var chains []float32
		if chains, err = c.TargetChains(); err == nil {
			out.Points = p.rowsOfStates(chains)
		}
	}
	return out, err
}

// surface returns a landscape without states.
func (p *Parts) surface(l engine.Learner, n int) (*Landscape, error) {
	if p.Data.Dim != 2 {
		return nil, fmt.Errorf("landscape: dimension %d, want 2", p.Data.Dim)
	}
	out := &Landscape{Step: l.Step(), N: n}
	out.X0, out.X1, out.Y0, out.Y1 = frame(all(p.Data))
	var err error
	out.Energy, err = p.energiesOfRows(l)(out.grid().Points())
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
	if err := os.MkdirAll(filepath.Join(dir, FramesFolder), 0o755); err != nil {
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
func (p *Parts) Frame(l engine.Learner) (*Landscape, error) {
	if !p.hasFrames() {
		return nil, nil
	}
	out, err := p.Landscape(l, frameGrid)
	if err == nil {
		out.show(out.Points)
	}
	return out, err
}

func (p *Parts) hasFrames() bool {
	return p.Data.Dim == 2 && p.field() == nil && p.Config.Train.Frames > 0
}

// show adds states to a frame. It ignores states that are not finite, which the training itself reports.
func (l *Landscape) show(states []float64) { l.Points = firstPoints(finite(states), 2) }

// A training in a cluster has no folder. Its frames are stored with its cuts, in pages of several frames. A replica computes the energies,
// the leader adds the states of the chains, and an export writes the folder of frames.

// framesAPage is the number of frames in a page. It is small because the last page is written again with every cut.
const framesAPage = 16

// Surface returns what a replica sends to the leader for a frame: the energies of the current model, as a page with one frame without
// states. It is empty if the training has no frames.
func (p *Parts) Surface(l engine.Learner) ([]byte, error) {
	if !p.hasFrames() {
		return []byte{}, nil
	}
	surface, err := p.surface(l, frameGrid)
	if err != nil {
		return nil, err
	}
	if p.transform != nil {
		surface.axes = &frameAxes{p.transform, p.Constants().Data}
	}
	return packFrames([]*Landscape{surface})
}

// frameAxes tells the leader, which has no model, where the states of chains are in a frame.
type frameAxes struct {
	Transform *columns.Transform
	Scaling   datasets.Affine
}

// axesKey is the name of frameAxes, as JSON, in the metadata of a page.
const axesKey = "axes"

// FrameStore collects the frames of a training in pages.
type FrameStore struct {
	// Keep stores a page of 40 to 900 KB, and replaces the one with the same first step.
	Keep func(first int, page []byte)

	last []*Landscape // the page that is being filled
}

// Add adds the frame that a replica computed, see [Parts.Surface], with the states [n, 2] of the target rung.
func (a *FrameStore) Add(surface []byte, states []float32) error {
	frames, err := UnpackFrames(surface)
	if err != nil {
		return err
	}
	if len(frames) != 1 {
		return fmt.Errorf("%d frames of a step, want one", len(frames))
	}
	points := backend.To64(states)
	if a := frames[0].axes; a != nil {
		points, frames[0].axes = a.Scaling.Scaled(recordedRows(a.Transform, states)), nil
	}
	frames[0].show(points)
	if len(a.last) == framesAPage {
		a.last = nil
	}
	a.last = append(a.last, frames[0])
	page, err := packFrames(a.last)
	if err == nil {
		a.Keep(a.last[0].Step, page)
	}
	return err
}

func packFrames(frames []*Landscape) ([]byte, error) {
	var all []checkpoint.Tensor
	boxes := map[string]string{}
	for _, l := range frames {
		step := fmt.Sprintf("%08d", l.Step)
		tensors, box, err := l.tensors(step + "/")
		if err != nil {
			return nil, err
		}
		all, boxes[step] = append(all, tensors...), box
		if l.axes != nil {
			text, _ := json.Marshal(l.axes) // cannot fail, since all numbers are finite
			boxes[axesKey] = string(text)
		}
	}
	var out bytes.Buffer
	err := checkpoint.EncodeSafetensors(&out, all, boxes)
	return out.Bytes(), err
}

// UnpackFrames reads the frames of a page, in the order of their steps.
func UnpackFrames(page []byte) (frames []*Landscape, err error) {
	tensors, boxes, err := checkpoint.DecodeSafetensors(bytes.NewReader(page), int64(len(page)))
	if err != nil {
		return nil, fmt.Errorf("frames: %w", err)
	}
	for _, t := range tensors {
		step, is := strings.CutSuffix(t.Name, "/energy")
		if !is {
			continue
		}
		l, err := frameOf(tensors, step+"/", boxes[step])
		if err == nil {
			_, err = fmt.Sscanf(step, "%d", &l.Step)
		}
		if text, has := boxes[axesKey]; has && err == nil {
			l.axes, err = parseAxes(text)
		}
		if err != nil {
			return nil, fmt.Errorf("frame of step %s: %w", step, err)
		}
		frames = append(frames, l)
	}
	slices.SortFunc(frames, func(a, b *Landscape) int { return cmp.Compare(a.Step, b.Step) })
	return frames, nil
}

func parseAxes(text string) (*frameAxes, error) {
	var raw struct {
		Transform json.RawMessage
		Scaling   datasets.Affine
	}
	if err := json.Unmarshal([]byte(text), &raw); err != nil {
		return nil, err
	}
	if len(raw.Scaling.Shift) != 2 || len(raw.Scaling.Scale) != 2 {
		return nil, errors.New("axes without the scaling of two columns")
	}
	transform, err := columns.Parse(raw.Transform, 2)
	return &frameAxes{transform, raw.Scaling}, err
}
