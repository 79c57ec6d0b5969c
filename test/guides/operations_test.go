package guides_test

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httputil"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/peopletest"
	"github.com/kelvin-ebm/kelvin/test/internal/manual"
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

// procedures has the commands of pages, which a test picks by their beginnings.
type procedures struct {
	t    *testing.T
	left []command
}

// take returns the next command with a beginning, without its comment.
func (p *procedures) take(beginning string) command {
	p.t.Helper()
	i := slices.IndexFunc(p.left, func(c command) bool { return strings.HasPrefix(c.text, beginning) })
	if i < 0 {
		p.t.Fatalf("no further command begins with %q", beginning)
	}
	c := p.left[i]
	p.left = slices.Delete(p.left, i, i+1)
	c.text = manual.Bare(c.text)
	return c
}

// operations is the network of the pages: the machines of coordinators, and one for everything that needs no cluster.
type operations struct {
	t                                          *testing.T
	setup, access, scheduling, recovery, alert procedures
	a, b, c, d, single                         *machine
	three                                      command // that starts a, one of three coordinators
}

// The pages for operators, on machines with the host names, addresses, ports and folders of the pages.
func TestOperationsGuide(t *testing.T) {
	long(t, "docs/operations and docs/alerts.md as they stand")
	n := ownNetwork(t, "sso.example.org", "hooks.example.org")
	if n == nil {
		return
	}
	page := func(name string) procedures { return procedures{t, readPage(t, name)} }
	o := &operations{t: t, setup: page("operations/setup.md"), access: page("operations/access.md"), scheduling: page("operations/scheduling.md"),
		recovery: page("operations/recovery.md"), alert: page("alerts.md"),
		a: n.machine("a"), b: n.machine("b"), c: n.machine("c"), d: n.machine("d"), single: n.machine("single")}
	write(t, o.a.dir, "digits.yaml", strings.Replace(small, "name: small", "name: digits", 1))
	write(t, o.single.dir, "small.yaml", small)
	o.certificates()
	o.moveARun()
	o.flagsOfServe()
	o.threeCoordinators()
	o.failures()
	o.restore()
	o.grow()
}

// ownName matches the name of a coordinator in the command that starts it, but not in the lists of all coordinators.
var ownName = regexp.MustCompile(`(--name |//|-advertise |--tls-\w+ )[a-d]\b`)

// serve starts a coordinator with a command that the page has for one of the machines.
func (m *machine) serve(c command) {
	m.t.Helper()
	c.text = ownName.ReplaceAllString(c.text, "${1}"+m.name)
	m.start(c)
}

func (o *operations) certificates() {
	o.a.do(o.setup.take("coordinator certs init"))
	issue := o.setup.take("coordinator certs issue")
	for _, m := range []*machine{o.a, o.b, o.c, o.d} {
		c := issue
		c.text = strings.NewReplacer(" a", " "+m.name, ",a", ","+m.name, o.a.address, m.address).Replace(c.text)
		o.a.do(c)
		o.a.now(fmt.Sprintf("cp certs/ca.pem certs/%[1]s.pem certs/%[1]s-key.pem %q", m.name, m.dir))
	}
}

func (o *operations) moveARun() {
	m := o.single
	m.start(o.setup.take("coordinator train"))
	m.until("[ $(wc -l <runs/two-moons/metrics.jsonl) -ge 3 ]")
	m.stop()
	m.start(o.setup.take("coordinator serve --name train"))
	m.until("[ -s runs/two-moons/coordinator/admin-token ]")
	m.do(o.setup.take("coordinator token bootstrap"))
	m.do(o.setup.take("coordinator token create"))
	m.start(o.setup.take("replica "))
	m.now("coordinator wait two-moons --for running --server http://127.0.0.1:8443 --token-file admin.token")
	m.stop()
}

