package process

import (
	"bytes"
	"context"
	"io"
	"log/slog"
	"regexp"
	"testing"
	"time"
)

func TestLogHandlers(t *testing.T) {
	at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	for _, tc := range []struct {
		name string
		o    LogOptions
		want string
	}{
		{"plain", LogOptions{}, "2026-01-02 03:04:05 WRN swap rung=3\n"},
		{"json", LogOptions{JSON: true}, `{"time":"2026-01-02T03:04:05Z","level":"WARN","msg":"swap","rung":3}` + "\n"},
		{"level", LogOptions{Level: slog.LevelError}, ""},
	} {
		var out bytes.Buffer
		h := NewLogHandler(&out, tc.o)
		if h.Enabled(context.Background(), slog.LevelWarn) {
			r := slog.NewRecord(at, slog.LevelWarn, "swap", 0)
			r.Add("rung", 3)
			if err := h.Handle(context.Background(), r); err != nil {
				t.Fatal(err)
			}
		}
		if out.String() != tc.want {
			t.Errorf("%s: %q, want %q", tc.name, out.String(), tc.want)
		}
	}
}

// A coordinator runs for months: its lines have the date. Programs that read a log get JSON.
func TestLogsOfAllProgramsLookAlike(t *testing.T) {
	for format, want := range map[string]string{"text": `^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d INF works experiment=g\n$`, "auto": `^\{"time":.*"msg":"works","experiment":"g"\}\n$`} {
		var out bytes.Buffer
		o, err := LogFlags(&out, format, "info")
		if err != nil {
			t.Fatal(err)
		}
		log := slog.New(NewLogHandler(&out, o))
		log.Debug("details")
		log.Info("works", "experiment", "g")
		if !regexp.MustCompile(want).Match(out.Bytes()) {
			t.Errorf("%s: %q, want %s", format, out.Bytes(), want)
		}
	}
	for _, wrong := range [][2]string{{"xml", "info"}, {"text", "loud"}} {
		if _, err := LogFlags(io.Discard, wrong[0], wrong[1]); err == nil {
			t.Errorf("%q: taken, want an error", wrong)
		}
	}
}
