package runs

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Outcome is the result of a run, read from its folder.
type Outcome struct {
	Name       string
	Dir        string
	Config     *experiment.Config
	Info       runlog.RunInfo
	Records    []runlog.Record
	Evaluation *evaluate.Evaluation // nil unless the run's present weights were evaluated, as they are at the training's end
}

// State returns the state of the run, and the reason: running, or one of the values of [runlog.RunInfo.Ended]. For an experiment of a
// cluster it is the phase.
func (o *Outcome) State() (state, why string) {
	if o.Dir == "" {
		return o.Info.Ended, o.Info.Why
	}
	return stateOf(o.Dir, o.Info)
}

// ReadOutcome reads what a run has written so far. It may still be training.
func ReadOutcome(dir string) (*Outcome, error) {
	cfg, err := LoadExperiment(dir)
	if err != nil {
		return nil, err
	}
	o := &Outcome{Name: cfg.Name, Dir: dir, Config: cfg}
	if o.Records, err = runlog.ReadMetrics(dir); err != nil {
		return nil, fmt.Errorf("run %s: %w", dir, err)
	}
	if o.Info, err = runlog.ReadRunInfo(dir); errors.Is(err, fs.ErrNotExist) { // none before the first cut
		o.Info = runlog.RunInfo{Name: cfg.Name, StepsWanted: cfg.Train.Steps}
	} else if err != nil {
		return nil, fmt.Errorf("run %s: %w", dir, err)
	}
	if n := len(o.Records); n > 0 && o.Info.Finished.IsZero() {
		o.Info.Steps, o.Info.Seconds = o.Records[n-1].Step, o.Records[n-1].Seconds
	}
	o.Evaluation, err = ReadStoredEvaluation(dir, StoredWeights{Step: o.Info.Steps})
	if _, outdated := errors.AsType[*OutdatedError](err); err != nil && !outdated && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	return o, nil
}

// KeyFigure is a number for the comparison of trained models.
type KeyFigure struct {
	Key    string // as in `coordinator evaluate -o json`, if it is there
	Title  string
	Format string // of fmt, for people
	Higher bool   // higher is better

	unit string
	of   func(*Outcome) *float64
}

// Measure returns the title with the unit, as the name of an axis.
func (f KeyFigure) Measure() string {
	return runlog.Column{Unit: f.unit}.Measure(f.Title)
}

// Of returns the figure of a run; false if there is no outcome, if the run has no such figure, or if it is not reliable enough to report.
func (f KeyFigure) Of(o *Outcome) (float64, bool) {
	if o != nil {
		if v := f.of(o); v != nil {
			return *v, true
		}
	}
	return 0, false
}

// Text formats the figure of a run.
func (f KeyFigure) Text(o *Outcome) string {
	if v, ok := f.Of(o); ok {
		return fmt.Sprintf(f.Format, v)
	}
	return "–"
}

// KeyFigures returns the figures for comparing trained models, in the order of display.
func KeyFigures() []KeyFigure {
	var out []KeyFigure
	for _, n := range (&evaluate.Evaluation{}).Numbers() {
		if n.Better != evaluate.Neither {
			out = append(out, KeyFigure{n.Key, n.Title, n.Format, n.Better == evaluate.Higher, n.Unit, func(o *Outcome) *float64 {
				if o.Evaluation == nil {
					return nil
				}
				return o.Evaluation.Number(n.Key).Value
			}})
		}
	}
	return append(out,
		KeyFigure{"loss", "loss", "%.4g", false, "", lastLoss},
		KeyFigure{"seconds", "seconds", "%.0f", false, "", func(o *Outcome) *float64 { return &o.Info.Seconds }},
	)
}

// lastLoss is the mean loss over the last tenth of the training, since a single batch is noisy.
func lastLoss(o *Outcome) *float64 {
	_, loss := runlog.Series(o.Records, "loss")
	if len(loss) == 0 {
		return nil
	}
	last := loss[len(loss)-max(1, len(loss)/10):]
	sum := 0.0
	for _, v := range last {
		sum += v
	}
	return new(sum / float64(len(last)))
}

// KeyFigureNamed returns the figure with this key; false if there is none.
func KeyFigureNamed(key string) (KeyFigure, bool) {
	all := KeyFigures()
	i := slices.IndexFunc(all, func(f KeyFigure) bool { return f.Key == key })
	if i < 0 {
		return KeyFigure{}, false
	}
	return all[i], true
}
