// Package usertext turns the bytes of a user's text file into UTF-8 text with "\n" between lines, and tells how the file was written.
//
// It reads UTF-8 with or without a byte order mark, UTF-16 and UTF-32 with one, UTF-16 without one if that is certain, any encoding that
// the caller names, and the line ends LF, CRLF and CR. Bytes that are not UTF-8, and whose encoding the caller does not name, are read as
// Windows-1252, which Western programs on Windows write; Form.Assumed then is true, and the caller decides whether that is a note or a
// fault.
package usertext

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
	"golang.org/x/text/transform"
	"golang.org/x/text/unicode/norm"
)

// Form says how a text was written.
type Form struct {
	Encoding string // "utf-8", "utf-16le", "utf-16be", "utf-32le", "utf-32be", "windows-1252", or the canonical name of the one that was asked for
	Mark     bool   // the text begins with a byte order mark
	Assumed  bool   // the bytes are not UTF-8 and their encoding is not known: they were read as Windows-1252
}

// Error is a place in a text that cannot be read.
type Error struct {
	Line    int // from 1 on
	Problem string
}

func (e *Error) Error() string { return fmt.Sprintf("line %d: %s", e.Line, e.Problem) }

// Decode returns a small file as UTF-8 text, without a byte order mark and with "\n" at the ends of lines. For large files use NewReader.
func Decode(data []byte) (text []byte, form Form, err error) {
	r, err := NewReader(bytes.NewReader(data), "")
	if err != nil {
		return nil, Form{}, err
	}
	text, err = io.ReadAll(r)
	return text, r.Form(), err
}

// Reader converts a text to UTF-8 while it is read.
type Reader struct {
	text  io.Reader
	form  Form
	clean *cleaner
}

// NewReader reads the text of r. name is its encoding, by a name of the web's encoding standard such as "utf-16le", "windows-1251" or
// "shift_jis"; if it is empty, the encoding is found from the text. An error of Read that belongs to a place in the text has the type
// *Error.
func NewReader(r io.Reader, name string) (*Reader, error) {
	var asked encoding.Encoding
	if name != "" {
		var err error
		if asked, name, err = lookup(name); err != nil {
			return nil, err
		}
	}
	b := bufio.NewReader(r)
	head, err := b.Peek(4096)
	if err != nil && err != io.EOF {
		return nil, err
	}
	out := &Reader{form: Form{Encoding: "utf-8"}, clean: &cleaner{line: 1}}
	for _, m := range marks {
		if !bytes.HasPrefix(head, m.bytes) {
			continue
		}
		if asked != nil && name != m.encoding && !(name == "utf-16le" && m.encoding == "utf-16be") { // "utf-16" stands for both byte orders
			return nil, fmt.Errorf("encoding %s was asked for, but the text begins with the mark of %s", name, m.encoding)
		}
		if _, err := b.Discard(len(m.bytes)); err != nil {
			return nil, err
		}
		out.form = Form{Encoding: m.encoding, Mark: true}
		asked, out.clean.kind = m.decoder, isUTF8
		break
	}
	if asked == nil && !out.form.Mark {
		if name, order, ok := unmarkedUTF16(head); ok {
			out.form.Encoding, asked = name, unicode.UTF16(order, unicode.IgnoreBOM)
		}
	} else if !out.form.Mark {
		out.form.Encoding = name
	}
	var source io.Reader = b
	switch {
	case out.form.Encoding == "utf-8" && (asked != nil || out.form.Mark):
		out.clean.kind = isUTF8
	case asked != nil:
		source, out.clean.kind = transform.NewReader(b, asked.NewDecoder()), decoded
	}
	out.clean.encoding = out.form.Encoding
	out.text = transform.NewReader(source, out.clean)
	return out, nil
}

// Read implements io.Reader.
func (r *Reader) Read(p []byte) (int, error) { return r.text.Read(p) }

// Form tells how the text was written, judged by what has been read so far: bytes that are not UTF-8 may come late.
func (r *Reader) Form() Form {
	f := r.form
	if r.clean.kind == isLegacy {
		f.Encoding, f.Assumed = "windows-1252", true
	}
	return f
}

// Compose joins accents with their letters (Unicode's form C): programs on macOS write them separately, so that equal words would differ.
func Compose(s string) string { return norm.NFC.String(s) }

// Fold gives the same form to texts that differ only in upper and lower case, or in the width of their letters.
func Fold(s string) string { return strings.ToLower(norm.NFKC.String(s)) }

// CheckName returns an error unless NewReader knows an encoding with this name.
func CheckName(name string) error {
	_, _, err := lookup(name)
	return err
}

func lookup(name string) (encoding.Encoding, string, error) {
	e, err := htmlindex.Get(name)
	if err == nil {
		name, err = htmlindex.Name(e)
	}
	if err != nil || name == "replacement" || name == "x-user-defined" {
		return nil, "", fmt.Errorf("%q, want the name of an encoding such as utf-8, utf-16le, windows-1252, windows-1251 or shift_jis", name)
	}
	return e, name, nil
}

// marks are the byte order marks. UTF-32 comes first, since its mark begins like that of UTF-16.
var marks = []struct {
	encoding string
	bytes    []byte
	decoder  encoding.Encoding
}{
	{"utf-8", []byte("\xef\xbb\xbf"), nil},
	{"utf-32le", []byte("\xff\xfe\x00\x00"), utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM)},
	{"utf-32be", []byte("\x00\x00\xfe\xff"), utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM)},
	{"utf-16le", []byte("\xff\xfe"), unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)},
	{"utf-16be", []byte("\xfe\xff"), unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)},
}

