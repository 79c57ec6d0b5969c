package server

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// frames stores pictures of the model with the cuts, so that the next leader, backups and exports have them too.
type frames struct {
	*driver
	pages report.FrameStore
	none  bool // there are no pictures: the experiment wants none, or one has failed
	some  bool // at least one is stored
}

func (d *driver) frames() *frames {
	return &frames{driver: d, pages: report.FrameStore{Keep: func(first int, page []byte) {
		d.store.Attach(fmt.Sprintf("%s%08d.safetensors", coordinator.FramesPart, first), page)
	}}}
}

// take takes a picture at the current step. If that fails, the training continues.
func (f *frames) take(fleet *coordinator.Fleet) error {
	if f.none {
		return nil
	}
	surface, err := fleet.Surface()
	if err == nil && len(surface) == 0 {
		f.none = true
		return nil
	}
	var states []float32
	if chains := progress.ChainsOf(f.outline.Config, fleet); err == nil && chains != nil {
		states, err = chains.TargetChains()
	}
	if err == nil {
		err = f.pages.Add(surface, states)
		f.some = f.some || err == nil
	}
	if err != nil && f.asked.Err() == nil {
		f.none = true
		f.log.Warn("landscape.gif gets no more pictures", "step", fleet.Step(), "error", err)
	}
	return nil
}

// last stores a picture for the page at the last step if no frames were stored.
func (f *frames) last(camera *report.Camera, fleet *coordinator.Fleet) {
	if f.some {
		return
	}
	picture, ok := camera.Picture(fleet)
	if !ok || picture.Samples == nil && picture.Landscape == nil {
		return
	}
	data, err := json.Marshal(picture)
	if err != nil {
		f.log.Warn("the page will not show the model after its training", "error", err)
		return
	}
	f.store.Attach(coordinator.PicturePart, data)
}

// view has the driver's information about the chains, from the last report of the replicas.
type view struct {
	step     uint64
	stats    tempering.Stats
	tripRate float64
	betas    []float64
	models   []int // training steps of the models on the rungs; nil if the rungs are temperatures
	sizes    []float64
	accept   []float64 // explorer acceptance of the last step
}

// note updates the view from the last report of the replicas. report and took are of the last step; report is nil if there was none.
func (d *driver) note(fleet *coordinator.Fleet, report *engine.Report, took time.Duration) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.facts.Step, d.facts.Redone = uint64(fleet.Step()), d.base.Redone+uint64(fleet.Redone())
	if report != nil {
		d.facts.Steps.Count++
		d.facts.Steps.Time += took
		d.view.accept = report.Accept
	}
	rounds, spent := fleet.Rounds()
	d.facts.Rounds = Timing{d.base.Rounds.Count + uint64(rounds), d.base.Rounds.Time + spent}
	d.facts.RoundsLate = d.base.RoundsLate + uint64(fleet.Late())
	d.facts.LeasesLost = d.base.LeasesLost + uint64(fleet.Lost())
	if fleet.Settled() {
		d.facts.busy, d.facts.slow = d.busy.shares(fleet), fleet.Slow()
	}
	if !d.outline.Chains {
		return
	}
	v := &d.view
	ladder := fleet.Adapted()
	v.step, v.stats, v.tripRate, v.betas, v.models, v.sizes = uint64(fleet.Step()), fleet.Stats(), fleet.TripRate(), ladder.Betas, ladder.RungSteps, fleet.StepSizes()
	if len(d.facts.Pairs) != len(v.stats.Pairs) {
		d.facts.Pairs = make([]Pair, len(v.stats.Pairs))
	}
	d.facts.RoundTrips = v.stats.Trips
}

// judge updates the facts from a record.
func (d *driver) judge(rec runlog.Record, troubles []progress.Trouble) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if loss, ok := rec.Number("loss"); ok {
		d.facts.Losses = append(slices.Clone(d.facts.Losses[max(0, len(d.facts.Losses)-2*trendOver+1):]), loss)
	}
	for i, p := range d.view.stats.Pairs { // they start again after every record
		d.facts.Pairs[i].Attempted += p.Attempts
		d.facts.Pairs[i].Accepted += p.Accepted
	}
	d.facts.Troubles = nil
	for _, t := range troubles {
		d.facts.Troubles = append(d.facts.Troubles, t.Key)
	}
}

// Facts returns the numbers since the experiment began.
func (d *driver) Facts() Facts {
	d.mu.Lock()
	defer d.mu.Unlock()
	out := d.facts
	out.Worked = d.base.Worked + d.worked.read()
	out.Pairs = append([]Pair{}, out.Pairs...)
	return out
}

// chains returns the information about the chains; false before the first report, and without a ladder.
func (d *driver) chains() (view, bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.view, len(d.view.betas) > 0
}

// reach returns the driver's Fleet; nil before it is open.
func (d *driver) reach() *coordinator.Fleet {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.fleet
}
