package backups

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// cluster is a state with blobs, without coordinators.
type cluster struct {
	t     *testing.T
	state *ledger.State
	blobs map[ledger.Digest][]byte
	asked []string // contents that were opened
}

func newCluster(t *testing.T) *cluster {
	c := &cluster{t: t, state: ledger.New(), blobs: map[ledger.Digest][]byte{}}
	c.do(ledger.ID{}, ledger.ClusterInit{Cluster: ledger.ID{1}, Secret: [32]byte{2}})
	return c
}

func (c *cluster) do(exp ledger.ID, cmd ledger.Command) {
	c.t.Helper()
	data, err := ledger.Encode(ledger.Entry{Exp: exp, At: time.Now(), Command: cmd})
	if err != nil {
		c.t.Fatal(err)
	}
	if out := c.state.Apply(c.state.Index()+1, data); out.Err != nil {
		c.t.Fatal(out.Err)
	}
}

// names adds an experiment that names a file.
func (c *cluster) names(exp byte, content string) {
	d := ledger.Digest(sha256.Sum256([]byte(content)))
	c.blobs[d] = []byte(content)
	c.do(ledger.ID{exp}, ledger.ExpCreate{Name: fmt.Sprint("e", exp), Spec: fmt.Appendf(nil, "model: blob:%s", d), Steps: 1, Shards: 1, CutEvery: time.Second})
}

func (c *cluster) drop(exp byte) {
	c.do(ledger.ID{exp}, ledger.ExpPhase{Phase: ledger.Cancelled})
	c.do(ledger.ID{exp}, ledger.ExpDelete{})
}

func (c *cluster) open(_ context.Context, d ledger.Digest) (io.ReadCloser, int64, error) {
	data, there := c.blobs[d]
	if !there {
		return nil, 0, errors.New("no such blob")
	}
	c.asked = append(c.asked, string(data))
	return io.NopCloser(bytes.NewReader(data)), int64(len(data)), nil
}

// at is the present moment with another time.
func (c *cluster) at(day int) Moment {
	m := Of(c.state)
	m.Manifest.At = time.Date(2026, 1, day, 3, 0, 0, 0, time.UTC)
	return m
}

func (c *cluster) add(f *Folder, day int) Added {
	c.t.Helper()
	a, err := f.Add(c.t.Context(), c.at(day), c.open)
	if err != nil {
		c.t.Fatal(err)
	}
	return a
}

func namesIn(t *testing.T, dir string) string {
	t.Helper()
	all, err := List(dir)
	if err != nil {
		t.Fatal(err)
	}
	var out []string
	for _, one := range all {
		out = append(out, one.Name[8:10])
	}
	return strings.Join(out, " ")
}

func blobsOf(t *testing.T, dir string) int {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, blobsIn, "??", "*"))
	if err != nil {
		t.Fatal(err)
	}
	return len(files)
}

// A folder takes only what is new, and gives each backup back whole: as a tar that a cluster restores.
func TestFolderTakesWhatIsNew(t *testing.T) {
	c, dir := newCluster(t), filepath.Join(t.TempDir(), "backups")
	f, err := Create(dir, 0, nil)
	if err != nil {
		t.Fatal(err)
	}
	c.names(1, "first")
	c.add(f, 1)
	c.names(2, "second one")
	c.asked = nil
	if a := c.add(f, 2); a.Blobs != 1 || a.Bytes != 10 || !slices.Equal(c.asked, []string{"second one"}) {
		t.Errorf("%+v with %q, want the new blob alone", a, c.asked)
	}
	for _, tc := range []struct {
		path        string
		experiments int
	}{{dir, 2}, {filepath.Join(dir, "2026-01-01T03-00-00Z"), 1}} {
		in, name, err := Find(tc.path)
		if err != nil {
			t.Fatal(err)
		}
		m, open, err := Read(in, name)
		if err != nil {
			t.Fatal(err)
		}
		var tar bytes.Buffer
		if err := m.WriteTar(t.Context(), &tar, open); err != nil {
			t.Fatal(err)
		}
		if size, err := m.TarSize(t.Context(), open); err != nil || size != int64(tar.Len()) {
			t.Errorf("size %d, %v, want %d", size, err, tar.Len())
		}
		back, _, err := VerifyTar(&tar)
		if err != nil {
			t.Fatal(err)
		}
		state, err := ledger.Restore(back.State)
		if err != nil || len(state.Experiments()) != tc.experiments || len(back.Named) != tc.experiments {
			t.Errorf("%s: %v, %d blobs, want %d experiments", tc.path, err, len(back.Named), tc.experiments)
		}
	}
	if _, err := f.Add(t.Context(), func() Moment { c.names(3, "x"); clear(c.blobs); return c.at(3) }(), c.open); err == nil || namesIn(t, dir) != "01 02" {
		t.Errorf("a backup without a blob: %v, %s", err, namesIn(t, dir))
	}
	info, err := os.Stat(filepath.Join(dir, "2026-01-01T03-00-00Z", stateFile))
	if err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("%v, %v: it holds the secrets of the cluster", info, err)
	}
}

