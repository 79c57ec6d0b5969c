package datafiles

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/kelvin-ebm/kelvin/internal/shards"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// FileSource provides files in parts. [*api.Client] implements it.
type FileSource interface {
	DataFile(ctx context.Context, hash string) (api.DataFile, error)
	Blob(ctx context.Context, digest string, w io.Writer) (int64, error)
}

// downloads is the number of parts that are fetched at the same time.
const downloads = 3

// fetch fetches a file into an entry. It uses undamaged parts of an earlier attempt.
func (c *Cache) fetch(ctx context.Context, from FileSource, entry, hash, name string) error {
	file, err := from.DataFile(ctx, hash)
	if err != nil {
		return err
	}
	if !file.Whole {
		return fmt.Errorf("the coordinators have %d of %d bytes", file.Stored, file.Bytes)
	}
	if file.Folder {
		name = shards.Name(name)
	}
	name = safeName(name)
	part := entry + partSuffix
	need := int64(file.Bytes)
	if info, err := os.Stat(part); err == nil {
		need -= min(need, info.Size())
	}
	if file.Folder {
		need += int64(file.Bytes) // the parts and the unpacked file
	}
	if err := c.room(need, entry); err != nil {
		return err
	}
	if err := c.fetchParts(ctx, from, part, name, file); err != nil {
		return err
	}
	fresh := entry + newSuffix
	if err := os.RemoveAll(fresh); err != nil {
		return err
	}
	if err := os.Mkdir(fresh, 0o755); err != nil {
		return err
	}
	if file.Folder {
		err = unpackFile(part, filepath.Join(fresh, name))
	} else {
		err = os.Rename(part, filepath.Join(fresh, name))
	}
	if err != nil {
		return err
	}
	return os.Rename(fresh, entry)
}

func unpackFile(from, dir string) error {
	f, err := os.Open(from)
	if err != nil {
		return err
	}
	err = errors.Join(unpack(f, dir), f.Close())
	if err == nil {
		err = os.Remove(from)
	}
	return err
}

// fetchParts fills the file at path.
func (c *Cache) fetchParts(ctx context.Context, from FileSource, path, name string, file api.DataFile) (err error) {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o644)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	info, err := f.Stat()
	if err != nil {
		return err
	}
	old := min(info.Size(), int64(file.Bytes))
	if err := f.Truncate(old); err != nil { // anything after the end was never part of the file
		return err
	}
	var done, fetched atomic.Int64
	tell := func() {
		if c.Told != nil {
			c.Told(name, uint64(done.Load()), file.Bytes)
		}
	}
	begun := time.Now()
	tell()
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(downloads)
	for i, digest := range file.Parts {
		at := int64(i) * int64(file.PartBytes)
		size := min(int64(file.PartBytes), int64(file.Bytes)-at)
		group.Go(func() error {
			if ctx.Err() != nil { // another part failed
				return context.Cause(ctx)
			}
			if at+size > old || !holds(f, at, size, digest) {
				n, err := from.Blob(ctx, digest, io.NewOffsetWriter(f, at))
				if err == nil && n != size {
					err = fmt.Errorf("part %d has %d bytes, want %d", i, n, size)
				}
				if err != nil {
					return err
				}
				fetched.Add(n)
			}
			done.Add(size)
			tell()
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		return err
	}
	c.log().Info("data fetched", "file", name, "hash", file.Hash, "bytes", fetched.Load(), "of", file.Bytes, "seconds", time.Since(begun).Seconds())
	return nil
}

// holds reports whether a part of a file matches its digest.
func holds(f io.ReaderAt, at, size int64, digest string) bool {
	h := sha256.New()
	n, err := io.Copy(h, io.NewSectionReader(f, at, size))
	return err == nil && n == size && hex.EncodeToString(h.Sum(nil)) == digest
}
