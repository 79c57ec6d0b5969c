package datasets_test

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

func TestCIFARFolder(t *testing.T) {
	dir := testutil.CIFAR(t, 10)
	if kind, err := datasets.KindOf(dir); kind != "cifar10" {
		t.Errorf("kind %q (%v), want cifar10", kind, err)
	}
	cfg := datasets.Config{Dataset: "cifar10", Path: dir}
	train, test, err := datasets.Open(cfg, 0, "", datasets.View{})
	if err != nil {
		t.Fatal(err)
	}
	if train.N() != 50 || test.N() != 10 || !slices.Equal(test.Shape, []int{3, 32, 32}) || test.ClassNames[test.Labels[3]] != "cat" {
		t.Errorf("%d and %d images of %v with the labels %v of %v", train.N(), test.N(), test.Shape, test.Labels, test.ClassNames)
	}
	path := filepath.Join(dir, "test_batch.bin")
	file, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if !slices.EqualFunc(test.Row(9), file[len(file)-test.Dim:], func(v float64, b byte) bool { return v == float64(b) }) {
		t.Error("the last test image is not the end of its file")
	}
	for want, damaged := range map[string][]byte{"want records of 3073": file[1:], "image 1 has the label 10": append([]byte{10}, file[1:]...)} {
		if err := os.WriteFile(path, damaged, 0o600); err != nil {
			t.Fatal(err)
		}
		if _, _, err := datasets.Open(cfg, 0, "", datasets.View{}); err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), path) {
			t.Errorf("error %v, want the file and %q", err, want)
		}
	}
}

func TestThePythonVersionOfCIFARNamesTheBinaryOne(t *testing.T) {
	root := t.TempDir()
	dir := filepath.Join(root, "cifar-10-batches-py")
	file := filepath.Join(dir, "data_batch_1")
	if err := errors.Join(os.Mkdir(dir, 0o700), os.WriteFile(file, []byte("\x80\x02}q\x01."), 0o600)); err != nil {
		t.Fatal(err)
	}
	_, _, err := datasets.Open(datasets.Config{Dataset: "cifar10", Path: dir}, 0, "", datasets.View{})
	errs := []error{err}
	for _, path := range []string{root, dir, file} {
		_, err := datasets.KindOf(path)
		errs = append(errs, err)
	}
	for i, err := range errs {
		if err == nil || !strings.Contains(err.Error(), "Python version") || !strings.Contains(err.Error(), "cifar-10-batches-bin") {
			t.Errorf("case %d: error %v, want both versions named", i, err)
		}
	}
}
