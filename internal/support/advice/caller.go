package advice

import (
	"context"
	"slices"
	"strings"
)

// Language is a front end.
type Language int

// The front ends. Stored texts have none: they name keys as an experiment has them, and no other call.
const (
	Stored Language = iota
	Command
	Python
	Go
)

// Task is what a caller has asked for.
type Task string

// The tasks.
const (
	Train          Task = "train"
	Resume         Task = "resume"
	Evaluate       Task = "evaluate"
	SampleRun      Task = "sample_run"
	SampleEnergy   Task = "sample_energy"
	SampleGiven    Task = "sample_given" // a conditional distribution or a product
	SampleFixed    Task = "sample_fixed" // the same, on a ladder that belongs to the model
	DiagnoseRun    Task = "diagnose_run"
	DiagnoseEnergy Task = "diagnose_energy"
	OwnLoop        Task = "own_loop"
	Ask            Task = "ask" // anything else
)

// Caller is a command, a method of Python or a function of Go. The zero value gives the texts that are stored.
type Caller struct {
	Language    Language
	Task        Task
	Run         string // the run's folder as a word of the shell; "" if it is not known
	LimitsScans bool   // the command sample has got --scans, which a longer measurement must raise too
}

// For returns the caller of another task in the same language.
func (c Caller) For(task Task) Caller { return Caller{Language: c.Language, Task: task, Run: c.Run} }

type callerKey struct{}

// WithCaller returns a context whose notes are for a caller.
func WithCaller(ctx context.Context, c Caller) context.Context {
	return context.WithValue(ctx, callerKey{}, c)
}

// CallerOf returns the caller of a context, or the zero value.
func CallerOf(ctx context.Context) Caller {
	c, _ := ctx.Value(callerKey{}).(Caller)
	return c
}

// names has the name of a setting or a call on the command line, in Python and in Go; "" where there is none. With a dot in lower case it is
// a key of an experiment. In a call, {} stands for a setting.
type names [3]string

func (n names) in(l Language) string { return n[max(l, Command)-Command] }

const trainingSections = "averaging backend buffer data evaluate loss model optimizer sampler tempering train"

// tasks says what each task takes.
var tasks = map[Task]struct {
	takes  string           // options, keys and whole sections
	call   names            // with a setting; see [Caller.spellCall]
	own    map[string]names // in place of those in options
	others []Task           // that may take what this one lacks
}{
	Train: {trainingSections + " accept out params resume", names{"train FILE {}", "kelvin.train(..., {})", "kelvin.Train with {}"}, trainingNames, []Task{Evaluate}},
	Resume: {"train.steps train.epochs train.max_time train.patience model.blend data.path accept resume",
		names{"resume DIR {}", "kelvin.train(..., resume=True, {})", "kelvin.Train with Options.Resume and {}"}, trainingNames, nil},
	Evaluate: {"sampler evaluate tempering.rungs tempering.chains scans burn path", names{"evaluate --run DIR --save {}", "run.evaluate(save=True, {})", "Model.Evaluate with Save and {}"},
		map[string]names{"scans": {"--measure", "measure", "evaluate.measure"}, "burn": {"--scans", "scans", "evaluate.scans"}, "tempering.chains": {"--chains"}}, []Task{Train}},
	SampleRun: {"sampler tempering.rungs tempering.chains scans burn path", names{"sample --run DIR {}", "run.sample({})", "Model.Sample with {}"},
		map[string]names{"tempering.rungs": {"--rungs", "rungs"}, "starts": {"--starts", "starts", "WithStarts or WithStartsAtData"}}, []Task{Evaluate, Train}},
	SampleEnergy:   {"sampler tempering scans burn reference-std time max-calls starts seed accept", names{"sample --model FILE {}", "kelvin.sample(..., {})", "kelvin.Sample with {}"}, nil, nil},
	SampleGiven:    {"sampler tempering scans burn seed accept", names{"sample --run DIR --given COLUMN=VALUE {}"}, nil, []Task{Train}},
	SampleFixed:    {"scans burn seed", names{"sample --run DIR --given COLUMN=VALUE {}"}, nil, []Task{Train}},
	DiagnoseRun:    {"scans burn path", names{"tempering diagnose --run DIR {}"}, diagnosisNames, []Task{SampleRun, Train}},
	DiagnoseEnergy: {"sampler tempering scans burn reference-std time seed", names{"tempering diagnose --model FILE {}"}, diagnosisNames, []Task{SampleEnergy}},
	OwnLoop:        {"sampler tempering buffer model backend scans accept", names{"chains FILE {}"}, map[string]names{AcceptKey: {AcceptKey}}, []Task{Train}},
	Ask:            {"", names{"COMMAND {}"}, map[string]names{"scans": {"--scans", "scans", "Scans"}, "out": {"", "path", "path"}}, []Task{Evaluate, Train}},
}

