package model

import (
	"errors"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model/exporter"
)

// notExported says why the models of a recipe have no ONNX file.
var notExported = map[Kind]string{
	Table:       "the transforms, trees and rules of a table are computed outside of its network, unless it is trained with model.transform: none",
	Noise:       "its energy depends on a noise level",
	Scales:      "it is a scale mixture of images with noise",
	Discrete:    "its states are bits or categories",
	Conditional: "it is conditional, and its log Z is measured for each context",
}

// DescribeDensity returns the learner's model for an export, without log Z. Unless that is a plain energy of real numbers, the error is a
// clause that says what it is. A vector field has [FieldModel.DescribeExport].
func DescribeDensity(m *Model, l engine.Learner) (d exporter.Density, err error) {
	if m.Kind() != Plain && (m.Kind() != Table || m.table.transform != nil) {
		return d, errors.New(notExported[m.Kind()])
	}
	if err := m.checkBeta(); err != nil {
		return d, err
	}
	d = exporter.Density{Shape: m.Data.Shape, Domain: m.domain}
	if len(d.Shape) == 0 {
		d.Shape = []int{m.Data.Dim}
	}
	if scaling := m.Constants().Data; !scaling.Identity() {
		d.Shift = scaling.Shift
		d.Scale = scaling.Scale
	}
	if box, walled := m.Config.Sampler.Bounds(); walled {
		d.Box = domain.NewBox(box.Lo, box.Hi, m.Data.Dim)
	}
	if d.Weights, err = l.Theta(); err == nil {
		d.OfStates, err = m.tails().deliverEnergy(d.Weights)
	}
	return d, err
}
