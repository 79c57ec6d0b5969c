package model

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file decides what a warm start does with the earlier weights if the columns, categories or classes of the data have changed. The
// base and the scaling describe the earlier columns, so they are then fitted again.

// A carrying is what becomes of the earlier weights.
type carrying int

const (
	carryAsTheyAre carrying = iota
	carryByName             // each weight follows its column or value, and new ones get initial weights
	carryNothing            // the network mixes the columns, as after the whitening by a mixture
)

func (ws warmStart) carrying() carrying {
	keepsPlaces := func(c matching) bool { return c.same() || c.renamed }
	switch {
	case ws.model.isUsers() || keepsPlaces(ws.id.rows) && keepsPlaces(ws.id.contexts):
		return carryAsTheyAre
	case ws.coordinateAxes() != nil:
		return carryByName
	}
	return carryNothing
}

// coordinateAxes returns the parameters of a built-in network that have an entry for each number of a row, with those axes; nil for
// networks whose other parameters depend on the columns too.
func (ws warmStart) coordinateAxes() map[string][]int {
	m := ws.model
	section := m.Config.Model
	has := func(option *int) bool { return option != nil && *option != 0 }
	switch {
	case m.Mixture != nil && m.Kind() != Plain || m.Data.Context != nil:
		return nil
	case section.Kind == "pairwise":
		return map[string][]int{"fields": {0}, "couplings": {0, 1}}
	case section.Kind == "rbm":
		return map[string][]int{"weights": {0}, "visible_bias": {0}}
	case section.Kind == "mlp" && !has(section.Waves) && !has(section.Squares):
		return map[string][]int{m.Network.Params()[0].Name: {1}}
	}
	return nil
}

// carried returns the earlier weights for the model's columns and classes; nil if the network begins with its own.
func (ws warmStart) carried() (*weightsFile, error) {
	m := ws.model
	w, id := ws.earlier, ws.id
	how := ws.carrying()
	if how == carryNothing {
		return nil, nil
	}
	if how == carryAsTheyAre && (id.classes == "" || m.isUsers()) {
		return w, nil
	}
	out := &weightsFile{path: w.path, notes: w.notes, tensors: slices.Clone(w.tensors)}
	initial := backend.To32(models.InitParams(m.Network, m.Config.Seed))
	for _, p := range m.Network.Params() {
		values := initial[:p.Size()]
		initial = initial[p.Size():]
		i := slices.IndexFunc(out.tensors, func(t checkpoint.Tensor) bool { return t.Name == p.Name })
		if i < 0 {
			continue // fitting the weights reports it
		}
		var err error
		if axes := ws.coordinateAxes()[p.Name]; how == carryByName && axes != nil {
			err = carryCoordinates(values, p, out.tensors[i], axes, id.rows.from, w.names.Dim)
		} else if id.classes != "" && strings.HasSuffix(p.Name, labelEmbedding) {
			err = carryClasses(values, p, out.tensors[i], w.names.ClassNames, m.Data.ClassNames)
		} else {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("params: %s: %w", w.path, err)
		}
		out.tensors[i] = checkpoint.Tensor{Name: p.Name, Shape: p.Shape, Data: values}
	}
	return out, nil
}

// labelEmbedding ends the name of the parameter that has a row for each class, and a last one for no label.
const labelEmbedding = "embedding.weight"

