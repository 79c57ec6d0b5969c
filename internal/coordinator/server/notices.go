package server

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// Notices is the notification config: it sets the webhooks for the ends and long waits of experiments. Only the operator of a coordinator can set it, so that no
// user can make a coordinator connect to an address of their choice.
type Notices struct {
	Targets []HookTarget
	Waiting time.Duration // after this time, an experiment that waits also causes a message; 0: never
	Life    time.Duration // how long a failed message is tried again; 0: 72 h
}

const (
	// usualLife is the default of Notices.Life: longer than a weekend.
	usualLife = 72 * time.Hour
	// firstRetry is the pause after the first failure. Each further pause is three times as long, up to maxRetry.
	firstRetry = 5 * time.Second
	maxRetry   = time.Hour
	// triesInTurn is how often a notice is tried before later ones go first, so that one that always fails cannot block a paused target.
	triesInTurn = 3
	// noticePause is the shortest time between two reads of the ledger.
	noticePause = 100 * time.Millisecond
)

// notifier sends notices while its coordinator leads. A notice stays in the ledger until all targets have received it, so that the next
// leader continues. If the leader changes just after a notice was sent, the target may receive it again, with the same ID.
type notifier struct {
	Notices
	ledger  Ledger
	log     *slog.Logger
	cluster string

	deliveries map[uint64]*delivery // by the index of their notices in the log
	states     []targetState        // by target
	results    chan sent
	warned     bool
	early      time.Time // first time that the ledger refused notices because some coordinators do not support them; zero: it did not
}

// targetState is what the leader knows of a target.
type targetState struct {
	busy      bool      // a message is being sent to it
	throttled int       // pauses that it has asked for since its last success
	paused    time.Time // it gets no message before this time
	gone      error     // its answer that it wants no more messages; nil otherwise
}

// delivery is a notice that is being delivered.
type delivery struct {
	ledger.Notice
	message  HookMessage
	tries    []attempts // by target
	reported bool       // there is an event about the failure
}

// attempts describes the delivery of one notice to one target.
type attempts struct {
	done   bool
	failed int
	next   time.Time
}

// sent is the result of an attempt.
type sent struct {
	*delivery
	target int
	err    error
}

func newNotifier(n Notices, l Ledger, log *slog.Logger) *notifier {
	n.Life = cmp.Or(n.Life, usualLife)
	return &notifier{Notices: n, ledger: l, log: log, deliveries: map[uint64]*delivery{}, states: make([]targetState, len(n.Targets)), results: make(chan sent, len(n.Targets))}
}

// lead delivers notices until the leadership, and with it ctx, ends.
func (p *notifier) lead(ctx context.Context) {
	var sending sync.WaitGroup
	defer sending.Wait()
	for {
		changed := p.ledger.Changed()
		next, err := p.look(ctx)
		if err != nil && ctx.Err() == nil {
			p.complain(err)
			next = time.Now().Add(retry)
		}
		for i := range p.Targets {
			if l := p.due(i); l != nil {
				p.states[i].busy = true
				sending.Go(func() { p.results <- sent{l, i, p.Targets[i].Send(ctx, l.message)} })
			}
		}
		var timer <-chan time.Time
		if !next.IsZero() {
			timer = time.After(time.Until(next))
		}
		select {
		case <-ctx.Done():
			return
		case <-changed:
		case <-timer:
		case r := <-p.results:
			p.states[r.target].busy = false
			p.note(ctx, r)
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(noticePause):
		}
	}
}

// upgradeGrace is how long an upgrade of the cluster may take before the log says that no notices are collected.
const upgradeGrace = time.Minute

// complain logs why there are no notices. While a cluster starts there are none for a moment.
func (p *notifier) complain(err error) {
	switch {
	case !errors.Is(err, ledger.ErrUnsupported):
		p.log.Warn("notices", "error", err)
	case p.early.IsZero():
		p.early = time.Now()
	case !p.warned && time.Since(p.early) > upgradeGrace:
		p.warned = true
		p.log.Warn("no webhook or program gets messages about experiments until all coordinators are upgraded", "error", err)
	}
}

