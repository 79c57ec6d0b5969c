// Package testutil has what the tests of several packages share: reference vectors, backends, golden files.
package testutil

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testfiles"
)

// Names of package testfiles, so that a test needs only one of the two packages.
type (
	Tensor    = testfiles.Tensor
	Tolerance = testfiles.Tolerance
)

// Case is a recorded case that can also build its energy.
type Case struct{ testfiles.Case }

// Reference is [testfiles.Reference].
func Reference(t testing.TB, family string) (cases []Case) {
	t.Helper()
	for _, c := range testfiles.Reference(t, family) {
		cases = append(cases, Case{c})
	}
	return cases
}

// Compare is [testfiles.Compare].
func Compare(t testing.TB, name string, got []float64, want Tensor, tol Tolerance) {
	t.Helper()
	testfiles.Compare(t, name, got, want, tol)
}

// Root is the root of the repository.
func Root() string { return testfiles.Root() }

// Sources is Root for a test that reads or runs source files. The test is skipped if there are none, as on a machine to which only the test
// binary was copied.
func Sources(t testing.TB) string {
	t.Helper()
	if _, err := os.Stat(filepath.Join(Root(), "go.mod")); err != nil {
		t.Skip("the sources are not here")
	}
	return Root()
}

// Novelty chooses the recorded cases that run on XLA, which takes long to compile them: those with a parameter value that no earlier case
// had, or all with `make test-long`. Combinations of values are a matter of the graph, which is the same on all backends.
type Novelty map[string]bool

// Next reports whether the next case should run.
func (n Novelty) Next(c Case) bool {
	chosen := os.Getenv("KELVIN_TEST_LONG") != ""
	for key, v := range c.Params {
		value := fmt.Sprint(c.Component, " ", key, " ", v)
		chosen = chosen || !n[value]
		n[value] = true
	}
	return chosen
}
