package cli

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cli/pipe"
	"github.com/kelvin-ebm/kelvin/internal/cli/process"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

const (
	sessionName = "session"
	// maxSamplesPerRequest limits the number of samples that a request asks for.
	maxSamplesPerRequest = 10_000_000
)

// kept is what a session keeps open between requests: a run, or an energy from a file.
type kept struct {
	device   *backend.Backend
	asked    *query.Model
	run      *runs.Run            // nil for an energy from a file
	model    *sampling.FileEnergy // nil for a run
	points   *engine.Evaluator    // of the model
	programs *engine.Programs     // compiled programs for sampling
	// sections has how sent files are read by default, by their format. Finding that takes longer than the energy of a row.
	sections map[string]datasets.Config
}

type keptKey struct{}

// keptFor returns what the session keeps for the command; nil outside of a session.
func keptFor(cmd console.Call) *kept {
	k, _ := cmd.Context().Value(keptKey{}).(*kept)
	return k
}

func newSessionCommand() *cobra.Command {
	var dir string
	var energy energyFlags
	var b backendFlags
	cmd := &cobra.Command{
		Use:   sessionName + " --run DIR | --model FILE",
		Short: "Answer requests of another program about one model",
		Long: `Keep a model on the device and answer requests of another program. Each line of standard input is a request, and each line
of standard output an answer, both JSON objects. The calls are commands, and their fields are the flags, with _ instead of -:

  {"id": 1, "call": "energy", "points": "x.npy", "gradient": true, "out": "e.npz"}    as coordinator energies
  {"id": 2, "call": "sample", "samples": 1000, "seed": 7, "out": "s.npz"}              as coordinator sample
  {"id": 3, "call": "fill", "points": "gaps.csv", "out": "filled.csv"}                 as coordinator fill
  {"id": 4, "call": "log_prob", "points": "x.npy", "out": "p.npz"}                     as coordinator energies --log-prob
  {"id": 5, "call": "mutants", "table": "scan.csv", "out": "scores.csv"}               as coordinator mutants
  {"id": 6, "call": "contacts", "out": "pairs.csv"}                                    as coordinator contacts
  {"id": 7, "call": "predict", "points": "contexts.csv", "out": "p.npz"}               as coordinator predict

An answer has the id and either result or error; the session continues after an error. The first line says that the model is
ready. Requests are answered one after another, until standard input ends. A request can have at most 1 MiB and ask for at
most 10 million samples.

Files may come through the pipe instead: before the request, each as a line @NAME LENGTH and so many bytes, at most 16 files and
16 GiB. Rows are .npy, .jsonl or .fasta, and the tables of mutants and contacts .csv. With "out": "-" the answer lists its arrays
with name, dtype and shape, and their bytes follow its line; those of dtype str are in text instead.`,
		Example: `  coordinator session --run runs/two-moons < requests.jsonl
  coordinator session --model energy.onnx --dim 3 < requests.jsonl`,
		Args: console.NoArgs,
	}
	f := cmd.Flags()
	f.StringVar(&dir, "run", "", "the folder of a run")
	f.StringVar(&energy.model, "model", "", modelUse)
	f.IntVar(&energy.dim, "dim", 0, "coordinates of a point, with --model, if the file leaves it open")
	f.StringArrayVar(&energy.sets, "set", nil, "what the file leaves open, `key=value`, such as states=spins; may be given several times")
	b.add(cmd)
	b.addParams(cmd, "instead of the run's, with --run; those of the .mlir of JAX, with --model")
	cmd.RunE = func(cmd *cobra.Command, _ []string) (err error) {
		if (dir == "") == (energy.model == "") {
			return console.UsageErrorf("want one of --run DIR and --model FILE")
		}
		if dir != "" && (energy.dim != 0 || energy.sets != nil) {
			return console.FlagErrorf("--dim, --set", "work only with --model; a run has its own model")
		}
		s := &session{cmd: cmd, out: bufio.NewWriter(usertext.Unguard(cmd.OutOrStdout())), source: "run", path: dir}
		var free func() error
		if dir != "" {
			s.kept, free, err = keepRun(cmd, dir, b)
		} else {
			s.source, s.path = "model", energy.model
			s.kept, free, err = keepModel(cmd, &energy, b)
		}
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, free()) }()
		s.sections = map[string]datasets.Config{}
		return s.serve(cmd.Context(), polled(cmd.InOrStdin()))
	}
	return cmd
}