// look reads new notices from the ledger, and gives up those that are too old. next is when it must run again even if nothing changes;
// zero: never.
func (p *notifier) look(ctx context.Context) (next time.Time, err error) {
	var waiting []ledger.Notice
	var waits []ledger.Wait
	on := false
	_, _, err = p.ledger.View(ctx, consensus.Leader, func(st *ledger.State) {
		waiting, on = st.Notices()
		waits = st.Waits()
		id, _, _ := st.Cluster()
		p.cluster = id.String()
	})
	if err != nil {
		return next, err
	}
	if !on {
		if len(p.Targets) == 0 {
			return next, nil
		}
		return next, p.apply(ctx, ledger.ID{}, ledger.Notify{On: true})
	}
	soonest := func(at time.Time) {
		if next.IsZero() || at.Before(next) {
			next = at
		}
	}
	if len(p.Targets) == 0 && len(waiting) > 0 && !p.warned {
		p.warned = true
		p.log.Warn("messages about experiments wait, and this coordinator has no --webhook or --hook: start all coordinators with the same flags", "notices", len(waiting))
	}
	now, there := time.Now(), map[uint64]bool{}
	for _, n := range waiting {
		there[n.Index] = true
		l := p.deliveries[n.Index]
		if l == nil {
			l = &delivery{Notice: n, message: p.write(n), tries: make([]attempts, len(p.Targets))}
			p.deliveries[n.Index] = l
		}
		if p.skipGone(ctx, l) {
			continue
		}
		if over := n.At.Add(p.Life); now.Before(over) {
			soonest(over)
		} else if err := p.giveUp(ctx, l); err != nil {
			return next, err
		}
		for i, t := range l.tries {
			for _, at := range []time.Time{t.next, p.states[i].paused} {
				if !t.done && at.After(now) {
					soonest(at)
				}
			}
		}
	}
	for index := range p.deliveries {
		if !there[index] {
			delete(p.deliveries, index)
		}
	}
	if p.Waiting == 0 || len(p.Targets) == 0 {
		return next, nil
	}
	for _, w := range waits {
		if due := w.Since.Add(p.Waiting); now.Before(due) {
			soonest(due)
			continue
		}
		text := fmt.Sprintf("since %s: %s", w.Since.UTC().Format("2006-01-02 15:04:05 UTC"), w.Why)
		if err := p.apply(ctx, w.Exp, ledger.ExpNote{Kind: ledger.WaitsEvent, Text: ledger.Clip(text)}); err != nil {
			return next, err
		}
	}
	return next, nil
}

// giveUp deletes a notice that is too old. If no coordinator has targets any more, it also stops the collection of notices.
func (p *notifier) giveUp(ctx context.Context, l *delivery) error {
	if len(p.Targets) == 0 {
		return p.apply(ctx, ledger.ID{}, ledger.Notify{})
	}
	p.say(ctx, l, fmt.Sprintf("%s: given up after %v", l.Phase, p.Life))
	return p.apply(ctx, ledger.ID{}, ledger.NoticeDelete{Index: l.Index})
}

// skipGone ends the delivery of a notice to the targets that want no more messages, and reports whether that has finished it.
func (p *notifier) skipGone(ctx context.Context, l *delivery) (finished bool) {
	for i, target := range p.states {
		if target.gone != nil && !l.tries[i].done {
			p.say(ctx, l, fmt.Sprintf("%s: not delivered to %s: %v", l.Phase, p.Targets[i].Name(), target.gone))
			finished = p.finish(ctx, l, i)
		}
	}
	return finished
}

// finish ends the delivery of a notice to a target. After the last target it deletes the notice, and returns true.
func (p *notifier) finish(ctx context.Context, l *delivery, target int) bool {
	l.tries[target].done = true
	if slices.ContainsFunc(l.tries, func(t attempts) bool { return !t.done }) {
		return false
	}
	if err := p.apply(ctx, ledger.ID{}, ledger.NoticeDelete{Index: l.Index}); err != nil && ctx.Err() == nil {
		p.log.Warn("a delivered message may be sent again", "error", err)
	}
	return true
}

// due returns the notice that a target should get now, usually the oldest; nil if there is none.
func (p *notifier) due(target int) (first *delivery) {
	now := time.Now()
	if state := p.states[target]; state.busy || state.gone != nil || state.paused.After(now) {
		return nil
	}
	turn := func(l *delivery) int { return l.tries[target].failed / triesInTurn }
	for _, l := range p.deliveries {
		if t := l.tries[target]; !t.done && !t.next.After(now) && (first == nil || cmp.Or(cmp.Compare(turn(l), turn(first)), cmp.Compare(l.Index, first.Index)) < 0) {
			first = l
		}
	}
	return first
}

