package cli

import (
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/cli/clustercmd"
)

// The doctor checks the certificates of the current cluster: here the authority is unknown.
func TestDoctorLooksAtCertificates(t *testing.T) {
	server := httptest.NewTLSServer(nil)
	defer server.Close()
	t.Setenv(clustercmd.ServerVariable, server.URL+",http://127.0.0.1:1")
	t.Setenv(clustercmd.CAVariable, "")
	var d diagnosis
	d.lookAtCluster(t.Context())
	if len(d.Certificates) != 1 || !d.Certificates[0].Expires.Equal(server.Certificate().NotAfter) {
		t.Errorf("%+v, want the one of %s, until %v", d.Certificates, server.URL, server.Certificate().NotAfter)
	}
	if len(d.Problems) != 1 || !strings.Contains(d.Problems[0].What, "no authority of the system has signed it") {
		t.Errorf("%+v, want the unknown authority alone", d.Problems)
	}
}
