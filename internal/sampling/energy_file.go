package sampling

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// FileEnergy is an energy from a file, ready for sampling.
type FileEnergy struct {
	Name   string // name of the file without its ending
	Energy models.Energy
	Spins  bool     // the states are spins, −1 and 1, which the energy gets as bits, 0 and 1
	Notes  []string // assumptions made while reading the file, one line each
}

// EnergyFileOptions has properties of an energy that its file may not contain.
type EnergyFileOptions struct {
	Dim     int    // coordinates or sites of a state; 0: as in the file
	Weights string // a safetensors file with the parameters of an energy from JAX; "" is first.safetensors in the same folder, if it exists
	// Settings are states (real, binary, spins or categorical) and values (of a site of categories).
	Settings map[string]any
}

// ReadEnergy reads an energy from a file: .onnx of PyTorch, .mlir of JAX, or the fields and couplings of a pairwise Hamiltonian in .npz or
// .safetensors. The error names the file.
func ReadEnergy(path string, o EnergyFileOptions) (*FileEnergy, error) {
	fail := func(err error) (*FileEnergy, error) { return nil, fmt.Errorf("%s: %w", path, err) }
	s, err := o.settings()
	if err != nil {
		return fail(err)
	}
	out := &FileEnergy{Name: strings.TrimSuffix(filepath.Base(path), filepath.Ext(path))}
	ending := strings.ToLower(filepath.Ext(path))
	if o.Weights != "" && ending != ".mlir" {
		return fail(advice.Flagf("--params", "works only with the .mlir of JAX; other files hold their weights"))
	}
	switch ending {
	case ".npz", ".safetensors":
		if err := out.readPairwise(path, s, o.Dim); err != nil {
			return fail(err)
		}
		return out, nil
	case CallerExtension:
		if out.Energy, err = readCallerEnergy(path); err != nil {
			return fail(err)
		}
		return out, nil
	case ".onnx", ".mlir":
	default:
		return fail(errors.New("want an energy as .onnx (PyTorch) or .mlir (JAX), or fields and couplings as .npz or .safetensors"))
	}
	content, err := files.ReadModel(path)
	if err != nil {
		return nil, err
	}
	options := models.FileOptions{Dim: o.Dim, Values: s.values}
	if ending == ".onnx" {
		out.Energy, err = models.EnergyFromONNX(content, options)
	} else {
		var weights []byte
		if weights, err = out.weights(path, o.Weights); err == nil {
			out.Energy, err = models.EnergyFromJAX(content, weights, options)
		}
	}
	if err != nil {
		return fail(err)
	}
	if s.states == "spins" {
		out.Spins = true
		out.Energy = models.OfSpins(out.Energy)
	}
	return out, nil
}

// firstWeights is the name under which export_jax of kelvin_model.py writes the weights of energy.mlir.
const firstWeights = "first.safetensors"

// WeightsFile returns the file from which [ReadEnergy] takes the weights of the energy at a path, given EnergyFileOptions.Weights; "" for none.
func WeightsFile(path, given string) string {
	if given != "" || !strings.EqualFold(filepath.Ext(path), ".mlir") {
		return given
	}
	beside := filepath.Join(filepath.Dir(path), firstWeights)
	if _, err := os.Stat(beside); errors.Is(err, os.ErrNotExist) {
		return ""
	}
	return beside
}

// weights returns the content of the weights file of a JAX model; nil if there is none.
func (f *FileEnergy) weights(path, given string) ([]byte, error) {
	weights := WeightsFile(path, given)
	if weights == "" {
		return nil, nil
	}
	if given == "" {
		f.Notes = append(f.Notes, "weights from "+weights+"; --params names another file")
	}
	return files.ReadSafetensors(weights)
}

// statesOf has the settings for the states of an energy from a file.
type statesOf struct {
	states string // "" if not given
	values int    // values of a site; 0 for real numbers, and if not given
}

// stateKinds has the possible values of the setting states, with the number of values of a site.
var stateKinds = map[string]int{"real": 0, "binary": 2, "spins": 2, "categorical": 0}

func (o EnergyFileOptions) settings() (s statesOf, err error) {
	for _, key := range slices.Sorted(maps.Keys(o.Settings)) {
		text := fmt.Sprint(o.Settings[key])
		switch key {
		case "states":
			values, known := stateKinds[text]
			if !known {
				return s, fmt.Errorf("states: %q, want one of %s", text, strings.Join(slices.Sorted(maps.Keys(stateKinds)), ", "))
			}
			s.states = text
			s.values = max(s.values, values)
		case "values":
			n := 0
			if err := json.Unmarshal([]byte(text), &n); err != nil || n < 2 || n > 256 {
				return s, fmt.Errorf("values: %s, want how many values a site has, 2 to 256", text)
			}
			s.values = n
		default:
			return s, fmt.Errorf("%s: not an option of an energy from a file, want states or values", key)
		}
	}
	switch {
	case s.states == "categorical" && s.values == 0:
		return s, errors.New("states: categorical, want how many values a site has too, such as --set values=5")
	case s.values > 2 && s.states != "categorical" && s.states != "", s.states == "real" && s.values > 0:
		return s, fmt.Errorf("values: %d with states: %s, want states: categorical", s.values, s.states)
	}
	return s, nil
}

