package cli

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// sampleRequest has the settings of the command sample, and of a session's call with that name.
type sampleRequest struct {
	contexts                              string // the file of --contexts
	dir, out, temperingOut, output, betas string
	label, png                            string
	given                                 []string
	product                               productFlags
	minScans                              int
	job                                   samplingJobFlags // of the command; a session has none
	guidance                              float64
	invariance, raw, quick, missing       bool
	complete                              bool // --missing=false
	trajectoryIfAny                       bool // of a session
	hasDeferred                           bool // the samples went to the pipe without their energies
	options                               sampling.SampleOptions
	energy                                energyFlags
	ladder                                ladderFlags
	posterior                             posteriorFlags
	stop                                  stopFlags
	backend                               backendFlags
	detail                                detailFlags
	figure                                figureFile
}

func newSampleCommand() *cobra.Command { return new(sampleRequest).command() }

// command returns the command sample, whose flags fill the request.
func (r *sampleRequest) command() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "sample --run DIR | --energy NAME | --model FILE",
		Short: "Draw from a trained energy, an analytic one, or one of your own",
		Long: `Draw samples from a trained model (--run), an analytic energy (--energy), or the density exp(-E(x)) of an energy in a file
(--model): .onnx from PyTorch, .mlir from JAX, or .npz or .safetensors with the fields and couplings of
E = -h·x - Σ_{i<j} xᵢJᵢⱼxⱼ. The npz file of --out has x [samples, dim], energy [samples] and chain [samples].

A verdict says whether the chains have mixed: R̂ must be below 1.01 for every statistic. A ladder also estimates log Z.

For a --model of real numbers, Kelvin searches for modes, fits a reference to them, and runs ladders in float64 until --ess
and --log-z-error are reached. A flag about the kernel, the reference or the path selects ladders on the device instead, in
float32, which are checked against the same search. With --run, --chains and the kernel flags replace the run's settings.

Other ladders adapt during --burn and then run until there are enough samples, or up to eight times as long while they nearly agree.
--scans, --restarts, --time and --rhat end them instead, and --samples then only if it is given. --rhat may never be reached,
so set --time too. Descents, annealed chains and short-run models give each sample its own chain. Without --burn, a run continues
the ladders of its evaluation, and keeps their verdict unless it measures for longer or gets such a flag.

--beta 0.7,1,1.3 draws from exp(-βE) at each β, with a file for each, and prints the mean energy, the heat capacity β²Var E
and the entropy log Z + β⟨E⟩.

A run with tempering.path: noise gives denoised samples, or with --raw the states of the target rung, which have its noise. Its
--burn and --gap follow from evaluate.scans and evaluate.measure. --quick descends the noise levels without Metropolis tests, as a diffusion
model does: this takes seconds, and the samples are approximate. Small images on a scale mixture are denoised too; there --quick
resamples draws of the mixture.

--given fixes columns, pixels or sites, --label the class, and --times multiplies densities; they can be combined. log Z is then
the log likelihood of what is given, or the integral of the product. The default model of tables is sampled by importance
sampling, few discrete sites by enumeration, and all else by a ladder. The npz file has x and given [dim], and no energy.

--sampler gradient_descent or nesterov finds the minima of a run's energy instead of samples.
--starts data starts the chains or descents of a run at training rows, and --starts FILE at its rows in turn. The
shares of the modes are then those of the starts. For sequences whose chains do not mix, data is the default; --starts reference
turns that off. --starts subfamilies gives the own shares of a Potts model, by ladders for each subfamily, also on --replicas.
--rungs gives a ladder to a run that has none. --given takes residues of sequences as E105W.

--contexts draws y for each context x of a file, from a run that was trained with data.context. The npz file has x [contexts,
samples, dim], and log_z, log_z_error, ess and note [contexts]; a table has the row of each sample's context. --scans gives
each context ladders of that length, see ` + "`coordinator predict --help`" + `.

Ctrl-C writes the results so far and a checkpoint, with exit code 130. The samples after --resume are those of an uninterrupted
run, and with --replicas N the same for every N. On a cluster, use coordinator submit -- sample.

--invariance-test starts every rung in its exact distribution, a Gaussian, and tests whether scans preserve it. It exits with
code 1 if not: try --sampler langevin --step-size 0.05.`,
		Example: `  coordinator sample --run runs/two-moons --samples 5000 --out moons.npz
  coordinator sample --run runs/two-moons --trajectory --out chains.npz
  coordinator sample --run runs/houses --given rooms=3 --given district=north --out three-rooms.csv
  coordinator sample --run runs/a --times runs/b --times runs/c^-0.5 --out product.npz
  coordinator sample --model posterior.onnx --figure posterior.pdf --width 3.3in
  coordinator sample --model posterior.mlir --names mu,sigma --lower -inf,0 --time 60s --report posterior
  coordinator sample --model glass.npz --set states=spins --beta 0.5,1,2 -o json
  coordinator sample --energy double_well --dim 2 --set h=3 --samples 4000 --step-size 0.02
  coordinator sample --energy double_well_tilted --set a=10 --set c=0.5 --rungs 6 --reference-std 2
  coordinator sample --energy double_well_tilted --set a=10 --rungs 6 --tempering schedule=seo --restarts 500 --time 60s
  coordinator sample --energy rosenbrock --sampler hmc --set sampler.leapfrog_steps=20 --step-size 0.02 --diagnostics d.npz
  coordinator sample --energy booth --sampler langevin --step-size '{kind: cosine, start: 0.02, end: 0.001}'
  coordinator sample --invariance-test --sampler hmc --step-size 0.1`,
		Args: console.NoArgs,
	}
	r.bind(cmd)
	r.job.add(cmd, "that of --out, with .checkpoint added")
	console.AddOutputFlag(cmd, &r.output, "table", "table", "json")
	console.AddEvents(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if r.invariance {
			own := "the invariance test has its own distribution, states and scans: leave this flag out"
			if err := console.RefuseFlags(cmd, own, "run", "energy", "dim", "diagnostics", "scans", "restarts", "time", "rhat", "check-serial", "figure", "samples", "out", "tempering-out",
				"burn", "gap", "tune", "thin", "trajectory", "label", "guidance", "params", "reference-std", "reference-mean", "reference", "model", "beta", "output", "raw", "quick", "png", "missing", "contexts", "given", "times", "weight", "any-units"); err != nil {
				return err
			}
			if err := console.RefuseFlags(cmd, own, slices.Concat(posteriorFlagNames, samplingJobFlagNames, []string{"names", "report", "min-scans", "accept"})...); err != nil {
				return err
			}
			return testInvariance(cmd, &r.energy, &r.ladder, r.options.Seed, r.backend)
		}
		return r.run(cmd)
	}
	return cmd
}