// flagsOfServe starts a single coordinator with each group of flags, and checks what they are for.
func (o *operations) flagsOfServe() {
	t, m := o.t, o.single
	provider, err := peopletest.New("kelvin")
	if err != nil {
		t.Fatal(err)
	}
	defer provider.Close()
	provider.URL = "https://sso.example.org/realms/lab"
	web := http.NewServeMux()
	web.Handle("sso.example.org/realms/lab/", http.StripPrefix("/realms/lab", provider.Config.Handler))
	web.HandleFunc("POST hooks.example.org/kelvin", func(_ http.ResponseWriter, r *http.Request) {
		request, err := httputil.DumpRequest(r, true)
		if err := errors.Join(err, os.WriteFile(filepath.Join(m.dir, "notice"), request, 0o600)); err != nil {
			t.Error(err)
		}
	})
	o.a.now("coordinator certs issue coordinator web --host sso.example.org,hooks.example.org")
	listener, err := net.Listen("tcp", ":443")
	if err != nil {
		t.Fatal(err)
	}
	server := &http.Server{Handler: web}
	defer server.Close()
	go server.ServeTLS(listener, filepath.Join(o.a.dir, "certs", "web.pem"), filepath.Join(o.a.dir, "certs", "web-key.pem"))
	m.now(fmt.Sprintf("export SSL_CERT_FILE=%q KELVIN_SERVER=http://127.0.0.1:8443", filepath.Join(o.a.dir, "ca.pem")))
	serve := func(c command) {
		m.now("rm -rf kelvin-data admin.token")
		m.start(c)
		m.until("[ -s kelvin-data/admin-token ]")
		m.now("coordinator token bootstrap --out admin.token && coordinator submit small.yaml --token-file admin.token")
	}

	serve(o.recovery.take("coordinator serve --backup-dir"))
	m.until("coordinator backup verify /mnt/backups")
	m.stop()

	write(t, m.dir, "kelvin.secret", "from the provider\n")
	serve(o.access.take("coordinator serve --oidc"))
	as := func(group string) string {
		return "KELVIN_TOKEN=" + provider.IDToken(map[string]any{"email": "ada@example.org", "groups": []string{group}}) + " coordinator "
	}
	m.now(as("guests") + "get experiments && ! " + as("guests") + "submit small.yaml --name hers")
	m.now(as("lab") + "submit small.yaml --name hers && ! " + as("lab") + "token ls && " + as("kelvin-admins") + "token ls")
	m.stop()

	m.do(o.scheduling.take(`echo "whsec_`))
	serve(o.scheduling.take("coordinator serve --webhook"))
	m.now("coordinator cancel small --token-file admin.token")
	m.until("grep experiment.cancelled notice && grep -i '^webhook-signature: v1,' notice")
	m.stop()
}

// untilVoters waits until the coordinators with these names, and no others, vote and are healthy.
func (o *operations) untilVoters(names string) {
	o.t.Helper()
	o.a.until(`[ "$(coordinator get members | awk '$4 == "voter" && / yes / {print $2}' | xargs)" = "` + names + `" ]`)
}

// train trains digits.yaml under a name, with a replica that knows only one coordinator.
func (o *operations) train(name string, through *machine) {
	o.t.Helper()
	o.a.now(fmt.Sprintf("coordinator token create %s --scope join --out %q", name, filepath.Join(o.single.dir, name+".token")))
	o.single.start(command{text: fmt.Sprintf("replica --coordinator https://%s:8443 --ca $SSL_CERT_FILE --token-file %s.token --id r", through.name, name)})
	o.a.now(fmt.Sprintf("coordinator submit digits.yaml --name %[1]s && coordinator wait %[1]s --timeout 3m", name))
	o.single.stop()
}

// threeCoordinators starts them, and runs the commands for every day.
func (o *operations) threeCoordinators() {
	o.three = o.setup.take("coordinator serve --name a")
	for _, m := range []*machine{o.a, o.b, o.c} {
		m.serve(o.three)
	}
	o.a.until("ls ../*/var-lib/kelvin/admin-token")
	for _, c := range slices.Concat(o.access.left, o.scheduling.left, o.alert.left) {
		o.t.Logf("$ %s\n%s", c.text, o.a.do(c))
	}
	o.untilVoters("a b c")
	o.train("digits", o.b)
	o.a.do(o.recovery.take("coordinator backup"))
}

// failures replaces a coordinator, and then loses two.
func (o *operations) failures() {
	o.c.erase()
	o.a.do(o.recovery.take("coordinator members remove"))
	o.d.start(o.recovery.take("coordinator serve --name d"))
	o.untilVoters("a b d")
	o.train("replaced", o.d)

	o.b.erase()
	o.d.erase()
	o.a.stop()
	o.a.do(o.recovery.take(`echo '[{"id"`))
	o.a.serve(o.three)
	o.untilVoters("a")
	o.a.now("coordinator wait replaced && test -f /var/lib/kelvin/raft/peers.json.used")
	o.a.erase()
}

func (o *operations) restore() {
	o.a.start(o.recovery.take("coordinator serve --name x"))
	o.a.until("[ -s x/admin-token ]")
	o.a.now("mv kelvin-*.tar today.tar && mv today.tar kelvin-2026-11-25.tar")
	for _, c := range o.recovery.left {
		o.t.Logf("$ %s\n%s", c.text, o.a.do(c))
	}
	o.a.stop()
}

// grow lets b and c join a.
func (o *operations) grow() {
	o.a.start(command{text: regexp.MustCompile(`--(bootstrap-expect|peers) \S+`).ReplaceAllString(o.three.text, "")})
	o.a.until("[ -s /var/lib/kelvin/admin-token ]")
	o.a.now("rm admin.token && coordinator token bootstrap --server https://a:8443 --ca ca.pem --token-file /var/lib/kelvin/admin-token --out admin.token")
	join := o.setup.take("coordinator serve --name b")
	o.b.serve(join)
	o.c.serve(join)
	o.untilVoters("a b c")
	o.a.do(o.setup.take("coordinator get members"))
	o.train("grown", o.c)
}
