package datasets

import (
	"bufio"
	"bytes"
	"cmp"
	"compress/gzip"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/cells"
	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/data/residues"
	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/data/tables"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// table is the content of a file, with at least one row of one number. The numbers are finite, and whole if they will be dequantised.
type table struct {
	array
	labels  []int    // nil if there are none
	classes []string // names of the labels, nil if they have none
	columns []string // names of the columns, nil if they have none
	notes   []string // what was left out, turned or assumed while reading

	unseenNotes []string       // see [Dataset.UnseenNotes]
	unseen      map[int]string // see [Dataset.UnseenValues]
	advice      tables.Keys
	numbers     []string // see [Dataset.NumberColumns]

	image  []int        // [channels, height, width] of a row; nil if it is not an image
	last   bool         // the row has its channels last, as in the file, because it is read as a vector
	unsure error        // why the order of the image's axes could not be decided
	space  states.Space // discrete states, with one byte for each site; zero for real numbers

	labelled *labels // of an array, as its file has them; nil if there are none
	source   string  // what messages call the array

	path    string          // the file
	name    string          // of a data set in several files; else ""
	mapped  []*files.Mapped // from which the numbers were taken
	layout  residues.Layout // of aligned sequences
	letters string          // letters of aligned sequences, in the order of their values
	values  [][]string      // for each column the words for its values, nil for a column of numbers; nil if no column has words
	encoded []Category      // columns of categories, which became several numbers each
	weights []float64       // weight of each row; nil: all equal
	repeats []int           // how often each row is trained on; nil: once

	positions []int // of the rows before those with the weight 0 were removed; nil if none were

	times map[string]cells.TimeFormat // see [Dataset.Times]

	relatives *kinship           // of all rows, if they are split by clusters
	blocks    *dependence.Blocks // of all rows, if they are split by blocks or have copies

	content   content // zero for rows that are not split
	contexts  *table  // of the rows, if they are another array; else nil
	originals []int   // for each row the first one that it is a copy of, or itself; nil without copies
	shared    []bool  // marks the rows of a held-out file that are copies of rows which the training sees; may be nil

	unread        []dependence.Candidate // columns that are no data and may name subjects; only while the file is read
	subject       dependence.Candidate   // the column that does; zero for none
	subjects      []int                  // for each row the first one of its subject, which its copies share; nil without subjects
	sharesSubject []bool                 // is like shared for the rows of subjects that the training sees

	names []string       // of the rows; nil if they have none
	unfit map[int]string // rows to be scored that could not be read, and why
	gaps  [][]bool       // see [Dataset.Gaps]
	sheet *cells.Sheet
}

// readTable reads a file or folder of any kind. Its errors begin with the file and the place in it.
func readTable(cfg Config, path string, view View) (*table, error) {
	kind := cfg.kind()
	if view.Content != nil {
		if !slices.Contains([]string{"npy", "jsonl", "fasta"}, kind.Name) {
			return nil, fmt.Errorf("%s: data.dataset: %s is only read from files, want npy, jsonl or fasta", path, kind.Name)
		}
		return kind.open(cfg, path, view)
	}
	view.folder = rowset.Folder(path)
	t, err := kind.readShards(cfg, path, view)
	if t == nil && err == nil {
		t, err = kind.open(cfg, path, view)
	}
	if err != nil {
		if way := otherKind(cfg, path); way != "" {
			return nil, fmt.Errorf("%w%s", err, way)
		}
		return nil, err
	}
	if t.mapped = t.files(); t.source != "" {
		t.noteLoaded(view)
	}
	return t, nil
}

// open reads a file of the format.
func (k Kind) open(cfg Config, path string, view View) (*table, error) {
	if k.read != nil {
		return k.read(cfg, path, view)
	}
	d, err := k.Read(cfg, path)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	t := &table{labels: d.Labels, classes: d.ClassNames, columns: d.Columns, notes: d.Notes, weights: d.Weights}
	return t, t.hold(&array{shape: append([]int{d.N()}, d.Shape...), data: d.Rows}, cfg, path, "rows", view)
}

// hold stores the numbers in the table. Messages call them name.
func (t *table) hold(data *array, cfg Config, path, name string, view View) error {
	err := checkShape(data)
	waitsForWeights := t.source != "" && cfg.normalisesWeights(view)
	if err == nil && !view.scored && !waitsForWeights {
		err = checkNumbers(data, cfg, view, nil)
	}
	if err != nil {
		return cmp.Or(verify(data.files()), fmt.Errorf("%s: %s: %w", path, name, err))
	}
	t.array = *data
	if view.scored {
		t.spoilStrange(view.Gaps != "")
	}
	t.see(turning{View: view, channels: cfg.Channels})
	return nil
}

// readNPYTable reads a npy file, plain or packed by gzip.
func readNPYTable(cfg Config, path string, view View) (*table, error) {
	return readArrays(cfg, path, view, func(_ *table, f openedFile, size int64, turn turning) (*array, *labels, string, error) {
		r, maxBytes, err := unpackedSize(f, size)
		if err != nil {
			return nil, nil, "", err
		}
		data, err := readNPY(r, maxBytes, turn)
		return data, nil, "array", err
	})
}

// readNPZTable reads the data, and the labels if there are any, of an npz file.
func readNPZTable(cfg Config, path string, view View) (*table, error) {
	return readArchiveTable(cfg, path, view, openNPZ)
}

// readArchiveTable reads the data, and the labels if there are any, of a file of named arrays.
func readArchiveTable(cfg Config, path string, view View, open func(r io.ReaderAt, size int64) (*archive, error)) (*table, error) {
	return readArrays(cfg, path, view, func(t *table, f openedFile, size int64, turn turning) (*array, *labels, string, error) {
		r, size, err := seekable(f, size)
		if err != nil {
			return nil, nil, "", err
		}
		a, err := open(r, size)
		if err != nil {
			return nil, nil, "", err
		}
		return t.readArchive(cfg, a, turn)
	})
}

// readIDXTable reads an IDX file, and the file of its labels if there is one.
func readIDXTable(cfg Config, path string, view View) (*table, error) {
	t, err := readArrays(cfg, path, view, func(_ *table, f openedFile, size int64, turn turning) (*array, *labels, string, error) {
		data, err := readIDX(f, size, turn)
		return data, nil, "array", err
	})
	if err != nil || cfg.Labels == "" {
		return t, err
	}
	return t, t.readLabelFiles(cfg.Labels, view.folder, []*table{t})
}

// label gives the rows their labels.
func (t *table) label(l *labels) {
	t.labelled, t.labels, t.classes, t.notes = l, l.of, l.names, append(t.notes, l.notes...)
}

// readArrays reads a file with an array of rows. decode returns that array, its labels if there are any, and its name for messages.
func readArrays(cfg Config, path string, view View, decode func(t *table, f openedFile, size int64, turn turning) (*array, *labels, string, error)) (*table, error) {
	f, size, err := view.openFile(cfg.Dataset, path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	t := &table{}
	data, l, name, err := decode(t, f, size, turning{view, cfg.Channels, mapLarge(f, size, view)})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	t.source = name
	if err := t.hold(data, cfg, path, name, view); err != nil {
		return nil, err
	}
	if l != nil {
		t.label(l)
	}
	return t, nil
}

// readArchive reads the data of an archive, and the labels if there are any. name is the name of the data for messages.
func (t *table) readArchive(cfg Config, z *archive, turn turning) (data *array, l *labels, name string, err error) {
	key, labelsKey, notes, err := z.choose(cfg)
	if err != nil {
		return nil, nil, "", err
	}
	t.notes = notes
	name = fmt.Sprintf("array %q", arrayName(key))
	if data, err = z.read(key, turn); err != nil {
		return nil, nil, "", err
	}
	if cfg.RowWeights != "" && len(data.shape) > 0 {
		if t.weights, err = z.weights(cfg.RowWeights, data.shape[0], name); err != nil {
			return nil, nil, "", err
		}
	}
	if cfg.Repeats != "" && len(data.shape) > 0 && !turn.scored && !turn.second {
		if t.repeats, err = z.repeats(cfg.Repeats, data.shape[0], name); err != nil {
			return nil, nil, "", err
		}
	}
	t.columns = z.columnNames(data.shape)
	if labelsKey != "" && len(data.shape) > 0 {
		l, err = z.labels(labelsKey, data.shape[0], name)
	}
	return data, l, name, err
}

// openedFile is a file on a disk, or the [View.Content].
type openedFile interface {
	io.ReadSeekCloser
	io.ReaderAt
}

type contentFile struct{ *bytes.Reader }

func (contentFile) Close() error { return nil }

// openFile is [openFile] for the formats that can read the view's content.
func (v View) openFile(kind, path string) (f openedFile, size int64, err error) {
	if v.Content != nil {
		return contentFile{bytes.NewReader(v.Content)}, int64(len(v.Content)), nil
	}
	return openFile(kind, path)
}

// openFile opens a data file of the given kind for reading, and returns its length.
func openFile(kind, path string) (f *os.File, size int64, err error) {
	f, err = os.Open(path)
	if err != nil {
		return nil, 0, plain(path, err)
	}
	info, err := f.Stat()
	if err == nil && info.IsDir() {
		err = fmt.Errorf("a folder, want a %s file", kind)
	}
	if err != nil {
		f.Close()
		return nil, 0, plain(path, err)
	}
	return f, info.Size(), nil
}

// plain returns an error that begins with the path and has it only once.
func plain(path string, err error) error {
	if pe, ok := err.(*os.PathError); ok {
		err = pe.Err
	}
	return fmt.Errorf("%s: %w", path, err)
}

// unpacked reads through gzip if the stream is packed.
func unpacked(r io.Reader) (io.Reader, error) {
	b := bufio.NewReader(r)
	if magic, err := b.Peek(2); err != nil || magic[0] != 0x1f || magic[1] != 0x8b {
		return b, nil // a file that is too short to be packed by gzip
	}
	z, err := gzip.NewReader(b)
	if err != nil {
		return nil, err
	}
	return z, nil
}

// unpackedSize is unpacked for a stream of size bytes. maxBytes is the largest possible length of the result.
func unpackedSize(stream io.Reader, size int64) (r io.Reader, maxBytes int64, err error) {
	r, err = unpacked(stream)
	if _, packed := r.(*gzip.Reader); packed {
		size *= deflateRatio
	}
	return r, size, err
}

// seekable returns a file with random access, and its length. A gzipped file is decompressed into memory.
func seekable(f io.ReaderAt, size int64) (io.ReaderAt, int64, error) {
	r, err := unpacked(io.NewSectionReader(f, 0, size))
	if err != nil {
		return nil, 0, err
	}
	if _, packed := r.(*gzip.Reader); !packed {
		return f, size, nil
	}
	maxBytes := min(size*deflateRatio, math.MaxInt64-1)
	if have := memory(); have > 0 {
		maxBytes = min(maxBytes, have/2)
	}
	content, err := io.ReadAll(io.LimitReader(r, maxBytes+1))
	if err != nil {
		return nil, 0, err
	}
	if int64(len(content)) > maxBytes {
		return nil, 0, fmt.Errorf("more than %d bytes, packed by gzip: unpack it", maxBytes)
	}
	return bytes.NewReader(content), int64(len(content)), nil
}

// Locate resolves a path of an experiment. A relative path starts at folder, and one that begins with ~/ at the user's home. In a
// list of paths, see [Config], each is resolved.
func Locate(path, folder string) string {
	return rowset.Each(path, func(path string) string { return locate(path, folder) })
}

func locate(path, folder string) string {
	if inHome(path) {
		if home, err := os.UserHomeDir(); err == nil {
			return filepath.Join(home, path[1:])
		}
	}
	if filepath.IsAbs(path) {
		return filepath.Clean(path) // a folder may end in a slash
	}
	return filepath.Join(folder, path)
}

func inHome(path string) bool { return path == "~" || strings.HasPrefix(path, "~/") }

// IsAnchored reports whether a path is independent of the folder: it is absolute, or starts in the user's home.
func IsAnchored(path string) bool {
	if paths := rowset.Listed(path); paths != nil {
		return !slices.ContainsFunc(paths, func(path string) bool { return !IsAnchored(path) })
	}
	return filepath.IsAbs(path) || inHome(path)
}
