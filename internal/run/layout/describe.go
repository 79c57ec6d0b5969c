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
		return newNote(fmt.Sprintf("%s: to take all, set %s", text, c.largest.describeSplit(c.largest.plan.Groups)))
	}
	note := newNote(fmt.Sprintf("%s: ask for %s", text, countGPUs(c.best.cards)))
	note.Warning = true
	return note
}

// explainLimit says why the most cards do not help.
func (c comparison) explainLimit() string {
	switch {
	case c.largest.plan.Groups > 1:
		return "groups learn less from their rows than one model"
	case c.on.Cards == 1:
		return "the gradients of processes with one GPU each pass the hosts"
	case c.largest.cards > c.on.Cards:
		return "each step would wait for the exchange between the machines"
	}
	return "each has too little work for its kernels and messages"
}

// listKeys returns the keys that a layout sets.
func (c candidate) listKeys() string {
	var keys []string
	cfg := c.config
	if c.division.Groups > 1 {
		keys = append(keys, fmt.Sprintf("averaging.groups: %d, averaging.every: %d", c.division.Groups, c.division.Every))
	}
	keys = append(keys, c.describeSplit(1), fmt.Sprintf("train.batch: %d", cfg.Train.Batch))
	if c.division.Growth.Batch > 1 {
		keys = append(keys, fmt.Sprintf("optimizer.lr.start: %g", cfg.Optimizer.LR.Start))
		if cfg.Train.Steps > 0 {
			keys = append(keys, fmt.Sprintf("train.steps: %d", cfg.Train.Steps))
		}
	}
	return strings.Join(keys, ", ")
}

// describeSplit returns the key and the value for the shards of some groups together.
func (c candidate) describeSplit(groups int) string {
	if c.config.Loss.Chains() {
		return fmt.Sprintf("tempering.split: %d", groups*c.plan.Split)
	}
	return fmt.Sprintf("train.split: %d", groups*c.plan.Split)
}

func countGPUs(n int) string {
	if n == 1 {
		return "1 GPU"
	}
	return fmt.Sprintf("%d GPUs", n)
}
