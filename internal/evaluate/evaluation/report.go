package evaluation

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// ContactsFigure draws how strongly each pair of sites of a pairwise model is coupled.
func (p *Parts) ContactsFigure(l engine.Learner) (*plots.Figure, error) {
	return report.New(p.model()).ContactsFigure(l)
}

// WeightsFigure draws the weights of each hidden unit of a restricted Boltzmann machine on images as an image.
func (p *Parts) WeightsFigure(l engine.Learner) (*plots.Figure, error) {
	return report.New(p.model()).WeightsFigure(l)
}

// Figures draws everything that exists for a run into its folder, unless the experiment wants no figures, and writes report.html. If a
// figure cannot be drawn, the evaluation gets a note and the others are still drawn.
func Figures(dir string, info runlog.RunInfo, p *Parts, t engine.Learner, ev *Evaluation) error {
	return report.Write(context.Background(), dir, info, p.model(), t, ev)
}

// FigureKinds returns the kinds of figures that are possible for the model, as named by the plot command.
func (p *Parts) FigureKinds() (kinds []string) {
	return report.New(p.model()).FigureKinds()
}

// FramesFolder, in a run's folder, has a file for each of them.
const FramesFolder = report.FramesFolder

// Landscape is an energy on a grid over a rectangle, with states of the target rung.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/evaluate/report.Landscape
type Landscape = report.Landscape

// Landscape evaluates the energy on a grid of n×n points over the data and a margin around them. The dimension must be 2.
func (p *Parts) Landscape(l engine.Learner, n int) (*Landscape, error) {
	return report.New(p.model()).Landscape(l, n)
}

// Frames reads the saved landscapes of a run from a step on, in order.
func Frames(dir string, from int) ([]*Landscape, error) {
	return report.Frames(dir, from)
}

// Frame returns the landscape for the GIF; nil unless the dimension is 2 and the model has an energy.
func (p *Parts) Frame(l engine.Learner) (*Landscape, error) {
	return report.New(p.model()).Frame(l)
}

// DataFigure draws the first images of a dataset, in colour if they have three channels. Black is the lowest number shown, white the
// highest. For other numbers of channels, it draws their mean.
func DataFigure(d *datasets.Dataset) (*plots.Figure, error) {
	return report.DataFigure(d)
}

// Camera draws a model in training for the live page, while one is open. It reads the learner and does not change it.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/evaluate/report.Camera
type Camera = report.Camera

// CameraOf returns a camera for the leader of a training, which may not have the data.
func CameraOf(cfg *experiment.Config) *Camera {
	return report.CameraOf(cfg)
}

// ShowWalkers sends the rungs of the walkers in the first ladder to the page at every step while one is open.
func ShowWalkers(live *dashboard.Live, l engine.Learner) {
	report.ShowWalkers(live, l)
}

// NewCamera returns the camera of a model.
func NewCamera(p *Parts) *Camera {
	return report.NewCamera(p.model())
}

// TemperingFigures are the kinds of [TemperingFigure].
var TemperingFigures = report.TemperingFigures

// TemperingFigure draws the results of the tempering in a folder, which may be a run's folder or contain only a tempering.
func TemperingFigure(dir, kind string) (*plots.Figure, error) {
	return report.TemperingFigure(dir, kind)
}

// TemperingKinds are the figures that the tempering in a folder has data for; none where there is no tempering.
func TemperingKinds(dir string) ([]string, error) {
	return report.TemperingKinds(dir)
}

// WrittenSettings returns the keys and values of an experiment in the form of [experiment.Marshal], as in a run's folder. It does not check
// them, so that the settings of a thousand runs are read quickly.
func WrittenSettings(text []byte) (out []dashboard.Setting) {
	return report.WrittenSettings(text)
}

// SettingsMap returns the written settings by their keys.
func SettingsMap(text []byte) map[string]string {
	return report.SettingsMap(text)
}

// PickSettings returns the settings with the given keys; missing ones are left out.
func PickSettings(settings map[string]string, keys []string) map[string]string {
	return report.PickSettings(settings, keys)
}

// DifferingSettings returns the keys whose values differ between experiments, except for their names. Keys that some versions did not write
// are ignored.
func DifferingSettings(all []map[string]string) []string {
	return report.DifferingSettings(all)
}

// SettingsOf returns the settings of a resolved experiment whose relative paths start at dir; none if it cannot be read.
func SettingsOf(yaml []byte, dir string) []dashboard.Setting {
	return report.SettingsOf(yaml, dir)
}

// Settings returns all keys of an experiment with their values, such as tempering.rungs and 8.
func Settings(c *experiment.Config) []dashboard.Setting {
	return report.Settings(c)
}

// PairsFigure plots frequencies and pair correlations of samples against those of the training rows.
func (p *Parts) PairsFigure(samples *Samples, step int) (*plots.Figure, error) {
	return report.New(p.model()).PairsFigure(samples, step)
}

// LandscapeFigure draws the model's density in two dimensions with the training data over it. In more dimensions it draws the energy on a
// slice, with the data projected onto it.
func (p *Parts) LandscapeFigure(t engine.Learner) (*plots.Figure, error) {
	return report.New(p.model()).LandscapeFigure(t)
}

// ShownPoints limits the number of points in a figure, since more would hide what is below them.
const ShownPoints = report.ShownPoints

// SamplesFigure compares model samples with the data: next to each other in two dimensions, as images if rows are images, else by column
// and by pair of columns. For a conditional model, there is one row of samples for each label. Without the data, it shows the samples alone.
func (p *Parts) SamplesFigure(samples *Samples, step int) (*plots.Figure, error) {
	return report.New(p.model()).SamplesFigure(samples, step)
}

// CurvesFigure draws loss, energies and acceptance over the steps of a run's metrics.
func CurvesFigure(dir, name string) (*plots.Figure, error) {
	return report.CurvesFigure(dir, name)
}

// FormingGIF draws the landscapes that were saved during the run as an animation; nil if there are none.
func FormingGIF(dir, name string) ([]byte, error) {
	return report.FormingGIF(dir, name)
}

// Surface returns what a replica sends to the leader for a frame: the energies of the current model, as a page with one frame without
// states. It is empty if the training has no frames.
func (p *Parts) Surface(l engine.Learner) ([]byte, error) {
	return report.New(p.model()).Surface(l)
}

// FrameStore collects the frames of a training in pages.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/evaluate/report.FrameStore
type FrameStore = report.FrameStore

// UnpackFrames reads the frames of a page, in the order of their steps.
func UnpackFrames(page []byte) (frames []*Landscape, err error) {
	return report.UnpackFrames(page)
}
