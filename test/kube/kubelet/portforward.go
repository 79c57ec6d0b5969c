//go:build linux

package kubelet

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"time"

	"k8s.io/cri-streaming/pkg/streaming/portforward"
)

// servePortForward answers the requests that the API server passes on for kubectl port-forward. Any certificate will do: an API server
// without --kubelet-certificate-authority checks none.
func (k *Kubelet) servePortForward() error {
	listener, err := net.Listen("tcp4", net.JoinHostPort(k.HostIP(), "0"))
	if err != nil {
		return fmt.Errorf("port for the API server: %w", err)
	}
	mux := http.NewServeMux()
	mux.HandleFunc("/portForward/{namespace}/{pod}", func(w http.ResponseWriter, r *http.Request) {
		options, err := portforward.NewV4Options(r)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		portforward.ServePortForward(w, r, forwarder{k, r.PathValue("namespace")}, r.PathValue("pod"), "", options, time.Hour, time.Minute, portforward.SupportedProtocols)
	})
	server := &httptest.Server{Listener: listener, Config: &http.Server{Handler: mux}}
	server.StartTLS()
	k.port = int32(listener.Addr().(*net.TCPAddr).Port)
	k.onClose(func() error { server.Close(); return nil })
	return nil
}

// forwarder connects streams to the ports of the pods of a namespace.
type forwarder struct {
	k         *Kubelet
	namespace string
}

// PortForward copies in both directions until the pod closes the connection.
func (f forwarder) PortForward(ctx context.Context, name, _ string, port int32, stream io.ReadWriteCloser) error {
	conn, err := f.k.dial(ctx, f.namespace, name, int(port))
	if err != nil {
		return err
	}
	defer conn.Close()
	go func() {
		io.Copy(conn, stream)
		conn.(*net.TCPConn).CloseWrite()
	}()
	io.Copy(stream, conn) // an error, as after a client that left early, would make kubectl close the port
	return nil
}
