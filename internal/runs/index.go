package runs

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Gallery is an index of the runs on disk, for the live page: finished ones, and those that other processes train. It reads their folders again when
// they change. It only writes the users' notes, and a file that tells a training that its page is open.
type Gallery struct {
	dirs []string
	rows rowKeeper

	mu      sync.Mutex
	folders folderFinder
}

var (
	_ dashboard.Source   = (*Gallery)(nil)
	_ dashboard.Library  = (*Gallery)(nil)
	_ dashboard.Notebook = (*Gallery)(nil)
)

// NewGallery shows the runs in the given folders. Each is a run's folder or has such folders in it or further down.
func NewGallery(dirs ...string) *Gallery { return &Gallery{dirs: dirs, folders: folderFinder{}} }

// places returns the folders of all runs.
func (g *Gallery) places() []place {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.folders.places(g.dirs...)
}

// find returns the folder of a run.
func (g *Gallery) find(id string) (place, error) {
	for _, p := range g.places() {
		if PageID(p.dir) == id {
			return p, nil
		}
	}
	return place{}, fmt.Errorf("no run in %s", id)
}

// Runs implements [dashboard.Source], the newest first.
func (g *Gallery) Runs(context.Context) ([]dashboard.Run, error) { return g.rows.list(g.places()), nil }

// silence is the time after which an unfinished run counts as interrupted if its metrics file does not change. A training sets the file's
// time at least every signEvery.
const silence = 2 * time.Minute

var signEvery = 30 * time.Second // shorter in tests

// live updates the time of the metrics file until stop is called, since between two records a large model may compile or train for a long
// time. Testing the folder's lock instead could stop a training that starts at that moment.
func (f folder) live() (stop func()) {
	touch := func(now time.Time) {
		_ = os.Chtimes(f.path(runlog.MetricsFile), now, now) // ignore errors: the file may not exist yet, and there will be another update
	}
	touch(time.Now()) // The records of a resumed run may be old.
	tick, end, ended := time.NewTicker(signEvery), make(chan struct{}), make(chan struct{})
	go func() {
		defer close(ended)
		for {
			select {
			case now := <-tick.C:
				touch(now)
			case <-end:
				return
			}
		}
	}()
	return func() {
		tick.Stop()
		close(end)
		<-ended
	}
}

// evaluating is the phase after the last step, while the model is evaluated.
const evaluating = "evaluating"

func rowOf(id, dir string, info runlog.RunInfo) dashboard.Run {
	row := dashboard.Run{ID: id, Name: filepath.Base(id), Step: max(info.Steps, info.Reached), Steps: progress.KnownSteps(info.StepsWanted), Started: info.Started}
	if row.Phase, _ = stateOf(dir, info); row.Phase == running && info.StepsWanted > 0 && info.Steps >= info.StepsWanted {
		row.Phase = evaluating
	}
	return row
}

// verdictOf returns sentences about a finished run: why it ended early, if it did, and how good the model is.
func verdictOf(info runlog.RunInfo, ev *evaluate.Evaluation) (out []string) {
	if info.Ended == runlog.Stopped {
		out = append(out, info.Why)
	}
	return append(out, ev.Sentences()...)
}

// Watch implements [dashboard.Source].
func (g *Gallery) Watch(_ context.Context, id string) (dashboard.Watch, error) {
	p, err := g.find(id)
	if err != nil {
		return nil, err
	}
	return &exhibit{id: id, folder: folder{dir: p.dir}}, nil
}

// exhibit is a run that a page shows. The run may be resumed meanwhile, perhaps from an earlier cut or with other settings,
// or be evaluated again, or make way for another run in its folder.
type exhibit struct {
	id string
	folder
	started   time.Time // of the run, which tells it from the next one in its folder
	about     *dashboard.About
	settings  time.Time         // when the settings on the page were written
	read      int64             // bytes of the metrics that were read
	last      []byte            // the last line read
	frames    map[int]time.Time // shown frames by step, with the time when they were written
	finished  bool              // verdict and samples were shown
	evaluated [2]time.Time      // when the evaluation that was shown was written, and when it was outdated
	verdict   []string
	camera    *report.Camera
	watch     *progress.Watch // finds problems in the records
	shared    sharedState     // latest state from a running training
	model     *modelPicture   // of a finished run; nil before it is begun
}

