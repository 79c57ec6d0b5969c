package api

import (
	"net/http"

	"github.com/kelvin-ebm/kelvin/internal/support/owner"
)

// withProofs returns a request that answers the challenge of a coordinator at an address, with the user's secret and the key of an
// authority, if the client has them. It has a proof even without them, so that the coordinator records the refusal.
func (c *Client) withProofs(r request, challenge, address string) (request, error) {
	secret, err := owner.Read()
	if err != nil { // then no coordinator of this user has it either
		secret = owner.New()
	}
	r.header = http.Header{owner.ProofHeader: {secret.Prove(challenge, address)}}
	if c.cfg.TLS != nil && len(c.cfg.TLS.Certificates) > 0 {
		proof, err := owner.ProveAuthority(c.cfg.TLS.Certificates[0], challenge, address)
		if err != nil {
			return r, err
		}
		r.header.Add(owner.ProofHeader, proof)
	}
	return r, nil
}
