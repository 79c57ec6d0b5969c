package experiment

import (
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// In an experiment on a cluster, a data file that the coordinators keep is written as sha256:HASH:PATH. HASH is the SHA-256 of its content
// in hex, and PATH the path in the experiment as it was submitted.
var storedData = lazyregexp.New(`^sha256:([0-9a-f]{64}):(.*)$`)

// DataFile is a file or a folder that the data section names.
type DataFile struct {
	Key  string // such as data.path
	Hash string // SHA-256 of its content in hex if coordinators keep it; else ""
	Path string // path as written in the experiment
	At   string // resolved path
}

// DataFiles returns the files that the data section names, none for data that are drawn from a distribution.
func (c *Config) DataFiles() []DataFile {
	data := c.Data // with the paths as written
	var out []DataFile
	for _, f := range data.Files() {
		file := DataFile{Key: "data." + f.Key, Path: *f.Value}
		if m := storedData.FindStringSubmatch(*f.Value); m != nil {
			file.Hash, file.Path = m[1], m[2]
		}
		*f.Value = file.Path
		out = append(out, file)
	}
	for i, place := range data.Places(c.Dir) {
		out[i].At = place
	}
	return out
}

// DataStored reports whether coordinators keep the files of the data section.
func (c *Config) DataStored() bool {
	return slices.ContainsFunc(c.DataFiles(), func(f DataFile) bool { return f.Hash != "" })
}

// StoreData replaces the paths in the data section by the names that the files have on a cluster. store returns the hash of each file.
func (c *Config) StoreData(store func(DataFile) (hash string, err error)) error {
	return c.renameData(func(f DataFile) (string, error) {
		if f.Hash != "" {
			return "", fmt.Errorf("%s: sha256:%s is of a cluster: `coordinator export NAME` makes the folder of a run with it", f.Key, f.Hash)
		}
		hash, err := store(f)
		return "sha256:" + hash + ":" + f.Path, err
	})
}

// PlaceData is the inverse of StoreData: it replaces the names of stored files by the local paths that place returns.
func (c *Config) PlaceData(place func(DataFile) (path string, err error)) error {
	rows := c.KnownRows()
	err := c.renameData(func(f DataFile) (string, error) {
		if f.Hash == "" {
			return f.Path, nil
		}
		return place(f)
	})
	if rows != "" {
		c.known.settings = c.rowSettings()
	}
	return err
}

// renameData changes all names or none.
func (c *Config) renameData(name func(DataFile) (string, error)) error {
	var names []string
	for _, f := range c.DataFiles() {
		to, err := name(f)
		if err != nil {
			return err
		}
		names = append(names, to)
	}
	for i, f := range c.Data.Files() {
		*f.Value = names[i]
	}
	return nil
}

// validateGenerated checks the model and the chains against toy data, whose form is known before any row is drawn. For files, this is
// checked after reading them.
func (c *Config) validateGenerated() (errs []error) {
	dim, labelled, ok := c.Data.Generated()
	if !ok {
		return nil
	}
	fault := func(format string, args ...any) { errs = append(errs, fmt.Errorf(format, args...)) }
	m, rows := c.Model, fmt.Sprintf("the rows of data.dataset: %s have %d", c.Data.Dataset, dim)
	if m.Dim > 0 && m.Dim != dim {
		fault("model.dim: %d numbers, and %s: want the same", m.Dim, rows)
	}
	if len(m.Image) == 3 && m.Image[0]*m.Image[1]*m.Image[2] != dim {
		fault("model.image: %d×%d×%d numbers, and %s: want the same", m.Image[0], m.Image[1], m.Image[2], rows)
	}
	if len(m.Means) > 0 && len(m.Means[0]) != dim && len(m.Means[0]) > 0 {
		fault("model.means: points of %d coordinates, and %s: want the same, or model.kind: mlp", len(m.Means[0]), rows)
	}
	if side := int(math.Round(math.Sqrt(float64(dim)))); m.TakesImages() && len(m.Image) == 0 && (dim == 1 || side*side != dim) && m.Validate() == nil {
		fault("model.kind: %s takes images, and %s: want %s", m.Kind, rows, pick(c.Loss.Transports(), "field_mlp", pick(c.Loss.Kind == denoisingCD, "noise_mlp", "mlp")))
	}
	if c.Model.HasClasses() && !labelled {
		fault("model.num_classes: %d, and data.dataset: %s has no labels: want 0, or data with labels", *m.NumClasses, c.Data.Dataset)
	}
	if n := len(c.Buffer.Point); n > 0 && n != dim && c.Loss.KeepsBuffer() {
		fault("buffer.point: %d numbers, and %s: want the same", n, rows)
	}
	return errs
}
