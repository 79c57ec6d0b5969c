package api

import (
	"context"
	"io"
	"net/http"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// Debug is information about one coordinator for its operators: GET /v1/debug.
type Debug struct {
	Meta
	Node     string            `json:"node"`
	Settings map[string]string `json:"settings"` // flags of `coordinator serve`, without secrets
	Log      []string          `json:"log"`      // the last lines of its log, oldest first, each a JSON object
}

// Debug returns information about the coordinator that answers.
func (c *Client) Debug(ctx context.Context) (Debug, error) {
	return call[Debug](ctx, c, request{method: http.MethodGet, path: path("debug"), twice: true}, nil)
}

// Prometheus returns the metrics of the coordinator that answers, in the text format of Prometheus.
func (c *Client) Prometheus(ctx context.Context) ([]byte, error) {
	res, err := c.send(ctx, request{method: http.MethodGet, path: "/metrics", twice: true})
	if err != nil {
		return nil, err
	}
	defer res.Body.Close()
	return io.ReadAll(io.LimitReader(res.Body, maxAnswer))
}

// hidden replaces a secret.
const hidden = "[hidden]"

// named matches the names that precede secrets in settings and messages.
const named = `(?i)((?:password|passwd|secret|api[_-]?key|access[_-]?key)`

// secrets holds patterns for secrets in texts, and their replacements.
var secrets = []struct {
	form *lazyregexp.Regexp
	left string
}{
	// Private keys and NATS credentials, to their end.
	{lazyregexp.New(`(?s)-----BEGIN [A-Z0-9 ]*(?:PRIVATE KEY|NKEY SEED|USER JWT)-----.*?(?:-----END [A-Z0-9 ]*-----|$)`), hidden},
	// Tokens, credentials of replicas, and other credentials in requests.
	{lazyregexp.New(`\bkelvin_[A-Za-z0-9_-]{43}`), hidden},
	{lazyregexp.New(`\bkr\.[A-Za-z0-9_.*%~-]{40,}`), hidden},
	{lazyregexp.New(`(?i)\b(bearer|basic) +[A-Za-z0-9_.~+/=-]{6,}`), "$1 " + hidden},
	// Users and passwords in URLs, and keys in their queries.
	{lazyregexp.New(`://[^/\s"'@]+@`), "://" + hidden + "@"},
	{lazyregexp.New(`(?i)([?&#](?:token|key|sig|signature|x-amz-[a-z-]+)=)[^&\s"'\\]+`), "${1}" + hidden},
	// Values with quotes, also inside a JSON string, and without quotes.
	{lazyregexp.New(named + `\\?["']?\s*[:=]\s*\\?["'])[^"'\\]+`), "${1}" + hidden},
	{lazyregexp.New(named + `\s*[:=]\s*)[^\s"',}&\\]+`), "${1}" + hidden},
}

// Redact removes secrets from a text before others see it: the known ones, and everything that looks like a secret, such as tokens, private
// keys, and passwords in URLs or after their names.
func Redact(text string, known ...string) string {
	for _, secret := range known {
		if secret != "" {
			text = strings.ReplaceAll(text, secret, hidden)
		}
	}
	for _, s := range secrets {
		text = s.form.ReplaceAllString(text, s.left)
	}
	return text
}
