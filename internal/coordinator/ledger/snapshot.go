package ledger

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"math"
)

// A snapshot consists of the magic bytes, a version u32, the sections in order, and the SHA-256 of everything before. A section consists of
// its number u32, the length of its body u64, the body, and the CRC-32C u32 of number, length and body. These checksums show which part of
// a snapshot is damaged.
//
// Version 2 is for states from feature level 3 on, which contain more about each experiment; version 3 for those from level 5 on, which
// contain data files and labels; version 4 for those from level 6 on, with terms, shares and notices; version 5 for those from level 7 on,
// with people who were signed out; version 6 for those from level 12 on, with revisions; and version 7 for those from level 13 on, whose
// revisions keep cuts in every phase. Every node that can receive a snapshot can read it.
const (
	snapshotMagic    = "KLVNSTAT"
	snapshotVersion  = 7
	sectionHeadBytes = 4 + 8
)

// The smallest sizes of elements of lists, in bytes.
const (
	minNode       = 5 + 4 + 4 + 4 + 4
	minToken      = 5 + 32 + 1 + 4 + 4 + 8 + 4
	minQuota      = 4 + 4 + 4 + 8
	minReplica    = 5 + 8 + 8 + 4 + 4 + 8
	minCut        = 8 + 8 + 32 + 4 + 6*8 + 8 + 8
	minRevision   = 8 + 8 + 4 + 8 + 1
	minEvent      = 8 + 8 + 4 + 4
	minFile       = 32 + 8 + 8 + 1 + 4 + 8 + 8
	minExperiment = 16 + 5 + 4 + 4 + 4 + 8 + 4 + 4 + 4 + 4 + 8 + 8 + 8 + 8 + 1 + 1 + 4 + 8 + 4 + 8 + 4 + 4 + 1 + 4
)

// fileSection is the number of the section with the data files, which states below feature level 5 do not have.
const fileSection = 7

// noticeSection is the number of the section with the notices, which states below feature level 6 do not have.
const noticeSection = 8

// peopleSection is the number of the section with people who were signed out, which states below feature level 7 do not have.
const peopleSection = 9

// sectionsAt returns the number of sections of a state at a feature level.
func sectionsAt(level uint32) int {
	switch {
	case level < dataLevel:
		return fileSection - 1
	case level < termsLevel:
		return noticeSection - 1
	case level < peopleLevel:
		return peopleSection - 1
	}
	return peopleSection
}

// sections returns the functions that encode or decode the parts of a state, in the order of the snapshot. The first section has number 1.
func (s *State) sections() []func(*coder) {
	return []func(*coder){
		s.identity,
		func(c *coder) { table(c, s.nodes, minNode, (*Node).fields, func(n *Node) string { return n.Name }) },
		func(c *coder) {
			table(c, s.tokens, minToken, (*Token).fields, func(t *Token) string { return t.Name })
		},
		func(c *coder) {
			c.termed = c.level >= termsLevel
			table(c, s.quotas, minQuota, (*Quota).fields, func(q *Quota) string { return q.Owner })
		},
		func(c *coder) {
			list(c, &s.experiments, math.MaxInt32, minExperiment, func(e **experiment) {
				if c.reading {
					*e = new(experiment)
				}
				(*e).fields(c)
			})
		},
		func(c *coder) { list(c, &s.deleted, keptDeleted, len(ID{}), c.id) },
		s.fileTable,
		s.noticeTable,
		s.peopleTable,
	}
}

// identity encodes or decodes the fields that exist once in a state.
func (s *State) identity(c *coder) {
	c.u64(&s.index)
	c.u32(&s.feature)
	there := s.cluster != ClusterInit{}
	c.bool(&there)
	if there {
		s.cluster.fields(c)
	}
}

// table encodes or decodes a map in the order of its keys, which the values contain.
func table[V any](c *coder, m map[string]V, minSize int, fields func(*V, *coder), key func(*V) string) {
	values := sorted(m)
	list(c, &values, math.MaxInt32, minSize, func(v *V) { fields(v, c) })
	if !c.reading {
		return
	}
	for i := range values {
		if i > 0 && key(&values[i-1]) >= key(&values[i]) {
			c.fail("%q after %q, want them in order, each once", key(&values[i]), key(&values[i-1]))
		}
		m[key(&values[i])] = values[i]
	}
}

func (e *experiment) fields(c *coder) {
	c.id(&e.ID)
	c.labelled, c.termed = c.level >= dataLevel, c.level >= termsLevel
	e.ExpCreate.fields(c)
	c.time(&e.Created)
	c.time(&e.Changed)
	c.u64(&e.Version)
	choice(c, &e.Desired, Run, Cancel)
	choice(c, &e.Phase, Queued, Degraded)
	c.text(&e.Message)
	c.u64(&e.Generation)
	c.holders(&e.Holders)
	c.from(&e.From)
	list(c, &e.Replicas, math.MaxInt32, minReplica, func(r *Replica) { r.fields(c) })
	list(c, &e.Cuts, KeptCuts, minCut, func(v *Cut) { v.fields(c) })
	optional(c, &e.Refused, func(v *Cut) { v.fields(c) })
	if c.level < historyLevel {
		list(c, &e.Events, Kept, minEvent, func(v *Event) { v.fields(c) })
		return
	}
	list(c, &e.Events, Kept+KeptLasting, minEvent, func(v *Event) { v.fields(c) })
	c.u64(&e.Lost)
	c.history(&e.History)
	c.blob(&e.Totals, MaxTotals)
	if c.level >= revisionLevel {
		list(c, &e.Revisions, maxRevisions, minRevision, func(v *Revision) { v.fields(c) })
	}
}

