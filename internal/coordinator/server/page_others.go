package server

import (
	"context"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// This file lets a page outlive its coordinator. The stream names all coordinators. A page that was loaded from the address that one of
// them advertises may read the stream of each other one, with a bearer token. Any other page only links to them.

// coordinatorsHeader, of the stream's answer, has the origins of the coordinators: NAME=ORIGIN&…
const coordinatorsHeader = "Kelvin-Coordinators"

var hostForm = lazyregexp.New(`^[a-z0-9._:\[\]-]+$`) // nothing that ends a source in a page's policy

// listOrigins returns the addresses of the coordinators as browsers spell them, by name.
func (s *Server) listOrigins(ctx context.Context) url.Values {
	origins := url.Values{}
	_, _, _ = s.node.View(ctx, consensus.Stale, func(st *ledger.State) { // Without an answer the page knows no others.
		for _, node := range st.Nodes() {
			u, err := url.Parse(strings.ToLower(node.API))
			if err != nil || !hostForm.MatchString(u.Host) {
				continue
			}
			if usual, isWeb := map[string]string{"http": ":80", "https": ":443"}[u.Scheme]; isWeb {
				origins.Set(node.Name, u.Scheme+"://"+strings.TrimSuffix(u.Host, usual))
			}
		}
	})
	return origins
}

// listReachable returns the origins that the page of a request may connect to. The page needs no token, so one that is asked for by
// another name, such as that of a load balancer, is not told the coordinators' addresses.
func (s *Server) listReachable(r *http.Request) (all []string) {
	for _, origin := range s.listOrigins(r.Context()) {
		all = append(all, origin...)
	}
	if !slices.Contains(all, "http://"+r.Host) && !slices.Contains(all, "https://"+r.Host) {
		return nil
	}
	slices.Sort(all)
	return all
}

// admitPage lets the page of another coordinator read the stream, and reports whether it has answered the request. Cookies are not admitted.
func (s *Server) admitPage(w http.ResponseWriter, r *http.Request) (answered bool) {
	origin := r.Header.Get("Origin")
	if r.URL.Path != dashboard.StreamPath || origin == "" {
		return false
	}
	for _, known := range s.listOrigins(r.Context()) {
		if known[0] != origin {
			continue
		}
		h := w.Header()
		h.Set("Access-Control-Allow-Origin", origin)
		h.Set("Access-Control-Allow-Headers", "Authorization")
		h.Set("Access-Control-Expose-Headers", coordinatorsHeader)
		h.Set("Vary", "Origin")
		if answered = r.Method == http.MethodOptions; answered {
			w.WriteHeader(http.StatusNoContent)
		}
		break
	}
	return answered
}
