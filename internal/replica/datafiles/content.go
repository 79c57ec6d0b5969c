// Package datafiles sends the data of an experiment from the machine that submits it to the replicas, through the coordinators. The
// machines need no shared file system.
//
// A file or a folder becomes a stream of bytes, which is named by its SHA-256 and cut into parts. The coordinators keep the parts as blobs.
// An interrupted upload continues after the parts that have arrived, and a replica fetches damaged parts again:
//
//	content, err := datafiles.Open("digits.npz", nil)
//	file, err := content.Measure(ctx, 0, nil)
//	err = datafiles.Upload(ctx, client, content, file, nil)
//
//	cache := &datafiles.Cache{Dir: "/var/cache/kelvin/data"}
//	path, release, err := cache.Get(ctx, client, file.Hash, "digits.npz")
package datafiles

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"sort"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/support/notice"
)

// folderMark begins the stream of a folder. Its files follow in the order of their names, whose parts are separated by slashes. Each has
// the length of its name (u32) and of its content (u64), both little-endian, then the name and the content.
const folderMark = "kelvin folder 1\n"

const headBytes = 4 + 8

// Limits of folders.
const (
	maxDepth = 32      // of nested folders
	maxPath  = 4 << 10 // bytes of a name
)

// Content is a file or a folder as a stream of bytes, which depends only on names and contents. Close it.
type Content struct {
	Path   string // on this machine
	Folder bool
	Bytes  int64 // length of the stream

	file    *os.File // nil for a folder
	members []member
}

// member is a file of a folder.
type member struct {
	name  string
	path  string // on this machine
	bytes int64
	at    int64 // position of its head in the stream
}

// Open opens a file or a folder. For a folder, skip reports which names are left out, such as files that operating systems create; nil:
// none. Links are followed. The files of a pattern or a list of shards become a folder whose names have the same order.
func Open(path string, skip func(name string) bool) (*Content, error) {
	if rowset.Scattered(path) {
		return openShards(path, skip)
	}
	info, err := os.Stat(path)
	if err != nil {
		return nil, plain(path, err)
	}
	c := &Content{Path: path, Folder: info.IsDir(), Bytes: info.Size()}
	if c.Bytes > maxBytes {
		return nil, fmt.Errorf("%s: %d bytes, want at most %d", path, c.Bytes, int64(maxBytes))
	}
	if !c.Folder {
		if !info.Mode().IsRegular() {
			return nil, fmt.Errorf("%s: no file and no folder", path)
		}
		if c.file, err = os.Open(path); err != nil {
			return nil, plain(path, err)
		}
		return c, nil
	}
	if err := c.list("", skip, 0); err != nil {
		return nil, err
	}
	if len(c.members) == 0 {
		return nil, fmt.Errorf("%s: a folder without files", path)
	}
	c.arrange()
	return c, nil
}

// openShards is Open for a pattern or a list.
func openShards(path string, skip func(name string) bool) (*Content, error) {
	files, err := rowset.FindFiles(path, skip)
	if err != nil {
		return nil, err
	}
	c := &Content{Path: path, Folder: true}
	for i, file := range files {
		info, err := os.Stat(file)
		if err != nil {
			return nil, plain(file, err)
		}
		c.members = append(c.members, member{name: rowset.Numbered(i, file), path: file, bytes: info.Size()})
	}
	c.arrange()
	return c, nil
}

// arrange gives the members their places in the stream.
func (c *Content) arrange() {
	slices.SortFunc(c.members, func(a, b member) int { return strings.Compare(a.name, b.name) })
	c.Bytes = int64(len(folderMark))
	for i := range c.members {
		m := &c.members[i]
		m.at = c.Bytes
		c.Bytes += headBytes + int64(len(m.name)) + m.bytes
	}
}

// plain returns an error that begins with the path and names it only once.
func plain(path string, err error) error {
	if pe, ok := errors.AsType[*fs.PathError](err); ok {
		err = pe.Err
	}
	return fmt.Errorf("%s: %w", path, err)
}

// list adds the files in a folder of the content and in the folders inside it.
func (c *Content) list(below string, skip func(string) bool, depth int) error {
	dir := filepath.Join(c.Path, filepath.FromSlash(below))
	if depth > maxDepth {
		return fmt.Errorf("%s: more than %d folders in one another: a link that leads back?", dir, maxDepth)
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return plain(dir, err)
	}
	for _, e := range entries {
		name := path.Join(below, e.Name())
		if skip != nil && skip(e.Name()) {
			continue
		}
		info, err := os.Stat(filepath.Join(dir, e.Name()))
		switch {
		case err != nil:
			return plain(filepath.Join(dir, e.Name()), err)
		case info.IsDir():
			if err := c.list(name, skip, depth+1); err != nil {
				return err
			}
		case !info.Mode().IsRegular() || len(name) > maxPath:
			return fmt.Errorf("%s: no file, or a name of more than %d bytes", filepath.Join(dir, e.Name()), maxPath)
		default:
			c.members = append(c.members, member{name: name, path: filepath.Join(dir, e.Name()), bytes: info.Size()})
		}
	}
	return nil
}

