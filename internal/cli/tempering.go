package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

func newTemperingCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:     "tempering",
		Aliases: []string{"ladder"},
		Short:   "Measure, tune or change the ladder of a run or of an energy; also called ladder",
	}
	cmd.AddCommand(newDiagnoseCommand(), newTuneCommand(), newLadderSetCommand())
	return cmd
}

// temperingFlags are those of both commands.
type temperingFlags struct {
	run, out   string
	adaptScans int
	tunes      bool // the result is keys of an experiment, whose ladder is on the device
	seed       uint64
	energy     energyFlags
	ladder     ladderFlags
	stop       stopFlags
	backend    backendFlags
}

const aboutRounds = `
The ladder first adapts for --adapt-scans scans, in rounds that become longer. Then it is fixed for the measured scans: at most
--scans, or fewer if --restarts, --time or --rhat is reached earlier. Each row of the table is a round, with these columns:
restarts over all ladders; eff., the round trips as a share of those that the swap acceptance allows; the barrier Λ; the number
of rungs, and the number suggested by Λ; swap acceptance, lowest/mean; the forward, bridge and reverse estimates of log Z;
acceptance of the explorer, lowest/mean; the largest correlation of V over a scan; seconds per scan; and the median time of the
swaps of a scan in milliseconds. The row "past" is measured along earlier models of the training (--path trajectory).`

func (t *temperingFlags) add(cmd *cobra.Command) {
	f := cmd.Flags()
	f.StringVar(&t.run, "run", "", "the folder of a run: its model, ladder and sampler; mala instead of one without a Metropolis test")
	t.energy.add(cmd)
	t.ladder.add(cmd, 6, "rungs of the ladder, with --energy")
	t.stop.add(cmd, 1000, "maximum number of measured scans")
	f.IntVar(&t.adaptScans, "adapt-scans", 500, "scans that adapt the ladder before the measurement")
	f.Uint64Var(&t.seed, "seed", 1, "seed; with --run the experiment's unless it is given")
	f.StringVar(&t.out, "out", "", "`folder` for "+sampling.TemperingFile+", which the plot command draws (default the run's; none with --energy)")
	t.backend.add(cmd)
	t.backend.addParams(cmd, "instead of the run's, with --run; those of the .mlir of JAX, with --model")
}

// temperedTarget is the distribution that is tempered.
type temperedTarget struct {
	temper func(context.Context, sampling.TemperOptions) (*sampling.Tempering, error)
	facts  models.Facts
	// because explains why the properties of a known energy do not apply.
	because string
	close   func() error
	// scale is tempering.reference_scale of a run, 0 for an energy. std is the standard deviation of the reference for an energy; 0 if it has
	// several, or was found by a search.
	scale, std float64
	sampler    samplers.Config
	rungs      int // rungs in the run's training
}

func (t *temperingFlags) open(cmd *cobra.Command) (*temperedTarget, error) {
	if err := t.energy.oneOf(t.run); err != nil {
		return nil, err
	}
	if err := console.CheckFolderName("--out", t.out); err != nil {
		return nil, err
	}
	if t.adaptScans < 0 {
		return nil, console.FlagErrorf("--adapt-scans", "%d, want 0 or more", t.adaptScans)
	}
	if err := t.stop.check(cmd); err != nil {
		return nil, err
	}
	if t.run != "" {
		return t.openRun(cmd)
	}
	e, sampler, err := t.energy.read(cmd, t.backend.params)
	if err != nil {
		return nil, err
	}
	ladder, err := t.ladder.config(cmd, 0)
	if err != nil {
		return nil, err
	}
	if ladder.Rungs < 2 {
		return nil, console.FlagErrorf("--rungs", "%d, want at least 2", ladder.Rungs)
	}
	energy := e.energy
	o := sampling.SampleOptions{Samples: 1, Gap: 1, Sampler: sampler, Tempering: ladder}
	if e.file != nil {
		if o, err = t.request(cmd).Plan(energy); err != nil {
			return nil, console.UsageError{Err: err}
		}
		o.Tempering, sampler = ladder, o.Sampler
	}
	o.Seed, o.Spins = t.seed, e.spins()
	if err := t.ladder.reference.apply(cmd, e, &o); err != nil {
		return nil, err
	}
	if err := o.Validate(); err != nil {
		return nil, console.UsageError{Err: err}
	}
	if err := sampling.CheckNormalisable(energy, sampler); err != nil {
		return nil, console.FlagErrorf("--energy", "%w", err)
	}
	b, err := t.backend.open(cmd)
	if err != nil {
		return nil, err
	}
	temper := func(ctx context.Context, to sampling.TemperOptions) (*sampling.Tempering, error) {
		got, err := sampling.TemperEnergy(ctx, b, energy, o, to)
		if err != nil {
			return nil, err
		}
		got.Name = e.name
		return got, nil
	}
	facts, because := sampling.KnownFacts(energy, sampler)
	std := o.ReferenceStd
	if _, discrete := energy.(models.Discrete); discrete || o.FindReference || o.Reference != nil { // not one for all coordinates
		std = 0
	}
	return &temperedTarget{temper: temper, facts: facts, because: because, close: b.Close, std: std, sampler: sampler.WithDefaults()}, nil
}

