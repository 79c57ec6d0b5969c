//go:build unix

package direct

import (
	"context"
	"net"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

// processorTime returns what this process has used, with all its servers and clients.
func processorTime(b *testing.B) time.Duration {
	var r syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &r); err != nil {
		b.Fatal(err)
	}
	return time.Duration(r.Utime.Nano() + r.Stime.Nano())
}

// BenchmarkSlices moves 100 slices of 200 kB from one replica to another, and reports the processor seconds of all parties for a GB: over
// a direct connection with TLS, and pushed without TLS through a NATS server on each node, joined by a route (internal/engine/DESIGN.md).
func BenchmarkSlices(b *testing.B) {
	const slices, size = 100, 200_000
	data, arrived := make([]byte, size), make(chan struct{}, slices)
	take := func(transport.Brought) error { arrived <- struct{}{}; return nil }
	measure := func(b *testing.B, send func(transport.Key), release func()) {
		b.SetBytes(slices * size)
		start := processorTime(b)
		for b.Loop() {
			for scan := range slices {
				send(keyOf(scan))
			}
			for range slices {
				<-arrived
			}
			release()
		}
		b.ReportMetric((processorTime(b)-start).Seconds()/(float64(b.N)*slices*size/1e9), "cpu-s/GB")
	}
	b.Run("direct", func(b *testing.B) {
		s, first := listen(b), make(chan error, 1)
		ctx, cancel := context.WithCancel(b.Context())
		var wait sync.WaitGroup
		defer wait.Wait()
		defer cancel()
		r := &Receiver{From: s.Address(), Self: "a", Lanes: 1, Take: take}
		wait.Go(func() { r.Run(ctx, func(err error) { first <- err }) })
		if err := <-first; err != nil {
			b.Fatal(err)
		}
		measure(b, func(k transport.Key) { s.Send("a", k, data) }, func() { s.Release(func(transport.Key) bool { return true }) })
	})
	b.Run("routes", func(b *testing.B) {
		free, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			b.Fatal(err)
		}
		route := free.Addr().String()
		free.Close()
		var conns []*transport.Conn
		for name, at := range map[string]string{"a": route, "b": "127.0.0.1:0"} {
			server, err := transport.StartServer(b.Context(), transport.ServerOptions{Name: name, Listen: "127.0.0.1:0", Cluster: &transport.Cluster{Name: "nodes", Listen: at, Routes: []string{route}}})
			if err != nil {
				b.Fatal(err)
			}
			defer server.Close()
			conn, err := transport.Dial(b.Context(), transport.Options{URL: server.URL()})
			if err != nil {
				b.Fatal(err)
			}
			defer conn.Close()
			conns = append(conns, conn)
		}
		answer := func(_ context.Context, m transport.Message) (transport.Message, error) { return m, nil }
		if _, err := conns[1].Serve("x", transport.ServeOptions{Handler: answer, Brought: take}); err != nil {
			b.Fatal(err)
		}
		for tick := time.Tick(10 * time.Millisecond); ; <-tick { // until the route stands
			if _, err := conns[0].Request(b.Context(), "x", transport.Message{Header: transport.Header{Type: transport.TypeHeartbeat}}); err == nil {
				break
			}
		}
		measure(b, func(k transport.Key) { conns[0].Bring(k, data, "x") }, func() {})
	})
}