// run draws as a job, with replicas and a checkpoint.
func (r *sampleRequest) run(cmd *cobra.Command) error {
	if r.contexts != "" {
		if err := console.RefuseFlags(cmd, "does not work with --contexts: leave it out", samplingJobFlagNames...); err != nil {
			return err
		}
	}
	if r.job.replicas > 1 && r.conditional(cmd) {
		return console.FlagErrorf("--replicas", "does not work with --given, --times or a --label that needs a classifier: leave it out")
	}
	if r.job.replicas > 1 && filepath.Ext(r.energy.model) == sampling.CallerExtension {
		return console.FlagErrorf("--replicas", "needs an energy that can be exported, and the calling process evaluates this one: leave it out")
	}
	work := func() error {
		_, err := r.draw(cmd)
		return err
	}
	return r.job.run(cmd, r.outFile()+".checkpoint", r.backend, work)
}

func (r *sampleRequest) outFile() string { return cmp.Or(r.out, filepath.Join(r.dir, "samples.npz")) }

// length returns what the flags say about the number of scans.
func (r *sampleRequest) length(cmd console.Call) sampling.Length {
	f := cmd.Flags()
	l := sampling.Length{Samples: r.options.Samples, AnySamples: !f.Changed("samples"), MinScans: r.minScans, Scans: r.stop.scans, Stop: r.stop.until}
	if f.Changed("burn") {
		l.Burn = &r.options.Burn
	}
	if f.Changed("gap") {
		l.Gap = r.options.Gap
	}
	return l
}

