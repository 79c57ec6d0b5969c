package engine

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/collective"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// hostMesh is the mesh of one of several processes. It counts the bytes between them, and lets a process pull only what was sent to it.
type hostMesh struct {
	*LocalMesh
	*traffic
	self int
}

type traffic struct {
	hosts          []int
	mu             sync.Mutex
	sent, received []int
	to             map[Key][]int
}

func (m hostMesh) Hosts() []int { return m.hosts }
func (m hostMesh) Expect(int)   {}

func (m hostMesh) PostTo(key Key, data []byte, to []uint32) {
	m.traffic.mu.Lock()
	for _, shard := range to {
		if host := m.hosts[shard]; host != m.self && !slices.Contains(m.to[key], host) {
			m.to[key] = append(m.to[key], host)
			m.sent[m.self] += len(data)
			m.received[host] += len(data)
		}
	}
	m.traffic.mu.Unlock()
	m.LocalMesh.Post(key, data)
}

func (m hostMesh) Pull(ctx context.Context, key Key) ([]byte, error) {
	data, err := m.LocalMesh.Pull(ctx, key)
	m.traffic.mu.Lock()
	defer m.traffic.mu.Unlock()
	if to, addressed := m.to[key]; addressed && m.hosts[key.Shard] != m.self && !slices.Contains(to, m.self) {
		return nil, fmt.Errorf("%v was sent to %v, not to %d", key, to, m.self)
	}
	return data, err
}

// exchange is an optimizer step whose new parameters are the reduced gradient.
type exchange struct {
	layout      Layout
	hosts       []int
	onAll, mean bool
	size        int
}

const tailSize = 3

// part is the gradient of a shard, with numbers whose float32 sum depends on the order.
func (e exchange) part(shard int) []float32 {
	v, r := make([]float32, e.size+tailSize), rand.New(rand.NewPCG(1, uint64(shard)))
	for i := range v {
		v[i] = float32(r.NormFloat64()) * float32(int(1)<<r.IntN(12))
	}
	return v
}

// want computes the result of each group in one loop, as internal/replica/transport/DESIGN.md defines it.
func (e exchange) want() (out [][]float32) {
	n, lead := e.layout.PerGroup(), e.layout.Lead()
	var gradients [][]float32
	for g := range e.layout.Groups {
		var sums [][]float32
		for place := range 1 + (n-1)*b2i(e.onAll) {
			sums = append(sums, e.part(g*n+(lead+place)%n))
		}
		for width := 1; width < len(sums); width *= 2 {
			for place := width; place < len(sums); place += 2 * width {
				for i, v := range sums[place] {
					sums[place-width][i] += v
				}
			}
		}
		for i := range len(sums[0]) * b2i(e.mean) {
			sums[0][i] /= float32(n)
		}
		out, gradients = append(out, sums[0]), append(gradients, sums[0][:e.size])
	}
	mean := make([]float32, e.size)
	if err := averaging.Mean(mean, gradients, nil); err != nil {
		panic(err)
	}
	for _, v := range out {
		copy(v, mean)
	}
	return out
}

// run makes the step on all processes, compares what each gets with want, and returns the traffic.
func (e exchange) run(t *testing.T, plain bool) *traffic {
	t.Helper()
	processes, n, want := slices.Max(e.hosts)+1, e.layout.PerGroup(), e.want()
	blobs, counted := &LocalMesh{}, &traffic{hosts: e.hosts, sent: make([]int, processes), received: make([]int, processes), to: map[Key][]int{}}
	var wait sync.WaitGroup
	for self := range processes {
		for g := range e.layout.Groups {
			var local []uint32
			parts := make([][]float32, n)
			for i := range n {
				if e.hosts[g*n+i] == self {
					if local = append(local, uint32(g*n+i)); e.onAll || i == e.layout.Lead() {
						parts[i] = e.part(g*n + i)
					}
				}
			}
			if local == nil {
				continue
			}
			var mesh Mesh = hostMesh{blobs, counted, self}
			if plain {
				mesh = blobs
			}
			wait.Go(func() {
				p := newShardGroup(e.layout, g, local, mesh)
				p.synchronise(averaging.Config{})
				plan := p.plan(e.onAll, e.size)
				p.scatterParts(plan, p.call, parts, plain)
				all, tails, err := p.reduce(plan, parts, e.mean)
				if err == nil && all != nil {
					err = p.broadcast(plan, all, tails[g])
					all = slices.Concat(all, tails[g])
				} else if err == nil {
					var scores []float32
					all = make([]float32, e.size)
					scores, err = p.receiveBroadcast(plan, all)
					all = append(all, scores...)
				}
				if err != nil || !slices.Equal(all, want[g]) {
					t.Errorf("%+v: process %d, group %d: other numbers than in one loop, error %v", e, self, g, err)
				}
			})
		}
	}
	wait.Wait()
	return counted
}

