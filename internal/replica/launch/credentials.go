package launch

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// credentials has what a task needs to reach the leader. They are only valid while the leader's process lives.
type credentials struct {
	Hosts       []string `json:"hosts"` // IP addresses, the best first
	Port        int      `json:"port"`
	Certificate []byte   `json:"certificate"` // DER; the only one that tasks trust
	Token       string   `json:"token"`
}

const filePrefix = ".launch-"

// IsFile reports whether a name in the shared folder is that of the credentials of a launch.
func IsFile(name string) bool { return strings.HasPrefix(name, filePrefix) }

// fileOf returns the path of the credentials. Each launch has its own, so that tasks neither join another job nor read an earlier attempt's
// file from the cache of a network file system.
func fileOf(dir string, p Place) string {
	sum := sha256.Sum256([]byte(p.launch))
	return filepath.Join(dir, fmt.Sprintf("%s%x.json", filePrefix, sum[:8]))
}

func (c credentials) write(path string) error {
	text, err := json.Marshal(c)
	if err != nil {
		return err
	}
	// The temporary name is a launch's too, which a training that has locked the folder neither refuses nor removes.
	temporary := path + "." + rand.Text()
	defer os.Remove(temporary)
	if err := os.WriteFile(temporary, append(text, '\n'), 0o600); err != nil {
		return err
	}
	return os.Rename(temporary, path)
}

// makeFolder makes a folder, and returns those on its path that did not exist, the innermost first.
func makeFolder(path string) (made []string, err error) {
	for dir := filepath.Clean(path); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Lstat(dir); err == nil {
			break
		}
		made = append(made, dir)
	}
	return made, os.MkdirAll(path, 0o755)
}

// remove ignores errors: the files of a launch are of no use after it, and folders with results must stay.
func remove(paths ...string) {
	for _, path := range paths {
		_ = os.Remove(path)
	}
}

// refresh makes the new files of a folder visible. An NFS client remembers for up to a minute that a name does not exist, unless the folder
// is opened: see "Directory entry caching" and "Close-to-open cache consistency" in nfs(5). The folder itself may be new too.
func refresh(dir string) {
	for ; ; dir = filepath.Dir(dir) {
		if _, err := os.ReadDir(dir); err == nil || dir == filepath.Dir(dir) {
			return
		}
	}
}

func readCredentials(path string) (c credentials, err error) {
	refresh(filepath.Dir(path))
	text, err := files.ReadText(path)
	if err != nil {
		return c, err
	}
	if err := json.Unmarshal(text, &c); err != nil {
		return c, fmt.Errorf("%s: %w", path, err)
	}
	return c, nil
}

// serverName is the name in the certificate. Tasks ask for it at any address, so nothing depends on how a site names its nodes.
const serverName = "task-0.kelvin.invalid"

// newCertificate makes a certificate that signs itself. Its key is never stored, so it is valid at any time, whatever the nodes' clocks say.
func newCertificate() (tls.Certificate, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return tls.Certificate{}, err
	}
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: serverName}, DNSNames: []string{serverName},
		NotBefore: time.Unix(0, 0), NotAfter: time.Date(9999, 12, 31, 23, 59, 59, 0, time.UTC), // RFC 5280, 4.1.2.5: no expiry
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}, err
}

// trust returns the settings of a client that only accepts the leader.
func (c credentials) trust() (*tls.Config, error) {
	cert, err := x509.ParseCertificate(c.Certificate)
	if err != nil {
		return nil, err
	}
	roots := x509.NewCertPool()
	roots.AddCert(cert)
	return &tls.Config{RootCAs: roots, ServerName: serverName, MinVersion: tls.VersionTLS13}, nil
}
