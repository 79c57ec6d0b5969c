package datafiles

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// FileSource provides files in parts. [*api.Client] implements it.
type FileSource interface {
	DataFile(ctx context.Context, hash string) (api.DataFile, error)
	Blob(ctx context.Context, digest string, w io.Writer) (int64, error)
}

// unverifiedSource is a [FileSource] that can leave out the hash of each part, since that of the whole file covers it.
type unverifiedSource interface {
	UnverifiedBlob(ctx context.Context, digest string, w io.Writer) (int64, error)
}

var _ unverifiedSource = (*api.Client)(nil)

// fetch fetches a file or a folder into an entry, verifies it, and returns its path. It uses undamaged parts of an earlier attempt.
func (c *Cache) fetch(ctx context.Context, from FileSource, entry, hash, name string) (string, error) {
	file, err := from.DataFile(ctx, hash)
	if err != nil {
		return "", err
	}
	if !file.Whole {
		return "", fmt.Errorf("the coordinators have %d of %d bytes", file.Stored, file.Bytes)
	}
	if file.Folder {
		name = rowset.Name(name)
	}
	file.Hash, name = hash, safeName(name)
	part, fresh := entry+partSuffix, entry+newSuffix
	if err := c.room(max(0, int64(file.Bytes)-sizeOf(part)), entry); err != nil {
		return "", err
	}
	if err = c.fill(ctx, from, part, name, file); errors.Is(err, errDamaged) {
		err = c.fill(ctx, from, part, name, file) // now every part is verified
	}
	if err == nil {
		err = os.RemoveAll(fresh)
	}
	if err == nil {
		err = os.Mkdir(fresh, 0o755)
	}
	if err == nil {
		err = os.Rename(part, filepath.Join(fresh, name))
	}
	if err != nil {
		return "", err
	}
	return filepath.Join(entry, name), os.Rename(fresh, entry)
}

// fill writes the file or the folder at path in one pass, over what an earlier attempt has left there.
func (c *Cache) fill(ctx context.Context, from FileSource, path, name string, file api.DataFile) error {
	s := &stream{file: file, blob: from.Blob, told: func(done uint64) {
		if c.Told != nil {
			c.Told(name, done, file.Bytes)
		}
	}}
	if info, missing := os.Stat(path); missing == nil && info.IsDir() == file.Folder { // earlier versions left the stream of a folder in a file
		if old, err := Open(path, nil); err == nil {
			defer old.Close()
			s.old = old
		}
	}
	if s.old == nil {
		if err := os.RemoveAll(path); err != nil {
			return err
		}
		if u, ok := from.(unverifiedSource); ok {
			s.blob = u.UnverifiedBlob
		}
	}
	begun := time.Now()
	s.told(0)
	s.open(ctx)
	defer s.Close()
	var err error
	if file.Folder {
		err = unpack(s, path)
	} else if err = writeMember(s, path, int64(file.Bytes)); err == nil {
		_, err = io.Copy(io.Discard, s) // its end compares the hash
	}
	if err == nil && file.Folder {
		err = onlyStream(path, file)
	}
	if err != nil {
		return err
	}
	c.log().Info("data fetched", "file", name, "hash", file.Hash, "bytes", s.fetched.Load(), "of", file.Bytes, "seconds", time.Since(begun).Seconds())
	return nil
}

// onlyStream removes a folder that does not have exactly the files of its stream: a damaged attempt may have left others, and some file
// systems take two names for one. The error is errDamaged then.
func onlyStream(dir string, file api.DataFile) error {
	content, err := Open(dir, nil)
	if err != nil || uint64(content.Bytes) == file.Bytes {
		return err
	}
	return errors.Join(fmt.Errorf("%w: %s has other files than were sent: if names differ only in their case, rename them", errDamaged, dir), os.RemoveAll(dir))
}
