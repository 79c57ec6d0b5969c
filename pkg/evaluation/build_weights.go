package evaluation

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/pottsfile"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/cuts"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// weights is the content of a file for --params.
type weights struct {
	path      string
	tensors   []checkpoint.Tensor // parameters of the network
	constants *Constants          // nil if the file has none
	notes     []string
}

func readWeights(path string) (*weights, error) {
	tensors, metadata, err := checkpoint.ReadWeights(path)
	if err != nil {
		return nil, fmt.Errorf("params: %w", err)
	}
	w := &weights{path: path}
	if w.tensors, w.constants, err = TakeConstants(tensors, metadata); err != nil {
		return nil, fmt.Errorf("params: %s: %w", path, err)
	}
	return w, nil
}

// readWeights also reads the files of adabmDCA and plmc, for a Potts model of aligned sequences.
func (p *Parts) readWeights(path string) (*weights, error) {
	w, err := readWeights(path) // safetensors may have any name
	if err == nil || pottsfile.Format(path) == "" {
		return w, err
	}
	if !p.family() || p.Data.Space.Binary() || p.chains.Spec.SiteBase != nil {
		return nil, fmt.Errorf("%w; files of adabmDCA and plmc need a pairwise model of aligned sequences without a base", err)
	}
	m, notes, err := pottsfile.Read(path, p.Data.Space.Sites, p.Data.Letters)
	if err != nil {
		return nil, fmt.Errorf("params: %w", err)
	}
	dim := p.Data.Dim
	return &weights{path: path, notes: notes, tensors: []checkpoint.Tensor{{Name: "fields", Shape: []int{dim}, Data: m.Fields},
		{Name: "couplings", Shape: []int{dim, dim}, Data: m.Couplings}}}, nil
}

// ReadConstants reads the constants of a model from a file with its weights; nil if the file has none.
func ReadConstants(path string) (*Constants, error) {
	w, err := readWeights(path)
	if err != nil {
		return nil, err
	}
	return w.constants, nil
}

// fit returns the flat parameter vector of a network, with notes about renamed weights.
func (w *weights) fit(n models.Network) (theta []float32, notes []string, err error) {
	if c := w.constants; c != nil && len(c.Data.Scale) != n.Dim() {
		return nil, nil, fmt.Errorf("params: %s: of a model of %d coordinates, want %d", w.path, len(c.Data.Scale), n.Dim())
	}
	theta, notes, err = checkpoint.FitParams(n, w.tensors)
	if err != nil {
		return nil, nil, fmt.Errorf("params: %s: %w", w.path, err)
	}
	notes = append(notes, w.notes...)
	for i := range notes {
		notes[i] = fmt.Sprintf("params: %s: %s", w.path, notes[i])
	}
	return theta, notes, nil
}

// into replaces the weights in a cut.
func (w *weights) into(cut *checkpoint.Cut, n models.Network) (notes []string, err error) {
	theta, notes, err := w.fit(n)
	if err != nil {
		return nil, err
	}
	tensors, err := checkpoint.ParamTensors(n, theta)
	if err != nil {
		return nil, err
	}
	for _, name := range []string{"params", "ema"} {
		if cut.Files[name] != nil {
			cut.Files[name] = tensors
		}
	}
	return notes, nil
}

// Begin starts a learner with the weights of a file, or with random ones if params is "". notes mention renamed weights.
func (p *Parts) Begin(l engine.Learner, params string) (notes []string, err error) {
	if params == "" {
		return nil, l.Start()
	}
	w, err := p.readWeights(params)
	if err != nil {
		return nil, err
	}
	theta, notes, err := w.fit(p.Network)
	if err != nil {
		return nil, err
	}
	if w.constants != nil {
		if what := w.constants.Differs(p.Constants()); what != "" {
			notes = append(notes, fmt.Sprintf("params: %s: %s of its model differ from this training's, whose own follow from its data: the weights begin with another energy", w.path, what))
		}
	}
	return notes, l.StartAt(theta)
}