func keepRun(cmd *cobra.Command, dir string, b backendFlags) (*kept, func() error, error) {
	b.withoutRows = true
	run, err := openRun(cmd, dir, b)
	if err != nil {
		return nil, nil, err
	}
	same, free := run.Keep()
	k := &kept{device: run.Backend, asked: query.OfRun(same, b.runOptions(cmd)), run: same}
	k.asked.Notes = cmd.ErrOrStderr()
	return k, func() error {
		k.asked.Close()
		return free()
	}, nil
}

func keepModel(cmd *cobra.Command, e *energyFlags, b backendFlags) (*kept, func() error, error) {
	settings, sampler, err := e.overrides(cmd)
	if err != nil {
		return nil, nil, err
	}
	if len(sampler) > 1 { // its kind is always there
		return nil, nil, console.FlagErrorf("--set", "sampler.%s: set it in the request that draws", sampler[1])
	}
	k := &kept{programs: &engine.Programs{}}
	if k.model, err = readModel(cmd, e.model, sampling.EnergyFileOptions{Dim: e.dim, Weights: b.params, Settings: settings}, 0); err != nil {
		return nil, nil, err
	}
	if k.device, err = b.open(cmd); err != nil {
		return nil, nil, err
	}
	const usual = 256 // points per call; more are processed in parts
	if k.points, err = k.model.Evaluator(k.device, usual); err != nil {
		return nil, nil, errors.Join(err, k.device.Close())
	}
	k.asked = query.OfFile(k.device, e.model, k.model, k.points)
	return k, func() error {
		k.points.Close()
		k.programs.Close()
		return k.device.Close()
	}, nil
}

// session answers requests about what is kept.
type session struct {
	*kept
	cmd *cobra.Command
	out *bufio.Writer
	// source is the flag that named the model, run or model, and path its value.
	source, path string
}

// ready is the first line of the output.
type ready struct {
	Event   string `json:"event"`
	Name    string `json:"name"`
	Dim     int    `json:"dim"`
	Backend string `json:"backend"`
	Version string `json:"version"`
	// Step is that of a run's weights.
	Step int `json:"step,omitempty"`
	// Shape is that of a run's rows, and Columns are their names as a file has them, if they have any.
	Shape   []int    `json:"shape,omitempty"`
	Columns []string `json:"columns,omitempty"`
	// Context is left out unless the model is conditional.
	Context *readyContext `json:"context,omitempty"`
	// Flow is left out unless the network is a vector field that a flow follows.
	Flow *query.FlowPath `json:"flow,omitempty"`
}

// readyContext has the shapes of a conditional model.
type readyContext struct {
	Shape    []int    `json:"shape"`             // of a context
	Columns  []string `json:"columns"`           // of its numbers, with column=value for an indicator; null without names
	RowShape []int    `json:"row_shape"`         // of y
	Classes  bool     `json:"classes,omitempty"` // a context may be given as a label
	// FittedLogZ is a part of the energy; it is left out if the model is not normalised.
	FittedLogZ *evaluate.FittedLogZ `json:"fitted_log_z,omitempty"`
}

// answer is the line of the output for a request.
type answer struct {
	ID     json.RawMessage `json:"id"` // null if the request had no readable id
	Result json.RawMessage `json:"result,omitempty"`
	Error  *failure        `json:"error,omitempty"`
	// Arrays describes the arrays, which follow the line.
	Arrays []pipe.Description `json:"arrays,omitempty"`
	arrays []datasets.Array
}

