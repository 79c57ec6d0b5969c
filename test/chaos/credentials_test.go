//go:build linux

package chaos

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/jwt/v2"
	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nkeys"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// authority is a NATS server in operator mode with one account, and writes the credentials for the users of that account.
type authority struct {
	t       *testing.T
	server  *server.Server
	account nkeys.KeyPair
	dir     string
	until   time.Time                // when credentials end
	users   map[string]nkeys.KeyPair // by the name of the process
}

func newAuthority(t *testing.T) *authority {
	t.Helper()
	operator, operatorKey := keys(t, nkeys.CreateOperator)
	account, accountKey := keys(t, nkeys.CreateAccount)
	claims, err := jwt.NewAccountClaims(accountKey).Encode(operator)
	if err != nil {
		t.Fatal(err)
	}
	resolver := &server.MemAccResolver{}
	if err := resolver.Store(accountKey, claims); err != nil {
		t.Fatal(err)
	}
	ns, err := server.NewServer(&server.Options{
		Host: "127.0.0.1", Port: server.RANDOM_PORT, NoSigs: true, NoLog: true, TrustedKeys: []string{operatorKey}, AccountResolver: resolver,
		MaxClosedClients: 10_000,
	})
	if err != nil {
		t.Fatal(err)
	}
	ns.Start()
	t.Cleanup(func() { ns.Shutdown(); ns.WaitForShutdown() })
	return &authority{t: t, server: ns, account: account, dir: t.TempDir(), users: map[string]nkeys.KeyPair{}}
}

func keys(t *testing.T, create func() (nkeys.KeyPair, error)) (pair nkeys.KeyPair, public string) {
	t.Helper()
	pair, err := create()
	if err != nil {
		t.Fatal(err)
	}
	if public, err = pair.PublicKey(); err != nil {
		t.Fatal(err)
	}
	return pair, public
}

// flags returns the flags with which a process reaches the server, with credentials that are valid until the time of the last renewal.
func (a *authority) flags(name string) []string {
	a.users[name], _ = keys(a.t, nkeys.CreateUser)
	a.write(name)
	if name[0] == 'r' { // coordinators tell replicas where the server is
		return []string{"--nats-credentials", a.file(name)}
	}
	return []string{"--nats-url", a.server.ClientURL(), "--nats-credentials", a.file(name)}
}

func (a *authority) file(name string) string { return filepath.Join(a.dir, name+".creds") }

// renew gives all present and future users credentials that are valid until the given time, to the second.
func (a *authority) renew(until time.Time) {
	a.t.Helper()
	a.until = until
	for name := range a.users {
		a.write(name)
	}
}

// write changes the file of a user in one step.
func (a *authority) write(name string) {
	a.t.Helper()
	public, err := a.users[name].PublicKey()
	if err != nil {
		a.t.Fatal(err)
	}
	claims := jwt.NewUserClaims(public)
	claims.Expires = a.until.Unix()
	token, err := claims.Encode(a.account)
	if err != nil {
		a.t.Fatal(err)
	}
	seed, err := a.users[name].Seed()
	if err != nil {
		a.t.Fatal(err)
	}
	text, err := jwt.FormatUserConfig(token, seed)
	if err != nil {
		a.t.Fatal(err)
	}
	if err := os.WriteFile(a.file(name)+".new", text, 0o600); err != nil {
		a.t.Fatal(err)
	}
	if err := os.Rename(a.file(name)+".new", a.file(name)); err != nil {
		a.t.Fatal(err)
	}
}

// listConnections returns the server's open or closed connections.
func (a *authority) listConnections(state server.ConnState) []*server.ConnInfo {
	a.t.Helper()
	all, err := a.server.Connz(&server.ConnzOptions{State: state, Limit: 100_000})
	if err != nil {
		a.t.Fatal(err)
	}
	return all.Conns
}

// closed counts the connections that the server has closed for a reason.
func (a *authority) closed(why server.ClosedState) (n int) {
	a.t.Helper()
	for _, c := range a.listConnections(server.ConnClosed) {
		if c.Reason == why.String() {
			n++
		}
	}
	return n
}

