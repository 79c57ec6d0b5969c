package datafiles

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// ErrNoRoom says that a file does not fit on the disk together with those that are in use.
var ErrNoRoom = errors.New("no room for the data")

// Cache keeps data files on this machine for the next experiment that needs them. Several processes can share a cache: a file that all need
// is fetched once. It is safe for concurrent use.
type Cache struct {
	Dir  string                                // created if it does not exist
	Most int64                                 // the bytes that it may use; 0: the whole disk except for a reserve
	Log  *slog.Logger                          // notes files that are fetched, damaged or dropped; may be nil
	Told func(name string, done, total uint64) // called from time to time while a file is fetched; may be nil
}

// UserCache returns the cache in the user's cache folder, kelvin/data.
func UserCache() (*Cache, error) {
	dir, err := os.UserCacheDir()
	if err != nil {
		return nil, fmt.Errorf("no folder for the data of experiments: %w", err)
	}
	return &Cache{Dir: filepath.Join(dir, "kelvin", "data")}, nil
}

// The names in the cache's folder begin with the hash of a file: HASH/ contains the file or folder, HASH.part is being fetched, HASH.new is
// about to become HASH/, HASH.lock is locked while it is checked or fetched, and HASH.use.lock is shared by the processes that use it.
const (
	partSuffix = ".part"
	newSuffix  = ".new"
	lockSuffix = ".lock"
	useSuffix  = ".use" + lockSuffix
)

// Get returns the absolute path of the file with a hash. An existing copy is checked first; missing or damaged parts are fetched. name is the file's
// name in messages. The file stays until release is called; after that it may be dropped to make room for others.
func (c *Cache) Get(ctx context.Context, from FileSource, hash, name string) (path string, release func(), err error) {
	if sum, err := hex.DecodeString(hash); err != nil || len(sum) != 32 || hash != strings.ToLower(hash) {
		return "", nil, fmt.Errorf("data %q: want a SHA-256 in hex", hash)
	}
	if err := os.MkdirAll(c.Dir, 0o700); err != nil { // it has the tables of the cluster's users
		return "", nil, fmt.Errorf("folder for data: %w", err)
	}
	if path, release, err = c.get(ctx, from, hash, name); err != nil {
		return "", nil, fmt.Errorf("data %s: %w", name, err)
	}
	return path, release, nil
}

// IsRepairing reports whether a file that [Cache.Get] has returned was removed to be fetched again, as by another process that found it
// damaged. It is false if the whole cache was emptied.
func (c *Cache) IsRepairing(hash string) bool {
	entry := filepath.Join(c.Dir, hash)
	_, ofEntry := os.Stat(entry)
	_, ofLock := os.Stat(entry + lockSuffix)
	return errors.Is(ofEntry, fs.ErrNotExist) && ofLock == nil
}

// safeName returns the last part of a path, changed so that every system accepts it as a name.
func safeName(path string) string {
	name := path[strings.LastIndexAny(path, `/\`)+1:]
	name = strings.Map(func(r rune) rune {
		if r < ' ' || strings.ContainsRune(`:*?"<>|`, r) {
			return '_'
		}
		return r
	}, strings.ToValidUTF8(name, "_"))
	if name = strings.TrimRight(name, ". "); name == "" || len(name) > 200 {
		return "data"
	}
	return name
}

func (c *Cache) get(ctx context.Context, from FileSource, hash, name string) (string, func(), error) {
	entry, err := filepath.Abs(filepath.Join(c.Dir, hash)) // an experiment reads relative paths from its own folder
	if err != nil {
		return "", nil, err
	}
	for {
		held, err := files.Lock(ctx, entry+lockSuffix, false)
		if err != nil {
			return "", nil, err
		}
		path, err := c.whole(ctx, entry, hash)
		switch {
		case err == nil:
			now := time.Now()
			err = os.Chtimes(entry, now, now) // so it is dropped last
		case errors.Is(err, errDamaged):
			c.log().Warn("data are damaged, and are fetched again", "file", path)
			if err = c.salvage(path, entry); err == nil {
				path, err = c.fetch(ctx, from, entry, hash, name)
			}
		case errors.Is(err, fs.ErrNotExist):
			path, err = c.fetch(ctx, from, entry, hash, name)
		}
		if err = errors.Join(err, held.Unlock()); err != nil {
			return "", nil, err
		}
		// Others may use it too. It may have been dropped in the meantime.
		shared, err := files.Lock(ctx, entry+useSuffix, true)
		if err != nil {
			return "", nil, err
		}
		if _, err := os.Stat(path); err == nil {
			return path, func() { _ = shared.Unlock() }, nil
		}
		if err := shared.Unlock(); err != nil {
			return "", nil, err
		}
	}
}

