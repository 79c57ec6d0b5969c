package display

import (
	"fmt"
	"io"
	"os"
	"strings"
	"sync"

	"github.com/vbauerster/mpb/v8"
	"github.com/vbauerster/mpb/v8/decor"
	"golang.org/x/term"

	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// Colour sequences of the bar, readable on dark and light backgrounds. The words have no colour, because mpb would count the sequences as
// columns.
const (
	sgrReset = "\x1b[0m"
	sgrFaint = "\x1b[2m"
	sgrFill  = "\x1b[38;5;208m"
)

// bar is a line that is redrawn at the bottom of the terminal:
//
//	two-moons   42% ━━━━━━━━━━╸────────── 4032/9600  212/s  26s left  loss 0.1234  swap 0.41 min 0.62 mean
//
// With several replicas, each has a line below it, see rows.
type bar struct {
	w        io.Writer
	progress *mpb.Progress
	bar      *mpb.Bar

	o ProgressOptions

	gate sync.RWMutex // Log holds it while writing, so that Done waits
	done bool         // guarded by gate

	mu       sync.Mutex // guards the fields below
	pace     pace
	status   Status
	seen     bool
	replicas []Replica
	width    int // width of the terminal at the last drawing
}

func newBar(w io.Writer, o ProgressOptions) *bar {
	if o.Width <= 0 {
		o.Width = 80
	}
	out, width, height := sized(usertext.Unguard(w), o)
	o.Name = usertext.Printable(o.Name)
	b := &bar{w: w, o: o, pace: newPace(o), width: width}
	b.progress = mpb.New(mpb.WithOutput(out), mpb.WithWidth(o.Width), mpb.ForceTTY(), mpb.WithAutoRefresh())
	style := mpb.BarStyle().Lbound("").Rbound("").Filler("━").Tip("╸").Padding("─").
		FillerMeta(b.paint(sgrFill)).TipMeta(b.paint(sgrFill)).PaddingMeta(b.paint(sgrFaint))
	// The bar fills the space that the words leave. On a narrow terminal, right drops words first. The bar starts without a total:
	// otherwise it would end by itself at the last step, and later log lines would be lost.
	b.bar = b.progress.New(0, style,
		mpb.PrependDecorators(decor.Any(b.left)),
		mpb.AppendDecorators(decor.Any(b.right)),
		b.rows(height),
	)
	b.bar.SetTotal(int64(o.Total), false)
	b.bar.SetCurrent(int64(o.Start))
	return b
}

// noHeight is the assumed number of lines if the terminal does not report it.
const noHeight = 24

// sized returns the writer for the bar and its size. Some terminals, as in containers, do not report a size. Then it hides from mpb that w
// is a terminal, because mpb would draw no bar.
func sized(w io.Writer, o ProgressOptions) (out io.Writer, width, height int) {
	f, ok := w.(*os.File)
	if !ok {
		return w, o.Width, noHeight
	}
	if width, height, err := term.GetSize(int(f.Fd())); err == nil && width > 0 && height > 0 {
		return w, width, height
	}
	return struct{ io.Writer }{w}, o.Width, noHeight
}

func (b *bar) paint(sgr string) func(string) string {
	return func(s string) string {
		if !b.o.Color || s == "" {
			return s
		}
		return sgr + s + sgrReset
	}
}

// minBar is the minimal width of the bar; with less space, only the words are shown.
const minBar = 8

func (b *bar) left(s decor.Statistics) string {
	b.mu.Lock()
	b.width = s.AvailableWidth
	b.mu.Unlock()
	percent := fmt.Sprintf("%3d%%", 100*s.Current/max(s.Total, 1))
	if b.o.Name == "" || s.AvailableWidth < 90+len([]rune(b.o.Name)) { // the numbers are more useful than the name
		return percent
	}
	return b.o.Name + "  " + percent
}

// right returns as many words as fit next to a bar of the minimal width, the most useful first.
func (b *bar) right(s decor.Statistics) string {
	b.mu.Lock()
	defer b.mu.Unlock()
	parts := []string{fmt.Sprintf("%d/%d", s.Current, s.Total)}
	if rate := b.pace.rate(); rate > 0 {
		parts = append(parts, formatPace(rate, "/s"))
		if !s.Completed && !s.Aborted {
			parts = append(parts, formatLeft(b.pace.left())+" left")
		}
	}
	if b.seen {
		parts = append(parts, statusParts(b.status)...)
	}
	room := s.AvailableWidth - minBar - 2
	line := ""
	for i, part := range parts {
		if i > 0 {
			part = "  " + part
		}
		if len([]rune(line+part)) > room {
			part, _, _ = strings.Cut(part, " min ") // only the lowest swap acceptance
		}
		if len([]rune(line+part)) > room {
			break
		}
		line += part
	}
	return line
}

func (b *bar) Update(step int, s Status) {
	b.gate.RLock()
	defer b.gate.RUnlock()
	if b.done {
		return
	}
	b.mu.Lock()
	b.pace.update(step, b.o.Now())
	b.status, b.seen = s, true
	hasNewTotal := s.Total > 0 && s.Total != b.pace.o.Total
	if hasNewTotal {
		b.pace.o.Total = s.Total
	}
	b.mu.Unlock() // unlock first: the bar may be waiting for the words
	if hasNewTotal {
		b.bar.SetTotal(int64(s.Total), false)
	}
	b.bar.SetCurrent(int64(step))
}

// total returns the latest number of steps.
func (b *bar) total() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.pace.o.Total
}

func (b *bar) Log(line string) {
	b.gate.RLock()
	defer b.gate.RUnlock()
	line = usertext.Printable(strings.TrimSuffix(line, "\n"))
	b.mu.Lock()
	width := b.width
	b.mu.Unlock()
	lines := strings.Split(line, "\n")
	for i, l := range lines {
		if columns(l) > width {
			lines[i] = Hanging("", l, width-1)
		}
	}
	line = strings.Join(lines, "\n")
	if !b.done {
		if _, err := io.WriteString(b.progress, line+"\n"); err == nil {
			return
		} // the bar has failed, because the terminal cannot be written to any more
	}
	writeLine(b.w, line)
}

func (b *bar) Done(closing string) {
	b.gate.Lock()
	defer b.gate.Unlock()
	if b.done {
		return
	}
	b.done = true
	if b.bar.Current() >= int64(b.total()) {
		b.bar.EnableTriggerComplete()
	} else {
		b.bar.Abort(false) // keeps the line as it is
	}
	b.progress.Wait()
	if closing != "" {
		writeLine(b.w, closing)
	}
}
