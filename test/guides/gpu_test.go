//go:build cgo && linux

package guides_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/gputest"
	"github.com/kelvin-ebm/kelvin/test/internal/manual"
)

// The page about GPUs, on a machine with eight cards whose plugin is the stand-in.
func TestGPUGuide(t *testing.T) {
	long(t, "docs/gpu.md as it stands, with a short training on eight cards")
	dir, env := checkout(t, 0)
	s := newShell(t, dir, slices.Concat(env, gputest.Machine(t, t.TempDir(), 8), []string{"STANDIN_OUT=" + t.TempDir()}))
	for _, c := range readPage(t, "gpu.md") {
		want := "xla:cuda"
		if strings.Contains(c.text, "--replicas 8") { // which share the processors here
			const short = " --set train.steps=20 --set evaluate.scans=20 --set evaluate.measure=20"
			c.text, want = manual.Bare(c.text)+short, "6 on GPU 6, 7 on GPU 7"
		}
		output := s.do(c)
		if t.Logf("line %d: $ %s\n%s", c.line, c.text, output); !strings.Contains(output, want) || strings.Contains(output, "not xla:cuda") {
			t.Errorf("line %d: want %q, and no other backend instead", c.line, want)
		}
	}
	hasNLLBelow(t, filepath.Join(dir, "runs", "two-moons"), nearEntropy)
}
