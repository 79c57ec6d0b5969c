package clustercmd

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func TestForPeople(t *testing.T) {
	now := time.Now()
	for d, want := range map[time.Duration]string{0: "now", 90 * time.Second: "90 s", 90 * time.Minute: "90 min", 47 * time.Hour: "47 h", 72 * time.Hour: "3 d",
		-time.Second: "now", -90*time.Minute - time.Second: "90 min ahead"} {
		if got := console.FormatAge(now.Add(-d)); got != want {
			t.Errorf("%v ago is %q, want %q", d, got, want)
		}
	}
	if got := console.FormatAge(time.Time{}); got != "–" {
		t.Errorf("no time is %q", got)
	}
	line, err := metricLine(api.Metric{Line: []byte(`{"step":3,"loss":1e-9,"rate":12345678,"x":[1,0.5],"note":"a"}`)})
	if want := "step=3 loss=1e-09 rate=12345678 x=[1 0.5] note=a"; err != nil || line != want {
		t.Errorf("%q, %v, want %q", line, err, want)
	}
	if _, err := metricLine(api.Metric{Step: 4, Line: []byte(`{"step":`)}); err == nil {
		t.Error("half a line: no error")
	}
}

// Names and messages with control characters or line breaks stay on their lines, and cannot control a terminal.
func TestOddTextsStayInTheirLines(t *testing.T) {
	odd := "a\nb\tc\r\x1b[2Jd"
	e := api.Experiment{Name: "moons", Owner: odd, Message: odd}
	for name, show := range map[string]func() *console.Sheet{"experiments": experimentSheet([]api.Experiment{e}), "events": eventSheet([]api.Event{{Reason: "phase", Text: odd}}), "tokens": tokenSheet([]api.Token{{Name: "t", Owner: odd}})} {
		var out bytes.Buffer
		if err := (&console.OutputFlag{Format: "wide"}).Print(&out, nil, show); err != nil {
			t.Fatal(err)
		}
		if lines := strings.Count(out.String(), "\n"); lines != 5 || strings.ContainsAny(out.String(), "\x1b\t\r") {
			t.Errorf("%s: %d lines, want 5 and nothing but text:\n%q", name, lines, out.String())
		}
	}
	object, err := json.Marshal(e)
	if err != nil {
		t.Fatal(err)
	}
	line, err := changeLine(api.Change{Kind: api.KindExperiment, Object: object})
	if err != nil || strings.ContainsAny(line+eventLine(api.Event{Text: odd}), "\n\x1b") {
		t.Errorf("%q, %q, %v, want a line each", line, eventLine(api.Event{Text: odd}), err)
	}
}

func TestTablesShowTheCommitWhereThereIsNoTag(t *testing.T) {
	for version, want := range map[string]string{
		"v1.2.3": "v1.2.3", "development": "development", "0123456789ab": "0123456789ab", "": "",
		"v0.0.0-20261201000000-0123456789ab": "0123456789ab", "v1.2.4-0.20261201000000-0123456789ab+dirty": "0123456789ab+dirty",
	} {
		if got := shortVersion(version); got != want {
			t.Errorf("%q: %q, want %q", version, got, want)
		}
	}
}
