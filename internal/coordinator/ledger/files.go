package ledger

import (
	"bytes"
	"encoding/hex"
	"fmt"
	"regexp/syntax"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// File is a data file or folder that experiments refer to by its hash. Its content is divided into parts, which are blobs. So an
// interrupted upload can continue, and only a damaged part must be fetched again.
type File struct {
	Hash      Digest // SHA-256 of the whole content, which is not a blob itself
	Bytes     uint64 // of the content
	PartBytes uint64 // size of each part except the last
	Folder    bool   // the content is a packed folder
	Parts     []Digest
	Changed   time.Time // when parts were added, or an experiment that refers to it was deleted
	Index     uint64    // index of the entry that made this change
}

// maxFileParts is the largest number of parts of a file. Larger files need larger parts.
const maxFileParts = 1 << 14

// maxFile is the size of the largest file, in bytes.
const maxFile = 1 << 50

// Whole reports whether all parts were uploaded.
func (f *File) Whole() bool { return uint64(len(f.Parts)) == f.parts() }

// parts returns the number of parts of the whole file.
func (f *File) parts() uint64 {
	if f.PartBytes == 0 {
		return 0
	}
	return f.Bytes/f.PartBytes + min(1, f.Bytes%f.PartBytes)
}

// Stored returns the size of the uploaded parts in bytes.
func (f *File) Stored() uint64 { return min(f.Bytes, uint64(len(f.Parts))*f.PartBytes) }

// size returns the size of a part.
func (f *File) size(part int) uint64 {
	return min(f.PartBytes, f.Bytes-uint64(part)*f.PartBytes)
}

// dataFiles returns the data files that the text of an experiment refers to, as sha256: followed by the hash in hex. Each file is listed once.
func dataFiles(spec []byte) []Digest {
	var out []Digest
	for _, d := range findDigests(spec, "sha256:") {
		if !slices.Contains(out, d) {
			out = append(out, d)
		}
	}
	return out
}

// Data returns the data files of the coordinators, including incomplete ones, sorted by their digests. The result must not be changed.
func (s *State) Data() []File {
	out := make([]File, 0, len(s.files))
	for _, f := range s.files {
		out = append(out, *f)
	}
	slices.SortFunc(out, func(a, b File) int { return compare(a.Hash, b.Hash) })
	return out
}

// DataFile returns the file with a digest. Its parts must not be changed.
func (s *State) DataFile(d Digest) (File, bool) {
	f, there := s.files[d]
	if !there {
		return File{}, false
	}
	return *f, true
}

func compare(a, b Digest) int { return slices.Compare(a[:], b[:]) }

// NeededBy returns the names of the experiments that refer to a data file, oldest first.
func (s *State) NeededBy(hash Digest) []string {
	out := []string{}
	for _, e := range s.experiments {
		if slices.Contains(e.data, hash) {
			out = append(out, e.Name)
		}
	}
	return out
}

// filePut also succeeds if the file already has the parts: then the entry is a repetition.
func (s *State) filePut(at time.Time, c FilePut) error {
	f, there := s.files[c.Hash]
	if !there {
		f = &File{Hash: c.Hash, Bytes: c.Bytes, PartBytes: c.PartBytes, Folder: c.Folder}
	}
	if f.Bytes != c.Bytes || f.PartBytes != c.PartBytes || f.Folder != c.Folder {
		return fmt.Errorf("%w: file %s has %d bytes in parts of %d, not %d in parts of %d", ErrConflict, c.Hash, f.Bytes, f.PartBytes, c.Bytes, c.PartBytes)
	}
	from := int(c.From)
	if from > len(f.Parts) {
		return fmt.Errorf("%w: parts of file %s from %d on, and %d are there", ErrConflict, c.Hash, from, len(f.Parts))
	}
	known := min(len(f.Parts)-from, len(c.Parts))
	if !slices.Equal(f.Parts[from:from+known], c.Parts[:known]) {
		return fmt.Errorf("%w: file %s has other parts from %d on", ErrConflict, c.Hash, from)
	}
	if there && known == len(c.Parts) {
		return nil
	}
	next := *f
	next.Parts = slices.Concat(f.Parts, c.Parts[known:])
	next.Changed, next.Index = at, s.index
	s.files[c.Hash] = &next
	return nil
}

func (s *State) fileDelete(c FileDelete) error {
	f, there := s.files[c.Hash]
	switch {
	case !there:
		return nil
	case f.Index != c.Index:
		return fmt.Errorf("%w: file %s has changed at %d, not %d", ErrConflict, c.Hash, f.Index, c.Index)
	case len(s.NeededBy(c.Hash)) > 0:
		return fmt.Errorf("%w: an experiment needs file %s", ErrConflict, c.Hash)
	}
	delete(s.files, c.Hash)
	return nil
}

// has returns an error if a data file that an experiment refers to is incomplete.
func (s *State) has(data []Digest) error {
	for _, d := range data {
		if f, there := s.files[d]; !there || !f.Whole() {
			return fmt.Errorf("%w: file sha256:%s, which the experiment names", ErrNotFound, d)
		}
	}
	return nil
}

// spare records when an experiment that needed the files was deleted.
func (s *State) spare(at time.Time, data []Digest) {
	for _, d := range data {
		if f, there := s.files[d]; there {
			next := *f
			next.Changed, next.Index = at, s.index
			s.files[d] = &next
		}
	}
}

// FilePut adds parts to a file, starting with number From. They must already be durable on a quorum. It may repeat known parts; different
// parts or a gap are an ErrConflict.
type FilePut struct {
	Hash      Digest
	Bytes     uint64
	PartBytes uint64
	Folder    bool
	From      uint32
	Parts     []Digest
}

// FileDelete deletes a file. If an experiment refers to it, or if it has changed since the entry at Index, the error is ErrConflict.
type FileDelete struct {
	Hash  Digest
	Index uint64
}

func (v *FilePut) fields(c *coder) {
	f := File{Hash: v.Hash, Bytes: v.Bytes, PartBytes: v.PartBytes, Folder: v.Folder}
	f.head(c)
	v.Hash, v.Bytes, v.PartBytes, v.Folder = f.Hash, f.Bytes, f.PartBytes, f.Folder
	c.u32(&v.From)
	list(c, &v.Parts, maxFileParts, len(Digest{}), c.digest)
	c.want(uint64(v.From)+uint64(len(v.Parts)) <= f.parts(), "parts %d to %d, and the file has %d", v.From, uint64(v.From)+uint64(len(v.Parts)), f.parts())
}

func (v *FileDelete) fields(c *coder) {
	c.digest(&v.Hash)
	c.u64(&v.Index)
}

// head encodes or decodes a file without its parts.
func (f *File) head(c *coder) {
	c.digest(&f.Hash)
	c.u64(&f.Bytes)
	c.u64(&f.PartBytes)
	c.bool(&f.Folder)
	c.want(f.Bytes <= maxFile && f.PartBytes >= 1 && f.PartBytes <= maxBytes && f.parts() <= maxFileParts,
		"%d bytes in parts of %d, want at most %d bytes and %d parts", f.Bytes, f.PartBytes, uint64(maxFile), maxFileParts)
}

func (f *File) fields(c *coder) {
	f.head(c)
	list(c, &f.Parts, maxFileParts, len(Digest{}), c.digest)
	c.want(uint64(len(f.Parts)) <= f.parts(), "%d parts, want at most %d", len(f.Parts), f.parts())
	c.time(&f.Changed)
	c.u64(&f.Index)
}

// fileTable encodes or decodes the files of a state, sorted by their digests.
func (s *State) fileTable(c *coder) {
	files := s.Data()
	list(c, &files, 1<<20, minFile, func(f *File) { f.fields(c) })
	for i := range files {
		if c.reading && c.err == nil {
			if i > 0 && compare(files[i-1].Hash, files[i].Hash) >= 0 {
				c.fail("file %s after %s, want them in order, each once", files[i].Hash, files[i-1].Hash)
			}
			s.files[files[i].Hash] = &files[i]
		}
	}
}

// Files returns the blobs that the text of an experiment refers to as files, for example of its model: as blob: followed by the SHA-256 in hex.
func Files(spec []byte) []Digest { return findDigests(spec, "blob:") }

var hexDigest = lazyregexp.New(`^[0-9a-f]{64}\b`)

// findDigests returns the SHA-256 sums in hex that follow a prefix, and make a whole word with it. Every collection of blobs reads all
// experiments, and an expression that begins with \b would be tried at each of their bytes.
func findDigests(spec []byte, prefix string) (out []Digest) {
	const digits = 2 * len(Digest{})
	for at := 0; ; {
		i := bytes.Index(spec[at:], []byte(prefix))
		if i < 0 {
			return out
		}
		begins := at+i == 0 || !syntax.IsWordChar(rune(spec[at+i-1]))
		at += i + len(prefix)
		if begins && hexDigest.MatchString(string(spec[at:min(len(spec), at+digits+1)])) {
			var d Digest
			_, _ = hex.Decode(d[:], spec[at:at+digits]) // they are hex digits
			out = append(out, d)
		}
	}
}

// Names returns the blobs that the state refers to after it has accepted a command. They must be durable on a quorum before the command is
// proposed. When it is applied, every node fetches them. The list may contain repetitions.
func Names(cmd Command) []Digest {
	switch c := cmd.(type) {
	case ExpCreate:
		return Files(c.Spec)
	case CutCommit:
		return blobs(c.Manifest, c.Parts)
	case CutReplace:
		return blobs(c.Manifest, c.Parts)
	case ExpRespec:
		return append(blobs(c.Manifest, c.Parts), Files(c.Spec)...)
	case CutAttach:
		if c.Part != (Part{}) {
			return []Digest{c.Part.Digest}
		}
	case FilePut:
		return c.Parts
	case HistoryPut:
		var digests []Digest
		for _, s := range c.Segments {
			digests = append(digests, s.Digest)
		}
		return digests
	}
	return nil
}

// blobs returns the blobs of a cut; none if it has no parts.
func blobs(manifest Digest, parts []Part) []Digest {
	if len(parts) == 0 {
		return nil
	}
	digests := []Digest{manifest}
	for _, p := range parts {
		digests = append(digests, p.Digest)
	}
	return digests
}

// References returns the blobs that the experiment refers to, as in [State.References], without its data files.
func (e *Experiment) References() map[Digest]uint64 {
	refs := map[Digest]uint64{}
	e.references(refs)
	return refs
}
