//go:build linux

package chaos

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/certs"
	"github.com/kelvin-ebm/kelvin/internal/support/owner"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testports"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// ClusterConfig says how large a cluster is, and where it keeps what it writes.
type ClusterConfig struct {
	Dir                    string // data, logs and tokens go into it
	Programs               string // folder with the programs coordinator and replica, see Build
	Coordinators, Replicas int
	// Punctual says that losing more work than one interval between cuts is an error. This is measured by the clock, and needs a machine
	// where other programs never stop these for a second.
	Punctual bool
	// Messages, if not nil, returns the flags with which the named process reaches your own NATS. Its connections do not go through the
	// [Network].
	Messages func(name string) []string
	// Certificates lets the coordinators use TLS, with an authority of their own.
	Certificates bool
	// Clocks says that the programs are those of [BuildWithClocks].
	Clocks bool
	// Cards is the number of simulated cards in each process of Replicas; 0 for none. Machine has the environment variables for them.
	Cards   int
	Machine []string
}

// Cluster runs coordinators and replicas on this machine, each as a process. All their connections go through a [Network]. Call Close at the end.
type Cluster struct {
	Network      *Network
	Coordinators []*Coordinator
	Replicas     []*Place

	cfg       ClusterConfig
	names     *dialer
	authority *certs.Authority // nil without certificates
	trust     *tls.Config      // of clients; nil without certificates
	token     string
	client    *api.Client // asks any coordinator that answers

	mu        sync.Mutex
	closed    bool
	ends      []error  // for processes that should not have ended
	temporary int      // the number of replicas that ended and were started again
	badCards  []string // the replicas whose cards were broken or hung
	expired   bool     // the latest fault set a coordinator's clock beyond the end of the join token
}

// Coordinator is a [Place] for a coordinator.
type Coordinator struct {
	*Place
	// Client asks only this coordinator, directly at URL instead of through the network, and with a short timeout.
	Client *api.Client
	URL    string
}

// Build builds the programs into a folder. Unlike go build, go run does not link a program again that it has linked before, as make xla does.
func Build(ctx context.Context, dir string) error {
	for _, program := range []string{"coordinator", "replica"} {
		cmd := exec.CommandContext(ctx, "go", "run", "-exec=cp", "github.com/kelvin-ebm/kelvin/cmd/"+program, filepath.Join(dir, program))
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("chaos: go run: %w\n%s", err, out)
		}
	}
	return nil
}

// buildFrom builds the programs from the source in a folder, with further environment variables; "" is the current folder.
func buildFrom(ctx context.Context, source, dir string, env []string, flags ...string) error {
	args := append([]string{"build", "-ldflags=-s -w", "-o", dir + string(filepath.Separator)}, flags...) // without symbols for debuggers, which take half of the time
	cmd := exec.CommandContext(ctx, "go", append(args, "github.com/kelvin-ebm/kelvin/cmd/coordinator", "github.com/kelvin-ebm/kelvin/cmd/replica")...)
	cmd.Dir, cmd.Env = source, append(os.Environ(), env...)
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("chaos: go build: %w\n%s", err, out)
	}
	return nil
}

// Start starts a cluster and returns once it can be used.
func Start(ctx context.Context, cfg ClusterConfig) (*Cluster, error) {
	c := &Cluster{cfg: cfg, names: &dialer{}}
	c.Network = NewNetwork(c.names.of)
	if err := c.start(ctx); err != nil {
		err = fmt.Errorf("%w\n%s", err, c.Logs(10))
		c.Close()
		return nil, err
	}
	return c, nil
}

