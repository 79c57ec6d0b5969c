package people

import (
	"context"
	"crypto"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/go-jose/go-jose/v4"
)

const (
	keyLife    = time.Hour        // after which a key must have been seen again, so that a withdrawn one stops working
	keyPause   = 10 * time.Second // between two requests for the keys, so that wrong tokens cannot flood the provider
	maxKeyText = 1 << 20          // bytes
)

// keySet caches the provider's signing keys. [oidc.RemoteKeySet] is not used, since it keeps a key until some signature fails.
type keySet struct {
	url    string
	client *http.Client
	now    func() time.Time

	fetching sync.Mutex
	last     atomic.Pointer[cachedKeys] // nil before the first request
}

// cachedKeys is the result of the requests so far. It is never changed.
type cachedKeys struct {
	oidc.StaticKeySet
	fetched time.Time     // the last success
	maxAge  time.Duration // from then until the keys are requested again
	tried   time.Time     // the last request
	failed  error         // of that request
}

// within reports whether less than d has passed since a time. A clock that was set back makes everything old.
func (k *keySet) within(since time.Time, d time.Duration) bool {
	age := k.now().Sub(since)
	return age >= 0 && age < d
}

// verify checks the signature of a token, and returns its payload. While the provider fails, the cached keys count until they are keyLife
// old; for all other tokens the error is then ErrUnreachable.
func (k *keySet) verify(ctx context.Context, token string) ([]byte, error) {
	if c := k.last.Load(); c != nil && k.within(c.fetched, c.maxAge) {
		if payload, err := c.VerifySignature(ctx, token); err == nil {
			return payload, nil
		}
	}
	c := k.refresh()
	payload, err := c.VerifySignature(ctx, token)
	if c.failed != nil && (err != nil || !k.within(c.fetched, keyLife)) {
		return nil, fmt.Errorf("%w: its keys: %w", ErrUnreachable, c.failed)
	}
	return payload, err
}

// refresh requests the keys, unless that was just done.
func (k *keySet) refresh() *cachedKeys {
	k.fetching.Lock()
	defer k.fetching.Unlock()
	var next cachedKeys
	if c := k.last.Load(); c != nil {
		if k.within(c.tried, keyPause) {
			return c
		}
		next = *c
	}
	keys, life, err := k.fetch()
	if next.tried, next.failed = k.now(), err; err == nil {
		next.PublicKeys, next.fetched, next.maxAge = keys, next.tried, life
	}
	k.last.Store(&next)
	return &next
}

// fetch has no context, since other requests wait for its result. The client has a timeout.
func (k *keySet) fetch() (keys []crypto.PublicKey, life time.Duration, err error) {
	req, err := http.NewRequest(http.MethodGet, k.url, nil)
	if err != nil {
		return nil, 0, err
	}
	req.Header.Set("Cache-Control", "no-cache")
	res, err := k.client.Do(req)
	if err != nil {
		return nil, 0, err
	}
	defer res.Body.Close()
	if res.StatusCode != http.StatusOK {
		return nil, 0, fmt.Errorf("%s answers %s", k.url, res.Status)
	}
	var set struct {
		Keys []json.RawMessage `json:"keys"`
	}
	if err := json.NewDecoder(io.LimitReader(res.Body, maxKeyText)).Decode(&set); err != nil {
		return nil, 0, fmt.Errorf("%s: %w", k.url, err)
	}
	for _, text := range set.Keys {
		var key jose.JSONWebKey
		// RFC 7517, section 5: keys that are not understood are ignored.
		if json.Unmarshal(text, &key) == nil && key.IsPublic() && key.Use != "enc" {
			keys = append(keys, key.Key)
		}
	}
	return keys, maxAge(res.Header), nil
}

// maxAge returns how long the provider lets its keys be cached, at most keyLife.
func maxAge(h http.Header) time.Duration {
	life := keyLife
	for directive := range strings.SplitSeq(strings.ToLower(strings.Join(h.Values("Cache-Control"), ",")), ",") {
		switch name, value, _ := strings.Cut(strings.TrimSpace(directive), "="); name {
		case "no-cache", "no-store":
			return 0
		case "max-age":
			if seconds, err := strconv.ParseUint(strings.Trim(value, `"`), 10, 32); err == nil {
				life = min(life, time.Duration(seconds)*time.Second)
			}
		}
	}
	return life
}

// signatureCheck is the [oidc.KeySet] for one token. It keeps the error, of which the verifier passes on only the text.
type signatureCheck struct {
	keys *keySet
	err  error
}

// VerifySignature implements [oidc.KeySet].
func (s *signatureCheck) VerifySignature(ctx context.Context, token string) (payload []byte, err error) {
	payload, s.err = s.keys.verify(ctx, token)
	return payload, s.err
}
