package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"
	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

func newBackendCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "backend",
		Short: "List and install the numeric backends",
	}
	cmd.AddCommand(newBackendListCommand(), newBackendInstallCommand(), newBackendClearCommand())
	return cmd
}

// pluginInfo is a plugin as `backend list` and `doctor` show it.
type pluginInfo struct {
	Kind    string `json:"kind"`
	Path    string `json:"path"`
	Version string `json:"version"` // version of the wheel that it comes from, or "unknown"
	SHA256  string `json:"sha256"`
	Pinned  bool   `json:"pinned"` // its hash is in the lock file
	Usable  bool   `json:"usable"`
	Problem string `json:"problem"` // why it is not usable
}

// wheelInfo is a plugin that can be installed.
type wheelInfo struct {
	Flavor    string `json:"flavor"`
	Name      string `json:"name"`
	Version   string `json:"version"`
	File      string `json:"file"`
	SHA256    string `json:"sha256"`
	Bytes     int64  `json:"bytes"`
	Installed bool   `json:"installed"`
	Platform  string `json:"platform"` // such as linux/amd64
	Untried   bool   `json:"untried"`  // it was never run with Kelvin
}

func describePlugins(explicit string) []pluginInfo {
	plugins := []pluginInfo{}
	for _, p := range backend.FindPlugins(explicit) {
		info := pluginInfo{Kind: p.Kind, Path: p.Path, Version: "unknown"}
		err := p.Check()
		if err == nil {
			info.SHA256, info.Pinned, err = p.Verify()
		}
		if _, sized := p.Pinned(); info.Pinned || !sized {
			info.Version = cmp.Or(p.Version(), info.Version)
		}
		switch {
		case err != nil:
			info.Problem = err.Error()
		case p.Kind == backend.CUDA && !backend.HasGPU():
			info.Problem = "no NVIDIA GPU is visible"
		default:
			info.Usable = true
		}
		plugins = append(plugins, info)
	}
	return plugins
}

func newBackendListCommand() *cobra.Command {
	var output string
	cmd := &cobra.Command{
		Use:   "list",
		Short: "Show the XLA plugins found and those that can be installed",
		Args:  console.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			list := struct {
				Plugins  []pluginInfo `json:"plugins"`
				Wheels   []wheelInfo  `json:"wheels"`
				Programs keptPrograms `json:"programs"`
			}{Plugins: describePlugins(explicitPlugin()), Programs: describePrograms()}
			for _, w := range backend.Wheels() {
				installed := slices.ContainsFunc(list.Plugins, func(p pluginInfo) bool { return p.SHA256 == w.LibrarySHA256 })
				list.Wheels = append(list.Wheels, wheelInfo{w.Flavor, w.Name, w.Version, w.File, w.SHA256, w.Size, installed, w.OS + "/" + w.Arch, w.Untried})
			}
			out := cmd.OutOrStdout()
			if output == "json" {
				return console.WriteJSON(out, list)
			}
			if len(list.Plugins) > 0 {
				renderPlugins(out, list.Plugins)
			} else {
				fmt.Fprintln(out, "no XLA plugin found: `coordinator backend install cpu` gets one; until then runs use pure Go")
			}
			t := console.NewTable(out, "plugin", "wheel", "platform", "download", "installed")
			for _, w := range list.Wheels {
				if w.Untried {
					w.Platform += " (untried)"
				}
				t.AppendRow(table.Row{w.Flavor, w.Name + " " + w.Version, w.Platform, fmt.Sprintf("%.0f MB", float64(w.Bytes)/1e6), console.YesNo(w.Installed)})
			}
			t.Render()
			fmt.Fprintln(out, "compiled programs:", list.Programs)
			return nil
		},
	}
	console.AddOutputFlag(cmd, &output, "table", "table", "json")
	return cmd
}

func newBackendInstallCommand() *cobra.Command {
	var o backend.InstallOptions
	cmd := &cobra.Command{
		Use:   "install [cpu|cuda13|cuda12]",
		Short: "Install a pinned XLA plugin, checked by its hash",
		Example: `  coordinator backend install cpu
  pip download --no-deps xla-cpu-pjrt==0.0.1          # on a machine with a network, and then here:
  coordinator backend install cpu --from xla_cpu_pjrt-0.0.1-py3-none-manylinux_2_27_x86_64.whl`,
		ValidArgs: []string{"cpu", "cuda13", "cuda12"},
		RunE: func(cmd *cobra.Command, args []string) error {
			o.Flavor = "cpu"
			if len(args) > 1 {
				return console.UsageErrorf("%d plugins, want one: %s", len(args), cmd.UseLine())
			}
			if len(args) == 1 {
				o.Flavor = args[0]
			}
			if !slices.Contains(cmd.ValidArgs, o.Flavor) {
				return console.UsageErrorf("plugin %q, want %s", o.Flavor, console.OneOf(cmd.ValidArgs))
			}
			o.Progress = cmd.ErrOrStderr()
			done, err := backend.Install(cmd.Context(), o)
			if err != nil {
				return err
			}
			out := cmd.OutOrStdout()
			if done.Already {
				fmt.Fprintf(out, "%s is already in %s (hash checked)\n", done.Wheel, done.Plugin.Path)
			} else {
				fmt.Fprintf(out, "%s installed to %s in %.1f s (hash checked)\n", done.Wheel, done.Plugin.Path, done.Elapsed.Seconds())
			}
			return testInstalled(cmd, done)
		},
	}
	cmd.Flags().StringVar(&o.From, "from", "", "a wheel on disk instead of a download")
	cmd.Flags().StringVar(&o.Dir, "dir", "", "folder to install to (default ~/.local/lib/go-xla; elsewhere, set PJRT_PLUGIN_LIBRARY_PATH)")
	return cmd
}

