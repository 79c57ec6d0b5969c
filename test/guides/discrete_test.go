package guides_test

import (
	"strings"
	"testing"
)

// Runs the unchanged guide to bits and categories, but with fewer training steps and samples.
func TestDiscreteGuide(t *testing.T) {
	long(t, "docs/howto/discrete.md as it stands")
	dir, env := checkout(t, freePorts(t))
	s := newShell(t, dir, env)
	shorter := map[string]string{
		"coordinator train":    " -q --set backend=go --set train.steps=20 --set tempering.chains=20 --set train.batch=20 --set evaluate.samples=20 --set evaluate.scans=5 --set evaluate.measure=2",
		"coordinator sample":   " --backend go --samples 20 --burn 5",
		"coordinator evaluate": "",
		"coordinator plot":     "",
	}
	for _, c := range readPage(t, "howto/discrete.md") {
		text, _, _ := strings.Cut(c.text, "  #")
		text = strings.Replace(text, " --samples 10000", "", 1)
		words := strings.Fields(text)
		more, known := shorter[strings.Join(words[:min(2, len(words))], " ")]
		if !known {
			t.Errorf("line %d: %s: the test does not know how to keep it short", c.line, text)
		}
		t.Logf("line %d: $ %s\n%s", c.line, text+more, s.do(command{c.line, text + more, c.want}))
	}
	s.do(command{text: "grep -c '>' new.fasta && test -s runs/rna-potts/contacts.png"})
}
