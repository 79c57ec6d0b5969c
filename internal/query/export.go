package query

import (
	"cmp"
	"context"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/atomicfile"
)

// Exported describes the ONNX file of a model.
type Exported struct {
	InputType string // float32 or float64
	Shape     []int  // of a row
	Outputs   []string
	Loops     bool   // over the rows of a batch
	LogZDoubt *Error // why log_prob is not among them; nil if it is
}

// Export writes the whole model of a run to an ONNX file, see [exporter.Density.Export]. Other models than plain energies of real numbers get
// [NoExport].
func (m *Model) Export(ctx context.Context, path string) (*Exported, error) {
	refuse := func(why error) error {
		return failed(NoExport, "", "%s has no ONNX file, because %v: `coordinator session` serves it to other programs", m.name, why)
	}
	density, err := model.DescribeDensity((*model.Model)(m.run.Parts), m.run.Trainer)
	if err != nil {
		return nil, refuse(err)
	}
	logZ, doubt := m.logZ()
	if doubt == nil {
		density.LogZ = &logZ
	}
	content, loops, err := density.Export(ctx)
	if err != nil {
		return nil, cmp.Or(ctx.Err(), refuse(err))
	}
	return &Exported{strings.ToLower(density.InputType().String()), density.Shape, density.ListOutputs(), loops, doubt}, atomicfile.WriteFile(path, content, 0o644)
}
