package cli

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// ladderFlags are the flags for a ladder if there is no experiment.
type ladderFlags struct {
	sets          []string
	rungs, chains int
	path          string
	betaMin       float64
	reference     referenceFlags
	noise         bool // the energy takes a noise level
}

var ladderFlagNames = []string{"tempering", "rungs", "chains", "path", "beta-min", "reference-std", "reference-mean", "reference"}

func (l *ladderFlags) add(cmd console.Call, rungs int, usage string) {
	f := cmd.Flags()
	f.StringArrayVar(&l.sets, "tempering", nil, "a key of the tempering section, `key=value`, such as schedule=seo or reference=variational, not with --run; may be given several times")
	f.IntVar(&l.rungs, "rungs", rungs, usage)
	f.IntVar(&l.chains, "chains", sampling.Chains, fmt.Sprintf("independent chains or ladders (default: the run's; %d with --model and no kernel flag; else %d)", posterior.Ladders, sampling.Chains))
	hideDefault(cmd, "chains")
	f.StringVar(&l.path, "path", "linear", "linear or power, with --energy and --model; trajectory, with --run: along earlier models of the training; noise, with --invariance-test")
	f.Float64Var(&l.betaMin, "beta-min", 0.1, "β of the hottest rung on the power path")
	l.reference.add(cmd)
}

// along reports whether to sample a run along its earlier models, and refuses other paths.
func (l *ladderFlags) along(cmd console.Call) (bool, error) {
	if !cmd.Flags().Changed("path") {
		return false, nil
	}
	if l.path != tempering.PathTrajectory {
		return false, console.FlagErrorf("--path", "%s works only with --energy and --model; with --run give trajectory, or leave it out for the run's own ladder", l.path)
	}
	return true, nil
}

// keys returns the keys of the tempering section that the user has given. --tempering overrides flags for single keys.
func (l *ladderFlags) keys(cmd console.Call) (sets []string) {
	if cmd.Flags().Changed("chains") {
		sets = append(sets, fmt.Sprintf("chains=%d", l.chains))
	}
	if cmd.Flags().Changed("rungs") {
		sets = append(sets, fmt.Sprintf("rungs=%d", l.rungs))
	}
	if cmd.Flags().Changed("path") {
		sets = append(sets, "path="+l.path)
	}
	if cmd.Flags().Changed("beta-min") {
		sets = append(sets, fmt.Sprintf("beta_min=%g", l.betaMin))
	}
	return append(sets, l.sets...)
}

// config returns the tempering section of the flags and their defaults. usual is the number of rungs if --tempering does not
// set them; 0 uses the section's default.
func (l *ladderFlags) config(cmd console.Call, usual int) (tempering.Config, error) {
	if err := console.CheckPositive(map[string]int{"rungs": l.rungs, "chains": l.chains}); err != nil {
		return tempering.Config{}, err
	}
	sets := []string{fmt.Sprintf("chains=%d", l.chains)}
	switch {
	case len(l.sets) == 0:
		sets = append(sets, fmt.Sprintf("rungs=%d", l.rungs))
	case usual > 0 && !slices.ContainsFunc(l.sets, func(set string) bool { return strings.HasPrefix(set, "betas=") }): // these keys set the number of rungs
		sets = append(sets, fmt.Sprintf("rungs=%d", usual))
	}
	c, err := sampling.TemperingConfig(append(sets, l.keys(cmd)...))
	if err != nil {
		return c, console.UsageError{Err: err}
	}
	if c.Path == tempering.PathNoise && !l.noise {
		return c, console.UsageErrorf("path: noise needs a trained energy E(x, σ), want linear or power, or --run with such a run")
	}
	return c, nil
}

// stopFlags are the flags that say when to stop measuring a ladder, and how to check it.
type stopFlags struct {
	scans       int
	until       sampling.Until
	checkSerial int
}

var stopFlagNames = []string{"scans", "restarts", "time", "rhat"}

