package direct

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"crypto/tls"
	"crypto/x509"
	"io"
	"log"
	"math/big"
	"net"
	"net/http"
	"slices"
	"sync"
)

// Port lets the senders of a process share one listener, which is open while there are any. Their secrets tell them apart, so the cards of a
// process may work for several experiments. The zero value is ready for use, and safe for concurrent use.
type Port struct {
	mu        sync.Mutex
	listeners map[string]*listener // by the address that was asked for
}

// listener is an open port with its key.
type listener struct {
	port        int
	certificate [sha256.Size]byte
	close       func()
	senders     []*Sender // guarded by Port.mu
}

// Listen starts a sender for the named receivers at host:port; port 0 is a free one. Its address has the host advertised.
func (p *Port) Listen(listen, advertised string, receivers []string) (*Sender, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	l := p.listeners[listen]
	if l == nil {
		var err error
		if l, err = p.open(listen); err != nil {
			return nil, err
		}
	}
	s := &Sender{address: Address{advertised, l.port, l.certificate, rand.Text()}, queues: map[string]*queue{}, closed: make(chan struct{})}
	for _, name := range receivers {
		s.queues[name] = &queue{news: make(chan struct{})}
	}
	l.senders = append(l.senders, s)
	s.leave = sync.OnceFunc(func() {
		close(s.closed)
		p.mu.Lock()
		defer p.mu.Unlock()
		if l.senders = slices.DeleteFunc(l.senders, func(other *Sender) bool { return other == s }); len(l.senders) == 0 {
			delete(p.listeners, listen)
			l.close()
		}
	})
	return s, nil
}

// open makes a key and starts a server; p.mu is held.
func (p *Port) open(listen string) (*listener, error) {
	public, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		return nil, err
	}
	// Receivers compare the hash and nothing else, so the certificate needs no names, and clocks need not agree.
	template := &x509.Certificate{SerialNumber: big.NewInt(1)}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		return nil, err
	}
	socket, err := net.Listen("tcp", listen)
	if err != nil {
		return nil, err
	}
	l := &listener{port: socket.Addr().(*net.TCPAddr).Port, certificate: sha256.Sum256(certificate)}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /blobs/{receiver}/{lane}/{lanes}", func(w http.ResponseWriter, r *http.Request) {
		if s := p.senderFor(l, r.Header.Get("Authorization")); s != nil {
			s.stream(w, r)
			return
		}
		http.Error(w, "want the secret of this generation", http.StatusUnauthorized)
	})
	server := &http.Server{Handler: mux, Protocols: onlyHTTP2(), HTTP2: &http2, ReadHeaderTimeout: 2 * silence, IdleTimeout: 2 * silence, MaxHeaderBytes: 4 << 10,
		ErrorLog:  log.New(io.Discard, "", 0), // failed handshakes are reported by the receiver, which can do something about them
		TLSConfig: &tls.Config{MinVersion: tls.VersionTLS13, Certificates: []tls.Certificate{{Certificate: [][]byte{certificate}, PrivateKey: private}}}}
	var serving sync.WaitGroup
	serving.Go(func() { _ = server.ServeTLS(socket, "", "") }) // without a server, receivers ask the message server
	l.close = func() {
		_ = server.Close() // only the socket's error, and it is closed anyway
		serving.Wait()
	}
	if p.listeners == nil {
		p.listeners = map[string]*listener{}
	}
	p.listeners[listen] = l
	return l, nil
}

// senderFor returns the sender whose secret a request has; nil if there is none.
func (p *Port) senderFor(l *listener, authorization string) *Sender {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, s := range l.senders {
		if subtle.ConstantTimeCompare([]byte(authorization), []byte(bearer(s.address))) == 1 {
			return s
		}
	}
	return nil
}
