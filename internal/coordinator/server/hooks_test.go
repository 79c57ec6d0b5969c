package server

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

const secret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"

func file(t *testing.T, text string, mode os.FileMode) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(path, []byte(text), mode); err != nil {
		t.Fatal(err)
	}
	return path
}

// The example that the libraries of Standard Webhooks are tested with.
func TestSignatureIsThatOfStandardWebhooks(t *testing.T) {
	keys, err := readSecrets(file(t, secret, 0o600))
	if err != nil {
		t.Fatal(err)
	}
	got := signWebhook(keys, HookMessage{"msg_p5jXN8AQM9LWM0D4loKWxJek", []byte(`{"test": 2432232314}`)}, time.Unix(1614265330, 0))
	if want := "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

func TestWebhook(t *testing.T) {
	status, header := http.StatusNoContent, http.Header{}
	var got *http.Request
	var body []byte
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		got = r
		body, _ = io.ReadAll(r.Body)
		for key, values := range header {
			w.Header()[key] = values
		}
		w.WriteHeader(status)
	}))
	defer srv.Close()
	second := "whsec_" + base64.StdEncoding.EncodeToString([]byte("another secret of 32 bytes......"))
	hook, err := NewWebhook(srv.URL+"/secret-path", file(t, secret+"\n"+second+"\n", 0o600), false, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := hook.Send(t.Context(), HookMessage{"7-1", []byte(`{"type":"x"}`)}); err != nil {
		t.Fatal(err)
	}
	mac := hmac.New(sha256.New, []byte("another secret of 32 bytes......"))
	mac.Write([]byte("7-1." + got.Header.Get("webhook-timestamp") + "." + string(body)))
	signatures := strings.Fields(got.Header.Get("webhook-signature"))
	if len(signatures) != 2 || signatures[1] != "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil)) {
		t.Errorf("signatures %q, want one for each secret", signatures)
	}
	if got.Method != "POST" || got.URL.Path != "/secret-path" || got.Header.Get("webhook-id") != "7-1" || string(body) != `{"type":"x"}` {
		t.Errorf("%s %s %v %s", got.Method, got.URL, got.Header, body)
	}

	status, header = http.StatusServiceUnavailable, http.Header{"Retry-After": {"90"}}
	later, is := errors.AsType[*hookLaterError](hook.Send(t.Context(), HookMessage{"7-1", nil}))
	if !is || later.After != 90*time.Second || !strings.Contains(later.Error(), "503") {
		t.Errorf("%v, want it later", later)
	}
	status, header = http.StatusFound, http.Header{"Location": {srv.URL + "/elsewhere"}}
	if err := hook.Send(t.Context(), HookMessage{"7-1", nil}); err == nil || got.URL.Path != "/secret-path" {
		t.Errorf("%v at %s, want no redirect followed", err, got.URL.Path)
	}
	srv.Close()
	if err := hook.Send(t.Context(), HookMessage{"7-1", nil}); err == nil || strings.Contains(err.Error()+hook.Name(), "secret-path") {
		t.Errorf("%v of %s, want an error without the path", err, hook.Name())
	}
}

func TestWebhooksThatCannotBeMeant(t *testing.T) {
	good := file(t, secret, 0o600)
	for _, tc := range []struct{ url, secrets, want string }{
		{"http://hooks.example.org/x", good, "without TLS"},
		{"hooks.example.org", good, "want a URL"},
		{"ftp://127.0.0.1/x", good, "want a URL"},
		{"https://hooks.example.org/x", file(t, "", 0o600), "no secret"},
		{"https://hooks.example.org/x", file(t, "secret", 0o600), "want whsec_"},
		{"https://hooks.example.org/x", file(t, "whsec_c2hvcnQ=", 0o600), "want whsec_"},
		{"https://hooks.example.org/x", "missing", "missing"},
	} {
		if _, err := NewWebhook(tc.url, tc.secrets, false, nil); err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: %v, want %q", tc.url, err, tc.want)
		}
	}
}

func TestProgram(t *testing.T) {
	out := filepath.Join(t.TempDir(), "out")
	t.Setenv("OUT", out)
	good, err := NewHookProgram(file(t, "#!/bin/sh\n{ echo $KELVIN_NOTICE; cat; } > \"$OUT\"\n", 0o700))
	if err != nil {
		t.Fatal(err)
	}
	if err := good.Send(t.Context(), HookMessage{"7-1", []byte(`{"type":"$(x)"}`)}); err != nil {
		t.Fatal(err)
	}
	if got, _ := os.ReadFile(out); string(got) != "7-1\n{\"type\":\"$(x)\"}" {
		t.Errorf("it got %q", got)
	}
	bad, err := NewHookProgram(file(t, "#!/bin/sh\necho before\necho no such room >&2\nexit 3\n", 0o700))
	if err != nil {
		t.Fatal(err)
	}
	if err := bad.Send(t.Context(), HookMessage{"7-1", nil}); err == nil || !strings.Contains(err.Error(), "exit status 3: no such room") {
		t.Errorf("%v", err)
	}
	if _, err := NewHookProgram(file(t, "#!/bin/sh\n", 0o600)); err == nil {
		t.Error("a file that cannot be run is taken")
	}
}

// answering is a transport that gives one answer.
type answering http.Response

func (a *answering) RoundTrip(*http.Request) (*http.Response, error) { return (*http.Response)(a), nil }

func TestAnswersThatAskForAPauseOrAnEnd(t *testing.T) {
	const noon, tenPast = "Wed, 25 Nov 2026 12:00:00 GMT", "Wed, 25 Nov 2026 12:10:00 GMT"
	secrets := file(t, secret, 0o600)
	for _, tc := range []struct {
		status           int
		retryAfter, want string
	}{
		{410, "", "gone"}, {410, "600", "gone"},
		{429, "", "0s"}, {502, "", "0s"}, {504, "", "0s"}, {429, "soon", "0s"}, {429, "-5", "0s"},
		{429, "600", "10m0s"}, {503, tenPast, "10m0s"}, {503, "Wed Nov 25 12:10:00 2026", "10m0s"},
		{429, "99999999999999999999", "298261h37m3s"}, // 2³⁰ − 1 seconds
		{503, "Wed, 25 Nov 2026 11:00:00 GMT", "failed"}, {500, "", "failed"}, {404, "", "failed"},
	} {
		hook, err := NewWebhook("https://hooks.example.org", secrets, false, &answering{StatusCode: tc.status, Body: http.NoBody, Header: http.Header{"Date": {noon}, "Retry-After": {tc.retryAfter}}})
		if err != nil {
			t.Fatal(err)
		}
		err, got := hook.Send(t.Context(), HookMessage{ID: "1"}), "failed"
		if later, is := errors.AsType[*hookLaterError](err); is {
			got = later.After.String()
		} else if errors.Is(err, errHookGone) {
			got = "gone"
		}
		if err == nil || got != tc.want {
			t.Errorf("%d, Retry-After %q: %s, %v; want %s", tc.status, tc.retryAfter, got, err, tc.want)
		}
	}
	if got := retryAfter(http.Header{"Retry-After": {tenPast}}, time.Date(2026, 11, 25, 12, 9, 0, 0, time.UTC)); got != time.Minute {
		t.Errorf("without the receiver's Date: %v, want a minute", got)
	}
}
