package query

import (
	"cmp"
	"context"
	"encoding/json"
	"math"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/runs/inputs"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Exported describes the ONNX file of a model.
type Exported struct {
	InputType string // float32 or float64
	Shape     []int  // of a row
	Outputs   []string
	Loops     bool   // over the rows of a batch
	LogZDoubt *Error // why log_prob is not among those of an energy; nil if it is
}

// Export writes the whole model of a run to an ONNX file, see [exporter.Density.Export]. Other models than plain energies of real numbers and
// fields without contexts get [NoExport], and a file of the run is refused. withGradient adds the gradient of the energy as the last output.
func (m *Model) Export(ctx context.Context, path string, withGradient bool) (*Exported, error) {
	if err := inputs.CheckOutputOfRun(m.run.Dir, path); err != nil {
		return nil, err
	}
	refuse := func(why error) error {
		return failed(NoExport, "", "%s has no ONNX file, because %v: `coordinator session` serves it to other programs", m.name, why)
	}
	if m.isField() {
		return m.exportField(ctx, path, withGradient, refuse)
	}
	density, err := model.DescribeDensity(m.run.Parts, m.run.Trainer)
	if err != nil {
		return nil, refuse(err)
	}
	logZ, doubt := m.logZ()
	if doubt == nil {
		density.LogZ = &logZ
	}
	density.WithGradient = withGradient
	if density.Metadata, err = m.describeExport(density.LogZ); err != nil {
		return nil, err
	}
	content, loops, err := density.Export(ctx)
	if err != nil {
		return nil, cmp.Or(ctx.Err(), refuse(err))
	}
	return &Exported{strings.ToLower(density.InputType().String()), density.Shape, density.ListOutputs(), loops, doubt}, files.WriteAtomic(path, content, 0o666)
}

// describeExport returns the metadata of a run's file: what is known of the names of its columns, its log Z over rows, and its digest.
func (m *Model) describeExport(logZ *float64) (map[string]string, error) {
	metadata := map[string]string{}
	if d := m.run.Parts.Data; len(d.Columns) == d.Dim {
		var names strings.Builder
		encoder := json.NewEncoder(&names)
		encoder.SetEscapeHTML(false)
		if err := encoder.Encode(d.Columns); err != nil {
			return nil, err
		}
		metadata["columns"] = strings.TrimSpace(names.String())
	}
	if info, err := runlog.ReadRunInfo(m.run.Dir); err == nil && info.Digest != "" { // A run that was killed at once has none.
		metadata["digest"] = info.Digest
	}
	if logZ == nil {
		return metadata, nil
	}
	metadata["log_z"] = strconv.FormatFloat(*logZ, 'g', -1, 64)
	if stdErr := m.logZError(); !math.IsNaN(stdErr) {
		metadata["log_z_std_err"] = strconv.FormatFloat(stdErr, 'g', -1, 64)
	}
	return metadata, nil
}

// logZError returns the standard error of a run's log Z, in nats: 0 for quadrature, and NaN if the evaluation has not stored it.
func (m *Model) logZError() float64 {
	switch ev := m.evaluation; {
	case ev == nil:
		return math.NaN()
	case ev.NLLKind == "quadrature":
		return 0
	case ev.NLLKind == "bridge" && ev.Evidence != nil:
		return ev.Evidence.BridgeErr
	default:
		return valueOr(ev.LogZError, math.NaN())
	}
}
