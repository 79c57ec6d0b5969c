package guides_test

import (
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"
)

var link = regexp.MustCompile(`http://127\.0\.0\.1:\d+/ui\S*`)

// The page about watching: each command prints a link, and the test opens it. A cluster of one coordinator has the experiment of the page.
func TestWatchGuide(t *testing.T) {
	long(t, "docs/howto/watch.md as it stands")
	first := freePorts(t)
	dir, env := checkout(t, first)
	moons := strings.NewReplacer("name: small", "name: two-moons", "steps: 20", "steps: 1000000").Replace(small)
	write(t, dir, "two-moons.yaml", moons)
	s := newShell(t, dir, env)
	defer s.run("kill $(jobs -p); wait")
	now := func(text string) string { return s.do(command{text: here(text, first)}) }
	now("coordinator serve --listen 127.0.0.1:8443 --peer-listen 127.0.0.1:7000 --nats-listen 127.0.0.1:4222 --log text >serve.log 2>&1 &")
	now("until [ -s kelvin-data/admin-token ]; do sleep 0.2; done")
	now("coordinator token bootstrap --server http://127.0.0.1:8443 --token-file kelvin-data/admin-token --out token --patience 60s")
	now("coordinator ctx set here --server http://127.0.0.1:8443 --token-file token && coordinator ctx use here && coordinator submit two-moons.yaml")
	for _, c := range readPage(t, "howto/watch.md") {
		text, _, _ := strings.Cut(c.text, "  #")
		if strings.HasPrefix(text, "coordinator train") { // long enough to be looked at
			text += " --set train.steps=1000000"
		}
		if strings.HasPrefix(text, "coordinator train") || strings.HasPrefix(text, "coordinator ui") { // they last until they are ended
			// Each has its own log: the shell empties a shared one only after the search for the link may have begun.
			text += fmt.Sprintf(" >%[1]s 2>&1 & until grep -qs http:// %[1]s; do sleep 0.2; done; cat %[1]s", fmt.Sprintf("page-%d.log", c.line))
		}
		output := s.do(command{c.line, text, c.want})
		t.Logf("line %d: $ %s\n%s", c.line, text, output)
		if strings.Contains(text, "revoke") {
			continue
		}
		res, err := http.Get(link.FindString(output))
		if err != nil {
			t.Fatalf("line %d: %s: %v", c.line, text, err)
		}
		page, err := io.ReadAll(res.Body)
		res.Body.Close()
		if err != nil || res.StatusCode != http.StatusOK || !strings.Contains(string(page), "<title>") {
			t.Errorf("line %d: %s: %s, %v, want a page", c.line, text, res.Status, err)
		}
	}
}
