package server

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func (c *call) listData() (any, error) {
	out := []api.DataFile{}
	err := c.view(func(st *ledger.State) {
		for _, f := range st.Data() {
			users := c.mine(st.NeededBy(f.Hash))
			if len(users) > 0 || c.token.Experiments == "" {
				one := dataFileOf(f, users)
				one.Parts = nil
				out = append(out, one)
			}
		}
	})
	if err != nil {
		return nil, err
	}
	return list(c, "DataFile", out), nil
}

// mine returns those experiments for which the token is valid.
func (c *call) mine(names []string) []string {
	return slices.DeleteFunc(names, func(name string) bool { return !c.may(name) })
}

func dataFileOf(f ledger.File, users []string) api.DataFile {
	out := api.DataFile{Meta: api.Kind("DataFile"), Hash: f.Hash.String(), Bytes: f.Bytes, PartBytes: f.PartBytes, Folder: f.Folder,
		Whole: f.Whole(), Stored: f.Stored(), NeededBy: users, Changed: f.Changed}
	for _, d := range f.Parts {
		out.Parts = append(out.Parts, d.String())
	}
	return out
}

// hash returns the data file that the path names.
func (c *call) hash() (ledger.Digest, error) { return c.digestIn("hash", "data") }

func (c *call) getData() (any, error) {
	hash, err := c.hash()
	if err != nil {
		return nil, err
	}
	var f ledger.File
	var there bool
	var users []string
	if err := c.view(func(st *ledger.State) {
		f, there = st.DataFile(hash)
		users = c.mine(st.NeededBy(hash))
	}); err != nil {
		return nil, err
	}
	if !there {
		return nil, &api.Error{Code: api.NotFound, Message: fmt.Sprintf("no data sha256:%s", hash), Next: "`coordinator submit` uploads what an experiment reads"}
	}
	return dataFileOf(f, users), nil
}

func (c *call) putData() (any, error) {
	hash, err := c.hash()
	if err != nil {
		return nil, err
	}
	var in api.PutDataFile
	if err := decode(c.w, c.r, &in); err != nil {
		return nil, err
	}
	defer c.node.Blobs().Hold()()
	put := ledger.FilePut{Hash: hash, Bytes: in.Bytes, PartBytes: in.PartBytes, Folder: in.Folder, From: in.From}
	for i, text := range in.Parts {
		digest, err := blobs.ParseDigest(text)
		if err != nil {
			return nil, api.Errorf(api.Invalid, "parts[%d]: %v", i, err)
		}
		if err := c.mustHave(digest); err != nil {
			return nil, err
		}
		put.Parts = append(put.Parts, digest)
	}
	if _, err := c.apply(ledger.ID{}, put); err != nil {
		return nil, err
	}
	return c.getData()
}

// mustHave returns an error unless a blob is stored here or can be fetched from another coordinator. The caller must protect it from
// garbage collection until the entry that names it is applied.
func (c *call) mustHave(digest ledger.Digest) error {
	content, _, err := c.node.OpenBlob(c.r.Context(), digest)
	if err != nil {
		return &api.Error{Code: api.Conflict, Message: fmt.Sprintf("blob %s is not here: %v", digest, err), Next: "upload it first"}
	}
	return content.Close()
}

const (
	// dataLife is how long data are kept that no experiment needs, since the next experiment may need them.
	dataLife = 24 * time.Hour
	// shortLife is the same when the disk is full.
	shortLife = 10 * time.Minute
	// dataEvery is the time between two searches for such data.
	dataEvery = time.Minute
)

// dropData deletes data that were not needed for long enough.
func (s *Server) dropData(ctx context.Context, now time.Time) error {
	life := dataLife
	if errors.Is(s.node.Stats().Disk, blobs.ErrFull) {
		life = shortLife
	}
	var old []ledger.File
	if _, _, err := s.node.View(ctx, consensus.Leader, func(st *ledger.State) {
		for _, f := range st.Data() {
			if now.Sub(f.Changed) > life && len(st.NeededBy(f.Hash)) == 0 {
				old = append(old, f)
			}
		}
	}); err != nil {
		return err
	}
	for _, f := range old {
		out, err := s.node.Apply(ctx, ledger.ID{}, ledger.FileDelete{Hash: f.Hash, Index: f.Index})
		if err != nil {
			return err
		}
		if out.Err == nil { // otherwise an experiment needs it by now
			s.log.Info("deleted data that no experiment needs", "hash", f.Hash, "bytes", f.Bytes)
		}
	}
	return nil
}
