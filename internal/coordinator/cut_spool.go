package coordinator

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/replica/cutfiles"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// spoolPrefix begins the name of a spool's folder. The rest is random, so that a process that has lost its claim to the run cannot write into
// the spool of its successor.
const spoolPrefix = files.TempPrefix + "spool-"

// spool streams the files of cuts into a temporary folder, where their names are their hashes. It implements [fileStore] for
// [Config.SpoolDir]. Only the Fleet's goroutine changes it.
type spool struct {
	Store // of leases and generations
	dir   string
	last  cutFolder // the files of the last cut that was written whole
}

// openSpool makes a spool in a folder, and removes those that killed processes have left there.
func openSpool(store Store, parent string) (*spool, error) {
	entries, err := os.ReadDir(parent)
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), spoolPrefix) {
			err = errors.Join(err, os.RemoveAll(filepath.Join(parent, e.Name())))
		}
	}
	s := &spool{Store: store}
	if err == nil {
		s.dir, err = os.MkdirTemp(parent, spoolPrefix)
	}
	if err != nil {
		return nil, fmt.Errorf("coordinator: folder for checkpoints: %w", err)
	}
	return s, nil
}

func (s *spool) path(sum [sha256.Size]byte) string {
	return filepath.Join(s.dir, hex.EncodeToString(sum[:])+fileEnding)
}

func (s *spool) paths(index checkpoint.Index) cutFolder {
	paths := cutFolder{}
	for _, file := range index.Files {
		paths[file] = s.path(file.SHA256)
	}
	return paths
}

// pastFiles implements [fileStore]: a spool does not outlive its process.
func (s *spool) pastFiles() (Past, *checkpoint.Index, error) {
	past, err := s.Past()
	return past, nil, err
}

// commitFiles implements [fileStore]. It returns when the files are on the disk.
func (s *spool) commitFiles(_ uint64, gather func() (cutfiles.Source, error)) Commitment {
	source, err := gather()
	if err == nil {
		err = s.write(source)
	}
	return finished{err}
}

// write stores the files that the last cut does not have. Those of the last cut stay until [spool.prune].
func (s *spool) write(source cutfiles.Source) error {
	if err := s.prune(); err != nil {
		return err
	}
	var writing errgroup.Group
	writing.SetLimit(cutfiles.Parallel)
	paths := s.paths(source.Index)
	for file, path := range paths {
		if s.last[file] == "" {
			writing.Go(func() error { return copyFile(path, func() (io.ReadCloser, error) { return source.Open(file) }) })
		}
	}
	if err := writing.Wait(); err != nil {
		return fmt.Errorf("coordinator: checkpoint of step %d: %w", source.Step, err)
	}
	s.last = paths
	return nil
}

// copyFile writes a file atomically. An error of the content is returned as it is, since it may say that a replica is lost.
func copyFile(path string, open func() (io.ReadCloser, error)) error {
	content, err := open()
	if err != nil {
		return err
	}
	defer content.Close()
	var unread error
	err = files.StreamAtomic(path, 0o644, func(w io.Writer) error {
		_, err := io.Copy(w, cutfiles.Explained(content, func(err error) error { unread = err; return err }))
		return err
	})
	if unread != nil {
		return unread
	}
	return err
}

// prune removes all files but those of the last cut.
func (s *spool) prune() error {
	entries, err := os.ReadDir(s.dir)
	kept := slices.Collect(maps.Values(s.last))
	for _, e := range entries {
		if path := filepath.Join(s.dir, e.Name()); !slices.Contains(kept, path) {
			err = errors.Join(err, os.Remove(path))
		}
	}
	return err
}

// readFile implements [fileReader].
func (s *spool) readFile(file checkpoint.File) (io.ReadCloser, error) {
	return os.Open(s.path(file.SHA256))
}

// openFiles implements [fileReader].
func (s *spool) openFiles(index checkpoint.Index) (map[checkpoint.File]io.ReaderAt, func(), error) {
	return s.paths(index).openFiles(index)
}

// closeSpool removes the Fleet's spool, if it has one.
func (f *Fleet) closeSpool() {
	if s, spools := f.store.(*spool); spools {
		_ = os.RemoveAll(s.dir) // else the next one does
	}
}

// SaveIn saves the cut of the current step in a store, and returns its digest. check gets the cut with only its chains first, and may refuse
// it. SaveIn needs [Config.SpoolDir], whose files it links into the store, or copies if the file system has no hard links.
func (f *Fleet) SaveIn(store checkpoint.Store, check func(chains *checkpoint.Cut) error) (digest string, err error) {
	s, spools := f.store.(*spool)
	if !spools {
		return "", errors.New("coordinator: SaveIn needs Config.SpoolDir, and no Config.Store")
	}
	if err := f.Save(); err != nil {
		return "", err
	}
	chains, err := f.load(f.last, nil, cuts.ChainsFile)
	if err == nil {
		err = check(chains)
	}
	if err != nil {
		return "", err
	}
	manifest, err := f.last.Manifest()
	if err != nil {
		return "", err
	}
	digest, err = store.Adopt(manifest, func(name string, sum [sha256.Size]byte, path string) error {
		if name == checkpoint.Manifest {
			return files.WriteAtomic(path, manifest, 0o644)
		}
		if os.Link(s.path(sum), path) == nil {
			return nil
		}
		return copyFile(path, func() (io.ReadCloser, error) { return os.Open(s.path(sum)) })
	})
	if err != nil {
		return "", err
	}
	return digest, s.prune()
}
