package coordinator

import (
	"bytes"
	"io"

	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/cutfiles"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// offerFiles offers an encoded cut file by file, as a lead does.
func (p *process) offerFiles(bulk transport.Key, mesh *paths, encoded []byte) error {
	cut, err := replica.DecodeCut(encoded)
	if err != nil {
		return err
	}
	return cutfiles.Offer(func(key transport.Key, open func() (transport.Source, error)) error {
		source, err := open()
		if err != nil {
			return err
		}
		data, err := io.ReadAll(io.NewSectionReader(source.Content, 0, int64(source.Bytes)))
		p.put(key, mesh, data)
		return err
	}, bulk, len(cut.Files), func() (cutfiles.Local, error) { return cutfiles.Of(*cut) })
}

// pullFiles pulls the cut of a Restore file by file, and encodes it.
func (g *trainee) pullFiles(bulk transport.Key) ([]byte, error) {
	source, err := cutfiles.Pull(bulk, func(key transport.Key) (io.ReadCloser, error) {
		data, err := g.p.fetch(g.task, g.mesh, "", key)
		return io.NopCloser(bytes.NewReader(data)), err
	})
	if err != nil {
		return nil, err
	}
	cut, err := source.Load(source.Open, 1, nil)
	if err == nil {
		cut, err = cuts.GroupCut(cut, 0)
	}
	if err != nil {
		return nil, err
	}
	return replica.EncodeCut(*cut)
}

// streamingStore is an openStore that pulls the files of a cut as late as possible: when the Fleet waits for it, steps later.
type streamingStore struct{ *openStore }

func (s streamingStore) stored() cutfiles.Local {
	local, err := cutfiles.Of(*s.cut)
	if err != nil {
		panic(err)
	}
	return local
}

func (s streamingStore) pastFiles() (Past, *checkpoint.Index, error) {
	past, err := s.Past()
	if past.Cut == nil {
		return past, nil, err
	}
	index := s.stored().Index
	past.Cut = nil
	return past, &index, err
}

func (s streamingStore) readFile(f checkpoint.File) (io.ReadCloser, error) {
	return s.stored().Source().Open(f)
}

func (s streamingStore) openFiles(checkpoint.Index) (map[checkpoint.File]io.ReaderAt, func(), error) {
	return s.stored().Contents, func() {}, nil
}

func (s streamingStore) commitFiles(generation uint64, gather func() (cutfiles.Source, error)) Commitment {
	return &streaming{store: s.openStore, generation: generation, gather: gather}
}

// streaming is a cut whose files are still with the leads.
type streaming struct {
	store      *openStore
	generation uint64
	gather     func() (cutfiles.Source, error)
}

func (c *streaming) Done() bool { return c.store.net.chance(1, 2) }

func (c *streaming) Wait() error {
	source, err := c.gather()
	var cut *checkpoint.Cut
	if err == nil {
		cut, err = source.Load(source.Open, 1, nil)
	}
	if err != nil {
		c.store.net.past.givenUp++
		return err
	}
	return c.store.Commit(c.generation, *cut).Wait()
}
