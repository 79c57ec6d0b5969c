package clustercmd

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cluster/remote"
	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/training/layout"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Submission has the flags of commands that submit an experiment to the coordinators.
type Submission struct {
	api.Submit
	wait    string
	timeout time.Duration
	labels  []string
	limit   time.Duration
	keep    time.Duration

	loading console.Loading // how the file is read
	params  string          // the file of --params

	config   *experiment.Config // as it was read, with the paths of this machine
	missing  error              // the data are not on this machine
	anchored bool               // their path does not depend on the folder
	Counted  bool               // the rows that the replicas will read were counted here

	choseShards bool // the shards follow from Replicas
	// pool is the cluster for whose machines the experiment gets its layout; nil if its replicas start later.
	pool  *Flags
	cards uint16 // the GPUs of a machine; 0 for those of the pool
	link  console.LinkSpeedFlag
	speed float64 // of link, once it is read

	Files map[string][]byte  // content of the files that the experiment names, by digest
	Data  *remote.DataUpload // data to upload; nil if the replicas have them

	SamplingCommand string // of a sampling, for people
	// Complete sets an experiment that depends on what the coordinators have, and Sampled to the training that it samples; else both are nil.
	Complete func(context.Context, *api.Client) error
	Sampled  *api.Experiment
}

// SamplingReader fills a submission from the flags of a sample command, which follow `submit -- sample`. These flags are those of one
// machine, so the program that has them passes the reader in.
type SamplingReader func(s *Submission, submit *cobra.Command, args []string) error

// add adds all flags except the one for replicas. where says where paths must be valid, and dry describes --dry-run.
func (s *Submission) add(cmd *cobra.Command, where, dry string) {
	f := cmd.Flags()
	f.StringVar(&s.Name, "name", "", "of the experiment (default: that in the file)")
	s.AddLimits(cmd, where)
	f.BoolVar(&s.DryRun, "dry-run", false, dry)
	f.StringVar(&s.wait, "wait", "", "wait until it is running or completed")
	f.Lookup("wait").NoOptDefVal = api.Completed
	f.Var(experiment.Duration(&s.timeout, 0), "timeout", "stop waiting after this time (default: never)")
}

// AddLimits adds the flags for the data folder, owner, replicas and priority.
func (s *Submission) AddLimits(cmd *cobra.Command, where string) {
	f := cmd.Flags()
	f.StringVar(&s.Dir, "dir", "", "where the data are "+where+", which then read them there; relative paths start at it (default: the data are uploaded)")
	f.StringVar(&s.Owner, "owner", "", "the `owner` whose quota counts (default: the token's; another needs the scope admin)")
	f.Uint32Var(&s.MinReplicas, "min-replicas", 1, "replicas to begin with")
	f.Int32Var(&s.Priority, "priority", 0, "higher priorities start first, then older experiments")
	f.Var(experiment.Duration(&s.limit, 0), "time-limit", "cancel it, at a checkpoint, once it has worked for so long (default: never)")
	f.Var(experiment.Duration(&s.keep, 0), "keep", "delete it so long after its end, with its checkpoints (default: as the coordinators are set)")
	f.StringArrayVar(&s.labels, "label", nil, "`key=value` to find it by, see -l of other commands; can be given several times")
}

// read checks the flags and reads the experiment.
func (s *Submission) read(cmd *cobra.Command, file string, sets []string) error {
	if err := s.CheckWait(); err != nil {
		return err
	}
	var err error
	if s.speed, err = s.link.Parse(); err != nil {
		return err
	}
	cfg, err := s.readWithParams(cmd, file, sets)
	if err != nil {
		return err
	}
	cards := int(s.cards)
	if cards == 0 && s.pool != nil && layout.IsOpen(cfg, int(s.Replicas)) {
		err := s.pool.With(cmd, func(ctx context.Context, c *api.Client) (err error) {
			cards, err = remote.AskPoolCards(ctx, c, cfg)
			return err
		})
		if err != nil {
			return err
		}
	}
	cfg, note := s.ChooseLayout(cmd.Context(), cfg, cards)
	if err := console.PrintLayoutNote(cmd, note); err != nil {
		return err
	}
	return s.Take(cmd, cfg)
}

