package k8s_test

import (
	"os"
	"strings"
	"testing"

	networking "k8s.io/api/networking/v1"
)

// The guide's policy for the identity provider and for webhooks is valid, and opens HTTPS for the coordinators alone.
func TestPolicyOfTheGuide(t *testing.T) {
	page, err := os.ReadFile("../docs/kubernetes.md")
	if err != nil {
		t.Fatal(err)
	}
	const first = "apiVersion: networking.k8s.io/v1\n"
	_, rest, _ := strings.Cut(string(page), first)
	text, _, _ := strings.Cut(rest, "```")
	decoded, err := decode(first + text)
	if err != nil {
		t.Fatal(err)
	}
	spec := decoded.(*networking.NetworkPolicy).Spec
	if len(spec.Egress) != 1 || spec.Egress[0].To[0].IPBlock == nil || spec.Egress[0].Ports[0].Port.IntVal != 443 {
		t.Errorf("egress %v, want port 443 of some addresses", spec.Egress)
	}
	for dir, want := range map[string]bool{"base": true, "examples/replicas": false} {
		all := workloads(objects(t, dir))
		if len(all) != 1 || selects(t, &spec.PodSelector, all[0].pod) != want {
			t.Errorf("%s: %d workloads; want one, selected: %t", dir, len(all), want)
		}
	}
}
