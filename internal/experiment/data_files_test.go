package experiment

import (
	"fmt"
	"strings"
	"testing"
)

func TestDataFilesGoAndComeBack(t *testing.T) {
	text := "data: {dataset: idx, path: data/x.idx, labels: y.idx, test_path: /far/x.idx, test_labels: y.idx}\ntrain: {steps: 5}\n"
	c, err := Parse("/exp/digits.yaml", []byte(text), nil)
	if err != nil {
		t.Fatal(err)
	}
	hashes := map[string]string{}
	if err := c.StoreData(func(f DataFile) (string, error) {
		hashes[f.At] = strings.Repeat(fmt.Sprint(len(hashes)), 64)
		return hashes[f.At], nil
	}); err != nil {
		t.Fatal(err)
	}
	for i, at := range []string{"/exp/data/x.idx", "/exp/data/y.idx", "/far/x.idx", "/far/y.idx"} {
		if hashes[at] != strings.Repeat(fmt.Sprint(i), 64) {
			t.Errorf("files %v, want %s as number %d", hashes, at, i)
		}
	}
	stored, err := Marshal(c)
	if err != nil {
		t.Fatal(err)
	}
	back, err := Parse("/elsewhere/experiment.yaml", stored, nil)
	if err != nil {
		t.Fatal(err)
	}
	if !back.DataStored() || back.Data.Labels != "sha256:"+hashes["/exp/data/y.idx"]+":y.idx" {
		t.Errorf("data %+v, want names with hashes", back.Data)
	}
	if err := back.StoreData(nil); err == nil || !strings.Contains(err.Error(), "data.path: sha256:000") {
		t.Errorf("stored twice: %v", err)
	}
	if err := back.PlaceData(func(f DataFile) (string, error) { return "/cache/" + f.Hash[:1] + "/" + f.Path, nil }); err != nil {
		t.Fatal(err)
	}
	if back.DataStored() || back.Data.Labels != "/cache/1/y.idx" || back.Data.TestPath != "/cache/2//far/x.idx" {
		t.Errorf("data %+v, want the places here", back.Data)
	}
}
