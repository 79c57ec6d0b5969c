package report

import (
	"math"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// Camera draws a model in training for the live page, while one is open. It reads the learner and does not change it.
type Camera struct {
	of       *experiment.Config // experiment whose rows are found at the first picture; nil if there is a model
	reporter Reporter           // its Model is nil until then
	data     *dashboard.Sample  // nil if the data are not available
	plane    *plane             // plane of the slice that the landscape shows; nil in two dimensions, and without a landscape
	rows     []float64          // [n, 2], data in that plane
	lo, hi   float64            // black and white of images
}

// CameraOf returns a camera for the leader of a training, which may not have the data.
func CameraOf(cfg *experiment.Config) *Camera { return &Camera{of: cfg} }

// Sample returns the rows of the data that the page shows; nil if the data are not available.
func (c *Camera) Sample() *dashboard.Sample { return c.data }

// Show sends the rungs of the walkers and, if it is time, a picture to the page, if one is open. The learner must have made its first step.
// Call it at every step, since walks start again after a gap.
func (c *Camera) Show(live *dashboard.Live, l engine.Learner) {
	ShowWalkers(live, l)
	if !live.PictureDue() || !progress.Settled(l) {
		return
	}
	start, closed := time.Now(), c.reporter.Model == nil
	picture, ok := c.Picture(l)
	if !ok { // an error in a picture must not end a run; the training reports the problem
		picture = dashboard.Picture{Step: l.Step()}
	}
	if closed && c.data != nil {
		live.Describe(dashboard.About{Data: c.data})
	}
	live.Picture(picture, time.Since(start))
}

// Picture takes a picture of the model at its current step; false if that is not possible.
func (c *Camera) Picture(l engine.Learner) (dashboard.Picture, bool) {
	if c.reporter.Model == nil {
		made := cameraOf(c.of, l)
		if made == nil {
			return dashboard.Picture{}, false
		}
		*c = *made
	}
	p, err := c.Take(l)
	return p, err == nil
}

// ShowWalkers sends the rungs of the walkers in the first ladder to the page at every step while one is open.
func ShowWalkers(live *dashboard.Live, l engine.Learner) {
	walking, ok := l.(interface {
		engine.Chained
		Walkers() []int32
	})
	if !ok || !live.Watched() {
		return
	}
	if at := walking.Walkers(); at != nil {
		ladder := walking.Adapted()
		live.WalkersAlong(l.Step(), at, ladder.Betas, ladder.RungSteps)
	}
}

// cameraOf builds no model, which is the work of replicas. It draws the few rows that the page shows of a toy distribution. For data in
// files, the range of the pictures comes from the chains.
func cameraOf(cfg *experiment.Config, l engine.Learner) *Camera {
	if cfg.Data.Path == "" {
		if m, err := model.ToyForPictures(cfg, shownRows); err == nil {
			return NewCamera(m)
		}
	}
	held := progress.ChainsOf(cfg, l)
	if held == nil {
		return nil
	}
	x, err := held.TargetChains()
	if err != nil || cfg.Tempering.Chains == 0 || len(x) == 0 {
		return nil
	}
	d := &datasets.Dataset{Name: cfg.Data.Dataset, Dim: len(x) / cfg.Tempering.Chains, Rows: backend.To64(x)}
	d.Shape, d.Space = []int{d.Dim}, spaceOf(cfg.Data.StateKind(), x[:d.Dim])
	if c, h, w, ok := (&datasets.Dataset{Shape: cfg.Model.Image}).Image(); ok && c*h*w == d.Dim {
		d.Shape = cfg.Model.Image
	}
	c := NewCamera(&model.Model{Config: cfg, Data: d})
	c.data = nil
	return c
}

const (
	shownImages     = 64
	shownRows       = 600
	shownColumns    = 8
	sliceGrid       = 64  // points per side of a slice
	maxLiveSliceDim = 256 // largest dimension for slices during the training
)

// NewCamera returns the camera of a model.
func NewCamera(m *model.Model) *Camera {
	r := New(m)
	c := &Camera{reporter: r}
	if as, ok := imagesOf(r.Data); ok {
		c.lo, c.hi = subset.RangeOf(r.Data, as.pixels)
	}
	c.data = c.sample(subset.Shown(r.Data, c.maxRows(), r.Config.Seed))
	if r.Data.Dim > 2 && r.Data.Dim <= maxLiveSliceDim && r.recipe().hasLandscape() {
		states := r.recipe().slice().Dataset
		if plane, err := principalPlane(states); err == nil {
			c.plane, c.rows = plane, plane.Of(subset.Evenly(states, shownRows))
		}
	}
	return c
}

// sample converts rows [n, dim] for the page.
func (c *Camera) sample(rows []float64) *dashboard.Sample {
	d := c.reporter.Data
	if as, image := imagesOf(d); image {
		return &dashboard.Sample{Dim: d.Dim, Image: as.shades(rows, c.lo, c.hi)}
	}
	return c.reporter.recipe().liveSample(rows)
}

// shade converts a number between lo and hi to one of 256 greys.
func shade(v, lo, hi float64) byte {
	if !(hi > lo) || math.IsNaN(v) {
		return 0
	}
	return byte(math.Round(255 * min(max((v-lo)/(hi-lo), 0), 1)))
}

// Still makes a picture of samples without a landscape, [n, dim] in the units of the data's file.
func (c *Camera) Still(step int, rows []float64) dashboard.Picture {
	d := c.reporter.Data
	rows = rows[:min(len(rows), c.maxRows()*d.Dim)]
	if scaling := c.reporter.Constants().Data; !scaling.Identity() {
		rows = scaling.Scaled(rows)
	}
	return dashboard.Picture{Step: step, Samples: c.sample(rows)}
}

// maxRows returns how many rows are shown.
func (c *Camera) maxRows() int {
	if c.reporter.HasImages() {
		return shownImages
	}
	return c.reporter.recipe().liveRows()
}

// Take takes a picture of the model at its present step.
func (c *Camera) Take(l engine.Learner) (dashboard.Picture, error) {
	r := c.reporter
	out := dashboard.Picture{Step: l.Step()}
	var chains []float64
	if held := progress.ChainsOf(r.Config, l); held != nil {
		x, err := held.TargetChains()
		if err != nil {
			return out, err
		}
		x = x[:min(len(x), c.maxRows()*r.Data.Dim)]
		chains, out.Samples = backend.To64(x), c.sample(r.RowsOfStates(x))
	}
	out.Charts = r.recipe().liveCharts(l)
	switch {
	case !r.recipe().hasLandscape():
	case r.Data.Dim == 2:
		surface, err := r.surface(l, frameGrid)
		if err != nil {
			return out, err
		}
		out.Landscape = relief(surface.grid())
	case c.plane != nil:
		grid, err := c.plane.slice(l, c.rows, sliceGrid)
		if err != nil {
			return out, err
		}
		out.Landscape = relief(grid)
		out.Landscape.XLabel, out.Landscape.YLabel = "widest direction of the data", "second widest"
		out.Landscape.Points, out.Landscape.Data = backend.To32(finite(c.plane.Of(chains))), backend.To32(c.rows)
	}
	return out, nil
}

// reliefDepth is the range of energies in a landscape, in nats above its minimum. Beyond it, the density is below a 150,000th of its peak.
const reliefDepth = 12

// relief converts a grid of energies to 256 levels.
func relief(g plots.Grid) *dashboard.Landscape {
	lowest := math.Inf(1)
	for _, e := range g.Values {
		if e < lowest { // not NaN
			lowest = e
		}
	}
	out := &dashboard.Landscape{X: [2]float64{g.X0, g.X1}, Y: [2]float64{g.Y0, g.Y1}, Columns: g.NX, Rows: g.NY, Depth: reliefDepth, Energy: make([]byte, len(g.Values))}
	for i, e := range g.Values {
		out.Energy[i] = 255
		if e-lowest < reliefDepth {
			out.Energy[i] = shade(e-lowest, 0, reliefDepth)
		}
	}
	return out
}

// finite removes points [n, 2] with a number that is not finite.
func finite(points []float64) []float64 {
	out := make([]float64, 0, len(points))
	for i := 0; i+1 < len(points); i += 2 {
		if s := points[i] + points[i+1]; !math.IsNaN(s) && !math.IsInf(s, 0) {
			out = append(out, points[i], points[i+1])
		}
	}
	return out
}

// Picture converts a landscape for the page.
func (l *Landscape) Picture() dashboard.Picture {
	points := finite(l.Points)
	return dashboard.Picture{Step: l.Step, Landscape: relief(l.grid()), Samples: &dashboard.Sample{Dim: 2, Rows: backend.To32(points[:min(len(points), 2*shownRows)])}}
}

// greys converts images [n, channels, height, width] to greys, from black for lo to white for hi.
func greys(v []float64, channels, height, width int, lo, hi float64) *dashboard.Images {
	out := &dashboard.Images{Channels: channels, Height: height, Width: width, Pixels: make([]byte, len(v))}
	for i, x := range v {
		out.Pixels[i] = shade(x, lo, hi)
	}
	return out
}
