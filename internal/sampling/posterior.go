package sampling

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"runtime"
	"slices"
	"sync"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/probes"
	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// This file hands an energy of real numbers to package posterior if the user has left the kernel and the ladder to Kelvin.

// AutomaticOf returns the options of package posterior that [Request.Plan] has set, to be changed; nil if the user has chosen a kernel or a ladder.
func AutomaticOf(o SampleOptions) *posterior.Options { return o.automatic }

// Named returns options whose samples have names for their coordinates.
func Named(o SampleOptions, names []string) SampleOptions {
	o.names = names
	return o
}

// Recorded returns options with which package posterior shows its points to a recorder, with the values of E, not of βE.
func Recorded(o SampleOptions, r *probes.Recorder) SampleOptions {
	o.recorder = r
	return o
}

// onHost reports whether package posterior samples the energy.
func (o SampleOptions) onHost(e models.Energy) bool {
	_, discrete := e.(models.Discrete)
	return o.automatic != nil && !discrete && !models.IsCoupled(e)
}

// threadsOn returns the number of goroutines that share a batch on a kind of backend. A device, or the calling process, gets it whole.
func threadsOn(kind string) int {
	if kind == backend.Go {
		return runtime.GOMAXPROCS(0)
	}
	return 1
}

// target returns βE with and without its gradient, and records the points at which it is evaluated. Each is nil if that of host is.
func (o SampleOptions) target(host *evaluator) (at posterior.Energy, values posterior.Values) {
	var recording sync.Mutex
	finish := func(v probes.Values) {
		if o.recorder != nil {
			recording.Lock()
			o.recorder.Add(v)
			recording.Unlock()
		}
		if o.Beta != 1 {
			floats.Scale(o.Beta, v.Energy)
			floats.Scale(o.Beta, v.Gradient)
		}
	}
	if host.at != nil {
		at = func(ctx context.Context, x []float64) (energy, gradient []float64, err error) {
			if energy, gradient, err = host.at(ctx, x); err == nil {
				finish(probes.Values{X: x, Energy: energy, Gradient: gradient})
			}
			return energy, gradient, err
		}
	}
	if host.values == nil {
		return at, nil
	}
	return at, func(ctx context.Context, x []float64) (energy []float64, err error) {
		if energy, err = host.values(ctx, x); err == nil {
			finish(probes.Values{X: x, Energy: energy})
		}
		return energy, err
	}
}

// hosted samples with package posterior. The energies of the result are those of βE.
func (o SampleOptions) hosted(ctx context.Context, b *backend.Backend, e models.Energy) (*EnergySamples, error) {
	p, dim := *o.automatic, e.Dim()
	p.Samples, p.Seed, p.Names, p.Each, p.Scan = o.Samples, o.Seed, o.names, o.Each, o.Scan
	host, err := o.hostEnergy(b, e)
	if err != nil {
		return nil, err
	}
	defer host.free()
	job := jobOf(ctx)
	p.Cost, p.Threads, p.Searching = host.cost, threadsOn(host.by), job.Searching
	p.Resume, p.Save = job.Checkpoint.next()
	if host.by == backend.CUDA && p.Resume == nil { // more chains cost it nothing
		p.Ladders = cmp.Or(p.Ladders, posterior.Ladders)
	}
	p.SaveEvery = job.Checkpoint.interval()
	if job.Replicas != nil && job.Replicas.Size() > 1 {
		host.at, host.values, p.Threads = onReplicas(job.Replicas, host.at, dim), nil, job.Replicas.Size()
	} else {
		p.TimeSliced = true
	}
	energy, values := o.target(host)
	p.Values, p.NoGradients = values, p.NoGradients || energy == nil
	got, err := posterior.Sample(ctx, energy, dim, p)
	if err != nil {
		return nil, err
	}
	if o.recorder != nil {
		final := &o.recorder.Final
		final.X = got.X[max(0, len(got.X)-probes.MaxPoints*dim):]
		if host.by == CallerBackend { // there is no export to compare, and calls may be expensive
			final.Energy = slices.Clone(got.Energy[len(got.Energy)-len(final.X)/dim:])
			floats.Scale(1/o.Beta, final.Energy)
			final.Gradient = slices.Repeat([]float64{math.NaN()}, len(final.X))
		} else if final.Energy, final.Gradient, err = host.at(context.WithoutCancel(ctx), final.X); err != nil {
			return nil, err
		}
	}
	n := min(len(got.Energy), o.Samples)
	t := &Tempering{Backend: host.by, Rounds: got.Rounds, Ended: got.Ended, X: backend.To32(got.X[:n*dim]), Energy: slices.Clone(got.Energy[:n])}
	out := &EnergySamples{X: t.X, Energy: t.Energy, Accept: t.Final().Accept, Tempering: t, Round: t.Final(), Improper: got.Improper, Chains: got.Ladders}
	if models.WrittenInFloat32(e) {
		checkRounding(out.Round, got.X, got.Energy, dim, o.names)
	} else {
		out.X64 = got.X[:n*dim]
	}
	if o.Trajectory {
		out.Trace = &samplers.Trace{Chains: got.Ladders, Dim: dim, Kept: len(got.Energy) / got.Ladders,
			Trajectory: Chainwise(got.X, got.Ladders, dim), TrajectoryEnergy: Chainwise(got.Energy, got.Ladders, 1)}
		out.moves = Chainwise(got.Moves, got.Ladders, 1)
	}
	return out, nil
}

// moveArrays returns what the moves before the states of the trajectory did, [chains, draws] each; nil if that is not known.
func (s *EnergySamples) moveArrays() []datasets.Array {
	if s.moves == nil {
		return nil
	}
	var accept, size []float64
	var steps []int32
	diverging := make([]int32, len(s.moves))
	for i, m := range s.moves {
		if m.Diverged {
			diverging[i] = 1
		}
		accept, size, steps = append(accept, m.Accept), append(size, m.StepSize), append(steps, int32(min(m.Steps, math.MaxInt32)))
	}
	shape := []int{s.Trace.Chains, s.Trace.Kept}
	return []datasets.Array{{Name: "trajectory_acceptance_rate", Shape: shape, Data: accept}, {Name: "trajectory_step_size", Shape: shape, Data: size},
		{Name: "trajectory_n_steps", Shape: shape, Data: steps}, {Name: "trajectory_diverging", Shape: shape, Data: diverging}}
}

// Values returns the samples [samples·dim] with all the digits that they have.
func Values(s *EnergySamples) []float64 {
	if s.X64 != nil {
		return s.X64
	}
	return backend.To64(s.X)
}

// NamesOf returns the names of the coordinates that verdicts use.
func NamesOf(s *EnergySamples, dim int) []string { return namesOr(s.Names, dim) }

func namesOr(names []string, dim int) []string {
	for j := len(names); j < dim; j++ {
		names = append(names, fmt.Sprintf("x_%d", j))
	}
	return names
}
