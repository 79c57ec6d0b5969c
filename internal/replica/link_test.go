package replica

import (
	"bytes"
	"fmt"
	"log/slog"
	"os"
	"strings"
	"sync"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

var discard = slog.New(slog.DiscardHandler)

// connectedMachines returns the workers of one group on machines with eight cards, by their shards, with their direct connections.
func connectedMachines(t *testing.T, machines int) (workers []*worker) {
	t.Helper()
	server, err := transport.StartServer(t.Context(), transport.ServerOptions{Listen: "127.0.0.1:0", Token: "secret"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	var holders []string
	processes := map[string]string{}
	for machine := range machines {
		p := &process{id: fmt.Sprint("m", machine), workers: map[workerKey]*worker{}, links: map[linkKey]*link{}}
		for card := range 8 {
			id := fmt.Sprint(p.id, "-", card)
			holders, processes[id] = append(holders, id), p.id
			workers = append(workers, &worker{self: id, process: p, port: p.directPort(), listen: directListen{port: "0"}, log: discard})
		}
	}
	all := sidesAt(t, transport.Options{URL: server.URL(), Token: "secret"}, holders, len(holders))
	for _, w := range workers {
		w.mesh = all[w.self].mesh
		w.mesh.processes, w.mesh.large = processes, true
		w.process.enter(w)
	}
	var connecting sync.WaitGroup
	for _, w := range workers {
		connecting.Go(func() {
			if warning := w.connect(w.mesh); warning != "" {
				t.Log(warning) // on a busy machine the first attempt may take too long
			}
		})
	}
	connecting.Wait()
	return workers
}

// The kernel counts the sockets. Machines have one listener each, and one connection from each peer.
func TestMachinesHaveOneConnectionToEachPeer(t *testing.T) {
	sizes := []int{2, 8}
	if os.Getenv("KELVIN_TEST_RACK") == "1" { // 4,032 handshakes within their time limit need an idle machine
		sizes = append(sizes, 64)
	}
	for _, machines := range sizes {
		t.Run(fmt.Sprint(machines), func(t *testing.T) {
			ports := map[string]bool{}
			for _, w := range connectedMachines(t, machines) {
				l := w.mesh.link.Load()
				ports[fmt.Sprintf("0100007F:%04X", l.ends.Load().sender.Address().Port)] = true
				for peer := range l.ends.Load().receivers {
					for !l.hears(peer) && pause(t.Context(), retryPause) {
					}
				}
			}
			table, err := os.ReadFile("/proc/net/tcp")
			if err != nil {
				t.Skip(err)
			}
			sockets := map[string]map[string]bool{"0A": {}, "01": {}} // by their state; the table may repeat a line while it changes
			for line := range strings.Lines(string(table)) {
				if fields := strings.Fields(line); ports[fields[1]] && sockets[fields[3]] != nil {
					sockets[fields[3]][fields[1]+fields[2]] = true
				}
			}
			listeners, connections := len(sockets["0A"]), len(sockets["01"])
			t.Logf("%d machines of 8 cards: %d listeners, %d connections", machines, listeners, connections)
			if listeners != machines || connections != machines*(machines-1) {
				t.Errorf("want %d and %d", machines, machines*(machines-1))
			}
		})
	}
}

// Any card sends a slice to any others, also of its own machine, without the message server.
func TestSlicesReachEveryCard(t *testing.T) {
	workers := connectedMachines(t, 2)
	sender, key, want := workers[3].mesh, engine.Key{Shard: 3, Kind: engine.ThetaBlob, Scan: 1}, bytes.Repeat([]byte{7}, 1000)
	sender.postTo(key, want, []uint32{4, 9, 15})
	for _, shard := range []int{4, 9, 15} {
		if got, err := workers[shard].mesh.Pull(t.Context(), key); err != nil || !bytes.Equal(got, want) {
			t.Errorf("shard %d: %d bytes, error %v", shard, len(got), err)
		}
		if n := workers[shard].mesh.conn.Counts().Served; n != 0 {
			t.Errorf("shard %d got %d messages, want none", shard, n)
		}
	}
	bystander := workers[10].mesh
	bystander.Release(10, 2)
	if n := len(bystander.arrivals); n != 0 {
		t.Errorf("a card that has not waited for it keeps %d slices after their scan", n)
	}
}