// readWithParams reads the experiment, with the file of --params as its train.params.
func (s *Submission) readWithParams(cmd *cobra.Command, file string, sets []string) (*experiment.Config, error) {
	s.loading.Submitted = &recipes.ForReplicas{DataDir: s.Dir}
	cfg, err := readExperiment(cmd, s.loading, file, sets)
	if err == nil && s.params != "" {
		cfg.Train.Params, err = filepath.Abs(s.params)
	}
	return cfg, err
}

// CheckWait checks --wait and --timeout.
func (s *Submission) CheckWait() error {
	if s.wait != "" && s.wait != api.Running && s.wait != api.Completed {
		return console.FlagErrorf("--wait", "%q, want running or completed", s.wait)
	}
	return CheckTimeout(s.timeout, s.wait != "")
}

// TakeLimits reads the flags of addLimits.
func (s *Submission) TakeLimits() (err error) {
	if s.Labels, err = api.ParseLabels(s.labels); err != nil {
		return console.FlagErrorf("--label", "%w", err)
	}
	if s.limit < 0 || s.keep < 0 {
		return console.FlagErrorf("--time-limit, --keep", "%v and %v, want 0 or more", s.limit, s.keep)
	}
	s.TimeLimitSeconds, s.KeepSeconds = s.limit.Seconds(), s.keep.Seconds()
	return nil
}

// Take sets the experiment to submit.
func (s *Submission) Take(cmd *cobra.Command, cfg *experiment.Config) (err error) {
	if err := s.TakeLimits(); err != nil {
		return err
	}
	if err := model.CheckFrozenIsStated(cfg); err != nil {
		return err
	}
	s.missing, s.anchored = console.CheckDataExist(cfg), datasets.IsAnchored(cfg.Data.Path)
	if s.missing == nil && s.Dir != "" {
		s.missing = missingSideFile(cfg)
	}
	cfg = model.OnBaseOfWarmStart(cfg)
	s.config = cfg
	cfg = cfg.Clone()
	if s.Name != "" { // so that figures and exports have it too
		cfg.Name = s.Name
	}
	if s.missing == nil && cfg.ModelElsewhere() { // the model is only read on the replicas
		if err := checkModel(cmd, cfg); err != nil {
			return err
		}
	}
	if err := remote.CheckToy(cfg); err != nil {
		return console.UsageError{Err: err}
	}
	s.Counted = s.missing == nil && cfg.Data.Path != "" && (s.Dir == "" || s.anchored || cfg.Dir == s.Dir)
	if s.Counted {
		data := &remote.DataUpload{Config: cfg, Out: cmd.ErrOrStderr()}
		if err := data.Count(); err != nil {
			return err
		}
		if err := console.PrintNotes(cmd, data.Notes); err != nil {
			return err
		}
		if s.Dir == "" {
			s.Data = data
		}
	}
	if s.Files, err = cfg.StoreModel(); err != nil {
		return err
	}
	text, err := experiment.Marshal(cfg)
	if err != nil {
		return err
	}
	s.YAML = string(text)
	if s.Dir == "" {
		s.Dir, err = filepath.Abs(cfg.Dir)
	}
	return err
}

// missingSideFile returns an error if this machine lacks a file that the data section names beside data.path, such as that of the test rows.
func missingSideFile(cfg *experiment.Config) error {
	for _, f := range cfg.DataFiles() {
		if _, err := os.Stat(f.At); err != nil && !rowset.Scattered(f.At) {
			return fmt.Errorf("%s: %w", f.Key, err)
		}
	}
	return nil
}

