package clustercmd

import (
	"cmp"
	"fmt"
	"log/slog"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/people"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/server"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// peopleFlags are the flags of `serve` with which people sign in at an identity provider.
type peopleFlags struct {
	cfg     people.Config
	secret  string
	roles   []string
	page    string
	session time.Duration
}

func (f *peopleFlags) add(flags *pflag.FlagSet) {
	flags.StringVar(&f.cfg.Issuer, "oidc-issuer", "", "`URL` of an OpenID Connect provider with which people sign in, on the page and with coordinator login")
	flags.StringVar(&f.cfg.Client, "oidc-client", "", "`id` of these coordinators at the provider")
	flags.StringVar(&f.secret, "oidc-secret-file", "", "`file` with their secret there, if they have one")
	flags.StringVar(&f.cfg.User, "oidc-user-claim", people.DefaultUser, "`claim` with the name of a person, which the audit log shows and quotas use")
	flags.StringVar(&f.cfg.Groups, "oidc-groups-claim", people.DefaultGroups, "`claim` with the groups of a person")
	flags.StringArrayVar(&f.roles, "oidc-role", nil, "what a group may do, as `GROUP=SCOPE` with the scope read, operate or admin; * is everybody who can sign in. Can be given several times")
	flags.StringSliceVar(&f.cfg.Scopes, "oidc-scopes", nil, "`scopes` to request besides openid, separated by commas (default: profile, email, and the name of the groups claim if the provider lists it)")
	flags.StringVar(&f.page, "oidc-page", "", "`URL` of this coordinator for browsers (default: --advertise); the provider must know it with /ui/signed-in at the end")
	flags.Var(experiment.Duration(&f.session, 12*time.Hour), "oidc-session", "time after which people have to sign in again")
}

// people checks the flags. ca is the file with the authority of the coordinators, which the provider may use too; "" for none.
func (f *peopleFlags) people(ca string, log *slog.Logger) (out server.People, err error) {
	if f.cfg.Issuer == "" {
		if f.cfg.Client != "" || f.secret != "" || len(f.roles) > 0 || f.page != "" || len(f.cfg.Scopes) > 0 {
			return out, advice.Flagf("--oidc-client, --oidc-secret-file, --oidc-role, --oidc-scopes, --oidc-page", "are for people who sign in, also give --oidc-issuer")
		}
		return out, nil
	}
	if f.session < time.Minute || f.session > 30*24*time.Hour {
		return out, advice.Flagf("--oidc-session", "%v, want 1m to 30d", f.session)
	}
	if f.page != "" {
		u, err := url.Parse(f.page)
		if err != nil || u.Host == "" || u.Scheme != "https" && u.Scheme != "http" || strings.Trim(u.Path, "/") != "" || u.RawQuery != "" {
			return out, advice.Flagf("--oidc-page", "%q, want a URL like https://kelvin.example.org", f.page)
		}
		out.Page = u.Scheme + "://" + u.Host
	}
	cfg := f.cfg
	cfg.Scopes = strings.Fields(strings.Join(cfg.Scopes, " ")) // providers write them with spaces
	if cfg.Roles, err = rolesOf(f.roles); err != nil {
		return out, err
	}
	if f.secret != "" {
		text, err := files.ReadText(f.secret)
		if err != nil {
			return out, advice.Flagf("--oidc-secret-file", "%w", err)
		}
		if cfg.Secret = strings.TrimSpace(string(text)); cfg.Secret == "" {
			return out, advice.Flagf("--oidc-secret-file", "%s is empty", f.secret)
		}
	}
	if cfg.Transport, err = trusting(ca); err != nil {
		return out, err
	}
	out.Session = f.session
	if out.Provider, err = people.New(cfg); err != nil {
		return out, advice.Flagf("--oidc-issuer", "%w", err)
	}
	for _, warning := range risksOf(cfg) {
		log.Warn(warning)
	}
	return out, nil
}

// risksOf returns warnings about settings that are valid, but may let in more people than the operator expects.
func risksOf(cfg people.Config) (warnings []string) {
	host := ""
	if u, err := url.Parse(cfg.Issuer); err == nil {
		host = u.Hostname()
	}
	if scope, open := cfg.Roles[people.Everybody]; open {
		who, instead := "everybody who can sign in at "+host+", also guests and people who registered themselves,", "name groups instead"
		if host == "accounts.google.com" {
			who, instead = "every Google account, unless the client is internal,", "use --oidc-groups-claim hd --oidc-role YOUR-DOMAIN="+scope.String()+" instead"
		}
		warnings = append(warnings, fmt.Sprintf("--oidc-role *=%s: %s has this scope, and can read all experiments, data and checkpoints: %s", scope, who, instead))
	}
	if entra := host == "login.microsoftonline.com" || host == "sts.windows.net"; entra && cfg.User == "email" {
		warnings = append(warnings, "--oidc-user-claim email: in Entra ID an address can change, and two accounts can have the same one: use --oidc-user-claim oid")
	}
	return warnings
}

// rolesOf reads the values of --oidc-role.
func rolesOf(texts []string) (map[string]ledger.Scope, error) {
	scopes := map[string]ledger.Scope{"read": ledger.Read, "operate": ledger.Operate, "admin": ledger.Admin}
	roles := map[string]ledger.Scope{}
	for _, text := range texts {
		cut := max(0, strings.LastIndexByte(text, '=')) // groups may contain =, as in LDAP
		group, scope := text[:cut], scopes[strings.TrimPrefix(text[cut:], "=")]
		if group == "" || scope == 0 {
			return nil, advice.Flagf("--oidc-role", "%q, want GROUP=SCOPE with one of %s", text, strings.Join(slices.SortedFunc(maps.Keys(scopes), func(a, b string) int { return cmp.Compare(scopes[a], scopes[b]) }), ", "))
		}
		roles[group] = max(roles[group], scope)
	}
	if len(roles) == 0 {
		return nil, advice.Flagf("--oidc-role", "missing, want what a group may do, for example --oidc-role lab=operate")
	}
	return roles, nil
}
