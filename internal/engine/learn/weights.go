package learn

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// State has everything of a descent that a cut must contain, on the host.
type State struct {
	Theta, EMA []float32 // [Size]; EMA is nil if the optimizer keeps no average
	// Moments is the state of the optimizer: its moments, [Size] each, then the factors and the bases of SOAP, then the state of the
	// regularisation, as far as the training has these.
	Moments [][]float32
}

// stateVector is the name and the length of an element of [State.Moments].
type stateVector struct {
	name   string
	length int
}

// listVectors describes [State.Moments].
func (d *Descent) listVectors() (vectors []stateVector) {
	for i := range d.Optimizer.Moments() {
		vectors = append(vectors, stateVector{momentName(i), d.Size})
	}
	if n := d.rotations.Size(); n > 0 {
		vectors = append(vectors, stateVector{factorsName, n}, stateVector{basesName, n})
	}
	if n := d.Regularisation.StateSize(); n > 0 {
		vectors = append(vectors, stateVector{searchName, n})
	}
	return vectors
}

// Begin returns the first state of a training with the given weights.
func (d *Descent) Begin(theta []float32) State {
	if len(theta) == 0 { // a network without parameters has one unused number
		theta = make([]float32, d.Size)
	}
	st := State{Theta: theta}
	if d.Optimizer.EMA > 0 {
		st.EMA = slices.Clone(theta)
	}
	for _, v := range d.listVectors() {
		if v.name == basesName {
			st.Moments = append(st.Moments, d.rotations.Identity())
		} else {
			st.Moments = append(st.Moments, make([]float32, v.length))
		}
	}
	return st
}

// Load uploads a state. If lead is not set, the EMA and the moments are ignored and may be missing, since another process makes the optimizer steps.
func (d *Descent) Load(st State, lead bool) error {
	averaged := 0
	if d.Optimizer.EMA > 0 {
		averaged = d.Size
	}
	vectors := d.listVectors()
	err := CheckLength("parameters", len(st.Theta), d.Size)
	if lead {
		err = cmp.Or(err, CheckLength("averaged parameters", len(st.EMA), averaged), CheckLength("optimizer vectors", len(st.Moments), len(vectors)))
	}
	for i, m := range st.Moments[:min(len(st.Moments), len(vectors))] {
		err = cmp.Or(err, CheckLength("optimizer vector "+vectors[i].name, len(m), vectors[i].length))
	}
	if err != nil {
		return err
	}
	d.free()
	d.Theta, d.ema, d.moments = d.vector(st.Theta), nil, nil
	d.factors, d.bases, d.search = nil, nil, nil
	if !lead {
		return nil
	}
	if st.EMA != nil {
		d.ema = d.vector(st.EMA)
	}
	for i, m := range st.Moments {
		switch vectors[i].name {
		case factorsName:
			d.factors = newVector(m)
		case basesName:
			d.bases = newVector(m)
		case searchName:
			d.search = slices.Clone(m)
		default:
			d.moments = append(d.moments, d.vector(m))
		}
	}
	return nil
}

// CheckLength checks the length of a part of a state.
func CheckLength(of string, got, want int) error {
	if got != want {
		return fmt.Errorf("engine: load state: %s: length %d, want %d", of, got, want)
	}
	return nil
}

// Close frees the device memory.
func (d *Descent) Close() {
	d.free()
	d.base.Close()
}

// free frees the memory of Load.
func (d *Descent) free() {
	backend.Release(d.Theta, d.ema, d.factors, d.bases)
	backend.Release(d.moments...)
}

func (d *Descent) vector(v []float32) *tensors.Tensor {
	return tensors.FromFlatDataAndDimensions(v, d.Size)
}

func newVector(v []float32) *tensors.Tensor { return tensors.FromFlatDataAndDimensions(v, len(v)) }

// SetTheta replaces the parameters.
func (d *Descent) SetTheta(theta []float32) {
	backend.Release(d.Theta)
	var err error
	if b := d.Device.Backend; b.Kind() == backend.CPU { // a vector on the host would be copied again by the next program
		if d.Theta, err = b.Upload(theta, shapes.Make(dtypes.Float32, d.Size)); err == nil {
			return
		}
	}
	d.Theta = d.vector(theta)
}

// Borrow calls use, during which State, ReadTheta, Averaged and Descend return the descent's own memory instead of copies. use must
// neither change nor keep these vectors, and must not read them after a further step.
func (d *Descent) Borrow(use func() error) error {
	d.borrowed = true
	defer func() { d.borrowed = false }()
	return use()
}