func (c *Cluster) start(ctx context.Context) (err error) {
	all := make([]ports, c.cfg.Coordinators)
	for i := range all {
		if all[i], err = c.ports(coordinatorName(i)); err != nil {
			return err
		}
	}
	if c.cfg.Certificates {
		if err := c.certify(); err != nil {
			return err
		}
	}
	var endpoints, direct []string
	for i, p := range all {
		endpoints, direct = append(endpoints, c.scheme("http")+p.api.dial), append(direct, c.scheme("http")+p.api.listen)
		place := c.place(coordinatorName(i), "coordinator", c.serve(i, all)...)
		c.Coordinators = append(c.Coordinators, &Coordinator{Place: place, URL: direct[i]})
		if err := place.Start(); err != nil {
			return err
		}
	}
	if c.token, err = c.firstToken(ctx); err != nil {
		return err
	}
	if c.client, err = api.New(api.Config{Endpoints: direct, Token: c.token, TLS: c.trust, Silence: hung, Patience: -1}); err != nil {
		return err
	}
	for i, co := range c.Coordinators {
		if co.Client, err = api.New(api.Config{Endpoints: direct[i : i+1], Token: c.token, TLS: c.trust, Silence: hung, Patience: time.Millisecond}); err != nil {
			return err
		}
	}
	join, err := c.joinToken(ctx)
	if err != nil {
		return err
	}
	tokenFile := c.path("join-token")
	if err := os.WriteFile(tokenFile, []byte(join.Secret), 0o600); err != nil {
		return err
	}
	for i := range c.cfg.Replicas {
		name := fmt.Sprintf("r%d", i)
		args := []string{"--coordinator", strings.Join(endpoints, ","), "--token-file", tokenFile, "--id", name}
		if c.cfg.Messages != nil {
			args = append(args, c.cfg.Messages(name)...)
		}
		if c.cfg.Certificates {
			args = append(args, "--ca", c.path("certs/ca.pem"))
		}
		r := c.place(name, "replica", args...)
		if c.cfg.Cards > 0 {
			r.env = append(slices.Clip(c.cfg.Machine), "STANDIN_STATE="+c.stateFile(r))
		}
		c.Replicas = append(c.Replicas, r)
		if err := r.Start(); err != nil {
			return err
		}
	}
	return nil
}

// certify creates an authority, and a certificate for each coordinator.
func (c *Cluster) certify() (err error) {
	dir := c.path("certs")
	if err := certs.Init(dir, "chaos", 10*certs.Year); err != nil {
		return err
	}
	if c.authority, err = certs.OpenAuthority(dir); err != nil {
		return err
	}
	for i := range c.cfg.Coordinators {
		id := certs.Identity{Role: certs.Coordinator, Name: coordinatorName(i)}
		if _, _, err := c.authority.Issue(certs.Request{Identity: id, Hosts: []string{"127.0.0.1"}, Valid: certs.Year}); err != nil {
			return err
		}
	}
	known, err := certs.Load(certs.Files{CA: filepath.Join(dir, "ca.pem")}, slog.New(slog.DiscardHandler))
	if err == nil {
		c.trust = known.Client()
	}
	return err
}

// scheme returns the beginning of a URL, for http or nats, with or without TLS.
func (c *Cluster) scheme(plain string) string {
	if !c.cfg.Certificates {
		return plain + "://"
	}
	return map[string]string{"http": "https", "nats": "tls"}[plain] + "://"
}

// hung is the time without an answer after which another coordinator is asked.
const hung = 3 * time.Second

func coordinatorName(i int) string { return string(rune('a' + i)) }

func (c *Cluster) path(name string) string { return filepath.Join(c.cfg.Dir, name) }

// place returns the place of a process that should run until it is stopped.
func (c *Cluster) place(name, program string, args ...string) *Place {
	p := &Place{
		Name: name, program: filepath.Join(c.cfg.Programs, program), args: args, log: c.path(name + ".log"), names: c.names,
		env:   []string{owner.Variable + "=" + c.path("secret")}, // not the user's
		Ended: func(code int) bool { return c.ended(name, program, code) },
	}
	if c.cfg.Clocks {
		p.clock = c.path(name + ".clock")
	}
	return p
}

// ended records that a process ended by itself. Replicas may do so after they lost contact with all coordinators, and are started
// again, as Kubernetes would. So are those that ask for work while a coordinator's clock says that their token has expired: whether one
// does depends on when an experiment ends.
func (c *Cluster) ended(name, program string, code int) (again bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return false
	}
	if program == "replica" && (code == temporary || code == permanent && c.expired) {
		c.temporary++
		return true
	}
	c.ends = append(c.ends, fmt.Errorf("chaos: %s ended by itself with exit code %d", name, code))
	return false
}

// unexpected returns an error for the processes that should not have ended, once.
func (c *Cluster) unexpected() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	err := errors.Join(c.ends...)
	c.ends = nil
	return err
}

