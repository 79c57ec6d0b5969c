package certs

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"sync"
	"time"
)

// Files are the paths of a certificate, its key and the authorities that it trusts, in PEM.
type Files struct {
	Cert, Key string // both or neither; a client may have none
	// CA is a file with one or more certificates; empty: those that the system trusts. It is read once. To change an authority, put the old
	// and the new one into the file on all machines, then issue new certificates, then remove the old authority.
	CA string
}

// Certificates are loaded files. They are safe for concurrent use.
type Certificates struct {
	files   Files
	roots   *x509.CertPool // nil: the system's
	cluster string         // of the certificate; "" if it has no identity
	log     *slog.Logger

	mu      sync.Mutex
	current *tls.Certificate // nil without files
	read    [2]fs.FileInfo   // of the certificate and the key that it came from
	unused  string           // why the current files are not used; "" if they are
}

// Load reads files. Later changes of the certificate and its key take effect at the next connection. While the two do not match, as in the
// middle of a change, the last matching ones are used, and log, if not nil, gets a message. A certificate that has expired, or that is not
// valid yet, never replaces a valid one.
func Load(f Files, log *slog.Logger) (*Certificates, error) {
	if (f.Cert == "") != (f.Key == "") {
		return nil, fmt.Errorf("certs: certificate %q with key %q, want both or neither", f.Cert, f.Key)
	}
	c := &Certificates{files: f, log: log}
	if c.log == nil {
		c.log = slog.New(slog.DiscardHandler)
	}
	if f.CA != "" {
		authorities, err := readCertificates(f.CA)
		if err != nil {
			return nil, err
		}
		c.roots = x509.NewCertPool()
		for _, a := range authorities {
			c.roots.AddCert(a)
		}
	}
	if f.Cert == "" {
		return c, nil
	}
	var err error
	if c.read, err = f.stat(); err != nil {
		return nil, err
	}
	if c.current, err = f.pair(); err != nil {
		return nil, err
	}
	if id, err := identityOf(c.current.Leaf); err == nil {
		c.cluster = id.Cluster
	}
	return c, nil
}

func (f Files) pair() (*tls.Certificate, error) {
	var texts [2][]byte
	for i, path := range []string{f.Cert, f.Key} {
		var err error
		if texts[i], err = readText(path); err != nil {
			return nil, err
		}
	}
	cert, err := tls.X509KeyPair(texts[0], texts[1])
	if err != nil {
		return nil, fmt.Errorf("certs: %s, %s: %w", f.Cert, f.Key, err)
	}
	return &cert, nil
}

func (f Files) stat() (info [2]fs.FileInfo, err error) {
	for i, path := range []string{f.Cert, f.Key} {
		if info[i], err = os.Stat(path); err != nil {
			return info, fmt.Errorf("certs: %w", err)
		}
	}
	return info, nil
}

func unchanged(a, b fs.FileInfo) bool {
	return os.SameFile(a, b) && a.ModTime().Equal(b.ModTime()) && a.Size() == b.Size()
}

// present returns the certificate in the current files, or the last valid one.
func (c *Certificates) present() (*tls.Certificate, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.current == nil {
		return nil, errors.New("certs: no certificate to show")
	}
	now, err := c.files.stat()
	if err == nil && !(unchanged(now[0], c.read[0]) && unchanged(now[1], c.read[1])) {
		var cert *tls.Certificate
		if cert, err = c.files.pair(); err == nil && valid(c.current.Leaf, time.Now()) {
			err = invalid(cert.Leaf, time.Now())
		}
		if err == nil {
			c.current, c.read = cert, now
			c.log.Info("new certificate", "file", c.files.Cert, "expires", cert.Leaf.NotAfter)
		}
	}
	why := ""
	if err != nil {
		why = err.Error()
	}
	if why != "" && why != c.unused { // log it once, not for every connection
		c.log.Warn("the certificate stays as it was", "file", c.files.Cert, "error", why)
	}
	c.unused = why
	return c.current, nil
}

// config returns the common settings for servers and clients.
func (c *Certificates) config() *tls.Config {
	return &tls.Config{
		MinVersion:     tls.VersionTLS13,
		RootCAs:        c.roots,
		ClientCAs:      c.roots,
		GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return c.present() },
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
			if c.files.Cert == "" {
				return new(tls.Certificate), nil // no certificate; a server that requires one reports the error
			}
			return c.present()
		},
	}
}

// Server returns the settings for servers that accept clients without certificates, which authenticate in other ways.
func (c *Certificates) Server() (*tls.Config, error) {
	if c.files.Cert == "" {
		return nil, errors.New("certs: a server without a certificate, want one and its key")
	}
	return c.config(), nil
}

// Client returns the settings for clients. A certificate is sent if there is one and the server requests it.
func (c *Certificates) Client() *tls.Config { return c.config() }

// Mutual returns the settings for both sides of connections between coordinators. Both need a certificate, and a peer that is not a
// coordinator of the same cluster is refused with errPeer.
func (c *Certificates) Mutual() (*tls.Config, error) {
	switch {
	case c.files.Cert == "" || c.roots == nil:
		return nil, errors.New("certs: connections between coordinators want a certificate, its key and the authority")
	case c.cluster == "":
		return nil, fmt.Errorf("certs: %s has no name of the form %s://cluster/role/name, want that of a coordinator", c.files.Cert, scheme)
	}
	config := c.config()
	config.ClientAuth = tls.RequireAndVerifyClientCert
	config.VerifyConnection = func(s tls.ConnectionState) error {
		return isPeer(s.PeerCertificates[0], c.cluster) // there is at least one, since it was verified
	}
	return config, nil
}
