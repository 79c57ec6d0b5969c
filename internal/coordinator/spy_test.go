package coordinator

import (
	"bytes"
	"crypto/sha256"
	"io"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

// Spy reports the blobs of a single chunk that the Fleet streams from replicas, and that replicas pull from it. A stream fails with the
// error of before. Each function may be nil.
func (f *Fleet) Spy(pulled, served func(ledger.Digest), before func() error) {
	f.members = spy{f.members, pulled, served, before}
}

type spy struct {
	members
	pulled, served func(ledger.Digest)
	before         func() error
}

func (s spy) stream(id string, key transport.Key) (io.ReadCloser, error) {
	if s.before != nil {
		if err := s.before(); err != nil {
			return nil, err
		}
	}
	data, err := s.pull(id, key)
	if s.pulled != nil {
		s.pulled(sha256.Sum256(data))
	}
	return io.NopCloser(bytes.NewReader(data)), err
}

func (s spy) giveSource(key transport.Key, open func() (transport.Source, error)) error {
	return s.members.giveSource(key, func() (transport.Source, error) {
		source, err := open()
		if s.served != nil {
			source.Content = watched{source.Content, func() { s.served(source.Digest) }}
		}
		return source, err
	})
}

type watched struct {
	io.ReaderAt
	read func()
}

func (w watched) ReadAt(p []byte, off int64) (int, error) {
	w.read()
	return w.ReaderAt.ReadAt(p, off)
}
