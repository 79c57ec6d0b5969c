package report

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// A training in a cluster has no folder. Its frames are stored with its checkpoints, in pages of several frames. A replica computes the
// energies, the leader adds the states of the chains, and an export writes the folder of frames.

// framesPerPage is the number of frames in a page. It is small because the last page is written again with every checkpoint.
const framesPerPage = 16

// Surface returns what a replica sends to the leader for a frame: the energies of the current model, as a page with one frame without
// states. It is empty if the training has no frames.
func (r Reporter) Surface(l engine.Learner) ([]byte, error) {
	if !r.hasFrames() {
		return []byte{}, nil
	}
	surface, err := r.surface(l, frameGrid)
	if err != nil {
		return nil, err
	}
	surface.axes = r.recipe().frameAxes()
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

// Add adds the frame that a replica computed, see [Reporter.Surface], with the states [n, 2] of the target rung.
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
		points, frames[0].axes = a.Scaling.Scaled(model.DecodePoints(a.Transform, states)), nil
	}
	frames[0].show(points)
	if len(a.last) == framesPerPage {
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
