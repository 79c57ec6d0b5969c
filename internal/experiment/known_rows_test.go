package experiment

import (
	"strings"
	"testing"
)

func TestKnownRowsHoldOnlyForTheirSettings(t *testing.T) {
	const sum = "500000 rows, checksum 0123456789abcdef, full checksum fedcba9876543210"
	c := parse(t, "data: {dataset: npy, path: shards}\nmodel: {kind: mlp}\ntrain: {steps: 5}\n")
	if c.SetKnownRows(sum); c.KnownRows() != "" {
		t.Error("the rows of a local file are known, though it may change")
	}
	if err := c.StoreData(func(DataFile) (string, error) { return strings.Repeat("a", 64), nil }); err != nil {
		t.Fatal(err)
	}
	c.SetKnownRows(sum)
	text, err := MarshalStored(c)
	if err != nil {
		t.Fatal(err)
	}
	for set, want := range map[string]string{"train.steps=7": sum, "seed=99": "", "data.test_fraction=0.3": "", "data.path=sha256:" + strings.Repeat("b", 64) + ":shards": "", "data.path=shards": ""} {
		got := parse(t, string(text), set)
		if err := got.PlaceData(func(DataFile) (string, error) { return "/cache/shards", nil }); err != nil {
			t.Fatal(err)
		}
		if got.KnownRows() != want {
			t.Errorf("%s: %q, want %q", set, got.KnownRows(), want)
		}
	}
	if plain, err := Marshal(c); err != nil || !parse(t, string(plain)).Equal(parse(t, string(text))) {
		t.Errorf("the checksum makes another experiment (%v)", err)
	}
}
