package evaluation

import (
	"bufio"
	"bytes"
	"context"
	"encoding/csv"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"

	"github.com/kelvin-ebm/kelvin/internal/support/atomicfile"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Scores has the energies of a file's rows, in their order; NaN if a row has none.
type Scores struct {
	PointEnergies
	Names   []string       // [n] names of the rows; nil if the file has none
	Columns []string       // [dim] names of the coordinates; nil if they have none
	Unfit   map[int]string // why a row has no energy, by its number from 0 on
	Outlier []float64      // [n] outlier scores, see [Parts.OutlierScores]; nil unless requested
	// More has further results for each row, [n] each, of float64, int32 or text. Files have them after the others.
	More []datasets.Array
}

// ScoreRows evaluates all rows of d that are not unfit. energies evaluates rows [n·dim].
func ScoreRows(d *datasets.Dataset, energies func(x []float64) (*PointEnergies, error)) (*Scores, error) {
	out := &Scores{Names: d.Names, Unfit: map[int]string{}}
	if len(d.Columns) == d.Dim {
		out.Columns = d.Columns
	}
	var of []int
	for i := range d.N() {
		if why := d.Unfit[i]; why != "" {
			out.Unfit[i] = why
		} else {
			of = append(of, i)
		}
	}
	if len(of) == 0 {
		return nil, fmt.Errorf("%s: no row that the model can score; the first: %s", d.Name, d.Unfit[0])
	}
	var x []float64
	if len(of) == d.N() {
		x = d.Block(0, d.N())
	} else {
		x = make([]float64, len(of)*d.Dim)
		for k, i := range of {
			d.ReadRow(x[k*d.Dim:(k+1)*d.Dim], i)
		}
	}
	got, err := energies(x)
	if err != nil {
		return nil, err
	}
	out.Dim, out.Energy = got.Dim, slices.Repeat([]float64{math.NaN()}, d.N())
	if got.Score != nil {
		out.Score = slices.Repeat([]float64{math.NaN()}, d.N()*got.Dim)
	}
	for k, i := range of {
		if out.Energy[i] = got.Energy[k]; math.IsNaN(got.Energy[k]) {
			out.Unfit[i] = "the energy is no number there"
		}
		if got.Score != nil {
			copy(out.Score[i*got.Dim:(i+1)*got.Dim], got.Score[k*got.Dim:])
		}
	}
	return out, nil
}

// Name returns the name of a row, or its number from 1.
func (s *Scores) Name(i int) string {
	if s.Names != nil {
		return s.Names[i]
	}
	return strconv.Itoa(i + 1)
}

// Arrays returns energy [n] and score [n, dim] as arrays for an npz file, with name [n] if the rows have names, and note [n] if some have
// no energy.
func (s *Scores) Arrays() []datasets.Array {
	out, n := s.PointEnergies.Arrays(), len(s.Energy)
	if s.Outlier != nil {
		out = append(out, datasets.Array{Name: "outlier_score", Shape: []int{n}, Data: s.Outlier})
	}
	if s.Names != nil {
		out = append(out, datasets.Array{Name: "name", Shape: []int{n}, Data: s.Names})
	}
	if len(s.Unfit) > 0 {
		notes := make([]string, n)
		for i, why := range s.Unfit {
			notes[i] = why
		}
		out = append(out, datasets.Array{Name: "note", Shape: []int{n}, Data: notes})
	}
	return append(out, s.More...)
}

// Write writes the scores to a file: as a table if its name ends in .csv, else as npz. After an error there is no new file.
func (s *Scores) Write(path string) error {
	fill := func(w io.Writer) error { return datasets.WriteNPZ(w, s.Arrays()) }
	if hasEnding(path, ".csv") {
		fill = s.writeTable
	}
	return atomicfile.Write(path, 0o644, fill)
}

func (s *Scores) writeTable(w io.Writer) error {
	var text bytes.Buffer
	table := csv.NewWriter(&text)
	head := []string{"name", "energy"}
	for j := range len(s.Score) / max(1, len(s.Energy)) {
		name := strconv.Itoa(j + 1)
		if s.Columns != nil {
			name = s.Columns[j]
		}
		head = append(head, "score_"+name)
	}
	if head = append(head, "note"); s.Outlier != nil {
		head = append(head, "outlier_score")
	}
	for _, a := range s.More {
		head = append(head, a.Name)
	}
	_ = table.Write(head) // cannot fail: it writes to memory
	number := func(v float64) string { return strconv.FormatFloat(v, 'g', -1, 64) }
	for i, energy := range s.Energy {
		row := []string{s.Name(i), number(energy)}
		if s.Score != nil {
			for _, v := range s.Score[i*s.Dim : (i+1)*s.Dim] {
				row = append(row, number(v))
			}
		}
		if row = append(row, s.Unfit[i]); s.Outlier != nil {
			row = append(row, number(s.Outlier[i]))
		}
		for _, a := range s.More {
			switch column := a.Data.(type) {
			case []string:
				row = append(row, column[i])
			case []int32:
				row = append(row, strconv.Itoa(int(column[i])))
			case []float64:
				row = append(row, number(column[i]))
			}
		}
		_ = table.Write(usertext.EscapeFormulas(row))
		if text.Len() > 1<<20 {
			table.Flush()
			if _, err := text.WriteTo(w); err != nil {
				return err
			}
		}
	}
	table.Flush()
	_, err := text.WriteTo(w)
	return err
}

// EnergiesOf evaluates an energy without weights at points x [n·dim].
func EnergiesOf(ctx context.Context, b *backend.Backend, e models.Energy, x []float64, scores bool) (*PointEnergies, error) {
	return energiesAt(ctx, b, nil, e, nil, x, scores)
}

func energiesAt(ctx context.Context, b *backend.Backend, compiled *engine.Programs, e models.Energy, theta []float32, x []float64, scores bool) (*PointEnergies, error) {
	energy, gradient, err := engine.AtPointsAgain(ctx, b, compiled, e, theta, x, scores)
	if err != nil {
		return nil, err
	}
	for i := range gradient {
		gradient[i] = -gradient[i]
	}
	return &PointEnergies{Dim: e.Dim(), Energy: energy, Score: gradient}, nil
}

// EnergiesAt evaluates the energy of the learner's model at points x [n·dim] in the units of the data. The error is
// [engine.ErrNoEnergy] for a model that is a vector field.
func (p *Parts) EnergiesAt(ctx context.Context, b *backend.Backend, l engine.Learner, x []float64, scores bool) (*PointEnergies, error) {
	return p.EnergiesAgain(ctx, b, nil, l, x, scores)
}

// EnergiesAgain is [Parts.EnergiesAt] for repeated calls: compiled keeps the programs, and must only be used with this learner.
func (p *Parts) EnergiesAgain(ctx context.Context, b *backend.Backend, compiled *engine.Programs, l engine.Learner, x []float64, scores bool) (*PointEnergies, error) {
	if p.field() != nil {
		return nil, engine.ErrNoEnergy
	}
	scaling := p.Constants().Data
	theta, err := l.Theta()
	if err != nil {
		return nil, err
	}
	if p.transform != nil {
		return p.transformedEnergies(ctx, b, compiled, theta, x, scores)
	}
	out, err := energiesAt(ctx, b, compiled, p.chains.Spec.Energy(), theta, scaling.Scaled(x), scores)
	if err != nil {
		return nil, err
	}
	for i := range out.Score { // z = (x − shift)·scale
		out.Score[i] *= scaling.Scale[i%out.Dim]
	}
	return out, nil
}

// SequencesFile, in a run's folder, has the samples of a model of aligned sequences as letters.
const SequencesFile = "samples.fasta"

// WriteSequences writes samples of a model of aligned sequences as a FASTA file.
func (p *Parts) WriteSequences(path string, s *Samples) error {
	letters, space := p.Data.Letters, p.Data.Space
	if letters == "" {
		return fmt.Errorf("%s: the data of the run are no aligned sequences, want a name that ends in .npz", path)
	}
	states, err := space.Compact(s.X)
	if err != nil {
		return err
	}
	return atomicfile.Write(path, 0o644, func(w io.Writer) error {
		out := bufio.NewWriter(w)
		for i, v := range states {
			if i%space.Sites == 0 {
				fmt.Fprintf(out, ">%s/%d\n", p.Config.Name, i/space.Sites+1)
			}
			out.WriteByte(letters[v])
			if (i+1)%space.Sites == 0 {
				out.WriteByte('\n')
			}
		}
		return out.Flush()
	})
}
