package coordinator

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

// checkSettings returns an error unless a replica has built the experiment that is offered now. built is the [replica.Offer.Settings] that it
// reports. The error is transport.ErrStale if the replica has to build the experiment again, and transport.ErrVersion if it reports none:
// such programs also lack parts of the protocol.
func (c Config) checkSettings(id string, built uint64) error {
	switch built {
	case c.Experiment.Settings:
		return nil
	case 0:
		return fmt.Errorf("%w: replica %s is too old for this coordinator: upgrade replica %[2]s", transport.ErrVersion, id)
	}
	return fmt.Errorf("%w: replica %s has built other settings than those of the experiment", transport.ErrStale, id)
}

// hashSettings returns a [replica.Offer.Settings] for the text of an experiment. It is never 0.
func hashSettings(text []byte) uint64 {
	sum := sha256.Sum256(text)
	return binary.LittleEndian.Uint64(sum[:]) | 1
}
