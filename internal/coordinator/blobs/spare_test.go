package blobs

import (
	"bytes"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

func TestWhichUnnamedBlobsAreSpare(t *testing.T) {
	data := []byte("content")
	d := digestOf(data)
	pinned := func(t *testing.T, s *Store) {
		if err := s.PutPinned(t.Context(), d, int64(len(data)), bytes.NewReader(data)); err != nil {
			t.Fatal(err)
		}
	}
	for _, tc := range []struct {
		name  string
		after func(t *testing.T, s *Store, reopen func() *Store) *Store // an upload
		spare bool
	}{
		{"an upload", func(_ *testing.T, s *Store, _ func() *Store) *Store { return s }, false},
		{"an old upload", func(_ *testing.T, s *Store, _ func() *Store) *Store { time.Sleep(defaultGrace); return s }, true},
		{"a claimed upload", func(_ *testing.T, s *Store, _ func() *Store) *Store { s.Claim(d); return s }, true},
		{"an upload that a checkpoint had too", func(t *testing.T, s *Store, _ func() *Store) *Store { pinned(t, s); s.Require(d); return s }, false},
		{"two uploads and one entry", func(t *testing.T, s *Store, _ func() *Store) *Store { putBytes(t, s, data); s.Claim(d); return s }, false},
		{"a file of a checkpoint", func(t *testing.T, s *Store, _ func() *Store) *Store { s.Claim(d); pinned(t, s); return s }, true},
		{"one that is read", func(_ *testing.T, s *Store, _ func() *Store) *Store { s.Claim(d); s.Pin(d); return s }, false},
		{"what a restart finds", func(_ *testing.T, _ *Store, reopen func() *Store) *Store { return reopen() }, false},
		{"what a restart recognizes", func(_ *testing.T, _ *Store, reopen func() *Store) *Store { s := reopen(); s.Recognize(d); return s }, true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				m := newMemFS()
				open := func() *Store { return openStore(t, Config{FS: m}) }
				s := open()
				putBytes(t, s, data)
				s = tc.after(t, s, open)
				mark, spare := s.Mark(), s.Spare(func(ledger.Digest) bool { return false })
				if _, err := s.Discard([]ledger.Digest{d}, mark); err != nil || len(spare) == 1 != tc.spare || s.Has(d) == tc.spare {
					t.Errorf("%d spare, still here: %t (%v); want spare: %t", len(spare), s.Has(d), err, tc.spare)
				}
			})
		})
	}
}

// The leader may pin and send a blob just after it has answered that it does not need it.
func TestABlobThatIsUsedAgainIsNotDiscarded(t *testing.T) {
	s, data := openStore(t, Config{FS: newMemFS()}), []byte("content")
	d := putBytes(t, s, data)
	s.Claim(d)
	mark := s.Mark()
	if err := s.PutPinned(t.Context(), d, int64(len(data)), bytes.NewReader(data)); err != nil {
		t.Fatal(err)
	}
	if n, err := s.Discard([]ledger.Digest{d}, mark); n != 0 || err != nil || !s.Has(d) {
		t.Errorf("%d removed (%v), want none", n, err)
	}
}
