package coordinator_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"net"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// wide has 66,817 parameters, just enough to be sent in slices.
func wide(layout engine.Layout, gradientOn string, a averaging.Config) scenario {
	a.Groups, layout.Chains = layout.Groups, 8
	return scenario{Kind: backend.Go, Exchange: "state", LR: 0.001, Hidden: []int{256, 256}, GradientOn: gradientOn, Layout: layout, Averaging: a.WithDefaults()}
}

const wideBytes = 4 * (3*256 + 257*256 + 257)

// remote are replicas in this process that reach the message server over TCP, through a relay that counts the bytes.
type remote struct {
	server  *transport.Server
	url     string
	b       *backend.Backend
	relayed atomic.Int64
	wait    sync.WaitGroup
}

func newRemote(t *testing.T, b *backend.Backend) *remote {
	t.Helper()
	r := &remote{server: listening(t), b: b}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	r.url = "nats://" + listener.Addr().String()
	var relays sync.WaitGroup
	relays.Go(func() {
		for {
			in, err := listener.Accept()
			if err != nil {
				return
			}
			out, err := net.Dial("tcp", strings.TrimPrefix(r.server.URL(), "nats://"))
			if err != nil {
				t.Error(err)
				return
			}
			for _, ends := range [][2]net.Conn{{in, out}, {out, in}} {
				relays.Go(func() {
					_, _ = io.Copy(io.MultiWriter(r, ends[0]), ends[1])
					ends[0].Close()
				})
			}
		}
	})
	t.Cleanup(func() {
		r.wait.Wait()
		listener.Close()
		relays.Wait()
	})
	return r
}

func (r *remote) Write(p []byte) (int, error) {
	r.relayed.Add(int64(len(p)))
	return len(p), nil
}

// add starts a replica; change may wrap its members.
func (r *remote) add(id int, listen string, change func(*replica.Experiment)) {
	r.wait.Go(func() {
		_ = replica.Main(context.Background(), replica.Options{URL: r.url, Token: token, ID: fmt.Sprint(id), Opened: r.b, DirectListen: listen,
			Build: func(text []byte, dir string) (replica.Experiment, error) {
				exp, err := build(text, dir)
				if change != nil {
					change(&exp)
				}
				return exp, err
			}})
	})
}

// Slices are shorter than the blobs that take shared memory, so they go over the direct connections or through the message server.
func TestSlicesChangeNoBitAndPassByTheMessageServer(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	b := testutil.Backend(t, backend.Go)
	ladders := func(split, groups int) engine.Layout {
		return engine.Layout{Placement: "ladder", Split: split, Rungs: 2, Groups: groups}
	}
	for name, s := range map[string]scenario{
		"rungs":         wide(engine.Layout{Placement: "rung", Split: 1, Rungs: 8, Groups: 1}, "cold", one),
		"split ladders": wide(ladders(8, 1), "all", one),
		"sync":          wide(ladders(2, 4), "all", averaging.Config{Outer: "sync"}),
		"mean":          wide(ladders(1, 8), "cold", averaging.Config{Every: 1}),
		"nesterov":      wide(ladders(1, 8), "cold", averaging.Config{Every: 2, Outer: "nesterov", Format: "bf16"}),
	} {
		t.Run(name, func(t *testing.T) {
			var digests []string
			for _, listen := range [][]string{{""}, {"", "off", "127.0.0.0/8"}, make([]string, 8)} {
				t.Run(fmt.Sprint(len(listen)), func(t *testing.T) {
					r := newRemote(t, b)
					for id, at := range listen {
						r.add(id, at, nil)
					}
					f := fleet(t, s, r.server, len(listen), 2)
					if err := f.Start(); err != nil {
						t.Fatal(err)
					}
					const steps = 4
					before := r.relayed.Load()
					train(t, f, steps)
					relayed := float64(r.relayed.Load()-before) / steps / wideBytes
					if digests = append(digests, digest(t, f)); len(listen) < 8 {
						return
					}
					const maxRelayed = 0.5 // for energies, states and commands
					if relayed > maxRelayed {
						t.Errorf("the message server carries %.2f copies of the parameters a step, want at most %g", relayed, maxRelayed)
					}
					for id, moved := range f.Moved() {
						var sent, received uint64
						for _, n := range moved.Kinds {
							sent, received = sent+n.BytesSent, received+n.BytesReceived
						}
						if copies := float64(max(sent, received)) / steps / wideBytes; copies > 2.5 || copies == 0 {
							t.Errorf("replica %s carries %.2f copies a step, want at most 2.5", id, copies)
						}
					}
				})
			}
			if len(slices.Compact(slices.Clone(digests))) != 1 {
				t.Errorf("digests %.12s on 1, 3 and 8 replicas, want the same", digests)
			}
		})
	}
}

// poisoned is a member whose parameters are not finite at one round.
type poisoned struct {
	replica.Member
	at int
}

func (p poisoned) Weights() ([]float32, error) {
	theta, err := p.Member.Weights()
	if err == nil && p.Step() == p.at {
		theta[40_000] = float32(math.NaN())
	}
	return theta, err
}

