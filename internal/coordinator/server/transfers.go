package server

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// digest returns the blob that the path names.
func (c *call) digest() (ledger.Digest, error) { return c.digestIn("digest", "blob") }

// digestIn reads a digest from a part of the path. Errors begin with what.
func (c *call) digestIn(part, what string) (ledger.Digest, error) {
	digest, err := blobs.ParseDigest(c.r.PathValue(part))
	if err != nil {
		return digest, api.Errorf(api.Invalid, "%s: %v", what, err)
	}
	return digest, nil
}

func (c *call) getBlob() (any, error) {
	digest, err := c.digest()
	if err != nil {
		return nil, err
	}
	if err := c.mayRead(digest); err != nil {
		if !c.node.Leads() { // this follower may not have the entry that names the blob yet
			return c.passOn()
		}
		return nil, err
	}
	if c.r.Method == http.MethodHead && !c.node.Blobs().Has(digest) {
		return nil, api.Errorf(api.NotFound, "no blob %s here", digest)
	}
	if c.node.Blobs().Hangs() && !c.node.Leads() {
		return c.passOn()
	}
	content, _, err := c.node.OpenBlob(c.r.Context(), digest)
	if err != nil {
		return nil, err
	}
	defer content.Close()
	c.w.Header().Set("Content-Type", "application/octet-stream")
	c.w.Header().Set("ETag", `"`+digest.String()+`"`)
	http.ServeContent(c.w, c.r, "", time.Time{}, content)
	return handled{}, nil
}

// mayRead checks that the token allows reading a blob: a token for some experiments only reads their blobs, and a replica only reads the
// data and the files that its experiments name, such as their networks.
func (c *call) mayRead(digest ledger.Digest) error {
	replica := c.token.Scope == ledger.Join
	if c.token.Experiments == "" && !replica {
		return nil
	}
	found := false
	err := c.view(func(st *ledger.State) {
		for _, f := range st.Data() {
			found = found || slices.Contains(f.Parts, digest) && len(c.mine(st.NeededBy(f.Hash))) > 0
		}
		switch {
		case found:
		case replica:
			name := []byte(samplejob.BlobPrefix + digest.String())
			for e := range st.All() {
				if found = (!e.Phase.Final() || len(e.Replicas) > 0) && bytes.Contains(e.Spec, name) && c.may(e.Name); found {
					break
				}
			}
		default:
			found = slices.ContainsFunc(st.Experiments(), func(e ledger.Experiment) bool {
				_, named := e.References()[digest]
				return named && c.may(e.Name)
			})
		}
	})
	if err == nil && !found {
		err = &api.Error{Code: api.Forbidden, Message: fmt.Sprintf("blob %s belongs to no experiment that token %s is for", digest, c.token.Name)}
	}
	return err
}

func (c *call) putBlob() (any, error) {
	digest, err := c.digest()
	if err != nil {
		return nil, err
	}
	size := c.r.ContentLength
	if size < 0 {
		e := api.Errorf(api.Invalid, "blob without a Content-Length")
		e.Status = http.StatusLengthRequired
		return nil, e
	}
	if size > blobs.Limit {
		e := api.Errorf(api.Invalid, "blob of %d bytes, want at most %d", size, int64(blobs.Limit))
		e.Status = http.StatusRequestEntityTooLarge
		return nil, e
	}
	leave, err := enter(c.uploads, "uploads")
	if err != nil {
		return nil, err
	}
	defer leave()
	// If the blob is already here, its body is not read, so that the client need not send it.
	if err := c.node.Blobs().Put(c.r.Context(), digest, size, c.r.Body); err != nil {
		return nil, err
	}
	return nil, c.node.SpreadBlob(c.r.Context(), digest)
}

// enter takes one of a limited number of places. Call leave at the end.
func enter(places chan struct{}, what string) (leave func(), err error) {
	select {
	case places <- struct{}{}:
		return func() { <-places }, nil
	default:
		return nil, &api.Error{Code: api.Unavailable, Message: fmt.Sprintf("more than %d %s at once", cap(places), what), Next: "try again"}
	}
}

func (c *call) backup() (any, error) {
	blobs, err := c.number("blobs", 1)
	if err != nil {
		return nil, err
	}
	c.w.Header().Set("Content-Type", "application/x-tar")
	c.w.Header().Set("Trailer", api.EndTrailer)
	out := &counter{Writer: c.w}
	write := c.node.Backup
	if blobs == 0 {
		write = c.backupState
	}
	if err := write(c.r.Context(), out); err != nil {
		if out.n == 0 {
			c.w.Header().Del("Trailer")
			return nil, err
		}
		c.log.Error("backup", "error", err, "bytes", out.n)
		return handled{}, nil // the missing trailer tells the client that the answer is incomplete
	}
	c.w.Header().Set(api.EndTrailer, "whole")
	return handled{}, nil
}

// backupState writes a backup without blobs.
func (c *call) backupState(ctx context.Context, w io.Writer) error {
	moment, open, release, err := c.moment(ctx)
	if err != nil {
		return fmt.Errorf("backup: %w", err)
	}
	defer release()
	moment.Named = nil
	return moment.WriteTar(ctx, w, open)
}

type counter struct {
	io.Writer
	n int64
}

func (c *counter) Write(p []byte) (int, error) {
	n, err := c.Writer.Write(p)
	c.n += int64(n)
	return n, err
}

func (c *call) restore() (any, error) {
	if err := c.node.RestoreFrom(c.r.Context(), c.r.Body, c.r.URL.Query().Get("force")); err != nil {
		return nil, err
	}
	out := api.Restored{Meta: api.Kind("Restored")}
	_, _, err := c.node.View(c.r.Context(), consensus.Stale, func(st *ledger.State) {
		id, _, _ := st.Cluster()
		out.Cluster, out.Experiments = id.String(), len(st.Experiments())
	})
	return result(out, err)
}
