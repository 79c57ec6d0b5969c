package datasets

import (
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// setNames are the usual names for the folders of training, validation and test images.
var setNames = [3][]string{{"train", "training"}, {"val", "valid", "validation", "dev"}, {"test", "testing"}}

// imageSets are the paths of the folders for training, validation and test images; "" if a folder does not exist.
type imageSets struct{ train, validation, test string }

// findImageSets looks for folders of sets. found is false unless path has a folder of training images, at least one of the other two, and
// nothing else.
func findImageSets(path string) (sets imageSets, found bool) {
	entries, err := os.ReadDir(path)
	if err != nil {
		return sets, false
	}
	var of [3]string
	for _, e := range entries {
		if IsJunk(e.Name()) {
			continue
		}
		at := -1
		for set, names := range setNames {
			for _, name := range names {
				if strings.EqualFold(e.Name(), name) {
					at = set
				}
			}
		}
		if info, err := os.Stat(filepath.Join(path, e.Name())); at < 0 || of[at] != "" || err != nil || !info.IsDir() {
			return sets, false
		}
		of[at] = filepath.Join(path, e.Name())
	}
	return imageSets{of[0], of[1], of[2]}, of[0] != "" && (of[1] != "" || of[2] != "")
}

// openImageSets reads a folder with a sub-folder for each set. Without test images, the validation images are the test set.
func openImageSets(cfg Config, seed uint64, path string, sets imageSets, view View) (train, test *Dataset, err error) {
	if cfg.TestFraction != nil && *cfg.TestFraction > 0 || cfg.ValidationFraction != nil {
		return nil, nil, advice.Keyf("data", "test_fraction, validation_fraction: %s has a folder for each set: leave them out, or use data.path: %s", path, sets.train)
	}
	if sets.test == "" {
		sets.test, sets.validation = sets.validation, ""
	}
	if cfg.TestPath != "" { // test_path starts at the folder of path
		sets.test = Locate(cfg.TestPath, filepath.Dir(path))
	}
	if cfg.RowWeights != "" {
		cfg.RowWeights = Locate(cfg.RowWeights, filepath.Dir(path))
	}
	if cfg.TestFraction == nil { // with test_fraction: 0, only the training images are wanted
		cfg.TestPath = sets.test
	} else {
		sets.validation = ""
	}
	if train, test, err = openData(cfg.WithDefaults(), seed, sets.train, sets.validation, view); err != nil {
		return nil, nil, err
	}
	note := fmt.Sprintf("%s: trains; %s: tests", filepath.Base(sets.train), filepath.Base(sets.test))
	if sets.validation != "" {
		note += "; " + filepath.Base(sets.validation) + ": the validation rows"
	}
	train.Notes = append([]string{"the folder has one for each set: " + note}, train.Notes...)
	train.Name, test.Name = filepath.Base(path), filepath.Base(path)
	return train, test, nil
}

// labels are the classes of the rows, numbered from 0. names has the labels of the file if they differ from these numbers.
type labels struct {
	of    []int
	names []string // nil if the file's labels are 0, 1, …
	notes []string
	words bool // the file has text
}

// readLabels reads one label for each of the given number of rows, which messages call data. Labels may be whole numbers of any type,
// words, or one column for each class.
func readLabels(r io.Reader, d dtype, shape []int, fortran bool, maxBytes int64, rows int, data string) (*labels, error) {
	n, err := sizeOf(shape)
	if err != nil {
		return nil, err
	}
	// A single column of labels is the same as a list.
	flat := slices.DeleteFunc(slices.Clone(shape), func(d int) bool { return d == 1 })
	columns := len(flat) == 2 && len(shape) == 2 && shape[0] == rows
	if len(shape) == 0 || !columns && (n != rows || len(flat) > 1) {
		return nil, fmt.Errorf("shape %v, want [%d]: one label for each row of %s", shape, rows, data)
	}
	if size, word, ok := d.text(); ok && !columns {
		a := &array{dtype: d, shape: []int{rows}, size: size}
		if err := a.fill(r, layout{}, maxBytes); err != nil {
			return nil, err
		}
		words := make([]string, rows)
		for i := range words {
			words[i] = word(a.stored.Bytes[i*size : (i+1)*size])
		}
		runtime.KeepAlive(a.stored)
		return labelWords(words), nil
	}
	a, err := readArray(r, d, shape, layout{fortran: fortran}, maxBytes)
	if err != nil {
		return nil, err
	}
	values := a.float64s()
	if columns {
		if values, err = fromColumns(values, shape[1]); err != nil {
			return nil, err
		}
	}
	for i, v := range values {
		if v != math.Trunc(v) || math.Abs(v) > 1<<53 { // also true of NaN
			return nil, fmt.Errorf("row %d is %g, want whole numbers as labels", i, v)
		}
	}
	return labelNumbers(values), nil
}

// fromColumns returns for each row the column that is 1. All others must be 0.
func fromColumns(values []float64, columns int) ([]float64, error) {
	out := make([]float64, 0, len(values)/columns)
	for row := range slices.Chunk(values, columns) {
		at := slices.Index(row, 1)
		for i, v := range row {
			if at < 0 || i != at && v != 0 {
				return nil, fmt.Errorf("row %d is %v, want one label for each row, or a 1 in the column of its class and 0 elsewhere", len(out), row[:min(len(row), 16)])
			}
		}
		out = append(out, float64(at))
	}
	return out, nil
}

// labelNumbers uses whole numbers as labels. If they are not 0, 1, 2 and so on without gaps, the classes are numbered in their order and
// keep the file's numbers as names.
func labelNumbers(values []float64) *labels {
	distinct := slices.Compact(slices.Sorted(slices.Values(values)))
	l := &labels{of: make([]int, len(values))}
	plain := len(distinct) > 0 && distinct[0] == 0 && distinct[len(distinct)-1] == float64(len(distinct)-1)
	for i, v := range values {
		if plain {
			l.of[i] = int(v)
		} else {
			l.of[i], _ = slices.BinarySearch(distinct, v)
		}
	}
	if !plain {
		for _, v := range distinct {
			l.names = append(l.names, strconv.FormatFloat(v, 'f', -1, 64))
		}
		l.notes = []string{fmt.Sprintf("labels %s are classes 0 to %d, and keep their names", listed(l.names), len(distinct)-1)}
	}
	return l
}

// labelWords numbers words in alphabetical order.
func labelWords(words []string) *labels {
	l := &labels{names: slices.Compact(slices.Sorted(slices.Values(words))), of: make([]int, len(words)), words: true}
	for i, word := range words {
		l.of[i], _ = slices.BinarySearch(l.names, word)
	}
	return l
}
