package cli

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"
	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/clustercmd"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/support/certs"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// diagnosis is the result of `doctor`. Its JSON keys are stable.
type diagnosis struct {
	Go           string             `json:"go"`
	OS           string             `json:"os"`
	Arch         string             `json:"arch"`
	CPU          string             `json:"cpu"`
	CPUFeatures  []string           `json:"cpu_features"`
	Cores        int                `json:"cores"`        // cores of the container if it has fewer than the machine
	MemoryBytes  int64              `json:"memory_bytes"` // 0: unknown
	Cgo          bool               `json:"cgo"`
	GPU          bool               `json:"gpu"`
	Environment  map[string]string  `json:"environment"` // relevant variables that are set
	Plugins      []pluginInfo       `json:"plugins"`
	Programs     keptPrograms       `json:"programs"`
	Auto         probe              `json:"auto"`
	Backends     []probe            `json:"backends"`
	Certificates []shownCertificate `json:"certificates,omitempty"` // certificates of the current cluster
	Problems     []problem          `json:"problems"`
}

// probe is one backend, opened and tested.
type probe struct {
	Kind        string  `json:"kind"` // for auto: the backend that it opens
	OK          bool    `json:"ok"`
	Why         string  `json:"why"` // why it was chosen, or why it does not work
	CompileMS   float64 `json:"compile_ms"`
	StepUS      float64 `json:"step_us"`        // median time for the gradient of a small layer
	Error       float64 `json:"gradient_error"` // relative to the largest element
	Fingerprint string  `json:"fingerprint"`
}

// problem is something that is missing or wrong, with its solution.
type problem struct {
	What string `json:"what"`
	Fix  string `json:"fix"`
}

// environment lists the variables that affect the backends.
var environment = []string{
	backend.EnvPlugin, backend.EnvAuto, backend.EnvNoInstall, backend.EnvPrograms, "PJRT_PLUGIN_LIBRARY_PATH", "XLA_FLAGS", "NPROC", "CUDA_VISIBLE_DEVICES",
	"NVIDIA_TF32_OVERRIDE", "LD_LIBRARY_PATH",
}

func newDoctorCommand() *cobra.Command {
	var output, kind string
	cmd := &cobra.Command{
		Use:   "doctor",
		Short: "Check which backends work on this machine, and how to get missing ones",
		Args:  console.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if kind != "" {
				return console.WriteJSON(cmd.OutOrStdout(), probeHere(cmd.Context(), kind))
			}
			d := examine(cmd.Context(), probeApart)
			if err := cmd.Context().Err(); err != nil {
				return err
			}
			if output == "json" {
				return console.WriteJSON(cmd.OutOrStdout(), d)
			}
			d.render(cmd.OutOrStdout())
			return nil
		},
	}
	console.AddOutputFlag(cmd, &output, "table", "table", "json")
	cmd.Flags().StringVar(&kind, "probe", "", "test one backend in this process")
	if err := cmd.Flags().MarkHidden("probe"); err != nil {
		panic(err) // cannot happen: the flag is defined above
	}
	return cmd
}

// explicitPlugin returns the plugin that the environment names.
func explicitPlugin() string { return os.Getenv(backend.EnvPlugin) }

// probeHere opens a backend and, unless it is auto, tests it.
func probeHere(ctx context.Context, kind string) probe {
	b, err := backend.Open(ctx, backend.Config{Kind: kind, Threads: backend.DefaultConfig().Threads}, backend.Options{NoInstall: true})
	if err != nil {
		return probe{Kind: kind, Why: strings.TrimPrefix(err.Error(), "backend: "+kind+": ")}
	}
	p := probe{Kind: b.Kind(), OK: true, Why: strings.TrimPrefix(b.Why(), b.Kind()+": "), Fingerprint: b.Fingerprint().String()}
	if kind != backend.Auto {
		r, err := backend.SelfTest(b)
		p.CompileMS, p.StepUS, p.Error = float64(r.Compile.Microseconds())/1e3, float64(r.Step.Nanoseconds())/1e3, r.Error
		if err != nil {
			p.OK, p.Why = false, err.Error()
		}
	}
	if err := b.Close(); err != nil {
		p.OK, p.Why = false, err.Error()
	}
	return p
}

// probeTimeout allows for a first start of a plugin on a busy machine.
const probeTimeout = time.Minute

