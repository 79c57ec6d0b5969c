package certs

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestFaultsOfCertificates(t *testing.T) {
	mine, other := authority(t, "prod"), authority(t, "other")
	a := issue(t, mine, Coordinator, "a")
	foreign := issue(t, other, Coordinator, "a")
	foreign.CA = a.CA
	_, _, err := mine.Issue(Request{Identity: Identity{Role: Coordinator, Name: "long"}, Hosts: []string{"here"}, Valid: Year / 2})
	if err != nil {
		t.Fatal(err)
	}
	long := Files{Cert: mine.dir + "/long.pem", Key: mine.dir + "/long-key.pem", CA: a.CA}
	for _, tc := range []struct {
		what  string
		files Files
		after time.Duration
		name  string
		host  string
		want  []string
	}{
		{"a good one", long, 0, "long", "here", nil},
		{"one that expires soon", a, 0, "a", "here", []string{"expires on"}},
		{"one that has expired", a, 2 * time.Hour, "a", "here", []string{"expired on"}},
		{"that of another authority", foreign, 0, "a", "here", []string{"expires on", "no authority"}},
		{"that of somebody else", long, 0, "b", "here", []string{"it is that of"}},
		{"one for another host", long, 0, "long", "there", []string{"others reach there"}},
	} {
		t.Run(tc.what, func(t *testing.T) {
			got := load(t, tc.files).Faults(time.Now().Add(tc.after), tc.name, tc.host)
			if len(got) != len(tc.want) {
				t.Fatalf("%q, want %d faults", got, len(tc.want))
			}
			for i, want := range tc.want {
				if !strings.Contains(got[i], want) {
					t.Errorf("%q, want %q in it", got[i], want)
				}
			}
		})
	}
}

// An expired certificate never replaces a valid one, and the log and the errors say what is wrong.
func TestAnExpiredFileIsNotTaken(t *testing.T) {
	ca := authority(t, "prod")
	files := issue(t, ca, Coordinator, "a")
	var log bytes.Buffer
	used, err := Load(files, slog.New(slog.NewTextHandler(&log, nil)))
	if err != nil {
		t.Fatal(err)
	}
	before := used.Expires()
	if _, err := ca.Renew("a", time.Millisecond); err != nil {
		t.Fatal(err)
	}
	for time.Now().Before(expiresIn(t, files.Cert)) {
		time.Sleep(time.Millisecond)
	}
	for range 2 {
		if now := used.Expires(); !now.Equal(before) {
			t.Errorf("it expires at %v, want the good one, of %v", now, before)
		}
	}
	const way = "coordinator certs renew a"
	if said := strings.Count(log.String(), way); said != 1 {
		t.Errorf("the log names the way out %d times, want once: %s", said, log.String())
	}
	if faults := strings.Join(used.Faults(time.Now(), "a"), "\n"); !strings.Contains(faults, "a restart would need them") {
		t.Errorf("faults %q, want that the files have an expired one", faults)
	}
	if _, err := ca.Renew("a", Year/2); err != nil {
		t.Fatal(err)
	}
	if now := used.Expires(); !now.After(before) {
		t.Errorf("it expires at %v, want the renewed one in use", now)
	}

	// The error about an expired one says what to do.
	leaf := &x509.Certificate{Subject: pkix.Name{CommonName: "a"}, NotAfter: time.Now().Add(-time.Hour)}
	err = Explain(fmt.Errorf("dial: %w", x509.CertificateInvalidError{Cert: leaf, Reason: x509.Expired}))
	if !strings.Contains(err.Error(), way) {
		t.Errorf("%q, want %q in it", err, way)
	}
}

// expiresIn returns when the first certificate of a file expires.
func expiresIn(t *testing.T, path string) time.Time {
	t.Helper()
	chain, err := readCertificates(path)
	if err != nil {
		t.Fatal(err)
	}
	return chain[0].NotAfter
}

// If a key cannot be replaced, for example because another program has it open on Windows, its certificate is not replaced either.
func TestARenewalThatFailsLeavesThePair(t *testing.T) {
	ca := authority(t, "prod")
	files := issue(t, ca, Replica, "r0")
	before, err := os.ReadFile(files.Cert)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(os.Remove(files.Key), os.MkdirAll(filepath.Join(files.Key, "held"), 0o700)); err != nil {
		t.Fatal(err)
	}
	if _, err := ca.Renew("r0", Year/2); err == nil {
		t.Error("a folder was replaced by a key")
	}
	if after, err := os.ReadFile(files.Cert); err != nil || !bytes.Equal(after, before) {
		t.Errorf("the certificate is another (%v)", err)
	}
}

// A certificate is renewed in the same file, and programs that use it load the new one.
func TestRenew(t *testing.T) {
	ca := authority(t, "prod")
	files := issue(t, ca, Coordinator, "a")
	used := load(t, files)
	before := used.Expires()
	r, err := ca.Renew("a", Year/2)
	if err != nil {
		t.Fatal(err)
	}
	if r.Name != "a" || strings.Join(r.Hosts, " ") != "here 127.0.0.1" {
		t.Errorf("renewed for %s at %v, want a at here and 127.0.0.1", r.Identity, r.Hosts)
	}
	if now := used.Expires(); !now.After(before.Add(100 * 24 * time.Hour)) {
		t.Errorf("it expires at %v, and did at %v: want the new one in use", now, before)
	}
	if _, err := ca.Renew("nobody", Year); err == nil {
		t.Error("a certificate that is not there was renewed")
	}
	if entries, err := os.ReadDir(ca.dir); err != nil || len(entries) != 4 {
		t.Errorf("%d files, %v, want those of the authority and of a", len(entries), err)
	}
}

// A server's certificate can be read even if it is not valid.
func TestAskWhatAServerShows(t *testing.T) {
	mine, other := authority(t, "prod"), authority(t, "other")
	a := issue(t, mine, Coordinator, "a")
	server, err := load(t, a).Server()
	if err != nil {
		t.Fatal(err)
	}
	l, err := tls.Listen("tcp", "127.0.0.1:0", server)
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	go func() {
		for {
			conn, err := l.Accept()
			if err != nil {
				return
			}
			_ = conn.(*tls.Conn).Handshake() // the client disconnects after it has seen the certificate
			conn.Close()
		}
	}()
	for _, tc := range []struct{ ca, want string }{
		{a.CA, "expires on"},
		{issue(t, other, Coordinator, "a").CA, "expires on; no authority"},
	} {
		shown, err := load(t, Files{CA: tc.ca}).Ask(t.Context(), l.Addr().String())
		if err != nil || shown.Name != "a" || time.Until(shown.Expires) > 2*time.Hour {
			t.Errorf("%+v, %v, want that of a", shown, err)
		}
		for i, want := range strings.Split(tc.want, "; ") {
			if len(shown.Faults) <= i || !strings.Contains(shown.Faults[i], want) {
				t.Errorf("%q, want %q", shown.Faults, tc.want)
			}
		}
	}
}
