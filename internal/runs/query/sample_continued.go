package query

import (
	"math"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// continued returns options o that continue the ladders of the run's evaluation, if it has any and the request asks for no other chains.
// These need no burn-in, and they have a verdict, so the budget is [sampling.Beyond] times the scans that the samples need.
func (m *Model) continued(o model.DrawOptions, r SampleRequest) (model.DrawOptions, error) {
	if !m.HasLadder() || r.Burn != nil || len(r.Set) > 0 || m.opened.Params != "" || r.Starts.given() {
		return o, nil
	}
	ladders, err := sampling.ReadLadders(m.run.Dir)
	if ladders == nil {
		return o, err
	}
	c := model.Continuation{Ladders: ladders, Gap: o.Gap, Scans: o.Scans, Beyond: o.Beyond}
	if c.Inherits = r.MinScans == 0 && r.Length.Scans == 0 && r.Stop == (sampling.Until{}); c.Inherits { // the user's lengths ask for a new verdict
		p := m.run.Parts
		noise, gap := p.Config.Tempering.Path == tempering.PathNoise, sampling.Gap
		if noise {
			gap = p.Sampler().DefaultDraw(math.MaxInt32).Gap // few samples need not be spread for a verdict
		}
		if c.Gap, c.Scans, c.Beyond = r.Measured(max(1, p.Config.MeasuringChains()), gap, 0); noise {
			c.Beyond = 0
		}
	}
	return model.Continued(o, c), nil
}
