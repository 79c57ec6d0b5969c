package cli

import (
	"cmp"
	"io"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// backendFlags are the flags of every command that computes.
type backendFlags struct {
	kind      string
	noInstall bool
	params    string // for the commands that call addParams

	withoutRows bool // only the model of a run is needed, not its data
}

// addParams adds the flag that names a file of weights.
func (f *backendFlags) addParams(cmd console.Call, use string) {
	cmd.Flags().StringVar(&f.params, "params", "", "safetensors `file` of weights by name, also one of TorchEBM's: "+use)
}

func (f *backendFlags) add(cmd console.Call) {
	cmd.Flags().StringVar(&f.kind, "backend", "", "auto, xla:cuda, xla:cpu or go, instead of the experiment's")
	cmd.Flags().BoolVar(&f.noInstall, "no-install", false, "never download the XLA plugin (also KELVIN_NO_INSTALL=1)")
}

// override puts --backend into an experiment.
func (f *backendFlags) override(cfg *experiment.Config) error {
	if f.kind == "" {
		return nil
	}
	cfg.Backend.Kind = f.kind
	if err := cfg.Backend.Validate(); err != nil {
		return console.FlagErrorf("--backend", "%w", err)
	}
	return nil
}

func (f *backendFlags) options(progress io.Writer) backend.Options {
	return backend.Options{NoInstall: f.noInstall, Progress: progress}
}

// until returns the options of a command's backend. Compiling ends with the command.
func (f *backendFlags) until(cmd console.Call) backend.Options {
	o := f.options(cmd.ErrOrStderr())
	o.Interrupt = cmd.Context().Done()
	return o
}

// open opens the backend for a command without an experiment.
func (f *backendFlags) open(cmd console.Call) (*backend.Backend, error) {
	if k := keptFor(cmd); k != nil {
		return k.device, nil
	}
	cfg := backend.DefaultConfig()
	cfg.Kind = cmp.Or(f.kind, cfg.Kind)
	if err := cfg.Validate(); err != nil {
		return nil, console.FlagErrorf("--backend", "%w", err)
	}
	return backend.Open(cmd.Context(), cfg, f.until(cmd))
}

// free closes the backend of a command, unless a session keeps it.
func free(cmd console.Call, b *backend.Backend) error {
	if keptFor(cmd) != nil {
		return nil
	}
	return b.Close()
}

// needRun checks the --run flag.
func needRun(dir string) error {
	if dir == "" {
		return console.FlagErrorf("--run", "missing, give the folder of a run, such as %s", "runs/two-moons")
	}
	return nil
}
