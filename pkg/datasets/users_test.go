package datasets

import (
	"bytes"
	"encoding/binary"
	"image"
	"image/color"
	"image/jpeg"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testfiles"
)

// Files of real users. The expected numbers are those that NumPy and Pillow read.
func TestFilesOfUsers(t *testing.T) {
	for _, tc := range []struct {
		path    string
		rows    int
		shape   []int
		begins  []float64 // the first row
		labels  []int
		classes []string
	}{
		{"float16.npz", 6, []int{3}, []float64{0.1300048828125, -0.1300048828125, 0.64013671875}, nil, nil},
		{"labels_n1.npz", 6, []int{3}, []float64{0.13, -0.13, 0.64}, []int{0, 1, 2, 0, 1, 2}, nil},
		{"mac-rezipped.npz", 4, []int{2}, []float64{1, 1}, nil, nil},
		{"grey-4x16.npz", 16, []int{4, 16}, nil, nil, nil},
		{"latents-4ch.npz", 16, []int{4, 4, 4}, nil, nil, nil},
		{"nhwc.npz", 16, []int{3, 8, 8}, nil, nil, nil},
		{"png/junk", 1, []int{6, 8}, []float64{122, 107, 125}, nil, nil},
		{"png/greypalette", 1, []int{6, 8}, []float64{122, 107, 125}, nil, nil},
		{"png/mixed", 2, []int{6, 8}, []float64{122, 107, 125}, nil, nil},
		{"png/numbered", 4, []int{6, 8}, []float64{122, 107, 125}, []int{0, 1, 2, 3}, []string{"8", "9", "10", "11"}},
	} {
		kind, err := KindOf(filepath.Join("testdata", tc.path))
		if err != nil {
			t.Error(err)
			continue
		}
		d, _, err := Load(Config{Dataset: kind, Path: tc.path, TestFraction: new(0.0)}, 1, "testdata")
		if err != nil {
			t.Error(err)
			continue
		}
		if d.N() != tc.rows || !slices.Equal(d.Shape, tc.shape) || !slices.Equal(d.Labels, tc.labels) || !slices.Equal(d.ClassNames, tc.classes) {
			t.Errorf("%s: %d rows of shape %v, labels %v, classes %q", tc.path, d.N(), d.Shape, d.Labels, d.ClassNames)
		}
		if got := d.Row(0)[:len(tc.begins)]; !slices.Equal(got, tc.begins) {
			t.Errorf("%s: begins with %v, want %v", tc.path, got, tc.begins)
		}
	}
}

func TestChannelsLastAreTurned(t *testing.T) {
	read := func(path string, view View) *Dataset {
		d, _, err := Open(Config{Dataset: "npz", Path: path, TestFraction: new(0.0)}, 1, "testdata", view)
		if err != nil {
			t.Fatal(err)
		}
		return d
	}
	first, last, flat := read("nchw.npz", View{}), read("nhwc.npz", View{}), read("nhwc.npz", View{Flat: true})
	if !slices.Equal(first.Rows, last.Rows) || len(last.Notes) != len(first.Notes)+1 {
		t.Errorf("the same images differ; notes %q", last.Notes)
	}
	if slices.Equal(flat.Rows, last.Rows) || !slices.Equal(flat.Pictures(flat.Rows), last.Rows) {
		t.Error("vectors are not in the order of the file, or their pictures are others")
	}
	if image, err := last.ImageFor(nil); err != nil || !slices.Equal(image, []int{3, 8, 8}) {
		t.Errorf("image %v, %v", image, err)
	}
	if _, err := last.ImageFor([]int{1, 8, 24}); err == nil || !strings.Contains(err.Error(), "[1 8 24]") || !strings.Contains(err.Error(), "[3 8 8]") {
		t.Errorf("a contradiction: %v", err)
	}
	for _, tc := range []struct {
		row        []int
		last, sure bool
	}{{[]int{3, 8, 8}, false, true}, {[]int{28, 28, 1}, true, true}, {[]int{480, 640, 3}, true, true}, {[]int{4, 4, 4}, false, true}, {[]int{512, 4, 4}, false, true}, {[]int{3, 8, 4}, false, false}} {
		if last, sure := channelsLast(tc.row); last != tc.last || sure != tc.sure {
			t.Errorf("%v: last %t, sure %t", tc.row, last, sure)
		}
	}
}

// Data that keep their stored type give the same bits as float64.
func TestStoredRowsAreTheSameRows(t *testing.T) {
	cfg := Config{Dataset: "npz", Path: "digits.npz", Array: "images", Labels: "labels", Dequantise: "uniform", Divide: new(17.0), Standardise: new(true)}
	dir := filepath.Join(testfiles.Root(), "examples", "data")
	want, wantTest, err := Load(cfg, 7, dir)
	if err != nil {
		t.Fatal(err)
	}
	defer func(n int) { held = n }(held)
	held = 0
	got, gotTest, err := Open(cfg, 7, dir, View{})
	if err != nil {
		t.Fatal(err)
	}
	if got.Rows != nil || !reflect.DeepEqual(got.Affine, want.Affine) || !slices.Equal(got.Block(0, got.N()), want.Rows) || !slices.Equal(gotTest.Block(0, gotTest.N()), wantTest.Rows) {
		t.Error("rows or their scaling differ")
	}
	cfg.ValidationFraction = new(0.1)
	if all, _, err := Load(cfg, 7, dir); err != nil || len(all.Validation.Rows) != 180*64 {
		t.Errorf("Load holds %v of the validation rows, %v, want all", all.Validation, err)
	}
}

