package usertext

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/encoding/htmlindex"
)

// Western is the encoding that programs on Windows write in western Europe and America.
const Western = "windows-1252"

// Error is a place in a text that cannot be read.
type Error struct {
	Line    int // from 1 on
	Problem string
	Likely  string // an encoding to suggest; "" if there is none

	word string // the bytes around the place
}

func (e *Error) Error() string { return fmt.Sprintf("line %d: %s", e.Line, e.Problem) }

// Remedy tells how to get the text read, with the key that names its encoding. It shows what the usual encodings make of the place.
func (e *Error) Remedy(key string) string {
	text := "save the file as UTF-8, or name its encoding by " + key
	if e.Likely == "" {
		return text
	} else if e.Likely != Western {
		return text + ": " + e.Likely
	}
	var words, readings []string
	for _, name := range []string{Western, "windows-1250", "windows-1251", "shift_jis"} {
		of, _ := htmlindex.Get(name) // it has them all
		if word, _ := of.NewDecoder().String(e.word); name == Western || !slices.Contains(words, word) && !strings.Contains(word, "\ufffd") {
			words, readings = append(words, word), append(readings, name+" reads "+strconv.QuoteToGraphic(word))
		}
	}
	return text + ": " + strings.Join(readings, ", ")
}

// wordAt returns the bytes around a place, up to the next separators.
func wordAt(text []byte, at int) string {
	const reach, separators = 16, ",;|\"\t\r\n >"
	before, after := text[max(0, at-reach):at], text[at:min(len(text), at+reach)]
	if end := bytes.IndexAny(after, separators); end >= 0 {
		after = after[:end]
	}
	return string(before[bytes.LastIndexAny(before, separators)+1:]) + string(after)
}

// likelyWide suggests an encoding for a text whose beginning has zeros in the upper bytes of its characters; "" for other texts.
func likelyWide(head []byte) string {
	switch {
	case bytes.HasPrefix(head, []byte("\xff\xfe\x00\x00")) || bytes.HasPrefix(head, []byte("\x00\x00\xfe\xff")):
		return utf32Name
	case 4*bytes.Count(head, []byte{0}) < max(1, len(head)) || bytes.Contains(head, []byte{0, 0}):
		return ""
	case bytes.IndexByte(head, 0)%2 == 0:
		return "utf-16be"
	}
	return "utf-16le"
}
