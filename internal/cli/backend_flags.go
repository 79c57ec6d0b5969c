package cli

import (
	"cmp"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// version returns the version of the module, or the commit that it was built from.
func version() string { return replica.Version() }

// backendFlags are the flags of every command that computes.
type backendFlags struct {
	kind      string
	noInstall bool
	params    string // for the commands that call addParams

	withoutRows bool // only the model of a run is needed, not its data
}

// addParams adds the flag that names a file of weights.
func (f *backendFlags) addParams(cmd call, use string) {
	cmd.Flags().StringVar(&f.params, "params", "", "safetensors `file` of weights by name, also one of TorchEBM's: "+use)
}

func (f *backendFlags) add(cmd call) {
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
		return flagErrorf("--backend", "%w", err)
	}
	return nil
}

func (f *backendFlags) options(progress io.Writer) backend.Options {
	return backend.Options{NoInstall: f.noInstall, Progress: progress}
}

// until returns the options of a command's backend. Compiling ends with the command.
func (f *backendFlags) until(cmd call) backend.Options {
	o := f.options(cmd.ErrOrStderr())
	o.Interrupt = cmd.Context().Done()
	return o
}

// open opens the backend for a command without an experiment.
func (f *backendFlags) open(cmd call) (*backend.Backend, error) {
	if k := keptFor(cmd); k != nil {
		return k.device, nil
	}
	cfg := backend.DefaultConfig()
	cfg.Kind = cmp.Or(f.kind, cfg.Kind)
	if err := cfg.Validate(); err != nil {
		return nil, flagErrorf("--backend", "%w", err)
	}
	return backend.Open(cmd.Context(), cfg, f.until(cmd))
}

// free closes the backend of a command, unless a session keeps it.
func free(cmd call, b *backend.Backend) error {
	if keptFor(cmd) != nil {
		return nil
	}
	return b.Close()
}

// addOutputFlag gives a command its -o flag, which is checked before the command runs.
func addOutputFlag(cmd *cobra.Command, into *string, def string, allowed ...string) {
	cmd.Flags().StringVarP(into, "output", "o", def, oneOf(allowed))
	cmd.PreRunE = func(*cobra.Command, []string) error {
		if !slices.Contains(allowed, *into) {
			return flagErrorf("-o", "%q, want %s", *into, oneOf(allowed))
		}
		return nil
	}
}

func oneOf(names []string) string {
	text := ""
	for i, n := range names {
		switch {
		case i == 0:
		case i == len(names)-1:
			text += " or "
		default:
			text += ", "
		}
		text += n
	}
	return text
}

func positive(flags map[string]int) error {
	names := make([]string, 0, len(flags))
	for name := range flags {
		names = append(names, name)
	}
	slices.Sort(names)
	for _, name := range names {
		if flags[name] < 1 {
			return flagErrorf("--"+name, "%d, want at least 1", flags[name])
		}
	}
	return nil
}

// needRun checks the --run flag.
func needRun(dir string) error {
	if dir == "" {
		return flagErrorf("--run", "missing, give the folder of a run, such as %s", "runs/two-moons")
	}
	return nil
}

func printf(w io.Writer, format string, args ...any) error {
	_, err := fmt.Fprintf(w, format, args...)
	return err
}