func (s *session) serve(ctx context.Context, in io.Reader) error {
	first := ready{Event: "ready", Backend: s.device.Kind(), Version: replica.Version()}
	if c := s.asked.Context(); c != nil {
		first.Context = &readyContext{c.Shape, s.asked.ContextColumns(), s.run.Parts.Data.Shape, s.run.Parts.Config.Data.HasLabelContext(), s.asked.FittedLogZ()}
	}
	if s.run != nil {
		first.Flow = s.asked.DescribeFlow()
		first.Name, first.Dim, first.Step = s.run.Parts.Config.Name, s.run.Parts.Data.Dim, s.run.Trainer.Step()
		first.Shape, first.Columns = s.run.Parts.Data.Shape, datasets.FileColumns(s.run.Parts.Data.Columns, s.run.Parts.Data.Categories)
	} else {
		first.Name, first.Dim = s.model.Name, s.model.Energy.Dim()
	}
	if err := s.write(first, nil); err != nil {
		return err
	}
	return answerAll(ctx, s.cmd, in, func(ctx context.Context, r pipe.Request) error {
		a := s.answer(ctx, r)
		return s.write(a, a.arrays)
	})
}

// answerAll calls answer for one request after another, until the input or ctx ends. Its error means that the reader has ended, or
// that the input cannot be divided into requests.
func answerAll(ctx context.Context, cmd console.Call, in io.Reader, answer func(context.Context, pipe.Request) error) error {
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)
	lines := make(chan pipe.Request)
	go func() {
		defer close(lines)
		forwardRequests(ctx, in, lines)
		if with, _ := cmd.Flags().GetBool("end-with-parent"); with { // cancel the running work
			end(errParent)
		}
	}()
	for {
		select {
		case <-ctx.Done():
			return nil
		case r, more := <-lines:
			if !more {
				return nil
			}
			if err := answer(ctx, r); err != nil {
				return err
			}
			if errors.Is(r.Err, pipe.ErrOutOfStep) {
				return r.Err
			}
		}
	}
}

func (s *session) write(object any, arrays []datasets.Array) error {
	raw, err := json.Marshal(object)
	if err != nil {
		return err
	}
	return pipe.WriteAnswer(s.out, usertext.Printable(string(raw)), arrays)
}

// forwardRequests sends the requests of the input to the channel until one of the input and ctx ends.
func forwardRequests(ctx context.Context, in io.Reader, to chan<- pipe.Request) {
	requests := pipe.NewReader(in)
	for r, ok := requests.Read(); ok; r, ok = requests.Read() {
		if r.Err != nil {
			r.Err = console.UsageError{Err: r.Err}
		}
		select {
		case to <- r:
		case <-ctx.Done():
			return
		}
	}
}

// operation is a typed request. Its fields are the flags of the command that does the same.
type operation interface {
	bind(cmd console.Call)                // names the fields, and sets their defaults
	answer(cmd console.Call) (any, error) // does the work; the result is sent as JSON
}

// onPoints is an operation that needs a file of points, which is the argument of its command.
type onPoints interface{ setPoints(file string) }

// withSessionFields is an operation with fields that are no flags of its command.
type withSessionFields interface{ bindSession(cmd console.Call) }

// operations has the calls of a session.
var operations = map[string]func() operation{
	"energy":   func() operation { return &energiesRequest{} },
	"log_prob": func() operation { return &energiesRequest{asked: query.ScoreRequest{LogProb: true}} },
	"mutants":  func() operation { return &mutantsRequest{} },
	"contacts": func() operation { return &contactsRequest{} },
	"fill":     func() operation { return &fillRequest{} },
	"predict":  func() operation { return &predictRequest{} },
	"sample":   func() operation { return &sampleRequest{} },
}

// given lists the flags that the session has already, or that have no meaning in it.
var given = []string{"run", "model", "energy", "params", "dim", "backend", "no_install", "events", "output", "help", "invariance_test"}

