package owner

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/certs"
)

func TestProcessesThatStartTogetherGetOnePrivateSecret(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("XDG_CONFIG_HOME", dir)
	t.Setenv(Variable, "")
	if _, err := Read(); !errors.Is(err, fs.ErrNotExist) {
		t.Fatalf("%v, want no secret yet", err)
	}
	var secrets [8]Secret
	var all sync.WaitGroup
	for i := range secrets {
		all.Go(func() {
			var err error
			if secrets[i], err = Ensure(); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	for _, s := range secrets {
		if s != secrets[0] {
			t.Fatalf("secrets %q, want one", secrets)
		}
	}
	if files, err := os.ReadDir(filepath.Join(dir, "kelvin")); err != nil || len(files) != 1 {
		t.Errorf("files %v, %v, want one", files, err)
	}
	if info, err := os.Stat(filepath.Join(dir, "kelvin", "secret")); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("%v, %v, want mode 600", info, err)
	}
}

func TestSecretsThatOthersCanReadOrGuessAreRefused(t *testing.T) {
	for _, tc := range []struct {
		name, text string
		named      bool
		mode       fs.FileMode
		want       string
	}{
		{"the user's, for the group", string(New()), false, 0o640, "mode 640"},
		{"a named one, for the group", string(New()), true, 0o640, ""},
		{"a named one, for all", string(New()), true, 0o644, "mode 644"},
		{"a short one", "swordfish", false, 0o600, "9 characters"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			dir := t.TempDir()
			path := filepath.Join(dir, "kelvin", "secret")
			t.Setenv("XDG_CONFIG_HOME", dir)
			t.Setenv(Variable, map[bool]string{true: path}[tc.named])
			if err := errors.Join(os.Mkdir(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(tc.text), 0o600), os.Chmod(path, tc.mode)); err != nil {
				t.Fatal(err)
			}
			if _, err := Ensure(); (err == nil) != (tc.want == "") || err != nil && !strings.Contains(err.Error(), tc.want) {
				t.Errorf("%v, want %q", err, tc.want)
			}
		})
	}
}

func TestAProofIsGoodForOneSecretChallengeAndAddress(t *testing.T) {
	secret := New()
	proof := secret.Prove("now", "127.0.0.1:1")
	if !secret.Accepts(proof, "now", "127.0.0.1:1") {
		t.Error("the proof is refused")
	}
	if New().Accepts(proof, "now", "127.0.0.1:1") || secret.Accepts(proof, "later", "127.0.0.1:1") || secret.Accepts(proof, "now", "127.0.0.1:2") {
		t.Error("the proof is accepted elsewhere")
	}
	if none := Secret(""); none.Accepts(none.Prove("now", ""), "now", "") {
		t.Error("no secret accepts a proof")
	}
}

func TestOnlyTheKeyOfATrustedAuthorityIsAProof(t *testing.T) {
	ours, theirs := t.TempDir(), t.TempDir()
	if err := errors.Join(certs.Init(ours, "lab", 2*certs.Year), certs.Init(theirs, "lab", certs.Year)); err != nil {
		t.Fatal(err)
	}
	issuer, err := certs.OpenAuthority(ours)
	if err != nil {
		t.Fatal(err)
	}
	if _, _, err := issuer.Issue(certs.Request{Identity: certs.Identity{Role: certs.Coordinator, Name: "a"}, Hosts: []string{"a"}, Valid: certs.Year}); err != nil {
		t.Fatal(err)
	}
	load := func(dir, name string) tls.Certificate {
		pair, err := tls.LoadX509KeyPair(filepath.Join(dir, name+".pem"), filepath.Join(dir, name+"-key.pem"))
		if err != nil {
			t.Fatal(err)
		}
		return pair
	}
	authority, roots := load(ours, "ca"), x509.NewCertPool()
	roots.AddCert(authority.Leaf)
	for _, tc := range []struct {
		name      string
		pair      tls.Certificate
		challenge string
		want      bool
	}{
		{"the authority", authority, "now", true},
		{"another challenge", authority, "before", false},
		{"another authority", load(theirs, "ca"), "now", false},
		{"its certificate with another key", tls.Certificate{Certificate: authority.Certificate, PrivateKey: load(theirs, "ca").PrivateKey}, "now", false},
		{"a certificate that it has issued", load(ours, "a"), "now", false},
	} {
		proof, err := ProveAuthority(tc.pair, tc.challenge, "")
		if got := AcceptsAuthority(roots, proof, "now", ""); err != nil || got != tc.want {
			t.Errorf("%s: accepted: %v, %v, want %v", tc.name, got, err, tc.want)
		}
	}
}