// unmarkedUTF16 reports whether a text that begins with head is UTF-16 without a mark. Text has no zero bytes except for the upper halves
// of such units. It is certain if there are many zero bytes, all in the same half, and no unit is a control character.
func unmarkedUTF16(head []byte) (name string, order unicode.Endianness, ok bool) {
	zeros := [2]int{}
	for i, b := range head {
		if b == 0 {
			zeros[i%2]++
		}
	}
	upper := 1
	name, order = "utf-16le", unicode.LittleEndian
	if zeros[0] > 0 {
		upper, name, order = 0, "utf-16be", unicode.BigEndian
	}
	if 4*zeros[upper] < len(head) || zeros[upper] == 0 || zeros[1-upper] > 0 { // at least half of the units are ASCII
		return "", order, false
	}
	for i := 0; i+1 < len(head); i += 2 {
		if lower := head[i+1-upper]; head[i+upper] == 0 && lower < ' ' && lower != '\t' && lower != '\n' && lower != '\r' && lower != '\f' {
			return "", order, false
		}
	}
	return name, order, true
}

// kind is the encoding of a cleaner's bytes.
type kind int

const (
	undecided kind = iota // ASCII so far: the first other byte decides
	isUTF8
	isLegacy // read as Windows-1252
	decoded  // UTF-8 from a decoder, which writes U+FFFD for bytes that it cannot read
)

// cleaner passes text on as UTF-8 with "\n" at the ends of lines, and refuses what is not text.
type cleaner struct {
	kind     kind
	encoding string // for messages
	line     int    // line of the next byte, from 1 on
	afterCR  bool   // the last byte was "\r"; a "\n" now belongs to the same line end
	run      int    // the number of consecutive Windows-1252 bytes beyond ASCII
}

// Reset implements transform.Transformer; a cleaner is used once.
func (c *cleaner) Reset() {}

// Transform implements transform.Transformer.
func (c *cleaner) Transform(dst, src []byte, atEOF bool) (nDst, nSrc int, err error) {
	for nSrc < len(src) {
		b := src[nSrc]
		if ' ' <= b && b < utf8.RuneSelf { // most of every text
			c.run, c.afterCR = 0, false
			n := min(len(dst)-nDst, len(src)-nSrc)
			if n == 0 {
				return nDst, nSrc, transform.ErrShortDst
			}
			from, to := src[nSrc:nSrc+n], dst[nDst:nDst+n]
			i := 0
			for ; i < len(from) && i < len(to) && ' ' <= from[i] && from[i] < utf8.RuneSelf; i++ {
				to[i] = from[i]
			}
			nDst, nSrc = nDst+i, nSrc+i
			continue
		}
		if b < utf8.RuneSelf {
			c.run = 0
			if b == '\n' && c.afterCR {
				c.afterCR = false
				nSrc++
				continue
			}
			if nDst == len(dst) {
				return nDst, nSrc, transform.ErrShortDst
			}
			if c.afterCR = b == '\r'; c.afterCR {
				b = '\n'
			}
			if b == '\n' {
				c.line++
			} else if b == 0 {
				return nDst, nSrc, &Error{c.line, "a zero byte: this is no text file"}
			}
			dst[nDst] = b
			nDst++
			nSrc++
			continue
		}
		c.afterCR = false
		if len(dst)-nDst < utf8.UTFMax {
			return nDst, nSrc, transform.ErrShortDst
		}
		if !atEOF && !utf8.FullRune(src[nSrc:]) {
			return nDst, nSrc, transform.ErrShortSrc
		}
		r, size := utf8.DecodeRune(src[nSrc:])
		valid := size > 1
		if c.kind == undecided {
			if c.kind = isUTF8; !valid {
				c.kind = isLegacy
			}
		}
		switch {
		case c.kind == isLegacy && valid, c.kind == isUTF8 && !valid:
			return nDst, nSrc, &Error{c.line, c.mixed(b)}
		case c.kind == isLegacy:
			if c.run++; c.run == 3 { // Western words never have three accented letters in a row; text in other scripts almost always does
				return nDst, nSrc, &Error{c.line, "text in another encoding than UTF-8, and not a Western one: save the file as UTF-8"}
			}
			if r = charmap.Windows1252.DecodeByte(b); r < 0xa0 && r >= 0x80 || r == utf8.RuneError { // the five bytes without a character
				return nDst, nSrc, &Error{c.line, fmt.Sprintf("byte %#x is neither UTF-8 nor Windows-1252: this is no text file, or one of another encoding", b)}
			}
		case c.kind == decoded && r == utf8.RuneError:
			return nDst, nSrc, &Error{c.line, fmt.Sprintf("bytes that are not %s", c.encoding)}
		}
		nDst += utf8.EncodeRune(dst[nDst:], r)
		nSrc += size
	}
	return nDst, nSrc, nil
}

func (c *cleaner) mixed(b byte) string {
	if c.kind == isLegacy {
		return "UTF-8 after text of another encoding: save the whole file as UTF-8"
	}
	return fmt.Sprintf("byte %#x is not UTF-8: save the file as UTF-8", b)
}
