package datasets

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// archive holds the named arrays of a file: an npz archive, a safetensors file, or tensors that PyTorch saved.
type archive struct {
	entries map[string]entry
	skipped []string // parts of the file that are not arrays
	visited int      // number of values that were searched for tensors
}

// entry opens an array and reads its header. most limits the bytes that may follow.
type entry func() (r io.ReadCloser, h *npyHeader, maxBytes int64, err error)

// names are the arrays of the archive, sorted.
func (f *archive) names() []string {
	var out []string
	for name := range f.entries {
		out = append(out, name)
	}
	slices.Sort(out)
	return out
}

// open opens an array and reads its header. The name may include the ending of its file in the archive. maxBytes limits the bytes that may
// follow.
func (f *archive) open(name string) (r io.ReadCloser, h *npyHeader, maxBytes int64, err error) {
	name = arrayName(name)
	e, ok := f.entries[name]
	if !ok {
		return nil, nil, 0, fmt.Errorf("array %q: not in the file, which has %s", name, listed(f.names()))
	}
	if r, h, maxBytes, err = e(); err != nil {
		return nil, nil, 0, fmt.Errorf("array %q: %w", name, err)
	}
	return r, h, maxBytes, nil
}

// read decodes one array. The name may include the ending of its file in the archive.
func (f *archive) read(name string, turn turning) (*array, error) {
	r, h, maxBytes, err := f.open(name)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	a, err := arrayOf(r, h, maxBytes, turn)
	if err != nil {
		return nil, fmt.Errorf("array %q: %w", arrayName(name), err)
	}
	return a, nil
}

// labels reads an array with one label for each of the given number of rows. Messages call the rows data.
func (f *archive) labels(name string, rows int, data string) (*labels, error) {
	r, h, maxBytes, err := f.open(name)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	l, err := readLabels(r, h.dtype, h.shape, h.fortran, maxBytes, rows, data)
	if err != nil {
		return nil, fmt.Errorf("array %q: %w", arrayName(name), err)
	}
	return l, nil
}

// weights reads an array with one weight for each of the given number of rows. Messages call the rows data.
func (f *archive) weights(name string, rows int, data string) ([]float64, error) {
	a, err := f.read(name, turning{})
	if err != nil {
		return nil, fmt.Errorf("row_weights: %w", err)
	}
	if a.len() != rows {
		return nil, fmt.Errorf("row_weights: array %q has shape %v, want [%d]: one weight for each row of %s", name, a.shape, rows, data)
	}
	out := a.float64s()
	return out, checkEachWeight(fmt.Sprintf("array %q", name), out) // A shard may have only zeros.
}

// Usual names for the rows and their labels, in the order of preference. numpy.savez calls unnamed arrays arr_0, arr_1 and so on.
var (
	dataNames  = []string{"x", "data", "images", "image", "imgs", "samples", "features", "inputs", "x_train", "train_x", "train_images", "arr_0"}
	labelNames = []string{"y", "labels", "label", "targets", "target", "classes", "y_train", "train_y", "train_labels", "arr_1"}
)

// choose picks the array with the data and the one with the labels, "" for none. The keys of cfg decide if they are set; otherwise the file
// must have a single array besides the labels, or one with a usual name.
func (f *archive) choose(cfg Config) (data, labels string, notes []string, err error) {
	if cfg.Array != "" {
		return cfg.Array, cfg.Labels, nil, nil
	}
	others := slices.DeleteFunc(f.names(), func(n string) bool {
		return n == arrayName(cfg.Labels) || n == arrayName(cfg.RowWeights) || n == arrayName(cfg.Repeats) || n == columnNamesArray && f.isText(n) || slices.Contains(cfg.Context, n)
	})
	if len(others) == 1 {
		return others[0], cfg.Labels, nil, nil
	}
	named := func(as []string) string {
		for _, name := range as {
			if i := slices.IndexFunc(others, func(n string) bool { return strings.EqualFold(n, name) }); i >= 0 {
				return others[i]
			}
		}
		return ""
	}
	if data = named(dataNames); data == "" || len(cfg.Context) > 0 { // usual names such as x would be wrong for y
		return "", "", nil, fmt.Errorf("has %s, use data.array to name one of them", listed(others))
	}
	labels = cfg.Labels
	if labels == "" {
		if name := named(labelNames); name != "" {
			if err := f.labelsFor(name, data); err != nil {
				notes = append(notes, fmt.Sprintf("not taken as the labels: %v", err))
			} else {
				labels = name
				notes = append(notes, fmt.Sprintf("array %q taken as the data and %q as the labels: data.array and data.labels choose others", data, labels))
			}
		}
	}
	left := slices.DeleteFunc(others, func(n string) bool { return n == data || n == labels })
	if len(left) > 0 {
		notes = append(notes, fmt.Sprintf("array %q taken as the data; left out: %s", data, listed(left)))
	}
	return data, labels, notes, nil
}

// labelsFor returns an error unless one array has a label for each row of another.
func (f *archive) labelsFor(labels, data string) error {
	r, x, _, err := f.open(data)
	if err != nil {
		return err
	}
	r.Close()
	if len(x.shape) == 0 {
		return fmt.Errorf("array %q is a single number", data)
	}
	_, err = f.labels(labels, x.shape[0], fmt.Sprintf("array %q", data))
	return err
}

// listed is a short list of names for a message.
func listed(names []string) string {
	if len(names) == 0 {
		return "no arrays"
	}
	return usertext.Abridge(names, ", ", 8)
}
