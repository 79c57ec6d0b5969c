package datafiles

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/iotest"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// shelf replaces the coordinators: it stores files in parts, and counts the transfers.
type shelf struct {
	mu     sync.Mutex
	files  map[string]api.DataFile
	blobs  map[string][]byte
	in     int64 // bytes that came
	out    int64 // bytes that went out
	broken int   // the number of blobs that are still accepted; negative: no limit
}

func newShelf() *shelf {
	return &shelf{files: map[string]api.DataFile{}, blobs: map[string][]byte{}, broken: -1}
}

func (s *shelf) DataFile(_ context.Context, hash string) (api.DataFile, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f, there := s.files[hash]
	if !there {
		return f, api.Errorf(api.NotFound, "no file %s", hash)
	}
	return f, nil
}

func (s *shelf) PutDataFile(_ context.Context, hash string, p api.PutDataFile) (api.DataFile, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f := s.files[hash]
	if len(f.Parts) != int(p.From) {
		return f, api.Errorf(api.Conflict, "%d parts are there, not %d", len(f.Parts), p.From)
	}
	f.Hash, f.Bytes, f.PartBytes, f.Folder, f.Parts = hash, p.Bytes, p.PartBytes, p.Folder, append(f.Parts, p.Parts...)
	f.Stored = min(f.Bytes, uint64(len(f.Parts))*f.PartBytes)
	f.Whole = f.Stored == f.Bytes
	s.files[hash] = f
	return f, nil
}

func (s *shelf) PutBlob(_ context.Context, digest string, size int64, open func() (io.ReadCloser, error)) error {
	r, err := open()
	if err != nil {
		return err
	}
	defer r.Close()
	data, err := io.ReadAll(r)
	if err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.broken == 0 {
		return errors.New("the line broke")
	}
	s.broken--
	if sum := sha256.Sum256(data); hex.EncodeToString(sum[:]) != digest || int64(len(data)) != size {
		return errors.New("not what was announced")
	}
	s.in += size
	s.blobs[digest] = data
	return nil
}

func (s *shelf) Blob(_ context.Context, digest string, w io.Writer) (int64, error) {
	s.mu.Lock()
	data, there := s.blobs[digest]
	s.out += int64(len(data))
	s.mu.Unlock()
	if !there {
		return 0, api.Errorf(api.NotFound, "no blob %s", digest)
	}
	return io.Copy(w, bytes.NewReader(data))
}

func random(seed uint64, n int) []byte {
	rng := rand.New(rand.NewPCG(seed, seed))
	out := make([]byte, n)
	for i := range out {
		out[i] = byte(rng.Uint32())
	}
	return out
}

func write(t *testing.T, path string, data []byte) {
	t.Helper()
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, data, 0o644)); err != nil {
		t.Fatal(err)
	}
}

