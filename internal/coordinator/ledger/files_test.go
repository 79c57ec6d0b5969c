package ledger

import (
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// latest is a journal at the level from which on coordinators keep files of data.
func latest(t *testing.T) *journal {
	j := newJournal(t)
	j.do(ID{}, NodePut{Name: "n0", Feature: dataLevel})
	j.do(ID{}, FeatureLevel{dataLevel})
	return j
}

func reads(name string, file Digest) ExpCreate {
	c := moons(name)
	c.Spec = fmt.Appendf(nil, "data: {dataset: csv, path: \"sha256:%s:data/moons.csv\"}", file)
	return c
}

func TestFileComesInParts(t *testing.T) {
	j := latest(t)
	put := FilePut{Hash: digest(1), Bytes: 25, PartBytes: 10, Parts: []Digest{digest(11)}}
	j.do(ID{}, put)
	j.refuses(ErrNotFound, id(1), reads("early", digest(1)))
	j.refuses(ErrConflict, ID{}, FilePut{Hash: digest(1), Bytes: 25, PartBytes: 10, From: 2, Parts: []Digest{digest(13)}}) // a gap
	j.refuses(ErrConflict, ID{}, FilePut{Hash: digest(1), Bytes: 25, PartBytes: 5})
	j.refuses(ErrConflict, ID{}, FilePut{Hash: digest(1), Bytes: 25, PartBytes: 10, Parts: []Digest{digest(12)}})
	put.Parts = append(put.Parts, digest(12), digest(13)) // the first again, as after a lost answer
	j.do(ID{}, put)
	f, there := j.s.DataFile(digest(1))
	if !there || !f.Whole() || !slices.Equal(f.Parts, put.Parts) {
		t.Fatalf("%+v, want a whole file", f)
	}
	refs := j.s.References()
	if refs[digest(11)] != 10 || refs[digest(13)] != 5 {
		t.Errorf("parts of %d and %d bytes, want 10 and 5", refs[digest(11)], refs[digest(13)])
	}
	if _, named := refs[digest(1)]; named {
		t.Error("the whole file is named as a blob")
	}
	sound(t, j.s)
}

func TestFileStaysAsLongAsItIsNeeded(t *testing.T) {
	j := latest(t)
	j.do(ID{}, FilePut{Hash: digest(1), Bytes: 5, PartBytes: 10, Parts: []Digest{digest(11)}})
	before, _ := j.s.DataFile(digest(1))
	j.do(id(1), reads("moons", digest(1)))
	j.refuses(ErrConflict, ID{}, FileDelete{digest(1), before.Index})
	j.do(id(1), ExpPhase{Phase: Cancelled})
	j.do(id(1), ExpDelete{})
	j.refuses(ErrConflict, ID{}, FileDelete{digest(1), before.Index}) // its time starts again when no experiment needs it
	after, _ := j.s.DataFile(digest(1))
	j.do(ID{}, FileDelete{digest(1), after.Index})
	if left := j.s.References(); len(left) != 0 {
		t.Errorf("%d blobs are named, want none", len(left))
	}
	sound(t, j.s)
}

func TestEmptyFileIsWhole(t *testing.T) {
	j := latest(t)
	j.do(ID{}, FilePut{Hash: digest(1), PartBytes: 10})
	j.do(id(1), reads("moons", digest(1)))
}

// An owner's experiments wait for room in his quota, but for one that will never have it.
func TestQuotaLetsExperimentsWait(t *testing.T) {
	j := latest(t)
	j.do(ID{}, QuotaPut{Quota{Owner: "ada", Experiments: 3, Replicas: 4}})
	large := moons("large")
	large.Want = 5
	j.refuses(ErrQuota, id(9), large)
	for n, name := range []string{"one", "two", "three"} { // of three replicas each
		j.do(id(n), moons(name))
	}
	j.refuses(ErrQuota, id(9), moons("four"))
	j.do(id(0), ExpPhase{Phase: Waiting})
	j.refuses(ErrQuota, id(1), ExpPhase{Phase: Waiting})
	j.refuses(ErrQuota, id(0), ExpSet{Want: ptr(5)})
	two := j.experiment(id(1))
	if got, want := j.s.Quota("ada").Lacks(3, &two), "3 of 4 replicas are taken, and it wants 3"; got != want {
		t.Errorf("it lacks %q, want %q", got, want)
	}
	if used := j.s.Used("ada"); used.Replicas != 3 || used.Experiments != 3 {
		t.Errorf("%d replicas and %d experiments are taken, want the 3 of the one that has its turn, and all 3", used.Replicas, used.Experiments)
	}
	j.do(id(0), ExpSet{Want: ptr(1)})
	j.do(id(1), ExpPhase{Phase: Waiting})
	j.refuses(ErrQuota, id(0), ExpSet{Want: ptr(2)})
	j.do(id(1), ExpPhase{Phase: Paused})
	j.do(id(0), ExpSet{Want: ptr(2)})
	j.refuses(ErrQuota, id(1), ExpPhase{Phase: Running})
	sound(t, j.s)
}

// TestNamesForgetsNoCommand goes over all kinds there are: it fails if a new command with blobs is missing.
func TestNamesForgetsNoCommand(t *testing.T) {
	commands, naming := 0, 0
	for k := range 256 {
		cmd := (&coder{reading: true}).command(kind(k), nil)
		if cmd == nil {
			continue
		}
		commands++
		v := reflect.New(reflect.TypeOf(cmd)).Elem()
		want := fillBlobs(v, nil)
		if len(want) > 0 {
			naming++
		}
		if got := Names(v.Interface().(Command)); !slices.Equal(got, want) {
			t.Errorf("%T: %d blobs are named, want the %d of its fields", cmd, len(got), len(want))
		}
		if got := Names(cmd); got != nil {
			t.Errorf("%T without a blob names %d", cmd, len(got))
		}
	}
	if commands != len(examples()) || naming == 0 {
		t.Errorf("%d commands, %d of them with blobs; want the %d there are, and some", commands, naming, len(examples()))
	}
}

// fillBlobs gives every digest in a value another one, after those in all, and returns both. Hashes of secrets name no blob.
func fillBlobs(v reflect.Value, all []Digest) []Digest {
	if v.Type() == reflect.TypeFor[Digest]() {
		var d Digest
		binary.BigEndian.PutUint64(d[:], uint64(len(all)+1))
		v.Set(reflect.ValueOf(d))
		return append(all, d)
	}
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() && f.Name != "Hash" {
				all = fillBlobs(v.Field(i), all)
			}
		}
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 2, 2))
		for i := range v.Len() {
			all = fillBlobs(v.Index(i), all)
		}
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		all = fillBlobs(v.Elem(), all)
	}
	return all
}

