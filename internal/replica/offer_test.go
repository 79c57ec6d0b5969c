package replica

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"

	"github.com/fxamacker/cbor/v2"

	"github.com/kelvin-ebm/kelvin/internal/replica/datafiles"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

const network = "the content of a network"

var networkName = fmt.Sprintf("%s%x", BlobPrefix, sha256.Sum256([]byte(network)))

// blobSource answers every request for a blob with the same content or error.
type blobSource struct {
	datafiles.FileSource
	content string
	err     error
}

func (s blobSource) Blob(_ context.Context, _ string, w io.Writer) (int64, error) {
	n, _ := io.WriteString(w, s.content)
	return int64(n), s.err
}

// fetchNetwork returns the network as a replica gets it, or the error with which it cannot start.
func fetchNetwork(ctx context.Context, dir string, from blobSource) (string, error) {
	b := (&data{cache: &datafiles.Cache{Dir: dir}, from: from}).begin(ctx, new(Offer), new(Status))
	defer b.close()
	files, err := b.readStored(map[string]uint64{networkName: uint64(len(network))})
	if err != nil {
		return "", fmt.Errorf("%w: %w", b.why(), err)
	}
	return string(files[networkName]), nil
}

func TestANetworkIsFetchedOnce(t *testing.T) {
	dir := t.TempDir()
	for _, from := range []blobSource{{content: network}, {err: errors.New("asked again")}} {
		if got, err := fetchNetwork(t.Context(), dir, from); got != network || err != nil {
			t.Errorf("%q (%v), want %q", got, err, network)
		}
	}
}

func TestOnlyReplicasThatFetchSeeAnExperimentWithStoredFiles(t *testing.T) {
	const text = "seed: 1"
	for want, stored := range map[string]map[string]uint64{text: nil, tooOld: {networkName: 1}} {
		sent := Offer{Experiment: []byte(text), Stored: stored}.Encode()
		var earlier struct{ Experiment []byte }
		if err := cbor.Unmarshal(sent, &earlier); err != nil || string(earlier.Experiment) != want {
			t.Errorf("an earlier replica reads %q (%v), want %q", earlier.Experiment, err, want)
		}
		if offer, err := decodeOffer(sent); err != nil || string(offer.Experiment) != text || len(offer.Stored) != len(stored) {
			t.Errorf("this replica reads %+v (%v), want %q with %v", offer, err, text, stored)
		}
	}
}

func TestTheSecondFailedStartIsARefusal(t *testing.T) {
	noFolder := filepath.Join(t.TempDir(), "cache")
	if err := os.WriteFile(noFolder, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		name, dir string
		from      blobSource
		reason    string // "" if it never refuses
	}{
		{"a cache that cannot be written", noFolder, blobSource{content: network}, "folder for data"},
		{"a damaged file", t.TempDir(), blobSource{content: strings.ToUpper(network)}, "damaged"},
		{"an error that nobody has foreseen", t.TempDir(), blobSource{err: syscall.EMFILE}, syscall.EMFILE.Error()},
		{"no coordinator", t.TempDir(), blobSource{err: unavailable.err}, ""},
		{"a broken connection", t.TempDir(), blobSource{err: &net.OpError{Op: "read", Err: syscall.ECONNRESET}}, ""},
	} {
		t.Run(tc.name, func(t *testing.T) {
			_, failure := fetchNetwork(t.Context(), tc.dir, tc.from)
			synctest.Test(t, func(t *testing.T) {
				asker := &script{answers: []answer{work("a"), work("b"), work("a"), done(143, "")}}
				o := PoolOptions{Options: Options{ID: "7"}, Coordinators: asker, main: func(context.Context, Options) error { return failure }}
				if err := Pool(t.Context(), o); !errors.Is(err, ErrPreempted) {
					t.Fatal(err)
				}
				var want []string
				if tc.reason != "" {
					want = []string{"uid-a"}
				}
				before, last := asker.asked[2], asker.asked[3]
				if len(before.Refuses) > 0 || !slices.Equal(last.Refuses, want) || !strings.Contains(last.Reasons["uid-a"], tc.reason) {
					t.Errorf("it refuses %v, then %v with %q, want none, then %v with %q", before.Refuses, last.Refuses, last.Reasons, want, tc.reason)
				}
			})
		})
	}
}

func TestADamagedCacheIsTheFaultOfTheReplica(t *testing.T) {
	hash := strings.TrimPrefix(networkName, BlobPrefix)
	for _, tc := range []struct {
		name     string
		damage   func(cached, own string) error
		isBlamed bool
	}{
		{"a truncated file", func(cached, _ string) error { return os.Truncate(cached, 1) }, true},
		{"a file that another replica repairs", func(cached, _ string) error { return os.RemoveAll(filepath.Dir(cached)) }, true},
		{"an emptied cache", func(cached, _ string) error { return os.RemoveAll(filepath.Dir(filepath.Dir(cached))) }, false},
		{"a file of the user", func(_, own string) error { return os.Truncate(own, 1) }, false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			dir, from := t.TempDir(), blobSource{content: network}
			b := (&data{cache: &datafiles.Cache{Dir: dir}}).begin(t.Context(), new(Offer), new(Status))
			defer b.close()
			cached, err := b.fetch(singleBlob{from, uint64(len(network))}, hash, "rows")
			own := filepath.Join(t.TempDir(), "rows")
			if err := errors.Join(err, os.WriteFile(own, []byte(network), 0o600)); err != nil {
				t.Fatal(err)
			}
			first, second := mapFile(t, cached), mapFile(t, own)
			w := &worker{self: "7", brought: b, exp: Experiment{Verify: func() error { return errors.Join(first.Verify(), second.Verify()) }}}
			if err := tc.damage(cached, own); err != nil {
				t.Fatal(err)
			}
			failure := w.blameCache(errors.New("the loss is NaN"))
			if (failure != nil) != tc.isBlamed || errors.Is(w.cacheError(), errDamagedCache) != tc.isBlamed || tc.isBlamed && failure.Lost != "7" {
				t.Errorf("%+v and %v, want that the replica leaves: %t", failure, w.cacheError(), tc.isBlamed)
			}
			if got, err := fetchNetwork(t.Context(), dir, from); got != network || err != nil {
				t.Errorf("afterwards %q (%v), want %q", got, err, network)
			}
		})
	}
}

func mapFile(t *testing.T, path string) *files.Mapped {
	t.Helper()
	f, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	mapped, err := files.Map(f)
	if err != nil {
		t.Skip(err)
	}
	return mapped
}