// numbersOf converts an array of any numeric type.
func numbersOf(data any) ([]float64, error) {
	v := reflect.ValueOf(data)
	if v.Kind() != reflect.Slice {
		return nil, fmt.Errorf("%T, want numbers", data)
	}
	if f, ok := data.([]float64); ok {
		return f, nil
	}
	out := make([]float64, v.Len())
	for i := range out {
		switch x := v.Index(i); {
		case x.CanFloat():
			out[i] = x.Float()
		case x.CanInt():
			out[i] = float64(x.Int())
		case x.CanUint():
			out[i] = float64(x.Uint())
		default:
			return nil, fmt.Errorf("%T, want numbers", data)
		}
	}
	return out, nil
}

// Hamiltonian is a pairwise energy as in its file: E(x) = −h·x − Σ_{i<j} xᵢJᵢⱼxⱼ over the sites i of a state. For spins x is −1 or 1,
// for bits 0 or 1, and for categories xᵢ is one-hot, so that h has a number for each value of a site and J one for each pair of them.
type Hamiltonian struct {
	Fields    Grid // [sites] or [sites, values]; nil for 0
	Couplings Grid // [sites, sites], [sites, sites, values, values], or [dim, dim] with dim = sites·values
}

// Grid is an array of numbers, row by row.
type Grid struct {
	Shape   []int
	Numbers []float64
}

// maxCouplings limits the size of a coupling matrix, to that of 16,384 spins.
const maxCouplings = 1 << 28

// arrayNames has the possible names of the two arrays.
var arrayNames = map[string]string{"fields": "fields", "h": "fields", "couplings": "couplings", "J": "couplings"}

func (f *FileEnergy) readPairwise(path string, s statesOf, dim int) error {
	h, err := readHamiltonian(path)
	if err != nil {
		return err
	}
	if n := h.Couplings.Shape[0]; dim != 0 && dim != n && dim*max(1, s.values) != n {
		return advice.Flagf("--dim", "%d, and the couplings are of %d sites: want the same, or none", dim, n)
	}
	f.Spins = s.states == "spins"
	values := s.values
	if shape := h.Fields.Shape; values == 0 {
		values = 2
		if n := len(h.Couplings.Shape); n == 4 {
			values = h.Couplings.Shape[2]
		} else if len(shape) == 2 {
			values = shape[1]
		}
	}
	if s.states == "real" {
		return errors.New("states: real, and a file of fields and couplings has discrete ones: want spins, binary or categorical")
	}
	if s.states == "" && values == 2 {
		f.Notes = append(f.Notes, "the states are bits, 0 and 1; --set states=spins makes them −1 and 1")
	}
	f.Energy, err = h.Energy(values, f.Spins)
	return err
}

// readHamiltonian reads both arrays from a file.
func readHamiltonian(path string) (*Hamiltonian, error) {
	found := map[string]Grid{}
	var others []string
	add := func(name string, shape []int, data any) error {
		key, known := arrayNames[name]
		if !known {
			others = append(others, name)
			return nil
		}
		if _, twice := found[key]; twice {
			return fmt.Errorf("%s twice, the second time as %q", key, name)
		}
		numbers, err := numbersOf(data)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		if i := slices.IndexFunc(numbers, func(v float64) bool { return !(math.Abs(v) <= math.MaxFloat32) }); i >= 0 {
			return fmt.Errorf("%s: number %d is %g, want finite numbers within the range of float32", name, i, numbers[i])
		}
		found[key] = Grid{shape, numbers}
		return nil
	}
	if strings.EqualFold(filepath.Ext(path), ".npz") {
		arrays, err := datasets.ReadNPZ(path)
		if err != nil {
			return nil, err
		}
		for _, a := range arrays {
			if err := add(a.Name, a.Shape, a.Data); err != nil {
				return nil, err
			}
		}
	} else {
		tensors, _, err := checkpoint.ReadSafetensors(path)
		if err != nil {
			return nil, err
		}
		for _, t := range tensors {
			if err := add(t.Name, t.Shape, t.Data); err != nil {
				return nil, err
			}
		}
	}
	h := &Hamiltonian{found["fields"], found["couplings"]}
	if h.Couplings.Numbers == nil {
		return nil, fmt.Errorf("no array named couplings or J, found %s", listOr(others, "none"))
	}
	return h, nil
}

