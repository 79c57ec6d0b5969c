// Package display shows the progress of a training to people, as a bar or as plain lines, together with log lines.
//
//	progress := display.NewProgress(os.Stderr, display.ProgressOptions{Name: "two-moons", Total: 9600})
//	progress.Update(1, display.Status{Loss: 0.3, SwapAccept: []float64{0.4, 0.5}})
//	progress.Done("trained in 31 s")
package display

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/term"

	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Status is what the progress shows about a step in addition to its number.
type Status struct {
	Loss       float64   // NaN if there is none, for example while an energy is sampled
	SwapAccept []float64 // one for each pair of rungs; nil without tempering. The lowest and the mean are shown
	Note       string    // a few additional words, such as "cut 3"; may be empty
	Total      int       // replaces [ProgressOptions.Total] for a run whose length is an estimate; 0 does not
	// Validation is the latest record with a held-out NLL, which is shown in place of the loss; nil for none. Each new one gets a plain line.
	Validation *runlog.Record
}

// Progress shows the progress of a run. All methods may be called from several goroutines. Update may be called at every step: it is fast,
// and shows something only when it is time.
type Progress interface {
	// Update reports that a step is done.
	Update(step int, s Status)
	// Round shows the results since the last round, in a training with several replicas. A bar shows them as a line above it; with plain
	// lines, they are added to the next one.
	Round(step int, r Round)
	// Replicas sets the list of replicas until the next call. It keeps the slice.
	Replicas(replicas []Replica)
	// Log shows a line of text above the progress. It also works after Done.
	Log(line string)
	// Done ends the progress, after the last step or an interruption, and shows a closing line unless it is empty. Afterwards the progress
	// writes nothing more by itself.
	Done(closing string)
}

// ProgressOptions are the options of NewProgress.
type ProgressOptions struct {
	Name  string // of the run
	Total int    // number of steps, at least 1
	Start int    // steps that were made before the run was resumed

	// From the step SlowerFrom on, a step takes Slower times as long as before; 0 if all steps are alike.
	SlowerFrom int
	Slower     float64

	Replicas int // number of replicas; if there are several, each has a line

	// Events gets the plain line as the event progress, twice a second and whatever the options below are; it may be nil.
	Events *runlog.Feed

	Quiet    bool             // show only log lines
	Brief    bool             // with several replicas, show only lost ones, and no lines for rounds
	Terminal bool             // a bar that is redrawn, instead of lines
	Width    int              // columns if w itself is not a terminal; 80 by default
	Color    bool             // with colours
	Now      func() time.Time // by default a clock that stands still while the process is suspended
}

// StepsLeft returns the work after a step, in steps that take as long as this one.
func (o ProgressOptions) StepsLeft(step int) float64 {
	if step < o.SlowerFrom && o.SlowerFrom < o.Total {
		return float64(o.SlowerFrom-step) + o.Slower*float64(o.Total-o.SlowerFrom)
	}
	return float64(o.Total - step)
}

// ForTerminal sets Terminal and Color for f: a bar if f is a terminal that can redraw a line, with colours unless the
// environment variable NO_COLOR is set (no-color.org).
func (o ProgressOptions) ForTerminal(f *os.File) ProgressOptions {
	return o.forTerminal(term.IsTerminal(int(f.Fd())), os.Getenv)
}

func (o ProgressOptions) forTerminal(isTerminal bool, env func(string) string) ProgressOptions {
	o.Terminal = isTerminal && env("TERM") != "dumb"
	o.Color = o.Terminal && env("NO_COLOR") == ""
	return o
}

// NewProgress starts a progress that writes a bar, plain lines or only log lines to w. The caller must call Done at the end.
func NewProgress(w io.Writer, o ProgressOptions) Progress {
	if o.Now == nil {
		o.Now = runclock.Now
	}
	o.Total = max(o.Total, 1)
	var shown Progress
	switch {
	case o.Quiet:
		shown = &quiet{w: w}
	case o.Terminal:
		shown = newBar(w, o)
	default:
		shown = &plain{w: w, o: o, pace: newPace(o)}
	}
	if o.Events == nil {
		return shown
	}
	return &withEvents{shown, &plain{w: io.Discard, feed: o.Events, o: o, pace: newPace(o)}}
}

// withEvents shows a progress to people, and sends its plain lines to a program.
type withEvents struct {
	Progress
	events *plain
}

func (p *withEvents) Update(step int, s Status) {
	p.Progress.Update(step, s)
	p.events.Update(step, s)
}

func (p *withEvents) Round(step int, r Round) {
	p.Progress.Round(step, r)
	p.events.Round(step, r)
}

func (p *withEvents) Done(closing string) {
	p.Progress.Done(closing)
	p.events.Done(closing)
}

// quiet shows only log lines.
type quiet struct {
	mu sync.Mutex
	w  io.Writer
}

