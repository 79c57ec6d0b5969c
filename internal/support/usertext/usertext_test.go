package usertext

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"

	"golang.org/x/text/encoding"
)

func encoded(t *testing.T, e encoding.Encoding, text string) []byte {
	t.Helper()
	out, err := e.NewEncoder().Bytes([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func TestEveryFormOfATextIsRead(t *testing.T) {
	const text = "größe;x\n1,5;2\n"
	le, be := unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	for _, c := range []struct {
		name string
		data []byte
		want string
		form Form
	}{
		{"utf-8", []byte(text), text, Form{Encoding: "utf-8"}},
		{"utf-8 with a mark", []byte("\ufeff" + text), text, Form{Encoding: "utf-8", Mark: true}},
		{"utf-16le with a mark", encoded(t, le, "\ufeff"+text), text, Form{Encoding: "utf-16le", Mark: true}},
		{"utf-16be with a mark", encoded(t, be, "\ufeff"+text), text, Form{Encoding: "utf-16be", Mark: true}},
		{"utf-16le", encoded(t, le, text), text, Form{Encoding: "utf-16le"}},
		{"utf-16be", encoded(t, be, text), text, Form{Encoding: "utf-16be"}},
		{"utf-32le with a mark", encoded(t, utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM), "\ufeff"+text), text, Form{Encoding: "utf-32le", Mark: true}},
		{"utf-32be with a mark", encoded(t, utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM), "\ufeff"+text), text, Form{Encoding: "utf-32be", Mark: true}},
		{"windows-1252", []byte("gr\xf6\xdfe \x80\n"), "größe €\n", Form{Encoding: "windows-1252", Assumed: true}},
		{"ends of lines", []byte("a\r\nb\rc\n\r\n\rd\r"), "a\nb\nc\n\n\nd\n", Form{Encoding: "utf-8"}},
		{"nothing", nil, "", Form{Encoding: "utf-8"}},
		{"a mark alone", []byte("\ufeff"), "", Form{Encoding: "utf-8", Mark: true}},
		{"one letter", []byte("a"), "a", Form{Encoding: "utf-8"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			got, form, err := Decode(c.data)
			if err != nil || string(got) != c.want || form != c.form {
				t.Errorf("%q, %+v, %v, want %q, %+v", got, form, err, c.want, c.form)
			}
			// When reading byte by byte, every character and line end is divided.
			r, err := NewReader(iotest.OneByteReader(bytes.NewReader(c.data)), "")
			if err != nil {
				t.Fatal(err)
			}
			if got, err := io.ReadAll(r); err != nil || string(got) != c.want || r.Form() != c.form {
				t.Errorf("by bytes: %q, %+v, %v, want %q, %+v", got, r.Form(), err, c.want, c.form)
			}
		})
	}
}

func TestALongTextIsReadWhole(t *testing.T) {
	line := "größe 1,25 €\r\n"
	text, _, err := Decode([]byte(strings.Repeat(line, 5000)))
	if want := strings.Repeat("größe 1,25 €\n", 5000); err != nil || string(text) != want {
		t.Errorf("%d bytes, %v, want %d", len(text), err, len(want))
	}
	late := strings.Repeat("1,2\n", 5000) + "caf\xe9\n"
	text, form, err := Decode([]byte(late))
	if err != nil || !form.Assumed || !strings.HasSuffix(string(text), "café\n") {
		t.Errorf("%+v, %v, want Windows-1252 found at the end", form, err)
	}
}

func TestANamedEncodingIsTaken(t *testing.T) {
	for _, c := range []struct{ name, data, want, encoding string }{
		{"windows-1251", "\xcf\xf0\xe8\xe2\xe5\xf2", "Привет", "windows-1251"},
		{"Shift_JIS", "\x93\xfa\x96\x7b", "日本", "shift_jis"},
		{"latin1", "caf\xe9", "café", "windows-1252"},
		{"utf-16", "\xfe\xff\x00a", "a", "utf-16be"},
		{"UTF-8", "\ufeffé", "é", "utf-8"},
	} {
		r, err := NewReader(strings.NewReader(c.data), c.name)
		if err != nil {
			t.Errorf("%s: %v", c.name, err)
			continue
		}
		if got, err := io.ReadAll(r); err != nil || string(got) != c.want || r.Form().Encoding != c.encoding || r.Form().Assumed {
			t.Errorf("%s: %q, %+v, %v, want %q", c.name, got, r.Form(), err, c.want)
		}
	}
}

func TestWhatIsNoTextIsRefused(t *testing.T) {
	for _, c := range []struct {
		name, encoding, data, want string
		line                       int
	}{
		{"zero byte", "", "a\nb\x00\x00", "line 2: a zero byte: this is no text file", 2},
		{"broken utf-8", "", "é\ncaf\xe9\n", "line 2: byte 0xe9 is not UTF-8: save the file as UTF-8", 2},
		{"two encodings", "", "caf\xe9\n\né", "line 3: UTF-8 after text of another encoding: save the whole file as UTF-8", 3},
		{"no character", "", "a\r\n\x81", "line 2: byte 0x81 is neither UTF-8 nor Windows-1252: this is no text file, or one of another encoding", 2},
		{"Cyrillic", "", "x\n\xcf\xf0\xe8\xe2\xe5\xf2\n", "line 2: text in another encoding than UTF-8, and not a Western one: save the file as UTF-8", 2},
		{"half a unit", "utf-16le", "a\x00\n\x00b", "line 2: bytes that are not utf-16le", 2},
		{"an unknown name", "klingon", "a", `"klingon", want the name of an encoding such as utf-8, utf-16le, windows-1252, windows-1251 or shift_jis`, 0},
		{"a mark against the name", "windows-1252", "\ufeffa", "encoding windows-1252 was asked for, but the text begins with the mark of utf-8", 0},
	} {
		r, err := NewReader(strings.NewReader(c.data), c.encoding)
		if err == nil {
			_, err = io.ReadAll(r)
		}
		if err == nil || err.Error() != c.want {
			t.Errorf("%s: %v, want %s", c.name, err, c.want)
		}
		if at := (*Error)(nil); c.line > 0 && (!errors.As(err, &at) || at.Line != c.line) {
			t.Errorf("%s: %v, want line %d", c.name, err, c.line)
		}
	}
}

// FuzzDecode: for any bytes, the text is valid UTF-8 without carriage returns or zeros, and decoding it again changes nothing.
func FuzzDecode(f *testing.F) {
	for _, s := range []string{"a,b\r\n1,2", "\xff\xfea\x00", "caf\xe9", "\ufeffé", "a\x00b\x00"} {
		f.Add([]byte(s))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		text, _, err := Decode(data)
		if err != nil {
			return
		}
		again, form, err := Decode(text)
		if err != nil || form.Assumed || !form.Mark && !bytes.Equal(again, text) {
			t.Errorf("%q reads as %q, %+v, %v", text, again, form, err)
		}
	})
}