// The coordinator refuses a contribution that it never sees, and the result is that of a coordinator that sees all of them.
func TestRoundsInSlicesRefuseAContribution(t *testing.T) {
	t.Parallel()
	b := testutil.Backend(t, backend.Go)
	s := wide(engine.Layout{Placement: "ladder", Split: 2, Rungs: 2, Groups: 2}, "all", averaging.Config{Every: 1})
	// results returns the parameters after two rounds, in the second of which some groups are poisoned.
	results := func(t *testing.T, replicas int, groups ...int) (theta []float32, notices []string, err error) {
		r := newRemote(t, b)
		for id := range replicas {
			r.add(id, "", func(exp *replica.Experiment) {
				member := exp.Member
				exp.Member = func(b *backend.Backend, group int, local []uint32, mesh engine.Mesh) (replica.Member, error) {
					m, err := member(b, group, local, mesh)
					if slices.Contains(groups, group) {
						m = poisoned{m, 2}
					}
					return m, err
				}
			})
		}
		f, err := coordinator.New(t.Context(), coordinator.Config{Server: r.server, Token: token, Experiment: s.offer(), Layout: s.Layout, Averaging: s.Averaging,
			Replicas: replicas, Steps: 2, Notice: func(text string) { notices = append(notices, text) }})
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
		if replicas == 2 {
			f.KeepOuterStep()
		}
		err = f.Start()
		for err == nil && f.Step() < 2 {
			_, err = f.TrainStep()
		}
		if err == nil {
			theta, err = f.Theta()
		}
		return theta, notices, err
	}
	whole, _, err := results(t, 2, 1) // the coordinator makes the outer step
	if err != nil {
		t.Fatal(err)
	}
	sliced, notices, err := results(t, 4, 1)
	if err != nil || !bytes.Equal(engine.Bytes(sliced), engine.Bytes(whole)) {
		t.Errorf("other parameters than from the coordinator's outer step, error %v", err)
	}
	if len(notices) != 1 || !strings.Contains(notices[0], "group 1") || !strings.Contains(notices[0], "element 40000 is NaN") {
		t.Errorf("notices %q, want one about element 40000 of group 1", notices)
	}
	if _, _, err := results(t, 4, 0, 1); !errors.As(err, new(*averaging.NoneLeft)) {
		t.Errorf("with both groups poisoned: %v, want that none is left", err)
	}
}

// A replica is killed while the others wait for its slices: it has sent its part of the gradient, and not the sums that it owns.
func TestReplicaKilledInTheMiddleOfAReduction(t *testing.T) {
	t.Parallel()
	s := wide(engine.Layout{Placement: "ladder", Split: 4, Rungs: 2, Groups: 1}, "all", one)
	want := alone(t, testutil.Backend(t, backend.Go), s)
	s.Dies = "2"
	server := listening(t)
	var victim *process
	for _, id := range []string{"0", "1", "3", "2"} {
		victim = newProcess(t, server.URL(), id)
	}
	f := fleet(t, s, server, 4, 1)
	if err := f.Start(); err != nil {
		t.Fatal(err)
	}
	train(t, f, steps)
	if got := digest(t, f); got != want || f.Lost() != 1 {
		t.Errorf("digest %.12s after %d losses, want %.12s after one", got, f.Lost(), want)
	}
	if f.Lost() == 1 && (victim.cmd.Wait() == nil || victim.cmd.ProcessState.ExitCode() != diedInAReduction) {
		t.Errorf("the replica ended with %v, want exit code %d", victim.cmd.ProcessState, diedInAReduction)
	}
}

// A replica loses its lease, as after a pause, and registers again.
func TestTrafficReturnsToThatOfAFreshStart(t *testing.T) {
	t.Parallel()
	const replicas = 4
	r := newRemote(t, testutil.Backend(t, backend.Go))
	for id := range replicas {
		r.add(id, "", nil)
	}
	f := fleet(t, wide(engine.Layout{Placement: "ladder", Split: 8, Rungs: 2, Groups: 1}, "all", one), r.server, replicas, 1)
	if err := f.Start(); err != nil {
		t.Fatal(err)
	}
	received := func() (bytes uint64) {
		for _, moved := range f.Moved() {
			for _, n := range moved.Kinds {
				bytes += n.BytesReceived
			}
		}
		return bytes
	}
	// The first step also counts what was sent before it.
	secondStep := func() uint64 {
		train(t, f, f.Step()+1)
		before := received()
		train(t, f, f.Step()+1)
		return received() - before
	}
	holders, want := f.Holders(), secondStep()
	f.Evict("1")
	train(t, f, f.Step()+1)
	for late := time.Now().Add(time.Minute); len(f.Replicas()) < replicas && time.Now().Before(late); {
		time.Sleep(replica.Heartbeat / 100)
	}
	if err := f.Save(); err != nil {
		t.Fatal(err)
	}
	if got := secondStep(); got != want || want < wideBytes || !slices.Equal(f.Holders(), holders) {
		t.Errorf("%v receive %d bytes a step, want %v and %d as at the start", f.Holders(), got, holders, want)
	}
}
