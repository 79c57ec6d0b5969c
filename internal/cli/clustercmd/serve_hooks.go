package clustercmd

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/server"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// hookFlags are the flags of `serve` for notices about experiments.
type hookFlags struct {
	webhooks []string
	secrets  string
	programs []string
	waiting  time.Duration
	life     time.Duration
}

func (f *hookFlags) add(flags *pflag.FlagSet) {
	flags.StringArrayVar(&f.webhooks, "webhook", nil, "`URL` to notify when an experiment ends, fails or waits for long; can be given several times")
	flags.StringVar(&f.secrets, "webhook-secret-file", "", "`file` with the secrets that sign what goes to --webhook, whsec_ and base64, one a line")
	flags.StringArrayVar(&f.programs, "hook", nil, "`program` on this machine that gets the same notices on its standard input; can be given several times")
	flags.Var(experiment.Duration(&f.waiting, 15*time.Minute), "notify-after", "report an experiment that has waited for replicas or space for this time; 0: never")
	flags.Var(experiment.Duration(&f.life, 72*time.Hour), "notify-for", "how long to keep trying a webhook or program that fails")
}

// targets checks the flags. ca is the file with the authority of the coordinators, which webhooks may use too; "" for none.
func (f *hookFlags) targets(ca string, insecure bool) (n server.Notices, err error) {
	n.Waiting, n.Life = f.waiting, f.life
	if len(f.webhooks) > 0 && f.secrets == "" {
		return n, advice.Flagf("--webhook", "what it gets is signed, also give --webhook-secret-file: `echo whsec_$(openssl rand -base64 32) > FILE` makes one")
	}
	if len(f.webhooks) == 0 && f.secrets != "" {
		return n, advice.Flagf("--webhook-secret-file", "signs what goes to a --webhook, and there is none")
	}
	if f.waiting < 0 || f.life <= 0 {
		return n, advice.Flagf("--notify-after, --notify-for", "%v and %v, want 0 or more, and more than 0", f.waiting, f.life)
	}
	transport, err := trusting(ca)
	if err != nil {
		return n, err
	}
	for i, address := range f.webhooks {
		hook, err := server.NewWebhook(address, f.secrets, insecure, transport)
		if err != nil {
			return n, advice.Flagf(fmt.Sprintf("--webhook, number %d", i+1), "%w", err) // no URL, since it may contain a secret
		}
		n.Targets = append(n.Targets, hook)
	}
	for _, path := range f.programs {
		program, err := server.NewHookProgram(path)
		if err != nil {
			return n, advice.Flagf("--hook", "%w", err)
		}
		n.Targets = append(n.Targets, program)
	}
	return n, nil
}

// trusting returns an HTTP transport that also trusts the given authority.
func trusting(ca string) (http.RoundTripper, error) {
	transport := http.DefaultTransport.(*http.Transport).Clone()
	if ca == "" {
		return transport, nil
	}
	roots, err := x509.SystemCertPool()
	if err != nil {
		roots = x509.NewCertPool()
	}
	text, err := files.ReadText(ca)
	if err != nil {
		return nil, err
	}
	roots.AppendCertsFromPEM(text)
	transport.TLSClientConfig = &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}
	return transport, nil
}

// names returns the names of targets for display.
func names(targets []server.HookTarget) string {
	var out []string
	for _, t := range targets {
		out = append(out, t.Name())
	}
	return strings.Join(out, ",")
}
