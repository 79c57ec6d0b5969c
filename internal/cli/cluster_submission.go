package cli

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cluster/remote"
	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/training/layout"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// submission has the flags of commands that submit an experiment to the coordinators.
type submission struct {
	api.Submit
	wait    string
	timeout time.Duration
	labels  []string
	limit   time.Duration
	keep    time.Duration

	loading loading // how the file is read
	params  string  // the file of --params

	config   *experiment.Config // as it was read, with the paths of this machine
	missing  error              // the data are not on this machine
	anchored bool               // their path does not depend on the folder
	counted  bool               // the rows that the replicas will read were counted here

	choseShards bool // the shards follow from Replicas
	// pool is the cluster for whose machines the experiment gets its layout; nil if its replicas start later.
	pool  *clusterFlags
	cards uint16 // the GPUs of a machine; 0 for those of the pool
	link  linkSpeedFlag
	speed float64 // of link, once it is read

	files map[string][]byte  // content of the files that the experiment names, by digest
	data  *remote.DataUpload // data to upload; nil if the replicas have them

	samplingCommand string // of a sampling, for people
	// complete sets an experiment that depends on what the coordinators have, and sampled to the training that it samples; else both are nil.
	complete func(context.Context, *api.Client) error
	sampled  *api.Experiment
}

// add adds all flags except the one for replicas. where says where paths must be valid, and dry describes --dry-run.
func (s *submission) add(cmd *cobra.Command, where, dry string) {
	f := cmd.Flags()
	f.StringVar(&s.Name, "name", "", "of the experiment (default: that in the file)")
	s.addLimits(cmd, where)
	f.BoolVar(&s.DryRun, "dry-run", false, dry)
	f.StringVar(&s.wait, "wait", "", "wait until it is running or completed")
	f.Lookup("wait").NoOptDefVal = api.Completed
	f.Var(experiment.Duration(&s.timeout, 0), "timeout", "stop waiting after this time (default: never)")
}

// addLimits adds the flags for the data folder, owner, replicas and priority.
func (s *submission) addLimits(cmd *cobra.Command, where string) {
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
func (s *submission) read(cmd *cobra.Command, file string, sets []string) error {
	if err := s.checkWait(); err != nil {
		return err
	}
	var err error
	if s.speed, err = s.link.parse(); err != nil {
		return err
	}
	cfg, err := s.readWithParams(cmd, file, sets)
	if err != nil {
		return err
	}
	cards := int(s.cards)
	if cards == 0 && s.pool != nil && layout.IsOpen(cfg, int(s.Replicas)) {
		err := s.pool.with(cmd, func(ctx context.Context, c *api.Client) (err error) {
			cards, err = remote.AskPoolCards(ctx, c, cfg)
			return err
		})
		if err != nil {
			return err
		}
	}
	cfg, note := s.chooseLayout(cmd.Context(), cfg, cards)
	if err := sayLayout(cmd, note); err != nil {
		return err
	}
	return s.take(cmd, cfg)
}

// readWithParams reads the experiment, with the file of --params as its train.params.
func (s *submission) readWithParams(cmd *cobra.Command, file string, sets []string) (*experiment.Config, error) {
	s.loading.submitted = &experiment.ForReplicas{DataDir: s.Dir}
	cfg, err := s.loading.readExperiment(cmd, file, sets)
	if err == nil && s.params != "" {
		cfg.Train.Params, err = filepath.Abs(s.params)
	}
	return cfg, err
}

func (s *submission) checkWait() error {
	if s.wait != "" && s.wait != api.Running && s.wait != api.Completed {
		return flagErrorf("--wait", "%q, want running or completed", s.wait)
	}
	return checkTimeout(s.timeout, s.wait != "")
}

// takeLimits reads the flags of addLimits.
func (s *submission) takeLimits() (err error) {
	if s.Labels, err = api.ParseLabels(s.labels); err != nil {
		return flagErrorf("--label", "%w", err)
	}
	if s.limit < 0 || s.keep < 0 {
		return flagErrorf("--time-limit, --keep", "%v and %v, want 0 or more", s.limit, s.keep)
	}
	s.TimeLimitSeconds, s.KeepSeconds = s.limit.Seconds(), s.keep.Seconds()
	return nil
}

// take sets the experiment to submit.
func (s *submission) take(cmd *cobra.Command, cfg *experiment.Config) (err error) {
	if err := s.takeLimits(); err != nil {
		return err
	}
	if err := model.CheckFrozenIsStated(cfg); err != nil {
		return err
	}
	s.missing, s.anchored = missingData(cfg), datasets.IsAnchored(cfg.Data.Path)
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
		return usageError{err}
	}
	s.counted = s.missing == nil && cfg.Data.Path != "" && (s.Dir == "" || s.anchored || cfg.Dir == s.Dir)
	if s.counted {
		data := &remote.DataUpload{Config: cfg, Out: cmd.ErrOrStderr()}
		if err := data.Count(); err != nil {
			return err
		}
		if err := printNotes(cmd, data.Notes); err != nil {
			return err
		}
		if s.Dir == "" {
			s.data = data
		}
	}
	if s.files, err = cfg.StoreModel(); err != nil {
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
	return printNotes(cmd, notes)
}

// checkData refuses an experiment whose data cannot be found, as far as this can be checked here.
func (s *submission) checkData(cmd *cobra.Command) error {
	if s.missing == nil || cmd.Flags().Changed("dir") {
		return nil
	}
	if !s.anchored {
		return usageErrorf("%w; --dir names the folder that it is in on the replicas", s.missing)
	}
	return printf(cmd.ErrOrStderr(), "note: %v: the replicas must have it\n", s.missing)
}

// submit sends the experiment and its files to the coordinators, or with --dry-run only checks whether they would accept it.
func (s *submission) submit(ctx context.Context, c *api.Client) (api.Experiment, error) {
	if !s.DryRun {
		if s.data != nil { // check before a large upload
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
func (s *submission) upload(ctx context.Context, c *api.Client) error {
	if s.DryRun {
		return nil
	}
	if s.data != nil {
		text, err := s.data.Upload(ctx, c)
		if err != nil {
			return err
		}
		s.YAML = text
	}
	return c.PutBlobs(ctx, s.files)
}

// follow waits for the submitted experiment, if requested, and prints it.
func (s *submission) follow(ctx context.Context, cmd *cobra.Command, c *api.Client, out outputFlag, exp api.Experiment) (err error) {
	if s.wait != "" && !s.DryRun {
		if err := say(cmd, out, "%s submitted; waiting until it is %s …\n", exp.Name, s.wait); err != nil {
			return err
		}
		if exp, err = waitPhase(ctx, c, exp.Name, s.wait, s.timeout); err != nil {
			return err
		}
	}
	return out.print(cmd.OutOrStdout(), exp, experimentSheet([]api.Experiment{exp}))
}
