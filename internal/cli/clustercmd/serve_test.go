package clustercmd

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// A debug bundle shows the hosts of webhooks, but not their paths, which are often secret.
func TestSettingsHideWebhooks(t *testing.T) {
	secret := filepath.Join(t.TempDir(), "hook.secret")
	if err := os.WriteFile(secret, []byte("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"), 0o600); err != nil {
		t.Fatal(err)
	}
	f := serveFlags{hooks: hookFlags{webhooks: []string{"https://hooks.example.org/T0/very-hidden"}, secrets: secret, life: time.Hour}}
	var err error
	if f.cfg.Notices, err = f.hooks.targets("", false); err != nil {
		t.Fatal(err)
	}
	cmd := newServeCommand(nil)
	if err := cmd.ParseFlags([]string{"--webhook", f.hooks.webhooks[0], "--webhook-secret-file", secret}); err != nil {
		t.Fatal(err)
	}
	if got := f.settings(cmd.Flags()); got["webhook"] != "https://hooks.example.org" || strings.Contains(fmt.Sprint(got), "very-hidden") {
		t.Errorf("%v", got)
	}
}
