// Package backups reads and writes backups: the state of a cluster at one moment and the blobs that it refers to. A backup is a tar file,
// or a part of a folder in which several backups share their blobs.
package backups

import (
	"archive/tar"
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// ErrDamaged is returned if something is not a backup, or is an incomplete one.
var ErrDamaged = errors.New("damaged backup")

// The names in a tar file, which contains the manifest, the state, and each blob under its digest.
const (
	version     = 1
	head        = "backup.json"
	stateFile   = "state"
	blobFolder  = "blobs/"
	maxManifest = 64 << 20
	maxState    = 1 << 30
)

// Manifest is backup.json.
type Manifest struct {
	Version int       `json:"version"`
	Cluster string    `json:"cluster"`
	Index   uint64    `json:"index"`
	At      time.Time `json:"at"`
	State   string    `json:"state"` // SHA-256
	Blobs   []string  `json:"blobs"` // digests, in order
	// Missing has the blobs that the state names and that could not be read from any coordinator. All others are in the backup.
	Missing []Missing `json:"missing,omitempty"`
}

// Missing is a blob that is not in a backup.
type Missing struct {
	Blob       string `json:"blob"`                 // digest
	Experiment string `json:"experiment,omitempty"` // that needs it; "" for data
	Why        string `json:"why"`
}

// Lack describes the missing blobs in a sentence; "" if there are none.
func (m Manifest) Lack() string {
	if len(m.Missing) == 0 {
		return ""
	}
	var of []string
	for _, one := range m.Missing {
		name := "the uploaded data"
		if one.Experiment != "" {
			name = fmt.Sprintf("experiment %q", one.Experiment)
		}
		if !slices.Contains(of, name) {
			of = append(of, name)
		}
	}
	files := "1 file"
	if n := len(m.Missing); n > 1 {
		files = fmt.Sprintf("%d files", n)
	}
	return fmt.Sprintf("no coordinator could send %s of %s; the backup has everything else: %s", files, strings.Join(of, ", "), m.Missing[0].Why)
}

// Leave takes blobs out of a backup that is not written yet.
func (m *Moment) Leave(missing []Missing) {
	m.Manifest.Missing = missing
	m.Named = m.Manifest.present(m.Named)
	m.Manifest.Blobs = m.Manifest.Blobs[:0]
	for _, d := range m.Named {
		m.Manifest.Blobs = append(m.Manifest.Blobs, d.String())
	}
}

// present returns the blobs that are not missing.
func (m Manifest) present(all []ledger.Digest) []ledger.Digest {
	missing := map[string]bool{}
	for _, one := range m.Missing {
		missing[one.Blob] = true
	}
	return slices.DeleteFunc(all, func(d ledger.Digest) bool { return missing[d.String()] })
}

// Moment is the state of a cluster at one moment, without the blobs.
type Moment struct {
	Manifest Manifest
	State    []byte          // a snapshot of the ledger, with the secrets of the cluster
	Named    []ledger.Digest // blobs that the state refers to and that are not missing, in order
}

// Of returns the moment for a state.
func Of(s *ledger.State) Moment {
	id, _, _ := s.Cluster()
	m := Moment{State: s.Snapshot(), Named: named(s)}
	m.Manifest = Manifest{Version: version, Cluster: id.String(), Index: s.Index(), At: time.Now().UTC().Truncate(time.Second), State: sum(m.State), Blobs: []string{}}
	for _, d := range m.Named {
		m.Manifest.Blobs = append(m.Manifest.Blobs, d.String())
	}
	return m
}

func named(s *ledger.State) []ledger.Digest {
	return slices.SortedFunc(maps.Keys(s.References()), func(a, b ledger.Digest) int { return bytes.Compare(a[:], b[:]) })
}

func sum(data []byte) string { return ledger.Digest(sha256.Sum256(data)).String() }

// Opener opens a blob. Either the opener or the returned reader verifies its content.
type Opener func(ctx context.Context, d ledger.Digest) (content io.ReadCloser, size int64, err error)

// WriteTar writes a backup as a tar file.
func (m Moment) WriteTar(ctx context.Context, w io.Writer, open Opener) error {
	manifest, err := json.MarshalIndent(m.Manifest, "", "  ")
	if err != nil {
		return err
	}
	out := tar.NewWriter(w)
	add := func(name string, size int64, r io.Reader) error {
		if err := out.WriteHeader(&tar.Header{Name: name, Mode: 0o600, Size: size, ModTime: m.Manifest.At}); err != nil {
			return err
		}
		_, err := io.Copy(out, r)
		return err
	}
	if err := add(head, int64(len(manifest)), bytes.NewReader(manifest)); err != nil {
		return err
	}
	if err := add(stateFile, int64(len(m.State)), bytes.NewReader(m.State)); err != nil {
		return err
	}
	for _, d := range m.Named {
		if err := ctx.Err(); err != nil {
			return context.Cause(ctx)
		}
		content, size, err := open(ctx, d)
		if err != nil {
			return err
		}
		if err := errors.Join(add(blobFolder+d.String(), size, content), content.Close()); err != nil {
			return err
		}
	}
	return out.Close()
}

// ReadMoment reads and checks the first part of a tar file. The blobs follow; [NextBlob] reads them.
func ReadMoment(in *tar.Reader) (Moment, *ledger.State, error) {
	manifest, err := readEntry(in, head, maxManifest)
	if err != nil {
		return Moment{}, nil, err
	}
	state, err := readEntry(in, stateFile, maxState)
	if err != nil {
		return Moment{}, nil, err
	}
	return check(manifest, state)
}

// check checks a manifest and its state, and reads them.
func check(manifest, data []byte) (m Moment, state *ledger.State, err error) {
	if err := json.Unmarshal(manifest, &m.Manifest); err != nil {
		return m, nil, fmt.Errorf("%w: %s: %w", ErrDamaged, head, err)
	}
	if m.Manifest.Version != version {
		return m, nil, fmt.Errorf("backup of version %d, want %d", m.Manifest.Version, version)
	}
	if got := sum(data); got != m.Manifest.State {
		return m, nil, fmt.Errorf("%w: SHA-256 of the state is %.12s, want %.12s", ErrDamaged, got, m.Manifest.State)
	}
	if state, err = ledger.Restore(data); err != nil {
		return m, nil, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	m.State, m.Named = data, m.Manifest.present(named(state))
	return m, state, nil
}

// NextBlob goes to the next blob of a tar file; its content can then be read from in. After the last blob it returns io.EOF.
func NextBlob(in *tar.Reader) (digest ledger.Digest, size int64, err error) {
	h, err := in.Next()
	if err == io.EOF {
		return digest, 0, err
	}
	if err != nil {
		return digest, 0, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	if digest, err = blobs.ParseDigest(strings.TrimPrefix(h.Name, blobFolder)); err != nil {
		return digest, 0, fmt.Errorf("%w: file %q, want a blob", ErrDamaged, h.Name)
	}
	return digest, h.Size, nil
}

// readEntry reads the next entry of a tar file, which must have the given name.
func readEntry(in *tar.Reader, name string, maxBytes int64) ([]byte, error) {
	h, err := in.Next()
	if err != nil {
		return nil, fmt.Errorf("%w: not a backup: %w", ErrDamaged, err)
	}
	if h.Name != name || h.Size > maxBytes {
		return nil, fmt.Errorf("%w: file %q of %d bytes, want %s", ErrDamaged, h.Name, h.Size, name)
	}
	data, err := io.ReadAll(in)
	if err != nil {
		return nil, fmt.Errorf("%w: %s: %w", ErrDamaged, name, err)
	}
	return data, nil
}
