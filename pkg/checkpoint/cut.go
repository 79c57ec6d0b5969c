package checkpoint

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// ErrNoCut is returned if a store has no complete cut.
var ErrNoCut = errors.New("no cut")

const (
	manifestName   = "manifest.json"
	extension      = ".safetensors"
	manifestFormat = 1
	maxManifest    = 64 << 20 // bytes
)

// Cut is a consistent snapshot of a training run. In a cut that was read, identical files of 1 MiB or more share their arrays, such as the
// parameters of synchronous groups: replace the Data of a tensor instead of changing its numbers.
type Cut struct {
	Step  int                 // number of optimizer steps before the cut
	Files map[string][]Tensor // content of the safetensors files, by name without the ending
	// Meta is for everything that is not an array. It is part of the digest, so it must not contain times, paths or anything else that
	// differs between equal runs.
	Meta json.RawMessage
	// Digest is the SHA-256 of the cut's content, in hex. Save computes it; Load verifies it.
	Digest string
}

// Store keeps the cuts of one run in a folder, cuts/00000300 for the cut of step 300. Only one process may save into a
// folder; any number may load. The zero Keep keeps every cut.
type Store struct {
	Dir  string
	Keep int // number of newest cuts that Save keeps

	// write is for tests with failing disks; nil means files.StreamAtomic.
	write func(path string, perm fs.FileMode, fill func(io.Writer) error) error
}

func (s Store) path(step int) string { return filepath.Join(s.Dir, fmt.Sprintf("%08d", step)) }

func (s Store) create(path string, fill func(io.Writer) error) error {
	if s.write != nil {
		return s.write(path, 0o666, fill)
	}
	return files.StreamAtomic(path, 0o666, fill)
}

// Prepare makes the folder, removes incomplete files that a crash left, and checks that files can be written. Call it before training, so
// that no work is lost because of an unwritable folder.
func (s Store) Prepare() error {
	if err := os.MkdirAll(s.Dir, 0o777); err != nil {
		return fmt.Errorf("checkpoint: folder for cuts: %w", err)
	}
	if err := s.clean(); err != nil {
		return fmt.Errorf("checkpoint: folder for cuts: %w", err)
	}
	probe := filepath.Join(s.Dir, files.TempPrefix+"probe")
	err := s.create(probe, func(w io.Writer) error {
		_, err := w.Write(make([]byte, 4096))
		return err
	})
	if err != nil {
		return fmt.Errorf("checkpoint: folder for cuts: %w", err)
	}
	return os.Remove(probe)
}

// clean removes incomplete cuts.
func (s Store) clean() error {
	entries, err := os.ReadDir(s.Dir)
	if err != nil {
		return err
	}
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), files.TempPrefix) {
			if err := os.RemoveAll(filepath.Join(s.Dir, e.Name())); err != nil {
				return err
			}
		}
	}
	return nil
}

// Sum returns the digest that the cut will have when it is saved.
func (c Cut) Sum() (string, error) {
	m, err := c.manifest(func(_ string, fill func(io.Writer) error) error { return fill(io.Discard) })
	if err != nil {
		return "", fmt.Errorf("checkpoint: digest of step %d: %w", c.Step, err)
	}
	return m.Digest, nil
}

// Save writes a cut and returns its digest. The cut appears atomically after all of it is on the disk; after an error the store is
// unchanged. Then the oldest cuts are removed until Keep are left. Saving the same content again does nothing. If the step already has a
// complete cut with other content, Save returns an error; a damaged cut is replaced.
func (s Store) Save(cut Cut) (digest string, err error) {
	fail := func(err error) (string, error) { return "", fmt.Errorf("checkpoint: save step %d: %w", cut.Step, err) }
	if cut.Step < 0 {
		return fail(errors.New("want a step of 0 or more"))
	}
	if err := os.MkdirAll(s.Dir, 0o777); err != nil {
		return fail(err)
	}
	if err := s.clean(); err != nil {
		return fail(err)
	}
	m, err := s.fill(cut.Step, func(temp string) (manifest, error) {
		m, err := cut.manifest(func(_ string, fill func(io.Writer) error) error { return fill(io.Discard) })
		if err == nil {
			err = s.writeFiles(temp, cut, m)
		}
		if err != nil {
			return m, err
		}
		text, err := m.text()
		if err != nil {
			return m, err
		}
		return m, s.create(filepath.Join(temp, manifestName), func(w io.Writer) error {
			_, err := w.Write(text)
			return err
		})
	})
	if err != nil {
		return fail(err)
	}
	return m.Digest, nil
}