func TestReductionHasTheBitsOfTheFixedTreeWhereverTheShardsAre(t *testing.T) {
	testlength.Heavy(t)
	r := rand.New(rand.NewPCG(62, 0))
	for i := range 300 {
		e := exchange{layout: Layout{Placement: "ladder", Split: 1 + r.IntN(11), Groups: 1 + r.IntN(3)}, onAll: r.IntN(3) > 0, size: 1 + r.IntN(40_000)}
		if i%2 == 0 {
			e.layout.Placement, e.layout.Rungs, e.layout.Split = "rung", 2+r.IntN(5), 1+r.IntN(2)
		}
		if i%10 < 2 {
			e.size += collective.Large / 4 * (1 + r.IntN(3))
		}
		if e.mean = e.onAll && r.IntN(2) == 0; !e.onAll && e.layout.Groups == 1 { // nothing would be reduced
			e.layout.Groups = 2
		}
		e.hosts = Spread(e.layout.NumShards(), 1+r.IntN(e.layout.NumShards()))
		if r.IntN(2) == 0 { // as after losses
			r.Shuffle(len(e.hosts), func(i, j int) { e.hosts[i], e.hosts[j] = e.hosts[j], e.hosts[i] })
		}
		e.run(t, i%3 == 0)
	}
}

func TestNoProcessCarriesMoreThanTwoAndAHalfCopies(t *testing.T) {
	testlength.Heavy(t)
	const size = 3 << 16
	for _, n := range []int{2, 3, 4, 8, 64} {
		layouts := map[string]exchange{
			"rungs":                    {layout: Layout{Placement: "rung", Split: 1, Rungs: n, Groups: 1}},
			"rungs, gradient on all":   {layout: Layout{Placement: "rung", Split: 1, Rungs: n, Groups: 1}, onAll: true},
			"split ladders":            {layout: Layout{Placement: "ladder", Split: n, Groups: 1}, onAll: true},
			"sync":                     {layout: Layout{Placement: "ladder", Split: 1, Groups: n}},
			"sync of pairs":            {layout: Layout{Placement: "ladder", Split: 2, Groups: n / 2}, onAll: true},
			"sync of two split groups": {layout: Layout{Placement: "ladder", Split: n / 2, Groups: 2}, onAll: true},
			"sync of pairs of rungs":   {layout: Layout{Placement: "rung", Split: 1, Rungs: 2, Groups: n / 2}},
		}
		for name, e := range layouts {
			e.size, e.hosts = size, Spread(e.layout.NumShards(), n)
			got := e.run(t, false)
			if maxCopies := float64(max(slices.Max(got.sent), slices.Max(got.received))) / (4 * size); maxCopies > 2.4 || maxCopies < 0.99 {
				t.Errorf("%s on %d processes: the busiest carries %.3f copies, want 1 to 2.4, which leaves room for headers", name, n, maxCopies)
			}
		}
	}
}

func TestSlicesCoverAll(t *testing.T) {
	for things := range 12 {
		for n := 1; n < 9; n++ {
			next := 0
			for i := range n {
				from, to := PartOf(things, i, n)
				if from != next || to-from > LargestPart(things, n) {
					t.Errorf("part %d of %d of %d: %d to %d behind %d, want at most %d", i, n, things, from, to, next, LargestPart(things, n))
				}
				next = to
			}
			if next != things {
				t.Errorf("%d parts of %d end at %d", n, things, next)
			}
		}
	}
}
