package replica

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"net"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/fxamacker/cbor/v2"

	"github.com/kelvin-ebm/kelvin/internal/replica/direct"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

// link has the direct connections of a process to its peers, the other processes, in one generation. Its replicas share them, and each of
// them gets every slice that arrives, without a copy. A nil link has no connections.
type link struct {
	self    string  // see [Mesh.peerOf]
	members []*Mesh // of the process's replicas
	ctx     context.Context
	close   func() // for all members, since the generation cannot go on without one

	tried   sync.Once
	warning error // why some slices go through the message server
	ends    atomic.Pointer[linkEnds]

	mu        sync.Mutex     // orders the start of the connections and close
	receiving sync.WaitGroup // the goroutines of the receivers
}

// linkEnds are the two directions of a link.
type linkEnds struct {
	sender    *direct.Sender              // nil if the process does not listen
	receivers map[string]*direct.Receiver // by the peer that sends
}

type linkKey struct{ experiment, generation uint64 }

// addressKey names the blob with a process's [direct.Address], in CBOR. Its replicas keep it for the whole generation.
func addressKey(generation uint64) transport.Key { return BulkKey(generation, math.MaxUint64, 0) }

// peerOf returns the name of a replica's process, which is its own id if it is alone there.
func (m *Mesh) peerOf(id string) string {
	if process := m.processes[id]; process != "" {
		return "process." + process // no id has a dot
	}
	return id
}

// connect connects the process of a replica with large parameters to those with which it exchanges slices. It returns a warning if some
// cannot be reached directly; else "".
func (w *worker) connect(mesh *Mesh) (warning string) {
	if !mesh.large || mesh.link.Load() != nil {
		return ""
	}
	l := w.linkOf(mesh)
	mesh.link.Store(l)
	if mesh.ctx.Err() != nil { // it may have been closed without the link
		l.close()
	}
	const text = "no direct connection: gradients and parameters go through the message server, which is slower; " +
		"open the replicas' ports to each other, or set --direct-listen or " + DirectListenVariable
	l.tried.Do(func() {
		defer context.AfterFunc(mesh.ctx, l.close)()
		if l.warning = l.connect(mesh, w.port, w.listen, mesh.peers(w.exp.Averaging.Travels())); l.warning != nil {
			w.log.Warn(text, "generation", mesh.generation, "error", l.warning)
		}
	})
	if l.warning == nil {
		return ""
	}
	return fmt.Sprintf("%s (%v)", text, l.warning)
}

// linkOf returns the link of a generation that all replicas have entered. The first replica of a process makes it.
func (w *worker) linkOf(mesh *Mesh) *link {
	self, p := mesh.peerOf(mesh.self), w.process
	if p == nil || self == mesh.self {
		return newLink(self, []*Mesh{mesh}, func() {})
	}
	var members []*Mesh
	for _, other := range p.with(w) {
		if _, theirs, err := w.sibling(other.self, mesh.generation); err == nil {
			members = append(members, theirs)
		}
	}
	key := linkKey{w.place.Experiment, mesh.generation}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.links[key] == nil {
		p.links[key] = newLink(self, members, func() {
			p.mu.Lock()
			defer p.mu.Unlock()
			delete(p.links, key)
		})
	}
	return p.links[key]
}

// newLink returns a link without connections, which calls forget when it is closed.
func newLink(self string, members []*Mesh, forget func()) *link {
	ctx, cancel := context.WithCancel(context.Background())
	l := &link{self: self, members: members, ctx: ctx}
	l.ends.Store(&linkEnds{})
	l.close = sync.OnceFunc(func() {
		l.mu.Lock()
		cancel()
		l.mu.Unlock()
		l.ends.Load().sender.Close()
		l.receiving.Wait()
		forget()
	})
	return l
}

// peers returns a replica of each other process that has shards of this process's groups, or of any group with all, by the names of the
// processes.
func (m *Mesh) peers(all bool) map[string]string {
	self, ours := m.peerOf(m.self), make([]bool, m.layout.Groups)
	for shard, id := range m.holders {
		if m.peerOf(id) == self {
			ours[m.group(uint32(shard))] = true
		}
	}
	peers := map[string]string{}
	for shard, id := range m.holders {
		peer := m.peerOf(id)
		if peer != self && peers[peer] == "" && (all || ours[m.group(uint32(shard))]) && !m.conn.InProcess(m.exchange(id)) {
			peers[peer] = id
		}
	}
	return peers
}

