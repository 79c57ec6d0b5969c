package cli

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testinputs"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// followed is a remedy, with the field of the last round that shows its effect.
type followed struct {
	key   string
	value any
	field string // "" if other samples are the only sign
}

// remediesOfChains has every key that a verdict may advise. A nil value is a file or a time, which only the user knows.
var remediesOfChains = []followed{
	{"scans", 320, "scans"}, {"tempering.rungs", 5, "betas"}, {"tempering.chains", 8, "ladders"},
	{"sampler.steps", 6, "chain_steps"}, {"sampler.kind", "hmc", "explorer"}, {"sampler.step_size", 0.003, ""},
	{"sampler.target_accept", 0.8, "target_accept"}, {"sampler.box", []float64{-5, 5}, ""},
	{"tempering.schedule", "seo", "schedule"}, {"tempering.path", "power", "path"}, {"tempering.reference", "variational", "reference"},
	{"tempering.ladder", "uniform", ""}, {"path", "trajectory", "path"}, {"burn", 70, ""}, {"reference-std", 5, ""}, {"seed", 9, ""},
	{"max-calls", nil, ""}, {"starts", nil, ""}, {"time", nil, ""},
	{"train.steps", 30, ""}, {"loss.l2", nil, ""}, {"tempering.sigma_min", nil, ""},
}

// lateEffect is the value that changes the samples only after more restarts than these calls make.
const lateEffect = "variational"

// remediesOfTrainings has a key of each other section. TestExperimentsFollowTheirRemedies in package evaluate has the rest.
var remediesOfTrainings = []followed{{"optimizer.lr", 0.0003, ""}, {"data.standardise", true, ""}, {"model.base", "flat", ""}, {"loss.data_noise", 0.2, ""}}

// followers has a small call for each task in each language, with a place for more arguments. The programs print what it returns.
var followers = map[advice.Task][3]string{
	advice.Train:        {"train small.yaml --out OUT %s", "train(%s)", "train(kelvin.Options{%s})"},
	advice.Evaluate:     {"evaluate --run run -o json %s", `run.evaluate(%s)["evidence"]`, "evaluate(kelvin.EvaluateOptions{%s})"},
	advice.SampleRun:    {"sample --run run --samples 16 --gap 5 --tempering-out OUT %s", "sample_run(%s)", "rowsOf(run.Sample(ctx, 16, kelvin.WithSeed(1), %s))"},
	advice.SampleEnergy: {"sample --energy double_well --rungs 3 --chains 4 --samples 16 --gap 5 --burn 20 --tempering-out OUT %s", "sample_energy(%s)", "rowsOf(kelvin.Sample(ctx, well, 16, small, %s))"},
	advice.SampleGiven: {"sample --run run --given 1=0 --sampler mala --rungs 3 --chains 4 --samples 16 --gap 5 --burn 20 --tempering-out OUT %s", "sample_given(%s)",
		"rowsOf(run.Density().Sample(ctx, []float64{0, math.NaN(), math.NaN()}, 16, small, %s))"},
	advice.DiagnoseRun:    {"tempering diagnose --run run --scans 20 --adapt-scans 20 --out OUT %s", `run.diagnose(%s)["verdict"]`},
	advice.DiagnoseEnergy: {"tempering diagnose --energy double_well --chains 4 --scans 20 --adapt-scans 20 --out OUT %s"},
	advice.OwnLoop:        {1: "diagnose_chains(%s)"},
}

func TestEveryFindingIsListed(t *testing.T) {
	codes := regexp.MustCompile(`(?:Warnf\(|(?:Finding|Advice)\{+Code: |\bwarn\()"([a-z_]+)",|\{"([a-z_]+)", \(\*Round\)`)
	keys := regexp.MustCompile(`(?:advice\.(?:Set|More|Larger|Smaller)|useSetting)\("([^"]+)"`)
	for _, dir := range []string{"pkg/tempering", "internal/sampling", "internal/sampling/*", "internal/evaluate", "internal/model", "internal/evaluate/progress"} {
		files, _ := filepath.Glob("../../" + dir + "/*.go")
		for _, file := range files {
			text, err := os.ReadFile(file)
			if must(t, err); strings.HasSuffix(file, "_test.go") {
				continue
			}
			for _, m := range codes.FindAllStringSubmatch(string(text), -1) {
				if advice.Lookup(m[1]+m[2]).Code == "" {
					t.Errorf("%s: advice.Codes lacks %s", file, m[1]+m[2])
				}
			}
			for _, m := range keys.FindAllStringSubmatch(string(text), -1) {
				isOfChains := strings.Contains(dir, "tempering") || strings.Contains(dir, "sampling")
				if isOfChains && !slices.ContainsFunc(remediesOfChains, func(f followed) bool { return f.key == m[1] }) {
					t.Errorf("%s: remediesOfChains lacks %s", file, m[1])
				}
			}
		}
	}
}

// listFollowed returns the remedies that a caller is told to follow itself. The others name a call that has its own turn.
func listFollowed(c advice.Caller) (all []followed) {
	for _, f := range slices.Concat(remediesOfChains, remediesOfTrainings) {
		if by, ok := c.FindCall(advice.Set(f.key, f.value)); !ok || by != c || f.value == nil {
			continue
		}
		if f.key == "sampler.box" && c.Task != advice.SampleEnergy { // Only such an energy can lack an integral.
			continue
		}
		if f.key == "scans" && c.Language != advice.Command {
			f.value = 6400 // These calls cannot be made as short.
		}
		all = append(all, f)
	}
	return all
}

