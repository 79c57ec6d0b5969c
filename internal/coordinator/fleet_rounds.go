package coordinator

import (
	"errors"
	"fmt"
	"slices"

	"golang.org/x/sync/errgroup"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/collective"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// slicePulls is the number of slices of a vector that are pulled at the same time.
const slicePulls = 16

// average averages the parameters of the groups. Replicas do that among themselves if the parameters are large.
func (f *Fleet) average() error {
	if f.owned.Count > 0 || 4*len(f.outer.Theta()) >= f.ownedFrom {
		return f.averageAtOwners()
	}
	return f.averageHere()
}

// add adds a contribution to a round, and reports whether it is refused.
func (f *Fleet) add(round *averaging.Round, a replica.GroupAnswer, v averaging.Vector) (refused bool, _ error) {
	err := round.Add(averaging.Contribution{
		Generation: f.generation, Round: round.Number(), Group: a.Group, Vector: v, Measure: a.Measure, Replica: f.leadOf(a.Group), Step: f.at,
	})
	if errors.As(err, new(*averaging.Poisoned)) {
		f.cfg.Notice(err.Error())
		return true, nil
	}
	return false, err
}

// averageHere makes the outer step in the coordinator.
func (f *Fleet) averageHere() error {
	round := f.outer.Open(f.generation)
	answers, err := f.all(replica.Command{Op: replica.Contribute})
	if err != nil {
		return err
	}
	var refused []int
	for _, a := range answers {
		data, err := f.fetch(a.Group)
		if err != nil {
			return err
		}
		v, err := averaging.Parse(f.cfg.Averaging.Format, len(f.outer.Theta()), data)
		if err != nil {
			return fmt.Errorf("coordinator: contribution of group %d: %w", a.Group, err)
		}
		if poisoned, err := f.add(round, a, v); err != nil {
			return err
		} else if poisoned {
			refused = append(refused, a.Group)
		}
	}
	update, err := f.outer.Step(round)
	if err != nil {
		return err
	}
	return f.tell(replica.Command{Op: replica.Update, Refused: refused}, update.Bytes())
}

// ownedOuter says which replicas have the vectors of the outer step. From the first round of a generation on, they keep them slice by
// slice, and Fleet.outer has only the number of rounds and their norms.
type ownedOuter struct {
	collective.Slices       // zero while the coordinator has the vectors
	momentum, residual bool // the averaging has these vectors
}

// averageAtOwners lets the replicas make a round. The coordinator gets only the measures of the contributions.
func (f *Fleet) averageAtOwners() (err error) {
	cmd := replica.Command{Op: replica.Contribute}
	defer f.members.release()
	if f.owned.Count == 0 {
		if cmd.Bulk, err = f.handOverOuter(); err != nil {
			return err
		}
	}
	round := f.outer.Open(f.generation)
	cmd.Outer, cmd.Round, cmd.Median = f.owned.Count, round.Number(), round.Median()
	answers, err := f.all(cmd)
	if err != nil {
		return err
	}
	for _, a := range answers {
		if _, err := f.add(round, a, averaging.Vector{}); err != nil {
			return err
		}
	}
	_, err = f.outer.Step(round)
	return err
}

// handOverOuter divides the outer step among the processes, and offers them its momentum and residual with the next command, unless there
// are none yet. They have the parameters.
func (f *Fleet) handOverOuter() (offered bool, err error) {
	s := f.outer.Snapshot()
	_, owners := collective.Processes(f.holders, f.processes)
	divided := collective.Divide(len(s.Theta), owners)
	offered = s.Round > 0 && len(s.Momentum)+len(s.Residual) > 0
	for i := 0; offered && i < divided.Count; i++ {
		if err := f.members.give(replica.BulkKey(f.generation, f.seq+1, i), engine.Bytes(slices.Concat(slicesOf(divided, i, s.Momentum, s.Residual)...))); err != nil {
			return false, err
		}
	}
	if f.outer, err = averaging.NewOuter(f.cfg.Averaging, nil); err != nil {
		return false, err
	}
	f.owned.Slices, f.owned.momentum, f.owned.residual = divided, s.Momentum != nil, s.Residual != nil
	return offered, f.outer.Restore(averaging.State{Round: s.Round, Norms: s.Norms})
}

// outerPart returns a function that makes a cut with only the state of the averaging, which has no file if there are no rounds. Its
// argument is the number of the next command Cut, with which owners offer their slices. Any goroutine may call it.
func (f *Fleet) outerPart() (func(seq uint64) (checkpoint.Cut, error), error) {
	if !replica.Rounds(f.cfg.Averaging) {
		return func(uint64) (checkpoint.Cut, error) { return checkpoint.Cut{}, nil }, nil
	}
	if f.outer == nil {
		theta, err := f.askLead(replica.Command{Op: replica.Theta})
		if err != nil {
			return nil, err
		}
		start, err := replica.Numbers[float32](theta)
		if err != nil {
			return nil, fmt.Errorf("coordinator: %w", err)
		}
		if f.outer, err = averaging.NewOuter(f.cfg.Averaging, start); err != nil {
			return nil, err
		}
	}
	s, members, holders, owned, generation, groups := f.outer.Snapshot(), f.members, f.holders, f.owned, f.generation, f.cfg.Layout.Groups
	return func(seq uint64) (checkpoint.Cut, error) {
		if owned.Count > 0 {
			s.Theta = make([]float32, owned.Size)
			if owned.momentum {
				s.Momentum = make([]float32, owned.Size)
			}
			if owned.residual {
				s.Residual = make([]float32, owned.Size)
			}
			key := func(slice int) transport.Key { return replica.OuterKey(generation, seq, groups, slice) }
			if err := pullSlices(members, holders, owned.Slices, key, s.Theta, s.Momentum, s.Residual); err != nil {
				return checkpoint.Cut{}, err
			}
		}
		return cuts.Merge([]*checkpoint.Cut{{}}, &s)
	}, nil
}

// slicesOf returns slice i of those vectors that are not nil.
func slicesOf(divided collective.Slices, i int, vectors ...[]float32) (parts [][]float32) {
	from, to := divided.Range(i)
	for _, v := range vectors {
		if v != nil {
			parts = append(parts, v[from:to])
		}
	}
	return parts
}

// pullSlices fills the vectors that are not nil from the owners of their slices. An owner's blob has its slice of each vector in turn.
func pullSlices(members members, holders []string, divided collective.Slices, key func(slice int) transport.Key, vectors ...[]float32) error {
	var pulls errgroup.Group
	pulls.SetLimit(slicePulls)
	for i := range divided.Count {
		pulls.Go(func() error {
			owner, parts := holders[divided.Owner(i)], slicesOf(divided, i, vectors...)
			data, err := pulled(members, owner, key(i))
			if err != nil {
				return err
			}
			numbers, err := engine.Numbers[float32](data)
			if want := len(parts) * len(parts[0]); err != nil || len(numbers) != want {
				return fmt.Errorf("coordinator: slice %d of the averaging from replica %s: %d bytes, want %d", i, owner, len(data), 4*want)
			}
			for _, part := range parts {
				numbers = numbers[copy(part, numbers):]
			}
			return nil
		})
	}
	return pulls.Wait()
}

// groupsOfAnswer returns the largest number of groups for which one replica answers.
func (f *Fleet) groupsOfAnswer() int {
	led, most := map[string]int{}, 1
	for group := range len(f.holders) / f.cfg.Layout.PerGroup() {
		led[f.leadOf(group)]++
		most = max(most, led[f.leadOf(group)])
	}
	return most
}
