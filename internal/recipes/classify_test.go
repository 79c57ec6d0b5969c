package recipes

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/testing/familytest"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

var recipeLine = regexp.MustCompile(`(?m)^# Recipe: .*\n`)

func write(t *testing.T, c *experiment.Config) string {
	t.Helper()
	text, err := experiment.Marshal(c)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestARunStoresItsRecipe(t *testing.T) {
	familytest.WriteFiles(t)
	for family, want := range map[string]experiment.RecipeName{"own": Dense, "flow": Field, "table": Table, "bits": Plain, "alignment": Potts, "images": Noise} {
		c, err := ParseLocal("e.yaml", []byte(familytest.Texts[family]), nil)
		if err != nil {
			t.Fatal(err)
		}
		is, text := c.Recipe(), write(t, c)
		if is.Name != want || is.UsualRate != c.Optimizer.LR.Start {
			t.Errorf("%s: %+v, want %s and the default rate", family, is, want)
		}
		is.LengthFactor, is.Findings = 0, nil
		if stored := parse(t, text).Recipe(); fmt.Sprint(stored) != fmt.Sprint(is) {
			t.Errorf("%s: %+v is read as %+v", family, is, stored)
		}
		without := recipeLine.ReplaceAllString(text, "")
		earlier := parse(t, without)
		is.UsualRate, is.IsInferred = 0, true
		if fmt.Sprint(earlier.Recipe()) != fmt.Sprint(is) || write(t, earlier) != without {
			t.Errorf("%s: a run without its recipe gets %+v, want %+v and its own text", family, earlier.Recipe(), is)
		}
		damaged := strings.Replace(text, `{"name"`, `{name`, 1)
		if _, err := Parse("e.yaml", []byte(damaged), nil); err == nil || !strings.Contains(err.Error(), "restore or delete that line") {
			t.Errorf("%s: a damaged recipe gives %v", family, err)
		}
	}
}

func TestOnlyKelvinsOwnScheduleHasASecondPhase(t *testing.T) {
	familytest.WriteFiles(t)
	const trapezoid = "optimizer.lr={kind: trapezoid, start: 0.01, hold: 0, milestones: [300], gamma: 0.5, warmup_steps: 10}"
	own, planned := parseNarrow(t, trapezoid), parseNarrow(t)
	if steps := parseNarrow(t, "optimizer.lr=0.01").Train.Steps; own.Train.Steps != steps {
		t.Errorf("a user's trapezoid gives %d steps, and a constant rate %d", own.Train.Steps, steps)
	}
	explain := func(c *experiment.Config) *experiment.Config {
		text, err := experiment.Explain(c)
		if err != nil {
			t.Fatal(err)
		}
		return parse(t, text)
	}
	resume := func(c *experiment.Config, text string) *experiment.Config {
		c = c.Clone()
		KeepDefaults(c, parse(t, text))
		return c
	}
	first, earlier := planned.Optimizer.LR.Milestones[0], recipeLine.ReplaceAllString(write(t, own), "")
	for _, tc := range []struct {
		name string
		c    *experiment.Config
		want int
	}{
		{"a user's trapezoid", own, 0},
		{"stored", parse(t, write(t, own)), 0},
		{"explained", explain(own), 0},
		{"resumed", resume(own, write(t, own)), 0},
		{"as an earlier version began it", resume(own, earlier), 300},
		{"the default", planned, first},
		{"the default, stored", parse(t, write(t, planned)), first},
		{"the default, explained", explain(planned), first},
		{"the default, resumed", resume(planned, write(t, planned)), first},
		{"the default, replaced", parse(t, write(t, planned), trapezoid), 0},
	} {
		if got := tc.c.Recipe().SecondPhase; got != tc.want {
			t.Errorf("%s: a second phase from step %d, want %d", tc.name, got, tc.want)
		}
	}
}

// unrunnable is a network whose graph cannot be built.
type unrunnable struct{ models.Network }

func (unrunnable) Energy(*graph.Node, []*graph.Node) *graph.Node {
	panic(fmt.Errorf("no such operation"))
}

func TestAFailedProbeIsReported(t *testing.T) {
	familytest.WriteFiles(t)
	network, err := models.Config{Kind: "mlp"}.WithDefaults().Build(2)
	if err != nil {
		t.Fatal(err)
	}
	for _, fails := range []bool{false, true} {
		c, err := WithParts(parse(t, "data: {dataset: npz, path: ../plane.npz}"), pick[models.Energy](fails, unrunnable{network}, network), nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		notes := strings.Join(c.Notes(), "\n")
		if c.Recipe().Name != Dense || strings.Contains(notes, "could not be probed") != fails || strings.Contains(notes, "no such operation") != fails {
			t.Errorf("a probe that fails, %t: the recipe %s with the notes %q", fails, c.Recipe().Name, notes)
		}
	}
}
