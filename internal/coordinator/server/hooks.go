package server

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// This file sends messages about experiments to programs outside the cluster: by webhooks, which are signed according to Standard
// Webhooks 1.0 (github.com/standard-webhooks/standard-webhooks), or by starting a program on the coordinator's machine.

// HookMessage is a message for a target. If it is uncertain whether it arrived, it is sent again with the same ID.
type HookMessage struct {
	ID   string // without dots
	Body []byte // JSON
}

// HookTarget receives messages.
type HookTarget interface {
	// Name returns a name for users, without any secrets.
	Name() string
	// Send returns nil when the target has accepted the message. After a [*hookLaterError] the caller must wait before it sends any
	// message, and after [errHookGone] it must send none.
	Send(ctx context.Context, m HookMessage) error
}

// errHookGone is returned if a target wants no more messages.
var errHookGone = errors.New("the target wants no more messages")

// hookLaterError is returned if a target refuses a message and asks for a pause, or is overloaded.
type hookLaterError struct {
	Err   error
	After time.Duration // 0 if the target does not say how long
}

func (e *hookLaterError) Error() string { return e.Err.Error() }
func (e *hookLaterError) Unwrap() error { return e.Err }

const (
	// timeout is how long a target may take for one message.
	timeout = 20 * time.Second
	// The size of a secret, in bytes.
	minSecret, maxSecret = 24, 64
)

// Webhook is a URL that receives messages by POST.
type Webhook struct {
	url     *url.URL
	secrets string
	client  *http.Client
}

// NewWebhook checks a URL and the file with its secrets, one in each line. Every message is signed with each of them. The file is read
// again for each message, so that a secret can be changed: add the new one, give it to the receiver, and then remove the old one. Without
// TLS the host must be this machine, unless insecure is set. transport may be nil.
func NewWebhook(address, secrets string, insecure bool, transport http.RoundTripper) (*Webhook, error) {
	u, err := url.Parse(address)
	if err != nil {
		return nil, errors.New("not a URL") // the error would contain the URL, which may include a secret
	}
	switch host := u.Hostname(); {
	case host == "" || u.Scheme != "https" && u.Scheme != "http":
		return nil, errors.New("want a URL such as https://hooks.example.org/kelvin")
	case u.Scheme == "http" && !insecure && host != "localhost" && !net.ParseIP(host).IsLoopback():
		return nil, fmt.Errorf("http://%s without TLS, want https", u.Host)
	}
	if _, err := readSecrets(secrets); err != nil {
		return nil, err
	}
	return &Webhook{url: u, secrets: secrets, client: &http.Client{
		Transport: transport, Timeout: timeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }, // only the operator may choose the target
	}}, nil
}

// Name implements [HookTarget]. It leaves out the path and the query, which are often secret.
func (w *Webhook) Name() string { return w.url.Scheme + "://" + w.url.Host }

// Send implements [HookTarget].
func (w *Webhook) Send(ctx context.Context, m HookMessage) error {
	keys, err := readSecrets(w.secrets)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, w.url.String(), bytes.NewReader(m.Body))
	if err != nil {
		return errors.New("the URL makes no request")
	}
	at := time.Now()
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("User-Agent", "kelvin-coordinator")
	req.Header.Set("Webhook-Id", m.ID)
	req.Header.Set("Webhook-Timestamp", strconv.FormatInt(at.Unix(), 10))
	req.Header.Set("Webhook-Signature", signWebhook(keys, m, at))
	res, err := w.client.Do(req)
	if err != nil {
		if broken, is := errors.AsType[*url.Error](err); is { // its text contains the whole URL
			err = broken.Err
		}
		return err
	}
	defer res.Body.Close()
	_, _ = io.CopyN(io.Discard, res.Body, 64<<10) // so that the connection can be used again
	if res.StatusCode/100 == 2 {
		return nil
	}
	err = fmt.Errorf("it answers %s", res.Status)
	after := retryAfter(res.Header, time.Now())
	switch status := res.StatusCode; {
	case status == http.StatusGone:
		return fmt.Errorf("%w: %w", errHookGone, err)
	case after > 0, status == http.StatusTooManyRequests, status == http.StatusBadGateway, status == http.StatusGatewayTimeout:
		return &hookLaterError{err, after}
	}
	return err
}

// retryAfter returns the pause that Retry-After asks for, in seconds or as a date (RFC 9110, 10.2.3); 0 for none.
func retryAfter(h http.Header, now time.Time) time.Duration {
	text := h.Get("Retry-After")
	if seconds, err := strconv.ParseUint(text, 10, 30); err == nil || errors.Is(err, strconv.ErrRange) { // then it is the largest
		return time.Duration(seconds) * time.Second
	}
	until, err := http.ParseTime(text)
	if err != nil {
		return 0
	}
	if sent, err := http.ParseTime(h.Get("Date")); err == nil { // the receiver's clock may differ from ours
		now = sent
	}
	return max(0, until.Sub(now))
}

// signWebhook returns the header with a signature by each key over ID, time and body.
func signWebhook(keys [][]byte, m HookMessage, at time.Time) string {
	var out []string
	for _, key := range keys {
		mac := hmac.New(sha256.New, key)
		fmt.Fprintf(mac, "%s.%d.%s", m.ID, at.Unix(), m.Body)
		out = append(out, "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil)))
	}
	return strings.Join(out, " ")
}

// readSecrets reads a file of secrets, each in the form whsec_ followed by base64.
func readSecrets(path string) (keys [][]byte, err error) {
	text, err := files.ReadText(path)
	if err != nil {
		return nil, err
	}
	for i, line := range strings.Fields(string(text)) {
		key, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(line, "whsec_"))
		if err != nil || !strings.HasPrefix(line, "whsec_") || len(key) < minSecret || len(key) > maxSecret {
			return nil, fmt.Errorf("%s: secret %d, want whsec_ and %d to %d bytes in base64: `echo whsec_$(openssl rand -base64 32)` makes one", path, i+1, minSecret, maxSecret)
		}
		keys = append(keys, key)
	}
	if keys == nil {
		return nil, fmt.Errorf("%s: no secret: `echo whsec_$(openssl rand -base64 32)` makes one", path)
	}
	return keys, nil
}

// HookProgram is a program on this machine. It is started for each message, which it reads from its standard input; the environment variable
// KELVIN_NOTICE contains the ID. It has accepted the message if its exit status is 0.
type HookProgram struct{ path string }

// NewHookProgram finds a program.
func NewHookProgram(path string) (*HookProgram, error) {
	found, err := exec.LookPath(path)
	if err != nil {
		return nil, err
	}
	return &HookProgram{found}, nil
}

// Name implements [HookTarget].
func (p *HookProgram) Name() string { return p.path }

// Send implements [HookTarget].
func (p *HookProgram) Send(ctx context.Context, m HookMessage) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, p.path)
	cmd.Stdin = bytes.NewReader(m.Body)
	cmd.Env = append(os.Environ(), "KELVIN_NOTICE="+m.ID)
	cmd.WaitDelay = time.Second // a child process may keep the output open
	said, err := cmd.CombinedOutput()
	switch {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		return fmt.Errorf("it has not ended after %v", timeout)
	}
	lines := strings.Split(strings.TrimSpace(string(said)), "\n")
	if last := lines[len(lines)-1]; last != "" {
		return fmt.Errorf("%w: %.200s", err, last)
	}
	return err
}
