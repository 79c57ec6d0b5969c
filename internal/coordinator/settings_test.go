package coordinator

import (
	"errors"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

func TestCheckSettings(t *testing.T) {
	for _, tc := range []struct {
		name    string
		changed bool
		built   uint64
		want    error
	}{
		{"the offered settings", true, 7, nil},
		{"other settings", false, 6, transport.ErrStale},
		{"an earlier version, and no change", false, 0, nil},
		{"an earlier version after a change", true, 0, transport.ErrVersion},
	} {
		cfg := Config{Changed: tc.changed, Experiment: replica.Offer{Settings: 7}}
		if err := cfg.checkSettings("r0", tc.built); !errors.Is(err, tc.want) {
			t.Errorf("%s: %v, want %v", tc.name, err, tc.want)
		}
	}
}
