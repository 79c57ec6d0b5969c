package clustercmd

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// If all fail in the same way, the exit code is that of the failure. An interrupt always has its own exit code.
func TestExitCodesOfSeveral(t *testing.T) {
	missing, late := api.Errorf(api.NotFound, "none"), waitError{"a", "paused", 1}
	for _, tc := range []struct {
		name   string
		errors []error
		want   int
	}{
		{"one", []error{missing}, console.ExitNotFound},
		{"all missing", []error{missing, missing}, console.ExitNotFound},
		{"all too late", []error{late, late}, console.ExitTimeout},
		{"for different reasons", []error{missing, late}, console.ExitFailure},
		{"some", []error{nil, missing}, console.ExitPartial},
		{"some too late", []error{nil, late}, console.ExitPartial},
		{"interrupted", []error{nil, context.Canceled, context.Canceled}, console.ExitInterrupt},
		{"none", []error{nil, nil}, 0},
	} {
		names := make([]string, len(tc.errors))
		for i := range names {
			names[i] = string(rune('a' + i))
		}
		err := Each(names, func(name string) error { return tc.errors[slices.Index(names, name)] })
		if code := console.ExitCode(err); err == nil && tc.want != 0 || err != nil && code != tc.want {
			t.Errorf("%s: %v, exit code %d, want %d", tc.name, err, code, tc.want)
		}
		if failures := len(tc.errors); failures > 1 && err != nil && !errors.Is(err, context.Canceled) && !strings.Contains(err.Error(), " experiments: ") {
			t.Errorf("%s: %v, want how many failed", tc.name, err)
		}
	}
}

func TestPatternsOfNames(t *testing.T) {
	all := []api.Experiment{{}, {}, {}}
	for i, name := range []string{"ada-1", "ada-2", "bob"} {
		all[i].Name = name
	}
	for pattern, want := range map[string]int{"ada-*": 2, "*": 3, "ada-[2-9]": 1, "bob": 1, "eve*": 0} {
		if got, err := matched(pattern, all); err != nil || len(got) != want {
			t.Errorf("%s fits %d, %v, want %d", pattern, len(got), err, want)
		}
	}
	var usage console.UsageError
	if got, err := matched("ada-[", all); !errors.As(err, &usage) {
		t.Errorf("ada-[ fits %v, %v, want a mistake of the command line", got, err)
	}
}
