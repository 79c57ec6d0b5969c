package ledger

import (
	"bufio"
	"bytes"
	"encoding/hex"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "rewrite the last part of the golden log: only before it is released")

// golden are the parts of a log that this version's own wrote, each after the one before. A part has a line for each entry,
// with the entry in hex, the value and the error that it gives. snapshot and digest are of the state after the part.
var golden = []struct{ log, snapshot, digest string }{
	{"testdata/v1.log", "testdata/v1.snapshot", "fea30cf875c01311e3a1c42cfdeb92d41a5cc3ecfb23468bb09df18bd8783739"},
	{"testdata/v1-respec.log", "testdata/v1-respec.snapshot", "631ed36c139fdb81c2c27baad7258d8e8c29fbf0aa49a33129df2984c723ecd9"},
	{"testdata/v1-replace.log", "testdata/v1-replace.snapshot", "35900cf878bcf577680fa5f19eb1dd0b319ae0834a4e56b3d2a6c72b5892048d"},
	{"testdata/v1-history.log", "testdata/v1-history.snapshot", "9b19b9ca4a47fc820d6d009ed19bb30924f2661d5177da81ba0210158452bafc"},
	{"testdata/v1-files.log", "testdata/v1-files.snapshot", "620fead6e0aedb8685010fbb36d8a889aa0383ceeda9300b24436149d1cbb50b"},
	{"testdata/v1-terms.log", "testdata/v1-terms.snapshot", "e683a6577c307b5f66d5cbe4eac5bee90355aa85a00becfa1ee49030d92e56ac"},
	{"testdata/v1-people.log", "testdata/v1-people.snapshot", "f718d7b95b16070710a333749becc0cfcc393627fa1dbc5cda885ccbd5bca5e0"},
}

// TestLogOfVersion1 replays the log that earlier versions wrote. Every later version must give the same state: clusters are upgraded node by node.
func TestLogOfVersion1(t *testing.T) {
	s := New()
	for i, part := range golden {
		if *update && i == len(golden)-1 {
			writeGolden(t, s, part.log, part.snapshot)
		} else {
			replay(t, s, part.log)
		}
		if got := s.Digest().String(); got != part.digest {
			t.Errorf("%s: digest %s, want %s", part.log, got, part.digest)
		}
		snapshot, err := os.ReadFile(part.snapshot)
		if err != nil {
			t.Fatal(err)
		}
		restored, err := Restore(snapshot)
		if err != nil {
			t.Fatal(err)
		}
		if restored.Digest() != s.Digest() {
			t.Errorf("%s restores to another state than that of %s", part.snapshot, part.log)
		}
	}
}

func replay(t *testing.T, s *State, path string) {
	log, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	lines := bufio.NewScanner(bytes.NewReader(log))
	lines.Buffer(nil, 4*MaxEntry)
	for lines.Scan() {
		text, outcome, _ := strings.Cut(lines.Text(), " ")
		data, err := hex.DecodeString(text)
		if err != nil {
			t.Fatal(err)
		}
		if got := outcomeOf(t, s.Apply(s.Index()+1, data)); got != outcome {
			t.Fatalf("%s: entry %d comes to %s, want %s", path, s.Index(), got, outcome)
		}
	}
}

func outcomeOf(t *testing.T, out Outcome) string {
	return fmt.Sprintf("%d %s", out.Value, sentinel(t, out.Err))
}

// writeGolden writes a part that continues from a state: what its commands are for, and entries as they come.
func writeGolden(t *testing.T, s *State, path, snapshot string) {
	rng := rand.New(rand.NewPCG(7, 2026))
	var log bytes.Buffer
	add := func(e Entry) {
		data := encoded(t, e)
		fmt.Fprintf(&log, "%x %s\n", data, outcomeOf(t, s.Apply(s.Index()+1, data)))
	}
	signOut := SignOut{Person: "ada@example.org", At: noon}
	add(Entry{At: noon, Command: signOut}) // not yet
	for _, n := range s.Nodes() {
		add(Entry{At: noon, Command: NodeDelete{n.Name}})
	}
	for _, cmd := range []Command{NodePut{Name: "n0", Feature: peopleLevel}, FeatureLevel{peopleLevel}, signOut} {
		add(Entry{At: noon, Command: cmd})
	}
	for range 400 {
		add(someEntry(rng.IntN, s))
	}
	for path, data := range map[string][]byte{path: log.Bytes(), snapshot: s.Snapshot()} {
		if err := os.WriteFile(path, data, 0o644); err != nil {
			t.Fatal(err)
		}
	}
}
