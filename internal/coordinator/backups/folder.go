package backups

import (
	"archive/tar"
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// A backup folder contains a folder for each backup, with its manifest and state, and one for the blobs of all backups.
const (
	blobsIn  = "blobs"
	nameAs   = "2006-01-02T15-04-05Z" // name of a backup: its time in UTC
	adding   = ".new"                 // a backup that is being written
	removing = ".old"                 // one that is being deleted
)

// Stored is a backup in a folder.
type Stored struct {
	Name string
	Manifest
}

// List returns the backups in a folder, of all clusters, oldest first. It skips everything that is not a backup, and those that [Damaged]
// reports. If there is no folder, the list is empty.
func List(dir string) ([]Stored, error) {
	all, _, err := scan(dir)
	return all, err
}

// Damaged returns an error for each entry of a folder that has the name of a backup, but no readable manifest or no state.
func Damaged(dir string) (faults []error) {
	_, damaged, _ := scan(dir) // List reports a folder that cannot be read
	for _, name := range slices.Sorted(maps.Keys(damaged)) {
		faults = append(faults, damaged[name])
	}
	return faults
}

// scan returns the backups in a folder, oldest first, and the faults of the damaged ones by name.
func scan(dir string) (all []Stored, damaged map[string]error, err error) {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, nil, err
	}
	damaged = map[string]error{}
	for _, e := range entries {
		if _, err := time.Parse(nameAs, e.Name()); err != nil {
			continue
		}
		if m, err := manifestIn(filepath.Join(dir, e.Name())); err != nil {
			damaged[e.Name()] = err
		} else {
			all = append(all, Stored{e.Name(), m})
		}
	}
	slices.SortFunc(all, func(a, b Stored) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Name, b.Name)) })
	return all, damaged, nil
}

