package clustercmd

import (
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/people"
)

func TestRiskySignInSettingsAreWarnedOf(t *testing.T) {
	for _, tc := range []struct{ issuer, user, role, want string }{
		{"https://sso.example.org", "email", "lab=read", ""},
		{"https://sso.example.org", "email", "*=read", "everybody who can sign in at sso.example.org"},
		{"https://accounts.google.com", "email", "*=operate", "--oidc-groups-claim hd --oidc-role YOUR-DOMAIN=operate"},
		{"https://login.microsoftonline.com/tenant/v2.0", "email", "lab=read", "--oidc-user-claim oid"},
		{"https://login.microsoftonline.com/tenant/v2.0", "oid", "lab=read", ""},
	} {
		roles, err := rolesOf([]string{tc.role})
		if err != nil {
			t.Fatal(err)
		}
		got := strings.Join(risksOf(people.Config{Issuer: tc.issuer, User: tc.user, Roles: roles}), "\n")
		if !strings.Contains(got, tc.want) || tc.want == "" && got != "" {
			t.Errorf("%+v: %q", tc, got)
		}
	}
}
