package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"slices"
	"strings"
	"sync"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cli/pipe"
	"github.com/kelvin-ebm/kelvin/internal/cli/process"
	"github.com/kelvin-ebm/kelvin/internal/cluster/runjob"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/internal/training/ownloop"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

const chainsName = "chains"

// numberBytes is the size of a number in the shared memory.
const numberBytes = 4

// chainsSession answers the requests of a kelvin.Chains.
type chainsSession struct {
	cmd                      *cobra.Command
	file, memoryPath, folder string
	state                    string
	group, replicas, card    int
	backend                  backendFlags

	chains   *ownloop.Chains
	warnings warningLines

	// memory is the file that both processes share. It has weights [P], states [rungs·chains·dim] and contexts [chains·context], in float32.
	memory           *os.File
	mapping          *files.Mapped // of memory; nil before the first weights, and where the system has none
	theta            []float32     // [P], a part of the mapping, or else where the weights are read to
	ladder, width    int           // numbers of the states of a ladder, and of its context
	states, contexts int64         // where these begin in memory, in bytes
	started          bool
}

// newChainsCommand is hidden: it serves the Python package, which comes with the same version of the program.
func newChainsCommand() *cobra.Command {
	var s chainsSession
	cmd := &cobra.Command{
		Use:   chainsName + " EXPERIMENT --memory FILE --constants DIR",
		Short: "Keep the chains of an experiment for a training loop in another program",
		Long: `Keep the chains of an experiment, and answer requests as the command session does. The other program trains: it puts
weights, states and contexts into a file that it has mapped, and gets the negatives there.`,
		Example: "  coordinator chains experiment.yaml --memory /dev/fd/3 --constants model < requests.jsonl",
		Hidden:  true,
		Args:    console.ExactlyOneFile,
		RunE: func(cmd *cobra.Command, args []string) error {
			s.cmd, s.file = cmd, args[0]
			return s.run()
		},
	}
	f := cmd.Flags()
	f.StringVar(&s.memoryPath, "memory", "", "the shared `file`")
	f.StringVar(&s.folder, "constants", "", "`folder` that gets the base of the model")
	f.IntVar(&s.group, "group", 0, "which random numbers of the seed these chains get")
	f.IntVar(&s.replicas, "replicas", 1, "processes that share the shards")
	f.IntVar(&s.card, "card", -1, "index of the visible GPU that has the caller's network; -1 if it is on none")
	f.StringVar(&s.state, "state", "", "`file` with a saved state, whose base and reference the chains get")
	s.backend.add(cmd)
	s.backend.addParams(cmd, "a model whose base is kept")
	return cmd
}

// chainsReady is the first line of the output.
type chainsReady struct {
	Params   []chainsParam `json:"params"`
	Rungs    int           `json:"rungs"`
	Chains   int           `json:"chains"`
	Dim      int           `json:"dim"`
	Context  int           `json:"context"`
	Backend  string        `json:"backend"`
	Warnings []string      `json:"warnings"`
	// Variables give another program the same card, and the same share of its memory.
	Variables map[string]string `json:"variables"`
}

type chainsParam struct {
	Name  string `json:"name"`
	Shape []int  `json:"shape"`
}

func (s *chainsSession) run() (err error) {
	process.LimitLargeGarbage()
	cfg, err := recipes.Load(s.file, nil)
	if err != nil {
		return console.AsUsage(err)
	}
	if err := s.backend.override(cfg); err != nil {
		return err
	}
	cfg = recipes.WithStart(cfg, "gaussian", datasets.Affine{}) // A loop may have trained its network on that base already.
	cfg = recipes.WithOwnLoop(cfg, cfg.Model.Base == "flat")
	if cfg.Model.Blend {
		return console.UsageErrorf("model.blend: true, but the chains of a loop sample the network that it trains: leave the key out")
	}
	m, err := model.BuildWarm(cfg, model.Own{}, s.backend.params)
	if err == nil && s.state != "" {
		m, err = ownloop.ModelFor(m, s.state)
	} else if err == nil {
		err = model.RefuseWrongResult(m)
	}
	if err == nil {
		err = m.CheckMemory(hostmem.Limit())
	}
	if err != nil {
		return err
	}
	if s.memory, err = os.OpenFile(s.memoryPath, os.O_RDWR, 0); err != nil {
		return console.FlagErrorf("--memory", "%w", err)
	}
	defer s.memory.Close()
	if err := takeCard(s.card); err != nil {
		return err
	}
	b, err := backend.Open(s.cmd.Context(), m.Config.Backend, s.backend.until(s.cmd))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	if s.chains, err = ownloop.New(m, b, ownloop.Options{Group: s.group}); err != nil {
		return console.AsUsage(m.Config.Misfit(err))
	}
	defer s.chains.Close()
	if err := s.chains.WriteConstants(s.folder); err != nil {
		return err
	}
	if s.replicas > 1 {
		// These are child processes also under a launcher, whose other tasks have chains of their own.
		replicas := &samplingReplicas{size: s.replicas, ctx: s.cmd.Context(), notes: sessionCall{ctx: s.cmd.Context(), notes: &s.warnings}}
		defer replicas.close()
		if err := s.share(replicas, m, b); err != nil {
			return err
		}
	}
	ready := s.describe(m)
	ready.Backend, ready.Variables = b.Kind(), cardVariables()
	ready.Warnings = slices.Concat(cfg.Notes(), model.DescribeCoordinates(m), model.StartsElsewhere(m, s.backend.params), deviceWarnings(m.Config.Backend, b, s.card >= 0))
	for i, text := range ready.Warnings {
		ready.Warnings[i] = console.CallerOf(s.cmd).Restate(text)
	}
	if err := s.write(ready); err != nil {
		return err
	}
	return answerAll(s.cmd.Context(), s.cmd, polled(s.cmd.InOrStdin()), func(ctx context.Context, r pipe.Request) error { return s.write(s.answer(ctx, r)) })
}