// request returns that of `coordinator sample` for an energy from a file.
func (t *temperingFlags) request(cmd console.Call) sampling.Request {
	length := sampling.Length{Samples: posterior.MinESS, AnySamples: true, Stop: t.stop.until}
	if cmd.Flags().Changed("scans") {
		length.Scans = t.stop.scans
	}
	if cmd.Flags().Changed("adapt-scans") {
		length.Burn = &t.adaptScans
	}
	request := t.energy.request(cmd, &t.ladder, length)
	request.OnDevice = request.OnDevice || t.tunes || t.adaptScans == 0
	return request
}

func (t *temperingFlags) openRun(cmd *cobra.Command) (*temperedTarget, error) {
	for _, name := range append(append([]string{}, ladderFlagNames...), energyFlagNames...) {
		if name != "path" && cmd.Flags().Changed(name) {
			return nil, console.FlagErrorf("--"+name, "works only with --energy; a run has its own ladder and sampler, see its experiment.yaml")
		}
	}
	b := t.backend
	b.withoutRows = true
	along, err := t.ladder.along(cmd)
	if err != nil {
		return nil, err
	}
	run, err := openRun(cmd, t.run, b)
	if err != nil {
		return nil, err
	}
	seed := uint64(0)
	if cmd.Flags().Changed("seed") {
		seed = t.seed
	}
	if t.out == "" {
		t.out = t.run
	}
	temper := func(ctx context.Context, o sampling.TemperOptions) (*sampling.Tempering, error) {
		return run.Temper(ctx, seed, o)
	}
	if along {
		temper = func(ctx context.Context, o sampling.TemperOptions) (*sampling.Tempering, error) {
			if t.stop.any(cmd) == "" {
				o.Scans, o.Patience = model.AlongScans, model.AlongPatience
			}
			return run.Along(ctx, seed, o)
		}
	}
	return &temperedTarget{temper: temper, close: run.Close, scale: run.Parts.Config.Tempering.ReferenceScale, sampler: run.Parts.Config.Sampler, rungs: run.Parts.Config.Tempering.Rungs}, nil
}

// options returns the options for both commands, with a table of rounds.
func (t *temperingFlags) options(rounds *roundTable) sampling.TemperOptions {
	return sampling.TemperOptions{AdaptScans: t.adaptScans, Scans: t.stop.scans, Stop: t.stop.until, CheckSerial: t.stop.checkSerial, Each: rounds.add}
}

// write writes the results to the file in the flags.
func (t *temperingFlags) write(w io.Writer, got *sampling.Tempering) error {
	if t.out == "" {
		return nil
	}
	if err := got.Write(t.out); err != nil {
		return err
	}
	return console.Printf(w, "%s; `%s` draws it\n", filepath.Join(t.out, sampling.TemperingFile), runlog.CommandLine("coordinator", "plot", "ladder", "--run", t.out))
}

