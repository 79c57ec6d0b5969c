package server

import (
	"context"
	"errors"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
)

// listFiles returns [replica.Offer.Stored]: the sizes of the files that the experiment names, such as its network. It reads none of them.
func (d *driver) listFiles(lead context.Context) (map[string]uint64, error) {
	sizes := map[string]uint64{}
	for _, digest := range ledger.Files(d.exp.Spec) {
		content, size, err := d.node.OpenBlob(lead, digest)
		if errors.Is(err, blobs.ErrNotFound) {
			return nil, err
		} else if err != nil {
			return nil, &messages.UnreachableError{Err: err}
		}
		_ = content.Close() // nothing was read
		sizes[replica.BlobPrefix+digest.String()] = uint64(size)
	}
	return sizes, nil
}
