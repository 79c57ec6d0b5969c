package replica

import (
	"strings"
	"testing"
)

func TestParseDirectListen(t *testing.T) {
	for text, want := range map[string]directListen{
		"": {port: "0"}, "off": {off: true, port: "0"}, ":7400": {port: "7400"}, "0.0.0.0:7400": {port: "7400"},
		"127.0.0.1": {host: "127.0.0.1", port: "0"}, "127.0.0.0/8:7400": {host: "127.0.0.1", port: "7400"},
	} {
		if got, err := parseDirectListen(text); err != nil || got != want {
			t.Errorf("%q: %+v, %v, want %+v", text, got, err, want)
		}
	}
	for text, want := range map[string]string{"7400": "want off, :PORT", ":70000": "want 0 to 65535", "gpu1:7400": "want off, :PORT", "198.51.100.0/24": "want one of 127.0.0.1"} {
		if _, err := parseDirectListen(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", text, err, want)
		}
	}
}
