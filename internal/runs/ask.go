package runs

import (
	"context"
	"fmt"
	"io"
	"path/filepath"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
)

// classifierFile, in a run's folder, keeps p(class | x) after its first use.
const classifierFile = "classifier.safetensors"

// Ask returns the run's model for filling gaps, conditioning and products, with log Z if the run's evaluation has a reliable one for these
// weights. It serves the root package and the commands, which are the way to ask.
func (r *Run) Ask() (*ask.Model, error) {
	m, err := r.Parts.Ask(r.Dir, r.Trainer)
	if err != nil {
		return nil, err
	}
	if ev, err := ReadStoredEvaluation(r.Dir, r.weights()); err == nil && evaluate.HasLogZ(ev) && evaluate.IsOfBlend(ev) == r.Parts.Config.Model.Blend {
		m.LogZ = evaluate.StateLogZ(ev)
	}
	return m, nil
}

// Classifier returns p(class | x) for the model of [Run.Ask]. The first call fits it to the labels of the training rows, says so on notes,
// and keeps it in the run's folder. The caller closes it.
func (r *Run) Classifier(ctx context.Context, m *ask.Model, notes io.Writer) (*ask.Classifier, error) {
	path, of := filepath.Join(r.Dir, classifierFile), fmt.Sprintf("%s, seed %d", r.Parts.TrainedOn(), r.Parts.Config.Seed)
	c, err := ask.ReadClassifier(path, of, m)
	if c != nil || err != nil {
		return c, err
	}
	labelled := *m
	labelled.Labelled = func() (*ask.Labelled, error) {
		rows, err := m.Labelled()
		if err == nil {
			fmt.Fprintf(notes, "fitting p(class | x) to the %d labelled rows of %s, once\n", len(rows.Labels), r.Dir)
		}
		return rows, err
	}
	if c, err = ask.FitClassifier(ctx, r.Backend, &labelled, r.Parts.Config.Seed); err != nil {
		return nil, err
	}
	kept := "kept in " + path
	if err := c.Write(path, of); err != nil {
		kept = "not kept: " + err.Error()
	}
	fmt.Fprintf(notes, "held-out accuracy %.3f, NLL %.3f nats; %s\n", c.Accuracy, c.NLL, kept)
	return c, nil
}