// bind gives every setting its name and its default.
func (r *sampleRequest) bind(cmd console.Call) {
	r.options = sampling.SampleOptions{Samples: 1000, Burn: query.DefaultBurn, Gap: sampling.Gap}
	s := &r.options
	f := cmd.Flags()
	f.StringVar(&r.dir, "run", "", "the folder of a run")
	r.energy.add(cmd)
	f.StringVar(&r.energy.diagnostics, "diagnostics", "", "npz file for mean, variance, energy and acceptance_rate of every kept step, with --energy and one rung")
	r.ladder.add(cmd, 1, "rungs of the ladder; 1 is no tempering (default: adapted with --model; with --energy 1, or 6 for discrete states or with --tempering)")
	r.posterior.add(cmd)
	r.stop.add(cmd, 0, "stop after this many measured scans (default: as many as the samples need)")
	f.IntVar(&s.Samples, "samples", s.Samples, "number of samples")
	f.StringVar(&r.out, "out", "", "`file` of the samples: .npz, .csv for a table, .parquet for the table of a run, or .fasta for a run of aligned sequences (default samples.npz; in the run's folder with --run)")
	f.StringVar(&r.temperingOut, "tempering-out", "", "`folder` for "+sampling.TemperingFile+", which the plot command draws; with a ladder")
	f.IntVar(&s.Burn, "burn", s.Burn, fmt.Sprintf("burn-in scans, in which a ladder adapts (default %d; with --model as needed, or %d with a kernel flag)", query.DefaultBurn, sampling.Burn))
	f.IntVar(&s.Gap, "gap", s.Gap, "scans between two states of a chain; with --model as many as the precision needs, and at least this many if it is given")
	f.IntVar(&r.minScans, "min-scans", 0, "measure at least this many scans, and spread the samples over them")
	f.BoolVar(&s.Tune, "tune", false, "change the number of rungs too while the ladder adapts, with --energy")
	f.Uint64Var(&s.Seed, "seed", sampling.Seed, "seed; with --run the experiment's unless it is given")
	f.IntVar(&s.Thin, "thin", 0, "chain steps between two states of a chain, instead of --gap, with --energy and one rung")
	f.BoolVar(&s.Trajectory, "trajectory", false, "also write the chains one after another: trajectory [chains, draws, dim] and trajectory_energy [chains, draws], as ArviZ takes them")
	f.StringArrayVar(&r.given, "given", nil, "sample the other columns given `column=value`, or for a table column=low..high; a column is a name, a number from 1 on, or a range such as 3-7; may be given several times")
	f.StringVar(&r.contexts, "contexts", "", "draw --samples for each context in this `file`, with --run of a conditional model")
	f.BoolVar(&r.missing, "missing", false, "leave cells of a csv or parquet file empty as the training rows did, with --run of a table (default: only where a rule says so, and in columns that 5 % of the rows lack; --missing=false: nowhere)")
	r.product.add(cmd)
	f.StringVar(&r.png, "png", "", "write each image to this `folder` while it is drawn, for FID tools (noise levels or a scale mixture)")
	f.StringVar(&r.label, "label", "", "`class` of every sample, with --run (default: all classes; for a conditional field by their shares)")
	f.Float64Var(&r.guidance, "guidance", 1, "with --label of an energy the power of p(label | x); for a field the scale of classifier-free guidance (default: the experiment's)")
	f.BoolVar(&r.raw, "raw", false, "keep the noise of the target rung in the samples, with --run (noise levels or a scale mixture)")
	f.BoolVar(&r.quick, "quick", false, "approximate samples without a ladder, with --run (noise levels or a scale mixture)")
	f.BoolVar(&r.invariance, "invariance-test", false, "test that sampler and ladder keep every rung's distribution, and draw nothing")
	f.StringVar(&r.betas, "beta", "1", "inverse temperatures to sample at, such as 0.7,1,1.3; with --energy and --model")
	hideDefault(cmd, "rungs", "burn", "guidance")
	r.detail.addVerbose(cmd)
	r.figure.add(cmd)
	r.backend.add(cmd)
	r.backend.addParams(cmd, "instead of the run's, with --run; those of the .mlir of JAX, with --model")
}

