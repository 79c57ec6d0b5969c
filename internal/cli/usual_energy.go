package cli

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// usualRungs is the default number of rungs for an energy that needs a ladder.
const usualRungs = 6

// analyticEnergy makes the energy of --energy. Missing parameters get default values, which are printed.
func analyticEnergy(cmd console.Call, name string, dim int, options map[string]any) (models.Energy, error) {
	options = maps.Clone(options)
	var chosen []string
	usual := usualOptions(name, dim, options)
	for _, key := range slices.Sorted(maps.Keys(usual)) {
		if _, set := options[key]; set {
			continue
		}
		options[key] = usual[key]
		text := fmt.Sprint(usual[key])
		if raw, err := json.Marshal(usual[key]); err == nil {
			text = strings.Trim(string(raw), `"`)
		}
		chosen = append(chosen, key+"="+text)
	}
	energy, err := sampling.AnalyticEnergy(name, dim, options)
	if err != nil {
		return nil, console.UsageError{Err: err}
	}
	if len(chosen) > 0 {
		err = console.Printf(cmd.ErrOrStderr(), "note: %s with %s: --set gives others\n", name, strings.Join(chosen, " and "))
	}
	return energy, err
}

// usualOptions returns defaults for required parameters, with as many coordinates as the given ones.
func usualOptions(name string, dim int, options map[string]any) map[string]any {
	if dim == 0 {
		dim = 2
		for _, key := range []string{"mean", "cov"} {
			var rows []any
			if text, is := options[key].(string); is && json.Unmarshal([]byte(text), &rows) == nil && len(rows) > 0 {
				dim = len(rows)
			}
		}
	}
	switch name {
	case "gaussian":
		cov := make([][]float64, dim)
		for i := range cov {
			cov[i] = make([]float64, dim)
			cov[i][i] = 1
		}
		return map[string]any{"mean": make([]float64, dim), "cov": cov}
	case "gaussian_mixture":
		left, right := make([]float64, dim), make([]float64, dim)
		left[0], right[0] = -2, 2
		return map[string]any{"means": [][]float64{left, right}}
	case "interaction":
		return map[string]any{"of": "harmonic", "sigma_w": 20.0}
	}
	return nil
}

// suit sets defaults for sampling an analytic energy: a ladder for discrete states, and a sampler without a Metropolis test if rows depend
// on each other.
func (e *energyFlags) suit(cmd console.Call, ladder *ladderFlags) error {
	options, _, err := e.overrides(cmd)
	if err != nil {
		return err
	}
	for key, value := range usualOptions(e.name, e.dim, options) {
		if _, set := options[key]; !set {
			options[key] = value
		}
	}
	energy, err := sampling.AnalyticEnergy(e.name, e.dim, options)
	if err != nil {
		return nil // energyFlags.read reports it
	}
	if _, discrete := energy.(models.Discrete); discrete && !console.Changed(cmd, "rungs") {
		ladder.rungs = usualRungs
	}
	if models.IsCoupled(energy) && !console.Changed(cmd, "sampler") {
		e.sampler = "langevin"
	}
	return nil
}
