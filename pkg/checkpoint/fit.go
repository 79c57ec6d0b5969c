package checkpoint

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// wrappers are prefixes that PyTorch adds to the names in a state dict: the first by DataParallel, DistributedDataParallel and
// AveragedModel, the second by torch.compile.
var wrappers = []string{"module", "_orig_mod"}

// averaged is the counter that AveragedModel stores with the weights.
const averaged = "n_averaged"

// FitParams makes the flat parameter vector of a network from weights of any program. It converts float64. Names with prefixes of PyTorch's
// wrappers, or with another common prefix than the network's, are renamed if all names and shapes fit then; notes report this, one line
// each. Missing, unknown, repeated and wrongly shaped tensors are reported together, and so is the first number of each tensor that is not
// finite in float32.
func FitParams(n models.Network, tensors []Tensor) (flat []float32, notes []string, err error) {
	tensors, notes = rename(n, tensors)
	if err := mismatch(n, tensors); err != nil {
		return nil, nil, err
	}
	byName := map[string]Tensor{}
	for _, t := range tensors {
		byName[t.Name] = t
	}
	flat = make([]float32, 0, models.NumParams(n))
	var errs []string
	for _, p := range n.Params() {
		values, err := byName[p.Name].float32s()
		if err != nil {
			errs = append(errs, err.Error())
		}
		flat = append(flat, values...)
	}
	if len(errs) > 0 {
		return nil, nil, errors.New(some(errs, "; "))
	}
	return flat, notes, nil
}

// rename gives tensors the network's names if all of them fit then, and returns notes about it.
func rename(n models.Network, tensors []Tensor) (renamed []Tensor, notes []string) {
	if mismatch(n, tensors) == nil {
		return tensors, nil
	}
	bare := slices.Clone(tensors)
	bare = slices.DeleteFunc(bare, func(t Tensor) bool { return t.Name == averaged && len(t.Shape) == 0 })
	var off []string
	for i, t := range bare {
		parts := slices.DeleteFunc(strings.Split(t.Name, "."), func(part string) bool {
			wrapped := slices.Contains(wrappers, part)
			if wrapped && !slices.Contains(off, part) {
				off = append(off, part)
			}
			return wrapped
		})
		bare[i].Name = strings.Join(parts, ".")
	}
	if len(off) > 0 {
		notes = append(notes, fmt.Sprintf("%q is taken out of the names of the tensors: a wrapper of PyTorch's put it there", strings.Join(off, ".")+"."))
	}
	if mismatch(n, bare) == nil {
		return bare, notes
	}
	// The same layers may be in a module with another name: "layers.0.weight", or "0.weight" in a plain Sequential, instead of "net.0.weight".
	var wanted, given []string
	for _, p := range n.Params() {
		wanted = append(wanted, p.Name)
	}
	for _, t := range bare {
		given = append(given, t.Name)
	}
	theirs, ours := commonPrefix(given), commonPrefix(wanted)
	for i := range bare {
		bare[i].Name = ours + strings.TrimPrefix(bare[i].Name, theirs)
	}
	if mismatch(n, bare) == nil {
		return bare, append(notes, fmt.Sprintf("the names of the tensors begin with %q, which is taken for the network's %q", theirs, ours))
	}
	return tensors, nil
}

// commonPrefix returns the common beginning of all names, up to a dot.
func commonPrefix(names []string) string {
	if len(names) == 0 {
		return ""
	}
	prefix := names[0]
	for _, name := range names {
		for !strings.HasPrefix(name, prefix) {
			prefix = prefix[:len(prefix)-1]
		}
	}
	return prefix[:strings.LastIndexByte(prefix, '.')+1]
}

// mismatch returns an error with all differences between the tensors and the network's parameters in names and shapes; nil if they fit.
func mismatch(n models.Network, tensors []Tensor) error {
	var missing, shapes, unknown, twice, faults []string
	given := map[string]Tensor{}
	for _, t := range tensors {
		if _, ok := given[t.Name]; ok {
			twice = append(twice, t.Name)
		}
		given[t.Name] = t
	}
	known := map[string]bool{}
	for _, p := range n.Params() {
		known[p.Name] = true
		if t, ok := given[p.Name]; !ok {
			missing = append(missing, p.Name)
		} else if !slices.Equal(t.Shape, p.Shape) {
			shapes = append(shapes, fmt.Sprintf("%s is %v, want %v", p.Name, t.Shape, p.Shape))
		}
	}
	for _, t := range tensors {
		if !known[t.Name] {
			unknown = append(unknown, t.Name)
		}
	}
	for _, kind := range []struct {
		what  string
		names []string
	}{{"missing: ", missing}, {"of another shape: ", shapes}, {"not in the network: ", unknown}, {"twice: ", twice}} {
		if len(kind.names) > 0 {
			faults = append(faults, kind.what+some(kind.names, ", "))
		}
	}
	if len(faults) == 0 {
		return nil
	}
	return fmt.Errorf("tensors that do not fit the network; %s", strings.Join(faults, "; "))
}

// some joins the first of many texts, and adds the number of the others.
func some(texts []string, sep string) string { return usertext.Abridge(texts, sep, 5) }