// ReadAt implements [io.ReaderAt] on the stream.
func (c *Content) ReadAt(p []byte, at int64) (int, error) {
	if at < 0 || at >= c.Bytes {
		return 0, io.EOF
	}
	if c.file != nil {
		n, err := c.file.ReadAt(p, at)
		if err != nil && !errors.Is(err, io.EOF) {
			err = plain(c.Path, err)
		}
		return n, err
	}
	n := 0
	for n < len(p) && at < c.Bytes {
		got, err := c.readOne(p[n:], at)
		if n, at = n+got, at+int64(got); err != nil {
			return n, err
		}
	}
	if n < len(p) {
		return n, io.EOF
	}
	return n, nil
}

// readOne reads from the mark, or from one member with its head.
func (c *Content) readOne(p []byte, at int64) (int, error) {
	if at < int64(len(folderMark)) {
		return copy(p, folderMark[at:]), nil
	}
	m := &c.members[sort.Search(len(c.members), func(i int) bool { return c.members[i].at > at })-1]
	head := binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint32(nil, uint32(len(m.name))), uint64(m.bytes))
	head = append(head, m.name...)
	in := at - m.at
	if in < int64(len(head)) {
		return copy(p, head[in:]), nil
	}
	in -= int64(len(head))
	name := m.path
	f, err := os.Open(name)
	if err != nil {
		return 0, plain(name, err)
	}
	defer f.Close()
	p = p[:min(int64(len(p)), m.bytes-in)]
	n, err := f.ReadAt(p, in)
	if n == len(p) {
		return n, nil
	}
	if errors.Is(err, io.EOF) {
		err = errors.New("became shorter while it was read")
	}
	return n, plain(name, err)
}

// Close closes the file.
func (c *Content) Close() error {
	if c.file == nil {
		return nil
	}
	return c.file.Close()
}

// unpack writes the files of a folder's stream into a folder, over those that it has.
func unpack(r io.Reader, dir string) error {
	mark := make([]byte, len(folderMark))
	if _, err := io.ReadFull(r, mark); err != nil {
		return err
	} else if string(mark) != folderMark {
		return fmt.Errorf("%w: not a packed folder", errDamaged)
	}
	before := ""
	for {
		var head [headBytes]byte
		if _, err := io.ReadFull(r, head[:]); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		length, bytes := binary.LittleEndian.Uint32(head[:]), binary.LittleEndian.Uint64(head[4:])
		if length == 0 || length > maxPath || bytes > maxBytes {
			return fmt.Errorf("%w: a file of %d bytes whose name has %d, want at most %d", errDamaged, bytes, length, maxPath)
		}
		text := make([]byte, length)
		if _, err := io.ReadFull(r, text); err != nil {
			return err
		}
		name := string(text)
		if !filepath.IsLocal(filepath.FromSlash(name)) || path.Clean(name) != name || name <= before {
			return fmt.Errorf("%w: a file %.100q after %.100q, want names below the folder, in order", errDamaged, name, before)
		}
		before = name
		if err := writeMember(r, filepath.Join(dir, filepath.FromSlash(name)), int64(bytes)); err != nil {
			return err
		}
	}
}

// writeMember writes the next bytes of r to a file. The file gets its full size first: the stream of an incomplete folder then begins as
// that of the complete one, so that the next attempt recognises its parts.
func writeMember(r io.Reader, name string, bytes int64) (err error) {
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		return err
	}
	f, err := os.OpenFile(name, os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	if err := f.Truncate(bytes); err != nil {
		return err
	}
	if s, ok := r.(*stream); ok {
		err = s.copyN(f, bytes)
	} else {
		_, err = io.CopyN(f, r, bytes)
	}
	if errors.Is(err, io.EOF) {
		return io.ErrUnexpectedEOF
	}
	return err
}

// NewTransfer begins to show the progress of a transfer of the given number of bytes; if out is nil, it shows nothing.
func NewTransfer(out io.Writer, label string, bytes int64) *notice.Bar {
	return notice.NewBar(out, label, bytes)
}

// ParseBytes reads a number of bytes with a unit, binary or decimal: 100GiB, 1.5 TB.
func ParseBytes(text string) (int64, error) {
	digits := strings.TrimRight(text, "kKMGTiB ")
	unit := strings.TrimSpace(text[len(digits):])
	factor := map[string]float64{"B": 1, "kB": 1e3, "KB": 1e3, "MB": 1e6, "GB": 1e9, "TB": 1e12, "KiB": 1 << 10, "MiB": 1 << 20, "GiB": 1 << 30, "TiB": 1 << 40}[unit]
	n, err := strconv.ParseFloat(digits, 64)
	if bytes := n * factor; err == nil && bytes >= 1 && bytes < 1<<60 {
		return int64(bytes), nil
	}
	return 0, fmt.Errorf("%q, want a number of bytes with a unit, such as 80GiB", text)
}

// BytesFlag is a command-line flag for a number of bytes, see [ParseBytes].
type BytesFlag struct {
	into *int64
	text string
}

// Bytes returns a flag that writes its value to a variable.
func Bytes(into *int64) *BytesFlag { return &BytesFlag{into: into} }

// Set implements flag.Value.
func (f *BytesFlag) Set(text string) error {
	n, err := ParseBytes(text)
	if err == nil {
		*f.into, f.text = n, text
	}
	return err
}

func (f *BytesFlag) String() string { return f.text }

// Type returns the name of the value in the help.
func (f *BytesFlag) Type() string { return "size" }
