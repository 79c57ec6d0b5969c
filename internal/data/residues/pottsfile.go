package residues

import (
	"bufio"
	"compress/gzip"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
)

// This file reads and writes the parameters of Potts models in the formats of adabmDCA and plmc. Both have Kelvin's energy,
// E = −Σh − Σ_{i<j}J, so that no number changes.
//
//	m, notes, err := residues.ReadPotts("params.dat", sites, "-ACGU")
//	err = m.WriteADABM(w)

// The endings of the formats.
const (
	ADABM = "dat"
	PLMC  = "params"
)

// Potts has the parameters of a Potts model, with dim = Sites·len(Letters).
type Potts struct {
	Sites     int
	Letters   string
	Fields    []float32 // [dim]
	Couplings []float32 // [dim, dim]; only the blocks above the diagonal count
}

// DetectPottsFormat returns ADABM or PLMC by the name of a file, which may be packed by gzip; "" for other names.
func DetectPottsFormat(path string) string {
	switch filepath.Ext(strings.TrimSuffix(strings.ToLower(path), ".gz")) {
	case ".dat":
		return ADABM
	case ".params", ".model", ".model_params": // the latter are usual with EVcouplings and EVmutation
		return PLMC
	}
	return ""
}

// ReadPotts reads a file for a model with the given columns and letters, which the file may have in another order. notes say what was assumed.
func ReadPotts(path string, sites int, letters string) (m *Potts, notes []string, err error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, nil, err
	}
	defer f.Close()
	var r io.Reader = f
	if strings.EqualFold(filepath.Ext(path), ".gz") {
		if r, err = gzip.NewReader(f); err != nil {
			return nil, nil, fmt.Errorf("%s: %w", path, err)
		}
	}
	if m = newModel(sites, letters); DetectPottsFormat(path) == PLMC {
		notes, err = m.readPLMC(bufio.NewReader(r))
	} else {
		err = m.readADABM(r)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", path, err)
	}
	return m, notes, nil
}

func newModel(sites int, letters string) *Potts {
	dim := sites * len(letters)
	return &Potts{sites, letters, make([]float32, dim), make([]float32, dim*dim)}
}

// row returns the couplings of value a at site i with the values of site j.
func (m *Potts) row(i, a, j int) []float32 {
	q := len(m.Letters)
	return m.Couplings[((i*q+a)*m.Sites+j)*q:][:q]
}

// value returns the index of a letter, or −1.
func (m *Potts) value(letter byte) int {
	if letter == '.' {
		letter = '-'
	}
	return Value(m.Letters, letter)
}