func listOr(names []string, none string) string {
	if len(names) == 0 {
		return none
	}
	return strings.Join(names, ", ")
}

// Energy makes the model of the Hamiltonian for sites with the given number of values. For spins, the model uses bits x = (s+1)/2 and has
// the same energies.
func (h *Hamiltonian) Energy(values int, spins bool) (models.Energy, error) {
	sites, couplings, err := h.couplings(values)
	if err != nil {
		return nil, err
	}
	space := states.Space{Sites: sites, Values: values}
	dim := space.Dim()
	fields := make([]float64, dim)
	switch n := len(h.Fields.Numbers); {
	case n == dim && (len(h.Fields.Shape) == 1 || h.Fields.Shape[0] == sites):
		copy(fields, h.Fields.Numbers)
	case n > 0:
		return nil, fmt.Errorf("fields: %v numbers, want %s", h.Fields.Shape, wantedFields(sites, values))
	}
	if !spins {
		return networkless(models.NewHamiltonian(space, fields, couplings, 0))
	}
	constant := 0.0
	for i, v := range fields {
		constant += v
		fields[i] = 2 * v
	}
	for i := range sites {
		for j := i + 1; j < sites; j++ {
			v := couplings[i*sites+j]
			constant -= v
			fields[i] -= 2 * v
			fields[j] -= 2 * v
			couplings[i*sites+j] = 4 * v
		}
	}
	return networkless(models.NewHamiltonian(space, fields, couplings, constant))
}

// networkless avoids returning a typed nil.
func networkless(e *models.Pairwise, err error) (models.Energy, error) {
	if err != nil {
		return nil, err
	}
	return e, nil
}

func wantedFields(sites, values int) string {
	if values == 2 {
		return fmt.Sprintf("[%d], one a site", sites)
	}
	return fmt.Sprintf("[%d, %d], one for each value of a site", sites, values)
}

// couplings converts the couplings to the form of [models.Pairwise]: [dim, dim], with only sites i < j.
func (h *Hamiltonian) couplings(values int) (sites int, out []float64, err error) {
	width := states.Space{Sites: 1, Values: values}.Width()
	shape, in := h.Couplings.Shape, h.Couplings.Numbers
	fail := func(format string, args ...any) (int, []float64, error) {
		return 0, nil, fmt.Errorf("couplings: "+format, args...)
	}
	if len(in) > maxCouplings {
		return fail("%v numbers, want at most %d", shape, maxCouplings)
	}
	var at func(i, j, a, b int) float64 // coupling of value a at site i with value b at site j
	switch {
	case len(shape) == 2 && shape[0] == shape[1] && shape[0]%width == 0:
		sites = shape[0] / width
		at = func(i, j, a, b int) float64 { return in[(i*width+a)*shape[0]+j*width+b] }
	case len(shape) == 4 && shape[0] == shape[1] && shape[2] == width && shape[3] == width:
		sites = shape[0]
		at = func(i, j, a, b int) float64 { return in[((i*sites+j)*width+a)*width+b] }
	default:
		want := "[sites, sites]"
		if width > 1 {
			want = fmt.Sprintf("[sites, sites, %d, %d], or [sites·%d, sites·%d]", width, width, width, width)
		}
		return fail("%v numbers, want %s", shape, want)
	}
	if sites < 1 {
		return fail("%v numbers, want at least one site", shape)
	}
	dim := sites * width
	out = make([]float64, dim*dim)
	upper, lower := false, false // which triangles have couplings
	for i := range sites {
		for j := range i {
			for a := range width {
				for b := range width {
					upper = upper || at(j, i, b, a) != 0
					lower = lower || at(i, j, a, b) != 0
				}
			}
		}
	}
	for i := range sites {
		for j := i; j < sites; j++ {
			for a := range width {
				for b := range width {
					here, there := at(i, j, a, b), at(j, i, b, a)
					switch {
					case i == j && here != 0:
						return fail("site %d with itself: %g, want 0; what it would say belongs into the fields", i, here)
					case i == j:
					case upper && lower && math.Abs(here-there) > 1e-6*(math.Abs(here)+math.Abs(there)):
						return fail("%g of sites %d and %d, and %g of %d and %d: want the same, or one triangle with zeros in the other", here, i, j, there, j, i)
					case upper:
						out[(i*width+a)*dim+j*width+b] = here
					default:
						out[(i*width+a)*dim+j*width+b] = there
					}
				}
			}
		}
	}
	return sites, out, nil
}
