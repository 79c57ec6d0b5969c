package evaluate

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Scores has the energies of a file's rows, in their order; NaN if a row has none.
type Scores struct {
	sampling.PointEnergies
	Names   []string       // [n] names of the rows; nil if the file has none
	Columns []string       // [dim] names of the coordinates; nil if they have none
	Unfit   map[int]string // why a row has no energy, by its number from 0 on
	Outlier []float64      // [n] outlier scores, see [OutlierScorer]; nil unless requested
	// More has further results for each row, [n] each, of float64, int32 or text. Files have them after the others.
	More []datasets.Array
}

// ScoreRows evaluates all rows of d that are not unfit. energies evaluates rows [n·dim].
func ScoreRows(d *datasets.Dataset, energies func(x []float64) (*sampling.PointEnergies, error)) (*Scores, error) {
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

// ListArrays returns energy [n] and score [n, dim] as arrays for an npz file, with name [n] if the rows have names, and note [n] if some have
// no energy.
func (s *Scores) ListArrays() []datasets.Array {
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
	fill := func(w io.Writer) error { return datasets.WriteNPZ(w, s.ListArrays()) }
	if model.HasEnding(path, ".csv") {
		fill = s.writeTable
	}
	return files.StreamAtomic(path, 0o666, fill)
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
