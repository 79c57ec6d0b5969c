package coordinator

import (
	"sync/atomic"

	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

// WithEarlierReplicas makes the replicas of the next generations answer as those that cannot make the outer step. The replicas then get the
// commands of a coordinator of that version.
func (f *Fleet) WithEarlierReplicas() { f.members = earlierReplicas{f.members} }

// WithUpgradedReplicas undoes WithEarlierReplicas.
func (f *Fleet) WithUpgradedReplicas() { f.members = f.members.(earlierReplicas).members }

type earlierReplicas struct{ members }

func (e earlierReplicas) ask(to []string, generation uint64, cmd replica.Command, failed func()) ([]replica.Answer, []error) {
	answers, errs := e.members.ask(to, generation, cmd, failed)
	for i := range answers {
		answers[i].Outer = false
	}
	return answers, errs
}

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