func (s *session) answer(ctx context.Context, r pipe.Request) (a answer) {
	caller := console.CallerOf(s.cmd)
	fail := func(err error) answer {
		one := failures(s.cmd, caller, err)[0]
		one.Exit = 0
		return answer{ID: a.ID, Error: &one}
	}
	defer func() {
		if r := recover(); r != nil { // a panic in a request must not end the session
			a = fail(fmt.Errorf("internal: %v", r))
		}
	}()
	if r.Err != nil {
		return fail(r.Err)
	}
	var fields map[string]any
	d := json.NewDecoder(bytes.NewReader(r.Line))
	d.UseNumber()
	if err := d.Decode(&fields); err != nil || fields == nil || d.More() {
		return fail(console.UsageErrorf("%.60q is not a JSON object: give a line such as {\"id\": 1, \"call\": \"sample\", \"samples\": 100, \"out\": \"s.npz\"}", r.Line))
	}
	if id, has := fields["id"]; has {
		a.ID, _ = json.Marshal(id)
	}
	name, _ := fields["call"].(string)
	newOperation, known := operations[name]
	if !known {
		return fail(console.UsageErrorf("call: %q, want %s", name, console.OneOf(slices.Sorted(maps.Keys(operations)))))
	}
	op := newOperation()
	asked := sessionCall{context.WithValue(ctx, keptKey{}, s.kept), pflag.NewFlagSet(name, pflag.ContinueOnError), s.cmd.ErrOrStderr(), &piped{files: r.Files}}
	op.bind(asked)
	if more, has := op.(withSessionFields); has {
		more.bindSession(asked)
	}
	if err := s.decode(fields, op, asked.flags); err != nil {
		return fail(err)
	}
	caller = console.CallerOf(asked)
	points, _ := fields["points"].(string)
	if err := checkOutputs(name, asked.flags, []string{points}); err != nil {
		return fail(err)
	}
	result, err := op.answer(asked)
	if errors.Is(err, context.Canceled) && !errors.Is(err, runs.ErrInterrupted) {
		err = errNothingKept
	}
	if err == nil {
		a.Result, err = json.Marshal(result)
	}
	if err == nil {
		a.arrays = asked.piped.arrays
		a.Arrays, err = pipe.Describe(a.arrays)
	}
	if err != nil {
		return fail(err)
	}
	return a
}

// decode sets the fields of an operation, which it has bound to flags, and the model of the session.
func (s *session) decode(fields map[string]any, op operation, flags *pflag.FlagSet) error {
	process.WarnOfRepeatedFlags(flags, s.cmd.ErrOrStderr)
	withPoints, needsPoints := op.(onPoints)
	if n, is := fields["samples"].(json.Number); is {
		if n, err := n.Int64(); err != nil || n > maxSamplesPerRequest {
			return console.UsageErrorf("samples: %v, want at most %d in one request", fields["samples"], maxSamplesPerRequest)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		flag := strings.ReplaceAll(key, "_", "-")
		switch {
		case key == "id" || key == "call" || key == "points" && needsPoints:
			continue
		case key == "gradient":
			flag = "gradients"
		case slices.Contains(given, strings.ReplaceAll(key, "-", "_")):
			return console.UsageErrorf("%s: is fixed when the session begins: leave this field out", key)
		}
		if flags.Lookup(flag) == nil {
			return advice.WithFlag("--"+flag, console.UsageErrorf("unknown flag: --%s", flag))
		}
		values, several := fields[key].([]any)
		if !several {
			values = []any{fields[key]}
		}
		for _, v := range values {
			switch v.(type) {
			case string, json.Number, bool:
				if err := flags.Set(flag, fmt.Sprint(v)); err != nil {
					return console.UsageError{Err: err}
				}
			default:
				return console.UsageErrorf("%s: want text, a number, true or false, or a list of these", key)
			}
		}
	}
	if err := checkLimits(flags); err != nil {
		return err
	}
	if needsPoints {
		file, _ := fields["points"].(string)
		if file == "" {
			return console.UsageErrorf("points: missing, give the path of a file with points")
		}
		withPoints.setPoints(file)
	}
	if out, _ := fields["out"].(string); out == "" {
		return console.UsageErrorf("out: missing, want the path of an npz file for the arrays")
	}
	if flags.Lookup(s.source) == nil {
		return console.UsageErrorf("call: %s does not work in a session with --%s", flags.Name(), s.source)
	}
	return flags.Set(s.source, s.path)
}