func newDiagnoseCommand() *cobra.Command {
	var t temperingFlags
	var output string
	cmd := &cobra.Command{
		Use:   "diagnose --run DIR | --energy NAME | --model FILE",
		Short: "Adapt the ladder, measure it, and say whether it mixes",
		Long: "Adapt the ladder of a trained model (--run), of an analytic energy (--energy) or of one from a file (--model, see\n" +
			"`coordinator sample --help`), measure it, and say whether it mixes.\n" + aboutRounds + `

For --model the sampler, and by default the length, are those that the command sample takes for the same flags.

The next table has a row for each rung: swap acceptance and overlap of energies with the next rung, acceptance of the
explorer, correlation ρ_V of V over a scan, and the share of walkers that came from the reference, ideally a straight
line from 1 to 0. Below it is the smallest number of effective samples among the statistics of the target chains.

--check-serial R first makes R adaptation rounds twice, the second time with another sampler that continues in the middle,
and compares states, walkers, ladder, step sizes and statistics bit by bit. Ctrl-C ends the measured scans early: the results
so far are shown and written, and the exit code is 130.`,
		Example: `  coordinator tempering diagnose --run runs/two-moons
  coordinator tempering diagnose --energy double_well_tilted --dim 1 --set a=10 --set c=0.5 --reference-std 2
  coordinator tempering diagnose --model posterior.onnx --sampler hmc
  coordinator tempering diagnose --energy double_well --set h=8 --tempering schedule=seo --restarts 200 -o json`,
		Args: console.NoArgs,
	}
	t.add(cmd)
	console.AddOutputFlag(cmd, &output, "table", "table", "json")
	cmd.RunE = func(cmd *cobra.Command, _ []string) (err error) {
		l, err := t.open(cmd)
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, l.close()) }()
		stdout, stderr := cmd.OutOrStdout(), cmd.ErrOrStderr()
		rounds := &roundTable{w: stdout}
		if output == "json" {
			rounds.w = stderr
		}
		got, err := l.temper(sampling.WithJob(cmd.Context(), sampling.Job{Searching: searchNotes(cmd)}), t.options(rounds))
		if err = errors.Join(err, rounds.err); err != nil {
			return err
		}
		if output == "json" {
			if err := writeDiagnosis(stdout, console.CallerOf(cmd), got); err != nil {
				return err
			}
			stdout = stderr
		} else if err := t.report(stdout, console.CallerOf(cmd), l, got); err != nil {
			return err
		}
		return errors.Join(t.write(stdout, got), interrupted(got))
	}
	return cmd
}

// writeDiagnosis writes the results with yield, findings and verdict as JSON.
func writeDiagnosis(w io.Writer, c advice.Caller, got *sampling.Tempering) error {
	type yield struct {
		Statistic        string  `json:"statistic"`
		EffectiveSamples float64 `json:"effective_samples"`
		PerSecond        float64 `json:"per_second"`
		PerGradient      float64 `json:"per_gradient"`
	}
	var minYield *yield // null if no statistic has one
	if name, samples, perSecond, perGradient := got.Final().Yield(); !math.IsNaN(samples) {
		minYield = &yield{name, samples, perSecond, perGradient}
	}
	v := got.Final().Judge()
	var findings []tempering.Finding
	for _, f := range v.Findings {
		findings = append(findings, tempering.Finding{Level: f.Level, Text: c.Render(f.With(": ", f.Remedies...))})
	}
	text, err := json.MarshalIndent(struct {
		*sampling.Tempering
		Yield    *yield              `json:"yield"`
		Findings []tempering.Finding `json:"findings"`
		Verdict  string              `json:"verdict"`
		Unseen   string              `json:"unseen"`
		Status   tempering.Status    `json:"status"`
		Advice   []ladder.Advice     `json:"advice,omitempty"`
	}{got, minYield, findings, c.Render(v.Conclusion), tempering.Unseen, got.Final().Status(), ladder.WordAdvice(c, v.Findings...)}, "", " ")
	if err != nil {
		return fmt.Errorf("diagnosis: %w", err)
	}
	return console.Printf(w, "%s\n", text)
}

// report prints the last round: a table by rung, log Z and the verdict.
func (t *temperingFlags) report(w io.Writer, c advice.Caller, l *temperedTarget, got *sampling.Tempering) error {
	if err := console.Printf(w, "%s\n", t.stop.ended(got, false)); err != nil {
		return err
	}
	rungTable(w, got.Final())
	lines := append(yieldLine(got.Final()), logZLines(got, l.facts.LogZ, true)...)
	if l.because != "" {
		lines = append(lines, l.because)
	}
	lines = append(lines, verdictLines(c, got.Final())...)
	for _, problem := range got.Final().Judge().Details {
		lines = append(lines, console.Wrap("also: ", problem))
	}
	return console.Printf(w, "%s\n", strings.Join(append(lines, ladderLines(t.run, l.rungs, got.Final())...), "\n"))
}

