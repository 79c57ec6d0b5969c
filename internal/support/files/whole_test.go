package files

import (
	"archive/zip"
	"bufio"
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"testing/iotest"
)

// sparse returns the path of a file that begins with a text, and has zeros up to a size.
func sparse(t *testing.T, head string, size int64) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "file")
	if err := errors.Join(os.WriteFile(path, []byte(head), 0o600), os.Truncate(path, size)); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestLargeFilesAreRefusedUnread(t *testing.T) {
	const size = 6 << 30
	path := sparse(t, "", size)
	for want, read := range map[string]func(string) ([]byte, error){
		"want at most 268435456": ReadText, "want at most 2147483648": ReadModel, "not a valid zip file": ReadZip, "no safetensors file": ReadSafetensors,
	} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, err := read(path)
		runtime.ReadMemStats(&after)
		if err == nil || !strings.Contains(err.Error(), path) || !strings.Contains(err.Error(), "6442450944 bytes") || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want the path, the size and %q", err, want)
		}
		if allocated := after.TotalAlloc - before.TotalAlloc; allocated > smallFile {
			t.Errorf("%s: after allocating %d bytes", want, allocated)
		}
	}
}

func TestLargeFilesOfTheRightFormatAreRead(t *testing.T) {
	const size = smallFile + 1
	if content, err := ReadSafetensors(sparse(t, "\x02\x00\x00\x00\x00\x00\x00\x00{}", size)); err != nil || len(content) != size {
		t.Errorf("weights: %d bytes, %v", len(content), err)
	}
	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	member, err := w.CreateHeader(&zip.FileHeader{Name: "0", Method: zip.Store})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := member.Write(make([]byte, size)); err != nil || w.Close() != nil {
		t.Fatal(err)
	}
	if content, err := ReadZip(sparse(t, archive.String(), int64(archive.Len()))); err != nil || !bytes.Equal(content, archive.Bytes()) {
		t.Errorf("archive: %d bytes, %v", len(content), err)
	}
}

func TestTheLimitIsExact(t *testing.T) {
	const limit = 5000
	for _, size := range []int{0, bytes.MinRead, limit, limit + 1} {
		text := strings.Repeat("x", size)
		fromFile, fileErr := ReadWhole(sparse(t, text, int64(size)), limit)
		fromStream, streamErr := ReadAll(iotest.DataErrReader(strings.NewReader(text)), limit)
		if size > limit && (!errors.Is(fileErr, ErrTooLarge) || !errors.Is(streamErr, ErrTooLarge)) {
			t.Errorf("%d bytes: %v and %v, want them refused", size, fileErr, streamErr)
		}
		if size <= limit && (fileErr != nil || streamErr != nil || string(fromFile) != text || string(fromStream) != text) {
			t.Errorf("%d bytes: %d with %v, and %d with %v", size, len(fromFile), fileErr, len(fromStream), streamErr)
		}
	}
	if _, err := ReadText(filepath.Join(t.TempDir(), "missing")); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a missing file: %v", err)
	}
}

type zeros struct{}

func (zeros) Read(p []byte) (int, error) {
	clear(p)
	return len(p), nil
}

func TestReadLine(t *testing.T) {
	long := strings.Repeat("x", 10_000) + "\n"
	r := bufio.NewReader(strings.NewReader(long + "torn"))
	first, err := ReadLine(r)
	if last, end := ReadLine(r); string(first) != long || err != nil || string(last) != "torn" || end != io.EOF {
		t.Errorf("%d bytes with %v, then %q with %v", len(first), err, last, end)
	}
	if _, err := ReadLine(bufio.NewReaderSize(zeros{}, 1<<20)); !errors.Is(err, ErrTooLarge) {
		t.Errorf("an endless line: %v", err)
	}
}

func TestALimitOnTheAddressSpaceCounts(t *testing.T) {
	const variable = "KELVIN_TEST_WHOLE_FILE"
	if path := os.Getenv(variable); path != "" {
		if _, err := ReadWhole(path, AnySize); !errors.Is(err, ErrTooLarge) {
			t.Errorf("%v, want it refused", err)
		}
		return
	}
	if runtime.GOOS != "linux" {
		t.Skip("only Linux tells the limit")
	}
	cmd := exec.CommandContext(t.Context(), "sh", "-c", `ulimit -v 4000000 && exec "$0" -test.run="$1"`, os.Args[0], t.Name())
	cmd.Env = append(os.Environ(), variable+"="+sparse(t, "", 3900<<20))
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("%v:\n%.1000s", err, out)
	}
}