// read returns a vector of the state on the host, see Borrow.
func (d *Descent) read(t *tensors.Tensor) (v []float32, err error) {
	if !d.borrowed {
		return backend.Read[float32](t)
	}
	err = tensors.ConstFlatData(t, func(flat []float32) { v = flat })
	return v, err
}

// State copies the current state to the host.
func (d *Descent) State() (st State, err error) {
	if st.Theta, err = d.ReadTheta(); err != nil {
		return State{}, err
	}
	read := func(t *tensors.Tensor) (v []float32) {
		if err == nil {
			v, err = d.read(t)
		}
		return v
	}
	if d.ema != nil {
		st.EMA = read(d.ema)
	}
	for _, m := range d.moments {
		st.Moments = append(st.Moments, read(m))
	}
	if d.factors != nil {
		st.Moments = append(st.Moments, read(d.factors), read(d.bases))
	}
	if d.search != nil {
		st.Moments = append(st.Moments, slices.Clone(d.search))
	}
	if err != nil {
		return State{}, fmt.Errorf("engine: read state: %w", err)
	}
	return st, nil
}

// ReadTheta copies the parameters to the host.
func (d *Descent) ReadTheta() ([]float32, error) {
	theta, err := d.read(d.Theta)
	if err != nil {
		return nil, fmt.Errorf("engine: read parameters: %w", err)
	}
	return theta, nil
}

// averaged returns the parameters for evaluation: the averaged ones if the optimizer keeps them.
func (d *Descent) averaged() *tensors.Tensor {
	if d.ema != nil {
		return d.ema
	}
	return d.Theta
}

// Averaged copies the parameters to the host, averaged over the steps if the optimizer keeps an average.
func (d *Descent) Averaged() ([]float32, error) { return d.read(d.averaged()) }

// Files returns the parts of a state as files of a cut.
func (d *Descent) Files(st State) map[string][]checkpoint.Tensor {
	files := map[string][]checkpoint.Tensor{"params": d.Params(st.Theta)}
	if st.EMA != nil {
		files["ema"] = d.Params(st.EMA)
	}
	vectors := d.listVectors()
	for i, m := range st.Moments {
		files["optimizer"] = append(files["optimizer"], checkpoint.Tensor{Name: vectors[i].name, Shape: []int{len(m)}, Data: m})
	}
	return files
}

// ReadFilesFor is ReadFiles for [Descent.Load]: if lead is not set, it reads only the parameters, and the cut need not have more.
func (d *Descent) ReadFilesFor(cut *checkpoint.Cut, lead bool) (st State, err error) {
	if st.Theta, err = d.flat(cut.Files["params"]); err != nil || !lead {
		return st, err
	}
	if d.Optimizer.EMA > 0 {
		if st.EMA, err = d.flat(cut.Files["ema"]); err != nil {
			return State{}, err
		}
	}
	for _, v := range d.listVectors() {
		m, err := checkpoint.Values[float32](cut.Files["optimizer"], v.name, -1)
		if v.name == searchName && len(m) != v.length { // The number of points may change when a run is resumed, and they then begin anew.
			m, err = make([]float32, v.length), nil
		}
		if err != nil {
			return State{}, err
		}
		st.Moments = append(st.Moments, m)
	}
	return st, nil
}

// Params divides flat parameters into the network's tensors.
func (d *Descent) Params(flat []float32) []checkpoint.Tensor {
	out, err := checkpoint.ParamTensors(d.Network, flat[:models.NumParams(d.Network)])
	if err != nil {
		panic(err) // cannot happen: the lengths agree
	}
	return out
}

// flat is the inverse of Params.
func (d *Descent) flat(tensors []checkpoint.Tensor) ([]float32, error) {
	if models.NumParams(d.Network) == 0 {
		return make([]float32, 1), nil
	}
	return checkpoint.FlatParams[float32](d.Network, tensors)
}

// EditAverage lets edit change the averaged parameters in place; it does nothing if no average is kept.
func (d *Descent) EditAverage(edit func(average []float32) error) error {
	if d.ema == nil {
		return nil
	}
	average, err := d.read(d.ema)
	if err == nil {
		err = edit(average)
	}
	if err != nil {
		return err
	}
	edited := d.vector(average)
	backend.Release(d.ema)
	d.ema = edited
	return nil
}
