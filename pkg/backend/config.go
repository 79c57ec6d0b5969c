package backend

import (
	"errors"
	"fmt"
	"os"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/compute/compiled"
)

// The kinds of backend: the values of [Config.Kind] and the results of [Backend.Kind], which never returns Auto.
const (
	Auto = "auto"
	CUDA = "xla:cuda"
	CPU  = "xla:cpu"
	Go   = "go"
)

// Kinds lists the values of [Config.Kind], the fastest first after auto.
func Kinds() []string { return []string{Auto, CUDA, CPU, Go} }

// Same is the value of [Config.Chains] that runs Markov chains on the backend that trains the model. The others are Auto and Go.
const Same = "same"

// ChainKinds lists the values of [Config.Chains].
func ChainKinds() []string { return []string{Auto, Go, Same} }

// The values of [Config.Precision].
const (
	Float32 = "float32"     // the factors of products keep their 24 bits
	TF32    = compiled.TF32 // tensor cores round them to 11 bits, on cards from Ampere on; sums keep 24
	BF16    = compiled.BF16 // they are rounded to the 8 bits of bfloat16, and so are the results of convolutions; sums keep 24
)

// Precisions lists the values of [Config.Precision], the most exact first.
func Precisions() []string { return []string{Float32, TF32, BF16} }

// The values of [Config.Convolutions].
const (
	XLAConvolutions = "xla"     // XLA's own operation, which calls cuDNN
	Patches         = "patches" // a matrix product with the neighbours of all pixels, copied side by side
)

// ConvolutionKinds lists the values of [Config.Convolutions], the default first.
func ConvolutionKinds() []string { return []string{XLAConvolutions, Patches} }

// Config is the `backend` section of an experiment.
type Config struct {
	Kind    string `yaml:"kind" json:"kind"`       // auto, xla:cuda, xla:cpu or go
	Threads int    `yaml:"threads" json:"threads"` // of the CPU; with XLA a part of a run's identity, since it changes bits
	// Chains selects the backend for Markov chains, descents and flows: kind go, or the same backend as for everything else. Auto selects go for the networks
	// that it is fast at, if Kind is auto too and selects xla:cpu; see [Backend.ForChains]. "" means same.
	Chains string `yaml:"chains" json:"chains"`
	// Precision is that of the hidden layers in a training on a GPU, see [CompileForTraining]; "" means float32. Other backends
	// always compute in float32.
	Precision string `yaml:"precision,omitempty" json:"precision,omitempty"`
	// Convolutions says how a GPU computes convolutions; "" means xla.
	Convolutions string `yaml:"convolutions,omitempty" json:"convolutions,omitempty"`
}

// DefaultConfig returns the configuration for experiments without this section.
func DefaultConfig() Config { return Config{Kind: Auto, Threads: 2, Chains: Auto} }

// maxThreads is far more than any machine can use; a larger number is a typing error.
const maxThreads = 1024

// Validate reports all faults with their YAML keys.
func (c Config) Validate() error {
	var errs []error
	if !slices.Contains(Kinds(), c.Kind) {
		errs = append(errs, fmt.Errorf("kind: %q, want one of %s", c.Kind, strings.Join(Kinds(), ", ")))
	}
	if c.Threads < 1 || c.Threads > maxThreads {
		errs = append(errs, fmt.Errorf("threads: %d, want 1 to %d", c.Threads, maxThreads))
	}
	if c.Chains != "" && !slices.Contains(ChainKinds(), c.Chains) {
		errs = append(errs, fmt.Errorf("chains: %q, want one of %s", c.Chains, strings.Join(ChainKinds(), ", ")))
	}
	if c.Precision != "" && !slices.Contains(Precisions(), c.Precision) {
		errs = append(errs, fmt.Errorf("precision: %q, want one of %s", c.Precision, strings.Join(Precisions(), ", ")))
	}
	if c.Convolutions != "" && !slices.Contains(ConvolutionKinds(), c.Convolutions) {
		errs = append(errs, fmt.Errorf("convolutions: %q, want one of %s", c.Convolutions, strings.Join(ConvolutionKinds(), ", ")))
	}
	return errors.Join(errs...)
}

// LimitHeap keeps a long-running process within the memory of its container, or of the machine: Go's garbage collector runs as often as
// necessary to stay below nine tenths of it. The environment variable GOMEMLIMIT takes precedence.
func LimitHeap() {
	if total := Memory(); total > 0 && os.Getenv("GOMEMLIMIT") == "" {
		debug.SetMemoryLimit(total / 10 * 9)
	}
}
