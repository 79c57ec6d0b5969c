package guides_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

// small is an experiment of a few steps, to have something to back up.
const small = `name: small
data: {dataset: two_moons, samples: 100, test_samples: 0}
model: {kind: mlp, hidden: [8]}
sampler: {kind: mala, steps: 2, step_size: 0.01}
tempering: {rungs: 3, chains: 8}
train: {steps: 20, batch: 8}
evaluate: {samples: 16, scans: 2, measure: 2, figures: false}
backend: go
`

// Runs the pages about coordinators on one machine: certificates, tokens, quotas, a backup that is restored into another cluster, and a
// laptop's training that continues in a cluster.
func TestOperationsGuide(t *testing.T) {
	long(t, "docs/operations and docs/alerts.md as they stand")
	first := freePorts(t)
	dir, env := checkout(t, first)
	for _, name := range []string{"small.yaml", "digits.yaml"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(small), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	s := newShell(t, dir, env)
	defer s.run("kill $(jobs -p); wait")
	listen := func(api int) string { // flags for the second group of ports, or the first
		return fmt.Sprintf(" --listen 127.0.0.1:%d --peer-listen 127.0.0.1:%d --nats-listen 127.0.0.1:%d --log text >>serve.log 2>&1 &", first+api, first+api+3, first+api+6)
	}
	now := func(text string) { s.do(command{text: text}) }
	var afterStart []command
	days := regexp.MustCompile(`kelvin-\d{4}-\d\d-\d\d`)
	setup := readPage(t, "operations/setup.md")
	laptop := slices.IndexFunc(setup, func(c command) bool { return strings.HasPrefix(c.text, "coordinator train") })
	for _, c := range slices.Concat(setup[:laptop], readPage(t, "operations/access.md"), readPage(t, "operations/scheduling.md"),
		readPage(t, "operations/recovery.md"), setup[laptop:], readPage(t, "alerts.md")) {
		text, _, _ := strings.Cut(c.text, "  #")
		text = days.ReplaceAllString(text, "kelvin-"+time.Now().Format(time.DateOnly))
		text = strings.ReplaceAll(text, "https://a:8443,https://b:8443,https://c:8443", "https://a:8443")
		text = strings.ReplaceAll(text, "https://a:8443", fmt.Sprintf("https://127.0.0.1:%d", first))
		text = strings.ReplaceAll(here(text, first), "--host a,", "--host 127.0.0.1,a,")
		switch {
		case strings.HasPrefix(text, "coordinator token bootstrap --server https:"): // the coordinator that the page has on machine a
			now("cp certs/ca.pem .")
			now("coordinator serve --name a --data-dir a --tls-cert certs/a.pem --tls-key certs/a-key.pem --tls-ca ca.pem" + listen(0))
			now("until [ -s a/admin-token ]; do sleep 0.2; done")
			text += " --token-file a/admin-token --patience 60s"
		case strings.HasPrefix(text, "coordinator ctx set"):
			text += " && coordinator ctx use prod"
		case strings.HasPrefix(text, "coordinator get members"): // before the first coordinator runs; TestClusterGuide has three
			afterStart = append(afterStart, c)
			continue
		case strings.HasPrefix(text, "coordinator backup"):
			for _, c := range afterStart {
				s.do(c)
			}
			now("coordinator token create worker --scope join --out worker.token && coordinator submit small.yaml")
			now(fmt.Sprintf("replica --coordinator https://127.0.0.1:%d --ca ca.pem --token-file worker.token --id r >>replica.log 2>&1 &", first))
			now("worker=$!")
			now("coordinator wait small")
			now("kill $worker; wait $worker || true")
		case strings.HasPrefix(text, "coordinator train"): // the run of a laptop, on a machine with nothing else
			now("kill $(jobs -p); wait; rm -f *.token")
			text = "timeout -s INT 30 " + text + " -q; grep -q digest runs/two-moons/run.json"
		case strings.HasPrefix(text, "coordinator serve --name train"):
			text += listen(0)
		case strings.HasPrefix(text, "coordinator token create prometheus"), strings.HasPrefix(text, "coordinator debug bundle"): // of the cluster that is left
			text += fmt.Sprintf(" --server http://127.0.0.1:%d --token-file admin.token", first)
		case strings.HasPrefix(text, "echo '[{"):
			text = "mkdir -p DATA-DIR/raft && " + text
		case strings.HasPrefix(text, "replica --coordinator"):
			text += " >>replica.log 2>&1 &"
		}
		text = strings.ReplaceAll(text, "NAME", "small")
		t.Logf("line %d: $ %s\n%s", c.line, text, s.do(command{c.line, text, c.want}))
	}
	now(fmt.Sprintf("coordinator wait two-moons --for running --server http://127.0.0.1:%d --token-file admin.token", first))
}
