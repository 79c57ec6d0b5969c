package advice

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"testing"
)

func TestEveryCodeSaysWhetherTheResultIsWrong(t *testing.T) {
	for _, k := range Codes {
		if !slices.Contains(Results, k.Result) || k.Result.Describe() == "" {
			t.Errorf("%s has the Result %q, want one of %q", k.Code, k.Result, Results)
		}
	}
}

func TestOnlyWrongResultsAreRefused(t *testing.T) {
	for _, k := range Codes {
		f := Warnf(k.Code, "a problem")
		if err := Refuse(nil, f); errors.Is(err, ErrWrongResult) != (k.Result == Wrong) {
			t.Errorf("%s, whose result is %s: %v", k.Code, k.Result, err)
		}
		if err := errors.Join(Refuse([]string{k.Code}, f), Refuse(nil, f.WarnIf(false))); err != nil {
			t.Errorf("%s is accepted, or only a note: %v", k.Code, err)
		}
	}
}

func TestARefusalNamesItsKey(t *testing.T) {
	err := Refuse(nil, Warnf("rounding", "too coarse").With(": ", Say("subtract 5")))
	for caller, want := range map[Caller]string{
		{}:                                      "accept: rounding",
		{Language: Command, Task: Train}:        "accept: rounding",
		{Language: Command, Task: Resume}:       "--set accept=rounding",
		{Language: Command, Task: SampleEnergy}: "--accept rounding",
		{Language: Python, Task: Train}:         `accept="rounding"`,
		{Language: Python, Task: OwnLoop}:       `accept="rounding"`,
		{Language: Python, Task: SampleEnergy}:  `accept="rounding"`,
		{Language: Go, Task: Train}:             `Set: []string{"accept=rounding"}`,
		{Language: Go, Task: SampleEnergy}:      `kelvin.WithSet("accept=rounding")`,
	} {
		if got := caller.Wrap(err).Error(); got != "too coarse: subtract 5; or take the wrong result with "+want {
			t.Errorf("%+v: %s, want %s", caller, got, want)
		}
	}
}

func TestEachCallerGetsWhatItTakes(t *testing.T) {
	rungs := Warnf("rungs", "few").With(": ", Set("tempering.rungs", 8).Say("add 6 rungs"))
	longer := Warnf("r_hat", "apart").With("", Set("scans", 400).Say("measure longer"), More("sampler.steps", 5).After(" or "))
	rate := Warnf("low_rate", "slow").With(": use ", More("sampler.steps", 5), Say("more rows"), Set("data.standardise", true).Explain("which scales"))
	resume := Warnf("still_improving", "early").With(": ", Set("train.steps", 90).OnlyIn(Resume))
	past := Warnf("missed_mode", "missed").With(": ", Set("path", "trajectory").Say("use past models"))
	for _, tc := range []struct {
		language Language
		task     Task
		finding  Finding
		want     string
	}{
		{Stored, "", rungs, "few: add 6 rungs (tempering.rungs: 8)"},
		{Command, SampleRun, rungs, "few: add 6 rungs (--rungs 8)"},
		{Command, DiagnoseRun, rungs, "few: add 6 rungs (`coordinator sample --run r --rungs 8`)"},
		{Python, Ask, rungs, `few: add 6 rungs (run.evaluate(save=True, tempering={"rungs": 8}))`},
		{Go, SampleEnergy, rungs, `few: add 6 rungs (kelvin.WithSet("tempering.rungs=8"))`},
		{Stored, "", longer, "apart; do: measure longer or more sampler.steps than 5"},
		{Command, Train, longer, "apart; do: measure longer (`coordinator evaluate --run r --save --measure 400`) or more sampler.steps than 5"},
		{Python, SampleRun, longer, `apart; do: measure longer (scans=400) or more sampler.steps than 5 (sampler={"steps": 10})`},
		{Command, Evaluate, rate, "slow: use more sampler.steps than 5, more rows, or data.standardise: true, which scales, in a new `coordinator train`"},
		{Stored, "", resume, "early: --resume and --set train.steps=90"},
		{Command, Evaluate, resume, "early: `coordinator resume r --set train.steps=90`"},
		{Python, Train, resume, "early: resume=True and steps=90"},
		{Go, SampleRun, past, "missed: use past models (`coordinator sample --run r --path trajectory`)"},
		{Command, SampleEnergy, past, "missed"},
	} {
		if got := (Caller{Language: tc.language, Task: tc.task, Run: "r"}).Restate(tc.finding.String(), tc.finding); got != tc.want {
			t.Errorf("%s, want %s", got, tc.want)
		}
	}
}

func TestPythonGetsNoFlags(t *testing.T) {
	for text, want := range map[string]string{
		"use --tempering path=linear and --sampler mala.":   `use tempering={"path": "linear"} and sampler={"kind": "mala"}.`,
		"a box (--set sampler.box=[-5,5]), or":              `a box (sampler={"box": [-5,5]}), or`,
		"give bounds (--lower, --upper)":                    "give bounds (bounds)",
		"use data.standardise: true":                        `use read={"standardise": True}`,
		"an earlier checkpoint (--from-cut)":                "an earlier checkpoint (`coordinator train FILE --from-cut`)",
		"train.patience: no likelihood was certain":         "",
		"`coordinator train --set train.steps=5` continues": "",
		`column "a --out b" of runs/a--out has -- no rows`:  "",
		"data.csv: 3 rows are empty":                        "",
	} {
		if got := (Caller{Language: Python, Task: Train}).Restate(text); got != cmp.Or(want, text) {
			t.Errorf("%s, want %s", got, cmp.Or(want, text))
		}
	}
}

func TestAnErrorKeepsItsCauseAndItsKeys(t *testing.T) {
	err := errors.Join(fmt.Errorf("train.steps: 5: %w", Fail(fs.ErrExist, ": use ", Set("resume", true), Set("out", nil).Say("another {}"))))
	got := Caller{Language: Go, Task: Train}.Wrap(err)
	if want := "train.steps: 5: file already exists: use Options.Resume, or another Options.Dir"; got.Error() != want || !errors.Is(got, fs.ErrExist) {
		t.Errorf("%v, want %s", got, want)
	}
}

func FuzzRestate(f *testing.F) {
	f.Add("use (--set a=), --rungs 3 or data.x: ` \" --")
	f.Fuzz(func(t *testing.T, text string) {
		got := Caller{Language: Python, Task: SampleRun}.Restate(text)
		if got != text && !strings.Contains(text, "--") && !strings.Contains(text, ":") {
			t.Errorf("%q has become %q", text, got)
		}
	})
}

func TestATrainedModelGetsNoRemedyOfAPosterior(t *testing.T) {
	f := Warnf("missed_mode", "a mode is missing").With(": ", Say("narrow the priors").OnlyIn(SampleEnergy))
	for task, want := range map[Task]string{SampleEnergy: "a mode is missing: narrow the priors", SampleGiven: "a mode is missing"} {
		if got := (Caller{Language: Python, Task: task}).Render(f); got != want {
			t.Errorf("%s: %q, want %q", task, got, want)
		}
	}
}