// backoff returns the pause after a failure that follows some earlier ones.
func backoff(earlier int) time.Duration {
	pause := firstRetry
	for range earlier {
		pause = min(3*pause, maxRetry)
	}
	return pause
}

// note records the result of an attempt.
func (p *notifier) note(ctx context.Context, r sent) {
	t, target, name := &r.tries[r.target], &p.states[r.target], p.Targets[r.target].Name()
	switch {
	case r.err == nil:
		target.throttled = 0
		p.log.Info("message delivered", "experiment", r.Name, "phase", r.Phase, "target", name)
		if t.failed > 1 {
			p.say(ctx, r.delivery, fmt.Sprintf("%s: delivered to %s", r.Phase, name))
		}
		p.finish(ctx, r.delivery, r.target)
		return
	case ctx.Err() != nil:
		return
	case errors.Is(r.err, errHookGone):
		target.gone = r.err
		p.log.Error("this leader sends a target no more messages: remove or correct its --webhook", "target", name, "error", r.err)
		return
	}
	now, pause := time.Now(), backoff(t.failed)
	t.next = now.Add(pause + rand.N(pause/4)) // different pauses, so that not all failed messages are sent at the same moment
	if later, is := errors.AsType[*hookLaterError](r.err); is {
		rest := max(backoff(target.throttled), min(later.After, p.Life))
		target.throttled++
		pause = max(pause, rest)
		target.paused, t.next = now.Add(rest), now.Add(pause) // without jitter, so that the notice keeps its place
	}
	t.failed++
	p.log.Warn("message not delivered", "experiment", r.Name, "phase", r.Phase, "target", name, "error", r.err, "again in", pause)
	if t.failed > 1 && !r.reported { // a single failure needs no event
		r.reported = true
		p.say(ctx, r.delivery, fmt.Sprintf("%s: not delivered to %s yet: %v", r.Phase, name, r.err))
	}
}

// say adds an event about a notice to its experiment, unless that was deleted.
func (p *notifier) say(ctx context.Context, l *delivery, text string) {
	err := p.apply(ctx, l.Exp, ledger.ExpNote{Kind: "notice", Text: ledger.Clip(text)})
	if err != nil && !errors.Is(err, ledger.ErrNotFound) && ctx.Err() == nil {
		p.log.Warn("an event is lost", "experiment", l.Name, "text", text, "error", err)
	}
}

func (p *notifier) apply(ctx context.Context, exp ledger.ID, cmd ledger.Command) error {
	out, err := p.ledger.Apply(ctx, exp, cmd)
	return errors.Join(err, out.Err)
}

// news is the webhook payload: the JSON body of a notification.
type news struct {
	Type      string    `json:"type"` // "experiment." and the phase
	Timestamp time.Time `json:"timestamp"`
	Data      newsData  `json:"data"`
}

// newsData describes the experiment at the time of the notice.
type newsData struct {
	Cluster string            `json:"cluster"`
	Name    string            `json:"name"`
	UID     string            `json:"uid"`
	Owner   string            `json:"owner"`
	Labels  map[string]string `json:"labels"`
	Phase   string            `json:"phase"`
	Message string            `json:"message"`
	Step    uint64            `json:"step"` // step of the last checkpoint
	Steps   uint64            `json:"steps"`
}

// write converts a notice to a message. The ID is unique even if a cluster was restored from a backup, whose log reuses indices.
func (p *notifier) write(n ledger.Notice) HookMessage {
	labels := map[string]string{}
	for _, l := range n.Labels {
		labels[l.Key] = l.Value
	}
	body, err := json.Marshal(news{"experiment." + n.Phase.String(), n.At, newsData{
		Cluster: p.cluster, Name: n.Name, UID: n.Exp.String(), Owner: n.Owner, Labels: labels, Phase: n.Phase.String(), Message: strings.TrimSpace(n.Message), Step: n.Step, Steps: n.Steps,
	}})
	if err != nil {
		panic(err) // impossible: these are texts and numbers
	}
	return HookMessage{ID: fmt.Sprintf("%s-%d-%d", n.Exp, n.Index, n.At.UnixMilli()), Body: body}
}