func (q *quiet) Update(int, Status) {}
func (q *quiet) Round(int, Round)   {}
func (q *quiet) Replicas([]Replica) {}
func (q *quiet) Done(string)        {}

func (q *quiet) Log(line string) {
	q.mu.Lock()
	defer q.mu.Unlock()
	writeLine(q.w, line)
}

// plain shows occasional lines, for log files and pipes: at the first step, at each validation, and otherwise less and less often, see due.
type plain struct {
	mu       sync.Mutex // guards all below
	w        io.Writer
	feed     *runlog.Feed // gets these lines, and further ones for a display that is redrawn; may be nil
	told     time.Time    // of its last event
	o        ProgressOptions
	pace     pace
	seen     bool
	due      time.Duration // when the next line is due, as time since the start
	shown    int           // step of the last line
	last     Status
	round    Round // the last round; zero before the first
	replicas []Replica
	done     bool
}

// due returns the time of the next line: at 1, 2, 5, 10, 20 and 30 seconds, every minute up to ten minutes, then every five minutes.
func due(passed time.Duration) time.Duration {
	for _, s := range []time.Duration{1, 2, 5, 10, 20, 30, 60} {
		if passed < s*time.Second {
			return s * time.Second
		}
	}
	every := time.Minute
	if passed >= 10*time.Minute {
		every = 5 * time.Minute
	}
	return passed.Truncate(every) + every
}

func (p *plain) Update(step int, s Status) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.done {
		return
	}
	now := p.o.Now()
	p.pace.update(step, now)
	validated := s.Validation != p.last.Validation
	p.last = s
	p.o.Total = cmp.Or(s.Total, p.o.Total)
	p.pace.o.Total = p.o.Total
	passed := now.Sub(p.pace.start)
	switch {
	case !p.seen || passed >= p.due || validated:
		p.seen, p.due = true, due(passed)
		p.line(s, false)
	case p.feed != nil && now.Sub(p.told) >= eventsEvery:
		p.tell(p.format(s, false), false)
	}
}

// eventsEvery is the time between two events of the progress.
const eventsEvery = time.Second / 2

// tell sends a line to the feed. logged says that a log file gets it too.
func (p *plain) tell(text string, logged bool) {
	p.told = p.pace.now
	p.feed.Tell("progress", struct {
		Step  int    `json:"step"`
		Steps int    `json:"steps"`
		Text  string `json:"text"`
		Log   bool   `json:"log,omitempty"`
	}{p.pace.step, p.o.Total, text, logged})
}

// line writes the last step.
func (p *plain) line(s Status, finished bool) {
	p.shown = p.pace.step
	text := p.format(s, finished)
	writeLine(p.w, text)
	p.tell(text, true)
	if len(p.replicas) > 0 && !p.o.Brief {
		writeLine(p.w, replicasLine(p.replicas))
	}
}

// format returns the line of the last step. Work that is finished has no time left, also if it stopped early.
func (p *plain) format(s Status, finished bool) string {
	percent := 100 * p.pace.step / p.o.Total
	parts := []string{fmt.Sprintf("step %d/%d", p.pace.step, p.o.Total), fmt.Sprintf("%d%%", percent)}
	if rate := p.pace.rate(); rate > 0 {
		parts = append(parts, formatPace(rate, " steps/s"))
		if !finished && p.pace.step < p.o.Total {
			parts = append(parts, formatLeft(p.pace.left())+" left")
		}
	}
	parts = append(parts, statusParts(s)...)
	parts = append(parts, p.round.added(!p.o.Brief)...)
	return strings.Join(parts, "  ")
}

func (p *plain) Round(_ int, r Round) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.round = r
}

func (p *plain) Replicas(replicas []Replica) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.replicas = replicas
}

func (p *plain) Log(line string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	writeLine(p.w, line)
}

func (p *plain) Done(closing string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.done {
		return
	}
	p.done = true
	if p.seen && p.shown != p.pace.step {
		p.line(p.last, closing != "") // an interruption has no closing line
	}
	if closing != "" {
		writeLine(p.w, closing)
	}
}

// pace measures the speed over the last quarter of the time so far, so that a slow start (compiling) does not count and the estimate for a
// long run is stable.
type pace struct {
	start    time.Time
	step     int
	now      time.Time
	o        ProgressOptions
	marks    []progressMark // steps and their times, oldest first, about evenly spaced
	interval time.Duration
}

type progressMark struct {
	step int
	at   time.Time
}

const maxMarks = 64

func newPace(o ProgressOptions) pace {
	now := o.Now()
	return pace{start: now, now: now, step: o.Start, o: o, marks: []progressMark{{o.Start, now}}, interval: 50 * time.Millisecond}
}

