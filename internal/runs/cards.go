package runs

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// jointCards returns the cards that the replicas of [SpawnAuto] use in this process; nil unless there are several of both. They must be
// known before the first backend is opened.
func (opts Options) jointCards() *backend.Devices {
	if opts.Spawn != SpawnAuto || opts.Replicas < 2 {
		return nil
	}
	if n := min(opts.Replicas, backend.JointCards()); n > 1 {
		return backend.NewDevices(backend.CUDA, n)
	}
	return nil
}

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
	if devices := r.backend.Devices(); devices != nil && r.opts.Spawn != SpawnProcess {
		for _, device := range engine.Spread(replicas, devices.Count()) {
			cards = append(cards, all[min(device, len(all)-1)])
		}
		r.noteCards(cards, all, ", in one process")
		return nil, nil
	}
	several, why := replicas > 1 && len(all) > 1, "`coordinator train --replicas N` gives each its own"
	if r.opts.Spawn == SpawnProcess || auto && several && canSpawn() && r.opts.own() == (model.Own{}) {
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
	if cards != nil {
		r.noteCards(cards, all, ", each in a process of its own")
	} else if several {
		r.noteOfCards(true, "all %d replicas share GPU %s, and %d others are idle: %s", replicas, all[0], len(all)-1, why)
	}
	return cards, nil
}

// noteCards says which of all cards each replica has, "" for the first, and warns if some get no work.
func (r *run) noteCards(cards, all []string, how string) {
	replicas, names := len(cards), make([]string, len(cards))
	for i, card := range cards {
		names[i] = fmt.Sprintf("%d on GPU %s", i, cmp.Or(card, all[0]))
	}
	r.noteOfCards(false, "replicas: %s%s", strings.Join(names, ", "), how)
	if working := slices.Max(r.parts.Layout().Holders(replicas, true)) + 1; working < min(replicas, len(all)) {
		way := fmt.Sprintf("tempering.split: %d with placement: ladder", replicas)
		if !r.parts.Config.Loss.Chains() {
			way = fmt.Sprintf("train.split: %d", replicas)
		}
		r.noteOfCards(true, "the experiment has work for %d of these GPUs; %s has work for all", working, way)
	}
}

// openGoodCard opens the run's own backend. With several cards it takes the first that passes its test and is not among the failed ones.
func (r *run) openGoodCard(ctx context.Context, failed []string) (*backend.Backend, error) {
	for opts := r.opts.Backend; ; opts.Device++ {
		last := opts.Devices == nil || opts.Device >= opts.Devices.Count()-1
		if !last && slices.Contains(failed, backend.CardName(opts.Device)) {
			continue
		}
		b, err := backend.Open(ctx, r.parts.Config.Backend, opts)
		if last || !errors.As(err, new(*backend.CardError)) {
			return b, err
		}
	}
}

// leaveBadCard moves the run's own backend to a good card if one of the process has failed during the training. The old backend stays open,
// since closing a bad card would wait for its programs.
func (r *run) leaveBadCard(ctx context.Context) error {
	f, replicated := r.trainer.(*fleet)
	if !replicated || r.backend.Devices() == nil {
		return nil
	}
	f.mu.Lock()
	failed := slices.Clone(f.badCards)
	f.mu.Unlock()
	if failed == nil {
		return nil
	}
	good, err := r.openGoodCard(ctx, failed)
	if err == nil {
		r.backend = good
	}
	return err
}

func (r *run) noteOfCards(warning bool, format string, args ...any) {
	r.cards = append(r.cards, runlog.Note{Code: "gpus", Text: fmt.Sprintf(format, args...), Warning: warning})
}

// tellDeviceTime tells programs for how long a run on a GPU has compiled, and has waited for the card of its backend.
func (r *run) tellDeviceTime() {
	if waits := r.backend.Waits(); waits != nil {
		r.opts.Events.Tell("device", map[string]float64{"compiling": r.backend.Compilations().Busy().Seconds(), "waiting": waits.Busy().Seconds()})
	}
}
