package coordinator

import (
	"crypto/tls"
	"crypto/x509"
	"net"
	"net/url"
)

// This file chooses the host under which clients should reach a server with TLS.
//
//	url := coordinator.AdvertiseURL("https://10.0.0.7:40123", "node7:0", config) // https://node7:40123 if the certificate is for node7

// AdvertiseURL returns the AdvertiseURL of a server that was told to listen on host:port and is bound to an IP address. It has the host of listen if the
// server's certificate is for that name. Otherwise, and if config is nil, it is bound.
func AdvertiseURL(bound, listen string, config *tls.Config) string {
	name, _, err := net.SplitHostPort(listen)
	if err != nil || name == "" || config == nil || !covers(config, name) {
		return bound
	}
	u, err := url.Parse(bound)
	if err != nil {
		return bound
	}
	u.Host = net.JoinHostPort(name, u.Port())
	return u.String()
}

func covers(config *tls.Config, name string) bool {
	var cert *tls.Certificate
	if config.GetCertificate != nil {
		cert, _ = config.GetCertificate(&tls.ClientHelloInfo{ServerName: name}) // an error means that it has none for the name
	}
	if cert == nil && len(config.Certificates) > 0 {
		cert = &config.Certificates[0]
	}
	if cert == nil || len(cert.Certificate) == 0 {
		return false
	}
	leaf, err := x509.ParseCertificate(cert.Certificate[0])
	return err == nil && leaf.VerifyHostname(name) == nil
}