// polled returns standard input, if that is a pipe, as a file that Go's poller waits for. After every blocking read the scheduler's monitor
// would wake every 20 µs again (sysmon in runtime/proc.go), which takes a fourteenth of a small step.
func polled(in io.Reader) io.Reader {
	if in != io.Reader(os.Stdin) {
		return in
	}
	if info, err := os.Stdin.Stat(); err != nil || info.Mode()&os.ModeNamedPipe == 0 || syscall.SetNonblock(syscall.Stdin, true) != nil {
		return in
	}
	return os.NewFile(uintptr(syscall.Stdin), os.Stdin.Name())
}

// share starts the other replicas, and gives them to the chains.
func (s *chainsSession) share(replicas *samplingReplicas, m *model.Model, b *backend.Backend) error {
	files := samplejob.Files{}
	trained, err := runjob.Describe(m, nil, files)
	if err != nil {
		return err
	}
	s.chains.Replicas, err = replicas.start(b, &samplejob.Sampling{Trained: trained, CutEvery: posterior.SaveInterval.Seconds()}, files)
	return err
}

// describe returns the shapes of the chains, and divides the shared memory by them.
func (s *chainsSession) describe(m *model.Model) chainsReady {
	ready := chainsReady{Rungs: m.Config.Tempering.Rungs, Chains: m.Config.Tempering.Chains, Dim: m.Data.Dim, Context: m.Contexts().Dim()}
	for _, p := range m.Network.Params() {
		ready.Params = append(ready.Params, chainsParam{p.Name, append([]int{}, p.Shape...)})
	}
	s.ladder, s.width = ready.Rungs*ready.Dim, ready.Context
	s.states = numberBytes * int64(models.NumParams(m.Network))
	s.contexts = s.states + numberBytes*int64(ready.Chains)*int64(s.ladder)
	return ready
}

func (s *chainsSession) write(object any) error {
	raw, err := json.Marshal(object)
	if err != nil {
		return err
	}
	return console.Printf(s.cmd.OutOrStdout(), "%s\n", raw)
}

// chainsRequest is a line of the input. The first call is start.
type chainsRequest struct {
	ID   int    `json:"id"`
	Call string `json:"call"`
	// Weights has the first number in the shared memory that has changed, and the one after the last. States and Contexts are the numbers
	// of ladders for which it has these.
	Weights  [2]int `json:"weights"`
	States   int    `json:"states"`
	Contexts int    `json:"contexts"`

	Scans int      `json:"scans"` // of a measurement
	Path  string   `json:"path"`  // of a saved state, or of a run
	Set   []string `json:"set"`   // keys of the run's experiment, as for --set
}

func (r chainsRequest) hasWeights() bool { return r.Weights[0] != r.Weights[1] }

// chainsAnswer is the line of the output for a request.
type chainsAnswer struct {
	ID       int      `json:"id"`
	Result   any      `json:"result,omitempty"`
	Error    *failure `json:"error,omitempty"`
	Warnings []string `json:"warnings,omitempty"`
}

func (s *chainsSession) answer(ctx context.Context, line pipe.Request) chainsAnswer {
	var r chainsRequest
	var result any
	err := line.Err
	if err == nil {
		err = json.Unmarshal(line.Line, &r)
	}
	if err == nil {
		result, err = s.do(ctx, r)
	}
	if err == nil {
		return chainsAnswer{ID: r.ID, Result: result, Warnings: s.warnings.take()}
	}
	one := failures(s.cmd, console.CallerOf(s.cmd), err)[0]
	one.Text = withMemoryAdvice(one.Text)
	if one.Exit = 0; errors.Is(err, ownloop.ErrNotFinite) {
		one.Code = codeDiverged
	}
	return chainsAnswer{ID: r.ID, Error: &one, Warnings: s.warnings.take()}
}