func (r *Replica) fields(c *coder) {
	c.name(&r.Name)
	c.u64(&r.Token)
	c.u64(&r.Incarnation)
	c.text(&r.Device)
	c.text(&r.Platform)
	c.time(&r.Since)
}

func (v *Cut) fields(c *coder) {
	c.u64(&v.Generation)
	c.cut(&v.Step, &v.Manifest, &v.Parts, &v.Conservation)
	c.u64(&v.Index)
	c.time(&v.At)
}

func (v *Event) fields(c *coder) {
	c.u64(&v.Index)
	c.time(&v.At)
	c.text(&v.Kind)
	c.text(&v.Text)
}

// Snapshot returns the encoding of the state, for [Restore]. Equal states have equal encodings. It contains the cluster's secret, but no blobs.
func (s *State) Snapshot() []byte {
	out := binary.LittleEndian.AppendUint32([]byte(snapshotMagic), s.form())
	for i, section := range s.sections() {
		if i == sectionsAt(s.feature) {
			break
		}
		from := len(out)
		out = binary.LittleEndian.AppendUint32(out, uint32(i+1))
		out = append(out, make([]byte, 8)...) // space for the length, which is set later
		c := &coder{b: out, level: s.feature}
		section(c)
		if c.err != nil {
			panic(fmt.Errorf("ledger: snapshot: section %d holds what no entry can bring: %w", i+1, c.err))
		}
		out = c.b
		binary.LittleEndian.PutUint64(out[from+4:], uint64(len(out)-from-sectionHeadBytes))
		out = binary.LittleEndian.AppendUint32(out, crc32.Checksum(out[from:], castagnoli))
	}
	sum := sha256.Sum256(out)
	return append(out, sum[:]...)
}

// form returns the version of the state's snapshot.
func (s *State) form() uint32 {
	if s.feature < historyLevel {
		return 1
	}
	if s.feature < dataLevel {
		return 2
	}
	if s.feature < termsLevel {
		return 3
	}
	if s.feature < peopleLevel {
		return 4
	}
	if s.feature < revisionLevel {
		return 5
	}
	if s.feature < keepLevel {
		return 6
	}
	return 7
}

// Digest returns the SHA-256 of the snapshot: two nodes with the same digest have the same state.
func (s *State) Digest() Digest { return sha256.Sum256(s.Snapshot()) }

// Restore checks a whole snapshot and returns its state. The error is ErrInvalid, or ErrUnsupported if a later version of this package may
// have written the snapshot.
func Restore(data []byte) (*State, error) {
	s, err := restore(data)
	if err != nil {
		return nil, fmt.Errorf("ledger: restore: %w", err)
	}
	return s, nil
}

func restore(data []byte) (*State, error) {
	rest, found := bytes.CutPrefix(data, []byte(snapshotMagic))
	if !found || len(rest) < 4+sha256.Size {
		return nil, fmt.Errorf("%w: %d bytes that are no snapshot, want %q at the beginning", ErrInvalid, len(data), snapshotMagic)
	}
	if v := binary.LittleEndian.Uint32(rest); v > snapshotVersion {
		return nil, fmt.Errorf("%w: version %d, want at most %d", ErrUnsupported, v, snapshotVersion)
	} else if v == 0 {
		return nil, fmt.Errorf("%w: version 0, want 1 to %d", ErrInvalid, snapshotVersion)
	}
	form := binary.LittleEndian.Uint32(rest)
	rest = rest[4 : len(rest)-sha256.Size]
	s := New()
	var err error
	for i, section := range s.sections() {
		if i == sectionsAt(s.feature) {
			break
		}
		if rest, err = readSection(rest, i+1, s.feature, section); err != nil { // the first section contains the level
			return nil, fmt.Errorf("section %d: %w", i+1, err)
		}
		if form != s.form() {
			return nil, fmt.Errorf("%w: version %d at feature level %d, want %d", ErrInvalid, form, s.feature, s.form())
		}
	}
	if len(rest) > 0 {
		return nil, fmt.Errorf("%w: %d bytes after the last section", ErrInvalid, len(rest))
	}
	// This check comes last, so that damage is reported with its section.
	if body, sum := data[:len(data)-sha256.Size], data[len(data)-sha256.Size:]; sha256.Sum256(body) != [sha256.Size]byte(sum) {
		return nil, fmt.Errorf("%w: the SHA-256 of it all is another", ErrInvalid)
	}
	if err := s.link(); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrInvalid, err)
	}
	if err := s.check(); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrInvalid, err)
	}
	return s, nil
}

// readSection reads the section with the given number from the start of b, and returns the rest.
func readSection(b []byte, number int, level uint32, section func(*coder)) (rest []byte, err error) {
	if len(b) < sectionHeadBytes+4 {
		return nil, fmt.Errorf("%w: %d bytes left, want at least %d", ErrInvalid, len(b), sectionHeadBytes+4)
	}
	if n := binary.LittleEndian.Uint32(b); n != uint32(number) {
		return nil, fmt.Errorf("%w: number %d", ErrInvalid, n)
	}
	length := binary.LittleEndian.Uint64(b[4:])
	if maxLength := uint64(len(b) - sectionHeadBytes - 4); length > maxLength {
		return nil, fmt.Errorf("%w: length %d, want at most %d", ErrInvalid, length, maxLength)
	}
	end := sectionHeadBytes + int(length)
	if got, want := crc32.Checksum(b[:end], castagnoli), binary.LittleEndian.Uint32(b[end:]); got != want {
		return nil, fmt.Errorf("%w: checksum %08x, want %08x", ErrInvalid, got, want)
	}
	c := &coder{b: b[sectionHeadBytes:end], reading: true, level: level}
	section(c)
	return b[end+4:], c.end()
}