// Old backups go with the blobs that they alone had. A clock that jumped does not cost the last three.
func TestFolderForgetsOldBackups(t *testing.T) {
	c, dir := newCluster(t), t.TempDir()
	f, err := Create(dir, 0, nil)
	if err != nil {
		t.Fatal(err)
	}
	c.names(1, "first")
	c.add(f, 1)
	c.drop(1)
	c.names(2, "second")
	for day := 2; day <= 6; day++ {
		c.add(f, day)
	}
	prune := func(keep time.Duration) {
		t.Helper()
		if _, err := f.Prune(t.Context(), keep); err != nil {
			t.Fatal(err)
		}
	}
	prune(4 * 24 * time.Hour)
	if got := namesIn(t, dir); got != "02 03 04 05 06" {
		t.Errorf("%s are left", got)
	}
	m := c.at(1)
	m.Manifest.At = time.Date(2091, 1, 7, 0, 0, 0, 0, time.UTC)
	if _, err := f.Add(t.Context(), m, c.open); err != nil {
		t.Fatal(err)
	}
	prune(24 * time.Hour)
	if got := namesIn(t, dir); got != "05 06 07" {
		t.Errorf("%s are left, want three", got)
	}
	if n := blobsOf(t, dir); n != 2 { // as long as another process may just have written it
		t.Errorf("%d blobs", n)
	}
}

// A file that rots on the disk is found, and comes again with the next backup.
func TestDamagedBlobsComeAgain(t *testing.T) {
	c, dir := newCluster(t), t.TempDir()
	f, err := Create(dir, 0, nil)
	if err != nil {
		t.Fatal(err)
	}
	c.names(1, "first")
	c.names(2, "second")
	name := c.add(f, 1).Name
	files, _ := filepath.Glob(filepath.Join(dir, blobsIn, "??", "*"))
	if err := os.WriteFile(files[0], []byte("other"), 0o600); err != nil {
		t.Fatal(err)
	}
	m, open, err := Read(dir, name)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := m.Verify(t.Context(), open); !errors.Is(err, ErrDamaged) || !strings.Contains(err.Error(), "1 of 2 blobs") {
		t.Errorf("verified: %v", err)
	}
	if broken, err := f.Check(t.Context()); err != nil || !slices.Equal(broken, []string{name}) {
		t.Errorf("%v, %v, want %s broken", broken, err, name)
	}
	c.add(f, 2)
	if _, err := m.Verify(t.Context(), open); err != nil {
		t.Errorf("after the next backup: %v", err)
	}
	if broken, err := f.Check(t.Context()); err != nil || len(broken) > 0 {
		t.Errorf("%v, %v, want none broken", broken, err)
	}
}

func TestDamagedTarsAreRefused(t *testing.T) {
	c := newCluster(t)
	c.names(1, "first content")
	var tar bytes.Buffer
	if err := c.at(1).WriteTar(t.Context(), &tar, c.open); err != nil {
		t.Fatal(err)
	}
	for _, spoil := range []func([]byte) []byte{
		func(b []byte) []byte { return b[:1000] },
		func(b []byte) []byte { return b[:len(b)-2000] },
		func(b []byte) []byte { b[bytes.Index(b, []byte("first content"))] ^= 1; return b },
		func(b []byte) []byte { b[bytes.Index(b, []byte("KLVNSTAT"))+20] ^= 1; return b },
		func([]byte) []byte { return []byte("no backup") },
	} {
		if _, _, err := VerifyTar(bytes.NewReader(spoil(bytes.Clone(tar.Bytes())))); !errors.Is(err, ErrDamaged) {
			t.Errorf("%v, want ErrDamaged", err)
		}
	}
}

