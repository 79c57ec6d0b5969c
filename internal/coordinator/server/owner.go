package server

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"net/http"
	"os"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/support/owner"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// keepOutStrangers makes the ports for other coordinators demand the user's secret if they have no certificates, and returns who may get
// the first token. Coordinators that listen beyond loopback, with Insecure, are on machines that do not share a secret, unless it is named.
func (cfg *Config) keepOutStrangers() (owners, error) {
	needs := func(listen string) bool {
		return listen != "" && (isLoopback(listen) || cfg.Insecure && os.Getenv(owner.Variable) != "")
	}
	node, routes := &cfg.Consensus, cfg.NATS.Cluster
	forPeers := node.TLS == nil && needs(node.Peer.Listen)
	forRoutes := routes != nil && routes.TLS == nil && needs(routes.Listen)
	secret, err := owner.Ensure()
	if err != nil {
		err = fmt.Errorf("the secret of this user's coordinators: %w; %s names another file", err, owner.Variable)
		if forPeers && (node.Join != "" || node.Expect > 1) {
			return owners{}, err
		}
		if forPeers || forRoutes {
			cfg.Log.Warn("no other coordinator can connect", "error", err)
		}
		secret = owner.New()
	}
	known := owners{secret: secret}
	if node.TLS != nil && node.TLS.Server != nil {
		known.authorities = node.TLS.Server.ClientCAs
	}
	both, err := secret.TLS()
	if err != nil {
		return owners{}, err
	}
	if forPeers {
		client := owner.ExplainStrangers(both)
		node.TLS = &consensus.TLS{Server: both, Client: func() *tls.Config { return client }}
	}
	if forRoutes {
		secured := *routes // the caller's stays as it is
		secured.TLS = both
		cfg.NATS.Cluster = &secured
	}
	return known, nil
}

// isLoopback reports whether only this machine can reach host:port.
func isLoopback(address string) bool {
	host, _, _ := net.SplitHostPort(address)
	return host == "localhost" || net.ParseIP(host).IsLoopback()
}

// owners are those who get the first token without showing its file. The zero value is nobody.
type owners struct {
	secret      owner.Secret   // of the user who runs this coordinator
	authorities *x509.CertPool // that sign the certificates of coordinators; nil without certificates
}

// bootstrapPath is where the first token is exchanged.
const bootstrapPath = "/v1/tokens/bootstrap"

// errNotOwner refuses the first token to a client.
var errNotOwner = &api.Error{Code: api.Unauthorized, Message: "the first token is only for the user who started this coordinator, on its machine, or for one who has ca-key.pem beside the file of --ca",
	Next: "give --token-file with admin-token of the first leader's data directory"}

// checkProof demands a proof from a client that asks for the first token without a token, and marks the request with byOwner. The
// coordinator that the client has reached does so, since the leader may have another user and another challenge.
func (c *call) checkProof() error {
	if c.route.path != bootstrapPath || c.bearer() != "" || c.r.Header.Get(consensus.ForwardedBy) != "" {
		return nil
	}
	address := ""
	if local, ok := c.r.Context().Value(http.LocalAddrContextKey).(net.Addr); ok && c.r.TLS == nil {
		address = local.String()
	}
	proofs := c.r.Header.Values(owner.ProofHeader)
	if slices.ContainsFunc(proofs, func(proof string) bool {
		return c.owners.secret.Accepts(proof, c.challenge, address) || owner.AcceptsAuthority(c.owners.authorities, proof, c.challenge, address)
	}) {
		c.r.Header.Set(byOwner, "1")
		return nil
	}
	if err := c.take(c.address()); err != nil {
		return err
	}
	c.silent = len(proofs) == 0 // every owner begins with this request
	c.w.Header().Set(owner.ChallengeHeader, c.challenge)
	return errNotOwner
}