func (c *Cache) log() *slog.Logger { return cmp.Or(c.Log, slog.New(slog.DiscardHandler)) }

var errDamaged = errors.New("damaged")

// whole finds the file or folder of an entry and reads it once to check it. The error is fs.ErrNotExist if there is none.
func (c *Cache) whole(ctx context.Context, entry, hash string) (string, error) {
	names, err := os.ReadDir(entry)
	if err != nil {
		return "", err
	}
	if len(names) != 1 {
		return entry, errDamaged
	}
	path := filepath.Join(entry, names[0].Name())
	content, err := Open(path, nil)
	if err != nil {
		return path, errDamaged
	}
	defer content.Close()
	got, err := content.sum(ctx)
	switch {
	case ctx.Err() != nil:
		return path, context.Cause(ctx)
	case err != nil, got != hash:
		return path, errDamaged
	}
	return path, nil
}

// salvage turns a damaged copy into an incomplete one, so that its undamaged parts are not fetched again.
func (c *Cache) salvage(path, entry string) error {
	if info, err := os.Lstat(path); err == nil && info.Mode().IsRegular() {
		if err := os.Rename(path, entry+partSuffix); err != nil {
			return err
		}
	}
	return os.RemoveAll(entry)
}

// room makes room for need more bytes by dropping the files that have been unused for the longest time.
func (c *Cache) room(need int64, keep string) error {
	type old struct {
		path string
		size int64
		used time.Time
	}
	names, err := os.ReadDir(c.Dir)
	if err != nil {
		return err
	}
	var all []old
	var taken int64
	for _, e := range names {
		path := filepath.Join(c.Dir, e.Name())
		info, err := e.Info()
		if err != nil || strings.HasSuffix(path, lockSuffix) { // deleted in the meantime
			continue
		}
		o := old{path, sizeOf(path), info.ModTime()}
		taken += o.size
		if !strings.HasPrefix(e.Name(), filepath.Base(keep)) {
			all = append(all, o)
		}
	}
	slices.SortFunc(all, func(a, b old) int { return a.used.Compare(b.used) })
	for {
		lack := int64(0)
		if c.Most > 0 {
			lack = taken + need - c.Most
		}
		free, total, err := files.DiskUsage(c.Dir)
		if err != nil {
			return err
		}
		if total > 0 {
			lack = max(lack, need-(int64(free)-reserve(total)))
		}
		if lack <= 0 {
			return nil
		}
		if len(all) == 0 {
			return fmt.Errorf("%w: %d bytes more, and %s lacks %d: use a larger disk, or limit", ErrNoRoom, need, c.Dir, lack)
		}
		if c.drop(all[0].path) {
			taken -= all[0].size
		}
		all = all[1:]
	}
}

// reserve is the number of bytes of a disk that are left free.
func reserve(total uint64) int64 { return int64(min(total/20, 5e9)) }

// drop removes an entry, or the rest of an incomplete one, unless it is in use.
func (c *Cache) drop(path string) bool {
	entry := strings.TrimSuffix(strings.TrimSuffix(path, partSuffix), newSuffix)
	held, err := files.TryLock(entry+lockSuffix, false)
	if err != nil {
		return false
	}
	defer held.Unlock()
	unused, err := files.TryLock(entry+useSuffix, false)
	if err != nil {
		return false
	}
	defer unused.Unlock()
	if err := os.RemoveAll(path); err != nil {
		c.log().Warn("data cannot be dropped", "path", path, "error", err)
		return false
	}
	c.log().Info("data dropped to make room", "path", path)
	_ = errors.Join(os.Remove(entry+useSuffix), os.Remove(entry+lockSuffix)) // while the locks are held: processes that wait for them check again
	return true
}

func sizeOf(path string) (bytes int64) {
	_ = filepath.WalkDir(path, func(_ string, e fs.DirEntry, err error) error {
		if err == nil && e.Type().IsRegular() {
			if info, err := e.Info(); err == nil {
				bytes += info.Size()
			}
		}
		return nil
	})
	return bytes
}
