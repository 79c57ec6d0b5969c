package replica

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/fxamacker/cbor/v2"

	"github.com/kelvin-ebm/kelvin/pkg/replica/internal/direct"
	"github.com/kelvin-ebm/kelvin/pkg/transport"
)

// DirectListenVariable is the environment variable that replaces an empty [Options.DirectListen].
const DirectListenVariable = "KELVIN_DIRECT_LISTEN"

// directListen says where a replica accepts direct connections, see [Options.DirectListen].
type directListen struct {
	off  bool
	host string // "": the address by which the replica reaches the message server
	port string
}

// parseDirectListen reads [Options.DirectListen], and finds the machine's address in a subnet.
func parseDirectListen(text string) (directListen, error) {
	if text == "" || text == "off" {
		return directListen{off: text == "off", port: "0"}, nil
	}
	host, port, err := net.SplitHostPort(text)
	if err != nil { // no port
		host, port = strings.Trim(text, "[]"), "0"
	}
	if _, err := strconv.ParseUint(port, 10, 16); err != nil {
		return directListen{}, fmt.Errorf("%q: port %q, want 0 to 65535", text, port)
	}
	if ip, err := netip.ParseAddr(host); host == "" || err == nil && ip.IsUnspecified() {
		return directListen{port: port}, nil
	}
	subnet, err := netip.ParsePrefix(host)
	if ip, single := netip.ParseAddr(host); single == nil {
		subnet, err = netip.PrefixFrom(ip, ip.BitLen()), nil
	}
	if err != nil {
		return directListen{}, fmt.Errorf("%q, want off, :PORT, or an IP address or subnet of this machine with or without :PORT, such as 10.1.0.0/16:7400", text)
	}
	addresses, err := net.InterfaceAddrs()
	if err != nil {
		return directListen{}, fmt.Errorf("%q: %w", text, err)
	}
	var have []string
	for _, a := range addresses {
		own, err := netip.ParsePrefix(a.String())
		switch {
		case err != nil:
		case subnet.Contains(own.Addr()):
			return directListen{host: own.Addr().String(), port: port}, nil
		default:
			have = append(have, own.Addr().String())
		}
	}
	return directListen{}, fmt.Errorf("%q: this machine has no such address, want one of %s", text, strings.Join(have, ", "))
}

// peers are the direct connections of a generation. The zero value has none.
type peers struct {
	sender    *direct.Sender
	receivers map[string]*direct.Receiver // by the replica that sends
}

// addressKey names the blob with a replica's [direct.Address], in CBOR. It is kept for the whole generation.
func addressKey(generation uint64) transport.Key { return BulkKey(generation, math.MaxUint64, 0) }

// connect connects a replica with large parameters to those with which it exchanges slices: the replicas of its groups, or all if the
// groups are averaged. It returns a warning if some cannot be reached directly; else "".
func (w *worker) connect(mesh *Mesh) (warning string) {
	if !mesh.large || mesh.connected {
		return ""
	}
	mesh.connected = true
	var others []string
	for shard, id := range mesh.holders {
		if w.exp.Averaging.Travels() || mesh.here[mesh.group(uint32(shard))] {
			others = append(others, id)
		}
	}
	err := mesh.connect(w.listen, mesh.others(others))
	if err == nil {
		return ""
	}
	const text = "no direct connection: gradients and parameters go through the message server, which is slower; " +
		"open the replicas' ports to each other, or set --direct-listen or " + DirectListenVariable
	w.log.Warn(text, "generation", mesh.generation, "error", err)
	return fmt.Sprintf("%s (%v)", text, err)
}

// connect makes direct connections to and from other replicas, which all do the same, and returns when each has been tried once. The
// error says why some blobs will go through the message server instead; it ends nothing.
func (m *Mesh) connect(at directListen, others []string) error {
	others = slices.DeleteFunc(others, func(id string) bool { return m.conn.InProcess(m.exchange(id)) })
	if len(others) == 0 {
		return nil
	}
	own, server := m.conn.Hosts()
	p, address := peers{receivers: map[string]*direct.Receiver{}}, direct.Address{}
	errs := make([]error, len(others)+1)
	if host := cmp.Or(at.host, own); !at.off {
		advertised := host
		if ip := net.ParseIP(host); ip.IsUnspecified() { // the message server is in this process and listens everywhere
			advertised = ""
		}
		var err error
		if host == "" { // never listen everywhere unasked
			err = errors.New("the connection to the message server has no address")
		} else if p.sender, err = direct.Listen(net.JoinHostPort(host, at.port), advertised, others); err == nil {
			address = p.sender.Address()
		}
		errs[len(others)] = err
		for _, id := range others {
			p.receivers[id] = &direct.Receiver{Self: m.self, Lanes: direct.Lanes(len(others)), Take: m.Arrived}
		}
	}
	m.mu.Lock()
	over := m.ctx.Err() != nil
	if !over {
		m.peers.Store(&p)
		m.receiving.Add(len(p.receivers))
	}
	m.mu.Unlock()
	if over {
		p.sender.Close()
		return nil
	}
	if err := m.blobs.Put(addressKey(m.generation), Encode(address)); err != nil {
		m.abort(err)
	}
	var tried sync.WaitGroup
	for i, id := range others {
		r := p.receivers[id]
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
			defer m.receiving.Done()
			data, err := m.conn.Pull(m.ctx, transport.Pull{Subject: m.exchange(id), Key: addressKey(m.generation), Max: 1 << 10, Grace: meshGrace})
			if err == nil {
				err = cbor.Unmarshal(data, &r.From)
			}
			if err != nil || r.From.Port == 0 { // a replica that does not listen has said why itself
				first(err)
				return
			}
			r.From.Host = cmp.Or(r.From.Host, server)
			r.Run(m.ctx, first)
		}()
	}
	tried.Wait()
	errs = slices.DeleteFunc(errs, func(err error) bool { return err == nil })
	switch {
	case len(errs) == 0 || m.ctx.Err() != nil:
		return nil
	case len(errs) > 1:
		return fmt.Errorf("%w, and %d more", errs[0], len(errs)-1)
	}
	return errs[0]
}
