package checkpoint

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
)

// manifest is the content of manifest.json.
type manifest struct {
	Format int             `json:"format"`
	Step   int             `json:"step"`
	Digest string          `json:"digest"`
	Files  []manifestFile  `json:"files"`
	Meta   json.RawMessage `json:"meta"`
}

type manifestFile struct {
	Name   string `json:"name"`
	Bytes  int64  `json:"bytes"`
	SHA256 string `json:"sha256"`
}

// digest does not depend on the bytes of the manifest, so that cuts keep their digests if the format of manifests changes.
func (m manifest) digest() string {
	h := sha256.New()
	fmt.Fprintf(h, "kelvin cut 1\nstep %d\n", m.Step)
	for _, f := range m.Files {
		fmt.Fprintf(h, "file %q %d %s\n", f.Name, f.Bytes, f.SHA256)
	}
	fmt.Fprintf(h, "meta %s\n", m.Meta)
	return sum(h)
}

func sum(h hash.Hash) string { return hex.EncodeToString(h.Sum(nil)) }

func sumOf(data []byte) string {
	s := sha256.Sum256(data)
	return hex.EncodeToString(s[:])
}

// sum returns the SHA-256 of the file according to the manifest.
func (f manifestFile) sum() (s [sha256.Size]byte, err error) {
	if n, err := hex.Decode(s[:], []byte(f.SHA256)); err != nil || n != len(s) {
		return s, fmt.Errorf("SHA-256 %q, want %d hex digits", f.SHA256, 2*len(s))
	}
	return s, nil
}

// manifest describes the cut, and passes its files to create one by one.
func (c Cut) manifest(create func(file string, fill func(io.Writer) error) error) (manifest, error) {
	x := Index{Step: c.Step, Meta: c.Meta, Files: map[string]File{}}
	for name := range c.Files {
		x.Files[name] = File{}
	}
	if m, err := x.manifest(); err != nil { // before anything is written
		return m, err
	}
	for _, name := range slices.Sorted(maps.Keys(c.Files)) {
		h := sha256.New()
		counted := &counter{}
		err := create(name+extension, func(w io.Writer) error {
			counted.w = io.MultiWriter(w, h)
			return EncodeSafetensors(counted, c.Files[name], nil)
		})
		if err != nil {
			return manifest{}, err
		}
		x.Files[name] = File{counted.n, [sha256.Size]byte(h.Sum(nil))}
	}
	return x.manifest()
}

func readManifest(path string) (manifest, error) {
	var m manifest
	f, err := os.Open(path)
	if err != nil {
		return m, err
	}
	defer f.Close()
	raw, err := io.ReadAll(io.LimitReader(f, maxManifest+1))
	if err != nil {
		return m, err
	}
	m, err = parseManifest(raw)
	if err != nil {
		return m, fmt.Errorf("%s: %w", path, err)
	}
	return m, nil
}

func parseManifest(raw []byte) (m manifest, err error) {
	if len(raw) > maxManifest {
		return m, fmt.Errorf("more than %d bytes", maxManifest)
	}
	var version struct{ Format int }
	if err := json.Unmarshal(raw, &version); err != nil {
		return m, fmt.Errorf("truncated or damaged: %w", err)
	}
	if version.Format != manifestFormat {
		return m, fmt.Errorf("format %d, want %d", version.Format, manifestFormat)
	}
	dec := json.NewDecoder(bytes.NewReader(raw))
	dec.DisallowUnknownFields()
	if err := dec.Decode(&m); err != nil {
		return m, fmt.Errorf("damaged: %w", err)
	}
	if m.Meta, err = json.Marshal(m.Meta); err != nil { // removes the indentation
		return m, fmt.Errorf("meta: %w", err)
	}
	for _, f := range m.Files {
		if !plainName(f.Name) {
			return m, fmt.Errorf("file name %q, want a plain name that ends in %s", f.Name, extension)
		}
	}
	if !slices.IsSortedFunc(m.Files, func(a, b manifestFile) int { return cmp.Or(cmp.Compare(a.Name, b.Name), -1) }) {
		return m, errors.New("files are not in the order of their names, each once")
	}
	if digest := m.digest(); digest != m.Digest {
		return m, fmt.Errorf("damaged: digest of the content is %.12s, the manifest says %.12s", digest, m.Digest)
	}
	return m, nil
}

// plainName reports whether a file name stays inside its folder on every system.
func plainName(name string) bool {
	stem, ok := strings.CutSuffix(name, extension)
	return ok && stem != "" && stem[0] != '.' && strings.IndexFunc(name, func(r rune) bool {
		return !(r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || r == '.' || r == '-' || r == '_')
	}) < 0
}

// readVerified reads and verifies a file of a cut; for keep see decodeAs.
func readVerified(path string, want manifestFile, keep func(name string) bool) ([]Tensor, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%s: not a file", path)
	}
	if info.Size() != want.Bytes {
		what := "damaged"
		if info.Size() < want.Bytes {
			what = "truncated"
		}
		return nil, fmt.Errorf("%s: %d bytes, want %d: %s", path, info.Size(), want.Bytes, what)
	}
	tensors, err := decodeVerified(f, want, keep)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return tensors, nil
}

// decodeVerified decodes a file while it hashes it; for keep see decodeAs.
func decodeVerified(r io.Reader, want manifestFile, keep func(name string) bool) ([]Tensor, error) {
	h := sha256.New()
	hashed := io.TeeReader(r, h)
	tensors, _, decodeErr := decodeAs(hashed, want.Bytes, kinds, keep)
	if _, err := io.Copy(io.Discard, hashed); err != nil {
		return nil, err
	}
	if got := sum(h); got != want.SHA256 {
		return nil, fmt.Errorf("damaged: SHA-256 %.12s, the manifest says %.12s", got, want.SHA256)
	}
	return tensors, decodeErr
}

type counter struct {
	w io.Writer
	n int64
}

func (c *counter) Write(p []byte) (int, error) {
	n, err := c.w.Write(p)
	c.n += int64(n)
	return n, err
}
