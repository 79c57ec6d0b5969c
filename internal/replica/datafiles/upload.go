package datafiles

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"

	"golang.org/x/sync/errgroup"

	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// How files are cut into parts. Parts grow with the file, so that there are never more than the coordinators accept.
const (
	minPartBytes = 8 << 20 // bytes
	maxPartBytes = 4 << 30
	maxParts     = 1 << 14
	maxBytes     = maxPartBytes * maxParts
)

// PartBytes is the size of the parts of a file, in bytes.
func PartBytes(size int64) int64 {
	part := int64(minPartBytes)
	for size > part*maxParts && part < maxPartBytes {
		part *= 2
	}
	return part
}

// Measure reads the content once and returns its hashes, of the whole and of parts of partBytes each; 0 stands for [PartBytes]. each, if
// not nil, is called for every piece that was read.
func (c *Content) Measure(ctx context.Context, partBytes int64, each func(n int64)) (api.DataFile, error) {
	if partBytes <= 0 {
		partBytes = PartBytes(c.Bytes)
	}
	out := api.DataFile{Bytes: uint64(c.Bytes), PartBytes: uint64(partBytes), Folder: c.Folder}
	whole := sha256.New()
	buffer := make([]byte, 1<<20)
	for at := int64(0); at < c.Bytes; at += partBytes {
		part := sha256.New()
		size := min(partBytes, c.Bytes-at)
		r := io.NewSectionReader(c, at, size)
		for left := size; left > 0; {
			if err := context.Cause(ctx); err != nil {
				return out, err
			}
			n, err := io.ReadFull(r, buffer[:min(left, int64(len(buffer)))])
			if err != nil {
				return out, shorter(c.Path, err)
			}
			part.Write(buffer[:n])
			whole.Write(buffer[:n])
			left -= int64(n)
			if each != nil {
				each(int64(n))
			}
		}
		out.Parts = append(out.Parts, hex.EncodeToString(part.Sum(nil)))
	}
	out.Hash = hex.EncodeToString(whole.Sum(nil))
	return out, nil
}

// sum is Measure for only the hash of the whole, in half the time.
func (c *Content) sum(ctx context.Context) (string, error) {
	whole, buffer := sha256.New(), make([]byte, 1<<20)
	for at := int64(0); at < c.Bytes && ctx.Err() == nil; at += int64(len(buffer)) {
		piece := buffer[:min(c.Bytes-at, int64(len(buffer)))]
		if n, err := c.ReadAt(piece, at); n < len(piece) {
			return "", shorter(c.Path, err)
		}
		whole.Write(piece)
	}
	return hex.EncodeToString(whole.Sum(nil)), context.Cause(ctx)
}

func shorter(path string, err error) error {
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return fmt.Errorf("%s: became shorter while it was read", path)
	}
	return err
}

// Receiver receives a file in parts. [*api.Client] implements it.
type Receiver interface {
	DataFile(ctx context.Context, hash string) (api.DataFile, error)
	PutDataFile(ctx context.Context, hash string, p api.PutDataFile) (api.DataFile, error)
	PutBlob(ctx context.Context, digest string, size int64, open func() (io.ReadCloser, error)) error
}

// uploads is the number of parts that are sent at the same time and then recorded together. It is small because blobs that no entry names
// yet are deleted after a while.
const uploads = 4

// Upload sends the parts of a measured content that the coordinators do not have yet. Parts that were sent before, even by an interrupted
// call, are not sent again. each, if not nil, is called with the number of bytes that have arrived, first with those that were already
// there.
func Upload(ctx context.Context, to Receiver, c *Content, file api.DataFile, each func(n int64)) error {
	known, err := to.DataFile(ctx, file.Hash)
	var refused *api.Error
	switch {
	case errors.As(err, &refused) && refused.Code == api.NotFound:
		known = api.DataFile{}
	case err != nil:
		return err
	case known.PartBytes != file.PartBytes: // uploaded by a program that cuts files into other parts
		if file, err = c.Measure(ctx, int64(known.PartBytes), nil); err != nil {
			return err
		}
	}
	told := func(n int64) {
		if each != nil {
			each(n)
		}
	}
	told(int64(known.Stored))
	if known.Whole {
		return nil
	}
	size := int64(file.PartBytes)
	buffers := make([][]byte, uploads)
	for from := len(known.Parts); ; {
		group, sending := errgroup.WithContext(ctx)
		next := min(from+uploads, len(file.Parts))
		for i := from; i < next; i++ {
			group.Go(func() error {
				at := int64(i) * size
				n := min(size, c.Bytes-at)
				b := &buffers[i-from]
				if int64(cap(*b)) < n {
					*b = make([]byte, n)
				}
				data := (*b)[:n]
				if _, err := c.ReadAt(data, at); err != nil && !errors.Is(err, io.EOF) {
					return err
				}
				if sum := sha256.Sum256(data); hex.EncodeToString(sum[:]) != file.Parts[i] {
					return fmt.Errorf("%s: changed while it was uploaded", c.Path)
				}
				err := to.PutBlob(sending, file.Parts[i], n, func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(data)), nil })
				if err == nil {
					told(n)
				}
				return err
			})
		}
		if err := group.Wait(); err != nil {
			return fmt.Errorf("upload %s: %w", c.Path, err)
		}
		put := api.PutDataFile{Bytes: file.Bytes, PartBytes: file.PartBytes, Folder: file.Folder, From: uint32(from), Parts: file.Parts[from:next]}
		if _, err := to.PutDataFile(ctx, file.Hash, put); err != nil {
			return fmt.Errorf("upload %s: %w", c.Path, err)
		}
		if from = next; from == len(file.Parts) {
			return nil
		}
	}
}
