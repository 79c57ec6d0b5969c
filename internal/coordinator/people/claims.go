package people

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"unicode"

	"github.com/coreos/go-oidc/v3/oidc"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// claims are those of a token, or of an answer of UserInfo.
type claims map[string]any

// issuedTo checks that a token was issued to this client, and not to another one that may call it (OpenID Connect Core 1.0, 3.1.3.7).
func (c claims) issuedTo(client string, audience []string) error {
	if party := c["azp"]; party != nil && party != "" {
		if party != client {
			return fmt.Errorf("it was issued to the application %.60q (claim azp), want %q", fmt.Sprint(party), client)
		}
		return nil
	}
	for _, other := range audience {
		if other != client {
			return fmt.Errorf("it has the further audience %.60q, want only %q or that as the claim azp", other, client)
		}
	}
	return nil
}

// otherKind returns what shows that a verified token is not an ID token; "" if nothing does. Providers sign access and logout tokens with
// the same keys, and each marks them in its own way.
func (c claims) otherKind(raw string) string {
	var header struct {
		Type string `json:"typ"`
	}
	encoded, _, _ := strings.Cut(raw, ".")
	if text, err := base64.RawURLEncoding.DecodeString(encoded); err != nil || json.Unmarshal(text, &header) != nil {
		return "its header is not valid"
	}
	// at+jwt of RFC 9068, logout+jwt and the like
	if kind := strings.ToLower(header.Type); strings.HasSuffix(kind, "+jwt") && !strings.HasPrefix(strings.TrimPrefix(kind, "application/"), "id") {
		return fmt.Sprintf("its header has the type %.60q", header.Type)
	}
	for _, name := range []string{"typ", "token_use"} { // Keycloak, Cognito
		switch kind, _ := c[name].(string); strings.ToLower(kind) {
		case "", "jwt":
		case "id", "id_token":
			return ""
		default:
			return fmt.Sprintf("its claim %s is %.60q", name, kind)
		}
	}
	for _, name := range []string{"scope", "scp", "events"} { // access tokens of RFC 9068, of Entra ID and Okta; logout tokens
		if c[name] != nil {
			return "it has the claim " + name
		}
	}
	return ""
}

// complete adds the name and the groups from UserInfo, if the ID token lacks them.
func (c claims) complete(info claims, user, groups string) {
	if c[user] == nil {
		c[user] = info[user]
	}
	if c[groups] == nil {
		c[groups] = info[groups]
	}
	if strings.EqualFold(fmt.Sprint(c["email"]), fmt.Sprint(info["email"])) && info.unverified() {
		c["email_verified"] = false
	}
}

// unverified reports whether the provider says anything but "true" about the address. Some send that as a text, and some say nothing.
func (c claims) unverified() bool {
	said := c["email_verified"]
	verified, _ := strconv.ParseBool(fmt.Sprint(said))
	return said != nil && !verified
}

// overage reports whether the provider has left out the groups because they are too many, as Entra ID does above 200.
func (c claims) overage(groups string) bool {
	elsewhere, _ := c["_claim_names"].(map[string]any)
	return c[groups] == nil && (elsewhere[groups] != nil || groups == DefaultGroups && c["hasgroups"] != nil)
}

// isName reports whether a text can name a person in sessions and logs.
func isName(text string) bool {
	return text != "" && len(text) <= maxName && !strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsPrint(r) })
}

// person returns the person of a verified token.
func (p *Provider) person(token *oidc.IDToken, c claims) (Person, error) {
	who := Person{Subject: token.Subject, Begun: token.IssuedAt, Until: token.Expiry}
	who.Name, _ = c[p.cfg.User].(string)
	switch {
	case !isName(who.Subject):
		return who, errors.New(`ID token: the claim "sub" does not identify a person`)
	case c[p.cfg.User] == nil:
		return who, fmt.Errorf("ID token: the claim %q is missing, want the name of a person: let the provider send it, or name another with --oidc-user-claim", p.cfg.User)
	case !isName(who.Name):
		return who, fmt.Errorf("ID token: the claim %q is %.60q, want the name of a person", p.cfg.User, fmt.Sprint(c[p.cfg.User]))
	case p.cfg.User == "email" && c.unverified(): // anybody can enter any address
		return who, fmt.Errorf("ID token: the provider has not verified the address %s", who.Name)
	case p.needsGroups() && c.overage(p.cfg.Groups):
		return who, fmt.Errorf("%w for %s: the provider left out the claim %q, as Entra ID does above 200 groups (overage): let it send only the groups assigned to the application, or use app roles with --oidc-groups-claim roles",
			ErrNoRole, who.Name, p.cfg.Groups)
	}
	if who.Scope = p.scope(c[p.cfg.Groups]); who.Scope != 0 {
		return who, nil
	}
	if c[p.cfg.Groups] == nil {
		return who, fmt.Errorf("%w for %s, for whom the provider sends no claim %q", ErrNoRole, who.Name, p.cfg.Groups)
	}
	return who, fmt.Errorf("%w for %s, whose groups are %v", ErrNoRole, who.Name, c[p.cfg.Groups])
}

// needsGroups reports whether some group may do more than everybody.
func (p *Provider) needsGroups() bool {
	for _, scope := range p.cfg.Roles {
		if scope > p.cfg.Roles[Everybody] {
			return true
		}
	}
	return false
}

// scope returns the largest scope of some groups; 0 for none.
func (p *Provider) scope(groups any) (maxScope ledger.Scope) {
	all := []any{Everybody}
	switch g := groups.(type) {
	case string:
		all = append(all, g)
	case []any:
		all = append(all, g...)
	}
	for i, group := range all {
		if name, is := group.(string); is && (i == 0 || name != Everybody) {
			maxScope = max(maxScope, p.cfg.Roles[name])
		}
	}
	return maxScope
}