func (x *exhibit) Close() { x.forgetModel() }

func (x *exhibit) forgetModel() {
	if x.model != nil {
		x.model.stop()
		x.model = nil
	}
}

// Next implements [dashboard.Watch].
func (x *exhibit) Next(context.Context) (u dashboard.Update, err error) {
	info, _ := runlog.ReadRunInfo(x.dir) // a new run has no run.json yet
	if x.about != nil && !info.Started.Equal(x.started) {
		x.forgetModel()
		*x, u.Replaced = exhibit{id: x.id, folder: x.folder}, true
	}
	x.started = info.Started
	if err := x.describe(); err != nil {
		return u, err
	}
	u.About = x.about
	if u.Records, err = x.records(); err != nil {
		return u, err
	}
	state := dashboard.State{Run: rowOf(x.id, x.dir, info)}
	if info.Finished.IsZero() {
		_, state.Message = stateOf(x.dir, info)
	}
	if x.last != nil {
		var last struct{ Step int }
		if json.Unmarshal(x.last, &last) == nil && info.Finished.IsZero() { // run.json knows only earlier starts
			state.Step = max(state.Step, last.Step)
		}
	}
	if u.Pictures, err = x.fresh(); err != nil {
		return u, err
	}
	evaluated := [2]time.Time{written(x.path(evaluationFile)), written(x.path(OutdatedFile))}
	switch ended := !info.Finished.IsZero(); {
	case ended && (!x.finished || evaluated != x.evaluated):
		u.Pictures = append(u.Pictures, x.end(info)...)
		x.finished, x.evaluated = true, evaluated
	case ended && x.model != nil:
		u.Pictures = append(u.Pictures, x.model.taken()...)
	case !ended:
		x.finished, x.verdict = false, nil
		x.forgetModel()
	}
	state.Verdict = x.verdict
	if x.watch != nil {
		state.Troubles = x.watch.Shown()
	}
	if state.Phase == running || state.Phase == evaluating {
		u.Pictures = x.join(&state, u.Pictures)
		u.About = x.about // which may now include the data
	}
	cuts, _ := x.cuts().Steps()
	for _, step := range cuts {
		state.Cuts = append(state.Cuts, dashboard.Cut{Step: step, At: written(x.cutPath(step)).UTC()})
	}
	u.State = &state
	return u, nil
}

// written returns when a file was written; zero if it does not exist.
func written(path string) time.Time {
	info, err := os.Stat(path)
	if err != nil {
		return time.Time{}
	}
	return info.ModTime()
}

// describe reads the settings, and reads them again if the run was resumed with others. The data stay the same.
func (x *exhibit) describe() error {
	at := written(x.path(model.ExperimentFile))
	files := filesOf(x.dir)
	if x.about != nil && at.Equal(x.settings) {
		if !slices.EqualFunc(x.about.Files, files, func(a, b dashboard.File) bool { return a.Name == b.Name }) {
			about := *x.about
			about.Files = files
			x.about = &about
		}
		return nil
	}
	cfg, err := LoadExperiment(x.dir)
	if err != nil {
		return err
	}
	info, _ := runlog.ReadRunInfo(x.dir)
	about := aboutOf(x.dir, cfg, info.Command)
	if x.about != nil {
		about.Data = x.about.Data
	} else if x.look(cfg); x.camera != nil {
		about.Data = x.camera.Sample()
	}
	x.about, x.settings = &about, at
	return nil
}

// aboutOf describes the fixed properties of a run.
func aboutOf(dir string, cfg *experiment.Config, command []string) dashboard.About {
	about := dashboard.About{Settings: report.Settings(cfg), Folder: dir, Files: filesOf(dir)}
	if len(command) > 0 { // runs of users' own programs have no command
		about.Command = runlog.CommandLine(command...)
	}
	return about
}