// bindSession adds the field that only a session has: a program that draws from any run cannot know whether it has chains.
func (r *sampleRequest) bindSession(cmd console.Call) {
	cmd.Flags().BoolVar(&r.trajectoryIfAny, "trajectory-if-any", false, "as trajectory, for a run that is sampled by chains")
}

// request returns what the flags ask of a run or a conditional, without the keys and the further factors.
func (r *sampleRequest) request(cmd console.Call) query.SampleRequest {
	f := cmd.Flags()
	asked := query.SampleRequest{Length: r.length(cmd), Conditions: query.Conditions{Texts: r.given},
		Trajectory: r.options.Trajectory, TrajectoryIfAny: r.trajectoryIfAny, Raw: r.raw, Quick: r.quick, PNG: r.png}
	if f.Changed("seed") {
		asked.Seed = &r.options.Seed
	}
	if f.Changed("label") {
		asked.Product.Label = &r.label
	}
	if f.Changed("guidance") {
		asked.Product.Guidance = &r.guidance
	}
	return asked
}

// answer is the result for a session: the event that the command would send.
func (r *sampleRequest) answer(cmd console.Call) (any, error) {
	drawn, err := r.draw(cmd)
	return struct {
		Event string `json:"event"`
		drawnStates
		HasDeferred bool `json:"energies_deferred,omitempty"`
	}{"samples", drawn, r.hasDeferred}, err
}

// draw writes the samples and prints what is known about them. With several temperatures, the result is that of the last.
func (r *sampleRequest) draw(cmd console.Call) (drawnStates, error) {
	show, err := r.detail.show(cmd.ErrOrStderr())
	if err == nil {
		err = r.check(cmd)
	}
	switch {
	case err != nil:
		return drawnStates{}, err
	case r.contexts != "":
		return r.drawForContexts(cmd)
	case r.conditional(cmd):
		return r.drawConditional(cmd, show)
	case r.dir != "":
		return r.drawRun(cmd, show)
	case findPipe(cmd, r.out) != nil:
		return drawnStates{}, console.FlagErrorf("--out", "%s works only with --run or --given, want the path of an npz file", r.out)
	}
	of, s, err := r.ofEnergy(cmd)
	if err != nil {
		return drawnStates{}, err
	}
	if keptFor(cmd) == nil && backend.HasGPU() && r.spareGPUs(cmd, of, s) {
		jobNote(cmd, false, "the posterior runs on the host; the GPUs are not used")
	}
	to := sampleFiles{out: r.outFile(), temperingOut: r.temperingOut, json: r.output == "json", betas: r.betas, posterior: &r.posterior, show: show, figure: r.figure}
	return r.energy.sample(cmd, of, to, s, &r.stop, r.backend, func(b *backend.Backend, o sampling.SampleOptions) error { return r.shareEnergy(cmd, b, o) })
}

// spareGPUs chooses the Go backend if the user has named none and no device would be used, and reports whether it has.
func (r *sampleRequest) spareGPUs(cmd console.Call, of *energyOf, o sampling.SampleOptions) bool {
	spared := cmp.Or(r.backend.kind, backend.Auto) == backend.Auto && sampling.NeedsNoDevice(cmd.Context(), of.energy, o)
	if spared {
		r.backend.kind = backend.Go
	}
	return spared
}

// shareEnergy lets the other replicas, if there are any, help with an energy.
func (r *sampleRequest) shareEnergy(cmd console.Call, b *backend.Backend, o sampling.SampleOptions) error {
	if r.job.start == nil {
		return nil
	}
	files := samplejob.Files{}
	sample, err := r.pack(cmd, o, files)
	if err != nil {
		return err
	}
	return r.job.start(b, sample, files)
}