// checkModel builds the model of an experiment and reads its first weights, so that their faults and notes reach the user and not only the
// log of a replica.
func checkModel(cmd *cobra.Command, cfg *experiment.Config) error {
	m, err := model.Build(cfg, nil, nil)
	if err == nil {
		err = model.RefuseWrongResult(m)
	}
	if err != nil {
		return err
	}
	_, texts, err := model.FirstWeights(m, "")
	if err != nil {
		return err
	}
	warnings := model.StartsElsewhere(m, "")
	if cfg.Train.Params != "" {
		warnings = append(warnings, model.WarnIfStale(datasets.Locate(cfg.Train.Params, cfg.Dir))...)
	}
	notes := model.NetworkNotes(m)
	for i, text := range slices.Concat(texts, warnings) {
		notes = append(notes, runlog.Note{Code: "params", Text: text, Warning: i >= len(texts)})
	}
	return console.PrintNotes(cmd, notes)
}

// CheckData refuses an experiment whose data cannot be found, as far as this can be checked here.
func (s *Submission) CheckData(cmd *cobra.Command) error {
	if s.missing == nil || cmd.Flags().Changed("dir") {
		return nil
	}
	if !s.anchored {
		return console.UsageErrorf("%w; --dir names the folder that it is in on the replicas", s.missing)
	}
	return console.Printf(cmd.ErrOrStderr(), "note: %v: the replicas must have it\n", s.missing)
}

// Send sends the experiment and its files to the coordinators, or with --dry-run only checks whether they would accept it.
func (s *Submission) Send(ctx context.Context, c *api.Client) (api.Experiment, error) {
	if !s.DryRun {
		if s.Data != nil { // check before a large upload
			try := s.Submit
			try.DryRun = true
			if exp, err := c.Submit(ctx, try); err != nil {
				return exp, err
			}
		}
		if err := s.upload(ctx, c); err != nil {
			return api.Experiment{}, err
		}
	}
	return c.Submit(ctx, s.Submit)
}

// upload sends the files that the experiment names to the coordinators.
func (s *Submission) upload(ctx context.Context, c *api.Client) error {
	if s.DryRun {
		return nil
	}
	if s.Data != nil {
		text, err := s.Data.Upload(ctx, c)
		if err != nil {
			return err
		}
		s.YAML = text
	}
	return c.PutBlobs(ctx, s.Files)
}

// follow waits for the submitted experiment, if requested, and prints it.
func (s *Submission) follow(ctx context.Context, cmd *cobra.Command, c *api.Client, out console.OutputFlag, exp api.Experiment) (err error) {
	if s.wait != "" && !s.DryRun {
		if err := say(cmd, out, "%s submitted; waiting until it is %s …\n", exp.Name, s.wait); err != nil {
			return err
		}
		if exp, err = WaitPhase(ctx, c, exp.Name, s.wait, s.timeout); err != nil {
			return err
		}
	}
	return out.Print(cmd.OutOrStdout(), exp, experimentSheet([]api.Experiment{exp}))
}

// onlyForTraining is why a flag of submit is refused for a sampling.
const onlyForTraining = "works only with the file of a training run; the flags of sample follow its name"

// submitsSampling reports whether the arguments of submit are a sample command.
func submitsSampling(cmd *cobra.Command, args []string) bool {
	return cmd.ArgsLenAtDash() == 0 && len(args) > 1 && args[0] == "sample"
}

// ChooseLayout returns the experiment with its layout on machines with so many GPUs, and lowers the submission's replicas to those it takes.
func (s *Submission) ChooseLayout(ctx context.Context, cfg *experiment.Config, cards int) (*experiment.Config, runlog.Note) {
	cfg, choice := layout.Apply(ctx, cfg, layout.Machines{Replicas: int(s.Replicas), MinReplicas: int(s.MinReplicas), Cards: cards, Speed: s.speed})
	s.Replicas = choice.LimitReplicas(s.Replicas, s.MinReplicas)
	s.choseShards = choice.Note.Text != "" && choice.Note.Code != layout.RungsCode
	return cfg, choice.Note
}
