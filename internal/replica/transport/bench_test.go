package transport

import (
	"fmt"
	"testing"
)

// links runs a benchmark for each way to reach a server.
func links(b *testing.B, run func(b *testing.B, asker, server *Conn)) {
	s := startServer(b, ServerOptions{Listen: "127.0.0.1:0"})
	for _, l := range []struct {
		name    string
		options Options
	}{{"process", Options{Server: s}}, {"tcp", Options{URL: s.URL()}}} {
		b.Run(l.name, func(b *testing.B) { run(b, dial(b, l.options), dial(b, l.options)) })
	}
}

// BenchmarkRoundTrip measures a request of 64 bytes, which is only a header, and its answer.
func BenchmarkRoundTrip(b *testing.B) {
	links(b, func(b *testing.B, asker, server *Conn) {
		serve(b, server, "x", ServeOptions{Handler: echo})
		for b.Loop() {
			if _, err := asker.Request(b.Context(), "x", Message{Header: Header{Type: TypeHeartbeat}}); err != nil {
				b.Fatal(err)
			}
		}
	})
}

func BenchmarkPull(b *testing.B) {
	for _, megabytes := range []int{1, 64} {
		b.Run(fmt.Sprintf("%dMB", megabytes), func(b *testing.B) {
			links(b, func(b *testing.B, asker, server *Conn) {
				blobs := NewBlobServer()
				serve(b, server, "x", ServeOptions{Handler: blobs.Handle})
				put(b, blobs, someKey, randomBytes(megabytes<<20))
				b.SetBytes(int64(megabytes) << 20)
				for b.Loop() {
					if _, err := asker.Pull(b.Context(), Pull{Subject: "x", Key: someKey, Max: 1 << 30}); err != nil {
						b.Fatal(err)
					}
				}
			})
		})
	}
}

func BenchmarkDecode(b *testing.B) {
	data := mustAppend(Message{Header{Type: TypeChunk, Chunks: 1}, randomBytes(MaxPayload)})
	b.SetBytes(int64(len(data)))
	for b.Loop() {
		if _, err := Decode(data); err != nil {
			b.Fatal(err)
		}
	}
}
