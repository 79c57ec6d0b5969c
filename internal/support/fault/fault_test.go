package fault_test

import (
	"errors"
	"fmt"
	"io/fs"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/fault"
)

func TestErrorsCarryTheirKeyOrFlag(t *testing.T) {
	for _, tc := range []struct {
		err             error
		text, key, flag string
	}{
		{fmt.Errorf("build: %w", fault.Keyf("data.path", "%w", fs.ErrNotExist)), "build: data.path: file does not exist", "data.path", ""},
		{fault.InSection("model", fault.Keyf("path", "%w", fs.ErrNotExist)), "model.path: file does not exist", "model.path", ""},
		{fault.InSection("model", fs.ErrNotExist), "model: file does not exist", "model", ""},
		{fault.Flagf("--lower, --upper", "%w", fs.ErrNotExist), "--lower, --upper: file does not exist", "", "--lower"},
		{fault.Flagf("--set a=100%", "%w", fault.Flagf("--dim", "%w", fs.ErrNotExist)), "--set a=100%: --dim: file does not exist", "", "--set"},
		{fmt.Errorf("--looks: like.one: %w", fs.ErrNotExist), "--looks: like.one: file does not exist", "", ""},
	} {
		if tc.err.Error() != tc.text || fault.Key(tc.err) != tc.key || fault.Flag(tc.err) != tc.flag || !errors.Is(tc.err, fs.ErrNotExist) {
			t.Errorf("%q has the key %q and the flag %q, want %+v", tc.err, fault.Key(tc.err), fault.Flag(tc.err), tc)
		}
	}
}
