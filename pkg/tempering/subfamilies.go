package tempering

import (
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// Subfamily is a part of the states with ladders of its own, which never leave it. Z of a distribution is the sum over such parts.
type Subfamily struct {
	Rows  int     `json:"rows"`  // training rows in it
	Data  float64 `json:"data"`  // its share of their weights
	Model float64 `json:"model"` // its share of Z; 0 if LogZ is not known
	LogZ  float64 `json:"log_z"` // NaN if it is not known
	Err   float64 `json:"err"`   // standard error of LogZ

	Ladders  int     `json:"ladders"`
	Rungs    int     `json:"rungs"`
	Scans    int     `json:"scans"`    // measured ones
	Restarts uint64  `json:"restarts"` // over its ladders
	RHat     float64 `json:"r_hat"`    // the largest one
}

// Reliable reports whether its ladders have measured the subfamily well enough for log Z. Each subfamily has only a part of the effective
// samples, so its R̂ need only be 1.1 or less.
func (s Subfamily) Reliable() bool { return s.doubt() == "" }

func (s Subfamily) doubt() string {
	want := mixing.Subfamily
	switch lack := want.Check(mixing.Evidence{Ladders: s.Ladders, Restarts: s.Restarts, RHat: rounded(s.RHat, 3)}); {
	case math.IsNaN(s.LogZ):
		return "no log Z"
	case lack == mixing.FewRestarts:
		return fmt.Sprintf("%s, want %d", number(s.Restarts, "restart"), want.MinRestarts(s.Ladders))
	case lack == mixing.HighRHat:
		return fmt.Sprintf("R̂ %.2f, want %.1f or less", s.RHat, want.MaxRHat)
	}
	return ""
}

// MarshalJSON writes NaN as null.
func (s Subfamily) MarshalJSON() ([]byte, error) { return marshalNullable(s) }

// UnmarshalJSON is the inverse of MarshalJSON.
func (s *Subfamily) UnmarshalJSON(data []byte) error { return unmarshalNullable(data, s) }

// unmixedSubfamilies describes the subfamilies that are not reliable; "" if there are none. One with a hidden mode may have most of the
// mass, however small it seems.
func (r *Round) unmixedSubfamilies() string {
	count, worst := 0, 0
	for k, s := range r.Subfamilies {
		if !s.Reliable() {
			if count++; count == 1 || s.Restarts < r.Subfamilies[worst].Restarts {
				worst = k
			}
		}
	}
	if count == 0 {
		return ""
	}
	s := r.Subfamilies[worst]
	return fmt.Sprintf("the ladders of %d of %d subfamilies miss modes within them: subfamily %d, with %s, has %s",
		count, len(r.Subfamilies), worst+1, number(s.Rows, "training row"), s.doubt())
}

// diagnoseSubfamilies replaces the rules for a round with subfamilies.
func (r *Round) diagnoseSubfamilies() []advice.Finding {
	problem := r.unmixedSubfamilies()
	if problem == "" {
		return nil
	}
	return []advice.Finding{{Code: "subfamilies", Level: "bad", Problem: problem,
		Remedies: []advice.Remedy{r.longer().Say("for log Z, measure longer"),
			advice.Larger("loss.l2", 0).Say("train with a larger {}").Explain("which flattens small modes"),
			advice.Say("contacts, mutants and samples from training rows need no log Z").After("; ")}}}
}

// judgeSubfamilies is judge for a round with subfamilies.
func (r *Round) judgeSubfamilies(all []advice.Finding) (status Status, reason advice.Finding, quoted int) {
	if len(all) > 0 {
		return StatusDoesNotMix, all[0], 0
	}
	restarts, rhat := uint64(math.MaxUint64), 0.0
	for _, s := range r.Subfamilies {
		restarts, rhat = min(restarts, s.Restarts), max(rhat, s.RHat)
	}
	text := fmt.Sprintf("with ladders for each of %d subfamilies, at least %s each, R̂ at most %.3f", len(r.Subfamilies), number(restarts, "restart"), rhat)
	if z := r.LogZ; z != nil {
		decimals := decimalsOf(z.BridgeErr)
		text += fmt.Sprintf(", log Z %.*f ± %.*f", decimals, z.Bridge, decimals, z.BridgeErr)
	}
	return StatusMixes, advice.Finding{Problem: text}, -1
}
