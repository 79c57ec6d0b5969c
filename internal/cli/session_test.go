package cli

import (
	"bytes"
	"strings"
	"testing"
)

// A request that is too long is refused, and the next one is read completely.
func TestRequestsAreBounded(t *testing.T) {
	lines := make(chan request)
	go func() {
		defer close(lines)
		read(t.Context(), strings.NewReader("first\n"+strings.Repeat("x", 3*maxRequestBytes)+"\n\n  last"), lines)
	}()
	var got []string
	for r := range lines {
		if r.err != nil {
			got = append(got, "refused")
			continue
		}
		got = append(got, string(r.line))
	}
	if want := "first refused last"; strings.Join(got, " ") != want {
		t.Errorf("%.200q, want %s", got, want)
	}
}

func FuzzRequests(f *testing.F) {
	for _, seed := range []string{`{"id":1,"call":"sample","out":"x"}`, `{"id":[1],"call":"energy","points":{}}`, `{"call":"energy","points":"a","out":"b","set":[[1]]}`, `null`, `{}{}`} {
		f.Add([]byte(seed))
	}
	s := &session{cmd: newSessionCommand()}
	f.Fuzz(func(t *testing.T, line []byte) {
		if bytes.Contains(line, []byte("call")) && bytes.Contains(line, []byte("out")) {
			return // it may be valid, and then needs a model
		}
		if a := s.answer(t.Context(), request{line: line}); a.Error == nil || a.Error.Text == "" {
			t.Errorf("%q: %+v, want an error", line, a)
		}
	})
}
