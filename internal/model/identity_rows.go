package model

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash/maphash"
	"io"
	"io/fs"
	"math"
	"os"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// DataDifference says how the data of an experiment differ from those that a training began with.
type DataDifference struct {
	Text string // a clause that names the differences; "" if there are none. The order of the rows is none.
	// OnlyOrder says that the data are the same, with their columns in another order.
	OnlyOrder bool
}

// CompareData compares the files that two experiments read, with their labels and contexts. Columns and categories are matched by name. The
// error is that of reading the earlier ones.
func CompareData(was, now *experiment.Config) (DataDifference, error) {
	if SameFiles(was, now) {
		return DataDifference{}, nil
	}
	found, err := compareFile(was, now, "data.path")
	if err != nil || found.Text != "" && !found.OnlyOrder || was.Data.TestPath == "" || now.Data.TestPath == "" {
		return found, err
	}
	test, err := compareFile(was, now, "data.test_path")
	if err != nil || test.Text == "" || test.OnlyOrder {
		return found, err
	}
	return DataDifference{Text: "in data.test_path, " + test.Text}, nil
}

// SameFiles reports whether two experiments name the same files, or single files with the same bytes.
func SameFiles(was, now *experiment.Config) bool {
	return slices.EqualFunc(was.DataFiles(), now.DataFiles(), func(a, b experiment.DataFile) bool {
		if a.Key != b.Key {
			return false
		}
		one, errOne := os.Stat(a.At)
		other, errOther := os.Stat(b.At)
		if errOne != nil || errOther != nil {
			return a.At == b.At
		}
		if os.SameFile(one, other) {
			return true
		}
		if one.Size() != other.Size() {
			return false
		}
		sum := hashOfFile(a.At)
		return sum != nil && bytes.Equal(sum, hashOfFile(b.At))
	})
}

// hashOfFile returns the SHA-256 of a file; nil for a folder, and if it cannot be read.
func hashOfFile(path string) []byte {
	f, err := os.Open(path)
	if err != nil {
		return nil
	}
	defer f.Close()
	h := sha256.New()
	if _, err := io.Copy(h, f); err != nil {
		return nil
	}
	return h.Sum(nil)
}

// compareFile compares the rows of the key data.path or data.test_path.
func compareFile(was, now *experiment.Config, key string) (DataDifference, error) {
	earlier, err := wholeFile(was, key)
	if err != nil {
		return DataDifference{}, err
	}
	later, err := wholeFile(now, key)
	if err != nil {
		return DataDifference{Text: "they cannot be read in the same way: " + strings.TrimPrefix(err.Error(), "data: ")}, nil
	}
	id := identify(datasets.AboutOf(earlier, nil), datasets.AboutOf(later, nil))
	if texts := id.columnDifferences(); len(texts) > 0 {
		return DataDifference{Text: firstOf(texts, ", ")}, nil
	}
	if id.classes != "" {
		return DataDifference{Text: id.classes}, nil
	}
	if id.sameColumns() && datasets.Checksum(earlier) == datasets.Checksum(later) {
		return DataDifference{}, nil
	}
	if text := otherRows(earlier, later, id); text != "" || id.sameColumns() {
		return DataDifference{Text: text}, nil
	}
	return DataDifference{Text: otherOrder, OnlyOrder: true}, nil
}

// wholeFile reads all rows of the key data.path or data.test_path, in the units of the file and without noise.
func wholeFile(cfg *experiment.Config, key string) (*datasets.Dataset, error) {
	section := cfg.Data
	for _, file := range cfg.DataFiles() {
		if file.Key == key && key == "data.test_path" {
			section.Path, section.Repeats, section.RowWeights = file.At, "", ""
			if section.TestLabels != "" {
				section.Labels = section.TestLabels
			}
			return datasets.WholeFor(section, cfg.Seed, "", datasets.View{Flat: true})
		}
	}
	return datasets.WholeFor(section, cfg.Seed, cfg.Dir, datasets.View{Flat: true})
}

// The parts of a row. The key of each covers the parts before it too.
const (
	partNumbers = iota
	partContext
	partLabel
	partWeight
	numParts
)

// otherRows names the first part in which two sets of rows with the same columns differ, in any order of the rows; "" if there is none.
func otherRows(earlier, later *datasets.Dataset, id identity) string {
	seed := maphash.MakeSeed()
	was, now := rowKeys(earlier, identity{}, seed), rowKeys(later, id, seed)
	for part, subject := range [numParts]string{"are new", "have another context", "have another label", "have another weight"} {
		left := map[uint64]int{}
		for _, keys := range was {
			left[keys[part]]++
		}
		others, first := 0, 0
		for i, keys := range slices.Backward(now) {
			if left[keys[part]]--; left[keys[part]] < 0 {
				others, first = others+1, i
			}
		}
		switch {
		case len(was) != len(now) && others == 0:
			return fmt.Sprintf("%d of %d rows are missing", len(was)-len(now), len(was))
		case len(was) != len(now):
			return fmt.Sprintf("there are %d rows instead of %d, of which %d are new", len(now), len(was), others)
		case others > 0:
			return fmt.Sprintf("%d of %d rows %s, such as row %d", others, len(now), subject, first+1)
		}
	}
	return ""
}

// rowKeys returns the hashes of each row's parts, with the numbers in the order of the rows that id has matched them with.
func rowKeys(d *datasets.Dataset, id identity, seed maphash.Seed) [][numParts]uint64 {
	out := make([][numParts]uint64, d.N())
	var h maphash.Hash
	h.SetSeed(seed)
	writeRow := func(of *datasets.Dataset, i int, from []int) {
		row := of.Row(i)
		ordered := make([]uint64, len(row))
		for j, v := range row {
			if hasMissing(of, i) && of.Gaps[i][j] { // the number is that of a random row
				v = math.NaN()
			}
			if from == nil {
				ordered[j] = math.Float64bits(v)
			} else if from[j] >= 0 && from[j] < len(ordered) {
				ordered[from[j]] = math.Float64bits(v)
			}
		}
		for _, bits := range ordered {
			maphash.WriteComparable(&h, bits)
		}
	}
	for i := range out {
		h.Reset()
		writeRow(d, i, id.rows.from)
		out[i][partNumbers] = h.Sum64()
		if d.Context != nil {
			writeRow(d.Context, i, id.contexts.from)
		}
		out[i][partContext] = h.Sum64()
		if d.Labels != nil {
			maphash.WriteComparable(&h, d.Labels[i])
		}
		out[i][partLabel] = h.Sum64()
		if d.Weights != nil {
			maphash.WriteComparable(&h, d.Weights[i])
		}
		out[i][partWeight] = h.Sum64()
	}
	return out
}

// ChangedSince says how the files of an experiment differ from the rows that one of its checkpoints was trained on; "" if they do not, if
// they are not on this machine, or if the checkpoint is from a version that kept no checksum.
func ChangedSince(cfg *experiment.Config, cut *checkpoint.Cut) (string, error) {
	facts, err := ReadFacts(cut)
	if facts == nil || err != nil {
		return "", err
	}
	r := rowReader{facts: facts}
	switch err := r.read(cfg, Own{}, &facts.Constants, true); {
	case err != nil:
		return "", err
	case r.changed != "":
		return fmt.Sprintf("%s has %s now, and had %s", cfg.DataPath(), r.changed, facts.Data.Checksum), nil
	case r.missing != nil && !errors.Is(r.missing, fs.ErrNotExist):
		return r.missing.Error(), nil
	}
	return "", nil
}
