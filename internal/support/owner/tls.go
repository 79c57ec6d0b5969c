package owner

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"time"
)

// host is the name in the certificates, whatever the address: only the authority counts.
const host = "kelvin"

// ErrStranger is the error of a connection to a process that has another secret.
var ErrStranger = errors.New("it does not have this user's secret: start all coordinators as one user, or give them the same " + Variable + ", or certificates")

// TLS returns the settings for both ends of connections between processes that have the secret. Each derives the same authority from it,
// and issues itself a certificate.
func (s Secret) TLS() (*tls.Config, error) {
	authorityKey := ed25519.NewKeyFromSeed(s.derive("authority"))
	// The certificates are valid at all times, since a clock may jump.
	from, until := time.Unix(0, 0), time.Date(9999, time.December, 31, 0, 0, 0, 0, time.UTC)
	template := &x509.Certificate{Subject: pkix.Name{CommonName: "the owner's secret"}, NotBefore: from, NotAfter: until,
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign}
	der, err := x509.CreateCertificate(rand.Reader, template, template, authorityKey.Public(), authorityKey)
	if err != nil {
		return nil, err
	}
	authority, err := x509.ParseCertificate(der)
	if err != nil {
		return nil, err
	}
	public, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		return nil, err
	}
	own, err := x509.CreateCertificate(rand.Reader, &x509.Certificate{DNSNames: []string{host}, NotBefore: from, NotAfter: until}, authority, public, authorityKey)
	if err != nil {
		return nil, err
	}
	roots := x509.NewCertPool()
	roots.AddCert(authority)
	return &tls.Config{
		MinVersion: tls.VersionTLS13, ServerName: host, Certificates: []tls.Certificate{{Certificate: [][]byte{own}, PrivateKey: private}},
		RootCAs: roots, ClientCAs: roots, ClientAuth: tls.RequireAndVerifyClientCert,
	}, nil
}

// ExplainStrangers returns settings of [Secret.TLS] for a client whose error is [ErrStranger], instead of one about certificates that the
// user has never seen.
func ExplainStrangers(both *tls.Config) *tls.Config {
	client := both.Clone()
	client.InsecureSkipVerify = true // VerifyConnection does it
	client.VerifyConnection = func(state tls.ConnectionState) error {
		if _, err := state.PeerCertificates[0].Verify(x509.VerifyOptions{Roots: both.RootCAs}); err != nil { // a server always has one
			return ErrStranger
		}
		return nil
	}
	return client
}