// WithParams replaces the weights in a cut by those of a file. If the file's model had another base or scaling of the data, it returns
// parts with these.
func (p *Parts) WithParams(cut *checkpoint.Cut, path string, own Own) (_ *Parts, notes []string, err error) {
	w, err := p.readWeights(path)
	if err != nil {
		return nil, nil, err
	}
	if notes, err = w.into(cut, p.Network); err != nil || w.constants == nil {
		return p, notes, err
	}
	what := w.constants.Differs(p.Constants())
	if what == "" {
		return p, notes, nil
	}
	notes = append(notes, fmt.Sprintf("params: %s: %s are those of the file's model, not of the run's", w.path, what))
	p, err = build(p.Config, own, w.constants, p.facts, p.facts == nil || p.Data.N() > 0 || p.Missing != nil)
	return p, notes, err
}

// PutWeights replaces the weights in a cut by those of a file. notes mention renamed weights.
func PutWeights(path string, cut *checkpoint.Cut, n models.Network) (notes []string, err error) {
	w, err := readWeights(path)
	if err != nil {
		return nil, err
	}
	return w.into(cut, n)
}

// ModelFile is a trained model for writing to a file.
type ModelFile struct {
	Model     string // its kind, or the Go type of one from a program
	Network   string // the model section of its experiment, as YAML; "" for a model of your own
	Params    []checkpoint.Tensor
	Constants *Constants // nil if they need data that are missing
	Why       error      // the error for these data
}

// NewModelFile returns the model of an experiment with the parameters of a cut.
func NewModelFile(cfg *experiment.Config, cut *checkpoint.Cut) (*ModelFile, error) {
	params, err := CutParams(cut)
	if err != nil {
		return nil, err
	}
	facts, err := ReadFacts(cut)
	if err != nil {
		return nil, err
	}
	if facts != nil {
		parts, err := BuildFrom(cfg, Own{}, facts, false)
		if err != nil { // for example because the model's file is missing
			return &ModelFile{Model: cfg.Model.Kind, Params: params, Constants: &facts.Constants}, nil
		}
		return parts.ModelFile(params)
	}
	parts, err := Build(cfg, nil, nil)
	if err != nil { // the weights do not need the data
		return &ModelFile{Model: cfg.Model.Kind, Params: params, Why: err}, nil
	}
	return parts.ModelFile(params)
}

func (p *Parts) ModelFile(params []checkpoint.Tensor) (*ModelFile, error) {
	c := p.Constants()
	m := &ModelFile{Model: p.ModelName(), Params: params, Constants: &c}
	if p.Own {
		return m, nil
	}
	var err error
	m.Network, err = experiment.Section(p.Config, "model")
	return m, err
}

// WriteParams writes the parameters as safetensors, under the names of the network: a state dict for PyTorch. The constants
// are in the metadata.
func (m *ModelFile) WriteParams(path string) error { return m.write(path, nil) }

// WriteWhole writes parameters and constants as tensors in one file. The names of the latter begin with "kelvin.".
func (m *ModelFile) WriteWhole(path string) error {
	if m.Constants == nil {
		return fmt.Errorf("%s: the base and the scaling of the data are not known: %w", path, m.Why)
	}
	return m.write(path, m.Constants.tensors())
}

func (m *ModelFile) write(path string, more []checkpoint.Tensor) error {
	metadata := map[string]string{}
	if m.Constants != nil {
		metadata = m.Constants.metadata()
	} else {
		metadata[constantsPrefix+"note"] = fmt.Sprintf("the base and the scaling of the data are not in this file: %v", m.Why)
	}
	metadata["format"], metadata["model"] = "kelvin", m.Model
	if m.Network != "" {
		metadata[constantsPrefix+"network"] = m.Network
	}
	return checkpoint.WriteSafetensors(path, slices.Concat(m.Params, more), metadata)
}

// CutParams returns the parameters of the model in a cut, of the first group if there are several. If the optimizer averages parameters
// over the steps, it returns the averages.
func CutParams(cut *checkpoint.Cut) ([]checkpoint.Tensor, error) {
	group, err := cuts.GroupCut(cut, 0)
	if err != nil {
		return nil, err
	}
	for _, name := range []string{"ema", "params"} {
		if tensors := group.Files[name]; len(tensors) > 0 {
			return tensors, nil
		}
	}
	return nil, fmt.Errorf("cut of step %d: no parameters in it", cut.Step)
}