func TestMoreThanTheMemoryIsRefusedFromTheHeader(t *testing.T) {
	defer func(f func() int64) { memory = f }(memory)
	memory = func() int64 { return 1e9 }
	path := filepath.Join(t.TempDir(), "x.npy")
	// Fortran's order cannot be mapped.
	if err := os.WriteFile(path, npyBytes(header("|u1", "True", "(2000000, 1000)"), []byte{}), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Truncate(path, 2e9+128); err != nil { // a sparse file
		t.Skip(err)
	}
	_, _, err := Open(Config{Dataset: "npy", Path: path}, 1, "", View{})
	if err == nil || !strings.Contains(err.Error(), "2 GB of numbers, but this machine has 1 GB of memory") {
		t.Errorf("got %v", err)
	}
}

func TestLinksInFoldersOfImagesAreFollowed(t *testing.T) {
	dir := folder(t, map[string][]byte{"photos/cats/a.png": grey(1, 2), "elsewhere/b.png": grey(3, 4), "elsewhere/dogs/c.png": grey(5, 6)})
	for link, to := range map[string]string{"photos/cats/b.png": "../../elsewhere/b.png", "photos/dogs": "../elsewhere/dogs", "linked": "photos"} {
		if err := os.Symlink(to, filepath.Join(dir, link)); err != nil {
			t.Skip(err) // the system has no links
		}
	}
	d, _, err := Load(Config{Dataset: "images", Path: "linked", TestFraction: new(0.0)}, 1, dir)
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(d.Rows, []float64{1, 2, 3, 4, 5, 6}) || !slices.Equal(d.Labels, []int{0, 0, 1}) || !slices.Equal(d.ClassNames, []string{"cats", "dogs"}) {
		t.Errorf("rows %v, labels %v, classes %q", d.Rows, d.Labels, d.ClassNames)
	}
}

// Paths that start in the user's home or at the root do not depend on the current folder, also for labels.
func TestPathsFromAnyFolder(t *testing.T) {
	home := folder(t, map[string][]byte{"mnist/images": idxBytes(0x08, []uint32{3, 1, 2}, []uint8{1, 2, 3, 4, 5, 6}), "mnist/labels": idxBytes(0x08, []uint32{3}, []uint8{2, 0, 1})})
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	for _, labels := range []string{"labels", "~/mnist/labels", filepath.Join(home, "mnist", "labels")} {
		for _, path := range []string{"~/mnist/images", filepath.Join(home, "mnist", "images")} {
			d, _, err := Load(Config{Dataset: "idx", Path: path, Labels: labels, TestFraction: new(0.0)}, 1, t.TempDir())
			if err != nil {
				t.Errorf("%s, %s: %v", path, labels, err)
				continue
			}
			if !slices.Equal(d.Rows, []float64{1, 2, 3, 4, 5, 6}) || !slices.Equal(d.Labels, []int{2, 0, 1}) {
				t.Errorf("%s, %s: rows %v, labels %v", path, labels, d.Rows, d.Labels)
			}
		}
	}
}

// A camera that was held on its side stores the picture as the sensor saw it, with the orientation in EXIF: 6 means that it must be rotated
// clockwise.
func TestPhotosAreUpright(t *testing.T) {
	stored := image.NewGray(image.Rect(0, 0, 16, 8)) // black on the left, white on the right
	for x := 8; x < 16; x++ {
		for y := range 8 {
			stored.SetGray(x, y, color.Gray{Y: 255})
		}
	}
	var b bytes.Buffer
	if err := jpeg.Encode(&b, stored, &jpeg.Options{Quality: 100}); err != nil {
		t.Fatal(err)
	}
	exif := "\xff\xe1\x00\x22Exif\x00\x00MM\x00\x2a\x00\x00\x00\x08" + "\x00\x01" + "\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06\x00\x00" + "\x00\x00\x00\x00"
	photo := slices.Concat(b.Bytes()[:2], []byte(exif), b.Bytes()[2:])
	d, _, err := Load(Config{Dataset: "images", Path: ".", TestFraction: new(0.0)}, 1, folder(t, map[string][]byte{"a.jpg": photo}))
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(d.Shape, []int{16, 8}) || d.Rows[0] > 3 || d.Rows[7] > 3 || d.Rows[15*8] < 252 || d.Rows[16*8-1] < 252 {
		t.Errorf("shape %v, corners %v %v %v %v, want [16 8], black above and white below", d.Shape, d.Rows[0], d.Rows[7], d.Rows[15*8], d.Rows[16*8-1])
	}
}

// tiffOf returns a TIFF file with images of 8 by 2 grey pixels, each given by its compressed pixels and by additional tags.
func tiffOf(images ...tiffImage) []byte {
	b := []byte("II*\x00\x00\x00\x00\x00")
	link := 4 // position of the offset of the next directory
	for _, img := range images {
		pixels := len(b)
		b = append(b, img.pixels...)
		b = append(b, make([]byte, len(b)%2)...)
		binary.LittleEndian.PutUint32(b[link:], uint32(len(b)))
		tags := map[int]int{256: 8, 257: 2, 258: 8, 259: 1, 262: 1, 273: pixels, 277: 1, 278: 2, 279: len(img.pixels)}
		maps.Copy(tags, img.tags)
		b = binary.LittleEndian.AppendUint16(b, uint16(len(tags)))
		for _, tag := range slices.Sorted(maps.Keys(tags)) {
			b = binary.LittleEndian.AppendUint16(b, uint16(tag))
			b = binary.LittleEndian.AppendUint16(b, 4)
			b = binary.LittleEndian.AppendUint32(b, 1)
			b = binary.LittleEndian.AppendUint32(b, uint32(tags[tag]))
		}
		link = len(b)
		b = append(b, 0, 0, 0, 0)
	}
	return b
}

type tiffImage struct {
	pixels []byte
	tags   map[int]int
}

func TestImagesAsScannersWriteThem(t *testing.T) {
	levels := []byte{0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15}
	fax := []byte{0x36, 0xea, 0x00, 0x20, 0x02} // written by libtiff: a black half next to a white half whose last pixel is black
	var straight, halves []float64
	for _, v := range levels {
		straight = append(straight, float64(v))
		halves = append(halves, 255*float64(v%8/4))
	}
	halves[15] = 0
	turned := make([]float64, 16) // clockwise: the first column, from below, is the first row
	for i, v := range straight {
		turned[i%8*2+1-i/8] = v
	}
	for _, tc := range []struct {
		name    string
		content []byte
		shape   []int
		rows    []float64
		note    string
	}{
		{"plain", tiffOf(tiffImage{levels, nil}), []int{2, 8}, straight, ""},
		{"on its side", tiffOf(tiffImage{levels, map[int]int{274: 6}}), []int{8, 2}, turned, ""},
		{"several pages", tiffOf(tiffImage{levels, nil}, tiffImage{levels, nil}), []int{2, 8}, straight, "of files with several images, such as a.tif, the first is read"},
		{"with a small copy", tiffOf(tiffImage{levels, nil}, tiffImage{levels, map[int]int{254: 1}}), []int{2, 8}, straight, ""},
		{"a fax", tiffOf(tiffImage{fax, map[int]int{258: 1, 259: 4}}), []int{2, 8}, halves, ""},
	} {
		d, _, err := Load(Config{Dataset: "images", Path: ".", TestFraction: new(0.0)}, 1, folder(t, map[string][]byte{"a.tif": tc.content}))
		if err != nil {
			t.Errorf("%s: %v", tc.name, err)
			continue
		}
		if !slices.Equal(d.Shape, tc.shape) || !slices.Equal(d.Rows, tc.rows) || strings.Join(d.Notes, "; ") != tc.note {
			t.Errorf("%s: shape %v, notes %q, rows\n%v, want\n%v", tc.name, d.Shape, d.Notes, d.Rows, tc.rows)
		}
	}
	numbers := tiffOf(tiffImage{make([]byte, 64), map[int]int{258: 32, 339: 3}})
	_, _, err := Load(Config{Dataset: "images", Path: "."}, 1, folder(t, map[string][]byte{"a.tif": numbers}))
	if err == nil || !strings.Contains(err.Error(), "a.tif: tiff: unsupported feature: ") || !strings.Contains(err.Error(), "numpy.save") {
		t.Errorf("floating-point numbers: %v, want the way out", err)
	}
}

// Grey levels with transparency are grey, although Go's decoder returns colours. The file is from Pillow, with mode LA.
func TestGreyWithTransparencyIsGrey(t *testing.T) {
	opaque := "\x89PNG\x0d\x0a\x1a\x0a\x00\x00\x00\x0dIHDR\x00\x00\x00\x02\x00\x00\x00\x01\x08\x04\x00\x00\x00^+\xb7\x01\x00\x00\x00\x0dIDATx\x9cc`\xff\x7f\xe2?\x00\x05\xad\x02\xce&\xbc\xe4\xc2\x00\x00\x00\x00IEND\xaeB`\x82"
	d, _, err := Load(Config{Dataset: "images", Path: ".", TestFraction: new(0.0)}, 1, folder(t, map[string][]byte{"a.png": []byte(opaque), "b.png": grey(3, 4)}))
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(d.Shape, []int{1, 2}) || !slices.Equal(d.Rows, []float64{7, 200, 3, 4}) || strings.Contains(strings.Join(d.Notes, "\n"), "channels") {
		t.Errorf("shape %v, rows %v, notes %q", d.Shape, d.Rows, d.Notes)
	}
}