// carryCoordinates copies the entries of an earlier vector or matrix into the values of a parameter. Along the axes, entry j is entry
// from[j] of dim earlier ones.
func carryCoordinates(values []float32, p models.Param, earlier checkpoint.Tensor, axes, from []int, dim int) error {
	shape := slices.Clone(p.Shape)
	for _, axis := range axes {
		shape[axis] = dim
	}
	was, err := checkpoint.Values[float32]([]checkpoint.Tensor{earlier}, p.Name, shape...)
	if err != nil {
		return err
	}
	width, earlierWidth := p.Size()/p.Shape[0], len(was)/shape[0]
	for k := range values {
		index := [2]int{k / width, k % width}
		if len(axes) == 2 && index[0] >= index[1] { // couplings are above the diagonal
			continue
		}
		for _, axis := range axes {
			index[axis] = from[index[axis]]
		}
		if len(axes) == 2 {
			index = [2]int{min(index[0], index[1]), max(index[0], index[1])}
		}
		if index[0] >= 0 && index[1] >= 0 {
			values[k] = was[index[0]*earlierWidth+index[1]]
		}
	}
	return nil
}

// carryClasses copies the rows of an earlier embedding of labels into the values of a parameter, by the names of the classes.
func carryClasses(values []float32, p models.Param, earlier checkpoint.Tensor, was, now []string) error {
	width := p.Shape[1]
	rows, err := checkpoint.Values[float32]([]checkpoint.Tensor{earlier}, p.Name, -1, width)
	if err != nil {
		return err
	}
	if len(rows) <= len(was)*width {
		return fmt.Errorf("tensor %q: shape %v, want a row for each of its %d classes and one more", p.Name, earlier.Shape, len(was))
	}
	for class, name := range now {
		if i := slices.Index(was, name); i >= 0 {
			copy(values[class*width:][:width], rows[i*width:])
		}
	}
	copy(values[len(values)-width:], rows[len(rows)-width:])
	return nil
}

// otherData returns warnings that name how the model's data differ from the earlier ones, and what the warm start does.
func (ws warmStart) otherData() (warnings []string) {
	m := ws.model
	w, id, now := ws.earlier, ws.id, datasets.AboutOf(m.Data, nil)
	if m.reordered {
		warnings = append(warnings, fmt.Sprintf("warm start: %s than in the earlier model; they are matched by name, and arrays of the new model have the earlier order: %s", otherOrder, describeColumnOrder(m.Data)))
	}
	switch {
	case w.names == nil && w.constants != nil && (isNamed(now) || now.Letters != ""):
		warnings = append(warnings, "warm start: the file is from an earlier version, which kept no names in it, so columns and categories are matched by position; "+
			"`coordinator params export --run DIR` writes one with names")
	case w.names != nil && isNamed(*w.names) != isNamed(now) && id.sameColumns():
		warnings = append(warnings, "warm start: the columns have names in only one of the two trainings, so they are matched by position")
	case !id.sameColumns():
		warnings = append(warnings, fmt.Sprintf("warm start: the data differ from those of the earlier model: %s; the base and the scaling are fitted to these rows, and %s",
			id.describeColumns(), ws.describeCarrying()))
	}
	if id.classes != "" && m.isUsers() {
		warnings = append(warnings, fmt.Sprintf("warm start: %s than the earlier model; your network keeps its weights, which now meet the classes in this order: %s", id.classes, firstOf(now.ClassNames, ", ")))
	} else if id.classes != "" && ws.carrying() != carryNothing {
		warnings = append(warnings, fmt.Sprintf("warm start: %s than the earlier model; they are matched by name, and new ones get new weights", id.classes))
	}
	return warnings
}

func (ws warmStart) describeCarrying() string {
	switch how := ws.carrying(); {
	case how == carryByName:
		return "the weights are matched by name; new columns and values get new ones"
	case how == carryNothing:
		return "the network begins with new weights, since the earlier ones describe other columns"
	case ws.model.isUsers():
		return "your network keeps its weights, although it now gets other inputs at these positions"
	}
	return "the weights are kept by position"
}

// describeColumnOrder lists the columns of some rows and their contexts, for a message.
func describeColumnOrder(d *datasets.Dataset) string {
	a := datasets.AboutOf(d, nil)
	text := firstOf(fileColumns(a), ", ")
	if a.Context != nil {
		text += " given " + firstOf(fileColumns(*a.Context), ", ")
	}
	return text
}