// do does the work of a request. Its result is sent as JSON, and states are in the shared memory.
func (s *chainsSession) do(ctx context.Context, r chainsRequest) (any, error) {
	states, contexts, err := s.readArrays(r)
	switch {
	case err != nil:
		return nil, err
	case r.Call == "start":
		err = s.chains.Start(s.theta, contexts)
		s.started = err == nil
		return nil, err
	case !s.started:
		return nil, console.UsageErrorf("call: %q, want start first", r.Call)
	case r.hasWeights():
		if err := s.chains.SetWeights(s.theta, r.Weights[0], r.Weights[1]); err != nil {
			return nil, err
		}
	}
	switch r.Call {
	case "wait": // its answer follows those of all earlier requests
		return nil, nil
	case "step":
		return nil, s.writeStates(s.chains.Step(ctx, states, contexts))
	case "states":
		return nil, s.writeStates(s.chains.States())
	case "set_states":
		return nil, s.chains.SetStates(states)
	case "energies":
		return s.energies(ctx)
	case "metrics":
		lines := []json.RawMessage{}
		for _, rec := range s.chains.Records() {
			lines = append(lines, rec.Line())
		}
		return lines, nil
	case "diagnose":
		return s.chains.Diagnose(ctx, r.Scans)
	case "log_z":
		return s.logZ(ctx, r.Scans)
	case "save":
		return nil, s.chains.Save(r.Path)
	case "load": // The result says whether it has; if not, the state needs a program that was started with it.
		if err := s.chains.Load(r.Path); !errors.Is(err, ownloop.ErrOtherFit) {
			return true, err
		}
		return false, nil
	case "run":
		return nil, s.writeRun(r.Path, r.Set)
	}
	return nil, console.UsageErrorf("call: %q is not known", r.Call)
}

// readArrays reads what a request has put into the shared memory. Arrays that it lacks are nil.
func (s *chainsSession) readArrays(r chainsRequest) (states, contexts []float32, err error) {
	read := func(into []float32, at int64) []float32 {
		if len(into) == 0 || err != nil {
			return nil
		}
		_, err = s.memory.ReadAt(engine.Bytes(into), at)
		return into
	}
	if r.hasWeights() {
		err = s.readWeights()
	}
	if r.States < 0 || r.Contexts < 0 {
		return nil, nil, console.UsageErrorf("states %d, contexts %d: want 0 or more", r.States, r.Contexts)
	}
	states = read(make([]float32, r.States*s.ladder), s.states)
	contexts = read(make([]float32, r.Contexts*s.width), s.contexts)
	return states, contexts, err
}

// readWeights makes theta the weights in the shared memory, if possible without a copy. The other program has set the length of the file
// before its first request, and does not write while it waits for an answer.
func (s *chainsSession) readWeights() (err error) {
	if s.theta == nil {
		if m, err := files.Map(s.memory); err == nil && int64(m.Len()) >= s.states {
			s.mapping = m
		} else {
			s.theta = make([]float32, s.states/numberBytes)
		}
	}
	if s.mapping != nil {
		s.theta, err = engine.Numbers[float32](s.mapping.Bytes()[:s.states])
	} else {
		_, err = s.memory.ReadAt(engine.Bytes(s.theta), 0)
	}
	return err
}

// writeStates puts states into the shared memory, unless there is an error in their place.
func (s *chainsSession) writeStates(x []float32, err error) error {
	if err == nil {
		_, err = s.memory.WriteAt(engine.Bytes(x), s.states)
	}
	return err
}

// energies returns those of the negatives, and puts these and their contexts into the shared memory.
func (s *chainsSession) energies(ctx context.Context) (any, error) {
	if err := s.writeStates(s.chains.Negatives()); err != nil {
		return nil, err
	}
	if _, err := s.memory.WriteAt(engine.Bytes(s.chains.Contexts()), s.contexts); err != nil {
		return nil, err
	}
	energies, err := s.chains.TargetEnergies(ctx)
	return numbersOrNull(energies...), err
}

func (s *chainsSession) logZ(ctx context.Context, scans int) (any, error) {
	all, err := s.chains.LogZ(ctx, scans)
	var out []map[string]any
	for _, z := range all {
		out = append(out, map[string]any{"numbers": numbersOrNull(z.Value, z.Error), "doubt": z.Doubt, "beyond_wall": z.BeyondWall, "samples": z.Samples})
	}
	return out, err
}

func (s *chainsSession) writeRun(dir string, sets []string) error {
	if s.chains.Steps() == 0 {
		return console.UsageErrorf("the chains have made no step, and a run needs at least one")
	}
	cfg, err := recipes.Load(s.file, append(sets, fmt.Sprintf("train.steps=%d", s.chains.Steps())))
	if err != nil {
		return console.AsUsage(err)
	}
	return s.chains.WriteRun(cfg, dir, replica.Version())
}

// numbersOrNull returns numbers for JSON, which has none that are not finite.
func numbersOrNull(numbers ...float64) []*float64 {
	out := make([]*float64, len(numbers))
	for i, v := range numbers {
		if !math.IsNaN(v) && !math.IsInf(v, 0) {
			out[i] = &v
		}
	}
	return out
}

// warningLines collects what other goroutines say about the replicas, for the next answer.
type warningLines struct {
	mu    sync.Mutex
	lines []string
}

func (w *warningLines) Write(line []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.lines = append(w.lines, strings.TrimSpace(string(line)))
	return len(line), nil
}

func (w *warningLines) take() (lines []string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	lines, w.lines = w.lines, nil
	return lines
}
