package bench

import (
	"fmt"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// Step is the training step that benchmarks/ compares: persistent CD of a 2-H-H-1 SiLU MLP, or of a convolutional energy.
type Step struct {
	Program  string  `json:"program"`
	Backend  string  `json:"backend"`
	Threads  int     `json:"threads"`
	Batch    int     `json:"batch"`
	Hidden   int     `json:"hidden,omitempty"`
	Image    int     `json:"image,omitempty"` // height and width
	Channels []int   `json:"channels,omitempty"`
	Steps    int     `json:"steps"`
	Repeat   int     `json:"repeat"`
	FirstMS  float64 `json:"first_ms"`
	Chains   string  `json:"chains"` // where chain steps are computed: the backend, or go
	MedianMS float64 `json:"median_ms"`
	P10MS    float64 `json:"p10_ms"`
	P90MS    float64 `json:"p90_ms"`
	MinMS    float64 `json:"min_ms"`
	CPUMS    float64 `json:"cpu_ms"` // mean processor time of all threads
	// PeakShare is the time that the multiplications alone would take at the processor's peak, divided by the processor time; 0 on a GPU.
	PeakShare float64 `json:"peak_share,omitempty"`
}

// Network builds the energy that is timed.
func (r *Step) Network() (models.Energy, error) {
	if r.Image != 0 {
		return models.Config{Kind: "conv", Image: []int{1, r.Image, r.Image}, Channels: r.Channels, Blocks: 1, Activation: "silu"}.Build(r.Image * r.Image)
	}
	return models.Config{Kind: "mlp", Hidden: []int{r.Hidden, r.Hidden}, Activation: "silu", Init: "torch"}.Build(2)
}

// Describe describes the network in a few words.
func (r *Step) Describe() string {
	if r.Image != 0 {
		return fmt.Sprintf("images %d × %d, channels %v", r.Image, r.Image, r.Channels)
	}
	return fmt.Sprintf("hidden %d", r.Hidden)
}

// multiplications returns the number of a training step. The gradient of the energy takes as many as the energy, once for the states of each
// chain step, and for the loss of data and chains once for the states and once for the parameters.
func (r *Step) multiplications() float64 {
	energy := float64(r.Hidden * (r.Hidden + 3))
	if r.Image != 0 {
		pixels, last := r.Image*r.Image, r.Channels[0]
		n := 9 * pixels * last
		for i, c := range r.Channels {
			if i > 0 {
				pixels /= 4
			}
			n += 9 * pixels * c * (last + c)
			if last != c {
				n += pixels * last * c
			}
			last = c
		}
		energy = float64(n)
	}
	return energy * float64(r.Batch) * float64(2*r.Steps+2*3)
}

// Run times Repeat training steps after a warm-up.
func (r *Step) Run(b *backend.Backend, network models.Energy) error {
	data := make([]float32, network.Dim()*r.Batch)
	perm := make([]int32, r.Batch)
	for i := range perm {
		perm[i] = int32(i)
	}
	spec := engine.Spec{
		Network: network, Rungs: 1, Chains: r.Batch, Pool: r.Batch, Batch: r.Batch,
		Loss:      losses.Config{Kind: "persistent_cd", EnergyPenalty: 1e-3},
		Sampler:   samplers.Config{Kind: "langevin", Steps: r.Steps, StepSize: schedules.Constant(0.01), NoiseScale: schedules.Constant(1)},
		Optimizer: learn.OptimizerConfig{Kind: "adam", LR: schedules.Constant(1e-3), Beta1: 0.9, Beta2: 0.999, Epsilon: 1e-8},
		Seed:      1,
	}
	shard, err := engine.NewShard(b, spec)
	if err != nil {
		return err
	}
	defer shard.Close()
	r.Chains = spec.ChainsOn(b)
	var theta []float32
	for _, v := range models.InitParams(network, 1) {
		theta = append(theta, float32(v))
	}
	for i := range data { // the data do not matter: two clusters
		data[i] = float32(i%4) - 1.5
	}
	if err := shard.Load(shard.NewState(theta, data, nil)); err != nil {
		return err
	}
	ones := slices.Repeat([]float64{1}, r.Steps)
	shard.SetLadder([]float64{1}, []float64{0.01})
	shard.SetTables(ones, ones)
	times := make([]float64, 0, r.Repeat)
	warm, began := warmSteps, time.Now()
	for i := 0; i < warm+r.Repeat; i++ {
		if i < warm && time.Since(began) > warmTime {
			warm = i
		}
		before, start := processorTime(), time.Now()
		if _, err := shard.Train(uint64(i), engine.JoinedFrom+i, 1e-3, data, engine.Draw{Perm: perm}); err != nil {
			return err
		}
		ms := float64(time.Since(start).Nanoseconds()) / 1e6
		switch {
		case i == 0:
			r.FirstMS = ms
		case i >= warm:
			times = append(times, ms)
			r.CPUMS += float64((processorTime() - before).Nanoseconds()) / 1e6 / float64(r.Repeat)
		}
	}
	r.P10MS, r.MedianMS, r.P90MS = quantiles(times)
	r.MinMS = times[0]
	if b.Kind() != backend.CUDA && r.CPUMS > 0 {
		r.PeakShare = r.multiplications() / backend.Peak() / (r.CPUMS / 1e3)
	}
	return nil
}

// quantiles sorts times.
func quantiles(times []float64) (p10, median, p90 float64) {
	slices.Sort(times)
	at := func(q float64) float64 { return times[int(q*float64(len(times)-1)+0.5)] }
	return at(0.1), at(0.5), at(0.9)
}