var (
	trainingNames  = map[string]names{"train.steps": {"", "steps"}, "seed": {"--seed", "seed", "Options.Seed"}, "params": {"--params", "warm_start", "train.params"}, AcceptKey: {AcceptKey}}
	diagnosisNames = map[string]names{"scans": {"--scans", "scans"}, "burn": {"--adapt-scans"}}
)

// ownLoopWords replaces the remedies that are up to the user's own loop.
var ownLoopWords = map[string]string{
	"optimizer.lr": "a smaller learning rate",
	"train.steps":  "more steps",
	"path":         "use short_run=True, or kelvin.train, whose ladders can have noise levels or past models",
}

// flagKeys has the flags of samplings that are short for a key.
var flagKeys = map[string]string{"steps": "sampler.steps", "step-size": "sampler.step_size", "sampler": "sampler.kind", "chains": "tempering.chains", "rungs": "tempering.rungs"}

// options has the settings that are no keys, by their flag. That is also their name on the command line, unless they have another there.
var options = map[string]names{
	"scans": {"--min-scans", "scans", "WithScans"}, "min-scans": {"", "scans", "WithScans"}, "samples": {"", "n", "n"}, "seed": {"", "seed", "WithSeed"},
	"set": {"", "a section", "WithSet"}, "replicas": {"", "replicas", "replicas"}, "backend": {"", "backend.kind", "backend.kind"}, AcceptKey: {"--accept", AcceptKey, AcceptKey},
	"run": {"", "a trained model", "a trained model"}, "energy": {"", "a built-in energy", "a built-in energy"}, "model": {"", "your own energy", "your own energy"},
	// trainings
	"out": {"", "out=...", "Options.Dir"}, "resume": {"", "resume=True", "Options.Resume"},
	"evaluate": {"`coordinator evaluate --save`", "run.evaluate(save=True)", "Model.Evaluate with Save"}, "save": {"", "save", "Save"},
	"server": {"", "server"}, "token-file": {"", "token_file"}, "ca": {"", "ca"}, "name": {"", "name"}, "min-replicas": {"", "min_replicas"},
	// posteriors
	"time": {"", "time", "Posterior.Time"}, "max-calls": {"", "max_calls", "Posterior.MaxCalls"}, "ess": {"", "ess", "Posterior.ESS"},
	"log-z-error": {"", "log_z_error", "Posterior.LogZError"}, "starts": {"", "starts", "Posterior.Starts"}, "prior": {"", "prior", "Posterior.Prior"},
	"lower": {"", "bounds", "Posterior.Lower"}, "upper": {"", "bounds", "Posterior.Upper"}, "periodic": {"", "periodic", "Posterior.Periodic"},
	"names": {"", "names", "Posterior.Names"}, "no-gradients": {"", "gradient=False", "Posterior.NoGradients"},
	"reference-std": {"", "scale"}, "scale": {"", "scale"}, "beta": {"", "beta"}, "dim": {"", "dim", "EnergyFileOptions.Dim"}, "report": {"", "out=..."},
	// questions
	"contexts": {"", "context", "Model.Given"}, "quantiles": {"", "quantiles", "levels"}, "gradients": {"", "gradient"}, "given": {"", "given", "given"},
	"times": {"", "times", "Times"}, "weight": {"", "a weight", "Pow"}, "label": {"", "label", "label"}, "mask": {"", "mask"}, "figure": {"", "figure"},
	"quick": {"", "quick", "WithQuick"}, "raw": {"", "raw", "WithRaw"}, "outliers": {"", "outlier_score", "OutlierScores"},
	"reference": {"", "reference", "Reference"}, "cutoff": {"", "cutoff", "Cutoff"}, "distances": {"", "distances", "Distances"},
	"numbering": {"", "numbering", "Numbering"}, "separation": {"", "separation", "Separation"},
}

// takes reports whether a remedy helps in a task, and that has its key.
func (t Task) takes(r Remedy) bool {
	section, _, _ := strings.Cut(r.Key, ".")
	taken := strings.Fields(tasks[t].takes)
	helps := r.In == "" || r.In == t || r.In == Train && t == OwnLoop
	return helps && (slices.Contains(taken, r.Key) || slices.Contains(taken, section))
}

// FindCall returns who can follow a remedy: the caller itself, another call of its language, or a command. ok is false if nobody can.
func (c Caller) FindCall(r Remedy) (_ Caller, ok bool) {
	for _, task := range slices.Concat([]Task{c.Task, r.In}, tasks[c.Task].others) {
		if !task.takes(r) {
			continue
		}
		if task != c.Task {
			c = c.For(task)
		}
		if c.findName(r.Key) == "" {
			c.Language = Command
		}
		return c, true
	}
	return c, false
}
