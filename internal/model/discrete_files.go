package model

import (
	"bufio"
	"fmt"
	"io"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// HasNamedSites reports whether samples are rows of a table of bits or categories with named columns.
func (ds DiscreteStates) HasNamedSites() bool {
	return ds.model.Data.Space.Discrete() && len(ds.model.Data.Columns) == ds.model.Data.Space.Sites
}

// SequencesFile, in a run's folder, has the samples of a model of aligned sequences as letters.
const SequencesFile = "samples.fasta"

// WriteSequences writes samples of a model of aligned sequences as a FASTA file.
func (sw SampleWriter) WriteSequences(path string, s *Samples) error {
	letters, space := sw.model.Data.Letters, sw.model.Data.Space
	if letters == "" {
		return fmt.Errorf("%s: the data of the run are no aligned sequences, want a name that ends in .npz", path)
	}
	states, err := space.Compact(s.X)
	if err != nil {
		return err
	}
	return files.StreamAtomic(path, 0o666, func(w io.Writer) error {
		out := bufio.NewWriter(w)
		for i, v := range states {
			if i%space.Sites == 0 {
				fmt.Fprintf(out, ">%s/%d\n", sw.model.Config.Name, i/space.Sites+1)
			}
			out.WriteByte(letters[v])
			if (i+1)%space.Sites == 0 {
				out.WriteByte('\n')
			}
		}
		return out.Flush()
	})
}

func (m discreteRecipe) records(s *Samples) (names []string, record func(out []string, i int) []string, err error) {
	d, sites := m.model.Data, m.model.Data.Space.Sites
	states, err := d.Space.Compact(s.X)
	letters := strings.Split(d.Letters, "")
	return ColumnNames(d.Columns, sites), func(out []string, i int) []string {
		for site, v := range states[i*sites : (i+1)*sites] {
			words := letters
			if d.ValueNames != nil {
				words = d.ValueNames[site]
			}
			out = append(out, wordFor(words, int(v)))
		}
		return out
	}, err
}

func (m discreteRecipe) textColumns() (text []bool) {
	d := m.model.Data
	for site := range d.Space.Sites {
		text = append(text, d.Letters != "" || d.ValueNames != nil && d.ValueNames[site] != nil)
	}
	return text
}

func (m discreteRecipe) arrays(s *Samples) (arrays []datasets.Array, note string, err error) {
	space := m.model.Data.Space
	states, err := space.Compact(s.X)
	if err != nil {
		return nil, "", err
	}
	arrays = []datasets.Array{{Name: "states", Shape: []int{len(states) / space.Sites, space.Sites}, Data: states}}
	return arrays, "; states are the numbers of the values that the sites have", nil
}
