package fitonce

import (
	"crypto/sha256"
	"encoding/binary"
	"io"
	"sync"
)

// This file keeps the last results of slow fits to rows, by the hash of the rows:
//
//	var recent fitonce.Memo[*Model]
//	model, err := recent.Of(rows, fmt.Sprint(options), func() (*Model, error) { return fit(rows, options) })

// maxResults is the number of results that are kept.
const maxResults = 8

// Memo has the last results of one function. The zero value has none.
type Memo[T any] struct {
	mu      sync.Mutex // locked during a fit, so that the same fit is not made twice at the same time
	results []result[T]
}

type result[T any] struct {
	of    [sha256.Size]byte
	value T
}

// Of returns the result for the rows and the settings, and calls fit if it is not known. Errors are not kept. Callers share the result.
func (l *Memo[T]) Of(rows []float64, settings string, fit func() (T, error)) (T, error) {
	h := sha256.New()
	_, _ = io.WriteString(h, settings+"\n") // a hash has no errors
	_ = binary.Write(h, binary.LittleEndian, rows)
	key := [sha256.Size]byte(h.Sum(nil))
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, r := range l.results {
		if r.of == key {
			return r.value, nil
		}
	}
	value, err := fit()
	if err == nil {
		l.results = append(l.results[max(0, len(l.results)+1-maxResults):], result[T]{key, value})
	}
	return value, err
}