// smallData is the largest data file that is read to show some rows.
const smallData = 64 << 20

// look reads the data to show them next to the samples, if this is quick.
func (x *exhibit) look(cfg *experiment.Config) {
	if cfg.ModelElsewhere() && !x.lightCut() { // the file of a network is about as large as its checkpoint
		return
	}
	if path := cfg.Data.Path; path != "" {
		if !filepath.IsAbs(path) {
			path = filepath.Join(cfg.Dir, path)
		}
		if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() || info.Size() > smallData {
			return
		}
	}
	facts, err := x.facts()
	if err != nil {
		return
	}
	if p, _, err := x.parts(cfg, model.Own{}, facts, true); err == nil && p.Data.N() > 0 {
		x.camera = report.NewCamera(p)
	}
}

// judged is how many of the last records are searched for problems when a page opens.
const judged = 1000

// records returns the complete lines that were written since the last call. If the last known line has disappeared, the run was resumed
// from an earlier cut, and all lines are returned.
func (x *exhibit) records() (lines [][]byte, err error) {
	f, err := os.Open(x.path(runlog.MetricsFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	defer f.Close()
	if x.last != nil {
		there := make([]byte, len(x.last))
		if _, err := f.ReadAt(there, x.read-int64(len(x.last))); err != nil || !bytes.Equal(there, x.last) {
			x.read, x.last, x.watch = 0, nil, nil
		}
	}
	if x.watch == nil {
		x.watch = evaluate.NewWatch(nil, nil)
	}
	rest := bufio.NewReader(io.NewSectionReader(f, x.read, math.MaxInt64-x.read))
	read, last := x.read, x.last
	for {
		line, err := files.ReadLine(rest)
		if err == io.EOF {
			break
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", f.Name(), err)
		}
		if line := bytes.TrimSpace(line); json.Valid(line) {
			lines = append(lines, line)
		}
		read += int64(len(line))
		last = line
	}
	x.read, x.last = read, last
	for i, line := range lines {
		if i > 0 && i < len(lines)-judged {
			continue // the watch compares later records with the first
		}
		if rec, err := runlog.ParseRecord(line); err == nil {
			x.watch.See(&rec)
		}
	}
	return lines, nil
}

// fresh returns the landscapes that were saved since the last call, including those that a resumed run made again.
func (x *exhibit) fresh() (out []dashboard.Picture, err error) {
	steps, err := x.stepsIn(report.FramesFolder)
	if err != nil {
		return nil, err
	}
	there := make(map[int]time.Time, len(steps))
	from := -1
	for _, step := range steps {
		there[step] = written(x.stepFile(report.FramesFolder, step))
		if from < 0 && !there[step].Equal(x.frames[step]) {
			from = step
		}
	}
	if from >= 0 {
		kept, err := report.Frames(x.dir, from)
		if err != nil {
			return nil, err
		}
		for _, l := range kept {
			out = append(out, l.Picture())
		}
	}
	x.frames = there
	return out, nil
}

// end reads the evaluation and the samples.
func (x *exhibit) end(info runlog.RunInfo) []dashboard.Picture {
	step := info.Steps // of the weights that the samples come from
	x.verdict = nil
	if ev, err := ReadStoredEvaluation(x.dir, StoredWeights{Step: info.Steps}); err == nil {
		x.verdict = verdictOf(info, ev)
		if ev.Kept != nil {
			step = *ev.Kept
		}
	}
	if x.camera == nil {
		return nil
	}
	samples := dashboard.Picture{Step: step, Final: true}
	arrays, _ := datasets.ReadNPZ(x.path(samplesFile)) // without a file, the training's last chains are shown
	for _, a := range arrays {
		if rows, ok := a.Data.([]float64); ok && a.Name == "x" {
			samples = x.camera.Still(step, rows)
		}
	}
	x.forgetModel()
	x.model = takeModel(x.folder, x.camera, samples)
	if samples.Samples == nil || len(x.frames) > 0 { // the last frame stays until there is a landscape
		return nil
	}
	return []dashboard.Picture{samples}
}
