package coordinator

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

// brokenError means that a generation has ended. It contains the lost replicas, if there are any.
type brokenError struct {
	lost  []string
	links []brokenLink
	err   error
}

func (e *brokenError) Error() string { return e.err.Error() }

func (e *brokenError) Unwrap() error { return e.err }

// ReplicaError is the error of a replica that cannot continue because of the training itself.
type ReplicaError struct{ Replica, Text string }

func (e *ReplicaError) Error() string { return fmt.Sprintf("replica %s: %s", e.Replica, e.Text) }

// retryGenerations calls op, and repeats it in a new generation whenever the generation breaks.
func (f *Fleet) retryGenerations(op func() error) error {
	for {
		err := op()
		if err := f.over(); err != nil {
			return err
		}
		if _, broken := errors.AsType[*brokenError](err); !broken {
			return err
		}
		if err := f.mended(err); err != nil {
			return err
		}
	}
}

// mended opens new generations until one works, if err is a broken generation. It returns other errors unchanged.
func (f *Fleet) mended(err error) error {
	for {
		broken, is := errors.AsType[*brokenError](err)
		if !is {
			return err
		}
		if err := f.dropLost(broken); err != nil {
			return err
		}
		err = f.open()
	}
}

// dropLost ends the leases of the lost replicas.
func (f *Fleet) dropLost(b *brokenError) error {
	if err := f.over(); err != nil {
		return err
	}
	err := f.settled() // the leads that are left still send their files
	if also, broken := errors.AsType[*brokenError](err); broken {
		b.lost = slices.Compact(slices.Sorted(slices.Values(append(b.lost, also.lost...))))
	} else if err != nil {
		return err
	}
	if f.last != nil {
		f.redone += max(0, f.at-f.last.Step)
	}
	for _, id := range b.lost {
		f.members.drop(id, f.tokens[id])
	}
	f.lost += len(b.lost)
	if len(b.lost) > 0 && f.job != nil {
		f.job.training.lost += len(b.lost)
		f.cfg.Notice(fmt.Sprintf("replica %s is lost, and the others do its work: %v", strings.Join(b.lost, ", "), b.err))
		return nil
	}
	if len(b.lost) > 0 {
		f.cfg.Notice(fmt.Sprintf("lost at step %d: replica %s (%v)", f.at, strings.Join(b.lost, ", "), b.err))
		return nil
	}
	if len(b.links) > 0 && f.idle+1 >= partitionAfter {
		f.avoidLinks(b.links)
		return nil
	}
	if f.idle++; f.idle > maxIdle {
		return fmt.Errorf("coordinator: step %d fails again and again, though all replicas are there: %w", f.at+1, b.err)
	}
	if f.idle > 1 {
		f.members.pause() // connections may be changing to another server
	}
	return nil
}

// open begins a generation with all live replicas, from the last cut or from the start.
func (f *Fleet) open() error {
	again, first, before := f.holders != nil, f.seq == 0, f.holders
	ids, err := f.placeShards()
	if err != nil {
		return err
	}
	holders := f.holders
	if units := len(f.unitHolders()); len(ids) > units && !again && f.job == nil {
		text := fmt.Sprintf("%d replicas for %d shards: %d wait as standbys", len(ids), len(holders), len(ids)-units)
		if units < len(holders) {
			text += ", since rung 0 is only drawn and shares the GPU of rung 1"
		}
		f.cfg.Notice(text)
	}
	_, err = f.all(replica.Command{Op: replica.Open, Holders: holders, Job: f.job != nil, Cooldown: f.cfg.Cooldown})
	if first { // another coordinator led the replicas before: the steps since its last cut are repeated
		from := 0
		if f.last != nil {
			from = f.last.Step
		}
		f.redone += max(0, f.behind-from)
	}
	if err != nil {
		return err
	}
	if f.job != nil && f.job.input != nil && !f.leads {
		return ErrNoJob
	}
	if f.last == nil {
		f.at = 0
		var theta []byte
		if f.weight != nil {
			theta = engine.Bytes(f.weight)
		}
		return f.tell(replica.Command{Op: replica.Start}, theta)
	}
	if err := f.restore(); err != nil {
		return err
	}
	f.cadence.restart(f.now())
	if f.job != nil { // its steps are only spans of time, and need not be repeated
		f.given = f.at
		for _, id := range f.members.holding() {
			if again && !slices.Contains(before, id) {
				f.cfg.Notice(fmt.Sprintf("replica %s joins the work", id))
			}
		}
	} else if again {
		f.cfg.Notice(fmt.Sprintf("generation %d continues from step %d on %d of %d replicas", f.generation, f.at, len(f.members.holding()), len(ids)))
	}
	if slices.Contains(f.marks, f.at) {
		_, err := f.all(replica.Command{Op: replica.Reset})
		return err
	}
	return nil
}

