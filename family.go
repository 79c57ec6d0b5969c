package kelvin

import (
	"context"
	"fmt"
	"math"
	"strconv"

	"github.com/kelvin-ebm/kelvin/internal/data/residues"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// MutantOptions are the settings of [Model.Mutants].
type MutantOptions struct {
	// Reference is the wild type: the name of a sequence of the alignment, a FASTA file, or FILE:NAME; "" for the run's.
	Reference string
	Measured  []float64 // a measurement for each mutant, NaN where there is none; may be nil
}

// Mutant has the scores of a mutant in nats, or NaN and a note that says why.
type Mutant struct {
	Name        string
	Score       float64 // E(wild type) − E(mutant), so that harmful mutants are negative
	Independent float64 // the same for independent sites
	Note        string
}

// MutantScores is the result of [Model.Mutants].
type MutantScores struct {
	Mutants   []Mutant
	Reference string   // name of the wild type
	Notes     []string // on how it was found
	// Spearman and IndependentSpearman are the rank correlations of both scores with the measurements; NaN without these.
	Spearman, IndependentSpearman float64
}

// Mutants scores mutants such as "A42G" or "A42G,K50R" of a run on aligned sequences, as `coordinator mutants` does. nil gives all single
// mutants.
func (m *Model) Mutants(ctx context.Context, mutants []string, o MutantOptions) (*MutantScores, error) {
	if o.Measured != nil && len(o.Measured) != len(mutants) {
		return nil, fmt.Errorf("kelvin: Measured has %d numbers, want one for each of the %d mutants", len(o.Measured), len(mutants))
	}
	return ask(ctx, m, func(q *query.Model) (*MutantScores, error) {
		got, err := q.Mutants(ctx, query.MutantsRequest{Mutants: mutants, Reference: o.Reference})
		if err != nil {
			return nil, err
		}
		out := &MutantScores{Reference: got.Reference.Name, Notes: spelled(got.Notes), Spearman: math.NaN(), IndependentSpearman: math.NaN()}
		for _, s := range got.Mutants {
			out.Mutants = append(out.Mutants, Mutant{s.Name, s.Score, s.Independent, s.Note})
		}
		if o.Measured != nil {
			c := got.Spearman(o.Measured)
			out.Spearman, out.IndependentSpearman = c.Model, c.Independent
		}
		return out, nil
	})
}

// ContactOptions are the settings of [Model.Contacts].
type ContactOptions struct {
	Reference  string // see [MutantOptions]
	Separation int    // pairs that are fewer positions apart are left out; 0 for 5

	Distances [][3]float64 // two positions of a structure and their distance; nil for none
	Numbering string       // of these positions: "columns", from 1, or "residues"; "" for the one that fits
	Cutoff    float64      // pairs below this distance are contacts; 0 for 8
}

// Contact is a pair of columns with its score.
type Contact struct {
	I, J               int    // I < J, from 1
	ResidueI, ResidueJ string // such as R110; "" without one
	Score              float64
	Distance           float64 // NaN if it was not given
}

// ContactScores is the result of [Model.Contacts].
type ContactScores struct {
	Pairs []Contact // the highest score first
	// Precision has the share of contacts among the best "L/2", "L" and "2L" pairs, for L columns, and among "all"; it is empty without
	// distances.
	Precision map[string]float64
	Notes     []string // on how the reference was found
}

// Contacts ranks the pairs of columns of a Potts model, as `coordinator contacts` does.
func (m *Model) Contacts(ctx context.Context, o ContactOptions) (*ContactScores, error) {
	r := query.ContactsRequest{Reference: o.Reference, Numbering: o.Numbering, Separation: given(o.Separation), Cutoff: given(o.Cutoff), DistancesName: "the rows"}
	if len(o.Distances) > 0 {
		r.Distances = &residues.Table{Head: []string{"i", "j", "distance"}}
		for _, row := range o.Distances {
			text := func(k int) string { return strconv.FormatFloat(row[k], 'g', -1, 64) }
			r.Distances.Rows = append(r.Distances.Rows, []string{text(0), text(1), text(2)})
		}
	}
	return ask(ctx, m, func(q *query.Model) (*ContactScores, error) {
		got, err := q.Contacts(r)
		if err != nil {
			return nil, err
		}
		out := &ContactScores{Precision: map[string]float64{}, Notes: spelled(got.Notes)}
		for _, c := range got.Pairs {
			out.Pairs = append(out.Pairs, Contact{c.Columns[0] + 1, c.Columns[1] + 1, c.Residues[0], c.Residues[1], c.Score, c.Distance})
		}
		for _, p := range got.Precision {
			out.Precision[p.Best] = p.Precision
		}
		return out, ctx.Err()
	})
}

func spelled(notes []query.Message) (texts []string) {
	for _, note := range notes {
		texts = append(texts, note.Spell(callerFor(advice.Ask).Name))
	}
	return texts
}

// given returns nil for the zero value of an option, which stands for its default.
func given[T comparable](option T) *T {
	var zero T
	if option == zero {
		return nil
	}
	return &option
}
