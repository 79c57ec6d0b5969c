package server

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func TestAnOfferHasOnlyTheNamesOfFiles(t *testing.T) {
	t.Parallel()
	s := newDriven(t, driven)
	network := make([]byte, 1<<20)
	digest, err := s.node.PutBlob(t.Context(), network)
	if err != nil {
		t.Fatal(err)
	}
	name, exp := replica.BlobPrefix+digest.String(), s.exp()
	exp.Spec = fmt.Appendf(nil, "%s# %s\n", exp.Spec, name)
	lead, depose := context.WithCancel(s.lead)
	one := s.start(lead, exp)
	defer func() { depose(); <-one.Done() }()

	place := replica.Meet(s.replicaOptions("0").Token)
	conn, err := transport.Dial(t.Context(), transport.Options{Server: s.server, Name: "0", Experiment: place.Experiment})
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	var offer []byte
	s.until(t, "an offer", func(ledger.Experiment) bool {
		offer, err = conn.Pull(t.Context(), transport.Pull{Subject: place.Subjects.Contributions(), Key: replica.OfferKey, Max: transport.MaxBlob})
		return err == nil
	})
	if sizes := replica.Encode(map[string]int{name: len(network)}); len(offer) > len(network)/100 || !bytes.Contains(offer, sizes) {
		t.Errorf("an offer of %d bytes, want a small one with the name and the size of the file", len(offer))
	}
}

func TestAReplicaReadsTheFilesOfItsExperiments(t *testing.T) {
	c := start(t, nil)
	admin := c.admin(t)
	const network = "a network"
	digest, err := c.node.PutBlob(t.Context(), []byte(network))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := admin.Submit(t.Context(), api.Submit{Name: "ada-moons", YAML: fmt.Sprintf("shards: 1\npath: blob:%s\n", digest)}); err != nil {
		t.Fatal(err)
	}
	for experiments, may := range map[string]bool{"": true, "ada-*": true, "bob-*": false} {
		joins := c.client(t, token(t, admin, api.CreateToken{Name: "join-" + strings.Trim("x"+experiments, "*-"), Scope: api.ScopeJoin, Experiments: experiments}))
		var got bytes.Buffer
		if _, err := joins.Blob(t.Context(), digest.String(), &got); may && got.String() != network || !may && !refusedWith(err, api.Forbidden) {
			t.Errorf("a replica for %q reads %q (%v), want it allowed: %t", experiments, &got, err, may)
		}
	}
}