// probeApart tests a backend in a separate process, since a plugin that fails can end its process.
func probeApart(ctx context.Context, kind string) probe {
	self, err := os.Executable()
	if err != nil {
		return probe{Kind: kind, Why: err.Error()}
	}
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	var out, errs bytes.Buffer
	cmd := exec.CommandContext(ctx, self, "doctor", "--probe", kind)
	cmd.Args[0] = os.Args[0]
	cmd.Env = append(os.Environ(), backend.EnvPrograms+"=off") // test the compiler, not its cache
	cmd.Stdout, cmd.Stderr = &out, &errs
	var p probe
	if err := cmd.Run(); err != nil {
		return probe{Kind: kind, Why: fmt.Sprintf("the test ended with %v: %s", err, lastLine(errs.String()))}
	}
	if err := json.Unmarshal(out.Bytes(), &p); err != nil {
		return probe{Kind: kind, Why: fmt.Sprintf("the test's answer is not to be read: %v", err)}
	}
	return p
}

func lastLine(s string) string {
	s = strings.TrimSpace(s)
	return s[strings.LastIndexByte(s, '\n')+1:]
}

// examine collects the diagnosis.
func examine(ctx context.Context, test func(context.Context, string) probe) diagnosis {
	d := diagnosis{
		Go: runtime.Version(), OS: runtime.GOOS, Arch: runtime.GOARCH, CPU: cpuModel(), CPUFeatures: backend.CPUFeatures(),
		Cores: runtime.GOMAXPROCS(0), MemoryBytes: backend.Memory(), Cgo: backend.HasCgo(), GPU: backend.HasGPU(),
		Environment: map[string]string{}, Plugins: describePlugins(explicitPlugin()), Programs: describePrograms(), Problems: []problem{},
	}
	for _, name := range environment {
		if v, ok := os.LookupEnv(name); ok {
			d.Environment[name] = v
		}
	}
	d.Auto = test(ctx, backend.Auto)
	for _, kind := range []string{backend.CUDA, backend.CPU, backend.Go} {
		d.Backends = append(d.Backends, test(ctx, kind))
	}
	d.judge()
	d.lookAtCluster(ctx)
	return d
}

// judge lists the problems.
func (d *diagnosis) judge() {
	add := func(what, fix string) { d.Problems = append(d.Problems, problem{what, fix}) }
	found := map[string]*pluginInfo{}
	for i, p := range d.Plugins {
		if found[p.Kind] == nil {
			found[p.Kind] = &d.Plugins[i]
		}
	}
	ok := map[string]bool{}
	why := map[string]string{}
	for _, b := range d.Backends {
		ok[b.Kind], why[b.Kind] = b.OK, b.Why
	}
	if !d.Cgo {
		add("built without cgo: XLA cannot be used", "install a C compiler, then `CGO_ENABLED=1 go build ./cmd/coordinator`")
		return
	}
	if cpu := found[backend.CPU]; cpu == nil {
		add("no XLA plugin for the CPU: runs use pure Go, slower for convolutions and transformers", "coordinator backend install cpu")
	} else if !ok[backend.CPU] {
		fix := fmt.Sprintf("rm %s && coordinator backend install cpu", cpu.Path)
		if d.Environment["XLA_FLAGS"] != "" {
			fix = "unset XLA_FLAGS, and if that is not it: " + fix
		}
		add("xla:cpu does not work: "+why[backend.CPU], fix)
	} else if !cpu.Pinned {
		fix := "coordinator backend install cpu"
		if explicitPlugin() != "" {
			fix = "unset " + backend.EnvPlugin + " && " + fix
		}
		add("the plugin "+cpu.Path+" is not the pinned one: results may differ from other machines'", fix)
	}
	if d.GPU {
		if cuda := found[backend.CUDA]; cuda == nil {
			add("an NVIDIA GPU, but no XLA plugin for it", cmp.Or(backend.OldGPU(), "coordinator backend install cuda13"))
		} else if !ok[backend.CUDA] {
			add("xla:cuda does not work: "+why[backend.CUDA], "nvidia-smi must list the GPU; "+cudaHint())
		}
	}
	if !d.Auto.OK {
		add("auto opens nothing: "+d.Auto.Why, "coordinator backend list")
	}
	const enough = 1 << 30
	if d.MemoryBytes > 0 && d.MemoryBytes < enough {
		add(fmt.Sprintf("%s of memory: compiling with XLA may not fit", gigabytes(d.MemoryBytes)), "backend: {kind: go} in the experiment")
	}
}

