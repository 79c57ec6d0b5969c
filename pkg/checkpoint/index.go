package checkpoint

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"
)

// Index describes a cut without its arrays, as its manifest does. With it, the files of a cut can be moved and read one by one.
type Index struct {
	Step  int
	Meta  json.RawMessage
	Files map[string]File // by name without the ending, as in [Cut]
}

// File identifies the content of a safetensors file of a cut.
type File struct {
	Bytes  int64
	SHA256 [sha256.Size]byte
}

// ParseIndex reads a manifest and verifies its digest.
func ParseIndex(manifest []byte) (Index, error) {
	m, err := parseManifest(manifest)
	if err != nil {
		return Index{}, fmt.Errorf("checkpoint: %s: %w", Manifest, err)
	}
	x := Index{Step: m.Step, Meta: m.Meta, Files: map[string]File{}}
	for _, file := range m.Files {
		sum, err := file.sum()
		if err != nil {
			return Index{}, fmt.Errorf("checkpoint: step %d: %s: %w", m.Step, file.Name, err)
		}
		x.Files[strings.TrimSuffix(file.Name, extension)] = File{file.Bytes, sum}
	}
	return x, nil
}

// Manifest returns the manifest that [Store.Save] writes for the cut.
func (x Index) Manifest() ([]byte, error) {
	m, err := x.manifest()
	if err != nil {
		return nil, fmt.Errorf("checkpoint: step %d: %w", x.Step, err)
	}
	return m.text()
}

func (x Index) manifest() (m manifest, err error) {
	m = manifest{Format: manifestFormat, Step: x.Step}
	if m.Meta, err = json.Marshal(x.Meta); err != nil { // normalises the JSON of different writers
		return m, fmt.Errorf("meta: %w", err)
	}
	for _, name := range slices.Sorted(maps.Keys(x.Files)) {
		if !plainName(name + extension) {
			return m, fmt.Errorf("file name %q, want letters, digits, dots, dashes and underscores", name)
		}
		f := x.Files[name]
		m.Files = append(m.Files, manifestFile{name + extension, f.Bytes, hex.EncodeToString(f.SHA256[:])})
	}
	m.Digest = m.digest()
	return m, nil
}

// Load reads and verifies the files of the index, up to parallel of them at the same time, and needs no memory besides that of the arrays.
// If keep is not nil, the cut only has the tensors whose names it accepts. Identical large files are read once, see [Cut].
func (x Index) Load(open func(File) (io.ReadCloser, error), parallel int, keep func(tensor string) bool) (*Cut, error) {
	m, err := x.manifest()
	if err != nil {
		return nil, fmt.Errorf("checkpoint: step %d: %w", x.Step, err)
	}
	cut, err := m.load(parallel, func(file manifestFile) (tensors []Tensor, err error) {
		content, err := open(x.Files[strings.TrimSuffix(file.Name, extension)])
		if err == nil {
			defer content.Close()
			tensors, err = decodeVerified(content, file, keep)
		}
		if err != nil {
			return nil, fmt.Errorf("checkpoint: step %d: %s: %w", x.Step, file.Name, err)
		}
		return tensors, nil
	})
	if err == nil && keep != nil {
		cut.Digest = ""
	}
	return cut, err
}

// minSharedBytes is the size in bytes from which identical files share their memory, and their place on a disk.
const minSharedBytes = 1 << 20

// originals returns for each file the number of the first one with the same content; for a small file, its own.
func (m manifest) originals() []int {
	from, first := make([]int, len(m.Files)), map[manifestFile]int{}
	for i, file := range m.Files {
		file.Name = ""
		if _, seen := first[file]; !seen || file.Bytes < minSharedBytes {
			first[file] = i
		}
		from[i] = first[file]
	}
	return from
}

// load puts a cut together from the files that read returns. With parallel below 2, it calls read in the caller's goroutine.
func (m manifest) load(parallel int, read func(manifestFile) ([]Tensor, error)) (*Cut, error) {
	tensors, from := make([][]Tensor, len(m.Files)), m.originals()
	var reading errgroup.Group
	reading.SetLimit(max(parallel, 1))
	for i, file := range m.Files {
		if from[i] != i {
			continue
		}
		one := func() (err error) {
			tensors[i], err = read(file)
			return err
		}
		if parallel > 1 {
			reading.Go(one)
		} else if err := one(); err != nil {
			return nil, err
		}
	}
	if err := reading.Wait(); err != nil {
		return nil, err
	}
	cut := &Cut{Step: m.Step, Files: map[string][]Tensor{}, Meta: m.Meta, Digest: m.Digest}
	for i, file := range m.Files {
		cut.Files[strings.TrimSuffix(file.Name, extension)] = slices.Clone(tensors[from[i]])
	}
	return cut, nil
}
