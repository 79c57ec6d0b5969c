package notice

import (
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"github.com/vbauerster/mpb/v8"
	"github.com/vbauerster/mpb/v8/decor"
	"golang.org/x/term"

	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// This file shows people the progress of a file transfer.
//
//	bar := notice.NewBar(os.Stderr, "digits.npz", size)
//	_, err := io.Copy(file, bar.Reader(body))
//	bar.Finish(err)

// Bar shows the progress of a transfer: as a bar on a terminal, elsewhere as a line at the start, one at the end, and some in between if it
// takes long. It is safe for concurrent use. Call Finish at the end.
type Bar struct {
	out   io.Writer
	label string
	total int64
	start time.Time
	all   *mpb.Progress
	one   *mpb.Bar

	mu   sync.Mutex
	done int64
	told time.Time
}

// tellEvery is the time between two lines.
const tellEvery = 30 * time.Second

// NewBar begins to show a transfer of total bytes. If out is nil, nothing is shown.
func NewBar(out io.Writer, label string, total int64) *Bar {
	now, label := time.Now(), usertext.Printable(label)
	b := &Bar{out: out, label: label, total: total, start: now, told: now}
	if out == nil {
		return b
	}
	if f, ok := usertext.Unguard(out).(*os.File); ok && term.IsTerminal(int(f.Fd())) {
		b.all = mpb.New(mpb.WithOutput(f), mpb.WithWidth(40))
		b.one = b.all.New(total, mpb.BarStyle().Lbound("").Filler("━").Tip("━").Padding("─").Rbound(""),
			mpb.PrependDecorators(decor.Name(label+" ")),
			mpb.AppendDecorators(decor.CountersKibiByte(" % .1f of % .1f "), decor.AverageSpeed(decor.SizeB1024(0), "% .1f "), decor.AverageETA(decor.ET_STYLE_GO)))
		return b
	}
	fmt.Fprintf(out, "%s: %s\n", label, megabytes(total))
	return b
}

// Add says that n more bytes have arrived.
func (b *Bar) Add(n int64) {
	if b.one != nil {
		b.one.IncrInt64(n)
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.done += n
	if b.out != nil && time.Since(b.told) >= tellEvery {
		b.told = time.Now()
		fmt.Fprintf(b.out, "%s: %s of %s\n", b.label, megabytes(b.done), megabytes(b.total))
	}
}

// Reader returns r, and counts what is read from it.
func (b *Bar) Reader(r io.Reader) io.Reader { return &reader{r, b} }

// Finish ends the display, with the error of the transfer.
func (b *Bar) Finish(err error) {
	switch {
	case b.one != nil:
		if err != nil {
			b.one.Abort(false)
		} else {
			b.one.SetTotal(-1, true)
		}
		b.all.Wait()
	case b.out != nil && err == nil:
		fmt.Fprintf(b.out, "%s: done in %s\n", b.label, time.Since(b.start).Round(100*time.Millisecond))
	}
}

func megabytes(n int64) string { return fmt.Sprintf("%.1f MB", float64(n)/1e6) }

type reader struct {
	r   io.Reader
	bar *Bar
}

func (r *reader) Read(p []byte) (int, error) {
	n, err := r.r.Read(p)
	r.bar.Add(int64(n))
	return n, err
}
