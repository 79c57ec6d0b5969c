package cli

import (
	"bytes"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/cli/pipe"
)

func FuzzRequests(f *testing.F) {
	for _, seed := range []string{`{"id":1,"call":"sample","out":"x"}`, `{"id":[1],"call":"energy","points":{}}`, `{"call":"energy","points":"a","out":"b","set":[[1]]}`, `null`, `{}{}`} {
		f.Add([]byte(seed))
	}
	s := &session{cmd: newSessionCommand()}
	f.Fuzz(func(t *testing.T, line []byte) {
		if bytes.Contains(line, []byte("call")) && bytes.Contains(line, []byte("out")) {
			return // it may be valid, and then needs a model
		}
		if a := s.answer(t.Context(), pipe.Request{Line: line}); a.Error == nil || a.Error.Text == "" {
			t.Errorf("%q: %+v, want an error", line, a)
		}
	})
}
