package recipes

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
)

// This file chooses the shards of a new run from its number of replicas.

// ChooseShards divides a resolved experiment for a new run on a number of replicas, unless it sets tempering.split, tempering.placement,
// train.split or averaging.groups. It takes the largest number of shards up to replicas that the other keys allow, and the experiment is
// then as if that split had been set. A run that is resumed gets its shards from [KeepDefaults] instead.
//
// rows is the number of training rows, for a batch of all of them; 0 if it is not known. coupled says why a loss from a program must see
// the whole batch in one shard; "" if it need not. The note tells the user what was chosen, and why that is less than one shard for each
// replica; it is "" if there was nothing to choose.
func ChooseShards(c *experiment.Config, replicas, rows int, coupled string) (note string) {
	each := 1 // shards for each part of the split
	if c.Loss.Chains() {
		each = max(1, c.Tempering.Shards())
	}
	wanted := replicas / each
	if wanted < 2 || !leavesShardsOpen(c) {
		return ""
	}
	s := newSplitting(c, rows, coupled)
	if why := s.indivisible(); why != "" {
		return fmt.Sprintf("%d replicas, but the run has one shard: %s", replicas, why)
	}
	var fewer string
	parts := wanted
	if batch := s.counted(c).Train.Batch; batch > 0 && batch < parts {
		parts, fewer = batch, fmt.Sprintf("train.batch: %d has no row for more", batch)
	}
	for ; parts > 1; parts-- {
		divided, why := s.try(parts)
		if why == "" {
			note = shardsNote(c, divided, replicas, parts*each, fewer)
			*c = *divided
			return note
		}
		fewer = cmp.Or(fewer, why)
	}
	return fmt.Sprintf("%d replicas, but the run has %s: %s", replicas, pick(each == 1, "one shard", fmt.Sprintf("%d shards", each)), fewer)
}

// leavesShardsOpen reports whether the experiment is new and undivided, and the keys that divide it all have their defaults.
func leavesShardsOpen(c *experiment.Config) bool {
	keys := []string{"train.split", "averaging.groups", "tempering.split", "tempering.placement"}
	return c.Recipe().Name != "" && c.Inputs().Earlier == nil && max(c.Train.Split, c.Tempering.Split) == 1 && !slices.ContainsFunc(keys, c.IsGiven)
}

// shardsNote returns the note of [ChooseShards]. fewer says why there are no more shards, and may be "".
func shardsNote(c *experiment.Config, divided *experiment.Config, replicas, shards int, fewer string) (note string) {
	t := divided.Tempering
	keys := []string{fmt.Sprintf("train.split: %d", divided.Train.Split)}
	if c.Loss.Chains() {
		keys = []string{fmt.Sprintf("tempering.split: %d", t.Split)}
		if t.Chains != c.Tempering.Chains {
			keys = append(keys, fmt.Sprintf("chains: %d", t.Chains))
		}
		if t.Placement == "ladder" && t.GradientOn != "all" {
			keys = append(keys, "gradient_on: "+t.GradientOn)
		}
	}
	note = fmt.Sprintf("%d replicas: the run gets %d shards (%s)", replicas, shards, strings.Join(keys, ", "))
	if fewer != "" {
		note += ", since " + fewer
	}
	return note
}

// splitting tries splits of an experiment.
type splitting struct {
	whole   *experiment.Config
	rows    int
	coupled string
	faults  []string // that it has with one shard; a program need not have validated it
}

func newSplitting(c *experiment.Config, rows int, coupled string) splitting {
	s := splitting{whole: c, rows: rows, coupled: coupled}
	if len(c.Loss.Terms) > 0 {
		s.coupled = "loss.terms may need the whole batch; if they are means over rows, set train.split"
	}
	s.faults = s.faultsOf(c)
	return s
}

// indivisible returns why no split is possible, whatever its number; "" if one may be.
func (s splitting) indivisible() string {
	c := s.whole
	chains := c.Loss.Chains()
	switch {
	case c.Sampler.Mass.Adapts():
		return "sampler.mass: adapt needs all chains in one"
	case c.Loss.KeepsBuffer() && c.Loss.LikeTorchEBM() && (c.Buffer.Size > c.Tempering.Chains || c.Buffer.Reinit > 0):
		return "the replay buffer of loss.compat: torchebm cannot be divided"
	case s.rows == 0 && pick(chains, c.Tempering.Chains, c.Train.Batch) == experiment.AllRows:
		return "train.batch is all, and the number of rows is not known here; set " + pick(chains, "tempering", "train") + ".split to a divisor of it"
	case chains:
		return ""
	case s.coupled != "":
		return s.coupled
	}
	if loss, err := c.Loss.Over(1).Build(); err == nil {
		if l, ok := loss.(losses.Coupled); ok && l.Coupled() != "" {
			return "loss." + l.Coupled()
		}
	}
	return ""
}

// try returns the experiment with a split, or why it cannot have it.
func (s splitting) try(parts int) (divided *experiment.Config, why string) {
	divided = withLayout(s.whole, func(l *experiment.Layout) {
		l.WholeBatch = s.coupled != ""
		*pick(s.whole.Loss.Chains(), &l.ChainSplit, &l.RowSplit) = parts
	})
	sizes := s.counted(divided)
	key, size := "train.batch", sizes.Train.Batch
	switch chains := sizes.Tempering.Chains; {
	case !divided.Loss.Chains():
	case chains%parts != 0:
		key, size = "tempering.chains", chains
	default:
		key, size = "buffer.size", max(chains, sizes.Buffer.Size)
	}
	if size%parts != 0 {
		return nil, fmt.Sprintf("%s: %d is no multiple of %d", key, size, parts)
	}
	for _, fault := range s.faultsOf(divided) {
		if !slices.Contains(s.faults, fault) {
			return nil, fmt.Sprintf("a split of %d is an error: %s", parts, fault)
		}
	}
	return divided, ""
}

// counted returns an experiment with the number of rows in place of [experiment.AllRows], if that is known.
func (s splitting) counted(c *experiment.Config) *experiment.Config {
	c = c.Clone()
	if s.rows > 0 {
		c.CountRows(s.rows)
	}
	return c
}

func (s splitting) faultsOf(c *experiment.Config) []string {
	if err := s.counted(c).Validate(); err != nil {
		return strings.Split(err.Error(), "\n")
	}
	return nil
}
