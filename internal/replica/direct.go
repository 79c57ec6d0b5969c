package replica

import (
	"fmt"
	"net"
	"net/netip"
	"strconv"
	"strings"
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
