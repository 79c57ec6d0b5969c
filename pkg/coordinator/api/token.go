package api

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// ReadToken reads a token from a file. Its errors contain the name of the file.
func ReadToken(path string) (string, error) {
	data, err := files.ReadText(path)
	if err != nil {
		return "", err
	}
	token, err := parseToken(data)
	if err == nil && strings.Contains(token, " ") {
		err = errors.New("several words, want one line with a token and nothing else")
	}
	if err != nil {
		return "", fmt.Errorf("%s: %w", path, err)
	}
	return token, nil
}

// parseToken reads a token, or a secret of several words, from the text of a file or a variable. It removes byte order marks, line ends,
// blanks and quotes that editors, shells and variable files add. Its errors do not contain the secret.
func parseToken(data []byte) (string, error) {
	const want = "want one line with a token and nothing else"
	text, err := usertext.Decode(data)
	if err != nil {
		return "", fmt.Errorf("%w, %s", err, want)
	}
	token := strings.TrimSpace(string(text))
	for _, quote := range []string{`"`, "'"} {
		if inner, ok := strings.CutPrefix(token, quote); ok && strings.HasSuffix(inner, quote) {
			token = strings.TrimSpace(strings.TrimSuffix(inner, quote))
		}
	}
	if token == "" {
		return "", errors.New("empty, " + want)
	}
	if lines := strings.Count(token, "\n") + 1; lines > 1 {
		return "", fmt.Errorf("%d lines, %s", lines, want)
	}
	if i := strings.IndexFunc(token, func(r rune) bool { return r < ' ' || r > '~' }); i >= 0 {
		return "", fmt.Errorf("%q in it, %s", []rune(token[i:])[0], want)
	}
	return token, nil
}

// Environment variables that replace flags.
const (
	TokenVariable    = "KELVIN_TOKEN"    // the token itself, for --token-file
	InsecureVariable = "KELVIN_INSECURE" // 1 for --insecure
)

// ExperimentToken reads the token of an experiment, which may have several words, from a file, or from the environment if path is empty.
// There is no flag for the token itself, since process lists show flags.
func ExperimentToken(path string) (string, error) {
	if path == "" {
		text := os.Getenv(TokenVariable)
		if text == "" {
			return "", advice.Flagf("--token-file", "missing, and %s is not set, want the token of the experiment", TokenVariable)
		}
		token, err := parseToken([]byte(text))
		if err != nil {
			return "", fmt.Errorf("%s: %w", TokenVariable, err)
		}
		return token, nil
	}
	text, err := files.ReadText(path)
	if err != nil {
		return "", advice.Flagf("--token-file", "%w", err)
	}
	token, err := parseToken(text)
	if err != nil {
		return "", advice.Flagf("--token-file", "%s: %w", path, err)
	}
	return token, nil
}
