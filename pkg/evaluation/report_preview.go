package evaluation

import (
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/dashboard"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Camera is a previewer: it draws a model in training for the live page, while one is open. It reads the learner and does not change it.
type Camera struct {
	of    *experiment.Config // experiment whose parts are built for the first picture; nil if they exist already
	parts *Parts
	image bool              // rows are images
	lines bool              // rows are lines of sites
	data  *dashboard.Sample // nil if the data are not available
	plane *plane            // plane of the slice that the landscape shows; nil in two dimensions, and without a landscape
	rows  []float64
	lo    float64 // black
	hi    float64 // white
}

// CameraOf returns a camera for the leader of a training, which may not have the data.
func CameraOf(cfg *experiment.Config) *Camera { return &Camera{of: cfg} }

// Sample returns the rows of the data that the page shows; nil if the data are not available.
func (c *Camera) Sample() *dashboard.Sample { return c.data }

// Show sends the rungs of the walkers and, if it is time, a picture to the page, if one is open. The learner must have made its first step.
// Call it at every step, since walks start again after a gap.
func (c *Camera) Show(live *dashboard.Live, l engine.Learner) {
	ShowWalkers(live, l)
	if !live.PictureDue() || !Settled(l) {
		return
	}
	start, closed := time.Now(), c.parts == nil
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
	if c.parts == nil {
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

// cameraOf has the data only if they are drawn from a toy distribution, since only replicas have the data files. Otherwise the range of the
// pictures comes from the chains.
func cameraOf(cfg *experiment.Config, l engine.Learner) *Camera {
	if cfg.Data.Path == "" && !cfg.ModelElsewhere() {
		if p, err := Build(cfg, nil, nil); err == nil {
			return NewCamera(p)
		}
	}
	held := ChainsOf(cfg, l)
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
	c := NewCamera(&Parts{Config: cfg, Data: d})
	c.data = nil
	return c
}

const (
	shownImages  = 64
	shownRows    = 600
	shownColumns = 8
	sliceGrid    = 64  // points per side of a slice
	mostSliceDim = 256 // largest dimension for slices during the training
)

// NewCamera is a previewer: it draws the parts' model.
func NewCamera(p *Parts) *Camera {
	c := &Camera{parts: p}
	rows := spread(p.Data, shownRows)
	if as, ok := imagesOf(p.Data); ok {
		c.lo, c.hi = boundsOf(p.Data, as.pixels)
		rows, c.image = spread(p.Data, shownImages), true
	}
	if c.lines = p.Data.Space.Discrete() && !c.image; c.lines {
		rows = spread(p.Data, shownStates)
	}
	c.data = c.sample(rows)
	if p.Data.Dim > 2 && p.Data.Dim <= mostSliceDim && p.field() == nil && !p.Data.Space.Discrete() {
		states := p.sliced().Data
		if plane, err := principalPlane(states); err == nil {
			c.plane, c.rows = plane, plane.Of(spread(states, shownRows))
		}
	}
	return c
}

// sample converts rows [n, dim] for the page: to images, or to their first columns.
func (c *Camera) sample(rows []float64) *dashboard.Sample {
	d := c.parts.Data
	if as, image := imagesOf(d); image {
		return &dashboard.Sample{Dim: d.Dim, Image: as.shades(rows, c.lo, c.hi)}
	}
	if c.lines {
		return c.sites(rows)
	}
	columns := numbersFirst(d)[:min(d.Dim, shownColumns)]
	s := &dashboard.Sample{Dim: len(columns)}
	if len(d.Columns) == d.Dim {
		s.Names = columnsOf(d.Columns, d.Dim, columns)
	}
	for row := range slices.Chunk(rows, d.Dim) {
		if row = columnsOf(row, d.Dim, columns); !slices.ContainsFunc(row, func(v float64) bool { return math.IsNaN(v) || math.IsInf(v, 0) }) { // a chain may have diverged
			s.Rows = append(s.Rows, backend.To32(row)...)
		}
	}
	return s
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
	d := c.parts.Data
	rows = rows[:min(len(rows), c.most()*d.Dim)]
	if scaling := c.parts.Constants().Data; !scaling.Identity() {
		rows = scaling.Scaled(rows)
	}
	return dashboard.Picture{Step: step, Samples: c.sample(rows)}
}

// most returns how many rows are shown.
func (c *Camera) most() int {
	if c.image {
		return shownImages
	}
	return shownRows
}

// Take takes a picture of the model at its present step.
func (c *Camera) Take(l engine.Learner) (dashboard.Picture, error) {
	p := c.parts
	out := dashboard.Picture{Step: l.Step()}
	var chains []float64
	if held := ChainsOf(p.Config, l); held != nil {
		x, err := held.TargetChains()
		if err != nil {
			return out, err
		}
		x = x[:min(len(x), c.most()*p.Data.Dim)]
		chains, out.Samples = backend.To64(x), c.sample(p.rowsOfStates(x))
	}
	if p.Data.Space.Discrete() {
		out.Charts = c.charts(l)
		return out, nil
	}
	if p.field() != nil {
		return out, nil
	}
	switch {
	case p.Data.Dim == 2:
		surface, err := p.surface(l, frameGrid)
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

const (
	shownStates  = 64  // lines of sites
	mostMapSites = 512 // largest number of sites whose pairs are shown during the training
)

// sites converts rows [n, dim] of discrete states to lines of sites; nil if a row is not a valid state.
func (c *Camera) sites(rows []float64) *dashboard.Sample {
	d := c.parts.Data
	values, err := d.Space.Compact(backend.To32(rows[:min(len(rows), shownStates*d.Dim)]))
	if err != nil {
		return nil
	}
	s := &dashboard.Sites{Sites: d.Space.Sites, States: values}
	for v := range d.Space.Values {
		name := strconv.Itoa(v)
		if v < len(d.Letters) {
			name = d.Letters[v : v+1]
		}
		s.Values = append(s.Values, name)
	}
	return &dashboard.Sample{Dim: d.Dim, Sites: s}
}

// charts shows the parameters of a model of discrete states: the strength of the coupling between each pair of sites, or the weights of
// each hidden unit.
func (c *Camera) charts(l engine.Learner) []dashboard.Chart {
	p := c.parts
	switch {
	case p.Config.Model.Kind == "pairwise" && p.Data.Space.Sites <= mostMapSites:
		values, name, err := p.strengths(l)
		if err != nil {
			return nil // if the parameters are not available, there are no charts
		}
		flat := slices.Concat(values...)
		site, _ := p.siteName()
		n := len(values)
		return []dashboard.Chart{{Title: name + " between each pair of " + site + "s; white is the strongest", Image: greys(flat, 1, n, n, 0, slices.Max(flat))}}
	case p.hiddenUnits() > 0 && p.Data.Space.Width() == 1:
		as, image := imagesOf(p.Data)
		if !image {
			return nil
		}
		weights, most, err := p.hiddenWeights(l)
		if err != nil {
			return nil
		}
		weights = weights[:min(len(weights), shownImages*p.Data.Dim)]
		return []dashboard.Chart{{Title: "weights of the hidden units: grey is 0", Image: as.shades(weights, -most, most)}}
	}
	return nil
}

// greys converts images [n, channels, height, width] to greys, from black for lo to white for hi.
func greys(v []float64, channels, height, width int, lo, hi float64) *dashboard.Images {
	out := &dashboard.Images{Channels: channels, Height: height, Width: width, Pixels: make([]byte, len(v))}
	for i, x := range v {
		out.Pixels[i] = shade(x, lo, hi)
	}
	return out
}

// spaceOf infers the space of discrete states from a row on a device, for experiments whose data are not available.
func spaceOf(kind string, row []float32) states.Space {
	switch kind {
	case "binary":
		return states.Space{Sites: len(row), Values: 2}
	case "categorical":
		sites := 0
		for _, v := range row { // one number of each site is 1
			sites += int(math.Round(float64(v)))
		}
		if sites > 0 && len(row)%sites == 0 && len(row)/sites > 2 {
			return states.Space{Sites: sites, Values: len(row) / sites}
		}
	}
	return states.Space{}
}
