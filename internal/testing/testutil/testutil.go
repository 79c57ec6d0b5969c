package testutil

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// answers finds what a reader of an experiment's fault would try: the key that the message names, with a value that it suggests.
var answers = []struct {
	fault *regexp.Regexp
	set   string
}{
	{regexp.MustCompile(`^data\.path: missing`), "data.path=rows.dat"},
	{regexp.MustCompile(`^data\.means: missing`), "data.means=[[-6, 0], [6, 0]]"},
	{regexp.MustCompile(`^model\.path: missing`), "model.path=net.onnx"},
	{regexp.MustCompile(`^model\.params: missing`), "model.params=first.safetensors"},
	{regexp.MustCompile(`^model\.means: empty`), "model.means=[[-6, 0], [6, 0]]"},
	{regexp.MustCompile(`^model\.mean: empty`), "model.mean=[0, 0]"},
	{regexp.MustCompile(`^model\.cov: `), "model.cov=[[1, 0], [0, 1]]"},
	{regexp.MustCompile(`^model\.of: ""`), "model.of=double_well"},
	{regexp.MustCompile(`^model\.sigma_w: missing`), "model.sigma_w=20"},
	{regexp.MustCompile(`^model\.kind: .* (?:want|use) one of transformer`), "model.kind=field_mlp"},
	{regexp.MustCompile(`^model\.kind: .* (?:want|use) model\.energy: dot`), "model.energy=dot"},
	{regexp.MustCompile(`^model\.kind: .* takes images, .* (?:want|use) (\w+)`), "model.kind=$1"},
	{regexp.MustCompile(`^model\.means: points of .* (?:want|use) the same, or model\.kind: (mlp)`), "model.kind=$1"},
	{regexp.MustCompile(`^model\.hidden_units: missing`), "model.hidden_units=8"},
	{regexp.MustCompile(`^model\.kind: .* has bits and categories, (?:want|use) (mlp)`), "model.kind=$1"},
	{regexp.MustCompile(`^model\.kind: .* takes no noise level, want (noise_mlp)`), "model.kind=$1"},
	{regexp.MustCompile(`^loss\.kind: .* (?:want|use) (parallel_tempering_cd|denoising_cd)`), "loss.kind=$1"},
	{regexp.MustCompile(`^sampler\.kind: .* moves real numbers.* (?:want|use) (gibbs|dmala)`), "sampler.kind=$1"},
	{regexp.MustCompile(`^sampler\.kind: gibbs needs .* (?:want|use) (dmala)`), "sampler.kind=$1"},
	{regexp.MustCompile(`^sampler\.kind: .* (?:want|use) (mala|flow|langevin)`), "sampler.kind=$1"},
	{regexp.MustCompile(`^sampler\.kind: .* (?:want|use) tempering\.rungs: 1, or (mala)`), "sampler.kind=$1"},
}

// Answer returns the override that the message of an experiment's fault suggests; "" if it finds none.
func Answer(fault string) string {
	for _, a := range answers {
		if m := a.fault.FindStringSubmatchIndex(fault); m != nil {
			return string(a.fault.ExpandString(nil, a.set, fault, m))
		}
	}
	return ""
}

// Examples returns the experiments in the folder examples, by their paths without the ending: "two-moons", "digits/conv".
func Examples(t testing.TB) []string {
	t.Helper()
	var names []string
	root := os.DirFS(filepath.Join(Root(), "examples"))
	err := fs.WalkDir(root, ".", func(path string, _ fs.DirEntry, err error) error {
		if name, ok := strings.CutSuffix(path, ".yaml"); ok {
			names = append(names, name)
		}
		return err
	})
	if err != nil || len(names) == 0 {
		t.Fatalf("%d examples: %v", len(names), err)
	}
	return names
}

// Blocks returns the fenced blocks of a Markdown text in one language.
func Blocks(text, language string) (out []string) {
	fence := regexp.MustCompile("(?ms)^```" + language + "\n(.*?)^```$")
	for _, m := range fence.FindAllStringSubmatch(text, -1) {
		out = append(out, m[1])
	}
	return out
}

// DocumentedExperiments returns the experiments in the pages of the documentation, by page and number. Sections that every experiment needs are
// added to those that leave them out.
func DocumentedExperiments(t testing.TB) map[string]string {
	t.Helper()
	out := map[string]string{}
	section := regexp.MustCompile(`(?m)^(data|model|loss|sampler|tempering|optimizer|train):`)
	err := filepath.WalkDir(Root(), func(path string, d fs.DirEntry, err error) error {
		page, _ := filepath.Rel(Root(), path)
		page = filepath.ToSlash(page)
		switch {
		case err != nil:
			return err
		case d.IsDir() && page != "." && page != "docs" && !strings.HasPrefix(page, "docs/"):
			return fs.SkipDir
		case filepath.Ext(path) != ".md":
			return nil
		}
		text, err := os.ReadFile(path)
		for i, block := range Blocks(string(text), "yaml") {
			if !section.MatchString(block) {
				continue // settings of another program
			}
			for name, needed := range map[string]string{"data": "data: {dataset: two_moons}", "train": "train: {steps: 1000}"} {
				if !regexp.MustCompile(`(?m)^` + name + `:`).MatchString(block) {
					block += needed + "\n"
				}
			}
			out[fmt.Sprintf("%s %d", page, i+1)] = block
		}
		return err
	})
	if err != nil || len(out) < 100 {
		t.Fatalf("%d experiments in the documentation: %v", len(out), err)
	}
	return out
}

// Often returns how many random attempts a test makes: seldom, or long with `make test-long`.
func Often(seldom, long int) int {
	if os.Getenv("KELVIN_TEST_LONG") == "" {
		return seldom
	}
	return long
}

// Long skips a test that takes minutes, unless KELVIN_TEST_LONG is set as by `make test-long`. adds says in a few words what it tests that
// others do not.
func Long(t testing.TB, adds string) {
	t.Helper()
	if os.Getenv("KELVIN_TEST_LONG") == "" {
		t.Skip("for make test-long, which adds: " + adds)
	}
}

// AllStates returns all states of a space as the device gets them, [n, dim].
func AllStates(t testing.TB, s states.Space) Tensor {
	t.Helper()
	var out []float64
	err := s.Enumerate(1<<12, func(rows []uint8) error {
		wide := make([]float32, len(rows)/s.Sites*s.Dim())
		s.Expand(rows, wide)
		for _, v := range wide {
			out = append(out, float64(v))
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return Array(out, len(out)/s.Dim(), s.Dim())
}