// tell sends a command to all members, with bulk unless that is nil.
func (f *Fleet) tell(cmd replica.Command, bulk []byte) error {
	if cmd.Bulk = bulk != nil; cmd.Bulk {
		if err := f.members.give(replica.BulkKey(f.generation, f.seq+1, 0), bulk); err != nil {
			return err
		}
	}
	defer f.members.release()
	groups, err := f.all(cmd)
	f.note(groups)
	return err
}

// all sends a command to all members of the generation and returns the answers of the groups' leads, in order. If one member fails, all
// tells the others to stop waiting for it.
func (f *Fleet) all(cmd replica.Command) ([]replica.GroupAnswer, error) {
	return f.send(cmd, f.members.holding(), func() { f.members.abort(f.generation) })
}

// send sends a command to some members and calls failed at the first failure.
func (f *Fleet) send(cmd replica.Command, to []string, failed func()) ([]replica.GroupAnswer, error) {
	f.seq++
	cmd.Seq = f.seq
	if f.taken != nil {
		cmd.Keep = f.taken.seq
	}
	if cmd.Op == replica.Start || cmd.Op == replica.Restore {
		cmd.Processes = f.processes
	}
	answers, errs := f.members.ask(to, f.generation, cmd, failed)
	var groups []replica.GroupAnswer
	f.behind, f.took = 0, 0
	if cmd.Op == replica.Open {
		for i, a := range answers { // A lease that was taken over from another leader has not been checked at its registration here.
			if errs[i] == nil && (a.Failed == nil || a.Settings != 0) {
				errs[i] = f.cfg.checkSettings(to[i], a.Settings)
			}
		}
		f.leads = !slices.ContainsFunc(answers, func(a replica.Answer) bool { return !a.Leads })
		f.processes = processesOf(to, answers)
		f.slow = f.watchForSlowCards()
	}
	for i, a := range answers {
		f.behind, f.took = max(f.behind, a.At), max(f.took, a.Took)
		groups = append(groups, a.Groups...)
		if a.Rows != "" && f.cfg.Reads != nil {
			f.cfg.Reads(to[i], a.Rows)
		}
		if a.Moved.Kinds != nil {
			f.moved[to[i]] = a.Moved
		}
	}
	slices.SortFunc(groups, func(a, b replica.GroupAnswer) int { return a.Group - b.Group })
	err := f.verdict(to, answers, errs)
	warning := slices.IndexFunc(answers, func(a replica.Answer) bool { return a.Warning != "" })
	if err == nil && warning >= 0 && !f.warned && f.cfg.Warns != nil { // after an error, it may be about a replica that is lost
		f.warned = true
		f.cfg.Warns(fmt.Sprintf("replica %s: %s", to[warning], answers[warning].Warning))
	}
	return groups, err
}

// processesOf returns [replica.Command.Processes] from the answers of some replicas to Open.
func processesOf(ids []string, answers []replica.Answer) (processes map[string]string) {
	for i, a := range answers {
		if a.Process == "" {
			continue
		}
		if processes == nil {
			processes = map[string]string{}
		}
		processes[ids[i]] = a.Process
	}
	return processes
}

