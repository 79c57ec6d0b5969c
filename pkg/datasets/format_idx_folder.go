package datasets

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// idxFile returns the path of one of MNIST's files in a folder; "" if there is none. set is train or t10k, content is images or labels.
// Copies of MNIST spell the names train-images-idx3-ubyte or train-images.idx3-ubyte, and some have the unpacked file in a folder of the
// same name. A plain file is preferred to a gzipped one.
func idxFile(folder, set, content string) string {
	axes := map[string]string{"images": "idx3", "labels": "idx1"}[content]
	for _, ending := range []string{"", ".gz"} {
		for _, mark := range []string{"-", "."} {
			name := set + "-" + content + mark + axes + "-ubyte" + ending
			for _, path := range []string{filepath.Join(folder, name), filepath.Join(folder, name, name)} {
				if info, err := os.Stat(path); err == nil && !info.IsDir() {
					return path
				}
			}
		}
	}
	return ""
}

// isIDXFolder reports whether a folder has any of MNIST's files.
func (f File) isIDXFolder() bool {
	return f.Folder && slices.ContainsFunc([]string{"train", "t10k"}, func(set string) bool {
		return idxFile(f.Path, set, "images") != "" || idxFile(f.Path, set, "labels") != ""
	})
}

// openIDXFolder reads a folder with the files of MNIST, or of a dataset with the same names such as Fashion-MNIST. The t10k files are the
// test set; without them it is a share of the training file.
func openIDXFolder(cfg Config, seed uint64, folder string, view View) (train, test *Dataset, err error) {
	if folder, err = filepath.Abs(folder); err != nil { // relative paths of the other files would start at the folder of the first
		return nil, nil, advice.Keyf("data", "%w", err)
	}
	images, tests := idxFile(folder, "train", "images"), idxFile(folder, "t10k", "images")
	labels, testLabels := idxFile(folder, "train", "labels"), idxFile(folder, "t10k", "labels")
	switch {
	case images == "":
		err = errors.New("no train-images-idx3-ubyte, plain or .gz: want a folder with MNIST's files, or the path of one IDX file")
	case view.scored:
		err = fmt.Errorf("has a file for each set, want one of them, as %s", images)
	case cfg.Labels != "" || cfg.TestPath != "":
		err = fmt.Errorf("labels and test_path are found in the folder: leave them out, or use data.path: %s", images)
	case tests != "" && cfg.TestFraction != nil && *cfg.TestFraction > 0:
		err = fmt.Errorf("%s has the test rows: leave out test_fraction, or use data.path: %s", filepath.Base(tests), images)
	case tests != "" && labels != "" && testLabels == "":
		err = fmt.Errorf("no t10k-labels-idx1-ubyte for %s: want the labels of both sets, or of neither", filepath.Base(tests))
	}
	if err != nil {
		return nil, nil, advice.Keyf("data", "%s: %w", folder, err)
	}
	cfg.Labels = labels
	if cfg.RowWeights != "" {
		cfg.RowWeights = Locate(cfg.RowWeights, filepath.Dir(folder))
	}
	note := filepath.Base(images) + " has the training rows"
	if tests != "" && (cfg.TestFraction == nil || view.plain) {
		note += ", " + filepath.Base(tests) + " the test rows"
	}
	if tests != "" && cfg.TestFraction == nil { // with test_fraction: 0, only the training images are wanted
		cfg.TestPath = tests
		if labels != "" {
			cfg.TestLabels = testLabels
		}
	}
	if train, test, err = openData(cfg.WithDefaults(), seed, images, "", view); err != nil {
		return nil, nil, err
	}
	train.Notes = append([]string{note}, train.Notes...)
	train.Name, test.Name = filepath.Base(folder), filepath.Base(folder)
	return train, test, nil
}