// put measures and uploads a file or a folder in small parts.
func put(t *testing.T, s *shelf, path string, part int64) api.DataFile {
	t.Helper()
	c, err := Open(path, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	f, err := c.Measure(t.Context(), part, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := Upload(t.Context(), s, c, f, nil); err != nil {
		t.Fatal(err)
	}
	return f
}

func get(t *testing.T, c *Cache, s *shelf, hash string) (path string, release func()) {
	t.Helper()
	path, release, err := c.Get(t.Context(), s, hash, "data/digits.npz")
	if err != nil {
		t.Fatal(err)
	}
	return path, release
}

func TestFileReachesEveryCacheOnce(t *testing.T) {
	data := random(1, 10_500)
	path := filepath.Join(t.TempDir(), "digits.npz")
	write(t, path, data)
	s := newShelf()
	f := put(t, s, path, 1000)
	put(t, s, path, 1000) // again, for another experiment
	if sum := sha256.Sum256(data); f.Hash != hex.EncodeToString(sum[:]) {
		t.Errorf("the file is called %s, want its SHA-256", f.Hash)
	}
	for range 3 {
		c := &Cache{Dir: filepath.Join(t.TempDir(), "cache")}
		for range 2 { // for two experiments
			path, release := get(t, c, s, f.Hash)
			if got, err := os.ReadFile(path); err != nil || !bytes.Equal(got, data) || filepath.Base(path) != "digits.npz" {
				t.Errorf("%s has other content (%v)", path, err)
			}
			release()
		}
	}
	if s.in != 10_500 || s.out != 3*10_500 {
		t.Errorf("%d bytes came and %d went out, want 10500 and 31500", s.in, s.out)
	}
}

func TestInterruptedUploadGoesOn(t *testing.T) {
	path := filepath.Join(t.TempDir(), "a.csv")
	write(t, path, random(2, 10_000))
	c, err := Open(path, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	f, err := c.Measure(t.Context(), 1000, nil)
	if err != nil {
		t.Fatal(err)
	}
	s := newShelf()
	s.broken = 2 * uploads
	if err := Upload(t.Context(), s, c, f, nil); err == nil || !strings.Contains(err.Error(), "the line broke") {
		t.Fatalf("upload over a broken line: %v", err)
	}
	s.broken = -1
	before, told := s.in, int64(0)
	var mu sync.Mutex
	if err := Upload(t.Context(), s, c, f, func(n int64) { mu.Lock(); told += n; mu.Unlock() }); err != nil {
		t.Fatal(err)
	}
	if sent := s.in - before; sent != 2000 || told != 10_000 {
		t.Errorf("%d bytes were sent again and %d told of, want the missing 2000 and all", sent, told)
	}
}

func TestChangedFileIsNotUploaded(t *testing.T) {
	path := filepath.Join(t.TempDir(), "a.csv")
	write(t, path, random(3, 3000))
	c, err := Open(path, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	f, err := c.Measure(t.Context(), 1000, nil)
	if err != nil {
		t.Fatal(err)
	}
	write(t, path, random(4, 3000))
	if err := Upload(t.Context(), newShelf(), c, f, nil); err == nil || !strings.Contains(err.Error(), "a.csv: changed while it was uploaded") {
		t.Errorf("upload of a file that changed: %v", err)
	}
}

func TestDamagedPartIsFetchedAnew(t *testing.T) {
	data := random(5, 10_500)
	path := filepath.Join(t.TempDir(), "a.npz")
	write(t, path, data)
	s := newShelf()
	f := put(t, s, path, 1000)
	c := &Cache{Dir: t.TempDir()}
	for name, spoil := range map[string]func([]byte) []byte{
		"a flipped bit":  func(b []byte) []byte { b[4500] ^= 4; return b },
		"a byte too few": func(b []byte) []byte { return b[:len(b)-1] },
		"bytes too many": func(b []byte) []byte { return append(b, 1, 2, 3) },
	} {
		path, release := get(t, c, s, f.Hash)
		release()
		write(t, path, spoil(bytes.Clone(data)))
		before := s.out
		path, release = get(t, c, s, f.Hash)
		release()
		if got, err := os.ReadFile(path); err != nil || !bytes.Equal(got, data) {
			t.Errorf("%s: the content is another afterwards (%v)", name, err)
		}
		if again := s.out - before; again > 1000 {
			t.Errorf("%s: %d bytes were fetched, want one part at most", name, again)
		}
	}
}

func TestFolderComesAsItIs(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "photos")
	want := map[string][]byte{"cat/1.png": random(6, 700), "cat/2.png": random(7, 1), "dog/1.png": nil, "dog-1.png": random(8, 3000)}
	for name, data := range want {
		write(t, filepath.Join(dir, name), data)
	}
	write(t, filepath.Join(dir, "cat", "Thumbs.db"), []byte("junk"))
	junk := func(name string) bool { return name == "Thumbs.db" }
	content, err := Open(dir, junk)
	if err != nil {
		t.Fatal(err)
	}
	if err := iotest.TestReader(io.NewSectionReader(content, 0, content.Bytes), streamOf(t, content)); err != nil {
		t.Error(err)
	}
	f, err := content.Measure(t.Context(), 512, nil)
	if err != nil {
		t.Fatal(err)
	}
	s := newShelf()
	if err := Upload(t.Context(), s, content, f, nil); err != nil {
		t.Fatal(err)
	}
	c := &Cache{Dir: t.TempDir()}
	for range 2 {
		path, release, err := c.Get(t.Context(), s, f.Hash, "photos/")
		if err != nil {
			t.Fatal(err)
		}
		release()
		found := 0
		for name, data := range want {
			if got, err := os.ReadFile(filepath.Join(path, name)); err != nil || !bytes.Equal(got, data) {
				t.Errorf("%s: %d bytes (%v), want %d", name, len(got), err, len(data))
			}
			found++
		}
		if _, err := os.Stat(filepath.Join(path, "cat", "Thumbs.db")); !errors.Is(err, os.ErrNotExist) || found != len(want) {
			t.Errorf("what was to be left out: %v", err)
		}
		write(t, filepath.Join(path, "cat/1.png"), random(9, 700)) // damaged: fetched again in the second round
	}
}

// unreliable is a shelf whose line breaks after some bytes, and whose unverified blobs have a flipped bit.
type unreliable struct {
	*shelf
	lasts int64  // number of bytes
	flips string // digest of the blob that is damaged
}

func (u unreliable) UnverifiedBlob(ctx context.Context, digest string, w io.Writer) (int64, error) {
	var blob bytes.Buffer
	if _, err := u.Blob(ctx, digest, &blob); err != nil {
		return 0, err
	}
	for _, f := range u.files {
		if int64(slices.Index(f.Parts, digest))*int64(f.PartBytes) >= u.lasts {
			return 0, errors.New("the line broke")
		}
	}
	if digest == u.flips {
		blob.Bytes()[blob.Len()/2] ^= 1
	}
	return io.Copy(w, &blob)
}

// Whatever part is damaged or the last to arrive, also one with the name of a file, the next attempt ends with the folder as it was sent.
func TestBrokenDownloadsOfAFolderAreRepaired(t *testing.T) {
	dir, s := t.TempDir(), newShelf()
	for i := range 4 {
		write(t, filepath.Join(dir, fmt.Sprint("shard-", i)), random(uint64(30+i), 90))
	}
	f := put(t, s, dir, 16)
	for i, digest := range f.Parts {
		for _, from := range []unreliable{{s, int64(16 * i), ""}, {s, int64(f.Bytes), digest}} {
			c := &Cache{Dir: t.TempDir()}
			path, release, err := c.Get(t.Context(), from, f.Hash, "shards")
			if broke := from.flips == ""; broke && err == nil {
				t.Fatalf("part %d: no error from a broken line", i)
			}
			before := s.out
			if err != nil {
				path, release = get(t, c, s, f.Hash)
			}
			release()
			if got := put(t, newShelf(), path, 16); got.Hash != f.Hash {
				t.Errorf("part %d, %+v: the folder has other content", i, from)
			}
			// A name of 7 bytes and its head may have been cut off, with the part in which they begin.
			if again, most := s.out-before, int64(f.Bytes)-from.lasts+3*16; from.flips == "" && again > most {
				t.Errorf("broken at part %d: %d bytes were fetched again, want at most %d", i, again, most)
			}
		}
	}
}

func TestACacheInARelativeFolderGivesAbsolutePaths(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "a", random(41, 100))
	s := newShelf()
	path, release := get(t, &Cache{Dir: "cache"}, s, put(t, s, "a", 1000).Hash)
	defer release()
	if _, err := os.Stat(path); err != nil || !filepath.IsAbs(path) {
		t.Errorf("%s (%v), want an absolute path", path, err)
	}
}

func TestPartsThatMakeAnotherFileAreRefused(t *testing.T) {
	path, s := filepath.Join(t.TempDir(), "a"), newShelf()
	write(t, path, random(40, 3000))
	f := put(t, s, path, 1000)
	s.files[f.Hash].Parts[1] = f.Parts[0]
	c := &Cache{Dir: t.TempDir()}
	if _, _, err := c.Get(t.Context(), s, f.Hash, "a"); err == nil || !strings.Contains(err.Error(), "its parts do not make the file") {
		t.Errorf("%v, want a refusal", err)
	}
	if _, err := os.Stat(filepath.Join(c.Dir, f.Hash)); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("%v, want no entry", err)
	}
}

// streamOf reads the whole stream in odd pieces.
func streamOf(t *testing.T, c *Content) []byte {
	out := make([]byte, c.Bytes)
	for at := 0; at < len(out); at += 37 {
		if n, err := c.ReadAt(out[at:min(at+37, len(out))], int64(at)); err != nil && err != io.EOF || n == 0 {
			t.Fatalf("at %d: %d, %v", at, n, err)
		}
	}
	return out
}

func TestUnpackStaysBelowItsFolder(t *testing.T) {
	head := func(name string, size byte) string {
		return string([]byte{byte(len(name)), 0, 0, 0, size, 0, 0, 0, 0, 0, 0, 0}) + name
	}
	for name, stream := range map[string]string{
		"a path upwards":    folderMark + head("../x", 1) + "a",
		"an absolute path":  folderMark + head("/x", 1) + "a",
		"a name twice":      folderMark + head("x", 1) + "a" + head("x", 1) + "b",
		"a name that turns": folderMark + head("a/../b", 1) + "a",
		"no name":           folderMark + head("", 1) + "a",
		"too short a file":  folderMark + head("x", 9) + "a",
		"another stream":    "PK\x03\x04 and so on and on",
	} {
		above := t.TempDir()
		if err := unpack(strings.NewReader(stream), filepath.Join(above, "dir")); err == nil {
			t.Errorf("%s: unpacked", name)
		}
		if left, _ := filepath.Glob(filepath.Join(above, "x")); len(left) > 0 {
			t.Errorf("%s: wrote %v", name, left)
		}
	}
}

func TestOldDataMakeRoom(t *testing.T) {
	s := newShelf()
	c := &Cache{Dir: t.TempDir(), Most: 2500}
	var files []api.DataFile
	for i := range 3 {
		path := filepath.Join(t.TempDir(), fmt.Sprint(i))
		write(t, path, random(uint64(10+i), 1000))
		files = append(files, put(t, s, path, 1000))
	}
	there := func() (out []bool) {
		for _, f := range files {
			_, err := os.Stat(filepath.Join(c.Dir, f.Hash))
			out = append(out, err == nil)
		}
		return out
	}
	_, first := get(t, c, s, files[0].Hash)
	_, second := get(t, c, s, files[1].Hash)
	if _, _, err := c.Get(t.Context(), s, files[2].Hash, "c"); !errors.Is(err, ErrNoRoom) {
		t.Errorf("a third file next to two that are in use: %v, want %v", err, ErrNoRoom)
	}
	first()
	second()
	old := time.Now().Add(-time.Hour)
	if err := os.Chtimes(filepath.Join(c.Dir, files[1].Hash), old, old); err != nil {
		t.Fatal(err)
	}
	_, third := get(t, c, s, files[2].Hash)
	third()
	if got := there(); !slices.Equal(got, []bool{true, false, true}) {
		t.Errorf("files left: %v, want the one gone that was not used for longest", got)
	}
}

// If two processes need a file at the same time, it is fetched once.
func TestProcessesShareACache(t *testing.T) {
	s := newShelf()
	path := filepath.Join(t.TempDir(), "a")
	write(t, path, random(20, 5000))
	f := put(t, s, path, 1000)
	dir := t.TempDir()
	var wait sync.WaitGroup
	for range 4 {
		wait.Go(func() {
			if _, release, err := (&Cache{Dir: dir}).Get(t.Context(), s, f.Hash, "a"); err != nil {
				t.Error(err)
			} else {
				release()
			}
		})
	}
	wait.Wait()
	if s.out != 5000 {
		t.Errorf("%d bytes were fetched, want 5000", s.out)
	}
	if _, err := files.TryLock(filepath.Join(dir, f.Hash+lockSuffix), false); err != nil {
		t.Errorf("a lock is left: %v", err)
	}
}

// A replica keeps its data while it trains, and the next one on the machine must not wait for that.
func TestDataInUseCanBeTakenAgain(t *testing.T) {
	s, dir := newShelf(), t.TempDir()
	for _, name := range []string{"a", "b"} {
		write(t, filepath.Join(dir, name), []byte(name))
	}
	file := put(t, s, rowset.List([]string{filepath.Join(dir, "b"), filepath.Join(dir, "a")}), 16)
	cache := &Cache{Dir: t.TempDir()}
	first, release := get(t, cache, s, file.Hash)
	defer release()
	second, release := get(t, cache, s, file.Hash)
	release()
	files, err := rowset.FindFiles(second, nil)
	if want := []string{filepath.Join(first, "00000-b"), filepath.Join(first, "00001-a")}; err != nil || !slices.Equal(files, want) {
		t.Errorf("files %v, %v, want %v in the order of the list", files, err, want)
	}
	if cache.drop(filepath.Dir(first)) {
		t.Error("data in use were dropped")
	}
}

func TestPartsGrowWithTheFile(t *testing.T) {
	for size, want := range map[int64]int64{0: minPartBytes, 200e6: minPartBytes, minPartBytes * maxParts: minPartBytes, minPartBytes*maxParts + 1: 2 * minPartBytes, maxBytes: maxPartBytes} {
		if got := PartBytes(size); got != want {
			t.Errorf("%d bytes in parts of %d, want %d", size, got, want)
		}
	}
}
