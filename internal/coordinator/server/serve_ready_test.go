package server

import (
	"context"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/support/certs"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// What a job script does at the moment when a new coordinator is ready: it reads the token, and uses the advertised address, whose host must
// be the one of the certificate.
func TestReadyCoordinatorCanBeUsed(t *testing.T) {
	t.Parallel()
	for _, host := range []string{"localhost", "127.0.0.1"} {
		dir := t.TempDir()
		if err := certs.Init(dir, "job", certs.Year); err != nil {
			t.Fatal(err)
		}
		ca, err := certs.OpenAuthority(dir)
		if err != nil {
			t.Fatal(err)
		}
		files := certs.Files{CA: filepath.Join(dir, "ca.pem")}
		if files.Cert, files.Key, err = ca.Issue(certs.Request{Identity: certs.Identity{Role: certs.Coordinator, Name: "a"}, Hosts: []string{host}, Valid: time.Hour}); err != nil {
			t.Fatal(err)
		}
		loaded, err := certs.Load(files, nil)
		if err != nil {
			t.Fatal(err)
		}
		secure, err := loaded.Server()
		if err != nil {
			t.Fatal(err)
		}
		ctx, stop := context.WithCancel(t.Context())
		use := func(at Reached) {
			defer stop()
			if !strings.HasPrefix(at.API, "https://"+host+":") || !strings.HasPrefix(at.NATS, "tls://"+host+":") {
				t.Errorf("%+v, want the host %s", at, host)
			}
			token, err := api.ReadToken(filepath.Join(dir, "data", "admin-token"))
			if err != nil {
				t.Error(err)
				return
			}
			client, err := api.New(api.Config{Endpoints: []string{at.API}, Token: token, TLS: loaded.Client()})
			if err != nil {
				t.Error(err)
				return
			}
			defer client.Close()
			if _, err := client.Experiments(ctx); err != nil {
				t.Error(err)
			}
		}
		if err := Serve(ctx, Config{
			Consensus: consensus.Config{Name: "a", DataDir: filepath.Join(dir, "data"), Heartbeat: 50 * time.Millisecond, SegmentSize: 1 << 20},
			Listen:    "localhost:0", TLS: secure, NATS: NATS{Listen: "localhost:0", TLS: secure}, Ready: use,
		}); err != nil {
			t.Error(err)
		}
		stop()
	}
}
