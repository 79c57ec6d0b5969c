package certs

import (
	"bytes"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"io"
	"regexp"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// joints matches blocks that follow each other without a line end, as after `cat a.pem b.pem`, and indented lines, as in YAML.
var joints = regexp.MustCompile(`(-----END [A-Z0-9 ]+-----)[ \t]*(-----BEGIN )`)

// readText reads a PEM file and converts it to the form that crypto/tls expects, whatever encoding an editor used. Files that are not text
// are not changed.
func readText(path string) ([]byte, error) {
	data, err := files.ReadText(path)
	if err != nil {
		return nil, fmt.Errorf("certs: %w", err)
	}
	if !bytes.Contains(bytes.ReplaceAll(data, []byte{0}, nil), []byte("-----BEGIN ")) { // UTF-16 has zeros between
		return data, nil
	}
	text, err := io.ReadAll(usertext.Unchecked(bytes.NewReader(data))) // the text between the blocks may have any encoding
	if err != nil {
		return nil, fmt.Errorf("certs: %s: %w", path, err)
	}
	text = bytes.ReplaceAll(text, []byte("\ufeff"), nil) // concatenated files may each have a byte order mark
	text = bytes.ReplaceAll(bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")), []byte("\r"), []byte("\n"))
	lines := strings.Split(joints.ReplaceAllString(string(text), "$1\n$2"), "\n")
	for i, line := range lines {
		lines[i] = strings.TrimSpace(line)
	}
	return []byte(strings.Join(lines, "\n") + "\n"), nil
}

// readCertificates returns all certificates of a file in PEM, or in DER as Windows exports it. There must be at least one, and every block
// must be valid, since a missing authority would be noticed only much later, by a refused connection. Blocks of other types, such as keys,
// are skipped.
func readCertificates(path string) ([]*x509.Certificate, error) {
	data, err := readText(path)
	if err != nil {
		return nil, err
	}
	if certs, err := x509.ParseCertificates(data); err == nil && len(certs) > 0 {
		return certs, nil
	}
	var out []*x509.Certificate
	begun := 0
	for _, kind := range []string{"CERTIFICATE", "X509 CERTIFICATE", "TRUSTED CERTIFICATE"} {
		begun += bytes.Count(data, []byte("-----BEGIN "+kind+"-----"))
	}
	if begun == 0 {
		return nil, fmt.Errorf("certs: %s: want PEM blocks of type CERTIFICATE", path)
	}
	for rest := data; ; {
		var block *pem.Block
		if block, rest = pem.Decode(rest); block == nil {
			break
		}
		if !strings.HasSuffix(block.Type, "CERTIFICATE") {
			continue
		}
		cert, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, fmt.Errorf("certs: %s: certificate %d of %d: %w", path, len(out)+1, begun, err)
		}
		out = append(out, cert)
	}
	if len(out) < begun {
		return nil, fmt.Errorf("certs: %s: %d of %d certificates can be read: want each between its BEGIN and END lines, whole", path, len(out), begun)
	}
	return out, nil
}
