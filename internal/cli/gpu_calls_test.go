//go:build cgo && linux

package cli

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// countWaitsOfScans returns the median of the waits from one scan to the next, in the evaluation. program is in the names of the scans.
func (r gpuRun) countWaitsOfScans(t *testing.T, program string) int {
	t.Helper()
	evaluation := r.calls[strings.LastIndex(r.calls, " learn"):]
	var waits []int
	for _, between := range regexp.MustCompile(`(?m)^execute \d+ .*`+program+`.*$`).Split(evaluation, -1) {
		waits = append(waits, strings.Count(between, "wait 0"))
	}
	if len(waits) < 20 {
		t.Fatalf("%d scans of %s in the evaluation, want at least 20:\n%.2000s", len(waits), program, evaluation)
	}
	slices.Sort(waits)
	return waits[len(waits)/2]
}

// A scan sends its inputs once and reads its results once, also while its step sizes adapt. Noise levels then send their swaps.
func TestAScanOnACardHasOneTransferEachWay(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	m := withCards(t, 1).with("KELVIN_PROGRAMS=off", "GOMAXPROCS=5")
	adapting := []string{"--set", "evaluate.scans=64", "--set", "evaluate.samples=16"}
	dense := m.train(m.write("moons.yaml", gpuMoons), adapting...)
	if waits := dense.countWaitsOfScans(t, "chain_steps"); waits != 2 {
		t.Errorf("a scan of a dense network has %d waits, want 2", waits)
	}
	const compilerThreads = "--xla_gpu_force_compilation_parallelism"
	if !strings.Contains(dense.calls, compilerThreads+"=5") || strings.Contains(dense.Fingerprint, compilerThreads) {
		t.Errorf("XLA's flags are %v and the fingerprint is %s, want %s=5 only in the flags", dense.logged("flags"), dense.Fingerprint, compilerThreads)
	}

	digits, err := filepath.Abs("../../examples/data/digits.npz")
	if err != nil {
		t.Fatal(err)
	}
	images := m.write("noise.yaml", gpuEvaluation+"data: {dataset: npz, path: "+digits+`, array: images, test_fraction: 0}
model: {kind: noise_mlp, hidden: [8]}
loss: {contrast_from: 1}
sampler: {steps: 1}
tempering: {path: noise, rungs: 12, chains: 4}
optimizer: {lr: 0.001}
train: {steps: 8, batch: 4, frames: 0}
`)
	whole := m.train(images, adapting...)
	if waits := whole.countWaitsOfScans(t, "noise_chain_steps"); waits != 3 {
		t.Errorf("a scan on noise levels has %d waits, want 3", waits)
	}
	// The host applies the swaps to its copy of the states, and a resumed run puts that copy on the card.
	half := m.train(images, "--set", "train.steps=5")
	if resumed := m.train(images, "--resume", "--set", "train.steps=8", "--out", half.dir); resumed.Digest != whole.Digest {
		t.Errorf("digest %s after a resume, want %s", resumed.Digest, whole.Digest)
	}
}
