package datasets

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"
)

// asLarge makes all data count as large until the test ends: they are mapped, not held as float64, and have both checksums.
func asLarge(t *testing.T) {
	if runtime.GOOS != "linux" && runtime.GOOS != "darwin" {
		t.Skip("files are not mapped here")
	}
	a, b, c := minMappedBytes, held, maxSampledNumbers
	t.Cleanup(func() { minMappedBytes, held, maxSampledNumbers = a, b, c })
	minMappedBytes, held, maxSampledNumbers = 0, 0, 100
}

// pixels returns rows from (included) to (excluded) of a data set with 60 numbers a row, no two rows alike.
func pixels[T uint8 | int16 | float32](from, to int) []T {
	out := make([]T, 0, 60*(to-from))
	for i := 60 * from; i < 60*to; i++ {
		out = append(out, T(i*7%251))
	}
	return out
}

// storedNPZ is an archive as numpy.savez writes it, from names and contents.
func storedNPZ(entries ...any) []byte {
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for pair := range slices.Chunk(entries, 2) {
		w, _ := z.CreateHeader(&zip.FileHeader{Name: pair[0].(string) + ".npy", Method: zip.Store})
		w.Write(pair[1].([]byte))
	}
	z.Close()
	return b.Bytes()
}

func bytesNPY(from, to int) []byte {
	return npyBytes(header("|u1", "False", fmt.Sprintf("(%d, 4, 5, 3)", to-from)), pixels[uint8](from, to))
}

// Shards and mappings change no number, label, split, scaling or checksum: the known answer is one file that is read into memory.
func TestShardsAreTheRowsOfOneFile(t *testing.T) {
	labelled := func(pack func(...any) []byte) func(from, to int) []byte {
		return func(from, to int) []byte {
			var y []int64
			for i := from; i < to; i++ {
				y = append(y, int64(i/4*5)) // no shard has all classes
			}
			return pack("x", bytesNPY(from, to), "y", npyBytes(header("<i8", "False", fmt.Sprintf("(%d,)", len(y))), y))
		}
	}
	for _, tc := range []struct {
		name, kind string
		mapped     bool
		file       func(from, to int) []byte
	}{
		{"bytes with their channels last", "npy", true, bytesNPY},
		{"float32 with their channels last", "npy", true, func(from, to int) []byte {
			return npyBytes(header("<f4", "False", fmt.Sprintf("(%d, 4, 5, 3)", to-from)), pixels[float32](from, to))
		}},
		{"float32 beyond bytes", "npy", true, func(from, to int) []byte {
			x := pixels[float32](from, to)
			for i := range x {
				x[i] *= 2
			}
			return npyBytes(header("<f4", "False", fmt.Sprintf("(%d, 60)", to-from)), x)
		}},
		{"big-endian IDX", "idx", true, func(from, to int) []byte {
			return idxBytes(0x0B, []uint32{uint32(to - from), 6, 10}, pixels[int16](from, to))
		}},
		{"safetensors", "safetensors", true, func(from, to int) []byte {
			head := fmt.Sprintf(`{"x":{"dtype":"U8","shape":[%d,60],"data_offsets":[0,%d]}}`, to-from, 60*(to-from))
			return slices.Concat([]byte{byte(len(head)), 0, 0, 0, 0, 0, 0, 0}, []byte(head), pixels[uint8](from, to))
		}},
		{"npz", "npz", true, labelled(storedNPZ)},
		{"compressed npz", "npz", false, labelled(npzBytes)},
		{"gzipped npy", "npy", false, func(from, to int) []byte { return gzipBytes(bytesNPY(from, to)) }},
	} {
		t.Run(tc.name, func(t *testing.T) {
			asLarge(t)
			dir := folder(t, map[string][]byte{"all": tc.file(0, 20), "p[1]/part-2": tc.file(0, 7), "p[1]/part-10": tc.file(7, 8), "p[1]/part-11": tc.file(8, 20), "p[1]/_SUCCESS": nil})
			read := func(path string) (rows [][]float64, labels []int, about string, mapped bool) {
				cfg := Config{Dataset: tc.kind, Path: path, Dequantise: "uniform", Standardise: new(true)}
				train, test, err := Open(cfg, 3, dir, View{})
				if err != nil {
					t.Fatal(err)
				}
				part := make([]float64, 31)
				train.source.read(part, 1, 13)
				train.Prefetch([]int{0, train.N() - 1})
				return [][]float64{train.Block(0, train.N()), test.Block(0, test.N()), part}, train.Labels, fmt.Sprint(Checksum(train, test), train.Shape, train.ClassNames), train.Mapped()
			}
			minMappedBytes = math.MaxInt64
			wantRows, wantLabels, want, _ := read("all")
			minMappedBytes = 0
			for _, path := range []string{"all", "p[1]", "p[1]/part-*", "*/part-[0-9]*", `["p[1]/part-2", "p[1]/part-1?"]`} {
				rows, labels, about, mapped := read(path)
				if !reflect.DeepEqual(rows, wantRows) || !slices.Equal(labels, wantLabels) || about != want || mapped != tc.mapped {
					t.Errorf("%s: %s, labels %v, mapped %t; want the rows of %s, labels %v, mapped %t", path, about, labels, mapped, want, wantLabels, tc.mapped)
				}
				if kind, err := KindOf(Locate(path, dir)); kind != tc.kind {
					t.Errorf("%s is %s, %v", path, kind, err)
				}
			}
		})
	}
}