// manifestIn reads the manifest of one backup, and checks that its state is there.
func manifestIn(path string) (m Manifest, err error) {
	text, err := files.ReadText(filepath.Join(path, head))
	if err == nil {
		_, err = os.Stat(filepath.Join(path, stateFile))
	}
	if err != nil {
		return m, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	if err = json.Unmarshal(text, &m); err == nil && (m.Version == 0 || m.Cluster == "") {
		err = errors.New("no version or no cluster")
	}
	if err != nil {
		return m, fmt.Errorf("%w: %s: %w", ErrDamaged, filepath.Join(path, head), err)
	}
	return m, nil
}

// Folder is a folder for backups. Only one process may use it at a time.
type Folder struct {
	dir     string
	blobs   *blobs.Store
	cluster string // of the last backup that was added
}

// reserve is the fraction of the disk that backups must leave free.
const reserve = 0.02

// Create opens a folder, and creates it if it is missing. The parent folder must exist: otherwise a disk may not be mounted. rate limits
// the writing speed in bytes per second; 0: 200 MB/s.
func Create(dir string, rate int64, log *slog.Logger) (*Folder, error) {
	if err := os.Mkdir(dir, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return nil, err
	}
	store, err := blobs.Open(blobs.Config{Dir: filepath.Join(dir, blobsIn), Rate: rate, ScrubRate: rate, Reserve: reserve, Log: log})
	if err != nil {
		return nil, err
	}
	return &Folder{dir: dir, blobs: store}, nil
}

// Added describes what a backup added to the folder.
type Added struct {
	Name  string
	Blobs int   // number of new blobs
	Bytes int64 // size of the new blobs
}

// Add writes a backup, with the blobs that the folder does not have yet, and reads it again. The backup appears in the folder completely or
// not at all.
func (f *Folder) Add(ctx context.Context, m Moment, open Opener) (a Added, err error) {
	defer f.blobs.Hold()()
	for _, d := range m.Named {
		if f.blobs.Has(d) {
			continue
		}
		content, size, err := open(ctx, d)
		if err != nil {
			return a, err
		}
		if err := errors.Join(f.blobs.Put(ctx, d, size, content), content.Close()); err != nil {
			return a, err
		}
		a.Blobs++
		a.Bytes += size
	}
	manifest, err := json.MarshalIndent(m.Manifest, "", "  ")
	if err != nil {
		return a, err
	}
	temp := filepath.Join(f.dir, adding)
	if err := errors.Join(os.RemoveAll(temp), os.Mkdir(temp, 0o700)); err != nil {
		return a, err
	}
	for name, data := range map[string][]byte{head: manifest, stateFile: m.State} {
		if err := files.StreamAtomic(filepath.Join(temp, name), 0o600, func(w io.Writer) error { _, err := w.Write(data); return err }); err != nil {
			return a, err
		}
	}
	if _, _, err := Read(f.dir, filepath.Base(temp)); err != nil { // the state must be restorable
		return a, err
	}
	// A backup from the same second may be another cluster's, so it is never replaced.
	for at := m.Manifest.At; ; at = at.Add(time.Second) {
		a.Name = at.Format(nameAs)
		if _, err := os.Lstat(filepath.Join(f.dir, a.Name)); err != nil {
			break
		}
	}
	if err := os.Rename(temp, filepath.Join(f.dir, a.Name)); err != nil {
		return a, err
	}
	f.cluster = m.Manifest.Cluster
	return a, files.SyncDir(f.dir)
}

// minKept is the number of backups that are always kept, even if they are old: a wrong clock must not delete all of them.
const minKept = 3

// Prune removes the backups of one cluster that are older than its newest one by more than keep, except for its last three. The cluster is
// that of the last [Folder.Add]; without one, that of the newest backup. Prune also removes the blobs that no remaining backup needs. It
// leaves damaged backups and their blobs alone.
func (f *Folder) Prune(ctx context.Context, keep time.Duration) (removed []string, err error) {
	all, damaged, err := scan(f.dir)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	if err := os.RemoveAll(filepath.Join(f.dir, removing)); err != nil { // left by an interruption
		return nil, err
	}
	cluster := cmp.Or(f.cluster, all[len(all)-1].Cluster)
	own := slices.DeleteFunc(slices.Clone(all), func(one Stored) bool { return one.Cluster != cluster })
	for ; len(own) > minKept && own[len(own)-1].At.Sub(own[0].At) > keep; own = own[1:] {
		if err := f.remove(own[0].Name); err != nil {
			return removed, err
		}
		removed = append(removed, own[0].Name)
	}
	needed := map[string]bool{}
	for _, one := range all {
		if !slices.Contains(removed, one.Name) {
			for _, d := range one.Blobs {
				needed[d] = true
			}
		}
	}
	for name := range damaged {
		digests, known := blobsOfDamaged(filepath.Join(f.dir, name))
		if !known {
			return removed, nil
		}
		for _, d := range digests {
			needed[d.String()] = true
		}
	}
	_, err = f.blobs.GC(ctx, func(d ledger.Digest) bool { return needed[d.String()] })
	return removed, err
}

// remove renames a backup before it deletes it, so that an interruption leaves no half of one.
func (f *Folder) remove(name string) error {
	aside := filepath.Join(f.dir, removing)
	if err := os.Rename(filepath.Join(f.dir, name), aside); err != nil {
		return err
	}
	if err := files.SyncDir(f.dir); err != nil {
		return err
	}
	return os.RemoveAll(aside)
}

// blobsOfDamaged returns the blobs that a damaged backup needs if it is repaired, or if its fault was temporary. They are not known if its
// state is there but cannot be read.
func blobsOfDamaged(path string) (digests []ledger.Digest, known bool) {
	data, err := files.ReadWhole(filepath.Join(path, stateFile), files.AnySize)
	if err != nil {
		return nil, errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR)
	}
	state, err := ledger.Restore(data)
	if err != nil {
		return nil, true // nothing can be restored from it
	}
	return named(state), true
}

// reread is the time in which every blob is checked once.
const reread = 7 * 24 * time.Hour

// Check reads all blobs that were not checked for a week. It stops when ctx ends, and the next check continues there. It moves damaged
// blobs away; the next backup adds those that it needs again. The result lists the backups with missing blobs.
func (f *Folder) Check(ctx context.Context) (broken []string, err error) {
	if since := time.Since(f.blobs.Scrubbed()); since < 0 || since > reread {
		if err := f.blobs.Scrub(ctx); err != nil && ctx.Err() == nil {
			return nil, err
		}
	}
	all, err := List(f.dir)
	if err != nil {
		return nil, err
	}
	for _, one := range all {
		if slices.ContainsFunc(one.Blobs, func(text string) bool {
			d, err := blobs.ParseDigest(text)
			return err != nil || !f.blobs.Has(d)
		}) {
			broken = append(broken, one.Name)
		}
	}
	return broken, nil
}

// Find returns the folder and the name of a backup. path is either one backup, or a folder with backups: then Find returns the newest one
// that [List] has. If they are of several clusters, it does not choose: the error names the newest of each.
func Find(path string) (dir, name string, err error) {
	if _, err := os.Stat(filepath.Join(path, head)); err == nil {
		path, err := filepath.Abs(path)
		return filepath.Dir(path), filepath.Base(path), err
	}
	all, err := List(path)
	if err != nil {
		return "", "", err
	}
	var newest []Stored // of each cluster
	for _, one := range slices.Backward(all) {
		if !slices.ContainsFunc(newest, func(other Stored) bool { return other.Cluster == one.Cluster }) {
			newest = append(newest, one)
		}
	}
	switch len(newest) {
	case 0:
		if _, err := time.Parse(nameAs, filepath.Base(path)); err == nil {
			_, err = manifestIn(path) // it has none
			return "", "", err
		}
		return "", "", fmt.Errorf("%s: no backup in it", path)
	case 1:
		return path, newest[0].Name, nil
	}
	var choices []string
	for _, one := range newest {
		choices = append(choices, fmt.Sprintf("%s (cluster %s, %s)", filepath.Join(path, one.Name), one.Cluster, contents(path, one.Name)))
	}
	return "", "", fmt.Errorf("backups of %d clusters are in %s, name one; the newest of each: %s", len(newest), path, strings.Join(choices, ", "))
}

