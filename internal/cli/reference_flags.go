package cli

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// referenceFlags are the flags for the Gaussian reference of a ladder and the first states, if there is no experiment.
type referenceFlags struct{ mean, std, file string }

func (r *referenceFlags) add(cmd console.Call) {
	f := cmd.Flags()
	f.StringVar(&r.std, "reference-std", strconv.Itoa(sampling.ReferenceStd), "standard deviation of the Gaussian reference, and of the first states: a number, or one per coordinate, as 1,2.5; not with --run")
	f.StringVar(&r.mean, "reference-mean", "0", "mean of the Gaussian reference, and of the first states: a number, or one per coordinate, such as 0,-3; not with --run")
	f.StringVar(&r.file, "reference", "", "`file` of points, of any format of data, to which the reference is fitted, twice as wide; not with --run")
}

// apply adds the flags to the options. Without any of them, the reference for an energy from a file is found automatically.
func (r *referenceFlags) apply(cmd console.Call, e *energyOf, o *sampling.SampleOptions) error {
	given := func(name string) bool { return cmd.Flags().Changed(name) }
	if _, discrete := e.energy.(models.Discrete); discrete {
		for _, name := range []string{"reference-mean", "reference-std", "reference"} {
			if given(name) {
				return console.FlagErrorf("--"+name, "is of real numbers, and this energy has discrete states: use --tempering reference=uniform or variational")
			}
		}
		o.ReferenceStd = 1
		return nil
	}
	dim := e.energy.Dim()
	if r.file != "" {
		if given("reference-mean") || given("reference-std") {
			return console.FlagErrorf("--reference", "has mean and deviation, leave out --reference-mean and --reference-std")
		}
		points, err := readPoints(cmd, r.file, nil, nil, func(f query.RowsFile) (*datasets.Dataset, error) {
			return datasets.WholeFor(f.Data, 0, f.Dir, datasets.View{Flat: true, Content: f.Content})
		})
		if err != nil {
			return err
		}
		if points.Dim != dim {
			return fmt.Errorf("%s: rows of %d numbers, want %d, the dimension of the energy", r.file, points.Dim, dim)
		}
		q, err := models.FitGaussianTo(points.N(), dim, points.ReadRow, o.Tempering.ReferenceScale)
		if err != nil {
			return fmt.Errorf("%s: %w", r.file, err)
		}
		o.Reference, o.ReferenceStd = &q, 1
		return nil
	}
	mean, err := numbersIn("reference-mean", r.mean, dim)
	if err != nil {
		return err
	}
	std, err := numbersIn("reference-std", r.std, dim)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(std, func(v float64) bool { return !(v > 0) }) {
		return console.FlagErrorf("--reference-std", "%s, want positive numbers", r.std)
	}
	o.ReferenceStd = std[0]
	if given("reference-mean") || len(std) > 1 {
		widen := func(v []float64) []float64 {
			if len(v) == 1 {
				return slices.Repeat(v, dim)
			}
			return v
		}
		o.Reference = &models.Gaussian{Mean: widen(mean), Std: widen(std)}
	}
	o.FindReference = e.file != nil && !given("reference-mean") && !given("reference-std")
	return nil
}

// numbersIn reads a single number, or a list with one for each coordinate.
func numbersIn(flag, text string, dim int) ([]float64, error) {
	var out []float64
	if json.Unmarshal([]byte(text), &out) != nil {
		out = nil
		for part := range strings.SplitSeq(text, ",") {
			v, err := strconv.ParseFloat(strings.TrimSpace(part), 64)
			if err != nil {
				return nil, console.FlagErrorf("--"+flag, "%q, want a number, or several as 0.5,2", text)
			}
			out = append(out, v)
		}
	}
	if !stats.AllFinite(out) {
		return nil, console.FlagErrorf("--"+flag, "%s, want finite numbers", text)
	}
	if len(out) != 1 && (dim > 0 && len(out) != dim || len(out) == 0) {
		return nil, console.FlagErrorf("--"+flag, "%d numbers, want one, or %d as a state has", len(out), dim)
	}
	return out, nil
}