// ports has the addresses of a coordinator.
type ports struct{ api, nats, routes, peer address }

// address has where a process listens, and where others connect to it.
type address struct{ listen, dial string }

func (c *Cluster) ports(name string) (p ports, err error) {
	for _, a := range []*address{&p.api, &p.nats, &p.routes, &p.peer} {
		if a.listen, err = testports.Find(); err != nil {
			return p, err
		}
		if a.dial, err = c.Network.Listen(name, a.listen); err != nil {
			return p, err
		}
	}
	return p, nil
}

// serve returns the command line of a coordinator.
func (c *Cluster) serve(i int, all []ports) []string {
	name, own := coordinatorName(i), all[i]
	args := []string{
		"serve", "--name", name, "--data-dir", c.path(name), "--admin-token-file", c.path("admin-token"),
		"--listen", own.api.listen, "--advertise", c.scheme("http") + own.api.dial,
		"--peer-listen", own.peer.listen, "--peer-advertise", own.peer.dial,
	}
	if c.cfg.Messages != nil {
		args = append(args, c.cfg.Messages(name)...)
	} else {
		args = append(args, "--nats-listen", own.nats.listen, "--nats-advertise", c.scheme("nats")+own.nats.dial)
	}
	if c.cfg.Certificates {
		cert := filepath.Join("certs", name)
		args = append(args, "--tls-cert", c.path(cert+".pem"), "--tls-key", c.path(cert+"-key.pem"), "--tls-ca", c.path("certs/ca.pem"))
	}
	if len(all) > 1 {
		var peers, routes []string
		for j, p := range all {
			if j != i {
				peers, routes = append(peers, p.peer.dial), append(routes, p.routes.dial)
			}
		}
		args = append(args, "--bootstrap-expect", strconv.Itoa(len(all)), "--peers", strings.Join(peers, ","))
		if c.cfg.Messages == nil {
			args = append(args, "--nats-cluster-listen", own.routes.listen, "--nats-routes", strings.Join(routes, ","))
		}
	}
	return args
}

// firstToken waits for the token that the first leader writes.
func (c *Cluster) firstToken(ctx context.Context) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	tick := time.NewTicker(look)
	defer tick.Stop()
	for {
		if token, err := api.ReadToken(c.path("admin-token")); err == nil {
			return token, nil
		}
		if err := c.unexpected(); err != nil {
			return "", err
		}
		select {
		case <-ctx.Done():
			return "", fmt.Errorf("chaos: no leader has written the first token: %w", ctx.Err())
		case <-tick.C:
		}
	}
}

// joinLife is how long the token of the replicas is valid, the most that coordinators allow.
const joinLife = 24 * time.Hour

// joinToken creates the token of the replicas. It waits until the coordinators accept the first token, whose file exists a moment earlier.
func (c *Cluster) joinToken(ctx context.Context) (api.NewToken, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	for {
		join, err := c.client.CreateToken(ctx, api.CreateToken{Name: "replicas", Scope: api.ScopeJoin, TTLSeconds: joinLife.Seconds()})
		if refused, is := errors.AsType[*api.Error](err); !is || refused.Code != api.Unauthorized {
			return join, err
		}
		select {
		case <-ctx.Done():
			return join, err
		case <-time.After(look):
		}
	}
}

// Logs returns the last lines from the log of every process.
func (c *Cluster) Logs(lines int) string {
	var b strings.Builder
	files, _ := filepath.Glob(c.path("*.log"))
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			continue
		}
		all := strings.Split(strings.TrimSpace(string(text)), "\n")
		fmt.Fprintf(&b, "%s:\n  %s\n", filepath.Base(file), strings.Join(all[max(0, len(all)-lines):], "\n  "))
	}
	return b.String()
}

// Close ends all processes and the network.
func (c *Cluster) Close() {
	c.mu.Lock()
	c.closed = true
	c.mu.Unlock()
	for _, r := range c.Replicas {
		r.Kill()
	}
	for _, co := range c.Coordinators {
		co.Kill()
		if co.Client != nil {
			co.Client.Close()
		}
	}
	if c.client != nil {
		c.client.Close()
	}
	c.Network.Close()
}
