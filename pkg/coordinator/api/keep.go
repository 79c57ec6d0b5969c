package api

import (
	"context"
	"crypto/rand"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"
)

const (
	// keepEvery is the time between two requests of KeepBlobs, and the longest for one. A new leader removes nothing for ten seconds.
	keepEvery = 3 * time.Second
	// keptAtOnce is the number of digests in one request.
	keptAtOnce = 10_000
)

// KeepBlobs keeps blobs on the coordinators until release is called or ctx ends, even if their checkpoint is replaced or deleted meanwhile.
// Without it they are removed seconds later. It asks the leader again and again, and ignores failures: a blob that is gone is an error
// of [Client.Blob].
func (c *Client) KeepBlobs(ctx context.Context, digests []string) (release func()) {
	id := "r" + strings.ToLower(rand.Text())
	ask := func(ctx context.Context, method string) {
		for i, some := range slices.Collect(slices.Chunk(digests, keptAtOnce)) {
			var body any
			if method == http.MethodPut {
				body = map[string][]string{"digests": some}
			}
			ctx, cancel := context.WithTimeout(ctx, keepEvery)
			_, _ = call[struct{}](ctx, c, request{method: method, path: path("readers", fmt.Sprint(id, "-", i)), twice: true}, body)
			cancel()
		}
	}
	ask(ctx, http.MethodPut)
	keeping, stop := context.WithCancel(ctx)
	var renewing sync.WaitGroup
	renewing.Go(func() {
		ticker := time.NewTicker(keepEvery)
		defer ticker.Stop()
		for {
			select {
			case <-ticker.C:
				ask(keeping, http.MethodPut)
			case <-keeping.Done():
				return
			}
		}
	})
	return sync.OnceFunc(func() {
		stop()
		renewing.Wait()
		ask(ctx, http.MethodDelete)
	})
}
