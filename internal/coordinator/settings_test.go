package coordinator

import (
	"errors"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

func TestCheckSettings(t *testing.T) {
	for _, tc := range []struct {
		name  string
		built uint64
		want  error
	}{
		{"the offered settings", 7, nil},
		{"other settings", 6, transport.ErrStale},
		{"a program that reports none", 0, transport.ErrVersion},
	} {
		cfg := Config{Experiment: replica.Offer{Settings: 7}}
		if err := cfg.checkSettings("r0", tc.built); !errors.Is(err, tc.want) {
			t.Errorf("%s: %v, want %v", tc.name, err, tc.want)
		}
	}
}
