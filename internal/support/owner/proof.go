package owner

import (
	"crypto"
	"crypto/ed25519"
	"crypto/hmac"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"fmt"
	"strings"
)

// Headers of the request for the first token. A coordinator refuses a client without a token, and sends a challenge that is new at every
// start. The client asks again with its proofs.
const (
	ChallengeHeader = "Kelvin-Challenge"
	ProofHeader     = "Kelvin-Proof"
)

// claim is the text of which a proof is made. The address is the server's end of a connection without TLS, so that a stranger on another
// port cannot pass the proof on. With TLS no stranger gets it, and the address is "", since ports may be forwarded.
func claim(challenge, address string) string {
	return "kelvin first token\x00" + challenge + "\x00" + address
}

// Prove returns a proof that the caller has the secret, which is only good for a challenge and an address.
func (s Secret) Prove(challenge, address string) string {
	return base64.RawURLEncoding.EncodeToString(s.derive(claim(challenge, address)))
}

// Accepts reports whether a proof is that of [Secret.Prove]. An empty secret accepts none.
func (s Secret) Accepts(proof, challenge, address string) bool {
	return s != "" && hmac.Equal([]byte(proof), []byte(s.Prove(challenge, address)))
}

// ProveAuthority returns a proof that the caller has the key of an authority, with which it could also make itself a coordinator.
func ProveAuthority(authority tls.Certificate, challenge, address string) (string, error) {
	key, ok := authority.PrivateKey.(crypto.Signer)
	if !ok || len(authority.Certificate) == 0 {
		return "", fmt.Errorf("the authority has a key of type %T, want a certificate and a key that can sign", authority.PrivateKey)
	}
	hash := crypto.SHA256
	if _, is := key.Public().(ed25519.PublicKey); is {
		hash = 0 // it signs whole messages
	}
	signature, err := crypto.SignMessage(key, rand.Reader, []byte(claim(challenge, address)), hash)
	return base64.RawURLEncoding.EncodeToString(authority.Certificate[0]) + "." + base64.RawURLEncoding.EncodeToString(signature), err
}

// algorithms are those of [ProveAuthority], by the kind of key.
var algorithms = map[x509.PublicKeyAlgorithm]x509.SignatureAlgorithm{x509.ECDSA: x509.ECDSAWithSHA256, x509.RSA: x509.SHA256WithRSA, x509.Ed25519: x509.PureEd25519}

// AcceptsAuthority reports whether a proof is that of [ProveAuthority], by an authority that is in roots or signed by one of them. Nil
// roots accept none.
func AcceptsAuthority(roots *x509.CertPool, proof, challenge, address string) bool {
	first, second, _ := strings.Cut(proof, ".")
	der, err1 := base64.RawURLEncoding.DecodeString(first)
	signature, err2 := base64.RawURLEncoding.DecodeString(second)
	cert, err3 := x509.ParseCertificate(der)
	if roots == nil || err1 != nil || err2 != nil || err3 != nil || !cert.IsCA {
		return false
	}
	_, err := cert.Verify(x509.VerifyOptions{Roots: roots, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageAny}})
	return err == nil && cert.CheckSignature(algorithms[cert.PublicKeyAlgorithm], []byte(claim(challenge, address)), signature) == nil
}
