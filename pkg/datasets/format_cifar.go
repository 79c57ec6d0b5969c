package datasets

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// This file reads the binary version of CIFAR-10 (Krizhevsky 2009). A file has no header: each record is one byte for the label, then the red,
// the green and the blue plane of an image, row by row.

const (
	cifarSide    = 32
	cifarRecord  = 1 + 3*cifarSide*cifarSide
	cifarClasses = 10
	cifarBatches = 5 // files of training images
	cifarTest    = "test_batch.bin"
	cifarNames   = "batches.meta.txt"
)

func cifarBatch(folder string, i int) string {
	return filepath.Join(folder, fmt.Sprintf("data_batch_%d.bin", i+1))
}

// isCIFAR recognises the folder and its files by their names, since they have no mark.
func (f File) isCIFAR() bool {
	if f.Folder {
		_, err := os.Stat(cifarBatch(f.Path, 0))
		return err == nil
	}
	training, _ := filepath.Match("data_batch_?.bin", filepath.Base(f.Path)) // the pattern is valid
	return training || filepath.Base(f.Path) == cifarTest
}

// isCIFARPickle reports whether a file has the name of one in the Python version.
func isCIFARPickle(path string) bool {
	return File{Path: path + ".bin"}.isCIFAR() || filepath.Base(path) == "batches.meta"
}

// readCIFARTable reads one file with its labels.
func readCIFARTable(cfg Config, path string, view View) (*table, error) {
	return readArrays(cfg, path, view, func(_ *table, f openedFile, size int64, _ turning) (*array, *labels, string, error) {
		if size == 0 || size%cifarRecord != 0 {
			return nil, nil, "", fmt.Errorf("%d bytes, want records of %d: the binary version of CIFAR-10, unpacked", size, cifarRecord)
		}
		if err := fits(2 * size); err != nil {
			return nil, nil, "", err
		}
		file := make([]byte, size)
		if _, err := io.ReadFull(f, file); err != nil {
			return nil, nil, "", err
		}
		var classes []float64
		images := file[:0] // each image moves forward, over the labels
		for record := range slices.Chunk(file, cifarRecord) {
			if record[0] >= cifarClasses {
				return nil, nil, "", fmt.Errorf("image %d has the label %d, want 0 to %d as in CIFAR-10", len(classes)+1, record[0], cifarClasses-1)
			}
			classes = append(classes, float64(record[0]))
			images = append(images, record[1:]...)
		}
		data, err := readArray(bytes.NewReader(images), "|u1", []int{len(classes), 3, cifarSide, cifarSide}, layout{}, size)
		return data, labelNumbers(classes), "images", err
	})
}

// openCIFARFolder reads the five files of training images and, unless the section has other test rows, the file of the test images.
func openCIFARFolder(cfg Config, seed uint64, folder string, view View) (train, test *Dataset, err error) {
	if folder, err = filepath.Abs(folder); err != nil {
		return nil, nil, advice.Keyf("data", "%w", err)
	}
	if view.scored {
		return nil, nil, advice.Keyf("data", "%s: has files for each set, want one of them, as %s", folder, filepath.Join(folder, cifarTest))
	}
	if _, err := os.Stat(cifarBatch(folder, 0)); err != nil {
		if err := foreignFolder(folder); err != nil {
			return nil, nil, advice.Keyf("data", "%w", err)
		}
	}
	var paths []string
	for i := range cifarBatches {
		paths = append(paths, cifarBatch(folder, i))
		if _, err := os.Stat(paths[i]); err != nil {
			return nil, nil, advice.Keyf("data", "%w; want the folder cifar-10-batches-bin of the binary version", plain(paths[i], err))
		}
	}
	if cfg.TestPath == "" && cfg.TestFraction == nil {
		cfg.TestPath = filepath.Join(folder, cifarTest)
	}
	if train, test, err = openData(cfg.WithDefaults(), seed, rowset.List(paths), "", view); err != nil {
		return nil, nil, err
	}
	text, err := files.ReadText(filepath.Join(folder, cifarNames))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, nil, advice.Keyf("data", "%w", err)
	}
	if names := strings.Fields(string(text)); train.ClassNames == nil && len(names) == train.Classes() {
		train.ClassNames, test.ClassNames = names, names
	}
	train.Name, test.Name = filepath.Base(folder), filepath.Base(folder)
	return train, test, nil
}
