package runs

import (
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"testing/fstest"
)

// fixtures has a *fixture for each key of sharedRun.
var fixtures sync.Map

type fixture struct {
	once  sync.Once
	files fstest.MapFS // nil if the training has failed
}

// sharedRun returns the test's own copy of a run folder. Only the first test with a key calls train, which must create dir.
func sharedRun(t *testing.T, key string, train func(dir string)) string {
	t.Helper()
	stored, _ := fixtures.LoadOrStore(key, &fixture{})
	f := stored.(*fixture)
	f.once.Do(func() {
		dir := filepath.Join(t.TempDir(), "run")
		train(dir)
		f.files = inMemory(t, os.DirFS(dir))
	})
	if f.files == nil {
		t.Fatalf("the shared run %q has failed in another test", key)
	}
	dir := filepath.Join(t.TempDir(), "run")
	if err := os.CopyFS(dir, f.files); err != nil {
		t.Fatal(err)
	}
	return dir
}

// inMemory copies a folder, so that it outlives the test that has made it.
func inMemory(t *testing.T, folder fs.FS) fstest.MapFS {
	t.Helper()
	files := fstest.MapFS{}
	err := fs.WalkDir(folder, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := fs.ReadFile(folder, name)
		files[name] = &fstest.MapFile{Data: data}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}
