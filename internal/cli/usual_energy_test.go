package cli

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Each analytic energy that has a distribution can be sampled with only its name.
func TestEveryEnergyHasUsualOptions(t *testing.T) {
	testlength.Slow(t)
	for _, name := range models.AnalyticKinds() {
		out := filepath.Join(t.TempDir(), "x.npz")
		args := []string{"sample", "--energy", name, "--samples", "64", "--burn", "60", "--gap", "1", "--backend", "go", "--out", out}
		if name == "ackley" {
			if _, stderr, code := execute(t.Context(), args...); code == 0 || !strings.Contains(stderr, "sampler.box") || !strings.Contains(stderr, "--accept improper") {
				t.Errorf("%s: exit code %d, %s", name, code, stderr)
			}
			args = append(args, "--accept", "improper")
		}
		if _, stderr, code := execute(t.Context(), args...); code != 0 {
			t.Errorf("%s: %s", name, stderr)
		}
	}
	_, stderr, _ := execute(t.Context(), "sample", "--energy", "gaussian", "--set", "mean=[1,2,3]", "--samples", "64", "--burn", "2", "--backend", "go", "--out", filepath.Join(t.TempDir(), "x.npz"))
	if want := "note: gaussian with cov=[[1,0,0],[0,1,0],[0,0,1]]: --set gives others\n"; !strings.Contains(stderr, want) {
		t.Errorf("%s, want %s", stderr, want)
	}
}

// In the help of a flag only the name of its value is in back quotes, since cobra uses the first pair for that.
func TestHelpOfFlagsIsReadable(t *testing.T) {
	var visit func(cmd *cobra.Command)
	visit = func(cmd *cobra.Command) {
		for _, sub := range cmd.Commands() {
			visit(sub)
		}
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			if name, usage := pflag.UnquoteUsage(f); strings.Contains(name, " ") || strings.Contains(usage, "`") {
				t.Errorf("%s --%s: the value is called %q, and the rest is %q", cmd.CommandPath(), f.Name, name, usage)
			}
		})
	}
	visit(newRootCommand())
}

// The link that a training prints opens this training, even if others have started since.
func TestTheLinkOfATrainingNamesIt(t *testing.T) {
	p, _, err := openTrainingPage(anyPort, "runs/a b")
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close()
	full, err := filepath.Abs("runs/a b")
	if err != nil {
		t.Fatal(err)
	}
	if p.open.Get("run") != filepath.ToSlash(full) || !strings.HasPrefix(p.Link(), p.URL+"#") {
		t.Errorf("%s, want it to name %s", p.Link(), full)
	}
}
