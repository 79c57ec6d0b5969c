// Package certs makes and loads the certificates of a cluster: one authority, and from it one certificate for each coordinator,
// replica and client. The identity of the owner is in the certificate as a URI, see [Identity].
//
//	err := certs.Init("certs", "prod", 10*certs.Year)           // the authority: ca.pem, ca-key.pem
//	ca, err := certs.OpenAuthority("certs")
//	cert, key, err := ca.Issue(certs.Request{
//		Identity: certs.Identity{Role: certs.Coordinator, Name: "c0"},
//		Hosts:    []string{"c0.kelvin.svc", "10.0.0.7"},
//		Valid:    certs.Year,
//	})
//	files, err := certs.Load(certs.Files{Cert: cert, Key: key, CA: "certs/ca.pem"}, log)
//	config, err := files.Mutual() // accepts only coordinators of this cluster
//	listener, err := tls.Listen("tcp", ":7000", config)
//
// [Certificates] are read again when their files change, so that a new certificate needs no restart. Keys are ECDSA P-256,
// connections TLS 1.3.
package certs

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"math/big"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// Year is the default validity of certificates.
const Year = 365 * 24 * time.Hour

const (
	caCert = "ca.pem"
	caKey  = "ca-key.pem"
	// skew is how much the clocks of the machines may differ.
	skew = 5 * time.Minute
)

// Init makes a new authority for a cluster and writes it to dir, which it creates if necessary. Existing files are an error,
// fs.ErrExist, and are not changed. The name of the cluster is 1 to 63 lower-case letters, digits and dashes. Keep
// ca-key.pem secret, since it can create certificates for anyone. The coordinators do not need it.
func Init(dir, cluster string, valid time.Duration) error {
	if err := checkCluster(cluster); err != nil {
		return fmt.Errorf("certs: %w", err)
	}
	if valid <= 0 {
		return fmt.Errorf("certs: valid for %v, want a positive time", valid)
	}
	template := &x509.Certificate{
		Subject:               pkix.Name{CommonName: "kelvin " + cluster},
		URIs:                  []*url.URL{{Scheme: scheme, Host: cluster}},
		IsCA:                  true,
		BasicConstraintsValid: true,
		MaxPathLenZero:        true,
		KeyUsage:              x509.KeyUsageCertSign | x509.KeyUsageCRLSign,
	}
	key, err := newKey()
	if err != nil {
		return err
	}
	der, err := sign(template, template, key, key, valid)
	if err != nil {
		return err
	}
	return write(filepath.Join(dir, caCert), filepath.Join(dir, caKey), der, key)
}

// Authority signs the certificates of a cluster.
type Authority struct {
	dir     string
	cluster string
	cert    *x509.Certificate
	key     *ecdsa.PrivateKey
}

// OpenAuthority reads what Init wrote to dir.
func OpenAuthority(dir string) (*Authority, error) {
	cert, err := readCertificate(filepath.Join(dir, caCert))
	if err != nil {
		return nil, err
	}
	path := filepath.Join(dir, caKey)
	block, err := readPEM(path, "PRIVATE KEY")
	if err != nil {
		return nil, err
	}
	parsed, err := x509.ParsePKCS8PrivateKey(block)
	if err != nil {
		return nil, fmt.Errorf("certs: %s: %w", path, err)
	}
	key, ok := parsed.(*ecdsa.PrivateKey)
	switch {
	case !ok || !key.PublicKey.Equal(cert.PublicKey):
		return nil, fmt.Errorf("certs: %s is not the key of %s", path, caCert)
	case !cert.IsCA || len(cert.URIs) != 1 || cert.URIs[0].Scheme != scheme:
		return nil, fmt.Errorf("certs: %s is not the authority of a cluster, want one that was made for it", filepath.Join(dir, caCert))
	}
	return &Authority{dir: dir, cluster: cert.URIs[0].Host, cert: cert, key: key}, nil
}

// Cluster is the name of the authority's cluster.
func (a *Authority) Cluster() string { return a.cluster }

// Request describes a certificate.
type Request struct {
	Identity               // the cluster is set by the authority
	Hosts    []string      // DNS names and IP addresses of the owner; a coordinator needs at least one
	Valid    time.Duration // limited by the validity of the authority
}

// Issue makes a certificate and writes it and its key next to the authority's, as <name>.pem and <name>-key.pem, and returns the
// paths. Existing files are an error, fs.ErrExist, and are not changed.
func (a *Authority) Issue(r Request) (cert, key string, err error) {
	return a.issue(r, write)
}

// Renew replaces a certificate next to the authority's by a new one, for the same identity and hosts, with a new key. Running programs load
// the new files automatically.
func (a *Authority) Renew(name string, valid time.Duration) (Request, error) {
	path := filepath.Join(a.dir, name+".pem")
	old, err := readCertificate(path)
	if err != nil {
		return Request{}, err
	}
	id, err := identityOf(old)
	if err != nil {
		return Request{}, fmt.Errorf("certs: %s: %w", path, err)
	}
	if id.Cluster != a.cluster || id.Name != name {
		return Request{}, fmt.Errorf("certs: %s is that of %s, want that of %s in cluster %s", path, id, name, a.cluster)
	}
	r := Request{Identity: id, Hosts: slices.Clone(old.DNSNames), Valid: valid}
	for _, ip := range old.IPAddresses {
		r.Hosts = append(r.Hosts, ip.String())
	}
	_, _, err = a.issue(r, replace)
	return r, err
}