func (p *pace) update(step int, now time.Time) {
	if p.step < p.o.SlowerFrom && step >= p.o.SlowerFrom { // earlier steps say nothing about the new rate
		p.marks = []progressMark{{step, now}}
	} else if len(p.marks) == 1 && p.step == p.marks[0].step && step > p.step {
		// The first step includes compiling, so measure from its end.
		p.marks = append(p.marks, progressMark{step, now})
	} else if now.Sub(p.marks[len(p.marks)-1].at) >= p.interval {
		p.marks = append(p.marks, progressMark{step, now})
		if len(p.marks) > maxMarks { // keep every second one
			kept := p.marks[:0]
			for i := 0; i < len(p.marks); i += 2 {
				kept = append(kept, p.marks[i])
			}
			p.marks, p.interval = kept, 2*p.interval
		}
	}
	p.step, p.now = step, now
}

// rate is in steps per second; 0 while it is not known.
func (p *pace) rate() float64 {
	if len(p.marks) < 2 {
		return 0
	}
	from := p.marks[1]
	since := p.now.Add(-p.now.Sub(p.start) / 4)
	for _, m := range p.marks[2:] {
		if m.at.After(since) {
			break
		}
		from = m
	}
	seconds := p.now.Sub(from.at).Seconds()
	if p.step == from.step || seconds <= 0 {
		return 0
	}
	return float64(p.step-from.step) / seconds
}

// left is the time for the remaining steps at this rate.
func (p *pace) left() time.Duration {
	rate := p.rate()
	if rate <= 0 {
		return 0
	}
	return time.Duration(p.o.StepsLeft(p.step) / rate * float64(time.Second))
}

// formatPace writes steps per second with a unit, or the seconds of a step that takes longer than one.
func formatPace(rate float64, unit string) string {
	if rate < 1 {
		return formatRate(1/rate) + " s/step"
	}
	return formatRate(rate) + unit
}

func formatRate(rate float64) string {
	switch {
	case rate >= 99.5:
		return fmt.Sprintf("%.0f", rate)
	case rate >= 9.95:
		return fmt.Sprintf("%.1f", rate)
	}
	return fmt.Sprintf("%.2f", rate)
}

// formatLeft rounds a duration for display: 8s, 3m20s, 2h05m, 3d04h.
func formatLeft(d time.Duration) string {
	d = d.Round(time.Second)
	h, m, s := int(d.Hours()), int(d.Minutes())%60, int(d.Seconds())%60
	switch {
	case h >= 48:
		return fmt.Sprintf("%dd%02dh", h/24, h%24)
	case h > 0:
		return fmt.Sprintf("%dh%02dm", h, m)
	case m > 0:
		return fmt.Sprintf("%dm%02ds", m, s)
	}
	return fmt.Sprintf("%ds", s)
}

// formatLoss writes four digits and leaves space for the sign, so that lines are aligned.
func formatLoss(x float64) string {
	if a := math.Abs(x); a != 0 && (a < 1e-3 || a >= 1e4) {
		return fmt.Sprintf("%.3e", x)
	}
	return fmt.Sprintf("%.4f", x)
}

func statusParts(s Status) []string {
	parts := likelihoodParts(s.Validation)
	if parts == nil && !math.IsNaN(s.Loss) { // The loss of contrastive divergence is mostly noise.
		parts = append(parts, "loss "+formatLoss(s.Loss))
	}
	if len(s.SwapAccept) > 0 {
		minAccept, mean := minAndMean(s.SwapAccept)
		parts = append(parts, fmt.Sprintf(swapFormat, minAccept, mean))
	}
	if s.Note != "" {
		parts = append(parts, s.Note)
	}
	return parts
}

// likelihoodParts describes the held-out NLL or loss of a record, which may be nil. One whose log Z is rough is marked as approximate.
func likelihoodParts(rec *runlog.Record) (parts []string) {
	if rec == nil {
		return nil
	}
	for _, shown := range []struct{ key, format string }{
		{"test_nll", "held-out NLL %.3f"}, {"test_nll_in_doubt", "held-out NLL ≈%.3f"}, {"baseline_nll", "baseline %.3f"},
		{"test_loss", "held-out loss %.4g"},
	} {
		if nll, ok := rec.Number(shown.key); ok {
			parts = append(parts, fmt.Sprintf(shown.format, nll))
		}
	}
	return parts
}

const swapFormat = "swap %.2f min %.2f mean"

func minAndMean(accept []float64) (minAccept, mean float64) {
	for _, a := range accept {
		mean += a / float64(len(accept))
	}
	return slices.Min(accept), mean
}

// writeLine writes with one call, so that lines of several writers do not mix. It ignores errors, since a closed terminal should not end a run.
func writeLine(w io.Writer, line string) {
	_, _ = io.WriteString(usertext.Guard(w), strings.TrimSuffix(line, "\n")+"\n")
}
