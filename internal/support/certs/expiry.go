package certs

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"time"
)

// notice is how long before the end of a certificate warnings begin.
const notice = 30 * 24 * time.Hour

// Expires returns the end of the certificate that is currently used; zero without one.
func (c *Certificates) Expires() time.Time {
	cert, err := c.present()
	if err != nil {
		return time.Time{}
	}
	return cert.Leaf.NotAfter
}

// Faults returns why others will refuse the certificate at a time: it has expired or soon will, no authority of the files has signed it, or
// it does not cover the owner's name and hosts.
func (c *Certificates) Faults(now time.Time, name string, hosts ...string) (faults []string) {
	cert, err := c.present()
	if err != nil {
		return nil
	}
	faults = expiry(cert.Leaf, now)
	if len(faults) > 0 {
		faults[0] += "; " + renewal(name)
	}
	c.mu.Lock()
	unused := c.unused
	c.mu.Unlock()
	if unused != "" {
		faults = append(faults, "the files have changed and are not used, but a restart would need them: "+unused)
	}
	if c.roots != nil {
		var chain []*x509.Certificate
		for _, der := range cert.Certificate {
			if one, err := x509.ParseCertificate(der); err == nil {
				chain = append(chain, one)
			}
		}
		faults = append(faults, c.unsigned(chain)...)
	}
	if id, err := identityOf(cert.Leaf); err == nil && id.Name != name {
		faults = append(faults, fmt.Sprintf("it is that of %s, this is %s", id, name))
	}
	for _, host := range hosts {
		faults = append(faults, misnamed(cert.Leaf, host)...)
	}
	for i := range faults {
		faults[i] = c.files.Cert + ": " + faults[i]
	}
	return faults
}

// valid reports whether a certificate is valid at a time.
func valid(leaf *x509.Certificate, at time.Time) bool {
	return !at.Before(leaf.NotBefore) && !at.After(leaf.NotAfter)
}

// invalid returns an error with advice if a certificate is not valid at a time.
func invalid(leaf *x509.Certificate, at time.Time) error {
	switch {
	case valid(leaf, at):
		return nil
	case at.Before(leaf.NotBefore):
		return fmt.Errorf("certs: the certificate of %s is valid only from %s on: compare the clocks of the machines", owner(leaf), leaf.NotBefore.Format(time.RFC3339))
	}
	return fmt.Errorf("certs: the certificate of %s expired at %s; %s", owner(leaf), leaf.NotAfter.Format(time.RFC3339), renewal(owner(leaf)))
}

// owner returns the name in a certificate.
func owner(leaf *x509.Certificate) string {
	if id, err := identityOf(leaf); err == nil {
		return id.Name
	}
	return cmp.Or(leaf.Subject.CommonName, "NAME")
}

func renewal(name string) string {
	return fmt.Sprintf("`coordinator certs renew %s` makes a new one", name)
}

// Explain adds advice to the error of a connection if the peer's certificate is not valid now. Other errors are not changed.
func Explain(err error) error {
	bad, is := errors.AsType[x509.CertificateInvalidError](err)
	if !is || bad.Reason != x509.Expired || bad.Cert == nil {
		return err
	}
	if time.Now().Before(bad.Cert.NotBefore) {
		return fmt.Errorf("%w; compare the clocks of the machines", err)
	}
	return fmt.Errorf("%w; %s", err, renewal(owner(bad.Cert)))
}

// Shown describes the certificate of a server.
type Shown struct {
	Name    string // name of the coordinator; "" if the certificate has none
	Expires time.Time
	Faults  []string // why clients that trust the authorities of the files will refuse it
}

// Ask reads the certificate of the server at host:port, even if it cannot be trusted. It sends no data to the server.
func (c *Certificates) Ask(ctx context.Context, address string) (Shown, error) {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return Shown{}, fmt.Errorf("certs: %w", err)
	}
	dial := tls.Dialer{Config: &tls.Config{MinVersion: tls.VersionTLS13, ServerName: host, InsecureSkipVerify: true}} // the certificate is checked below
	conn, err := dial.DialContext(ctx, "tcp", address)
	if err != nil {
		return Shown{}, fmt.Errorf("certs: %w", err)
	}
	defer conn.Close()
	chain := conn.(*tls.Conn).ConnectionState().PeerCertificates
	out := Shown{Expires: chain[0].NotAfter, Faults: expiry(chain[0], time.Now())}
	if id, err := identityOf(chain[0]); err == nil {
		out.Name = id.Name
	}
	out.Faults = append(append(out.Faults, c.unsigned(chain)...), misnamed(chain[0], host)...)
	return out, nil
}

// expiry returns a fault if a certificate has expired or soon will.
func expiry(leaf *x509.Certificate, now time.Time) []string {
	day := leaf.NotAfter.Format(time.DateOnly)
	switch left := leaf.NotAfter.Sub(now); {
	case left <= 0:
		return []string{fmt.Sprintf("expired on %s: it is refused everywhere", day)}
	case left < notice:
		return []string{fmt.Sprintf("expires on %s, in %d days", day, int(left.Hours()/24))}
	}
	return nil
}

// unsigned returns a fault if none of the authorities has signed the first certificate of a chain.
func (c *Certificates) unsigned(chain []*x509.Certificate) []string {
	between := x509.NewCertPool()
	for _, ca := range chain[1:] {
		between.AddCert(ca)
	}
	at := chain[0].NotBefore.Add(skew) // validity is checked separately
	_, err := chain[0].Verify(x509.VerifyOptions{Roots: c.roots, Intermediates: between, CurrentTime: at, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageAny}})
	if err == nil {
		return nil
	}
	return []string{fmt.Sprintf("no authority of %s has signed it: %v", cmp.Or(c.files.CA, "the system"), err)}
}

// misnamed returns a fault if a certificate does not cover a host; "" skips the check.
func misnamed(leaf *x509.Certificate, host string) []string {
	if err := leaf.VerifyHostname(host); host != "" && err != nil {
		return []string{fmt.Sprintf("others reach %s, and it is not for that name: %v", host, err)}
	}
	return nil
}
