package server

import (
	"context"
	"crypto/tls"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/support/owner"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testwait"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// asAnotherUser gives the rest of a test a secret that the others do not have.
func asAnotherUser(t *testing.T) { t.Setenv(owner.Variable, filepath.Join(t.TempDir(), "secret")) }

// joining runs a coordinator that asks to join a cluster, until the end of the test.
func joining(t *testing.T, name, peer string) *logged {
	t.Helper()
	log := &logged{}
	ctx, cancel := context.WithCancel(context.Background())
	ready, ended := make(chan struct{}), make(chan error, 1)
	cfg := Config{
		Consensus: consensus.Config{Name: name, DataDir: t.TempDir(), Peer: consensus.Peer{Listen: "127.0.0.1:0"}, Join: peer, Nonvoter: true, SegmentSize: 1 << 20},
		Listen:    "127.0.0.1:0", NATS: NATS{Listen: "127.0.0.1:0"}, Log: slog.New(slog.NewTextHandler(log, nil)), Ready: func(Reached) { close(ready) },
	}
	go func() { ended <- Serve(ctx, cfg) }()
	select {
	case <-ready:
	case err := <-ended:
		t.Fatal(err)
	}
	t.Cleanup(func() {
		cancel()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	return log
}

func TestOnlyTheOwnersCoordinatorsJoin(t *testing.T) {
	dir := t.TempDir()
	at, stop := serving(t, dir)
	defer stop()
	client := firstClient(t, at, dir)
	joining(t, "own", at.Peer)
	asAnotherUser(t)
	log := joining(t, "neighbour", at.Peer)
	testwait.Until(t, "the neighbour is told why", func() bool { return strings.Contains(log.String(), owner.ErrStranger.Error()) })

	// The port itself refuses those who do not check whom they have reached: earlier programs, and TLS with another secret.
	theirs, err := owner.New().TLS()
	if err != nil {
		t.Fatal(err)
	}
	theirs.InsecureSkipVerify = true
	for name, dial := range map[string]func() (net.Conn, error){
		"without TLS":    func() (net.Conn, error) { return net.Dial("tcp", at.Peer) },
		"another secret": func() (net.Conn, error) { return tls.Dial("tcp", at.Peer, theirs) },
	} {
		conn, err := dial()
		if err != nil {
			t.Fatal(err)
		}
		conn.Write([]byte("HGET /peer/status HTTP/1.0\r\n\r\n"))
		if n, err := conn.Read(make([]byte, 64)); n > 0 || err == nil {
			t.Errorf("%s: %d bytes of an answer, %v", name, n, err)
		}
		conn.Close()
	}
	testwait.Until(t, "the members are a and own", func() bool {
		members, err := client.Members(t.Context())
		return err == nil && len(members.Items) == 2 && members.Items[0].Name == "a" && members.Items[1].Name == "own"
	})
}

func TestWhichPortsDemandTheSecret(t *testing.T) {
	for _, tc := range []struct {
		name, listen          string
		insecure, named, want bool
	}{
		{"loopback", "127.0.0.1:7000", false, false, true},
		{"loopback, although other ports are open", "localhost:7000", true, false, true},
		{"other machines, which have other secrets", ":7000", true, false, false},
		{"other machines with a file that they share", ":7000", true, true, true},
		{"the secret does not allow other addresses", ":7000", false, true, false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if t.Setenv("XDG_CONFIG_HOME", t.TempDir()); !tc.named {
				t.Setenv(owner.Variable, "")
			}
			cfg := Config{Insecure: tc.insecure, Consensus: consensus.Config{Peer: consensus.Peer{Listen: tc.listen}}, NATS: NATS{Cluster: &transport.Cluster{Listen: tc.listen}}}
			if _, err := cfg.keepOutStrangers(); err != nil {
				t.Fatal(err)
			}
			routes := cfg.NATS.Cluster.TLS
			if peers, routes := cfg.Consensus.TLS != nil, routes != nil && routes.ClientAuth == tls.RequireAndVerifyClientCert; peers != tc.want || routes != tc.want {
				t.Errorf("peer port: %v, routes: %v, want %v", peers, routes, tc.want)
			}
		})
	}
}

// A service may have no home. Its coordinator starts with closed ports, unless it needs the others.
func TestWithoutAPlaceForTheSecret(t *testing.T) {
	file := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv(owner.Variable, filepath.Join(file, "secret"))
	cfg := Config{Consensus: consensus.Config{Peer: consensus.Peer{Listen: "127.0.0.1:7000"}}, Log: slog.New(slog.DiscardHandler)}
	joins := cfg
	joins.Consensus.Join = "127.0.0.1:7001"
	if _, err := cfg.keepOutStrangers(); err != nil || cfg.Consensus.TLS == nil {
		t.Errorf("alone: %v, TLS %v", err, cfg.Consensus.TLS)
	}
	if _, err := joins.keepOutStrangers(); err == nil || !strings.Contains(err.Error(), owner.Variable) {
		t.Errorf("to join: %v, want the way out", err)
	}
}

func TestOnlyTheOwnerGetsTheFirstToken(t *testing.T) {
	all, first := startThree(t)
	leader, follower := all[first], all[(first+1)%3]
	leader.firstToken(t)
	for _, c := range []*tested{leader, follower} {
		if _, err := c.client(t, "").Bootstrap(t.Context()); err != nil {
			t.Errorf("the owner at %s: %v", c.name, err)
		}
	}

	// The owner's proof is of no use to a server on another port.
	to, err := url.Parse(leader.url)
	if err != nil {
		t.Fatal(err)
	}
	between := httptest.NewServer(httputil.NewSingleHostReverseProxy(to))
	defer between.Close()
	defer http.DefaultTransport.(*http.Transport).CloseIdleConnections()
	if _, err := (&tested{url: between.URL}).client(t, "").Bootstrap(t.Context()); asError(err).Code != api.Unauthorized {
		t.Errorf("through another port: %v, want a refusal", err)
	}

	asAnotherUser(t)
	for _, c := range []*tested{leader, follower} {
		if _, err := c.client(t, "").Bootstrap(t.Context()); asError(err).Code != api.Unauthorized || !strings.Contains(err.Error(), "--token-file") {
			t.Errorf("another user at %s: %v, want a refusal with the way out", c.name, err)
		}
	}
}
