// Package cutfiles moves a cut (checkpoint) between a replica and the coordinator file by file, in both directions. The sender offers the
// manifest and each file as a blob of its own. The receiver pulls the manifest, and then only the files that it needs and does not have.
//
//	err := cutfiles.Offer(blobs.PutSource, bulk, len(cut.Files), func() (cutfiles.Local, error) { return cutfiles.Of(cut) })
//
//	remote, err := cutfiles.Pull(bulk, stream)
//	cut, err := remote.Load(remote.Open, cutfiles.Parallel, nil)
package cutfiles

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"maps"
	"runtime"
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"golang.org/x/sync/errgroup"
)

// Parallel is how many files of a cut are moved at the same time.
const Parallel = 8

// Source is a cut whose files can be read from start to end.
type Source struct {
	checkpoint.Index
	Open func(checkpoint.File) (io.ReadCloser, error)
}

// Local is a cut whose files are in the memory or on the disk of this process.
type Local struct {
	checkpoint.Index
	Contents map[checkpoint.File]io.ReaderAt
}

// Of hashes the files of a cut. It does not copy the arrays, which must not change afterwards.
func Of(cut checkpoint.Cut) (Local, error) {
	index := checkpoint.Index{Step: cut.Step, Meta: cut.Meta, Files: map[string]checkpoint.File{}}
	var mu sync.Mutex
	var hashing errgroup.Group
	hashing.SetLimit(runtime.GOMAXPROCS(0))
	for name, tensors := range cut.Files {
		hashing.Go(func() error {
			content, err := checkpoint.SafetensorsReader(tensors)
			if err != nil {
				return fmt.Errorf("cut of step %d: %s: %w", cut.Step, name, err)
			}
			h := sha256.New()
			n, err := io.Copy(h, content)
			mu.Lock()
			defer mu.Unlock()
			index.Files[name] = checkpoint.File{Bytes: n, SHA256: [sha256.Size]byte(h.Sum(nil))}
			return err
		})
	}
	if err := hashing.Wait(); err != nil {
		return Local{}, err
	}
	return Indexed(cut, index)
}

// Indexed is Of for a cut whose index is known.
func Indexed(cut checkpoint.Cut, index checkpoint.Index) (Local, error) {
	l := Local{index, map[checkpoint.File]io.ReaderAt{}}
	for name, file := range index.Files {
		content, err := checkpoint.SafetensorsReader(cut.Files[name])
		if err != nil {
			return Local{}, fmt.Errorf("cut of step %d: %s: %w", cut.Step, name, err)
		}
		l.Contents[file] = content
	}
	return l, nil
}

// Source returns the files for reading.
func (l Local) Source() Source {
	return Source{l.Index, func(f checkpoint.File) (io.ReadCloser, error) {
		return io.NopCloser(io.NewSectionReader(l.Contents[f], 0, f.Bytes)), nil
	}}
}

// Join returns a function that opens a file from the first source that has it.
func Join(sources ...Source) func(checkpoint.File) (io.ReadCloser, error) {
	from := map[checkpoint.File]Source{}
	for _, s := range slices.Backward(sources) {
		for _, f := range s.Files {
			from[f] = s
		}
	}
	return func(f checkpoint.File) (io.ReadCloser, error) { return from[f].Open(f) }
}

// manifestKey and fileKey name the blobs of a cut, whose files are numbered from 0 in the order of their names. bulk is the key of the
// command.
func manifestKey(bulk transport.Key) transport.Key { return fileKey(bulk, -1) }

func fileKey(bulk transport.Key, file int) transport.Key {
	bulk.Peer = uint32(2 + file)
	return bulk
}

// Offer puts the manifest and the given number of files of a cut into a blob server. local is called once, at the first request, so that
// the sender need not wait for the hashes.
func Offer(put func(transport.Key, func() (transport.Source, error)) error, bulk transport.Key, files int, local func() (Local, error)) error {
	local = sync.OnceValues(local)
	for i := range files {
		err := put(fileKey(bulk, i), func() (transport.Source, error) {
			l, err := local()
			if err != nil {
				return transport.Source{}, err
			}
			f := l.Files[slices.Sorted(maps.Keys(l.Files))[i]]
			return transport.Source{Offer: transport.Offer{Bytes: uint64(f.Bytes), Digest: f.SHA256}, Content: l.Contents[f]}, nil
		})
		if err != nil {
			return err
		}
	}
	return put(manifestKey(bulk), func() (transport.Source, error) {
		l, err := local()
		if err != nil {
			return transport.Source{}, err
		}
		manifest, err := l.Manifest()
		return transport.Source{Offer: transport.Offer{Bytes: uint64(len(manifest)), Digest: sha256.Sum256(manifest)}, Content: bytes.NewReader(manifest)}, err
	})
}

// Pull fetches the manifest of an offered cut. Its files are fetched when they are opened.
func Pull(bulk transport.Key, stream func(transport.Key) (io.ReadCloser, error)) (Source, error) {
	content, err := stream(manifestKey(bulk))
	if err != nil {
		return Source{}, err
	}
	defer content.Close()
	manifest, err := io.ReadAll(content)
	if err != nil {
		return Source{}, err
	}
	index, err := checkpoint.ParseIndex(manifest)
	if err != nil {
		return Source{}, err
	}
	keys := map[checkpoint.File]transport.Key{}
	for i, name := range slices.Sorted(maps.Keys(index.Files)) {
		keys[index.Files[name]] = fileKey(bulk, i)
	}
	return Source{index, func(f checkpoint.File) (io.ReadCloser, error) { return stream(keys[f]) }}, nil
}

// Explained returns content whose errors, except for its end, are replaced by explain.
func Explained(content io.ReadCloser, explain func(error) error) io.ReadCloser {
	return explained{content, explain}
}

type explained struct {
	io.ReadCloser
	explain func(error) error
}

func (e explained) Read(p []byte) (int, error) {
	n, err := e.ReadCloser.Read(p)
	if err != nil && err != io.EOF {
		err = e.explain(err)
	}
	return n, err
}
