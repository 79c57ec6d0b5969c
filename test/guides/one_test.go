package guides_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Guides whose commands need one machine and the reader's own files, which are small here.
func TestGuidesOnOneMachine(t *testing.T) {
	long(t, "docs/howto/data.md, sweep.md and replicas.md as they stand")
	const shorter = " --set train.steps=30 --set evaluate.samples=100 --set evaluate.scans=20" // for the example of sweep.md
	first := freePorts(t)
	dir, env := checkout(t, first)
	files := map[string]string{
		"x.yaml":           small,
		"family.yaml":      strings.NewReplacer("name: small", "name: family", "{dataset: two_moons, samples: 100, test_samples: 0}", "{dataset: fasta, path: family.fasta, test_fraction: 0}", "{kind: mlp, hidden: [8]}", "{kind: pairwise}", "{kind: mala, steps: 2, step_size: 0.01}", "{steps: 2}").Replace(small),
		"cells.yaml":       strings.NewReplacer("name: small", "name: cells", "test_samples: 0", "test_samples: 20").Replace(small),
		"family.fasta":     ">a\nGATTACA\n>b\nGATTATA\n>c\nGCTTACA\n>d\nGATTGCA\n",
		"mutants.fasta":    ">one\nGATTACC\n>two\nCATTACA\n",
		"measurements.csv": "length,width,species\n" + strings.Repeat("1.5,2.5,a\n2.5,3.5,b\n3,4.5,a\n4.5,5,b\n", 10),
	}
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	s := newShell(t, dir, env)
	defer s.run("kill $(jobs -p); wait")
	for _, page := range []string{"howto/data.md", "howto/sweep.md", "howto/replicas.md"} {
		for _, c := range readPage(t, page) {
			text, _, _ := strings.Cut(here(c.text, first), "  #")
			text = strings.TrimSpace(text)
			switch {
			case strings.HasPrefix(text, "coordinator compare runs/two-moons runs/short"): // two runs that the reader has
				s.do(command{text: "coordinator train two-moons.yaml -q" + shorter + " && coordinator train two-moons.yaml -q" + shorter + " --set seed=2 --out runs/short"})
			case strings.HasPrefix(text, "coordinator energies mutants.fasta"): // so is this
				s.do(command{text: "coordinator train family.yaml -q"})
			case strings.HasPrefix(text, "coordinator sweep "):
				text = strings.NewReplacer("10m", "20s", " --set train.steps=900", "").Replace(text) + shorter
			case strings.Contains(text, "best.yaml"):
				text = strings.Replace(text, "train.steps=2000", "train.steps=60", 1)
			case strings.HasPrefix(text, "coordinator train x.yaml"):
				text += " --out runs/x && rm -r runs/x"
				if strings.Contains(text, "--spawn none") { // waits for the two that the next lines start
					text = "(" + strings.Replace(text, " --out", here(" --listen 127.0.0.1:4222 --out", first), 1) + ") >train.log 2>&1 &"
				}
			case strings.HasPrefix(text, "replica --coordinator nats:"):
				// A replica of a single training waits only five seconds for it, which a busy machine can need to start.
				socket := "/dev/tcp/" + strings.Replace(here("127.0.0.1:4222", first), ":", "/", 1)
				s.do(command{text: "timeout 120 bash -c 'until (: <" + socket + "); do sleep 0.1; done' 2>/dev/null"})
				text += " >>replica.log 2>&1 &"
			}
			t.Logf("%s, line %d: $ %s\n%s", page, c.line, text, s.do(command{c.line, text, c.want}))
		}
	}
	s.do(command{text: "wait && cat train.log && grep -q 'everything is in' train.log"})
}
