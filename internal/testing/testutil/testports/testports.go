// Package testports finds ports for servers of tests whose addresses must be known before they start.
package testports

import (
	"errors"
	"math/rand/v2"
	"net"
	"strconv"
	"sync"
	"testing"
)

// assigned has the ports that Find has returned: their servers may not have started yet.
var assigned sync.Map

// Find returns an address on the loopback network that is free now, and that it has not returned before. The system does not assign its
// port by itself, so it is still free when a server starts, or starts again.
func Find() (string, error) {
	for range 100 {
		port := 20000 + rand.IntN(12000)
		if _, before := assigned.LoadOrStore(port, true); before {
			continue
		}
		l, err := net.Listen("tcp", net.JoinHostPort("127.0.0.1", strconv.Itoa(port)))
		if err != nil {
			continue
		}
		return l.Addr().String(), l.Close()
	}
	return "", errors.New("no free port from 20000 to 32000")
}

// MustFind is [Find] that ends the test at an error.
func MustFind(t testing.TB) string {
	t.Helper()
	address, err := Find()
	if err != nil {
		t.Fatal(err)
	}
	return address
}