// The checksum of large float32 data takes their bytes as they are; earlier runs have that of converted rows.
func TestChecksumsOfFloat32DoNotDependOnTheWayToThem(t *testing.T) {
	asLarge(t)
	x := pixels[float32](0, 20)
	x[61], x[300], x[400] = 0.1, float32(math.Copysign(0, -1)), 256
	wide := make([]float64, len(x))
	for i, v := range x {
		wide[i] = float64(v)
	}
	dir := folder(t, map[string][]byte{"4": npyBytes(header("<f4", "False", "(20, 60)"), x), "8": npyBytes(header("<f8", "False", "(20, 60)"), wide)})
	var sums []string
	for _, path := range []string{"4", "8"} {
		train, test, err := Open(Config{Dataset: "npy", Path: path}, 1, dir, View{})
		if err != nil {
			t.Fatal(err)
		}
		sums = append(sums, Checksum(train, test))
	}
	if sums[0] != sums[1] || !strings.Contains(sums[0], "full checksum") {
		t.Errorf("checksums %q, want equal full ones", sums)
	}
}

func TestShardsOfTablesAreOneTable(t *testing.T) {
	type record struct {
		X     float64 `parquet:"x"`
		Class string  `parquet:"class"`
	}
	var records []record
	for i := range 30 {
		records = append(records, record{float64(i*i%17) + 0.5, []string{"c", "b", "a"}[i/10]})
	}
	lines := func(head, format string) func(rows []record) []byte {
		return func(rows []record) []byte {
			text := head
			for _, r := range rows {
				text += fmt.Sprintf(format, r.X, r.Class)
			}
			return []byte(strings.TrimSuffix(text, "\n"))
		}
	}
	for kind, file := range map[string]func([]record) []byte{
		"csv":     lines("\ufeffx,class\r\n", "%g,%s\n"),
		"jsonl":   lines("", `{"x": %g, "class": %q}`+"\n"),
		"parquet": func(rows []record) []byte { return parquetBytes(t, rows) },
	} {
		dir := folder(t, map[string][]byte{"all": file(records), "p/0": file(nil), "p/1": file(records[:10]), "p/2": file(nil), "p/3": gzipBytes(file(records[10:]))})
		want, err := Whole(Config{Dataset: kind, Path: "all"}, 1, dir)
		if err != nil {
			t.Fatal(err)
		}
		got, err := Whole(Config{Dataset: kind, Path: "p"}, 1, dir)
		if err != nil || got.N() != 30 || Checksum(got) != Checksum(want) || !slices.Equal(got.ClassNames, []string{"a", "b", "c"}) || !slices.Equal(got.Columns, []string{"x"}) {
			t.Errorf("%s: %+v, %v; want %+v", kind, got, err, want)
		}
	}
}