func newTuneCommand() *cobra.Command {
	t := temperingFlags{tunes: true}
	cmd := &cobra.Command{
		Use:   "tune --run DIR | --energy NAME | --model FILE",
		Short: "Find the number of rungs, their β and the step size",
		Long: `Find the number of rungs, their β and the step size for a trained model (--run), an analytic energy (--energy) or one from a
file (--model). The command measures the current ladder, adapts it and its number of rungs, measures again, and prints the keys for
the experiment, with how much they improve.
` + aboutRounds,
		Example: `  coordinator tempering tune --run runs/two-moons
  coordinator tempering tune --energy double_well_tilted --dim 1 --set a=10 --set c=0.5 --reference-std 2`,
		Args: console.NoArgs,
	}
	t.add(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) (err error) {
		l, err := t.open(cmd)
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, l.close()) }()
		w := cmd.OutOrStdout()
		if t.run != "" && cmd.Flags().Changed("path") {
			return console.FlagErrorf("--path", "the rungs along past models are chosen at every measurement; leave it out to tune the run's own ladder")
		}
		if err := console.Printf(w, "as it is:\n"); err != nil {
			return err
		}
		rounds := &roundTable{w: w}
		o := t.options(rounds)
		o.Settle, o.AdaptScans = o.AdaptScans, 0
		before, err := l.temper(cmd.Context(), o)
		if err = errors.Join(err, rounds.err, interrupted(before)); err != nil {
			return err
		}
		if err := console.Printf(w, "tuned:\n"); err != nil {
			return err
		}
		rounds.started = false
		o = t.options(rounds)
		o.Tune, o.CheckSerial = true, 0
		after, err := l.temper(cmd.Context(), o)
		if err = errors.Join(err, rounds.err); err != nil {
			return err
		}
		if err := t.report(w, console.CallerOf(cmd), l, after); err != nil {
			return err
		}
		if err := console.Printf(w, "%s\n\n%s", costOfStaying(before.Final(), after.Final()), tunedSections(after.Final(), l)); err != nil {
			return err
		}
		return errors.Join(t.write(w, after), interrupted(after))
	}
	return cmd
}

// perThousand returns the number of restarts per thousand gradients of the energy.
func perThousand(r *tempering.Round) float64 { return 1e3 * float64(r.Restarts) / float64(r.Gradients) }

// costOfStaying compares the cost of the current ladder with that of the tuned one, in gradients of the energy.
func costOfStaying(before, after *tempering.Round) string {
	was, is := perThousand(before), perThousand(after)
	line := fmt.Sprintf("restarts per thousand gradients: %.3g on the current %d rungs, %.3g on the tuned %d", was, len(before.Betas), is, len(after.Betas))
	switch {
	case after.Restarts == 0:
		return line + "; the tuned ladder does not mix, so that they cannot be compared"
	case before.Restarts == 0:
		return line + "; unchanged, the target never hears of the reference"
	case 1.1*is < was:
		return line + "; the current ladder is better"
	case is < 1.1*was:
		return line + "; nothing is lost by leaving them"
	}
	return line + fmt.Sprintf("; unchanged, a restart costs %.1f times as much", is/was)
}

// tunedSections returns the keys of an experiment with which a training starts with the ladder of a round. If the reference was refitted,
// the β are left out, since they do not suit the initial reference of the training.
func tunedSections(r *tempering.Round, l *temperedTarget) string {
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	line("tempering:")
	line("  rungs: %d", len(r.Betas))
	line("  path: %s", r.Path)
	line("  schedule: %s", r.Schedule)
	line("  ladder: adaptive")
	switch {
	case r.Path == "power":
	case r.Reference == tempering.MixtureReference && r.Flags:
		line("  # the reference was a mixture of normal distributions, fitted to the chains; a training run has one with reference: mixture")
	case r.Reference == "variational":
		line("  reference: variational  # refitted here as in training, where the ladder finds its own β")
	default:
		line("  reference: %s", r.Reference)
	}
	switch {
	case r.Path == "power" || r.Path == tempering.PathNoise:
	case l.scale > 0:
		line("  reference_scale: %g", l.scale)
	case l.std > 0 && r.Reference != tempering.MixtureReference:
		line("  # reference_scale: set it to %g divided by the data's standard deviation", l.std)
	}
	if r.Path == "power" || r.Reference != "variational" {
		betas := make([]string, len(r.Betas))
		for i, beta := range r.Betas {
			betas[i] = fmt.Sprintf("%.5g", beta)
		}
		line("  betas: [%s]", strings.Join(betas, ", "))
	}
	line("sampler:")
	line("  kind: %s", r.Explorer)
	line("  steps: %d", r.ChainSteps)
	if l.sampler.Kind == r.Explorer && l.sampler.LeapfrogSteps > 0 {
		line("  leapfrog_steps: %d", l.sampler.LeapfrogSteps)
	}
	if l.sampler.Mass.Adapts() {
		line("  mass: adapt")
	}
	if r.Slices > 0 {
		line("  slices: %d", r.Slices)
	}
	step := r.StepSizes[len(r.StepSizes)-1]
	if n := len(r.Sigmas); n > 0 { // the key is in units of σ²
		step /= r.Sigmas[n-1] * r.Sigmas[n-1]
	}
	line("  step_size: %.3g", step)
	return b.String()
}
