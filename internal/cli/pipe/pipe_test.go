package pipe

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// testLimit is the limit of a request's files in these tests, in bytes.
const testLimit = 32

// summarise returns a word for each request of a stream: its line and files, "refused", or "end".
func summarise(t *testing.T, in io.Reader) (words []string) {
	r := NewReader(in)
	r.maxBytes = testLimit
	for next, ok := r.Read(); ok; next, ok = r.Read() {
		word, held := string(next.Line), 0
		for _, name := range slices.Sorted(maps.Keys(next.Files)) {
			word, held = word+fmt.Sprintf("+%s=%q", name, next.Files[name]), held+len(next.Files[name])
		}
		switch {
		case held > testLimit || len(next.Files) > maxFiles:
			t.Errorf("%d files of %d bytes are kept", len(next.Files), held)
		case errors.Is(next.Err, ErrOutOfStep):
			word = "end"
		case next.Err != nil:
			word = "refused"
		}
		words = append(words, word)
	}
	return words
}

func TestRefusedRequestsKeepTheStreamInStep(t *testing.T) {
	long, many := strings.Repeat("x", 3*maxLineBytes), ""
	for i := range maxFiles + 1 {
		many += fmt.Sprintf("@f%d 1\n\n", i)
	}
	for _, tc := range []struct{ name, in, want string }{
		{"lines alone", "first\n\n  last", "first last"},
		{"files may look like requests", "@a 4\nb\nc\n@e 0\r\nfirst\nlast\n", `first+a="b\nc\n"+e="" last`},
		{"a long line", "@a 1\nb" + long + "\nlast", "refused last"},
		{"too many bytes", "@a 20\n" + strings.Repeat("y\n", 10) + "@b 20\n" + strings.Repeat("y\n", 10) + "first\nlast", "refused last"},
		{"too many files", many + "first\nlast", "refused last"},
		{"a name twice", "@a 1\nb@a 1\ncfirst\nlast", "refused last"},
		{"no length", "first\n@a\nlast", "first end"},
		{"a negative length", "@a -1\nlast", "end"},
		{"a path", "@../a 1\nblast", "end"},
		{"a long name", "@" + long + " 1\nblast", "end"},
		{"a truncated file", "@a 5\nb", "end"},
		{"the largest length", "@a 1\nb@c 9223372036854775807\nlast", "end"},
		{"no request", "@a 1\nb", "end"},
	} {
		if got := strings.Join(summarise(t, strings.NewReader(tc.in)), " "); got != tc.want {
			t.Errorf("%s: %.200q, want %s", tc.name, got, tc.want)
		}
	}
}

// Any stream is read within the limits, and alike however it arrives. Any bytes can be sent as a file, and leave the next request intact.
func FuzzReader(f *testing.F) {
	for _, seed := range []string{"a\nb", "@a 2\n\n\n{}\n", "@a 40\n", "@a 1\nb@a 1\nc{}", "@ 1\n", "@a 18446744073709551616\n"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, in []byte) {
		whole, inPieces := summarise(t, bytes.NewReader(in)), summarise(t, iotest.OneByteReader(bytes.NewReader(in)))
		if !slices.Equal(whole, inPieces) {
			t.Errorf("%q at once, but %q byte by byte", whole, inPieces)
		}
		want := []string{fmt.Sprintf("first+a=%q", in), "last"}
		if len(in) > testLimit {
			want[0] = "refused"
		}
		if got := summarise(t, strings.NewReader(fmt.Sprintf("@a %d\n%sfirst\nlast\n", len(in), in))); !slices.Equal(got, want) {
			t.Errorf("%q, want %q", got, want)
		}
	})
}

func TestAnAnswerHasTheBytesThatItAnnounces(t *testing.T) {
	arrays := []states.Array{
		{Name: "x", Shape: []int{2, 1}, Data: []float32{1, -2}},
		{Name: "note", Shape: []int{2}, Data: []string{"", "a\nb"}},
		{Name: "none", Shape: []int{0}, Data: []string(nil)},
		{Name: "n", Data: []int32{258}},
	}
	described, err := Describe(arrays)
	if err != nil {
		t.Fatal(err)
	}
	line, _ := json.Marshal(described)
	var out bytes.Buffer
	const want = `[{"name":"x","dtype":"\u003cf4","shape":[2,1]},{"name":"note","dtype":"str","shape":[2],"text":["","a\nb"]},` +
		`{"name":"none","dtype":"str","shape":[0],"text":[]},{"name":"n","dtype":"\u003ci4","shape":[]}]` + "\n\x00\x00\x80\x3f\x00\x00\x00\xc0\x02\x01\x00\x00"
	if err := WriteAnswer(bufio.NewWriter(&out), string(line), arrays); err != nil || out.String() != want {
		t.Errorf("%q, error %v, want %q", out.String(), err, want)
	}
	for _, wrong := range []states.Array{{Shape: []int{3}, Data: []float64{1}}, {Shape: []int{1}, Data: []int{1}}} {
		if _, err := Describe([]states.Array{wrong}); err == nil {
			t.Errorf("%v is described, want an error before anything is written", wrong)
		}
	}
}
