package coordinator

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

// checkSettings returns an error unless a replica has built the experiment that is offered now. built is the [replica.Offer.Settings] that it
// reports, and 0 from replicas of earlier versions. The error is transport.ErrStale if the replica has to build the experiment again, and
// transport.ErrVersion if it cannot take part.
func (c Config) checkSettings(id string, built uint64) error {
	switch {
	case built == 0 && c.Changed:
		return fmt.Errorf("%w: replica %s is too old to report which settings it has built, and those of the experiment were changed: upgrade the replica",
			transport.ErrVersion, id)
	case built != 0 && built != c.Experiment.Settings:
		return fmt.Errorf("%w: replica %s has built other settings than those of the experiment", transport.ErrStale, id)
	}
	return nil
}

// hashSettings returns a [replica.Offer.Settings] for the text of an experiment. It is never 0.
func hashSettings(text []byte) uint64 {
	sum := sha256.Sum256(text)
	return binary.LittleEndian.Uint64(sum[:]) | 1
}
