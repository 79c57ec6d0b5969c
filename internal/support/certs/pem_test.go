package certs

import (
	"encoding/pem"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
)

// TestAuthoritiesAreReadHoweverTheyWereSaved: none is silently lost.
func TestAuthoritiesAreReadHoweverTheyWereSaved(t *testing.T) {
	var ca [2]string
	for i, name := range []string{"prod", "stage"} {
		data, err := os.ReadFile(filepath.Join(authority(t, name).dir, caCert))
		if err != nil {
			t.Fatal(err)
		}
		ca[i] = string(data)
	}
	both := ca[0] + ca[1]
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(both)
	if err != nil {
		t.Fatal(err)
	}
	der, _ := pem.Decode([]byte(ca[0]))
	path := filepath.Join(t.TempDir(), "ca.pem")
	for name, c := range map[string]struct {
		text string
		want int
		err  string
	}{
		"as it is":              {both, 2, ""},
		"with a mark":           {"\ufeff" + both, 2, ""},
		"by Windows":            {strings.ReplaceAll(both, "\n", "\r\n"), 2, ""},
		"by PowerShell":         {utf16, 2, ""},
		"joined without a line": {strings.TrimSpace(ca[0]) + ca[1], 2, ""},
		"two marks":             {"\ufeff" + ca[0] + "\ufeff" + ca[1], 2, ""},
		"indented, as in YAML":  {"    " + strings.ReplaceAll(both, "\n", "\n    "), 2, ""},
		"with names above":      {"# Größe\nsubject=prod\n" + ca[0] + "\nsubject=stage\n" + ca[1], 2, ""},
		"in DER":                {string(der.Bytes), 1, ""},
		"with a key next to it": {string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: []byte{1}})) + ca[0], 1, ""},
		"cut off":               {both[:len(both)-60], 0, "1 of 2 certificates can be read"},
		"a letter too few":      {ca[0] + strings.Replace(ca[1], "MII", "MI", 1), 0, "certificate"},
		"a key alone":           {string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: []byte{1}})), 0, "want PEM blocks of type CERTIFICATE"},
		"empty":                 {"", 0, "want PEM blocks of type CERTIFICATE"},
	} {
		if err := os.WriteFile(path, []byte(c.text), 0o600); err != nil {
			t.Fatal(err)
		}
		got, err := readCertificates(path)
		if len(got) != c.want || c.err == "" && err != nil || c.err != "" && (err == nil || !strings.Contains(err.Error(), c.err) || !strings.Contains(err.Error(), path)) {
			t.Errorf("%s: %d certificates, %v, want %d, %s", name, len(got), err, c.want, c.err)
		}
	}
}

// TestACertificateSavedByWindows: it can be used with its key.
func TestACertificateSavedByWindows(t *testing.T) {
	files := issue(t, authority(t, "prod"), Coordinator, "c0")
	for _, path := range []string{files.Cert, files.Key, files.CA} {
		data, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte("\ufeff"+strings.ReplaceAll(string(data), "\n", "\r\n")), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	mutual(t, files)
}
