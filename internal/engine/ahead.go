package engine

import (
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/engine/explore"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file compiles programs before they are needed, in parallel; each call waits only for its own program. On a CPU the compiler takes
// cores from the training, so there it only begins with the programs of the next step.

// CompileAhead starts to compile the programs of the next step in the background, so that the caller can do other work meanwhile. The
// trainer must have been started.
func (t *Trainer) CompileAhead() { t.group.ahead(t.step) }

// CompileSamplerAhead starts to compile the scans of a sampler in the background, for a later one with the same [SamplerConfig.Beside] or
// Programs. theta are any weights. Its errors are those of [NewSampler] and [Sampler.StartAt].
func CompileSamplerAhead(b *backend.Backend, cfg SamplerConfig, theta []float32) error {
	s, err := NewSampler(b, cfg)
	if err != nil {
		return err
	}
	defer s.Close()
	if err := s.StartAt(theta, cfg.Start, nil); err != nil {
		return err
	}
	s.t.group.scansAhead()
	return nil
}

// scansAhead starts to compile the programs of the scans.
func (g *group) scansAhead() {
	if g.compiling {
		return
	}
	g.compiling = true
	for i, s := range g.heldShards() {
		s.Ahead()
		if g.onGPU() && g.spec.noisy() != nil && !g.noSwaps {
			s.Noise().ScansAhead(g.partnerRows(i, 0))
		}
	}
}

// ahead starts to compile the programs of the steps from this one on.
func (g *learningGroup) ahead(step int) {
	if g.prepared || g.counting != nil {
		return
	}
	g.prepared = true
	g.scansAhead()
	steps := []int{step}
	if g.onGPU() && g.spec.matching(step) {
		steps = append(steps, *g.spec.Loss.ContrastFrom)
	}
	for i := range g.heldShards() {
		if g.onAll || i == g.layout.Lead() {
			for _, step := range steps {
				g.theta.Device.Ahead(g.learningProgram(i, step))
			}
		}
	}
	if g.Lead() {
		g.theta.PrepareAhead()
	}
}

// learningProgram returns the program with which a shard learns in a step, with inputs that only have shapes.
func (g *learningGroup) learningProgram(shard, step int) programs.Program {
	in := g.inputs(shard, step, stepInput{})
	switch {
	case g.onGPU() && g.joined(step):
		learn := g.theta.Learn(0, 0, in)
		return g.shards[shard].Joined(0, explore.Draw{}, &learn)
	case g.onAll || g.sync:
		return g.theta.Gradient(in)
	}
	return g.theta.Learn(0, 0, in)
}
