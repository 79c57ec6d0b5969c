package consensus

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft-wal/types"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// metaStore stores the list of segments for the write-ahead log, and raft's term and vote. These are a few hundred bytes, which are always
// written together. The file begins with the SHA-256 of the rest, since a wrong bit in a vote would break an election without being
// noticed.
type metaStore struct {
	path  string
	fresh bool // there was no file
	write writeFunc

	mu   sync.Mutex
	now  metaContent
	room reserve
}

// writeFunc replaces the content of a file.
type writeFunc func(path string, data []byte, perm fs.FileMode) error

type metaContent struct {
	Segments types.PersistentState
	Stable   map[string][]byte
}

var _ types.MetaStore = (*metaStore)(nil)

// openMeta reads the file, if there is one.
func openMeta(path string, write writeFunc) (*metaStore, error) {
	s := &metaStore{path: path, write: write, now: metaContent{Stable: map[string][]byte{}}, room: reserve{path: path + "-reserve"}}
	s.room.fill()
	data, err := files.ReadText(path)
	if errors.Is(err, fs.ErrNotExist) {
		s.fresh = true
		return s, nil
	}
	if err != nil {
		return nil, err
	}
	sum, body, found := bytes.Cut(data, []byte("\n"))
	if !found || string(sum) != metaSum(body) {
		return nil, fmt.Errorf("%w: %s: checksum does not match", ErrCorrupt, path)
	}
	if err := json.Unmarshal(body, &s.now); err != nil {
		return nil, fmt.Errorf("%w: %s: %w", ErrCorrupt, path, err)
	}
	return s, nil
}

func metaSum(body []byte) string {
	sum := sha256.Sum256(body)
	return hex.EncodeToString(sum[:])
}

// Load implements [types.MetaStore].
func (s *metaStore) Load(string) (types.PersistentState, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.now.Segments, nil
}

// CommitState implements [types.MetaStore].
func (s *metaStore) CommitState(segments types.PersistentState) error {
	return s.change(func(c *metaContent) { c.Segments = segments })
}

// GetStable implements [types.MetaStore].
func (s *metaStore) GetStable(key []byte) ([]byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.now.Stable[string(key)]), nil
}

// SetStable implements [types.MetaStore].
func (s *metaStore) SetStable(key, value []byte) error {
	return s.change(func(c *metaContent) { c.Stable[string(key)] = slices.Clone(value) })
}

func (s *metaStore) change(change func(*metaContent)) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	change(&s.now)
	body, err := json.Marshal(s.now)
	if err != nil {
		return err
	}
	return retryWhileCrowded(func() error {
		return s.room.write(func() error {
			return s.write(s.path, append([]byte(metaSum(body)+"\n"), body...), 0o600)
		})
	})
}

// crowdedTime is how long a write waits while too many files are open: connections that end free some of them.
const crowdedTime = 10 * time.Second

// retryWhileCrowded repeats a write while too many files are open, for at most crowdedTime: a node that cannot write its vote has to end.
func retryWhileCrowded(write func() error) error {
	for late := time.Now().Add(crowdedTime); ; time.Sleep(50 * time.Millisecond) {
		if err := write(); !files.Crowded(err) || time.Now().After(late) {
			return err
		}
	}
}

// Close implements [types.MetaStore]: no file is open between two writes.
func (s *metaStore) Close() error { return nil }