// contents says how many experiments a backup has.
func contents(dir, name string) string {
	m, _, err := Read(dir, name)
	if err != nil {
		return "damaged"
	}
	state, err := ledger.Restore(m.State)
	if err != nil {
		return "damaged"
	}
	if n := len(state.Experiments()); n != 1 {
		return fmt.Sprintf("%d experiments", n)
	}
	return "1 experiment"
}

// Read reads and checks a backup in a folder, without its blobs; the returned opener opens these. Read does not write anything.
func Read(dir, name string) (Moment, Opener, error) {
	var texts [2][]byte
	for i, file := range []string{head, stateFile} {
		var err error
		if texts[i], err = files.ReadWhole(filepath.Join(dir, name, file), files.AnySize); err != nil {
			return Moment{}, nil, err
		}
	}
	m, _, err := check(texts[0], texts[1])
	return m, func(_ context.Context, d ledger.Digest) (io.ReadCloser, int64, error) {
		file, err := os.Open(filepath.Join(dir, blobsIn, d.String()[:2], d.String()))
		if err != nil {
			return nil, 0, err
		}
		info, err := file.Stat()
		if err != nil {
			file.Close()
			return nil, 0, err
		}
		return file, info.Size(), nil
	}, err
}

// Verify reads all blobs of a backup. Its error lists the missing and damaged ones.
func (m Moment) Verify(ctx context.Context, open Opener) (bytes int64, err error) {
	var faults []error
	for _, d := range m.Named {
		if ctx.Err() != nil {
			return bytes, context.Cause(ctx)
		}
		n, err := verify(ctx, d, open)
		bytes += n
		if err != nil {
			faults = append(faults, err)
		}
	}
	if n := len(faults); n > 0 {
		return bytes, fmt.Errorf("%w: %d of %d blobs, the first: %w", ErrDamaged, n, len(m.Named), faults[0])
	}
	return bytes, nil
}

func verify(ctx context.Context, d ledger.Digest, open Opener) (int64, error) {
	content, _, err := open(ctx, d)
	if err != nil {
		return 0, err
	}
	defer content.Close()
	return verified(d, content)
}

func verified(d ledger.Digest, content io.Reader) (int64, error) {
	h := sha256.New()
	n, err := io.Copy(h, content)
	if err == nil && !bytes.Equal(h.Sum(nil), d[:]) {
		err = fmt.Errorf("blob %.12s has other bytes", d)
	}
	return n, err
}

// VerifyTar reads and checks a whole tar file.
func VerifyTar(r io.Reader) (m Moment, bytes int64, err error) {
	in := tar.NewReader(r)
	m, _, err = ReadMoment(in)
	if err != nil {
		return m, 0, err
	}
	missing := map[ledger.Digest]bool{}
	for _, d := range m.Named {
		missing[d] = true
	}
	for {
		d, _, err := NextBlob(in)
		if err == io.EOF {
			break
		}
		if err != nil {
			return m, bytes, err
		}
		n, err := verified(d, in)
		if bytes += n; err != nil {
			return m, bytes, fmt.Errorf("%w: %w", ErrDamaged, err)
		}
		delete(missing, d)
	}
	if len(missing) > 0 {
		return m, bytes, fmt.Errorf("%w: %d blobs that the state names are not in it", ErrDamaged, len(missing))
	}
	return m, bytes, nil
}

// TarSize returns the number of bytes that [Moment.WriteTar] writes.
func (m Moment) TarSize(ctx context.Context, open Opener) (int64, error) {
	const block = 512
	manifest, err := json.MarshalIndent(m.Manifest, "", "  ")
	if err != nil {
		return 0, err
	}
	size := int64(2 * block) // the end of the archive
	add := func(n int64) { size += block + (n+block-1)/block*block }
	add(int64(len(manifest)))
	add(int64(len(m.State)))
	for _, d := range m.Named {
		content, n, err := open(ctx, d)
		if err != nil {
			return 0, err
		}
		content.Close()
		add(n)
	}
	return size, nil
}

// IsFolder reports whether a path is a folder, or ends like the path of one.
func IsFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir() || err != nil && strings.HasSuffix(path, string(filepath.Separator))
}
