package runlog

import (
	"bytes"
	"context"
	"log/slog"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestAShellReadsACommandLineAsItsWords(t *testing.T) {
	if got, want := CommandLine("coordinator", "train", "two-moons.yaml", "--set", "train.steps=20"), "coordinator train two-moons.yaml --set train.steps=20"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
	words := []string{"", "my runs/two moons", "train={steps: 3, batch: 32}", "it's", "$HOME", "*", "~/x", "a;b", "π", "x\ny", `back\slash`, "#no", "!!", "model.hidden=[64,64]"}
	sh, err := exec.LookPath("sh")
	if err != nil {
		t.Skip("there is no sh")
	}
	out, err := exec.CommandContext(t.Context(), sh, "-c", "printf '%s\\0' "+CommandLine(words...)).Output()
	if err != nil {
		t.Fatal(err)
	}
	if got := strings.Split(strings.TrimSuffix(string(out), "\x00"), "\x00"); !slices.Equal(got, words) {
		t.Errorf("%q, want %q", got, words)
	}
}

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
		h := NewHandler(&out, tc.o)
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
