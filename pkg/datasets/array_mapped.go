package datasets

import (
	"fmt"
	"hash/crc32"
	"io"
	"math"
	"os"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// This file has the arrays whose numbers stay in their file.

// minMappedBytes is the size in bytes from which the files of a data set are mapped. Smaller ones are read, and may then change during a
// training. Tests lower it.
var minMappedBytes int64 = 64 << 20

const whatIsMapped = "only arrays in C order that are not compressed are mapped, on Linux and macOS"

// mapLarge maps a file of size bytes if its data set is large. It returns nil if the file is to be read: if it is packed by gzip, if the system
// cannot map it, or if its rows are to be scored, which needs all of them in memory anyway.
func mapLarge(opened openedFile, size int64, view View) *files.Mapped {
	var magic [2]byte
	f, isOnDisk := opened.(*os.File)
	if _, err := opened.ReadAt(magic[:], 0); err != nil || !isOnDisk || magic == [2]byte{0x1f, 0x8b} || view.scored || max(size, view.total) < minMappedBytes {
		return nil
	}
	file, err := files.Map(f)
	if err != nil {
		return nil
	}
	return file
}

// extent is a range of bytes in a file.
type extent struct {
	at, bytes int64
	crc       *uint32 // IEEE CRC-32 of the range; nil if the format has none
}

// arrayOf returns the array with the header h, which r has just read: mapped if that is possible, else read from r. maxBytes limits the bytes
// that may follow.
func arrayOf(r io.Reader, h *npyHeader, maxBytes int64, turn turning) (*array, error) {
	l := layout{fortran: h.fortran, last: turn.decide(h.shape)}
	size, decode, err := h.dtype.numbers()
	n, tooLarge := sizeOf(h.shape)
	// Rows in Fortran's order are spread over the whole file. For a damaged array, reading finds the words.
	if err != nil || tooLarge != nil || n == 0 || turn.file == nil || h.at == 0 || l.fortran && len(h.shape) > 1 ||
		int64(n*size) != maxBytes || h.at+maxBytes > int64(turn.file.Len()) {
		return readArray(r, h.dtype, h.shape, l, maxBytes)
	}
	if h.entry.crc != nil {
		if err := verifyCRC(turn.file, h.entry); err != nil {
			return nil, err
		}
	}
	a := &array{dtype: h.dtype, shape: h.shape, size: size, decode: decode, inPlace: &inPlace{file: turn.file, at: int(h.at)}}
	if l.last {
		a.turn()
		a.inPlace.channels = a.shape[1]
	}
	return a, nil
}

// verifyCRC compares an entry of a zip archive with its checksum, as reading it would.
func verifyCRC(file *files.Mapped, e extent) error {
	if e.at+e.bytes > int64(file.Len()) {
		return fmt.Errorf("truncated: the entry ends at byte %d of %d", e.at+e.bytes, file.Len())
	}
	sum := uint32(0)
	for at, end := int(e.at), int(e.at+e.bytes); at < end; at += chunk { // a goroutine cannot be preempted within a call
		if !file.Read(at, min(chunk, end-at), func(b []byte) { sum = crc32.Update(sum, crc32.IEEETable, b) }) {
			return file.Verify()
		}
	}
	if sum != *e.crc {
		return advice.Keyf("data", "zip: checksum error")
	}
	return nil
}

// inPlace says where the numbers of an array are in a mapped file.
type inPlace struct {
	file     *files.Mapped
	at       int // offset of the first number, in bytes
	channels int // of rows that the file has as [height, width, channels] and that are read with their channels first; else 0
}

// readMapped is read for an array in a mapped file. Numbers that the file no longer has are NaN.
func (a *array) readMapped(out []float64, from int) {
	p, ok := a.inPlace, false
	if p.channels == 0 {
		ok = p.file.Read(p.at+from*a.size, len(out)*a.size, func(b []byte) { a.decode(out, b) })
	} else {
		raw := make([]byte, len(out)*a.size)
		ok = a.copyMapped(raw, from)
		a.decode(out, raw)
	}
	if !ok {
		for i := range out {
			out[i] = math.NaN()
		}
	}
}

// copyMapped is copyBytes for an array in a mapped file. It reports whether the file still has the bytes.
func (a *array) copyMapped(out []byte, from int) bool {
	p, size := a.inPlace, a.size
	if p.channels == 0 {
		return p.file.Read(p.at+from*size, len(out), func(b []byte) { copy(out, b) })
	}
	width := a.row()
	pixels, step := width/p.channels, p.channels*size
	for len(out) > 0 { // a channel at a time
		column := from % width
		n := min(pixels-column%pixels, len(out)/size)
		first := from - column + column%pixels*p.channels + column/pixels
		part := out[:n*size]
		if !p.file.Read(p.at+first*size, (n-1)*step+size, func(b []byte) { gather(part, b, size, step) }) {
			return false
		}
		out, from = out[n*size:], from+n
	}
	return true
}

// gather fills out with numbers of size bytes that are step bytes apart.
func gather(out, from []byte, size, step int) {
	if size == 1 {
		for i := range out {
			out[i] = from[i*step]
		}
		return
	}
	for i := range len(out) / size {
		copy(out[i*size:(i+1)*size], from[i*step:])
	}
}

// files returns the mapped files that the array reads.
func (a *array) files() (out []*files.Mapped) {
	if a.inPlace != nil {
		return []*files.Mapped{a.inPlace.file}
	}
	for _, shard := range a.shards {
		out = append(out, shard.files()...)
	}
	return slices.Compact(out) // Neighbouring shards may be parts of one file.
}

// verify returns the error of the first file that has changed since it was mapped.
func verify(files []*files.Mapped) error {
	for _, file := range files {
		if err := file.Verify(); err != nil {
			return err
		}
	}
	return nil
}

// eachMapped calls visit with the file and the range of bytes of each of the rows that is in a mapped file.
func (d *Dataset) eachMapped(rows []int, visit func(file *files.Mapped, at, bytes int)) {
	if !d.Mapped() {
		return
	}
	all := d.source.numbers
	width := all.row()
	for _, i := range rows {
		if a, from := all.shardOf(d.source.rows[i] * width); a.inPlace != nil {
			visit(a.inPlace.file, a.inPlace.at+from*a.size, width*a.size)
		}
	}
}

// Mapped reports whether rows are read from their files whenever they are needed. [Open] maps arrays that are not compressed if their files
// have 64 MiB or more together. The processes of a machine then share the memory, and the data may be larger than it.
func (d *Dataset) Mapped() bool { return d.source != nil && len(d.source.files) > 0 }

// Prefetch announces that the rows with the given indices will be read soon. Those of mapped files then come from the disk in parallel.
func (d *Dataset) Prefetch(rows []int) { d.eachMapped(rows, (*files.Mapped).Prefetch) }

// Verify returns an error that names the file if a mapped file was changed, truncated or replaced since [Open]. Call it after reading rows
// and before trusting them: they may have the new numbers, or NaN. It looks only at the files of the rows with the given indices, or at all
// if rows is nil.
func (d *Dataset) Verify(rows []int) error {
	if !d.Mapped() {
		return nil
	}
	if rows == nil {
		return verify(d.source.files)
	}
	var used []*files.Mapped
	d.eachMapped(rows, func(file *files.Mapped, _, _ int) {
		if !slices.Contains(used, file) {
			used = append(used, file)
		}
	})
	return verify(used)
}

// noteLoaded adds a note if large arrays are in the memory of the process.
func (t *table) noteLoaded(view View) {
	if bytes := t.loaded(); bytes >= minMappedBytes && !view.scored {
		t.notes = append(t.notes, fmt.Sprintf("%.3g GB are loaded into the memory of each process: %s", float64(bytes)/1e9, whatIsMapped))
	}
}