// testInstalled loads the plugin and checks a gradient on it.
func testInstalled(cmd *cobra.Command, done backend.Installed) error {
	out := cmd.OutOrStdout()
	if done.Plugin.Kind == backend.CUDA {
		if backend.CUDALibraries(done.Plugin.Path) == "" {
			fmt.Fprintln(out, cudaHint())
		}
		if !backend.HasGPU() {
			fmt.Fprintln(out, "not tested: no NVIDIA GPU is visible here")
			return nil
		}
	}
	start := time.Now()
	b, err := backend.Open(cmd.Context(), backend.Config{Kind: done.Plugin.Kind, Threads: backend.DefaultConfig().Threads},
		backend.Options{NoInstall: true, Plugin: done.Plugin.Path})
	if err != nil {
		return err
	}
	r, err := backend.SelfTest(b)
	if err = errors.Join(err, b.Close()); err != nil {
		return err
	}
	fmt.Fprintf(out, "tested in %.1f s: gradient of a layer correct to %.1g, %s per step\n", time.Since(start).Seconds(), r.Error, r.Step.Round(time.Microsecond))
	return nil
}

// cudaLibrariesHint explains how to get NVIDIA's libraries, together with a plugin that finds them.
var cudaLibrariesHint = "the CUDA plugin needs NVIDIA's libraries (CUDA 13, cuDNN, NCCL): " + backend.FormatJAXInstall("cuda13") +
	" brings them and a plugin that finds them, which is then used"

// cudaHint explains how to make XLA work on this machine's GPU.
func cudaHint() string { return cmp.Or(backend.OldGPU(), cudaLibrariesHint) }

// renderPlugins shows the XLA plugins that were found.
func renderPlugins(w io.Writer, plugins []pluginInfo) {
	t := console.NewTable(w, "backend", "version", "pinned", "usable", "path")
	for _, p := range plugins {
		usable := console.YesNo(p.Usable)
		if p.Problem != "" {
			usable += ": " + p.Problem
		}
		t.AppendRow(table.Row{p.Kind, p.Version, console.YesNo(p.Pinned), usable, p.Path})
	}
	t.SetColumnConfigs([]table.ColumnConfig{{Number: 4, WidthMax: 60, WidthMaxEnforcer: text.WrapSoft}})
	t.Render()
}

// keptPrograms describes the cache of compiled programs, as `backend list` and `doctor` show it.
type keptPrograms struct {
	Dir     string `json:"dir"` // "": none are kept
	Count   int    `json:"count"`
	Bytes   int64  `json:"bytes"`
	Problem string `json:"problem"` // why none are kept
}

func describePrograms() keptPrograms {
	store, err := backend.OpenPrograms()
	if err != nil {
		return keptPrograms{Problem: err.Error()}
	}
	if store == nil {
		return keptPrograms{Problem: backend.EnvPrograms + " is off"}
	}
	k := keptPrograms{Dir: store.Dir()}
	if k.Count, k.Bytes, err = store.Usage(); err != nil {
		k.Problem = err.Error()
	}
	return k
}

func (k keptPrograms) String() string {
	if k.Problem != "" {
		return "not kept: " + k.Problem
	}
	return fmt.Sprintf("%d, %.1f MB, in %s", k.Count, float64(k.Bytes)/1e6, k.Dir)
}

func newBackendClearCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "clear",
		Short: "Clear the cache of compiled programs",
		Long: `Remove the stored compiled programs. They let training runs with a shape that this machine has compiled before start at once;
without them it is compiled again. ` + backend.EnvPrograms + ` sets another folder, or is off.`,
		Args: console.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			store, err := backend.OpenPrograms()
			if err != nil {
				return err
			}
			if store == nil {
				return fmt.Errorf("%s is off: name the folder to clear", backend.EnvPrograms)
			}
			before, bytes, err := store.Usage()
			if err != nil {
				return err
			}
			if err := store.Clear(); err != nil {
				return err
			}
			fmt.Fprintf(cmd.OutOrStdout(), "removed %d compiled programs, %.1f MB, from %s\n", before, float64(bytes)/1e6, store.Dir())
			return nil
		},
	}
}
