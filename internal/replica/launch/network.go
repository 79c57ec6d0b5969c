package launch

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

// dialTime is how long an address may take to answer, and a lookup of the node's own name.
const dialTime = 5 * time.Second

// addresses returns the host on which the leader listens, "" for all, and the addresses that tasks try in turn. If network is not "", it is
// the name of the only interface to use.
func addresses(ctx context.Context, network string, p Place) (listen string, hosts []string, err error) {
	if network == "" && p.OneNode {
		return "127.0.0.1", []string{"127.0.0.1"}, nil
	}
	interfaces, err := net.Interfaces()
	if err != nil {
		return "", nil, err
	}
	var own []netip.Addr
	var names []string
	for _, one := range interfaces {
		list, err := one.Addrs()
		if err != nil || one.Flags&net.FlagUp == 0 {
			continue
		}
		for _, a := range list {
			prefix, err := netip.ParsePrefix(a.String())
			if err != nil || prefix.Addr().IsLinkLocalUnicast() {
				continue
			}
			names = append(names, one.Name)
			if network == "" || network == one.Name {
				own = append(own, prefix.Addr())
			}
		}
	}
	if len(own) == 0 {
		return "", nil, fmt.Errorf("interface: %q has no address on %s, want one of %s", network, hostname(), strings.Join(slices.Compact(names), ", "))
	}
	if network != "" {
		best := preferred(own, nil)[0]
		return best, []string{best}, nil
	}
	lookup, cancel := runclock.WithTimeout(ctx, dialTime)
	defer cancel()
	var named []netip.Addr
	for _, name := range []string{hostname(), p.near} {
		found, _ := net.DefaultResolver.LookupNetIP(lookup, "ip", name) // the order is only a preference
		named = append(named, found...)
	}
	return "", preferred(own, named), nil
}

// preferred sorts the addresses of a node: those that it is known by first, then IPv4 before IPv6. Loopback addresses, which Debian gives to a
// node's name, are left out unless there are no others.
func preferred(own, named []netip.Addr) (hosts []string) {
	if outer := slices.DeleteFunc(slices.Clone(own), netip.Addr.IsLoopback); len(outer) > 0 {
		own = outer
	}
	order := func(a netip.Addr) int {
		if slices.ContainsFunc(named, func(n netip.Addr) bool { return n.Unmap() == a }) {
			return a.BitLen() - 1000
		}
		return a.BitLen()
	}
	for _, a := range slices.SortedStableFunc(slices.Values(own), func(a, b netip.Addr) int { return cmp.Compare(order(a), order(b)) }) {
		hosts = append(hosts, a.String())
	}
	return hosts
}

// dial connects to the first address at which the leader shows its certificate, and returns that address.
func (c credentials) dial(ctx context.Context) (conn net.Conn, host string, err error) {
	trust, err := c.trust()
	if err != nil {
		return nil, "", err
	}
	dialer := tls.Dialer{NetDialer: &net.Dialer{Timeout: dialTime}, Config: trust}
	var faults []string
	for _, host := range c.Hosts {
		if conn, err = dialer.DialContext(ctx, "tcp", net.JoinHostPort(host, strconv.Itoa(c.Port))); err == nil {
			return conn, host, nil
		}
		faults = append(faults, err.Error())
	}
	return nil, "", errors.New(strings.Join(faults, "; "))
}

func hostname() string {
	name, _ := os.Hostname() // only for messages and for the order of addresses
	return name
}
