package dashboard

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"net/http"
	"net/url"
	"strings"
)

// Headers between the page and [Hub.Handler]. A cookie would not do, since browsers send it to every port of the machine.
const (
	keyHeader     = "Kelvin-Key"     // of the page's requests
	ticketsHeader = "Kelvin-Tickets" // of the stream's answer, also of a refusal: RUN=TICKET&…; a coordinator sends none
)

// Key returns the secret that [Hub.Handler] demands, since every user of the machine can reach its port. The page takes it from its link,
// /ui#edit=KEY; other clients send it as a bearer token. It is random, unless [Hub.AllowNotes] has set it.
func (h *Hub) Key() string { return h.key }

// AllowNotes makes key the hub's [Hub.Key], and lets those who have it write notes and tags. Without it, or with an empty key, notes cannot
// be written. Call it before the page is served.
func (h *Hub) AllowNotes(key string) {
	if h.notes = key != ""; h.notes {
		h.key = key
	}
}

func same(a, b string) bool { return hmac.Equal([]byte(a), []byte(b)) }

func (h *Hub) hasKey(r *http.Request) bool {
	return same(r.Header.Get(keyHeader), h.key) || same(strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer "), h.key)
}

// withKey returns a handler that refuses requests without the key.
func (h *Hub) withKey(serve http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if h.hasKey(r) {
			serve(w, r)
		} else {
			refuseStranger(w)
		}
	}
}

func refuseStranger(w http.ResponseWriter) {
	w.Header().Set(ticketsHeader, "")
	refuse(w, &failure{http.StatusForbidden, errors.New("this page needs its key: open the whole link that the program printed")})
}

// ticket returns what opens the files of one run in a link, which can have no header. It is not the key, since a script in a run's report
// can read its own address.
func (h *Hub) ticket(run string) string {
	mac := hmac.New(sha256.New, []byte(h.key))
	mac.Write([]byte(run))
	return base64.RawURLEncoding.EncodeToString(mac.Sum(nil))
}

// tickets returns the value of ticketsHeader.
func (h *Hub) tickets(runs []string) string {
	all := url.Values{}
	for _, run := range runs {
		all.Set(run, h.ticket(run))
	}
	return all.Encode()
}
