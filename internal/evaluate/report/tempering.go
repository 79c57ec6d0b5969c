package report

import (
	"errors"
	"fmt"
	"io/fs"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// TemperingFigures are the kinds of [TemperingFigure].
var TemperingFigures = []string{"ladder", "trips", "updown", "energies", "barrier", "index"}

// TemperingFigure draws the results of the tempering in a folder, which may be a run's folder or contain only a tempering.
func TemperingFigure(dir, kind string) (*plots.Figure, error) {
	t, err := sampling.ReadTempering(dir)
	if err != nil {
		return nil, err
	}
	p := temperingPlot(t)
	if kinds := p.Kinds(); p.Steps != nil && slices.Contains(TemperingFigures, kind) && !slices.Contains(kinds, kind) {
		return nil, fmt.Errorf("%s: its last tempering was along past models, which has no figure %s: draw %s, or repeat `coordinator tempering diagnose` without --path", dir, kind, strings.Join(kinds, " or "))
	}
	if p.Training, err = ladderHistory(dir); err != nil {
		return nil, err
	}
	return p.Figure(kind)
}

// TemperingKinds are the figures that the tempering in a folder has data for; none where there is no tempering.
func TemperingKinds(dir string) ([]string, error) {
	t, err := sampling.ReadTempering(dir)
	if errors.Is(err, sampling.ErrNotDiagnosed) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return temperingPlot(t).Kinds(), nil
}

// temperingPlot converts the tempering for the figures. Everything except the rounds comes from the last round.
func temperingPlot(t *sampling.Tempering) plots.Tempering {
	last := t.Final()
	p := plots.Tempering{
		Name: t.Name, Betas: last.Betas, Steps: last.RungSteps, Sigmas: last.Sigmas, Rejections: last.Rejections, Up: last.Up, Overlap: last.Overlap,
		GridBeta: last.LambdaAt, GridLambda: last.LambdaDensity, GridBarrier: last.LambdaBarrier,
		Barrier: last.Barrier, LowerBound: last.BarrierLowerBound, Suggested: last.SuggestedRungs,
		Index: last.Index, IndexStride: last.IndexStride, EnergyName: "V = −E − log q (nats)",
	}
	if last.Path == "power" || last.Path == tempering.PathNoise {
		p.EnergyName = "V = −E (nats)"
	}
	if !slices.ContainsFunc(p.Rejections, isKnown) {
		p.Rejections = nil
	}
	for _, h := range last.Histograms {
		p.Histograms = append(p.Histograms, histogramOf(h))
	}
	scans := 0
	for _, r := range t.Rounds {
		scans += r.Scans
		p.Rounds = append(p.Rounds, plots.TemperingRound{Scan: scans, Betas: r.Betas, TripRate: r.TripRate, Predicted: r.PredictedTripRate,
			Bound: r.TripRateBound, Restarts: int(r.Restarts)})
	}
	return p
}

func isKnown(x float64) bool { return !math.IsNaN(x) }

// temperingSection returns the part of a report about the tempering. It has the warnings, except for the most serious one, which is in the verdict.
func temperingSection(t *sampling.Tempering, training []plots.TemperingRound) (plots.Section, error) {
	p := temperingPlot(t)
	p.Training = training
	s, err := p.Section()
	if err != nil { // keep the other figures
		err = fmt.Errorf("tempering: %w", err)
	}
	s.Verdict = advice.Sentence(t.Final().Verdict())
	for _, f := range append(t.Warnings(), t.Final().Judge().Details...) {
		s.Notes = append(s.Notes, advice.Sentence(f))
	}
	return s, err
}

// shownLadders limits the number of points in time at which a training's ladder is drawn.
const shownLadders = 400

// ladderHistory returns the ladder during the training of the run in a folder; nil if there is no run or no ladder.
func ladderHistory(dir string) ([]plots.TemperingRound, error) {
	records, err := runlog.ReadMetrics(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	var all []plots.TemperingRound
	for _, r := range records {
		if betas, ok := r.List("beta"); ok {
			all = append(all, plots.TemperingRound{Scan: r.Step, Betas: betas})
		}
	}
	if len(all) <= shownLadders {
		return all, nil
	}
	out := make([]plots.TemperingRound, shownLadders)
	for i := range out {
		out[i] = all[i*(len(all)-1)/(shownLadders-1)]
	}
	return out, nil
}

// histogramOf converts a histogram. If all energies are equal, it gets a width of 1 nat.
func histogramOf(h tempering.Histogram) plots.EnergyHistogram {
	if h.Hi-h.Lo > 1e-9*math.Abs(h.Lo) {
		return plots.EnergyHistogram{Lo: h.Lo, Hi: h.Hi, Counts: h.Counts}
	}
	counts := make([]int, len(h.Counts))
	for _, n := range h.Counts {
		counts[len(counts)/2] += n
	}
	return plots.EnergyHistogram{Lo: h.Lo - 0.5, Hi: h.Hi + 0.5, Counts: counts}
}

// ladderSection draws how the ladder mixes; its title is empty if there is none.
func ladderSection(ev *evaluate.Evaluation, dir string) (section plots.Section, err error) {
	t := ev.Drawn()
	if t == nil {
		return section, nil
	}
	err = recovering(func() error {
		training, err := ladderHistory(dir)
		if err != nil {
			return err
		}
		section, err = temperingSection(t, training)
		for i, f := range section.Figures { // A run's folder has no files of these.
			section.Figures[i].Title = strings.TrimSuffix(f.Title, ".png")
		}
		return err
	})
	return section, err
}