// connect makes direct connections to and from the peers, which all do the same, and returns when each has been tried once. m is the mesh of
// any member. The error says why some blobs will go through the message server instead; it ends nothing.
func (l *link) connect(m *Mesh, port *direct.Port, at directListen, peers map[string]string) error {
	if len(peers) == 0 {
		return nil
	}
	names := slices.SortedFunc(maps.Keys(peers), func(a, b string) int { return cmp.Compare(peers[a], peers[b]) })
	own, server := m.conn.Hosts()
	ends, address := linkEnds{receivers: map[string]*direct.Receiver{}}, direct.Address{}
	errs := make([]error, len(names)+1)
	if host := cmp.Or(at.host, own); !at.off {
		advertised := host
		if ip := net.ParseIP(host); ip.IsUnspecified() { // the message server is in this process and listens everywhere
			advertised = ""
		}
		var err error
		if host == "" { // never listen everywhere unasked
			err = errors.New("the connection to the message server has no address")
		} else if ends.sender, err = port.Listen(net.JoinHostPort(host, at.port), advertised, names); err == nil {
			address = ends.sender.Address()
		}
		errs[len(names)] = err
		for _, name := range names {
			ends.receivers[name] = &direct.Receiver{Self: l.self, Lanes: l.lanes(len(names)), Take: l.deliver}
		}
	}
	l.mu.Lock()
	over := l.ctx.Err() != nil
	if !over {
		l.ends.Store(&ends)
		l.receiving.Add(len(ends.receivers))
	}
	l.mu.Unlock()
	if over {
		ends.sender.Close()
		return nil
	}
	for _, member := range l.members {
		if err := member.blobs.Put(addressKey(m.generation), Encode(address)); err != nil {
			m.abort(err)
		}
	}
	var tried sync.WaitGroup
	for i, name := range names {
		r, id := ends.receivers[name], peers[name]
		if r == nil {
			continue
		}
		tried.Add(1)
		first := func(err error) {
			if err != nil {
				errs[i] = fmt.Errorf("replica %s: %w", id, err)
			}
			tried.Done()
		}
		go func() {
			defer l.receiving.Done()
			data, err := m.conn.Pull(l.ctx, transport.Pull{Subject: m.exchange(id), Key: addressKey(m.generation), Max: 1 << 10, Grace: meshGrace})
			if err == nil {
				err = cbor.Unmarshal(data, &r.From)
			}
			if err != nil || r.From.Port == 0 { // a process that does not listen has said why itself
				first(err)
				return
			}
			r.From.Host = cmp.Or(r.From.Host, server)
			r.Run(l.ctx, first)
		}()
	}
	tried.Wait()
	errs = slices.DeleteFunc(errs, func(err error) bool { return err == nil })
	switch {
	case len(errs) == 0 || l.ctx.Err() != nil:
		return nil
	case len(errs) > 1:
		return fmt.Errorf("%w, and %d more", errs[0], len(errs)-1)
	}
	return errs[0]
}

// lanes returns the number of connections from each of some peers. Machines with several cards have one. A replica that is alone has more
// while there are few peers, for links with a long round trip.
func (l *link) lanes(peers int) int {
	if len(l.members) > 1 {
		return 1
	}
	return direct.Lanes(peers)
}

// deliver gives a slice to the replicas of the process. Those that do not wait for it drop it with the others of its scan.
func (l *link) deliver(b transport.Brought) error {
	for _, member := range l.members {
		if err := member.arrived(b); err != nil {
			return err
		}
	}
	return nil
}

// send passes a slice to a peer or to this process, and reports whether it will arrive. The data must not change afterwards.
func (l *link) send(peer string, key transport.Key, data []byte) bool {
	switch {
	case l == nil:
		return false
	case peer == l.self:
		return l.deliver(transport.Brought{Key: key, Bytes: uint64(len(data)), Data: data}) == nil
	}
	return l.ends.Load().sender.Send(peer, key, data)
}

// hears reports whether the slices of a peer, or of this process, arrive by themselves.
func (l *link) hears(peer string) bool {
	return l != nil && (peer == l.self && l.ctx.Err() == nil || l.ends.Load().receivers[peer].Connected())
}

// release drops the slices for which drop returns true.
func (l *link) release(drop func(transport.Key) bool) {
	if l != nil {
		l.ends.Load().sender.Release(drop)
	}
}