func TestLabelsOfIDXShards(t *testing.T) {
	rows := func(n int) []byte { return idxBytes(8, []uint32{uint32(n), 60}, pixels[uint8](0, n)) }
	labels := func(of ...uint8) []byte { return idxBytes(8, []uint32{uint32(len(of))}, of) }
	dir := folder(t, map[string][]byte{"d/x-1": rows(2), "d/x-2": rows(1), "d/y-1": labels(2, 0), "d/y-2": labels(1), "d/all": labels(2, 0, 1)})
	for _, name := range []string{"y-*", "all"} {
		if d, err := Whole(Config{Dataset: "idx", Path: "d/x-*", Labels: name}, 1, dir); err != nil || !slices.Equal(d.Labels, []int{2, 0, 1}) {
			t.Errorf("labels: %s: %+v, %v", name, d, err)
		}
	}
}

func TestShardsThatDisagreeAreRefusedByName(t *testing.T) {
	asLarge(t)
	type one struct{ X float64 }
	type other struct{ Y float64 }
	type text struct{ X string }
	damaged := storedNPZ("x", bytesNPY(0, 2))
	damaged[200]++
	nan := []float32{1, float32(math.NaN())}
	for _, tc := range []struct {
		kind, want string
		a, b       []byte
	}{
		{"npy", "b: rows of shape [60], those of DIR/a have [4 5 3]", bytesNPY(0, 2), npyBytes(header("|u1", "False", "(1, 60)"), pixels[uint8](0, 1))},
		{"npy", "b: numbers of type <f4, those of DIR/a have |u1", bytesNPY(0, 2), npyBytes(header("<f4", "False", "(1, 4, 5, 3)"), pixels[float32](0, 1))},
		{"npy", "b: truncated: 119 of the 120 bytes", bytesNPY(0, 2), bytesNPY(0, 2)[:len(bytesNPY(0, 2))-1]},
		{"npy", "b: more than the 120 bytes", bytesNPY(0, 2), append(bytesNPY(0, 2), 0)},
		{"npy", "b: not in NumPy's npy format; a pattern", bytesNPY(0, 2), []byte("Read me")},
		{"npy", "b: array: row 1, column 0 is NaN", npyBytes(header("<f4", "False", "(1,)"), nan[:1]), npyBytes(header("<f4", "False", "(2,)"), nan)},
		{"npz", `b: the data are array "z", in DIR/a they are array "x"`, storedNPZ("x", bytesNPY(0, 2)), storedNPZ("z", bytesNPY(0, 2))},
		{"npz", "b: no labels, but DIR/a has numbers", storedNPZ("x", bytesNPY(0, 1), "y", npyBytes(header("|u1", "False", "(1,)"), []byte{0})), storedNPZ("x", bytesNPY(0, 1))},
		{"npz", `b: array "x": data: zip: checksum error`, storedNPZ("x", bytesNPY(0, 2)), damaged},
		{"csv", `b:1: "y,x", but DIR/a has "x,y"`, []byte("x,y\n1.5,2\n"), []byte("y,x\n1,2\n")},
		{"csv", "b:1: 2 columns, DIR/a has 3", []byte("1.5,2,3\n4,5,6\n"), []byte("1.5,2\n")},
		{"csv", "b:3:1: 3 fields, want 2", []byte("x,y\n" + strings.Repeat("1.5,2.5\n", 9)), []byte("x,y\n1.5,2\n1,2,3\n")},
		{"parquet", "b: columns Y, DIR/a has X", parquetBytes(t, []one{{1}}), parquetBytes(t, []other{{1}})},
		{"parquet", "b: column X has numbers in only one", parquetBytes(t, []one{{1}}), parquetBytes(t, []text{{"1"}})},
		{"jsonl", "b: record 2, key x", []byte(strings.Repeat(`{"x": 1.5}`+"\n", 9)), []byte(`{"x": 2.5}` + "\n" + `{"x": "many"}`)},
	} {
		dir := folder(t, map[string][]byte{"a": tc.a, "b": tc.b})
		_, err := Whole(Config{Dataset: tc.kind, Path: dir}, 1, "")
		file, _ := errors.AsType[*FileError](err)
		if want := strings.ReplaceAll("DIR/"+tc.want, "DIR", dir); file == nil || !strings.Contains(err.Error(), want) || file.Path != filepath.Join(dir, "b") {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestChangesOfMappedFilesAreErrors(t *testing.T) {
	const rows = 200 // of several pages
	for want, change := range map[string]func(path string) error{
		"was truncated": func(path string) error { return os.Truncate(path, 0) },
		"was changed": func(path string) error {
			return errors.Join(os.WriteFile(path, bytesNPY(1, rows+1), 0o600), os.Chtimes(path, time.Time{}, time.Now().Add(time.Second)))
		},
		"was replaced": func(path string) error {
			return errors.Join(os.WriteFile(path+".new", bytesNPY(1, rows+1), 0o600), os.Rename(path+".new", path))
		},
		"became unreadable": func(path string) error { return errors.Join(os.Truncate(path, 0), os.Remove(path)) },
		"":                  os.Remove,
	} {
		asLarge(t)
		dir := folder(t, map[string][]byte{"a": bytesNPY(0, rows), "b": bytesNPY(0, rows)})
		d, _, err := Open(Config{Dataset: "npy", Path: dir, TestFraction: new(0.0)}, 1, "", View{})
		if err != nil {
			t.Fatal(err)
		}
		if err := change(filepath.Join(dir, "b")); err != nil {
			t.Fatal(err)
		}
		last := d.Row(2*rows - 1)
		Checksum(d)
		if err := d.Verify([]int{0, rows - 1}); err != nil {
			t.Errorf("rows of the other file: %v", err)
		}
		for _, of := range [][]int{nil, {0, 2*rows - 1}} {
			switch err := d.Verify(of); {
			case want == "" && (err != nil || !slices.Equal(last, d.Row(rows-1))):
				t.Errorf("a deleted file: %v, want its rows", err)
			case want != "" && (err == nil || !strings.HasPrefix(err.Error(), filepath.Join(dir, "b")+": "+want)):
				t.Errorf("got %v, want that b %s", err, want)
			}
		}
	}
}

func TestMappedDataMayBeLargerThanTheMemory(t *testing.T) {
	asLarge(t)
	defer func(f func() int64) { memory = f }(memory)
	memory = func() int64 { return 1000 }
	dir := folder(t, map[string][]byte{"plain/1": bytesNPY(0, 10), "plain/2": bytesNPY(10, 20), "packed/1": gzipBytes(bytesNPY(0, 10)), "packed/2": gzipBytes(bytesNPY(10, 20))})
	if d, _, err := Open(Config{Dataset: "npy", Path: "plain"}, 1, dir, View{}); err != nil || d.Bytes() != 8*d.N() {
		t.Errorf("%v, want only the indices of the rows in memory", err)
	}
	if _, _, err := Open(Config{Dataset: "npy", Path: "packed"}, 1, dir, View{}); err == nil || !strings.Contains(err.Error(), "2: together with the files before it") {
		t.Errorf("got %v, want that compressed shards do not fit", err)
	}
}

// Files of PyTorch itself have views, offsets into storages and other types: mapping them changes neither rows nor errors.
func TestMappedTensorsAreTheLoadedOnes(t *testing.T) {
	asLarge(t)
	mapped := 0
	err := filepath.WalkDir("testdata", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".pt" {
			return err
		}
		var got [2]string
		for i, least := range []int64{math.MaxInt64, 0} {
			minMappedBytes = least
			d, err := Whole(Config{Dataset: "pt", Path: path}, 1, "")
			if got[i] = fmt.Sprint(err); err == nil {
				if got[i] = fmt.Sprint(d.Block(0, d.N()), d.Shape, d.Labels); d.Mapped() {
					mapped++
				}
			}
		}
		if got[0] != got[1] {
			t.Errorf("%s: %.200s, want %.200s", path, got[1], got[0])
		}
		return nil
	})
	if err != nil || mapped == 0 {
		t.Errorf("%d files were mapped, %v", mapped, err)
	}
}
