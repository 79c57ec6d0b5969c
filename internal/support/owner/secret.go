// Package owner tells the processes of one user from those of the other users of a machine, who can reach its loopback ports too. They
// share a [Secret] in a file that only that user can read. The secret itself is never sent, so a stranger who listens on a port learns
// nothing.
//
//	secret, err := owner.Ensure()
//	both, err := secret.TLS()                       // for the connections between coordinators
//	proof := secret.Prove(challenge, address)       // for the first token
package owner

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// Variable names another file for the secret, such as one that several users share.
const Variable = "KELVIN_SECRET_FILE"

// shortest is the least number of characters of a secret. Whoever reaches a port sees a key that is derived from it, and can try guesses.
const shortest = 20

// Secret is what the processes of one user share.
type Secret string

// ConfigDir returns the folder of the user's settings, which may not exist.
func ConfigDir() (string, error) {
	dir := os.Getenv("XDG_CONFIG_HOME")
	if dir == "" {
		home, err := os.UserHomeDir()
		if err != nil {
			return "", err
		}
		dir = filepath.Join(home, ".config")
	}
	return filepath.Join(dir, "kelvin"), nil
}

// file returns the path of the secret, and the permissions that it must not have. A file that the user has named may belong to a group.
func file() (path string, forbidden fs.FileMode, err error) {
	if path := os.Getenv(Variable); path != "" {
		return path, 0o007, nil
	}
	dir, err := ConfigDir()
	return filepath.Join(dir, "secret"), 0o077, err
}

// Read returns the user's secret. The error is [fs.ErrNotExist] if there is none. A file that others can read is refused.
func Read() (Secret, error) {
	path, forbidden, err := file()
	if err != nil {
		return "", err
	}
	info, err := os.Stat(path)
	if err != nil {
		return "", err
	}
	if mode := info.Mode().Perm(); mode&forbidden != 0 && runtime.GOOS != "windows" { // which has no such modes
		return "", fmt.Errorf("%s: mode %o lets others read the secret, remove the file to get a new one", path, mode)
	}
	text, err := files.ReadText(path)
	if err != nil {
		return "", err
	}
	secret := strings.TrimSpace(string(text))
	if len(secret) < shortest {
		return "", fmt.Errorf("%s: %d characters, want at least %d: remove the file to get a new secret", path, len(secret), shortest)
	}
	return Secret(secret), nil
}

// Ensure returns the user's secret, and creates it if there is none. Processes that do so at the same time get the same one.
func Ensure() (Secret, error) {
	secret, err := Read()
	if !errors.Is(err, fs.ErrNotExist) {
		return secret, err
	}
	path, _, err := file()
	if err != nil {
		return "", err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return "", err
	}
	f, err := os.CreateTemp(filepath.Dir(path), ".secret-*") // with mode 600
	if err != nil {
		return "", err
	}
	defer os.Remove(f.Name())
	_, err = fmt.Fprintln(f, New())
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return "", err
	}
	// A link, unlike a rename, does not replace the file of a process that was faster.
	if err := os.Link(f.Name(), path); err != nil && !errors.Is(err, fs.ErrExist) {
		return "", err
	}
	return Read()
}

// New returns a secret that no other process has.
func New() Secret { return Secret(rand.Text()) }

// derive returns 32 bytes for a purpose, which reveal nothing about the secret or the bytes for other purposes.
func (s Secret) derive(purpose string) []byte {
	mac := hmac.New(sha256.New, []byte(s))
	mac.Write([]byte(purpose))
	return mac.Sum(nil)
}
