package advice_test

import (
	"errors"
	"fmt"
	"io/fs"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

func TestErrorsCarryTheirKeyOrFlag(t *testing.T) {
	for _, tc := range []struct {
		err             error
		text, key, flag string
	}{
		{fmt.Errorf("build: %w", advice.Keyf("data.path", "%w", fs.ErrNotExist)), "build: data.path: file does not exist", "data.path", ""},
		{advice.InSection("model", advice.Keyf("path", "%w", fs.ErrNotExist)), "model.path: file does not exist", "model.path", ""},
		{advice.InSection("model", fs.ErrNotExist), "model: file does not exist", "model", ""},
		{advice.Flagf("--lower, --upper", "%w", fs.ErrNotExist), "--lower, --upper: file does not exist", "", "--lower"},
		{advice.Flagf("--set a=100%", "%w", advice.Flagf("--dim", "%w", fs.ErrNotExist)), "--set a=100%: --dim: file does not exist", "", "--set"},
		{fmt.Errorf("--looks: like.one: %w", fs.ErrNotExist), "--looks: like.one: file does not exist", "", ""},
	} {
		if tc.err.Error() != tc.text || advice.KeyOf(tc.err) != tc.key || advice.FlagOf(tc.err) != tc.flag || !errors.Is(tc.err, fs.ErrNotExist) {
			t.Errorf("%q has the key %q and the flag %q, want %+v", tc.err, advice.KeyOf(tc.err), advice.FlagOf(tc.err), tc)
		}
	}
}
