package datasets

import (
	"archive/zip"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"
	"path"
	"strconv"
	"strings"
)

// The NumPy file format, version 1 to 3 (numpy.lib.format). The decoder is written here because the library npyio can panic,
// allocate more than the file has, and read zeros from a truncated file.

// npyHeader is the part of a file before the numbers.
type npyHeader struct {
	dtype   dtype
	shape   []int
	fortran bool
	length  int64 // bytes before the numbers

	at    int64  // offset of the numbers in the file; 0 if they are not there as they are, for example compressed
	entry extent // of a zip archive, with the numbers in it
}

// maxHeader is far above what an array of 32 axes needs.
const maxHeader = 1 << 20

// readNPYHeader reads everything before the numbers.
func readNPYHeader(r io.Reader) (*npyHeader, error) {
	var head [8]byte
	if _, err := io.ReadFull(r, head[:]); err != nil || !bytes.Equal(head[:6], []byte("\x93NUMPY")) {
		return nil, errors.New("not in NumPy's npy format")
	}
	lengthBytes := 4
	switch head[6] {
	case 1:
		lengthBytes = 2
	case 2, 3:
	default:
		return nil, fmt.Errorf("npy format version %d, want 1 to 3", head[6])
	}
	var length [4]byte
	if _, err := io.ReadFull(r, length[:lengthBytes]); err != nil {
		return nil, errors.New("truncated in the header")
	}
	n := int64(binary.LittleEndian.Uint32(length[:]))
	header, err := io.ReadAll(io.LimitReader(r, min(n, maxHeader)))
	switch {
	case err != nil:
		return nil, fmt.Errorf("header: %w", err)
	case int64(len(header)) < min(n, maxHeader):
		return nil, errors.New("truncated in the header")
	case n > maxHeader:
		return nil, fmt.Errorf("header of %d bytes, want at most %d", n, maxHeader)
	}
	h := &npyHeader{length: int64(8+lengthBytes) + n}
	return h, h.parse(string(header))
}

// parse reads a Python dictionary such as {'descr': '<f4', 'fortran_order': False, 'shape': (3, 4), }.
func (h *npyHeader) parse(text string) error {
	body, ok := strings.CutPrefix(strings.TrimSpace(text), "{")
	body, closed := strings.CutSuffix(body, "}")
	if !ok || !closed {
		return errors.New("header is not a dictionary")
	}
	seen := map[string]bool{}
	for body = strings.TrimSpace(body); body != ""; body = strings.TrimSpace(body) {
		key, rest, ok := strings.Cut(body, ":")
		if !ok {
			return fmt.Errorf("header: no value in %.40q", body)
		}
		key, rest = strings.Trim(key, `'" `), strings.TrimSpace(rest)
		end := strings.IndexByte(rest, ',')
		if strings.HasPrefix(rest, "(") {
			if end = strings.IndexByte(rest, ')'); end < 0 {
				return errors.New("header: shape without an end")
			}
			end++
		} else if strings.HasPrefix(rest, "[") {
			return errors.New("a structured dtype, want an array of plain numbers, such as numpy.lib.recfunctions.structured_to_unstructured(a)")
		} else if end < 0 {
			end = len(rest)
		}
		value := strings.TrimSpace(rest[:end])
		body = strings.TrimPrefix(strings.TrimSpace(rest[end:]), ",")
		seen[key] = true
		switch key {
		case "descr":
			h.dtype = dtype(strings.Trim(value, `'"`))
		case "fortran_order":
			h.fortran = value == "True"
			if !h.fortran && value != "False" {
				return fmt.Errorf("header: fortran_order %.40q, want True or False", value)
			}
		case "shape":
			if !strings.HasPrefix(value, "(") {
				return fmt.Errorf("header: shape %.40q, want a tuple", value)
			}
			for part := range strings.SplitSeq(strings.Trim(value, "()"), ",") {
				if part = strings.TrimSuffix(strings.TrimSpace(part), "L"); part == "" {
					continue
				}
				d, err := strconv.Atoi(part)
				if err != nil || d < 0 || len(h.shape) == 32 {
					return fmt.Errorf("header: shape %.40q, want a tuple of whole numbers", value)
				}
				h.shape = append(h.shape, d)
			}
		default:
			return fmt.Errorf("header: unknown key %.40q", key)
		}
	}
	for _, key := range []string{"descr", "fortran_order", "shape"} {
		if !seen[key] {
			return fmt.Errorf("header: no %s", key)
		}
	}
	return nil
}

// readNPY decodes a .npy stream of no more than maxBytes bytes.
func readNPY(r io.Reader, maxBytes int64, turn turning) (*array, error) {
	h, err := readNPYHeader(r)
	if err != nil {
		return nil, err
	}
	h.at = h.length
	return arrayOf(r, h, maxBytes-h.length, turn)
}

// deflateRatio is how many bytes deflate can compress to one, at most.
const deflateRatio = 1032

