package layout

import (
	"fmt"
	"strings"

	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// comparison has the layouts that a note mentions.
type comparison struct {
	on                Machines
	chosen, best      candidate // They differ if the job must take more cards than help.
	smallest, largest candidate // the best ones with the fewest and with the most cards
}

// describe returns the note about a choice. It is a warning if the job holds cards that do not help.
func (c comparison) describe() runlog.Note {
	text := fmt.Sprintf("the run takes %s (%s); estimated for A100s, a step takes ~%.3g ms", countGPUs(c.chosen.cards), c.chosen.listKeys(), 1000*c.chosen.step)
	if c.chosen.cards > c.smallest.cards {
		text += fmt.Sprintf(", and it learns ~%.2g times as fast as on %s", c.smallest.timeToFit/c.chosen.timeToFit, countGPUs(c.smallest.cards))
	}
	if c.best.cards == c.largest.cards {
		return newNote(text)
	}
	text += fmt.Sprintf("; %d GPUs would learn ~%.2g times as fast as %d, since %s", c.largest.cards, c.best.timeToFit/c.largest.timeToFit, c.best.cards, c.explainLimit())
	if !c.on.Allocated && c.chosen.cards == c.best.cards {
		return newNote(fmt.Sprintf("%s: to take all, set %s", text, c.largest.describeShards()))
	}
	note := newNote(fmt.Sprintf("%s: ask for %s", text, countGPUs(c.best.cards)))
	note.Warning = true
	return note
}

// explainLimit says why the most cards do not help.
func (c comparison) explainLimit() string {
	switch {
	case c.on.Cards == 1:
		return "the gradients of processes with one GPU each pass the hosts"
	case c.largest.cards > c.on.Cards:
		return fmt.Sprintf("each step would wait for the exchange between the machines at %g Gbit/s", c.on.Speed/1e9)
	}
	return "each has too little work for its kernels and messages"
}

// listKeys returns the keys that a layout sets.
func (c candidate) listKeys() string {
	var keys []string
	cfg := c.config
	if c.division.Groups > 1 {
		keys = append(keys, fmt.Sprintf("averaging.groups: %d, averaging.outer: sync, averaging.format: bf16", c.division.Groups))
	}
	if c.division.Delay {
		keys = append(keys, "averaging.delay: true")
	}
	keys = append(keys, c.describeSplit(), fmt.Sprintf("train.batch: %d", cfg.Train.Batch))
	if c.division.Groups > 1 && cfg.Loss.Chains() {
		keys = append(keys, fmt.Sprintf("tempering.chains: %d", cfg.Tempering.Chains))
	}
	if c.division.Growth.Batch > 1 {
		keys = append(keys, fmt.Sprintf("optimizer.lr.start: %g", cfg.Optimizer.LR.Start))
		if cfg.Train.Steps > 0 {
			keys = append(keys, fmt.Sprintf("train.steps: %d", cfg.Train.Steps))
		}
	}
	if c.division.Growth.CheckEvery > 0 {
		keys = append(keys, fmt.Sprintf("evaluate.every: %d", cfg.Evaluate.Every))
	}
	if c.division.Growth.Patience > 0 {
		keys = append(keys, fmt.Sprintf("train.patience: %d", cfg.Train.Patience))
	}
	return strings.Join(keys, ", ")
}

// describeShards returns the keys with which a job takes the cards of a layout.
func (c candidate) describeShards() string {
	if c.division.Groups > 1 {
		return c.listKeys()
	}
	return c.describeSplit()
}

// describeSplit returns the key and the value for the shards of a group.
func (c candidate) describeSplit() string {
	if c.config.Loss.Chains() {
		return fmt.Sprintf("tempering.split: %d", c.plan.Split)
	}
	return fmt.Sprintf("train.split: %d", c.plan.Split)
}

func countGPUs(n int) string {
	if n == 1 {
		return "1 GPU"
	}
	return fmt.Sprintf("%d GPUs", n)
}
