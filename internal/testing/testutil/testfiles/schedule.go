package testfiles

import (
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// Schedule builds a setting that is a number or a schedule; def if the case does not set it.
func (c Case) Schedule(t testing.TB, key string, def float64) schedules.Schedule {
	t.Helper()
	config := schedules.Constant(c.Num(key, def))
	if kind := c.Str(key, ""); kind != "" {
		var err error
		if config, err = schedules.FromAny(scheduleFields(kind, c.Sub(key))); err != nil {
			t.Fatalf("%s: %v", key, err)
		}
	}
	s, err := config.Build()
	if err != nil {
		t.Fatalf("%s: %v", key, err)
	}
	return s
}

// scheduleFields returns the fields of a recorded scheduler under our names. A kind that is not renamed keeps its name.
func scheduleFields(kind string, params map[string]any) map[string]any {
	ours := map[string]string{"multi_step": "multistep", "start_value": "start", "end_value": "end", "n_steps": "steps"}
	rename := func(name string) string {
		if own, ok := ours[name]; ok {
			return own
		}
		return name
	}
	out := map[string]any{"kind": rename(kind)}
	nested := map[string]any{}
	for key, v := range params {
		if rest, ok := strings.CutPrefix(key, "main."); ok {
			nested[rest] = v
		} else if key != "main" && v != "none" {
			out[rename(key)] = v
		}
	}
	switch main := params["main"].(type) {
	case string:
		out["main"] = scheduleFields(main, nested)
	case nil:
	default:
		out["main"] = main
	}
	return out
}