// verdict returns the result of a command. A failure of the training itself takes precedence over the failure of a replica,
// unless a card is bad: that can cause any error in the others.
func (f *Fleet) verdict(to []string, answers []replica.Answer, errs []error) error {
	var fatal, badCard error
	var nonFinite *engine.NonFiniteError
	broken := &brokenError{}
	for i, id := range to {
		failed := answers[i].Failed
		switch {
		case errs[i] != nil:
			broken.lost, broken.err = append(broken.lost, id), errs[i]
		case failed == nil:
		case failed.BadCard:
			broken.lost, badCard = append(broken.lost, failed.Lost), errors.New(failed.Text)
		case failed.NonFinite != nil:
			if nonFinite == nil || failed.NonFinite.Step < nonFinite.Step {
				nonFinite = failed.NonFinite
			}
		case failed.Lost != "":
			if broken.err == nil {
				broken.err = errors.New(failed.Text)
			}
			switch {
			case slices.Contains(broken.lost, failed.Lost):
			case f.members.reachable(failed.Lost, f.generation):
				broken.links = append(broken.links, brokenLink{from: id, to: failed.Lost})
			default:
				broken.lost = append(broken.lost, failed.Lost)
			}
		case failed.Aborted:
			if broken.err == nil {
				broken.err = errors.New(failed.Text)
			}
		case failed.NoEnergy:
			fatal = engine.ErrNoEnergy
		case fatal == nil:
			fatal = &ReplicaError{id, failed.Text}
		}
	}
	slices.Sort(broken.lost)
	broken.lost = slices.Compact(broken.lost)
	switch {
	case badCard != nil:
		return &brokenError{lost: broken.lost, err: badCard}
	case nonFinite != nil:
		return nonFinite
	case fatal != nil:
		return fatal
	case broken.err != nil:
		return broken
	}
	return nil
}

// fetch gets the data that the lead of a group offered with its last answer.
func (f *Fleet) fetch(group int) ([]byte, error) {
	return pulled(f.members, f.leadOf(group), f.bulkKey(group))
}

func pulled(from members, id string, key transport.Key) ([]byte, error) {
	data, err := from.pull(id, key)
	if err != nil {
		return nil, &brokenError{lost: []string{id}, err: err}
	}
	return data, nil
}

// askLead sends a command to the lead of group 0, with x if it is given.
func (f *Fleet) askLead(cmd replica.Command, x ...[]byte) ([]byte, error) {
	if cmd.Bulk {
		if err := f.members.give(replica.BulkKey(f.generation, f.seq+1, 0), x[0]); err != nil {
			return nil, err
		}
		defer f.members.release()
	}
	if _, err := f.send(cmd, []string{f.leadOf(0)}, func() {}); err != nil {
		return nil, err
	}
	return f.fetch(0)
}

// placeShards assigns the shards to the live replicas, and writes the result to the store as a new generation.
func (f *Fleet) placeShards() (ids []string, err error) {
	from := -1
	if f.last != nil {
		from = f.last.Step
	}
	for {
		ids = f.members.alive()
		tokens := f.members.tokens()
		if len(ids) == 0 && f.cfg.Waits != nil {
			f.cfg.Waits(true)
			if err := f.members.waitFor(1); err != nil {
				return nil, err
			}
			f.cfg.Waits(false)
			continue
		}
		holders := f.place(ids)
		if holders == nil {
			where := "the start"
			if f.last != nil {
				where = fmt.Sprintf("the cut of step %d", f.last.Step)
			}
			return nil, fmt.Errorf("coordinator: no replica is left at step %d: start at least one to continue from %s", f.at, where)
		}
		generation, err := f.store.Open(holders, from)
		if lost, ok := errors.AsType[*goneError](err); ok { // they were still alive a moment ago
			for _, id := range lost.Replicas {
				f.members.drop(id, tokens[id])
			}
			continue
		}
		if err != nil {
			return nil, err
		}
		f.generation, f.holders, f.queue = generation, holders, nil
		f.tokens, f.passing, f.thetas.kept = tokens, passing{}, nil
		if f.job != nil {
			f.job.training.generation = generation
			from = f.job.training.at
		}
		f.members.setHolders(holders)
		if f.cfg.Opens != nil {
			f.cfg.Opens(from)
		}
		return ids, nil
	}
}