// countSignedIn counts the open connections that have sent their credentials. A client reads these only after it has connected.
func (a *authority) countSignedIn() (n int) {
	a.t.Helper()
	for _, c := range a.listConnections(server.ConnOpen) {
		if c.Lang != "" { // It arrives in the same message.
			n++
		}
	}
	return n
}

// dropAll ends all connections and returns their number; they then start again with the current credentials.
func (a *authority) dropAll() int {
	a.t.Helper()
	open := a.listConnections(server.ConnOpen)
	for _, c := range open {
		if err := a.server.DisconnectClientByID(c.Cid); err != nil {
			a.t.Fatal(err)
		}
	}
	return len(open)
}

// The credentials for a separate NATS expire three times during a training, and are renewed before, at and after that time: each time the
// training continues with the same processes. Without KELVIN_TEST_LONG=1 only the last and most difficult case is tested.
func TestCredentialsAreRenewed(t *testing.T) {
	testlength.Heavy(t)
	if testing.Short() {
		t.Skip("starts processes and waits for the end of credentials")
	}
	t.Parallel() // they mostly wait
	coordinators, renewals, life := 1, []string{"after"}, time.Second
	if os.Getenv("KELVIN_TEST_LONG") == "1" {
		coordinators, renewals, life = 3, []string{"before", "at", "after"}, 5*time.Second
	}
	a := newAuthority(t)
	a.until = time.Now().Add(time.Hour)
	cluster, err := Start(t.Context(), ClusterConfig{Dir: t.TempDir(), Programs: programs(t), Coordinators: coordinators, Replicas: 2, Messages: a.flags})
	if err != nil {
		t.Fatal(err)
	}
	defer cluster.Close()
	defer func() {
		if t.Failed() {
			t.Log(cluster.Logs(20))
		}
	}()
	yaml := strings.NewReplacer("STEPS", "10000000", "log_every: 100", "log_every: 10").Replace(ladder)
	if _, err := cluster.client.Submit(t.Context(), api.Submit{YAML: yaml, Name: "renewed"}); err != nil {
		t.Fatal(err)
	}
	var now api.Experiment
	until := func(what string, is func() bool) {
		t.Helper()
		give := time.Now().Add(time.Minute)
		for {
			e, err := cluster.client.Experiment(t.Context(), "renewed")
			if err == nil {
				now = e
			}
			if err == nil && is() {
				return
			}
			if time.Now().After(give) {
				t.Fatalf("%s: %s, step %d, generation %d (%s), %v", what, now.Phase, now.Step, now.Generation, now.Message, err)
			}
			time.Sleep(look)
		}
	}
	until("the training begins", func() bool { return now.Phase == api.Running && now.Step > 0 })
	for _, when := range renewals {
		expired, refused := a.closed(server.AuthenticationExpired), a.closed(server.AuthenticationViolation)
		a.renew(time.Now().Add(life))
		clients := a.dropAll()
		switch when {
		case "before":
			until("all are back", func() bool { return a.countSignedIn() == clients })
			a.renew(time.Now().Add(time.Hour))
		case "at":
			until("the first is shut out", func() bool { return a.closed(server.AuthenticationExpired) > expired })
			a.renew(time.Now().Add(time.Hour))
		case "after":
			until("all were refused several times", func() bool { return a.closed(server.AuthenticationViolation) >= refused+3*clients })
			until("people are told", func() bool {
				return now.Phase == api.Waiting && strings.Contains(now.Message, a.server.ClientURL()+": not allowed by the message server")
			})
			a.renew(time.Now().Add(time.Hour))
		}
		until("all are back with the new credentials", func() bool {
			return (when == "after" || a.closed(server.AuthenticationExpired) >= expired+clients) && a.server.NumClients() == clients
		})
		step, began := now.Step, time.Now()
		until("the training goes on", func() bool { return now.Phase == api.Running && now.Step > step+20 })
		t.Logf("renewed %s they ended: 20 steps later after %v, generation %d", when, time.Since(began).Round(time.Millisecond), now.Generation)
	}
	if err := cluster.unexpected(); err != nil {
		t.Error(err)
	}
	if cluster.temporary > 0 {
		t.Errorf("%d replicas had to be started again", cluster.temporary)
	}
}