// openNPZ reads the list of arrays in NumPy's .npz archive, or the sparse matrix in one that SciPy wrote.
func openNPZ(r io.ReaderAt, size int64) (*archive, error) {
	z, err := zip.NewReader(r, size)
	if err != nil {
		return nil, fmt.Errorf("not an npz archive, or a truncated one: %w", err)
	}
	f := &archive{entries: map[string]entry{}}
	for _, e := range z.File {
		// Folders, and files that macOS adds: __MACOSX/._x.npy is not an array.
		if strings.HasSuffix(e.Name, "/") || isJunk(e.Name) {
			if !strings.HasSuffix(e.Name, "/") {
				f.skipped = append(f.skipped, e.Name)
			}
			continue
		}
		name := arrayName(e.Name)
		if _, twice := f.entries[name]; twice {
			return nil, fmt.Errorf("array %q twice", name)
		}
		f.entries[name] = func() (io.ReadCloser, *npyHeader, int64, error) { return openNPYEntry(e) }
	}
	return f, f.unpackSparse()
}

// openNPYEntry opens an array of a zip archive and reads its header. maxBytes limits the bytes that may follow.
func openNPYEntry(e *zip.File) (r io.ReadCloser, h *npyHeader, maxBytes int64, err error) {
	if r, err = e.Open(); err != nil {
		return nil, nil, 0, err
	}
	if h, err = readNPYHeader(r); err != nil {
		r.Close()
		return nil, nil, 0, err
	}
	// The length in the archive's directory may be wrong.
	maxBytes = int64(min(e.UncompressedSize64, (e.CompressedSize64+1)*deflateRatio, math.MaxInt64))
	h.within(e, h.length)
	return r, h, maxBytes - h.length, nil
}

// within records that the numbers begin at an offset in an entry of a zip archive, unless the entry is compressed.
func (h *npyHeader) within(e *zip.File, offset int64) {
	at, err := e.DataOffset()
	if err != nil || e.Method != zip.Store || e.CompressedSize64 != e.UncompressedSize64 || e.CompressedSize64 > math.MaxInt64/2 {
		return
	}
	h.at, h.entry = at+offset, extent{at: at, bytes: int64(e.CompressedSize64)}
	if e.CRC32 != 0 { // torch.save can leave it out
		h.entry.crc = &e.CRC32
	}
}

// arrayName is the name of an array without the ending of its entry.
func arrayName(name string) string {
	if ext := path.Ext(name); strings.EqualFold(ext, ".npy") {
		return strings.TrimSuffix(name, ext)
	}
	return name
}

// The IDX format of the MNIST files (LeCun, Cortes and Burges): two zero bytes, the type of a number, the number of axes,
// the length of each axis in 32 bits, and the numbers, all big-endian, the last axis fastest.

// idxTypes are the types of numbers by their byte, under NumPy's names.
var idxTypes = map[byte]dtype{0x08: "|u1", 0x09: "|i1", 0x0B: ">i2", 0x0C: ">i4", 0x0D: ">f4", 0x0E: ">f8"}

// openIDX reads everything before the numbers of an IDX stream of size bytes, which may be gzipped. maxBytes limits the bytes that may follow.
func openIDX(stream io.Reader, size int64) (r io.Reader, d dtype, shape []int, maxBytes int64, err error) {
	fail := func(err error) (io.Reader, dtype, []int, int64, error) { return nil, "", nil, 0, err }
	if r, size, err = unpackedSize(stream, size); err != nil {
		return fail(err)
	}
	var magic [4]byte
	if _, err := io.ReadFull(r, magic[:]); err != nil || magic[0] != 0 || magic[1] != 0 {
		return fail(errors.New("not in the IDX format, which begins with two zero bytes"))
	}
	if d = idxTypes[magic[2]]; d == "" {
		return fail(fmt.Errorf("numbers of type 0x%02x, want 0x08, 0x09 or 0x0b to 0x0e", magic[2]))
	}
	lengths := make([]uint32, magic[3])
	if err := binary.Read(r, binary.BigEndian, lengths); err != nil {
		return fail(fmt.Errorf("truncated in the lengths of the %d axes", magic[3]))
	}
	for _, n := range lengths {
		shape = append(shape, int(n))
	}
	return r, d, shape, size - 4 - 4*int64(len(shape)), nil
}

func readIDX(stream io.Reader, size int64, turn turning) (*array, error) {
	r, d, shape, maxBytes, err := openIDX(stream, size)
	if err != nil {
		return nil, err
	}
	return arrayOf(r, &npyHeader{dtype: d, shape: shape, at: 4 + 4*int64(len(shape))}, maxBytes, turn)
}

// readIDXLabels reads one label for each of the given number of rows.
func readIDXLabels(path string, rows int) (*labels, error) {
	f, size, err := openFile("idx", path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	r, d, shape, maxBytes, err := openIDX(f, size)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	l, err := readLabels(r, d, shape, false, maxBytes, rows, "the data")
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return l, nil
}
