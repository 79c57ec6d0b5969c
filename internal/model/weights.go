package model

import (
	"bytes"
	"cmp"
	"fmt"
	"path/filepath"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/data/residues"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// weightsFile is the content of a file for --params.
type weightsFile struct {
	path      string
	tensors   []checkpoint.Tensor // parameters of the network
	added     []checkpoint.Tensor // those around a user's network on noise levels; nil if the file has none
	constants *Constants          // nil if the file has none
	names     *datasets.About     // of the columns, categories and classes of its model; nil if they are not known
	rows      *dependence.Record  // that its model has seen; nil if they are not known
	network   string              // see [ModelFile.Network]
	notes     []string
}

func readWeights(path string) (*weightsFile, error) {
	tensors, metadata, err := checkpoint.ReadWeights(path)
	if err != nil {
		return nil, fmt.Errorf("params: %w", err)
	}
	w, err := newWeightsFile(path, tensors, metadata)
	if err != nil {
		return nil, err
	}
	if w.names == nil && w.constants != nil {
		w.names = namesBeside(path, *w.constants)
	}
	if w.rows == nil {
		record, _ := experiment.ReadSeenRows(path) // Without a readable record, a warm start withholds its test figures.
		w.rows, _ = parseRecord(record)
	}
	return w, nil
}

// namesBeside returns the names for a file of an earlier version from the checkpoints in its folder; nil unless it lies in the folder of a
// run with these constants.
func namesBeside(path string, constants Constants) *datasets.About {
	store := checkpoint.Store{Dir: filepath.Join(filepath.Dir(path), CutsFolder)}
	steps, _ := store.Steps() // none outside of a run
	if len(steps) == 0 {
		return nil
	}
	tensors, err := cuts.LoadFacts(store, steps[len(steps)-1])
	if err != nil {
		return nil
	}
	facts, err := DecodeFacts(tensors)
	if err != nil || facts == nil || constants.Differs(facts.Constants) != "" {
		return nil
	}
	return namesOf(facts.Data)
}

// readKeptWeights reads the file of train.params, which an experiment may carry in memory.
func readKeptWeights(cfg *experiment.Config) (*weightsFile, error) {
	content, err := cfg.ReadFile(cfg.Train.Params)
	if err != nil {
		return nil, advice.Keyf("train.params", "%w", err)
	}
	tensors, metadata, err := checkpoint.DecodeSafetensors(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil, advice.Keyf("train.params", "%w; want a file such as model.safetensors of a run", err)
	}
	return newWeightsFile("the file of train.params", tensors, metadata)
}

func newWeightsFile(path string, tensors []checkpoint.Tensor, metadata map[string]string) (w *weightsFile, err error) {
	w = &weightsFile{path: path, network: metadata[networkKey]}
	if w.tensors, w.constants, err = TakeConstants(tensors, metadata); err != nil {
		return nil, fmt.Errorf("params: %s: %w", path, err)
	}
	if w.added, err = addedIn(tensors, metadata); err != nil {
		return nil, fmt.Errorf("params: %s: %w", path, err)
	}
	if w.names, err = namesIn(metadata); err != nil {
		return nil, fmt.Errorf("params: %s: %w", path, err)
	}
	if w.rows, err = parseRecord([]byte(metadata[experiment.SeenRowsKey])); err != nil {
		return nil, fmt.Errorf("params: %s: metadata %s: %w", path, experiment.SeenRowsKey, err)
	}
	return w, nil
}

// ReadConstants reads the constants of a model from a file with its weights; nil if the file has none.
func ReadConstants(path string) (*Constants, error) {
	w, err := readWeights(path)
	if err != nil {
		return nil, err
	}
	return w.constants, nil
}

// fit returns the flat parameter vector of a network, with notes about renamed weights. added, which may be nil, replaces the weights around
// a user's network if the file has none.
func (w *weightsFile) fit(n models.Network, added []checkpoint.Tensor) (theta []float32, notes []string, err error) {
	if c := w.constants; c != nil && len(c.Data.Scale) != n.Dim() {
		return nil, nil, fmt.Errorf("params: %s: of a model of %d coordinates, want %d", w.path, len(c.Data.Scale), n.Dim())
	}
	if inner := innerOf(n); inner != nil {
		theta, notes, err = w.fitAround(n, inner, added)
	} else {
		theta, notes, err = checkpoint.FitParams(n, w.tensors)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("params: %s: %w", w.path, err)
	}
	notes = append(notes, w.notes...)
	for i := range notes {
		notes[i] = fmt.Sprintf("params: %s: %s", w.path, notes[i])
	}
	return theta, notes, nil
}

// into replaces the weights in a checkpoint.
func (w *weightsFile) into(cut *checkpoint.Cut, n models.Network) (notes []string, err error) {
	trained, _ := CutParams(cut)      // none in a checkpoint without parameters
	added, _ := addedIn(trained, nil) // only metadata can have faults
	theta, notes, err := w.fit(n, added)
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

// Begin starts a learner with the weights of a file. If params is "", they are those of train.params, or else random ones. notes mention
// renamed weights, and the constants that [BuildWarm] has kept. A file with constants alone leaves a network from Python at the weights of
// its export.
func (m *Model) Begin(l engine.Learner, params string) (notes []string, err error) {
	theta, notes, err := FirstWeights(m, params)
	switch {
	case err != nil:
		return nil, err
	case theta == nil:
		return notes, l.Start()
	}
	return notes, l.StartAt(theta)
}

// FirstWeights returns the flat parameters and the notes of [Model.Begin]. theta is nil if the network begins with its own.
func FirstWeights(m *Model, params string) (theta []float32, notes []string, err error) {
	var w *weightsFile
	switch {
	case params != "":
		w, err = m.readAnyWeights(params)
	case m.Config.Train.Params != "":
		w, err = readKeptWeights(m.Config)
	default:
		theta, notes = m.whitener().repairFirstWeights()
		return theta, notes, nil
	}
	if w == nil || err != nil {
		return nil, nil, err
	}
	if m.Config.Train.WarmBase == refitBase {
		notes = append(notes, refitNote)
	}
	if m.adopted != "" {
		notes = append(notes, fmt.Sprintf("warm start: kept %s of the earlier model, instead of fitting to these rows", m.adopted))
	}
	if len(w.tensors) == 0 && w.constants != nil && m.Config.Model.FromFile() && (w.added == nil || innerOf(m.Network) == nil) {
		return nil, notes, nil
	}
	if w, err = newWarmStart(m, w).carried(); w == nil || err != nil {
		return nil, notes, err
	}
	theta, renamed, err := w.fit(m.Network, nil)
	return theta, append(notes, renamed...), err
}

// WithParams replaces the weights in a checkpoint by those of a file. If the file's model had another base or scaling of the data, it returns
// a model with these.
func (m *Model) WithParams(cut *checkpoint.Cut, path string, own Own) (with *Model, notes []string, err error) {
	w, err := m.readAnyWeights(path)
	if err != nil {
		return nil, nil, err
	}
	defer func() {
		if err == nil {
			marked := *with
			marked.otherRows = cmp.Or(w.rows, &dependence.Record{Unknown: true})
			with = &marked
		}
	}()
	if notes, err = w.into(cut, m.Network); err != nil {
		return m, nil, err
	}
	if text := newWarmStart(m, w).id.describeColumns(); text != "" {
		notes = append(notes, fmt.Sprintf("params: %s: the run's data differ from those of the file's model: %s; its weights are used by position", w.path, text))
	}
	if w.constants == nil {
		return m, notes, nil
	}
	what := w.constants.Differs(m.Constants())
	if what == "" {
		return m, notes, nil
	}
	notes = append(notes, fmt.Sprintf("params: %s: %s are those of the file's model, not of the run's", w.path, what))
	m, err = build(m.Config, own, w.constants, m.facts, m.facts == nil || m.Data.N() > 0 || m.Missing != nil)
	return m, notes, err
}

// PutWeights replaces the weights in a checkpoint by those of a file. notes mention renamed weights.
func PutWeights(path string, cut *checkpoint.Cut, n models.Network) (notes []string, err error) {
	w, err := readWeights(path)
	if err != nil {
		return nil, err
	}
	return w.into(cut, n)
}

// readAnyWeights also reads the files of adabmDCA and plmc, for a Potts model of aligned sequences.
func (m *Model) readAnyWeights(path string) (*weightsFile, error) {
	w, err := readWeights(path) // safetensors may have any name
	if err == nil || residues.DetectPottsFormat(path) == "" {
		return w, err
	}
	if !m.Discrete().IsFamily() || m.Data.Space.Binary() || m.chains.Spec.Base != nil {
		return nil, fmt.Errorf("%w; files of adabmDCA and plmc need a pairwise model of aligned sequences without a base", err)
	}
	potts, notes, err := residues.ReadPotts(path, m.Data.Space.Sites, m.Data.Letters)
	if err != nil {
		return nil, fmt.Errorf("params: %w", err)
	}
	dim := m.Data.Dim
	return &weightsFile{path: path, notes: notes, tensors: []checkpoint.Tensor{{Name: "fields", Shape: []int{dim}, Data: potts.Fields},
		{Name: "couplings", Shape: []int{dim, dim}, Data: potts.Couplings}}}, nil
}
