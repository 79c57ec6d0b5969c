package sampling

import (
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file stops the sampling of an energy whose samples are known to be wrong, however long its chains run.

// Accepting returns options that give samples despite the findings with some codes.
func Accepting(o SampleOptions, codes []string) SampleOptions {
	o.accepted = codes
	return o
}

func describeImproper(why string) advice.Finding {
	return advice.Finding{Code: "improper", Level: advice.Bad, Problem: why, Remedies: []advice.Remedy{exampleBox.Say("put it in a box, such as {}")}}
}

// refuseImproper returns an error before chains on the device begin, if the energy or the search says that there is no distribution.
// Descents and annealed chains need none.
func (o SampleOptions) refuseImproper(e models.Energy) error {
	switch why := improper(e, o.Sampler); {
	case !o.keepsTarget():
	case why != "":
		return advice.Refuse(o.accepted, describeImproper(why))
	case o.pilot != nil:
		return advice.Refuse(o.accepted, o.pilot.ListFindings()...)
	}
	return nil
}

// refuseWrongSamples returns an error if a finding of the measured round, which may be nil, means wrong samples.
func (o SampleOptions) refuseWrongSamples(r *tempering.Round) error {
	if r == nil || !o.keepsTarget() {
		return nil
	}
	return advice.Refuse(o.accepted, r.Judge().Findings...)
}
