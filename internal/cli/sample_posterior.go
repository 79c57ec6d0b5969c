package cli

import (
	"cmp"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/energy/probes"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// posteriorFlags say what the user knows about the density of --model, and how exact the result must be.
type posteriorFlags struct {
	lower, upper, prior, starts, report string
	names, flatPriors, accepted         []string
	scale, ess, logZError               float64
	periodic                            []int
	maxCalls                            uint64
	noGradients                         bool

	probes   string // the file for the points of the recorder
	recorder probes.Recorder
}

var (
	// posteriorFlagNames need the sampler that chooses everything by itself.
	posteriorFlagNames = []string{"lower", "upper", "periodic", "prior", "starts", "scale", "ess", "log-z-error", "max-calls", "no-gradients"}
	// kernelFlagNames choose a part of the kernel or of the ladder, which the ladder on the device then follows.
	kernelFlagNames = []string{"sampler", "steps", "step-size", "noise-scale", "path", "beta-min", "reference-std", "reference-mean", "reference",
		"thin", "diagnostics", "check-serial"}
)

func (p *posteriorFlags) add(cmd console.Call) {
	f := cmd.Flags()
	f.StringVar(&p.lower, "lower", "", "lower `bounds` of the coordinates, with --model: a number, or one per coordinate, such as 0,-inf")
	f.StringVar(&p.upper, "upper", "", "upper `bounds`, as --lower")
	f.IntSliceVar(&p.periodic, "periodic", nil, "`positions` from 0 of the coordinates whose two bounds are the same point, such as angles")
	f.StringVar(&p.prior, "prior", "", "`file` of draws from the prior, with --model: modes are searched from them, and the wide reference is fitted to them")
	f.StringVar(&p.starts, "starts", "", "where chains or descents start, with --run: data, reference, subfamilies, or a `file` of rows, for a flow standard normal noise unless sampler.reverse is set; under loss.kind: short_run, reference for new chains; with --model a file of points from which modes are searched too")
	f.Float64Var(&p.scale, "scale", 0, "width around 0 at which the search for modes begins, with --model (default 1)")
	f.StringSliceVar(&p.names, "names", nil, "`names` of the coordinates, such as mu,sigma; with --energy and --model")
	f.StringSliceVar(&p.accepted, "accept", nil, "`codes` of findings that mean wrong samples and are not to stop the sampling: improper, rounding, mass_at_bound; with --energy, --model and --given")
	f.Float64Var(&p.ess, "ess", 0, fmt.Sprintf("minimum effective sample size to reach, with --model (default: --samples, at least %d)", posterior.MinESS))
	f.Float64Var(&p.logZError, "log-z-error", 0, fmt.Sprintf("standard error of log Z to reach, with --model (default %g, more above 100 coordinates)", posterior.LogZError))
	f.Uint64Var(&p.maxCalls, "max-calls", 0, "most `states` at which the energy is evaluated, with --model; if they run out, the samples do not count as mixed")
	f.BoolVar(&p.noGradients, "no-gradients", false, "treat the energy of --model as a black box: no gradients, and few calls, also in the search for modes")
	f.StringVar(&p.report, "report", "", "`folder` for report.html and "+sampling.TemperingFile+"; with --energy and --model, and a ladder")
	f.StringVar(&p.probes, "probes", "", "npz `file` for some of the points that the sampler of posteriors evaluates")
	f.Lookup("probes").Hidden = true // as the command probe is
	f.StringArrayVar(&p.flatPriors, "flat-prior", nil, "`name` of a parameter whose prior is not normalised; may be given several times")
	f.Lookup("flat-prior").Hidden = true // an energy does not say what its prior is; Python knows that of a model
}

// noteFlatPriors marks log Z of a round, which may be nil, as arbitrary if --flat-prior is given.
func (p *posteriorFlags) noteFlatPriors(r *tempering.Round) {
	if r == nil || p.flatPriors == nil {
		return
	}
	r.AddCheck(tempering.Advice{Code: "flat_prior", Level: "note",
		Problem: "log Z is arbitrary, and no evidence: the prior of " + strings.Join(p.flatPriors, ", ") + " is not normalised",
		Remedy:  "use a normalised prior before you compare models"})
}

// writeProbes writes the file of --probes, if the sampler of posteriors has evaluated any point.
func (p *posteriorFlags) writeProbes() error {
	arrays := p.recorder.Arrays()
	if len(arrays) == 0 {
		return nil
	}
	return runs.WriteArrays(p.probes, arrays)
}

// apply adds the flags to the plan, or refuses them if the user has chosen a part of the kernel or of the ladder.
func (p *posteriorFlags) apply(cmd console.Call, e *energyFlags, of *energyOf, s *sampling.SampleOptions) error {
	dim, f := of.energy.Dim(), cmd.Flags()
	if err := advice.CheckAccepted(p.accepted); err != nil {
		return console.FlagErrorf("--accept", "%w", err)
	}
	*s = sampling.Accepting(sampling.Named(*s, p.names), p.accepted)
	if err := (posterior.Options{Names: p.names}).Validate(dim); err != nil {
		return advice.WithFlag("--names", console.UsageErrorf("--%w", err))
	}
	_, discrete := of.energy.(models.Discrete)
	switch own := slices.IndexFunc(kernelFlagNames, f.Changed); {
	case of.file == nil || discrete:
		return console.RefuseFlags(cmd, "works only with --model, for real numbers", posteriorFlagNames...)
	case s.Tempering.Rungs < 2:
		return console.RefuseFlags(cmd, "needs a ladder, give --rungs of at least 2", posteriorFlagNames...)
	case own >= 0:
		return console.RefuseFlags(cmd, "works only if Kelvin chooses the kernel and the reference: leave out --"+kernelFlagNames[own], posteriorFlagNames...)
	case slices.ContainsFunc(e.sets, func(set string) bool { return strings.HasPrefix(set, "sampler.") }):
		return console.RefuseFlags(cmd, "works only if Kelvin chooses the kernel and the reference: leave out the keys of the sampler", posteriorFlagNames...)
	case sampling.AutomaticOf(*s) == nil:
		return console.RefuseFlags(cmd, "works only if Kelvin chooses the kernel and the reference: leave out --tempering", posteriorFlagNames...)
	}
	for name, v := range map[string]float64{"scale": p.scale, "ess": p.ess, "log-z-error": p.logZError} {
		if f.Changed(name) && !(v > 0 && v < math.Inf(1)) {
			return console.FlagErrorf("--"+name, "%g, want a positive number", v)
		}
	}
	if f.Changed("max-calls") && p.maxCalls < posterior.MinCalls {
		return console.FlagErrorf("--max-calls", "%d, want at least %d", p.maxCalls, posterior.MinCalls)
	}
	o := sampling.AutomaticOf(*s)
	o.MaxCalls, o.NoGradients, o.Periodic = p.maxCalls, p.noGradients, p.periodic
	o.Names, o.Scale, o.ESS, o.LogZError = p.names, p.scale, p.ess, p.logZError
	var err error
	if o.Lower, err = boundsIn("lower", p.lower, dim); err != nil {
		return err
	}
	if o.Upper, err = boundsIn("upper", p.upper, dim); err != nil {
		return err
	}
	if o.Prior, err = rowsIn(cmd, p.prior, dim); err != nil {
		return err
	}
	if o.Starts, err = rowsIn(cmd, p.starts, dim); err != nil {
		return err
	}
	if err := o.Validate(dim); err != nil {
		return console.UsageError{Err: err}
	}
	if p.probes != "" {
		*s = sampling.Recorded(*s, &p.recorder)
	}
	return nil
}

// boundsIn reads a bound for each coordinate, or one for all; nil for "".
func boundsIn(flag, text string, dim int) (bounds []float64, err error) {
	if text == "" {
		return nil, nil
	}
	for part := range strings.SplitSeq(strings.Trim(text, "[]"), ",") {
		v, err := strconv.ParseFloat(strings.TrimSpace(part), 64)
		if err != nil || math.IsNaN(v) {
			return nil, console.FlagErrorf("--"+flag, "%q, want a number, or several as 0,-inf", text)
		}
		bounds = append(bounds, v)
	}
	if len(bounds) != 1 && len(bounds) != dim {
		return nil, console.FlagErrorf("--"+flag, "%d numbers, want one, or %d as a state has", len(bounds), dim)
	}
	return slices.Repeat(bounds, dim/len(bounds)), nil
}

// rowsIn reads the states [n·dim] of a file; nil for "".
func rowsIn(cmd console.Call, path string, dim int) ([]float64, error) {
	if path == "" {
		return nil, nil
	}
	points, err := readPoints(cmd, path, nil, nil, readFlatRows(""))
	if err != nil {
		return nil, err
	}
	if points.Dim != dim {
		return nil, fmt.Errorf("%s: rows of %d numbers, want %d, the dimension of the energy", path, points.Dim, dim)
	}
	return points.Block(0, points.N()), nil
}

// writeReport writes the page about samples of a ladder into a folder, with the rounds for `coordinator plot`, and returns the page's path.
func (d *drawnEnergy) writeReport(dir string) (string, error) {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return "", err
	}
	if err := d.Tempering.Write(dir); err != nil {
		return "", err
	}
	r, dim := d.Round, d.of.energy.Dim()
	page := plots.ReportData{Name: d.of.name, Subtitle: fmt.Sprintf("%d samples from %d ladders", len(d.Energy), d.Chains), Answers: d.answers(), Warnings: d.warnings(), Footer: "Kelvin " + replica.Version()}
	if r.LogZDoubt() == "" {
		note := cmp.Or(mixing.LogZMark(r.CheckCodes), "nats")
		page.Numbers = append(page.Numbers, plots.Number{Label: "log Z", Value: sampling.Uncertain(r.LogZ.Bridge, r.LogZ.BridgeErr), Note: note})
	}
	if name, effective, _, _ := r.Yield(); effective > 0 {
		page.Numbers = append(page.Numbers, plots.Number{Label: "minimum ESS", Value: fmt.Sprintf("%.0f", effective), Note: "of " + name + ", over all scans"})
	}
	if r.Search != nil {
		page.Numbers = append(page.Numbers, plots.Number{Label: "isolated modes", Value: strconv.Itoa(r.Search.Modes), Note: "searched " + r.Search.Region})
	}
	table := plots.DataTable{Title: "Parameters", Columns: []string{"parameter", "mean", "standard deviation", "5 %", "median", "95 %"}}
	x, column := sampling.Values(d.EnergySamples), make([]float64, len(d.Energy))
	for j, name := range sampling.NamesOf(d.EnergySamples, dim) {
		for i := range column {
			column[i] = x[i*dim+j]
		}
		slices.Sort(column)
		row, std := []string{name}, math.Sqrt(d.Variance[j])
		quantile := func(p float64) float64 { return stat.Quantile(p, stat.Empirical, column, nil) }
		for _, v := range []float64{d.Mean[j], std, quantile(0.05), quantile(0.5), quantile(0.95)} {
			row = append(row, strconv.FormatFloat(v, 'f', int(min(max(2-math.Floor(math.Log10(std)), 0), 15)), 64)) // three digits of the deviation
		}
		table.Rows = append(table.Rows, row)
	}
	pairs, err := d.figure()
	if err != nil {
		return "", err
	}
	ladder := plots.Section{Title: "Tempering"}
	for _, kind := range []string{"ladder", "barrier", "energies"} {
		if figure, err := report.TemperingFigure(dir, kind); err == nil { // a round that was cut short has no data for some
			ladder.Figures = append(ladder.Figures, plots.ReportFigure{Figure: figure})
		}
	}
	page.Sections = []plots.Section{{Title: "Samples", Figures: []plots.ReportFigure{{Figure: pairs, Wide: true}}, Tables: []plots.DataTable{table}}, ladder}
	path := filepath.Join(dir, "report.html")
	return path, plots.Report(path, page)
}
