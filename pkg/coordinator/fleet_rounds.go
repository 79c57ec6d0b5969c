package coordinator

import (
	"errors"
	"fmt"

	"golang.org/x/sync/errgroup"

	"github.com/kelvin-ebm/kelvin/internal/cluster/collective"
	"github.com/kelvin-ebm/kelvin/pkg/averaging"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/replica"
)

// slicePulls is the number of slices of a round's mean that are pulled at the same time.
const slicePulls = 16

// average averages the parameters of the groups. If the contributions are many and large, the replicas add them up and pass on the update,
// so that the coordinator receives and sends one copy of the parameters. Replicas of earlier versions ignore that wish.
func (f *Fleet) average() error {
	_, owners := collective.Number(f.holders)
	params, format := len(f.outer.Theta()), f.cfg.Averaging.Format
	count := collective.RoundSlices(params, averaging.Size(format, params), f.cfg.Layout.Groups, len(owners))
	round := f.outer.Open(f.generation)
	answers, err := f.all(replica.Command{Op: replica.Contribute, Slices: count, Median: round.Median()})
	if err != nil {
		return err
	}
	var refused []int
	for _, a := range answers {
		c := averaging.Contribution{Generation: f.generation, Round: round.Number(), Group: a.Group, Measure: a.Measure, Replica: f.leadOf(a.Group), Step: f.at}
		if a.Measure == nil {
			count = 0
			data, err := f.fetch(a.Group)
			if err != nil {
				return err
			}
			if c.Vector, err = averaging.Parse(format, params, data); err != nil {
				return fmt.Errorf("coordinator: contribution of group %d: %w", a.Group, err)
			}
		}
		var poisoned *averaging.Poisoned
		switch err := round.Add(c); {
		case errors.As(err, &poisoned):
			refused = append(refused, a.Group)
			f.cfg.Notice(err.Error())
		case err != nil:
			return err
		}
	}
	if count > 0 {
		mean, err := f.pullMean(collective.Slices{Size: params, Count: count, Owners: owners})
		if err != nil {
			return err
		}
		round.SetMean(mean)
	}
	update, err := f.outer.Step(round)
	if err != nil {
		return err
	}
	parts := map[int][]byte{}
	for i := range max(count, 1) {
		from, to := engine.PartOf(len(update.Bytes()), i, max(count, 1))
		parts[i] = update.Bytes()[from:to]
	}
	return f.tell(replica.Command{Op: replica.Update, Refused: refused, Slices: count}, parts)
}

// pullMean pulls the mean of a round's contributions from the owners of its slices.
func (f *Fleet) pullMean(divided collective.Slices) ([]float32, error) {
	mean := make([]float32, divided.Size)
	var pulls errgroup.Group
	pulls.SetLimit(slicePulls)
	for i := range divided.Count {
		pulls.Go(func() error {
			owner := f.holders[divided.Owner(i)]
			data, err := f.pulled(owner, f.bulkKey(i))
			if err != nil {
				return err
			}
			from, to := divided.Range(i)
			slice, err := engine.Numbers[float32](data)
			if err != nil || len(slice) != to-from {
				return fmt.Errorf("coordinator: slice %d of the round's mean from replica %s: %d bytes, want %d", i, owner, len(data), 4*(to-from))
			}
			copy(mean[from:], slice)
			return nil
		})
	}
	return mean, pulls.Wait()
}
