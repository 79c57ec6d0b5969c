package query

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/residues"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// MutantsRequest has the settings of [Model.Mutants].
type MutantsRequest struct {
	Mutants   []string // such as A42G or A42G,K50R; nil for all single mutants
	Reference string   // the wild type as NAME, FILE or FILE:NAME; "" for the run's
}

// Mutant has log p(mutant) − log p(wild type) in nats under the model and under independent sites, or NaN with a note.
type Mutant struct {
	Name               string
	Score, Independent float64
	Note               string

	changed bool // it was scored, and is not the wild type
}

// Mutants has the scores of mutants, in the order of the request.
type Mutants struct {
	Mutants   []Mutant
	Reference *residues.Reference
	Notes     []Message // on how the reference was found

	family *family
}

// Mutants scores mutants of a run on aligned sequences. If no reference is named and the run's does not fit the mutants, their first letters
// give the wild type.
func (m *Model) Mutants(ctx context.Context, r MutantsRequest) (*Mutants, error) {
	f, err := m.family()
	if err != nil {
		return nil, err
	}
	defer m.printNotes(f)
	ref, err := f.wildType(r)
	if err != nil {
		return nil, err
	}
	if r.Mutants == nil {
		r.Mutants = ref.Singles(f.profile.Alphabet)
	}
	scores, err := f.scoreMutants(ctx, ref, r.Mutants)
	if err != nil {
		return nil, err
	}
	return &Mutants{Mutants: scores, Reference: ref, Notes: f.notes, family: f}, nil
}

// wildType returns the reference with numbers for the mutants of a request.
func (f *family) wildType(r MutantsRequest) (*residues.Reference, error) {
	ref, err := f.reference(r.Reference)
	if err != nil {
		return nil, err
	}
	named, spelt := r.Reference != "" || f.Parts.Config.Data.Reference != "", residues.WildType(r.Mutants)
	switch {
	case ref == nil && spelt == nil:
		err = errors.New("the run has no reference")
	case ref == nil:
		ref, err = f.align(spelt)
	case ref.Doubt != "" && spelt == nil:
		err = errors.New(ref.Doubt)
	case ref.Doubt != "":
		f.note("%s: they are taken from the table", ref.Doubt)
		ref, err = ref.Renumber(spelt)
	case spelt != nil && !ref.Agrees(spelt):
		if !named {
			if own, err := f.align(spelt); err == nil {
				return own, nil
			}
		}
		f.note("many wild-type letters of the table are not those of %s, and the others may agree by chance: check the reference and its first number, %d", ref.Name, ref.First)
	}
	if err != nil {
		return nil, failed(NoReference, "", "%v: use %s with a FASTA file of the whole wild type", err, Option("reference"))
	}
	return ref, nil
}

func (f *family) scoreMutants(ctx context.Context, ref *residues.Reference, mutants []string) ([]Mutant, error) {
	const batch = 255 // and the wild type
	var out []Mutant
	wild, letters, dim := ref.Row(), f.profile.Alphabet, len(f.profile.Logs)
	for some := range slices.Chunk(mutants, batch) {
		x, scores := make([]float32, (1+len(some))*dim), make([]Mutant, 1+len(some))
		for n, mutant := range append([]string{"WT"}, some...) {
			row, err := ref.Mutate(mutant, letters)
			if err != nil {
				row, scores[n] = wild, Mutant{Score: math.NaN(), Independent: math.NaN(), Note: err.Error()}
			}
			scores[n].Name, scores[n].changed = mutant, row != wild
			for i, letter := range []byte(row) {
				k := i*len(letters) + max(0, residues.Value(letters, letter)) // an unknown residue of the wild type is a gap, as in a training
				x[n*dim+k] = 1
				scores[n].Independent += f.profile.Logs[k]
			}
		}
		energies, err := f.Trainer.Energies(x)
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return nil, err
		}
		for n, s := range scores[1:] {
			s.Score += energies[0] - energies[n+1]
			s.Independent -= scores[0].Independent
			out = append(out, s)
		}
	}
	return out, nil
}

// Correlation has Spearman's rank correlations of measurements with both scores; NaN if nothing varies.
type Correlation struct {
	Mutants            int // that have a score and a measurement, and are not the wild type
	Model, Independent float64
}

// Spearman compares the scores with one measurement for each mutant, which is NaN where there is none.
func (m *Mutants) Spearman(measured []float64) Correlation {
	var known, model, independent []float64
	for i, v := range measured {
		if s := m.Mutants[i]; s.changed && !math.IsNaN(v) {
			known, model, independent = append(known, v), append(model, s.Score), append(independent, s.Independent)
		}
	}
	return Correlation{len(known), diagnostics.Spearman(known, model), diagnostics.Spearman(known, independent)}
}

// Figure draws all single mutants, from the first residue with a column to the last. The model must still be open.
func (m *Mutants) Figure(ctx context.Context) (*plots.Figure, error) {
	ref, alphabet := m.Reference, m.family.profile.Alphabet
	letters := strings.TrimPrefix(alphabet, "-")
	if letters == "ACDEFGHIKLMNPQRSTVWY" {
		letters = "KRHEDNQTSCGAVLIMPYFW" // charged, polar, aliphatic, aromatic
	}
	values, from, to := make([][]float64, len(ref.Sequence)), len(ref.Sequence), 0
	for i := range values {
		if _, err := ref.Mutate(ref.Label(i)+letters[:1], alphabet); err != nil {
			continue
		}
		var mutants []string
		for _, letter := range letters {
			mutants = append(mutants, ref.Label(i)+string(letter))
		}
		scores, err := m.family.scoreMutants(ctx, ref, mutants)
		if err != nil {
			return nil, err
		}
		for _, s := range scores {
			values[i] = append(values[i], s.Score)
		}
		from, to = min(from, i), i+1
	}
	from = min(from, to)
	return plots.MutantMap("Single mutants of "+ref.Name, "E(wild type) − E(mutant): dark is harmful; dots are the wild type",
		values[from:to], ref.First+from, letters, ref.Sequence[from:to])
}
