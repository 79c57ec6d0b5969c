package process

import (
	"bytes"
	"io"
	"log/slog"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/lmittmann/tint"
	"golang.org/x/term"
)

// LogOptions are the options of NewLogHandler.
type LogOptions struct {
	Level slog.Leveler // slog.LevelInfo when nil
	Color bool         // for a terminal
	JSON  bool         // one JSON object on each line, for machines; then Color has no effect
}

// LogFlags converts the flags --log and --log-level for a log that goes to w. format is "text", "json" or "auto", which is text if w is a
// terminal. level is "debug", "info", "warn" or "error".
func LogFlags(w io.Writer, format, level string) (o LogOptions, err error) {
	var minLevel slog.Level
	if err := minLevel.UnmarshalText([]byte(level)); err != nil {
		return o, advice.Flagf("--log-level", "%q, want debug, info, warn or error", level)
	}
	if format != "auto" && format != "text" && format != "json" {
		return o, advice.Flagf("--log", "%q, want text, json or auto", format)
	}
	file, isFile := usertext.Unguard(w).(*os.File)
	isTerminal := isFile && term.IsTerminal(int(file.Fd()))
	return LogOptions{Level: minLevel, JSON: format == "json" || format == "auto" && !isTerminal, Color: isTerminal && os.Getenv("NO_COLOR") == ""}, nil
}

// NewLogHandler returns a handler whose lines go to w.
//
//	log := slog.New(process.NewLogHandler(os.Stderr, process.LogOptions{Color: true}))
func NewLogHandler(w io.Writer, o LogOptions) slog.Handler {
	if o.JSON {
		return slog.NewJSONHandler(w, &slog.HandlerOptions{Level: o.Level})
	}
	return tint.NewTextHandler(usertext.Unguard(w), &tint.Options{Level: o.Level, TimeFormat: time.DateTime, NoColor: !o.Color, ReplaceAttr: makePrintable})
}

// makePrintable spells the control characters of a message or a value, which tint would pass on.
func makePrintable(_ []string, a slog.Attr) slog.Attr {
	text := a.Value.String()
	if printable := usertext.Printable(text); printable != text {
		a.Value = slog.StringValue(printable)
	}
	return a
}

// RecentLog keeps the last lines that were written to it. It is safe for concurrent use.
//
//	recent := process.NewRecentLog(2000)
//	log := slog.New(slog.NewMultiHandler(handler, process.NewLogHandler(recent, process.LogOptions{JSON: true})))
type RecentLog struct {
	maxLines int

	mu    sync.Mutex
	lines []string // a ring buffer: once it is full, the next line replaces the one at next
	next  int
}

// NewRecentLog returns a RecentLog that keeps at most maxLines lines.
func NewRecentLog(maxLines int) *RecentLog { return &RecentLog{maxLines: maxLines} }

// Write adds one line, as handlers of [slog] write them. It never fails.
func (r *RecentLog) Write(line []byte) (int, error) {
	text := string(bytes.TrimSuffix(line, []byte{'\n'}))
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.lines) < r.maxLines {
		r.lines = append(r.lines, text)
	} else {
		r.lines[r.next] = text
		r.next = (r.next + 1) % r.maxLines
	}
	return len(line), nil
}

// Lines returns the kept lines, oldest first.
func (r *RecentLog) Lines() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Concat(r.lines[r.next:], r.lines[:r.next])
}
