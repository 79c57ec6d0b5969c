package runlog

import (
	"os/exec"
	"slices"
	"strings"
	"testing"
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
