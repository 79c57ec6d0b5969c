package people_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/people"
	"github.com/kelvin-ebm/kelvin/internal/testing/peopletest"
)

func start(t *testing.T) (*peopletest.Provider, *people.Provider) {
	t.Helper()
	idp, err := peopletest.New("kelvin")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(idp.Close)
	idp.Person = map[string]any{"email": "ada@example.org", "email_verified": true, "groups": []string{"lab", "staff"}}
	p, err := people.New(people.Config{Issuer: idp.URL, Client: "kelvin", Roles: map[string]ledger.Scope{"lab": ledger.Operate, "staff": ledger.Read, "cn=root": ledger.Admin}})
	if err != nil {
		t.Fatal(err)
	}
	return idp, p
}

func TestIDTokens(t *testing.T) {
	idp, p := start(t)
	for _, tc := range []struct {
		name   string
		claims map[string]any
		scope  ledger.Scope
		want   string // in the error
	}{
		{"the largest scope of the groups", nil, ledger.Operate, ""},
		{"a group as a text", map[string]any{"groups": "cn=root"}, ledger.Admin, ""},
		{"other groups", map[string]any{"groups": []string{"guests"}}, 0, "no role for ada@example.org"},
		{"a group called *", map[string]any{"groups": []string{"*"}}, 0, "no role"},
		{"no groups", map[string]any{"groups": nil}, 0, "no role"},
		{"an address that is not verified", map[string]any{"email_verified": false}, 0, "not verified"},
		{"no name", map[string]any{"email": ""}, 0, `the claim "email"`},
		{"a name with a line break", map[string]any{"email": "a\nb"}, 0, `the claim "email"`},
		{"another application", map[string]any{"aud": "other"}, 0, "audience"},
		{"another issuer", map[string]any{"iss": "https://example.org"}, 0, "issue"},
		{"expired", map[string]any{"exp": time.Now().Add(-time.Minute).Unix()}, 0, "expired"},
	} {
		who, err := p.Verify(t.Context(), idp.IDToken(tc.claims))
		if tc.want == "" && (err != nil || who.Scope != tc.scope || who.Name != "ada@example.org") {
			t.Errorf("%s: %+v, %v; want scope %s", tc.name, who, err, tc.scope)
		}
		if tc.want != "" && (err == nil || !strings.Contains(err.Error(), tc.want)) {
			t.Errorf("%s: %+v, %v; want an error with %q", tc.name, who, err, tc.want)
		}
	}
	good := idp.IDToken(nil)
	other, _ := start(t)
	for name, token := range map[string]string{"a signature of another provider": other.IDToken(map[string]any{"iss": idp.URL}), "a changed token": good[:len(good)-8] + "AAAAAAAA"} {
		if who, err := p.Verify(t.Context(), token); err == nil {
			t.Errorf("%s is taken: %+v", name, who)
		}
	}
}

func TestEverybodyHasARole(t *testing.T) {
	idp, _ := start(t)
	p, err := people.New(people.Config{Issuer: idp.URL, Client: "kelvin", Roles: map[string]ledger.Scope{people.Everybody: ledger.Read}})
	if err != nil {
		t.Fatal(err)
	}
	if who, err := p.Verify(t.Context(), idp.IDToken(map[string]any{"groups": nil})); err != nil || who.Scope != ledger.Read {
		t.Errorf("%+v, %v", who, err)
	}
}

func TestAProviderThatIsGone(t *testing.T) {
	idp, p := start(t)
	token := idp.IDToken(nil)
	idp.Close()
	if _, err := p.Verify(t.Context(), token); !errors.Is(err, people.ErrUnreachable) {
		t.Errorf("%v, want that it cannot be reached", err)
	}
}

func TestSettingsAreChecked(t *testing.T) {
	roles := map[string]ledger.Scope{"lab": ledger.Read}
	for want, cfg := range map[string]people.Config{
		"https URL": {Issuer: "http://sso.example.org", Client: "x", Roles: roles},
		"no client": {Issuer: "https://sso.example.org", Roles: roles},
		"no role":   {Issuer: "https://sso.example.org", Client: "x"},
		"join":      {Issuer: "https://sso.example.org", Client: "x", Roles: map[string]ledger.Scope{"lab": ledger.Join}},
	} {
		if _, err := people.New(cfg); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: %v, want an error with %q", cfg, err, want)
		}
	}
}