func (s *stopFlags) add(cmd console.Call, scans int, usage string) {
	f := cmd.Flags()
	f.IntVar(&s.scans, "scans", scans, usage)
	f.Uint64Var(&s.until.Restarts, "restarts", 0, "stop when this many states have travelled from the reference to the target, over all ladders")
	f.Var(experiment.Duration(&s.until.Time, 0), "time", "stop after this time, such as 30s")
	f.Float64Var(&s.until.RHat, "rhat", 0, "stop when the largest split R̂ of the target chains is below this, such as 1.01")
	f.IntVar(&s.checkSerial, "check-serial", 0, "first make this many adaptation rounds twice, and compare all states bit by bit")
}

// check refuses rules that can never apply.
func (s *stopFlags) check(cmd console.Call) error {
	f := cmd.Flags()
	switch {
	case f.Changed("scans") && s.scans < 1:
		return console.FlagErrorf("--scans", "%d, want at least 1", s.scans)
	case f.Changed("restarts") && s.until.Restarts == 0:
		return console.FlagErrorf("--restarts", "0, want at least 1")
	case f.Changed("time") && s.until.Time <= 0:
		return console.FlagErrorf("--time", "%v, want a positive time, such as 30s", s.until.Time)
	case f.Changed("rhat") && !(s.until.RHat > 1 && !math.IsInf(s.until.RHat, 1)):
		return console.FlagErrorf("--rhat", "%g, want a number above 1, such as 1.01", s.until.RHat)
	case s.checkSerial < 0:
		return console.FlagErrorf("--check-serial", "%d, want 0 or more rounds", s.checkSerial)
	}
	return nil
}

// any returns the name of a stop flag that was given.
func (s *stopFlags) any(cmd console.Call) string {
	for _, name := range stopFlagNames {
		if cmd.Flags().Changed(name) {
			return name
		}
	}
	return ""
}

// ended describes which rule ended the scans.
func (s *stopFlags) ended(t *sampling.Tempering, samples bool) string {
	scans := fmt.Sprintf("%d scans", t.Final().Scans)
	switch {
	case t.Ended == "interrupted":
		return fmt.Sprintf("interrupted after %s", scans)
	case t.Ended == "restarts":
		return fmt.Sprintf("ended after %s by --restarts %d", scans, s.until.Restarts)
	case t.Ended == "time":
		return fmt.Sprintf("ended after %s by --time %v", scans, s.until.Time.Round(time.Millisecond))
	case t.Ended == "calls":
		return fmt.Sprintf("ended after %s by --max-calls", scans)
	case t.Ended == "precision" && !t.Final().Mixes():
		return fmt.Sprintf("ended after %s, since more would not help", scans)
	case t.Ended == "precision":
		return fmt.Sprintf("ended after %s, enough for --ess and --log-z-error", scans)
	case t.Ended == "effort":
		return fmt.Sprintf("ended after %s, the most without --scans or --time, before --ess and --log-z-error were reached", scans)
	case t.Ended == "rhat":
		return fmt.Sprintf("ended after %s by --rhat %g", scans, s.until.RHat)
	case t.Ended == "log_z" && t.Final().LogZDoubt() == "":
		return fmt.Sprintf("ended after %s, enough for log Z", scans)
	case t.Ended == "log_z":
		return fmt.Sprintf("ended after %s, since more were unlikely to make log Z reliable", scans)
	case t.Ended == "agreement" && t.Final().Mixes():
		return fmt.Sprintf("ended after %s, when the ladders agreed", scans)
	case t.Ended == "agreement":
		return fmt.Sprintf("ended after %s, in which the ladders have not come to agree", scans)
	case samples && t.Final().Scans != s.scans:
		return fmt.Sprintf("ended after %s, enough for --samples", scans)
	}
	return fmt.Sprintf("ended after the %s of --scans", scans)
}

// interrupted returns the error for a tempering that was interrupted, after the results so far were shown.
func interrupted(t *sampling.Tempering) error {
	if t == nil || t.Ended != "interrupted" {
		return nil
	}
	return fmt.Errorf("%w after %d measured scans: all results are from these", runs.ErrInterrupted, t.Final().Scans)
}