// A cluster neither replaces nor prunes the backups of another, and nobody chooses between them in silence.
func TestFolderOfTwoClusters(t *testing.T) {
	old, dir := newCluster(t), t.TempDir()
	f, err := Create(dir, 0, nil)
	if err != nil {
		t.Fatal(err)
	}
	old.names(1, "thesis")
	for day := 1; day <= 5; day++ {
		old.add(f, day)
	}
	rebuilt := &cluster{t: t, state: ledger.New()}
	rebuilt.do(ledger.ID{}, ledger.ClusterInit{Cluster: ledger.ID{7}, Secret: [32]byte{8}})
	if a := rebuilt.add(f, 5); a.Name != "2026-01-05T03-00-01Z" {
		t.Errorf("a backup of the same second is called %s", a.Name)
	}
	for day := 6; day <= 9; day++ {
		rebuilt.add(f, day)
	}
	if _, err := f.Prune(t.Context(), time.Hour); err != nil || namesIn(t, dir) != "01 02 03 04 05 07 08 09" {
		t.Errorf("%s are left, %v; want all of the old cluster and three of the new", namesIn(t, dir), err)
	}
	_, _, err = Find(dir)
	for _, want := range []string{"2026-01-05T03-00-00Z (cluster " + ledger.ID{1}.String() + ", 1 experiment)", "2026-01-09T03-00-00Z (cluster " + ledger.ID{7}.String() + ", 0 experiments)"} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %s", err, want)
		}
	}
}

func TestDamagedBackupsAreSkippedAndReported(t *testing.T) {
	write := func(text string) func(string) error {
		return func(path string) error { return os.WriteFile(filepath.Join(path, head), []byte(text), 0o600) }
	}
	for _, tc := range []struct {
		name  string
		spoil func(path string) error
		blobs int // after pruning: that of the damaged backup stays if its state does
	}{
		{"no manifest", func(path string) error { return os.Remove(filepath.Join(path, head)) }, 1},
		{"no state", func(path string) error { return os.Remove(filepath.Join(path, stateFile)) }, 0},
		{"half a manifest", write(`{"version": 1, "clu`), 1},
		{"an empty manifest", write(`{}`), 1},
		{"a file", func(path string) error { return errors.Join(os.RemoveAll(path), os.WriteFile(path, nil, 0o600)) }, 0},
	} {
		t.Run(tc.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c, dir := newCluster(t), t.TempDir()
				f, err := Create(dir, 0, nil)
				if err != nil {
					t.Fatal(err)
				}
				c.names(1, "first")
				spoilt := c.add(f, 1).Name
				c.drop(1)
				interrupted := filepath.Join(dir, removing, "rest")
				if err := errors.Join(tc.spoil(filepath.Join(dir, spoilt)), os.MkdirAll(interrupted, 0o700)); err != nil {
					t.Fatal(err)
				}
				for day := 2; day <= 5; day++ {
					c.add(f, day)
				}
				time.Sleep(24 * time.Hour) // beyond the grace period of blobs
				if _, err := f.Prune(t.Context(), time.Hour); err != nil || namesIn(t, dir) != "03 04 05" || blobsOf(t, dir) != tc.blobs {
					t.Errorf("%s and %d blobs are left, %v; want 03 04 05 and %d", namesIn(t, dir), blobsOf(t, dir), err, tc.blobs)
				}
				if _, err := os.Stat(filepath.Dir(interrupted)); err == nil {
					t.Error("the rest of an interrupted deletion is still there")
				}
				if _, name, err := Find(dir); err != nil || name != "2026-01-05T03-00-00Z" {
					t.Errorf("found %s, %v", name, err)
				}
				if faults := Damaged(dir); len(faults) != 1 || !errors.Is(faults[0], ErrDamaged) || !strings.Contains(faults[0].Error(), spoilt) {
					t.Errorf("%v, want one that names %s", faults, spoilt)
				}
			})
		})
	}
}