// TestRemediesCanBeFollowed gives each command, each function of Go and, with KELVIN_TEST_PYTHON, each method of Python every remedy that
// it may get, as it is spelled there. The call accepts it, and has another result.
func TestRemediesCanBeFollowed(t *testing.T) {
	testlength.Heavy(t)
	testinputs.Files(t, "python/kelvin", "internal/cli/testdata/remedies")
	source, err := filepath.Abs(".")
	must(t, err)
	program, err := exec.LookPath("coordinator") // this test's own binary, see TestMain
	must(t, err)
	dir := t.TempDir()
	must(t, os.CopyFS(dir, os.DirFS("testdata/remedies")))
	t.Chdir(dir)
	t.Setenv("KELVIN_BACKEND", "go")
	var rows strings.Builder
	stream := rng.New(1, rng.Sample, 0, 0)
	for range 200 {
		fmt.Fprintf(&rows, "%g,%g,%g\n", stream.Normal(), stream.Normal(), stream.Normal())
	}
	must(t, os.WriteFile("rows.csv", []byte(rows.String()), 0o644))
	succeeds(t, "train", "small.yaml", "--out", "run")

	for task, calls := range followers {
		if calls[0] != "" {
			t.Run(string(task), func(t *testing.T) { followInCommand(t, task, calls[0]) })
		}
	}
	t.Run("Go", func(t *testing.T) {
		followInProgram(t, advice.Go, "follow.go", func() *exec.Cmd {
			cmd := exec.Command("go", "run", filepath.Join(dir, "follow.go"), dir)
			cmd.Dir = source
			return cmd
		})
	})
	t.Run("Python", func(t *testing.T) {
		python := os.Getenv("KELVIN_TEST_PYTHON")
		if python == "" {
			t.Skip("KELVIN_TEST_PYTHON is not set")
		}
		t.Setenv("PYTHONPATH", filepath.Join(source, "../../python"))
		t.Setenv("KELVIN_PROGRAM", program)
		followInProgram(t, advice.Python, "follow.py", func() *exec.Cmd { return exec.Command(python, "-B", "follow.py") })
	})
}

func followInCommand(t *testing.T, task advice.Task, call string) {
	// measure returns the last round of the command's ladder; of an evaluation only log Z.
	measure := func(t *testing.T, setting string) map[string]any {
		out := filepath.Join(t.TempDir(), "out")
		if key, value, isOfFile := strings.Cut(setting, ": "); isOfFile {
			setting = "--set " + key + "=" + value
		}
		text := []byte(succeeds(t, strings.Fields(fmt.Sprintf(strings.Replace(call, "OUT", out, 1), setting))...))
		var found struct {
			Rounds   []map[string]any
			Evidence any
		}
		if task == advice.Evaluate {
			must(t, json.Unmarshal(text[bytes.IndexByte(text, '{'):], &found))
			return map[string]any{"r_hat": found.Evidence}
		}
		text, err := os.ReadFile(filepath.Join(out, "tempering.json"))
		must(t, errors.Join(err, json.Unmarshal(text, &found)))
		last := found.Rounds[len(found.Rounds)-1]
		last["betas"] = len(last["betas"].([]any))
		return last
	}
	c, before := advice.Caller{Language: advice.Command, Task: task}, measure(t, "")
	for _, f := range listFollowed(c) {
		t.Run(f.key, func(t *testing.T) {
			after := measure(t, c.Spell(f.key, f.value))
			got, isShown := after[f.field]
			if scans, _ := got.(float64); f.key == "scans" { // A ladder may go on until its chains agree.
				got = min(scans, float64(f.value.(int)))
			}
			if reflect.DeepEqual(after["r_hat"], before["r_hat"]) && f.value != lateEffect || isShown && fmt.Sprint(got) != fmt.Sprint(f.value) {
				t.Errorf("%s has no effect: %s is %v", c.Spell(f.key, f.value), f.field, got)
			}
		})
	}
}

// followInProgram writes the calls of a language into a program, which prints a line for each.
func followInProgram(t *testing.T, language advice.Language, file string, command func() *exec.Cmd) {
	var calls []string
	var plain []int // for each call, the index of that without a remedy
	for task, all := range followers {
		c, call, first := advice.Caller{Language: language, Task: task}, all[language-advice.Command], len(calls)
		if call == "" {
			continue
		}
		calls = append(calls, fmt.Sprintf(call, ""))
		for _, f := range listFollowed(c) {
			calls = append(calls, fmt.Sprintf(call, c.Spell(f.key, f.value)))
		}
		plain = append(plain, slices.Repeat([]int{first}, len(calls)-first)...)
	}
	text, err := os.ReadFile(file)
	must(t, err)
	show := map[advice.Language]string{advice.Go: "show(", advice.Python: "show(lambda: "}[language]
	must(t, os.WriteFile(file, regexp.MustCompile(`(//|#) CALLS`).ReplaceAllLiteral(text, []byte(show+strings.Join(calls, ")\n"+show)+")")), 0o644))
	cmd := command()
	cmd.Stderr = t.Output()
	out, err := cmd.Output()
	lines := strings.Split(strings.TrimSpace(string(out)), "\n")
	if err != nil || len(lines) != len(calls) {
		t.Fatalf("%d lines for %d calls, %v", len(lines), len(calls), err)
	}
	for i, line := range lines {
		if strings.HasPrefix(line, "error") || i != plain[i] && line == lines[plain[i]] && line != "needs PyTorch" && !strings.Contains(calls[i], lateEffect) {
			t.Errorf("%s fails, or has no effect: %.300s", calls[i], line)
		}
	}
}
