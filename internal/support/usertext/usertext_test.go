package usertext

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"

	"golang.org/x/text/encoding"
)

func encoded(t *testing.T, e encoding.Encoding, text string) string {
	t.Helper()
	out, err := e.NewEncoder().String(text)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func read(r io.Reader, name string) (string, error) {
	text, err := NewReader(r, name)
	if err != nil {
		return "", err
	}
	out, err := io.ReadAll(text)
	return string(out), err
}

func TestEveryFormOfATextIsRead(t *testing.T) {
	const text = "größe;x\n1,5;2\n"
	le, be := unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	for _, c := range []struct{ name, encoding, data, want string }{
		{"utf-8", "", text, text},
		{"utf-8 with a mark", "", "\ufeff" + text, text},
		{"utf-16le with a mark", "", encoded(t, le, "\ufeff"+text), text},
		{"utf-16be with a mark", "", encoded(t, be, "\ufeff"+text), text},
		{"utf-16be by name", "utf-16be", encoded(t, be, text), text},
		{"utf-32le", "utf-32", encoded(t, utf32.UTF32(utf32.LittleEndian, utf32.UseBOM), text), text},
		{"utf-32be", "utf-32", encoded(t, utf32.UTF32(utf32.BigEndian, utf32.UseBOM), text), text},
		{"Cyrillic", "windows-1251", "\xcf\xf0\xe8\xe2\xe5\xf2", "Привет"},
		{"Japanese", "Shift_JIS", "\x93\xfa\x96\x7b", "日本"},
		{"French", "latin1", "\xab\xa0\xc9t\xe9", "«\u00a0Été"},
		{"a mark before the name", "windows-1252", "\ufeffé", "é"},
		{"the replacement character", "UTF-8", "\ufffd", "\ufffd"},
		{"ends of lines", "", "a\r\nb\rc\n\r\n\rd\r", "a\nb\nc\n\n\nd\n"},
		{"a long text", "", strings.Repeat("größe 1,25 €\r\n", 1000), strings.Repeat("größe 1,25 €\n", 1000)},
		{"nothing", "", "", ""},
		{"a mark alone", "", "\ufeff", ""},
		{"one letter", "", "a", "a"},
	} {
		// When reading byte by byte, every character and line end is divided.
		for _, r := range []io.Reader{strings.NewReader(c.data), iotest.OneByteReader(strings.NewReader(c.data))} {
			if got, err := read(r, c.encoding); err != nil || got != c.want {
				t.Errorf("%s: %.80q, %v, want %.80q", c.name, got, err, c.want)
			}
		}
	}
}

func TestCharactersMayCrossTheEndOfABuffer(t *testing.T) {
	for shift := range 16 {
		text := strings.Repeat("x", shift) + strings.Repeat("a − 𝛽\n", 2000)
		if got, err := Decode([]byte(text)); err != nil || string(got) != text {
			t.Errorf("after %d bytes: %d of %d bytes, %v", shift, len(got), len(text), err)
		}
	}
}

func TestWhatIsNoTextIsRefused(t *testing.T) {
	const remedy = "save the file as UTF-8, or name its encoding by key"
	for _, c := range []struct{ name, encoding, data, want, hint string }{
		{"zero bytes", "", "a\nb\x00\x00", "line 2: a zero byte, which no text in UTF-8 has", ""},
		{"Polish", "", "x\r\n1,\xa3\xf3d\x9f,2\n", "line 2: byte 0xa3 is not UTF-8", `: windows-1252 reads "£ódŸ", windows-1250 reads "Łódź", windows-1251 reads "Јуdџ"`},
		{"a late byte", "", strings.Repeat("é\n", 5000) + "caf\xe9\n", "line 5001: byte 0xe9 is not UTF-8", `: windows-1252 reads "café", windows-1251 reads "cafй"`},
		{"after a mark of UTF-8", "", "\ufeff\xe9", "line 1: byte 0xe9 is not UTF-8", `: windows-1252 reads "é", windows-1251 reads "й"`},
		{"utf-16le without a mark", "", "a\x00\n\x00", "line 1: a zero byte, which no text in UTF-8 has", ": utf-16le"},
		{"utf-16be without a mark", "", "\x00a\x00\n", "line 1: a zero byte, which no text in UTF-8 has", ": utf-16be"},
		{"utf-32", "", "\xff\xfe\x00\x00a\x00\x00\x00", "line 1: a zero byte, which no text in UTF-8 has", ": utf-32"},
		{"half a unit", "utf-16le", "a\x00\n\x00b", "line 2: bytes that are not utf-16le", ""},
	} {
		_, err := read(strings.NewReader(c.data), c.encoding)
		if at, ok := errors.AsType[*Error](err); !ok || err.Error() != c.want {
			t.Errorf("%s: %v, want %s", c.name, err, c.want)
		} else if got := at.Remedy("key"); got != remedy+c.hint {
			t.Errorf("%s: %s, want %s", c.name, got, remedy+c.hint)
		}
	}
	if err := CheckName("klingon"); err == nil || !strings.Contains(err.Error(), `"klingon", want the name of an encoding`) {
		t.Errorf("an unknown name: %v", err)
	}
}

// FuzzDecode: for any bytes, the text is valid UTF-8 without carriage returns or zeros.
func FuzzDecode(f *testing.F) {
	for _, s := range []string{"a,b\r\n1,2", "\xff\xfea\x00", "caf\xe9", "\ufeffé", "a\x00b\x00"} {
		f.Add([]byte(s))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		if text, err := Decode(data); err == nil && (!utf8.Valid(text) || bytes.ContainsAny(text, "\r\x00")) {
			t.Errorf("%q reads as %q", data, text)
		}
	})
}
