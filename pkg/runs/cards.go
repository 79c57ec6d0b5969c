package runs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/evaluation"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// chooseCards decides what [SpawnAuto] means, and returns the value of CUDA_VISIBLE_DEVICES for each replica process: "" if there is only
// one card, and nil without processes on GPUs. It prepares the notes that say so.
func (r *run) chooseCards() (cards []string, err error) {
	auto, replicas := r.opts.Spawn == SpawnAuto, max(1, r.opts.Replicas)
	if auto {
		r.opts.Spawn = SpawnGoroutine
	}
	if r.backend.Kind() != backend.CUDA || r.opts.Spawn == SpawnNone {
		return nil, nil
	}
	all := backend.Cards()
	if len(all) == 0 { // as on WSL, which does not list them
		all = []string{"0"}
	}
	say := func(warning bool, format string, args ...any) {
		r.cards = append(r.cards, runlog.Note{Code: "gpus", Text: fmt.Sprintf(format, args...), Warning: warning})
	}
	several, why := replicas > 1 && len(all) > 1, "`coordinator train --spawn process` gives each its own"
	if r.opts.Spawn == SpawnProcess || auto && several && r.opts.own() == (evaluation.Own{}) {
		cards = make([]string, replicas)
		for i := 0; i < replicas && err == nil; i++ {
			cards[i], err = backend.DeviceBeside(i)
		}
		switch {
		case err == nil:
			r.opts.Spawn = SpawnProcess
		case auto:
			cards, why = nil, err.Error()
		default:
			return nil, fmt.Errorf("spawn: %s: %w", SpawnProcess, err)
		}
	}
	if cards == nil {
		if several {
			say(true, "all %d replicas share GPU %s, and %d others are idle: %s", replicas, all[0], len(all)-1, why)
		}
		return nil, nil
	}
	names := make([]string, replicas)
	for i, card := range cards {
		names[i] = fmt.Sprintf("%d on GPU %s", i, cmp.Or(card, all[0]))
	}
	say(false, "replicas: %s", strings.Join(names, ", "))
	if working := slices.Max(r.parts.Layout().Holders(replicas, true)) + 1; working < min(replicas, len(all)) {
		way := fmt.Sprintf("tempering.split: %d with placement: ladder", replicas)
		if !r.parts.Config.Loss.Chains() {
			way = fmt.Sprintf("train.split: %d", replicas)
		}
		say(true, "the experiment has work for %d of these GPUs; %s has work for all", working, way)
	}
	return cards, nil
}