func (d diagnosis) render(w io.Writer) {
	t := console.NewTable(w)
	t.AppendRow(table.Row{"system", fmt.Sprintf("%s/%s, %s", d.OS, d.Arch, d.Go)})
	t.AppendRow(table.Row{"CPU", fmt.Sprintf("%s, %d cores", d.CPU, d.Cores)})
	t.AppendRow(table.Row{"instruction sets", strings.Join(d.CPUFeatures, " ")})
	if d.MemoryBytes > 0 {
		t.AppendRow(table.Row{"memory", gigabytes(d.MemoryBytes)})
	}
	t.AppendRow(table.Row{"NVIDIA GPU", console.YesNo(d.GPU)})
	t.AppendRow(table.Row{"built with cgo", console.YesNo(d.Cgo)})
	for _, name := range environment {
		if v, ok := d.Environment[name]; ok {
			t.AppendRow(table.Row{name, v})
		}
	}
	t.AppendRow(table.Row{"compiled programs", d.Programs})
	for _, c := range d.Certificates {
		t.AppendRow(table.Row{"certificate of " + c.Server, c})
	}
	t.SetColumnConfigs([]table.ColumnConfig{{Number: 2, WidthMax: 100, WidthMaxEnforcer: text.WrapSoft}})
	t.Render()
	if len(d.Plugins) > 0 {
		renderPlugins(w, d.Plugins)
	}
	t = console.NewTable(w, "backend", "works", "compile", "step", "gradient error", "")
	for _, p := range d.Backends {
		if p.OK {
			t.AppendRow(table.Row{p.Kind, "yes", fmt.Sprintf("%.0f ms", p.CompileMS), fmt.Sprintf("%.0f µs", p.StepUS), fmt.Sprintf("%.1g", p.Error), ""})
		} else {
			t.AppendRow(table.Row{p.Kind, "no", "", "", "", p.Why})
		}
	}
	t.SetColumnConfigs([]table.ColumnConfig{{Number: 6, WidthMax: 80, WidthMaxEnforcer: text.WrapSoft}})
	t.Render()
	fmt.Fprintf(w, "auto opens %s: %s\n", d.Auto.Kind, d.Auto.Why)
	if len(d.Problems) == 0 {
		fmt.Fprintln(w, "nothing is missing")
	}
	for _, p := range d.Problems {
		fmt.Fprintf(w, "problem: %s\n    fix: %s\n", p.What, p.Fix)
	}
}

func gigabytes(n int64) string { return fmt.Sprintf("%.1f GiB", float64(n)/(1<<30)) }

func cpuModel() string {
	if model, err := procValue("/proc/cpuinfo", "model name"); err == nil {
		return model
	}
	return runtime.GOARCH
}

var errNoKey = errors.New("no such key")

// procValue reads the first "key: value" of a file below /proc.
func procValue(path, key string) (string, error) {
	f, err := os.Open(filepath.FromSlash(path))
	if err != nil {
		return "", err
	}
	defer f.Close()
	s := bufio.NewScanner(f)
	for s.Scan() {
		if k, v, ok := strings.Cut(s.Text(), ":"); ok && strings.TrimSpace(k) == key {
			return strings.TrimSpace(v), nil
		}
	}
	return "", errors.Join(s.Err(), errNoKey)
}

// shownCertificate describes the certificate of a coordinator.
type shownCertificate struct {
	Server  string    `json:"server"` // its URL
	Expires time.Time `json:"expires"`
	Error   string    `json:"error,omitempty"` // why it could not be read
}

// lookTimeout limits the time for reading the certificate of a coordinator.
const lookTimeout = 2 * time.Second

// lookAtCluster reads the certificates of the current cluster's coordinators, if there is one.
func (d *diagnosis) lookAtCluster(ctx context.Context) {
	cluster, err := new(clustercmd.Flags).Access()
	if err != nil || !strings.Contains(strings.Join(cluster.Endpoints, ","), "https://") {
		return // no cluster, or one without certificates
	}
	authorities, err := certs.Load(certs.Files{CA: cluster.CA}, nil)
	if err != nil {
		d.Problems = append(d.Problems, problem{err.Error(), "`coordinator ctx set` names the ca.pem of the cluster"})
		return
	}
	for _, endpoint := range cluster.Endpoints {
		at, err := url.Parse(endpoint)
		if err != nil || at.Scheme != "https" {
			continue
		}
		asking, cancel := context.WithTimeout(ctx, lookTimeout)
		shown, err := authorities.Ask(asking, net.JoinHostPort(at.Hostname(), cmp.Or(at.Port(), "443")))
		cancel()
		one := shownCertificate{Server: endpoint, Expires: shown.Expires}
		if err != nil {
			one.Error = err.Error()
		}
		d.Certificates = append(d.Certificates, one)
		for _, fault := range shown.Faults {
			d.Problems = append(d.Problems, problem{
				What: fmt.Sprintf("the certificate of %s: %s", endpoint, fault),
				Fix:  fmt.Sprintf("coordinator certs renew %s, on the machine with the authority, and copy both files to that coordinator", cmp.Or(shown.Name, "NAME")),
			})
		}
	}
}

func (c shownCertificate) String() string {
	if c.Error != "" {
		return "not known: " + c.Error
	}
	return "until " + c.Expires.Format(time.DateOnly)
}
