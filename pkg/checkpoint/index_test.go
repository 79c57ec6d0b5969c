package checkpoint

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"sync/atomic"
	"testing"
	"testing/iotest"
)

// twins is a cut with two identical large files.
func twins() Cut {
	large := func() []Tensor {
		v := make([]float32, minSharedBytes/4)
		v[7] = 7
		return []Tensor{{Name: "theta", Shape: []int{len(v)}, Data: v}}
	}
	return Cut{Step: 3, Meta: []byte(`{"a":1}`), Files: map[string][]Tensor{"one": large(), "two": large(), "small": {
		{Name: "wide", Shape: []int{2}, Data: []float64{1, 2}}, {Name: "none", Shape: []int{0}, Data: []int32{}}, {Name: "flags", Shape: []int{3}, Data: []bool{true, false, true}},
	}}}
}

func TestAFileIsReadFromItsArrays(t *testing.T) {
	tensors := twins().Files["small"]
	var want bytes.Buffer
	if err := EncodeSafetensors(&want, tensors, nil); err != nil {
		t.Fatal(err)
	}
	content, err := SafetensorsReader(tensors)
	if err == nil {
		err = iotest.TestReader(content, want.Bytes())
	}
	if err != nil {
		t.Error(err)
	}
}

func TestAnIndexLoadsWhatIsWanted(t *testing.T) {
	blobs, digest, err := twins().Blobs()
	if err != nil {
		t.Fatal(err)
	}
	manifest := blobs[len(blobs)-1].Data
	index, err := ParseIndex(manifest)
	if err != nil {
		t.Fatal(err)
	}
	if again, err := index.Manifest(); err != nil || !bytes.Equal(again, manifest) {
		t.Errorf("manifest %s, %v, want %s", again, err, manifest)
	}
	var opened atomic.Int32
	open := func(f File) (io.ReadCloser, error) {
		opened.Add(1)
		for _, b := range blobs {
			if b.SHA256 == f.SHA256 {
				return io.NopCloser(bytes.NewReader(b.Data)), nil
			}
		}
		return nil, os.ErrNotExist
	}
	cut, err := index.Load(open, 4, nil)
	if err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(cut.Files, twins().Files) || cut.Digest != digest || opened.Load() != 2 {
		t.Errorf("digest %.12s from %d files, want the cut with %.12s from 2", cut.Digest, opened.Load(), digest)
	}
	some := func(name string) bool { return name == "flags" }
	if cut, err = index.Load(open, 1, some); err != nil || len(cut.Files["one"]) > 0 || !reflect.DeepEqual(cut.Files["small"], twins().Files["small"][2:]) {
		t.Errorf("%v, %v, want only the flags", cut, err)
	}
	blobs[0].Data[len(blobs[0].Data)-1] ^= 1
	if _, err := index.Load(open, 1, some); err == nil || !strings.Contains(err.Error(), "one.safetensors: damaged") {
		t.Errorf("damage in a tensor that is skipped: %v", err)
	}
	broken := func(File) (io.ReadCloser, error) { return io.NopCloser(iotest.ErrReader(io.ErrClosedPipe)), nil }
	if _, err := index.Load(broken, 4, nil); !errors.Is(err, io.ErrClosedPipe) {
		t.Errorf("%v, want the error of the reader", err)
	}
}

func TestIdenticalFilesAreStoredOnce(t *testing.T) {
	s := Store{Dir: t.TempDir()}
	if _, err := s.Save(twins()); err != nil {
		t.Fatal(err)
	}
	one, two := filepath.Join(s.path(3), "one"+extension), filepath.Join(s.path(3), "two"+extension)
	a, errA := os.Stat(one)
	b, errB := os.Stat(two)
	if err := errors.Join(errA, errB); err != nil || !os.SameFile(a, b) {
		t.Fatalf("%v, want two names of one file", err)
	}
	data, err := os.ReadFile(one)
	if err != nil {
		t.Fatal(err)
	}
	// Earlier versions and copies of the folder have two files, and damage in either is found.
	for _, damage := range []byte{0, 1} {
		data[len(data)-1] ^= damage
		if err := errors.Join(os.Remove(two), os.WriteFile(two, data, 0o644)); err != nil {
			t.Fatal(err)
		}
		cut, err := s.Load(3)
		if damage == 0 && (err != nil || !reflect.DeepEqual(cut.Files, twins().Files)) {
			t.Errorf("%v, want the cut", err)
		}
		if damage == 1 && (err == nil || !strings.Contains(err.Error(), "two.safetensors: damaged")) {
			t.Errorf("%v, want the damage of the second file", err)
		}
	}
}