// The files that an experiment's text names stay as long as the experiment, and wait for coordinators that know of them.
func TestFilesOfAnExperimentAreNamed(t *testing.T) {
	want := Digest{0xab, 1}
	create := ExpCreate{Spec: fmt.Appendf(nil, "model: {kind: onnx, path: blob:%s}\nname: blob:no\n", want)}
	if got := Names(create); !slices.Equal(got, []Digest{want}) || Level(create) != filesLevel || Level(ExpCreate{}) != 0 {
		t.Errorf("%v at level %d, want %v at level %d", got, Level(create), want, filesLevel)
	}
	e := Experiment{ExpCreate: create}
	if _, named := e.References()[want]; !named {
		t.Errorf("the experiment names %v, want %v", e.References(), want)
	}
}

// Stored logs are replayed with the files that this expression finds.
func TestFilesAreWholeWordsOfAnExperiment(t *testing.T) {
	word, random := regexp.MustCompile(`\bblob:([0-9a-f]{64})\b`), rand.New(rand.NewPCG(1, 2))
	sum := strings.Repeat("0f", 32)
	pieces := []string{"blob:", "blob:" + sum, "blob:" + sum[1:], sum, " ", "\n", "é", "_", "a", "G", ":"}
	for range 5000 {
		text := ""
		for range random.IntN(7) {
			text += pieces[random.IntN(len(pieces))]
		}
		var got, want []string
		for _, m := range word.FindAllStringSubmatch(text, -1) {
			want = append(want, m[1])
		}
		for _, d := range Files([]byte(text)) {
			got = append(got, hex.EncodeToString(d[:]))
		}
		if !slices.Equal(got, want) {
			t.Fatalf("%q: %q, want %q", text, got, want)
		}
	}
}
