// Package usertext turns the bytes of a user's text file into UTF-8 text with "\n" between lines.
//
// A text is in the encoding that its byte order mark names, else in the one that the caller names, else in UTF-8. Other bytes are an
// [*Error]: nothing is guessed. Lines end with LF, CRLF or CR.
package usertext

import (
	"bufio"
	"bytes"
	"cmp"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
	"golang.org/x/text/transform"
	"golang.org/x/text/unicode/norm"
)

// Decode returns a small file in UTF-8 or with a byte order mark as text with "\n" at the ends of lines. For large files use NewReader.
func Decode(data []byte) ([]byte, error) {
	r, err := NewReader(bytes.NewReader(data), "")
	if err != nil {
		return nil, err
	}
	return io.ReadAll(r)
}

// Reader converts a text to UTF-8 while it is read.
type Reader struct {
	io.Reader
	check *checker
}

// NewReader reads the text of r. name is its encoding unless it has a byte order mark: a name of the web's encoding standard such as
// "utf-16le", "windows-1251" or "shift_jis", or "utf-32"; "" is UTF-8. An error of Read that belongs to a place in the text is an [*Error].
func NewReader(r io.Reader, name string) (*Reader, error) {
	named, err := lookup(name)
	if err != nil {
		return nil, err
	}
	b := bufio.NewReader(r)
	head, err := b.Peek(512)
	if err != nil && err != io.EOF {
		return nil, err
	}
	check := &checker{line: 1, wide: likelyWide(head)}
	if of := encodingOf(head, named); of == named && of != encoding.Nop {
		check.decodedFrom = name
	} else if of != encoding.Nop && of != unicode.UTF8BOM {
		check.decodedFrom = "UTF-16"
	}
	decoder := unicode.BOMOverride(named.NewDecoder())
	if name == utf32Name { // its mark begins like that of UTF-16
		decoder = named.NewDecoder()
	}
	return &Reader{transform.NewReader(transform.NewReader(b, decoder), check), check}, nil
}

// AllowZeros lets zero bytes pass, for formats that are padded with them.
func (r *Reader) AllowZeros() { r.check.zeros = true }

// Unchecked applies a byte order mark, and passes all other bytes as they are. It is for readers that look only at ASCII.
func Unchecked(r io.Reader) io.Reader {
	return transform.NewReader(r, unicode.BOMOverride(transform.Nop))
}

// EncodingOf returns the encoding with which [NewReader] reads data. It keeps line ends, and its encoder writes the same byte order mark.
func EncodingOf(data []byte, name string) (encoding.Encoding, error) {
	named, err := lookup(name)
	return encodingOf(data, named), err
}

func encodingOf(head []byte, named encoding.Encoding) encoding.Encoding {
	switch {
	case named == markedUTF32:
	case bytes.HasPrefix(head, []byte("\xef\xbb\xbf")):
		return unicode.UTF8BOM
	case bytes.HasPrefix(head, []byte("\xff\xfe")):
		return unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)
	case bytes.HasPrefix(head, []byte("\xfe\xff")):
		return unicode.UTF16(unicode.BigEndian, unicode.UseBOM)
	}
	return named
}

// Compose joins accents with their letters (Unicode's form C): programs on macOS write them separately, so that equal words would differ.
func Compose(s string) string { return norm.NFC.String(s) }

// Fold gives the same form to texts that differ only in upper and lower case, or in the width of their letters.
func Fold(s string) string { return strings.ToLower(norm.NFKC.String(s)) }

// CheckName returns an error unless NewReader knows an encoding with this name.
func CheckName(name string) error {
	_, err := lookup(name)
	return err
}

// The web's standard lacks UTF-32.
const utf32Name = "utf-32"

var markedUTF32 = utf32.UTF32(utf32.LittleEndian, utf32.UseBOM)

// lookup returns [encoding.Nop] for UTF-8, whose decoder would replace invalid bytes.
func lookup(name string) (encoding.Encoding, error) {
	if name == utf32Name {
		return markedUTF32, nil
	}
	e, err := htmlindex.Get(cmp.Or(name, "utf-8"))
	switch {
	case err != nil || e == encoding.Replacement || strings.EqualFold(name, "x-user-defined"):
		return nil, fmt.Errorf("%q, want the name of an encoding such as utf-8, utf-16le, windows-1252, windows-1251 or shift_jis", name)
	case e == unicode.UTF8:
		return encoding.Nop, nil
	}
	return e, nil
}

// checker passes UTF-8 on with "\n" at the ends of lines, and refuses what is not text.
type checker struct {
	transform.NopResetter
	decodedFrom string // the encoding of a decoder before it, which writes U+FFFD for bytes that it cannot read; "" for none
	wide        string // see likelyWide
	zeros       bool   // zero bytes pass
	line        int    // of the next byte, from 1 on
	afterCR     bool   // the last byte was "\r"; a "\n" now belongs to the same line end
}

// Transform implements transform.Transformer.
func (c *checker) Transform(dst, src []byte, atEOF bool) (nDst, nSrc int, err error) {
	for nSrc < len(src) {
		if len(dst)-nDst < utf8.UTFMax {
			return nDst, nSrc, transform.ErrShortDst
		}
		from, to, ascii := src[nSrc:], dst[nDst:], 0
		for ; ascii < len(from) && ascii < len(to) && ' ' <= from[ascii] && from[ascii] < utf8.RuneSelf; ascii++ { // most of every text
			to[ascii] = from[ascii]
		}
		if ascii > 0 {
			nDst, nSrc, c.afterCR = nDst+ascii, nSrc+ascii, false
			continue
		}
		if !atEOF && !utf8.FullRune(from) {
			return nDst, nSrc, transform.ErrShortSrc
		}
		r, size := utf8.DecodeRune(from)
		switch {
		case r == 0 && (!c.zeros || c.wide != ""):
			return nDst, nSrc, &Error{Line: c.line, Problem: "a zero byte, which no text in UTF-8 has", Likely: c.wide}
		case r == utf8.RuneError && c.decodedFrom != "":
			return nDst, nSrc, &Error{Line: c.line, Problem: "bytes that are not " + c.decodedFrom}
		case r == utf8.RuneError && size == 1:
			return nDst, nSrc, &Error{Line: c.line, Problem: fmt.Sprintf("byte %#x is not UTF-8", from[0]), Likely: cmp.Or(c.wide, Western), word: wordAt(src, nSrc)}
		case r == '\n' && c.afterCR:
		case r == '\n' || r == '\r':
			to[0] = '\n'
			nDst, c.line = nDst+1, c.line+1
		default:
			nDst += copy(to, from[:size])
		}
		nSrc, c.afterCR = nSrc+size, r == '\r'
	}
	return nDst, nSrc, nil
}
