package runs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// This file chooses the keys by which the settings of a comparison are named.

// CanChangeModel reports whether a key of an experiment decides which model is trained, and not only what is measured, kept or shown, or
// where it is computed.
func CanChangeModel(key string, cfg *experiment.Config) bool {
	switch key {
	case "evaluate.every", "evaluate.check_scans": // The checks may choose the weights.
		return cfg.Train.Patience > 0
	case "backend.precision":
		return true
	case "name", "accept", "train.cut_every", "train.log_every", "train.frames", "train.trajectory_bytes", "train.metadata":
		return false
	}
	return !strings.HasPrefix(key, "evaluate.") && !strings.HasPrefix(key, "backend.")
}

// canChangeAny is [CanChangeModel] for any of some runs.
func canChangeAny(key string, runs []*Outcome) bool {
	return slices.ContainsFunc(runs, func(r *Outcome) bool { return CanChangeModel(key, r.Config) })
}

// mergeCopies gives runs whose data files are copies of each other the same paths, and drops the keys that no longer differ.
func mergeCopies(runs []*Outcome, differences []experiment.Difference) []experiment.Difference {
	isFile := func(d experiment.Difference) bool {
		return slices.ContainsFunc(runs[0].Config.DataFiles(), func(f experiment.DataFile) bool { return f.Key == d.Key })
	}
	if !slices.ContainsFunc(differences, isFile) {
		return differences
	}
	var originals []int
	for i, r := range runs {
		at := slices.IndexFunc(originals, func(j int) bool { return haveSameFiles(runs[j], r) })
		if at < 0 {
			originals = append(originals, i)
			continue
		}
		for _, d := range differences {
			if isFile(d) {
				d.Values[i] = d.Values[originals[at]]
			}
		}
	}
	return slices.DeleteFunc(differences, func(d experiment.Difference) bool { return countDistinct(d.Values) == 1 })
}

// dropNetworkFiles leaves out the files of the networks and their terms if all networks have names, which then stand for them.
func dropNetworkFiles(runs []*Outcome, differences []experiment.Difference) []experiment.Difference {
	if slices.ContainsFunc(runs, func(r *Outcome) bool { return r.Config.Network == "" }) {
		return differences
	}
	return slices.DeleteFunc(differences, func(d experiment.Difference) bool {
		return slices.Contains([]string{"model.path", "model.params"}, d.Key) || d.Key == "loss.terms" && differOnlyInFiles(d.Values)
	})
}

var keptHash = lazyregexp.New(`-[0-9a-f]{8,}\.`)

// differOnlyInFiles reports whether some values are equal but for the hashes in the names of kept files.
func differOnlyInFiles(values []string) bool {
	values = slices.Clone(values)
	for i, v := range values {
		values[i] = keptHash.ReplaceAllString(v, ".")
	}
	return countDistinct(values) == 1
}

func haveSameFiles(a, b *Outcome) bool {
	switch {
	case a.Data != "" && a.Data == b.Data:
		return true
	case a.Config.DataStored() || b.Config.DataStored():
		return slices.EqualFunc(a.Config.DataFiles(), b.Config.DataFiles(), func(x, y experiment.DataFile) bool { return x.Key == y.Key && x.Hash == y.Hash })
	}
	return !a.FilesElsewhere && !b.FilesElsewhere && model.SameFiles(a.Config, b.Config)
}

func countDistinct(values []string) int {
	return len(slices.Compact(slices.Sorted(slices.Values(values))))
}

// chooseNamingKeys returns the keys that the user has varied and that can change the model. If these do not tell all settings apart, as for
// runs that do not record what was stated, it adds a few of the others, the likeliest causes first: many differences are only defaults that
// follow from another.
func chooseNamingKeys(runs []*Outcome, differences []experiment.Difference) (keys []string) {
	candidates := slices.DeleteFunc(slices.Clone(differences), func(d experiment.Difference) bool {
		return IsSeed(d.Key) || !canChangeAny(d.Key, runs) || followsLength(runs, d)
	})
	isStated := func(d experiment.Difference) bool {
		return slices.ContainsFunc(runs, func(r *Outcome) bool { return slices.Contains(r.Stated, d.Key) })
	}
	precedence := func(d experiment.Difference) int {
		return slices.Index([]bool{d.Key == "network", d.Key == "loss.kind", d.Key == "model.kind", strings.HasSuffix(d.Key, ".kind"), d.Key == "data.path", isStated(d),
			d.Key == "train.steps", d.Key == "train.score_prior", !slices.Contains(d.Values, ""), true}, true)
	}
	slices.SortStableFunc(candidates, func(a, b experiment.Difference) int { return cmp.Compare(precedence(a), precedence(b)) })
	names := make([]string, len(runs))
	for _, stated := range []bool{true, false} {
		for _, d := range candidates {
			longer := slices.Clone(names)
			for i := range longer {
				longer[i] += "\n" + d.Values[i]
			}
			isNews := stated && !slices.Contains(keys, "network") // A name stands for the keys that go with it.
			if isStated(d) == stated && (isNews || countDistinct(longer) > countDistinct(names)) {
				keys, names = append(keys, d.Key), longer
			}
		}
	}
	return keys
}

// followsLength reports whether the values of a key differ only as schedules do that last for runs of different lengths.
func followsLength(runs []*Outcome, d experiment.Difference) bool {
	values := make([]string, len(runs))
	for i, r := range runs {
		values[i] = strings.ReplaceAll(d.Values[i], fmt.Sprintf("steps: %d", r.StepsWanted), "steps: all")
	}
	return countDistinct(values) == 1
}
