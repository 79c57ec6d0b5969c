package evaluation

import (
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// Album is the earlier name of [FrameStore].
//
// Deprecated: use [FrameStore].
type Album = FrameStore

// CheckLaw is the earlier name of [CheckNormalisable].
//
// Deprecated: use [CheckNormalisable].
func CheckLaw(e models.Energy, s samplers.Config) error { return CheckNormalisable(e, s) }

// KnownLaw is the earlier name of [KnownFacts].
//
// Deprecated: use [KnownFacts].
func KnownLaw(e models.Energy, s samplers.Config) (facts models.Facts, because string) {
	return KnownFacts(e, s)
}
