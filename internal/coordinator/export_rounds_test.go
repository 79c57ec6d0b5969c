package coordinator

import (
	"math"
	"sync/atomic"

	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

// KeepOuterStep makes the coordinator do the outer step, however large the parameters are.
func (f *Fleet) KeepOuterStep() { f.ownedFrom = math.MaxInt }

// CountBulk adds up the bytes that the Fleet pulls from replicas and offers them from now on, apart from checkpoints.
func (f *Fleet) CountBulk() *atomic.Int64 {
	counted := countedBulk{f.members, new(atomic.Int64)}
	f.members = counted
	return counted.bytes
}

type countedBulk struct {
	members
	bytes *atomic.Int64
}

func (c countedBulk) pull(id string, key transport.Key) ([]byte, error) {
	data, err := c.members.pull(id, key)
	c.bytes.Add(int64(len(data)))
	return data, err
}

func (c countedBulk) give(key transport.Key, data []byte) error {
	c.bytes.Add(int64(len(data)))
	return c.members.give(key, data)
}
