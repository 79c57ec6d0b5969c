package runs

import (
	"context"
	"fmt"
	"io"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/training/display"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

func (r *run) progress() display.Progress {
	o := r.opts.Show
	o.Name, o.Total, o.Start, o.Replicas = r.parts.Config.Name, r.parts.Steps, r.trainer.Step(), r.opts.Replicas
	o.SlowerFrom, o.Slower = r.parts.Config.SlowerFrom()
	o.Events = r.opts.Events
	w := r.opts.Progress
	if w == nil {
		w, o.Quiet = io.Discard, true
	}
	return r.beginPage(display.NewProgress(w, o))
}

func (r *run) announce() {
	cfg := r.parts.Config
	text := r.backend.Why()
	if cfg.PrefersGo() {
		text = r.backend.Kind() + ": the default for this model, which XLA would take longer to compile than to train"
	}
	if on := r.parts.ChainsOn(r.backend); on != "" && on != r.backend.Kind() {
		what := "chains"
		if r.parts.LossOn(r.backend) == on {
			what = "chains and loss"
		}
		text += ", " + what + " on " + on
	}
	r.note(runlog.Note{Code: "backend", Text: text})
	for _, n := range r.cards {
		r.note(n)
	}
	t := cfg.Tempering
	chains := fmt.Sprintf("%d chains", t.Chains)
	switch {
	case !cfg.Loss.Chains():
		chains = "no chains"
	case t.Rungs > 1:
		chains = fmt.Sprintf("%d rungs × %d ladders, %s path", t.Rungs, t.Chains, t.Path)
	}
	length := progress.DescribeLength(cfg, fmt.Sprintf("%d steps", r.parts.Steps))
	r.show.Log(fmt.Sprintf("%s: %d training rows, %s, %d parameters, %s, %s → %s",
		cfg.Name, r.parts.Data.N(), rowSize(r.parts.Data), models.NumParams(r.parts.Network), chains, length, r.folder.dir))
	for _, note := range r.parts.Data.Notes {
		r.note(runlog.Note{Code: "data", Text: "data: " + note, Warning: true})
	}
	m := r.parts
	for _, note := range append(m.Conditioning().Notes, m.Leakage()...) {
		if note.Code != model.CodeColumnScales || r.parts.Data.ScaleNote() == "" { // that note has the same advice
			r.show.Log(progress.Tell(r.opts.Events, r.caller, 0, note.Prefix("data: ")))
		}
	}
	for _, note := range model.NetworkNotes(m) {
		r.note(note)
	}
}

// rowSize describes a row as the user's file has it, such as "6 columns (12 after encoding)".
func rowSize(d *datasets.Dataset) string {
	n, noun := d.Dim, "dimension"
	switch {
	case d.Space.Discrete():
		n, noun = d.Space.Sites, "site"
	case d.Columns != nil:
		noun = "column"
		for _, c := range d.Categories {
			n -= len(c.Values) - 1
		}
	}
	if n != 1 {
		noun += "s"
	}
	if n == d.Dim {
		return fmt.Sprintf("%d %s", n, noun)
	}
	return fmt.Sprintf("%d %s (%d after encoding)", n, noun, d.Dim)
}

// note shows a note about the run to the user and sends it to programs.
func (r *run) note(n runlog.Note) {
	r.show.Log(progress.TellNote(r.opts.Events, r.caller, n))
}

// onlooker sends the progress of a run to the live page as well as to the terminal.
type onlooker struct {
	display.Progress
	live *dashboard.Live
	told time.Time // when the page last got an update
}

// glance is the minimal time between two updates of the page.
const glance = 200 * time.Millisecond

// Update implements [display.Progress].
func (o *onlooker) Update(step int, s display.Status) {
	o.Progress.Update(step, s)
	if now := time.Now(); now.Sub(o.told) >= glance && !math.IsNaN(s.Loss) && !math.IsInf(s.Loss, 0) {
		o.told = now
		rec := runlog.Record{Step: step}
		rec.Set("loss", s.Loss)
		line := rec.Line()
		o.live.Change(func(st *dashboard.State) { st.Step, st.Now = step, line })
	}
}

// Log implements [display.Progress].
func (o *onlooker) Log(line string) {
	o.Progress.Log(line)
	o.live.Event(dashboard.Event{At: time.Now(), Text: line})
}

// Replicas implements [display.Progress].
func (o *onlooker) Replicas(replicas []display.Replica) {
	o.Progress.Replicas(replicas)
	members := make([]dashboard.Member, len(replicas))
	for i, r := range replicas {
		m := dashboard.Member{Name: r.ID, Kind: "replica", State: "active", Work: shardsText(r.Shards)}
		switch {
		case r.Gone:
			m.State, m.Work = "gone", fmt.Sprintf("since step %d", r.GoneAt)
		case len(r.Shards) == 0:
			m.State, m.Waits = "standby", "for a shard that another replica leaves"
		case r.Traffic != nil:
			share := r.Traffic.WaitShare
			m.WaitShare = &share
			if share >= 0.01 {
				m.Waits = "for what other replicas send"
			}
		}
		members[i] = m
	}
	o.live.Change(func(st *dashboard.State) { st.Members = members })
}

// shardsText is "shard 3" or "shards 0, 1, 2".
func shardsText(shards []int) string {
	if len(shards) == 0 {
		return "no shard"
	}
	noun := "shards "
	if len(shards) == 1 {
		noun = "shard "
	}
	return noun + strings.Trim(strings.ReplaceAll(fmt.Sprint(shards), " ", ", "), "[]")
}

// PageID identifies the run of a folder on the live page.
func PageID(dir string) string {
	if full, err := filepath.Abs(dir); err == nil {
		return full
	}
	return filepath.Clean(dir)
}

// beginPage announces the run to the live page.
func (r *run) beginPage(show display.Progress) display.Progress {
	row := dashboard.Run{ID: PageID(r.folder.dir), Name: filepath.Base(PageID(r.folder.dir)), Phase: "running", Step: r.trainer.Step(), Steps: progress.KnownSteps(r.parts.Steps), Started: time.Now().UTC()}
	r.about = aboutOf(r.folder.dir, r.parts.Config, r.opts.Command)
	r.opts.Page.Begin(row, r.about)
	return &onlooker{Progress: show, live: r.opts.Page}
}

// showRecord shows the page a record of the metrics.
func (r *run) showRecord(rec runlog.Record) {
	r.opts.Page.Record(rec.Line())
	var troubles []dashboard.Trouble
	if r.loop != nil { // without a loop, these are records of earlier starts
		troubles = progress.ShownTroubles(r.loop.Lasting())
	}
	r.opts.Page.Change(func(st *dashboard.State) {
		st.Step, st.Now, st.Troubles = rec.Step, nil, troubles
		st.Steps = progress.KnownSteps(r.parts.Steps) // train.max_time may have changed the length.
	})
}

// showCut shows the page a cut.
func (r *run) showCut(step int) {
	r.opts.Page.Change(func(st *dashboard.State) {
		st.Cuts = append(slices.Clone(st.Cuts[max(0, len(st.Cuts)+1-KeptCuts):]), dashboard.Cut{Step: step, At: time.Now().UTC()})
	})
}

// showEnd shows the page how the run has ended.
func (r *run) showEnd(ctx context.Context, summary *Summary, err error) {
	if r.about.Settings != nil { // the page already knows the run
		r.about.Files = filesOf(r.folder.dir)
		r.opts.Page.Describe(r.about)
	}
	r.opts.Page.Change(func(st *dashboard.State) {
		st.Now = nil
		if err != nil {
			st.Phase, st.Message = endOf(ctx, err)
			return
		}
		st.Phase, st.Step, st.Verdict = r.info.Ended, summary.Steps, verdictOf(r.info, summary.Evaluation)
	})
}

// showPicture makes a picture of the model for the page if one is due.
func (r *run) showPicture() {
	if !r.opts.Page.PictureDue() {
		return
	}
	if r.camera == nil {
		r.camera = report.NewCamera(r.parts)
		r.about.Data = r.camera.Sample()
		r.opts.Page.Describe(r.about)
	}
	r.camera.Show(r.opts.Page, r.trainer)
}

// showFinalPicture shows an open page the model that was evaluated.
func (r *run) showFinalPicture(m *model.Model, l engine.Learner, ev *evaluate.Evaluation) {
	if !r.opts.Page.Watched() {
		return
	}
	camera := report.NewCamera(m)
	picture, ok := camera.Picture(l)
	if !ok {
		return
	}
	if picture.Final = true; ev.Kept != nil {
		picture.Step = *ev.Kept
	}
	r.opts.Page.Picture(picture, 0)
}