// check refuses settings that are wrong for every kind of model.
func (r *sampleRequest) check(cmd console.Call) error {
	s := r.options
	if err := r.figure.read(cmd); err != nil {
		return err
	}
	if err := r.energy.oneOf(r.dir); err != nil {
		return err
	}
	if err := console.CheckFolderName("--report", r.posterior.report); err != nil {
		return err
	}
	if r.dir != "" {
		if err := console.RefuseFlags(cmd, "works only with --model; a run has its own model and report", slices.DeleteFunc(append(slices.Clone(posteriorFlagNames), "names", "report"), isStarts)...); err != nil {
			return err
		}
	}
	if r.dir != "" && r.posterior.accepted != nil && !r.conditional(cmd) {
		return console.FlagErrorf("--accept", "works only with --energy, --model or --given; a run has the key accept of its training: leave it out")
	}
	if err := checkSampleFiles(r.out, r.energy.diagnostics, r.temperingOut, r.dir != "", s.Trajectory); err != nil {
		return err
	}
	if err := console.CheckPositive(map[string]int{"samples": s.Samples, "gap": s.Gap}); err != nil {
		return err
	}
	r.complete = cmd.Flags().Changed("missing") && !r.missing
	if err := r.checkMissing(); err != nil {
		return err
	}
	if r.minScans < 0 {
		return console.FlagErrorf("--min-scans", "%d, want 0 or more", r.minScans)
	}
	if s.Burn < 0 {
		return console.FlagErrorf("--burn", "%d, want 0 or more", s.Burn)
	}
	return cmp.Or(r.product.check(), r.stop.check(cmd))
}

// ofEnergy returns an analytic energy or one from a file, with its options.
func (r *sampleRequest) ofEnergy(cmd console.Call) (of *energyOf, s sampling.SampleOptions, err error) {
	s = r.options
	if s.Tempering, err = r.ladderOfEnergy(cmd); err != nil {
		return nil, s, err
	}
	if of, s.Sampler, err = r.energy.read(cmd, r.backend.params); err != nil {
		return nil, s, err
	}
	if of.file != nil {
		request := r.energy.request(cmd, &r.ladder, r.length(cmd))
		if cmd.Flags().Changed("tune") {
			request.Tune = &r.options.Tune
		}
		if s, err = request.Plan(of.energy); err != nil {
			return nil, s, console.UsageError{Err: err}
		}
		s.Seed, s.Thin, s.Trajectory = r.options.Seed, r.options.Thin, r.options.Trajectory
	} else {
		s.Gap, s.Scans, _ = r.length(cmd).Measured(s.Tempering.Chains, sampling.Gap, 0)
		if s.Tempering.Rungs < 2 {
			s.Scans = 0
		}
	}
	s.Stop, s.CheckSerial = r.stop.until, r.stop.checkSerial
	s.Spins, s.Diagnostics = of.spins(), r.energy.diagnostics != ""
	if err := r.ladder.reference.apply(cmd, of, &s); err != nil {
		return nil, s, err
	}
	err = r.posterior.apply(cmd, &r.energy, of, &s)
	return of, s, err
}

// ladderOfEnergy returns the ladder of the flags, and refuses those that suit neither it nor an energy.
func (r *sampleRequest) ladderOfEnergy(cmd console.Call) (ladder tempering.Config, err error) {
	if err := console.RefuseFlags(cmd, "works only with --run; an energy has no labels", "label", "guidance"); err != nil {
		return ladder, err
	}
	if err := console.RefuseFlags(cmd, "works only with --run, on the path noise", "raw", "quick", "png"); err != nil {
		return ladder, err
	}
	if r.energy.model == "" {
		if err := r.energy.suit(cmd, &r.ladder); err != nil {
			return ladder, err
		}
	} else if !cmd.Flags().Changed("rungs") {
		r.ladder.rungs = sampling.Rungs
	}
	if ladder, err = r.ladder.config(cmd, 0); err != nil || ladder.Rungs > 1 {
		return ladder, err
	}
	return ladder, console.RefuseFlags(cmd, "needs a ladder, give --rungs of at least 2", append(stopFlagNames, "tempering-out", "tune", "check-serial", "report", "replicas", "resume")...)
}