// writeFiles writes the files of a cut into a folder. Identical large ones are hard links to one file, if the file system has them.
func (s Store) writeFiles(dir string, cut Cut, m manifest) error {
	for i, from := range m.originals() {
		name := m.Files[i].Name
		if from != i && os.Link(filepath.Join(dir, m.Files[from].Name), filepath.Join(dir, name)) == nil {
			continue // the name becomes durable with that of the manifest
		}
		err := s.create(filepath.Join(dir, name), func(w io.Writer) error {
			return EncodeSafetensors(w, cut.Files[strings.TrimSuffix(name, extension)], nil)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// Adopt is Save for a cut whose files already exist. text is its manifest. place must put the file with the given SHA-256 at a path, for
// example by a link, and must have verified it.
func (s Store) Adopt(text []byte, place func(file string, sha256 [sha256.Size]byte, path string) error) (digest string, err error) {
	m, err := parseManifest(text)
	if err != nil {
		return "", fmt.Errorf("checkpoint: adopt: %w", err)
	}
	fail := func(err error) (string, error) { return "", fmt.Errorf("checkpoint: adopt step %d: %w", m.Step, err) }
	if err := os.MkdirAll(s.Dir, 0o777); err != nil {
		return fail(err)
	}
	if err := s.clean(); err != nil {
		return fail(err)
	}
	_, err = s.fill(m.Step, func(temp string) (manifest, error) {
		for _, file := range append(slices.Clip(m.Files), manifestFile{Name: manifestName, SHA256: sumOf(text)}) {
			want, err := file.sum()
			if err == nil {
				err = place(file.Name, want, filepath.Join(temp, file.Name))
			}
			if err != nil {
				return m, fmt.Errorf("%s: %w", file.Name, err)
			}
		}
		return m, files.SyncDir(temp)
	})
	if err != nil {
		return fail(err)
	}
	return m.Digest, nil
}

// fill writes the folder of a step under another name, renames it when it is complete, and removes cuts beyond Keep.
func (s Store) fill(step int, into func(temp string) (manifest, error)) (m manifest, err error) {
	temp := filepath.Join(s.Dir, fmt.Sprintf("%s%08d", files.TempPrefix, step))
	if err := os.Mkdir(temp, 0o777); err != nil {
		return m, err
	}
	defer func() {
		if rest := os.RemoveAll(temp); err == nil {
			err = rest
		}
	}()
	if m, err = into(temp); err != nil {
		return m, err
	}
	if err := s.publish(temp, m); err != nil {
		return m, err
	}
	return m, s.prune(step)
}

// publish renames the finished folder.
func (s Store) publish(temp string, m manifest) error {
	final := s.path(m.Step)
	if _, err := os.Lstat(final); err == nil {
		there, err := s.Load(m.Step)
		if err == nil && there.Digest == m.Digest {
			return nil
		}
		if err == nil {
			return fmt.Errorf("%s holds a whole cut with other content: digest %.12s, this one %.12s", final, there.Digest, m.Digest)
		}
		damaged := filepath.Join(s.Dir, files.TempPrefix+"damaged")
		if err := os.Rename(final, damaged); err != nil {
			return err
		}
		defer os.RemoveAll(damaged) // the next Save or Prepare removes what may be left
	} else if !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := os.Rename(temp, final); err != nil {
		return err
	}
	return files.SyncDir(s.Dir)
}

// prune keeps the Keep newest cuts up to step last, which was just saved.
func (s Store) prune(last int) error {
	if s.Keep < 1 {
		return nil
	}
	steps, err := s.Steps()
	if err != nil {
		return err
	}
	steps = slices.DeleteFunc(steps, func(step int) bool { return step > last })
	if len(steps) <= s.Keep {
		return nil
	}
	for _, step := range steps[:len(steps)-s.Keep] {
		// Rename before removing, since a partly removed cut would look like a damaged one.
		gone := filepath.Join(s.Dir, fmt.Sprintf("%sold-%08d", files.TempPrefix, step))
		if err := os.Rename(s.path(step), gone); err != nil {
			return err
		}
		if err := os.RemoveAll(gone); err != nil {
			return err
		}
	}
	return nil
}

// Steps lists the steps that have a cut, complete or not, in ascending order. It is empty if the folder does not exist.
func (s Store) Steps() ([]int, error) {
	entries, err := os.ReadDir(s.Dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("checkpoint: %w", err)
	}
	var steps []int
	for _, e := range entries {
		step, err := strconv.Atoi(e.Name())
		if err == nil && step >= 0 && filepath.Base(s.path(step)) == e.Name() {
			steps = append(steps, step)
		}
	}
	slices.Sort(steps)
	return steps, nil
}

// Load reads the cut of a step and verifies its digest and the size and hash of every file. The error names the file
// and what is wrong with it.
func (s Store) Load(step int) (*Cut, error) {
	dir := s.path(step)
	m, err := readManifest(filepath.Join(dir, manifestName))
	if err == nil && m.Step != step {
		err = fmt.Errorf("%s: step %d, want %d", filepath.Join(dir, manifestName), m.Step, step)
	}
	if err != nil {
		return nil, fmt.Errorf("checkpoint: load step %d: %w", step, err)
	}
	cut, err := m.load(1, func(file manifestFile) ([]Tensor, error) {
		return readVerified(filepath.Join(dir, file.Name), file, nil)
	})
	if err == nil {
		err = verifyCopies(dir, m)
	}
	if err != nil {
		return nil, fmt.Errorf("checkpoint: load step %d: %w", step, err)
	}
	return cut, nil
}

// verifyCopies verifies the files that were not read because they should equal an earlier one, unless they are links to it.
func verifyCopies(dir string, m manifest) error {
	for i, from := range m.originals() {
		if from == i {
			continue
		}
		path := filepath.Join(dir, m.Files[i].Name)
		a, errA := os.Stat(path)
		b, errB := os.Stat(filepath.Join(dir, m.Files[from].Name))
		if errA == nil && errB == nil && os.SameFile(a, b) {
			continue
		}
		if _, err := readVerified(path, m.Files[i], func(string) bool { return false }); err != nil {
			return err
		}
	}
	return nil
}

// LoadFile reads and verifies one file of a cut, by its name without the ending; nil if the cut has no such file.
func (s Store) LoadFile(step int, name string) ([]Tensor, error) {
	m, err := readManifest(filepath.Join(s.path(step), manifestName))
	if err == nil {
		for _, file := range m.Files {
			if file.Name == name+extension {
				tensors, err := readVerified(filepath.Join(s.path(step), file.Name), file, nil)
				if err != nil {
					return nil, fmt.Errorf("checkpoint: load step %d: %w", step, err)
				}
				return tensors, nil
			}
		}
		return nil, nil
	}
	return nil, fmt.Errorf("checkpoint: load step %d: %w", step, err)
}

// Latest loads the newest cut; the error is [ErrNoCut] if there is none. If it is damaged, Latest returns an error, while
// [Store.LatestGood] tries older ones.
func (s Store) Latest() (*Cut, error) {
	steps, err := s.Steps()
	if err != nil {
		return nil, err
	}
	if len(steps) == 0 {
		return nil, fmt.Errorf("checkpoint: %s: %w", s.Dir, ErrNoCut)
	}
	return s.Load(steps[len(steps)-1])
}

// LatestGood loads the newest complete cut. skipped has the errors of newer ones, newest first. If there is no complete cut, the error has
// the reasons and is ErrNoCut too.
func (s Store) LatestGood() (cut *Cut, skipped []error, err error) {
	steps, err := s.Steps()
	if err != nil {
		return nil, nil, err
	}
	for _, step := range slices.Backward(steps) {
		cut, err := s.Load(step)
		if err == nil {
			return cut, skipped, nil
		}
		skipped = append(skipped, err)
	}
	return nil, skipped, errors.Join(append([]error{fmt.Errorf("checkpoint: %s: %w", s.Dir, ErrNoCut)}, skipped...)...)
}
