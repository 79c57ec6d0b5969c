package engine

import (
	"fmt"
	"math/bits"
	"slices"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/engine/collective"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// On GPUs the gradients and parameters of a process stay on its cards (internal/engine/DESIGN.md). The gradients are added in the tree of
// [collective.Source.Adds], by copies between the cards, and the lead's parameters go back the same way. Only what crosses to another process
// passes the host: the sum of each subtree that a process has whole, and one copy of the parameters. The bits are those of the host's sum.

// linked is a [Mesh] whose processes may have several replicas, each with a device. [routed.Hosts] then numbers the processes.
type linked interface {
	// Replicas returns the number of the replica of each shard.
	Replicas() []int
	// Pass copies an array to the device of the replica in this process that holds the shard key.To, and adds some numbers of the host.
	Pass(key Key, array *tensors.Tensor, numbers []float32) error
	// Take waits for what was passed under a key. The caller must free the array.
	Take(key Key) (array *tensors.Tensor, numbers []float32, err error)
}

// subtree is the sum of the gradients and scores of the places from place to place + width − 1, counted from the lead, [P + scores].
type subtree struct {
	place, width int
	sum          *tensors.Tensor // nil once it has been used
}

// onDevices reports whether gradients and parameters stay on the devices. All replicas of a group have the same answer, since they have
// the same fingerprint.
func (l *learning) onDevices() bool { return l.onGPU() || l.theta.Device.Backend.Devices() != nil }

// indexAt returns the index of the shard at a place of the tree.
func (l *learning) indexAt(place int) int { return (l.layout.Lead() + place) % len(l.places) }

// sumLocalShards computes the gradients of the local shards in turn, and adds them as soon as the tree allows: n shards on one card need
// the workspace of one, and 1 + log₂ n gradients. It waits for no other replica.
func (l *learning) sumLocalShards(plan *collective.Step, from shardRunner) (*contribution, error) {
	c := &contribution{}
	for _, source := range plan.Sources {
		first := len(c.subtrees)
		for place := source.Place; source.Group == l.group && place < min(source.Place+source.Width, len(l.places)); place++ {
			if !l.held[l.indexAt(place)] {
				continue
			}
			gradient, err := l.gradientOn(l.indexAt(place), from)
			if err != nil {
				c.release()
				return nil, fmt.Errorf("shard %d: %w", l.places[l.indexAt(place)].ID, err)
			}
			c.subtrees = append(c.subtrees, subtree{place, 1, gradient})
			for k := len(c.subtrees) - 1; k > first; k-- {
				left, right := &c.subtrees[k-1], c.subtrees[k]
				if left.width != right.width || left.place%(2*left.width) != 0 || right.place != left.place+left.width {
					break
				}
				left.width, c.subtrees = 2*left.width, c.subtrees[:k]
				if left.sum, err = l.add(left.sum, right.sum); err != nil {
					c.release()
					return nil, err
				}
			}
		}
	}
	return c, nil
}

// gradientOn returns the gradient and the scores of shard i on the device.
func (l *learning) gradientOn(i int, from shardRunner) (gradient *tensors.Tensor, err error) {
	gradient, counted, err := l.gradientOf(i, from)
	if counted != nil && err == nil { // the host has computed it
		return l.upload(counted)
	}
	return gradient, err
}

func (l *learning) upload(v []float32) (*tensors.Tensor, error) {
	return l.theta.Device.Backend.Upload(v, shapes.Make(dtypes.Float32, len(v)))
}

// add returns the sum of two arrays, in the memory of the first if they are large, and frees both.
func (l *learning) add(sum, term *tensors.Tensor) (*tensors.Tensor, error) {
	defer backend.Release(term)
	d, in := l.theta.Device, []programs.Input{programs.State("sum", &sum), programs.Kept("term", &term)}
	_, err := d.Run(programs.New("add gradients", d.Of(), in, func(n programs.Nodes) []*graph.Node {
		n["sum"] = graph.Add(n["sum"], n["term"])
		return nil
	}))
	if err != nil {
		backend.Release(sum)
		return nil, err
	}
	return sum, nil
}

// sumInProcess completes the subtrees of this process together with its other replicas. It calls done with the sum of each source whose
// first shard is local, which must free it. Later places come first, since a subtree only waits for those after its own place.
func (l *learning) sumInProcess(plan *collective.Step, c *contribution, done func(collective.Source, *tensors.Tensor) error) error {
	defer c.release()
	for _, source := range slices.Backward(plan.Sources) {
		for place := min(source.Place+source.Width, len(l.places)) - 1; source.Group == l.group && place >= source.Place; place-- {
			width := place & -place
			if place == source.Place {
				width = source.Width
			}
			if !l.held[l.indexAt(place)] || place > source.Place && l.held[l.indexAt(place-width)] {
				continue
			}
			sum, err := l.sumOfSubtree(c, place, width)
			if err == nil && place == source.Place {
				err = done(source, sum)
			} else if err == nil {
				err = l.mesh.(linked).Pass(l.keyTo(PartBlob, l.indexAt(place), l.indexAt(place-width)), sum, nil)
				backend.Release(sum)
			}
			if err != nil {
				return wrapped("sum of the gradients", err)
			}
		}
	}
	return nil
}

// sumOfSubtree returns the sum of a subtree whose first shard is local. The caller must free it.
func (l *learning) sumOfSubtree(c *contribution, place, width int) (sum *tensors.Tensor, err error) {
	if at := slices.IndexFunc(c.subtrees, func(s subtree) bool { return s.place == place && s.width == width }); at >= 0 {
		sum, c.subtrees[at].sum = c.subtrees[at].sum, nil
		return sum, nil
	}
	right := place + width/2
	if sum, err = l.sumOfSubtree(c, place, width/2); err != nil || right >= len(l.places) {
		return sum, err
	}
	var term *tensors.Tensor
	if l.held[l.indexAt(right)] {
		term, err = l.sumOfSubtree(c, right, width/2)
	} else {
		term, _, err = l.mesh.(linked).Take(l.keyTo(PartBlob, l.indexAt(right), l.indexAt(place)))
	}
	if err != nil {
		backend.Release(sum)
		return nil, err
	}
	return l.add(sum, term)
}

// descendOnDevices is [learning.descend] for gradients on the devices.
func (l *learning) descendOnDevices(rate float64, step int, plan *collective.Step, mean bool, c *contribution) (scores []float32, err error) {
	var sum *tensors.Tensor
	defer func() { backend.Release(sum) }()
	parts := make([][]float32, len(l.places))
	err = l.sumInProcess(plan, c, func(source collective.Source, of *tensors.Tensor) (err error) {
		if len(plan.Sources) == 1 {
			sum = of
			return nil
		}
		i := l.indexAt(source.Place)
		parts[i], err = programs.ReadOnce(of)
		parts[i] = l.withPace(parts[i], i)
		return err
	})
	if err != nil {
		return nil, err
	}
	terms := len(l.places)
	if len(plan.Sources) > 1 {
		l.scatterSums(plan, l.call, parts, false)
		var gradient []float32
		if gradient, scores, err = l.reduceGradient(plan, mean, parts); err != nil || gradient == nil {
			return nil, err
		}
		if sum, err = l.upload(append(gradient, scores...)); err != nil {
			return nil, err
		}
		terms = 1 // the host has divided the sum
	}
	if sum == nil {
		return nil, nil
	}
	terms *= b2i(mean)
	if l.rounded != nil {
		if sum, err = l.averageOnDevice(plan, sum, terms); err != nil {
			return nil, err
		}
		terms = 0
	}
	defer l.computes("optimizer")()
	return l.theta.Device.Read(l.theta.DescendBy(l.renewRate(rate, step), step, &sum, terms))
}

// siblings returns the index of one shard for each replica of the group in this process, and the position of this replica among them. The
// first one speaks for the process, see [collective.Shards.Members].
func (l *learning) siblings(plan *collective.Step) (indices []int, own int) {
	local := slices.Index(l.held, true)
	mesh, ok := l.mesh.(linked)
	if !ok {
		return []int{local}, 0
	}
	first := l.group * len(l.places)
	hosts, replicas := plan.Hosts[first:], mesh.Replicas()[first:]
	for place := range l.places {
		i := l.indexAt(place)
		if hosts[i] != hosts[local] || slices.ContainsFunc(indices, func(other int) bool { return replicas[other] == replicas[i] }) {
			continue
		}
		if l.held[i] {
			own = len(indices)
		}
		indices = append(indices, i)
	}
	return indices, own
}

// shareOnDevices gives the lead's parameters to all replicas of the group, and returns its scores, which only the lead must pass. Within
// a process they spread along a binomial tree, so that no card sends more than log₂ n copies.
func (l *learning) shareOnDevices(plan *collective.Step, scores []float32) (_ []float32, err error) {
	siblings, own := l.siblings(plan)
	distance := 1 << bits.Len(uint(own)) // to its first child; its parent is half as far
	switch {
	case own > 0:
		var theta *tensors.Tensor
		if theta, scores, err = l.mesh.(linked).Take(l.keyTo(ThetaBlob, siblings[own-distance/2], siblings[own])); err != nil {
			return nil, wrapped("parameters", err)
		}
		backend.Release(l.theta.Theta)
		l.theta.Theta = theta
	case !l.Lead():
		if _, scores, err = l.receiveTheta(plan); err != nil {
			return nil, err
		}
	}
	for ; own+distance < len(siblings); distance *= 2 {
		if err := l.mesh.(linked).Pass(l.keyTo(ThetaBlob, siblings[own], siblings[own+distance]), l.theta.Theta, slices.Clone(scores)); err != nil {
			return nil, wrapped("parameters", err)
		}
	}
	if !l.Lead() || len(plan.Members(l.group)) == 1 {
		return scores, nil
	}
	_, err = l.sendTheta(plan, scores)
	return scores, err
}