// replace replaces both files or neither. For a moment they do not match; programs that read them then keep the old ones.
func replace(cert, key string, der []byte, private *ecdsa.PrivateKey) error {
	old, err := files.ReadText(key)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("certs: %w", err)
	}
	temp := [2]string{cert + ".new", key + ".new"}
	clear := func() error { // also removes the files of an interrupted renewal
		var errs []error
		for _, path := range temp {
			if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
				errs = append(errs, err)
			}
		}
		return errors.Join(errs...)
	}
	if err := clear(); err != nil {
		return fmt.Errorf("certs: %w", err)
	}
	if err := write(temp[0], temp[1], der, private); err != nil {
		return err
	}
	err = os.Rename(temp[1], key)
	if err == nil {
		if err = os.Rename(temp[0], cert); err != nil && old != nil {
			err = errors.Join(err, files.WriteAtomic(key, old, 0o600))
		} else if err != nil {
			err = errors.Join(err, os.Remove(key))
		}
	}
	if err != nil {
		return fmt.Errorf("certs: %w", errors.Join(err, clear()))
	}
	return nil
}

func (a *Authority) issue(r Request, write func(cert, key string, der []byte, private *ecdsa.PrivateKey) error) (cert, key string, err error) {
	r.Cluster = a.cluster
	if err := r.check(); err != nil {
		return "", "", fmt.Errorf("certs: %w", err)
	}
	switch {
	case r.Valid <= 0:
		return "", "", fmt.Errorf("certs: %s valid for %v, want a positive time", r.Name, r.Valid)
	case time.Now().Add(r.Valid).After(a.cert.NotAfter):
		return "", "", fmt.Errorf("certs: %s valid for %v, want at most until %s, when the authority expires", r.Name, r.Valid, a.cert.NotAfter.Format(time.DateOnly))
	case r.Role == Coordinator && len(r.Hosts) == 0:
		return "", "", fmt.Errorf("certs: coordinator %s without hosts, want the names or addresses that others reach it by", r.Name)
	}
	template := &x509.Certificate{
		Subject:     pkix.Name{CommonName: r.Name},
		URIs:        []*url.URL{r.URL()},
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth},
	}
	if r.Role == Coordinator {
		template.ExtKeyUsage = append(template.ExtKeyUsage, x509.ExtKeyUsageServerAuth)
	}
	for _, host := range r.Hosts {
		if ip := net.ParseIP(host); ip != nil {
			template.IPAddresses = append(template.IPAddresses, ip)
		} else if host != "" {
			template.DNSNames = append(template.DNSNames, host)
		} else {
			return "", "", errors.New(`certs: host "", want a name or an address`)
		}
	}
	private, err := newKey()
	if err != nil {
		return "", "", err
	}
	der, err := sign(template, a.cert, private, a.key, r.Valid)
	if err != nil {
		return "", "", err
	}
	cert, key = filepath.Join(a.dir, r.Name+".pem"), filepath.Join(a.dir, r.Name+"-key.pem")
	return cert, key, write(cert, key, der, private)
}

func newKey() (*ecdsa.PrivateKey, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, fmt.Errorf("certs: key: %w", err)
	}
	return key, nil
}

// sign gives a template its serial number and times, and signs it.
func sign(template, parent *x509.Certificate, key, by *ecdsa.PrivateKey, valid time.Duration) ([]byte, error) {
	serial, err := rand.Int(rand.Reader, new(big.Int).Lsh(big.NewInt(1), 127))
	if err != nil {
		return nil, fmt.Errorf("certs: serial number: %w", err)
	}
	now := time.Now()
	template.SerialNumber = serial
	template.NotBefore, template.NotAfter = now.Add(-skew), now.Add(valid)
	der, err := x509.CreateCertificate(rand.Reader, template, parent, &key.PublicKey, by)
	if err != nil {
		return nil, fmt.Errorf("certs: sign: %w", err)
	}
	return der, nil
}

// write creates both files or neither.
func write(cert, key string, der []byte, private *ecdsa.PrivateKey) error {
	pkcs8, err := x509.MarshalPKCS8PrivateKey(private)
	if err != nil {
		return fmt.Errorf("certs: key: %w", err)
	}
	if err := os.MkdirAll(filepath.Dir(cert), 0o700); err != nil {
		return fmt.Errorf("certs: %w", err)
	}
	if err := create(key, 0o600, &pem.Block{Type: "PRIVATE KEY", Bytes: pkcs8}); err != nil {
		return err
	}
	if err := create(cert, 0o644, &pem.Block{Type: "CERTIFICATE", Bytes: der}); err != nil {
		return errors.Join(err, os.Remove(key))
	}
	return nil
}

// create writes a file that must not exist yet.
func create(path string, perm os.FileMode, block *pem.Block) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, perm)
	if err != nil {
		return fmt.Errorf("certs: %w", err)
	}
	err = f.Chmod(perm) // the umask may have changed it
	if err == nil {
		err = pem.Encode(f, block)
	}
	if err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return errors.Join(fmt.Errorf("certs: %s: %w", path, err), os.Remove(path))
	}
	return nil
}

// readPEM returns the content of a file's first block, which must have the given type.
func readPEM(path, kind string) ([]byte, error) {
	data, err := readText(path)
	if err != nil {
		return nil, err
	}
	block, _ := pem.Decode(data)
	if block == nil || block.Type != kind {
		return nil, fmt.Errorf("certs: %s: want a PEM block of type %s", path, kind)
	}
	return block.Bytes, nil
}

func readCertificate(path string) (*x509.Certificate, error) {
	der, err := readPEM(path, "CERTIFICATE")
	if err != nil {
		return nil, err
	}
	cert, err := x509.ParseCertificate(der)
	if err != nil {
		return nil, fmt.Errorf("certs: %s: %w", path, err)
	}
	return cert, nil
}
