package replica

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/replica/datafiles"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// Asker is where a replica requests work. [*api.Client] implements it.
type Asker interface {
	// Ask waits for work for a while; ok is false if there is none yet.
	Ask(ctx context.Context, a api.Ask) (work api.Assignment, ok bool, err error)
}

// PoolOptions are the options of Pool.
type PoolOptions struct {
	// Options are passed to Main for every experiment. URL, Token and, unless it is set, the user of Dial are set from the work. Patience
	// is how long no coordinator may answer; 0 is ten minutes.
	Options
	Coordinators Asker
	Experiment   string // the only one to work for; "": any, one after another
	Once         bool   // work for one experiment and end
	// Cache stores data files from the coordinators; nil: the cache of the user.
	Cache *datafiles.Cache

	main func(context.Context, Options) error // nil: run
}

const (
	poolPatience = 10 * time.Minute
	// workPatience is how long a replica waits for the leader of its experiment before it asks all coordinators for work again. They know
	// if the experiment is over, and otherwise send the replica back to it.
	workPatience = 2 * Lease
	// tokenPatience is how long a replica keeps trying if its token is refused, since a new token may not yet be known to all coordinators.
	tokenPatience = 2 * time.Second
	// renewEvery is how often a working replica renews its credential, and so learns whether its token has been revoked. The token may
	// expire long before a long training ends, which does not end the replica.
	renewEvery = 10 * time.Second
	// refuseFor is how long a replica avoids an experiment after it could not work for it.
	refuseFor = time.Minute
	// The pause before the next request after something went wrong; it doubles every time.
	firstPause, longestPause = 100 * time.Millisecond, 5 * time.Second
	// maxRefused limits the list of refused experiments in a request.
	maxRefused = 64
)

// Pool works for one experiment after another, as the coordinators say. It returns nil when the only experiment is done or cancelled, and with Once
// after the first. Otherwise the error says why it ends: [ErrPreempted] if ctx ended or people asked it to leave, [ErrTemporary] if no coordinator
// has answered for Patience, [ErrConfig] if they refuse the token or the request. If it works for only one experiment, it also ends with ErrConfig or
// [errIncompatible] if it cannot work for it, and with [errEnded] if the experiment failed. If it works for any experiment, it skips those that it
// cannot work for, and tries them again after a minute. Any failure to start that is not the network's counts as such the second time.
//
// If it ends with an error of an experiment, it tells the coordinators, which show it as an event. It also tells them of a bad card, which
// then gets no work for a while. If that card has failed at work, Pool ends, so that the process is started again; if it fails when it is
// opened, the other cards of the process work without it, if there are any.
//
// It also ends with errIncompatible if its program is older than that of the working replicas, which would always refuse it.
func Pool(ctx context.Context, o PoolOptions) error {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.main == nil {
		o.main = run // Pool names the replica in its error.
	}
	o.Patience = cmp.Or(o.Patience, poolPatience)
	p := pool{PoolOptions: o, failed: map[string]bool{}, ask: api.Ask{ID: o.ID, Incarnation: incarnation(), Experiment: o.Experiment, Platform: o.Version}}
	p.ask.Card = backend.CardName(o.Backend.Device)
	if o.process != nil {
		p.ask.Process, p.ask.Incarnation = o.process.name, o.process.incarnation
	}
	if p.Opened == nil {
		p.backends = new(backendCache)
	}
	if p.Cache == nil {
		p.Cache, _ = datafiles.UserCache() // without a cache, experiments with such data fail with an error
	}
	if c, is := p.Coordinators.(*api.Client); is && p.Cache != nil {
		c = c.AsReplica()
		cache := *p.Cache
		cache.Log = cmp.Or(cache.Log, p.Log)
		p.data = &data{cache: &cache, from: c, tell: func(ctx context.Context, what string) error {
			return c.Prepare(ctx, api.Preparing{ID: p.ask.ID, Incarnation: p.ask.Incarnation, What: what})
		}}
	}
	err := p.work(ctx)
	p.sayWhy(ctx, err)
	if p.backends != nil {
		err = errors.Join(err, p.backends.close())
	}
	if err != nil {
		return fmt.Errorf("replica %s: %w", o.ID, err)
	}
	return nil
}

type pool struct {
	PoolOptions
	ask     api.Ask
	refused map[string]time.Time // when each of ask.Refuses was refused
	failed  map[string]bool      // the uids of experiments whose last start has failed
	given   string               // name of the assigned experiment; "" while the replica asks for work
}

func (p *pool) work(ctx context.Context) error {
	wait := firstPause
	var cut time.Time // since when no message server can be reached; zero if one can
	for {
		p.given = ""
		work, err := p.next(ctx)
		if err == nil && !work.Done {
			p.given = work.Experiment
		}
		switch {
		case err != nil:
			return err
		case work.Done:
			return over(work)
		case work.ForeignNATS && !p.hasServerLogin():
			return fmt.Errorf("%w: the message servers do not belong to the coordinators: give credentials for them", ErrConfig)
		}
		p.Log.Info("works", "experiment", work.Experiment)
		begin := runclock.Now()
		err = p.countFailedStart(work.UID, p.train(ctx, work))
		if !errors.Is(err, errNoServer) {
			cut = time.Time{}
		} else if cut.IsZero() {
			cut = begin
		}
		switch {
		case errors.Is(err, errBadCard):
			return err
		case ctx.Err() != nil && err != nil:
			return ErrPreempted
		case errors.Is(err, errRevoked):
			return err
		case err == nil, errors.Is(err, ErrPreempted): // the experiment is over or paused, or no longer wants the replica
			if p.Once {
				return err
			}
		case cardErrorOf(err) != nil: // a new process would find the same
			p.Log.Error("the other cards work without this one", "error", err)
			p.sayWhy(ctx, err)
			p.refuse(work.UID, err)
		case errors.Is(err, ErrConfig), errors.Is(err, errIncompatible):
			if p.Once || p.Experiment != "" {
				return err
			}
			if old := outdated(err, p.Version); old != nil {
				return old
			}
			p.Log.Error("cannot work for an experiment, continues with others", "experiment", work.Experiment, "error", err)
			p.refuse(work.UID, err)
		case errors.Is(err, errNotStarted):
			p.Log.Warn("will try once more", "experiment", work.Experiment, "error", err)
		case errors.Is(err, errDamagedCache):
			p.Log.Warn("fetches the data again", "experiment", work.Experiment, "error", err)
		case errors.Is(err, errStuck), errors.Is(err, errTaken): // other work would end the same way
			return err
		case !cut.IsZero() && runclock.Since(cut) >= p.Patience:
			return err
		case errors.Is(err, ErrTemporary):
			p.Log.Warn("lost the coordinator", "experiment", work.Experiment, "error", err)
		default:
			return err
		}
		// Pause, since work that ends immediately would be assigned again immediately.
		if wait = min(2*wait, longestPause); runclock.Since(begin) > longestPause {
			wait = firstPause
		}
		if !pause(ctx, jitter(wait)) {
			return ErrPreempted
		}
	}
}

// countFailedStart returns the result of the work for an experiment, as an ErrConfig if its start has failed for the second time.
func (p *pool) countFailedStart(uid string, err error) error {
	switch failed := errors.Is(err, errNotStarted); {
	case failed && p.failed[uid]:
		err = fmt.Errorf("%w: %s", ErrConfig, strings.TrimPrefix(err.Error(), errNotStarted.Error()+": "))
	case failed:
		p.failed[uid] = true
		return err
	case errors.Is(err, ErrTemporary): // The network neither counts nor excuses.
		return err
	}
	delete(p.failed, uid)
	return err
}

// refuse records an experiment that the replica cannot work for. Coordinators show the reason to users.
func (p *pool) refuse(uid string, why error) {
	if p.refused == nil {
		p.refused = map[string]time.Time{}
	}
	p.refused[uid] = runclock.Now()
	p.ask.Refuses = append(p.ask.Refuses, uid)
	p.ask.Refuses = p.ask.Refuses[max(0, len(p.ask.Refuses)-maxRefused):]
	reasons := map[string]string{uid: p.reason(why)}
	for _, old := range p.ask.Refuses {
		if text, there := p.ask.Reasons[old]; there && old != uid && len(reasons) < api.MostReasons {
			reasons[old] = text
		}
	}
	p.ask.Reasons = reasons
}

// reason returns an error as coordinators show it.
func (p *pool) reason(why error) string {
	text := strings.TrimPrefix(why.Error(), ErrConfig.Error()+": ") // their message has it already
	return strings.ToValidUTF8(text[:min(len(text), api.MaxReason)], "")
}

// preparer takes reports of replicas that do not work yet. [*api.Client] implements it.
type preparer interface {
	Prepare(ctx context.Context, p api.Preparing) error
}

// sayWhy tells the coordinators the error with which the replica ends instead of working for its experiment. They know of incompatible
// replicas themselves.
func (p *pool) sayWhy(ctx context.Context, why error) {
	to, can := p.Coordinators.(preparer)
	if !can || why == nil || p.given == "" || errors.Is(why, ErrPreempted) || errors.Is(why, errIncompatible) || errors.Is(why, errRevoked) {
		return
	}
	if c, is := to.(*api.Client); is {
		to = c.AsReplica()
	}
	report := api.Preparing{ID: p.ask.ID, Incarnation: p.ask.Incarnation, Experiment: p.given, Failed: p.reason(why)}
	ctx = context.WithoutCancel(ctx) // Another replica may be ending the process.
	if bad := cardErrorOf(why); bad != nil {
		report.Failed = p.reason(bad)
		if p.ask.Card != "" {
			report.Card, report.Fault = p.ask.Card, api.CardBroken
			if bad.Hung {
				report.Fault = api.CardHung
			}
		}
	}
	ctx, cancel := runclock.WithTimeout(ctx, Lease)
	defer cancel()
	if err := to.Prepare(ctx, report); err != nil {
		p.Log.Warn("the coordinators do not know why this replica ends", "error", err)
	}
}

// reconsider allows experiments again that were refused a while ago, since the data may be there now. The reason is shown until the next try.
func (p *pool) reconsider() {
	p.ask.Refuses = slices.DeleteFunc(slices.Clone(p.ask.Refuses), func(uid string) bool {
		if runclock.Since(p.refused[uid]) < refuseFor {
			return false
		}
		delete(p.refused, uid)
		delete(p.ask.Reasons, uid)
		return true
	})
}

// next waits for work.
func (p *pool) next(ctx context.Context) (api.Assignment, error) {
	p.Status.waits("work")
	if p.backends != nil {
		p.ask.Device, p.ask.Platform = p.backends.describe(p.Version)
	}
	heard, wait := runclock.Now(), firstPause
	var denied time.Time // since when the token is refused; zero if it is not
	for {
		begin := runclock.Now()
		p.reconsider()
		work, ok, err := p.Coordinators.Ask(ctx, p.ask)
		switch {
		case ctx.Err() != nil:
			return work, ErrPreempted
		case err == nil && ok:
			return work, nil
		case err == nil:
			heard, denied = runclock.Now(), time.Time{}
			if heard.Sub(begin) > time.Second { // the answer came after a wait
				wait = firstPause
				continue
			}
		case has(err, api.Invalid) && strings.Contains(err.Error(), "unknown field"):
			return work, fmt.Errorf("%w: ask for work: %w: the coordinators are older than this replica, upgrade them first", ErrConfig, err)
		case has(err, api.Invalid):
			return work, fmt.Errorf("%w: ask for work: %w", ErrConfig, err)
		case !denied.IsZero() && runclock.Since(denied) > tokenPatience && has(err, api.Unauthorized, api.Forbidden):
			return work, fmt.Errorf("%w: ask for work: %w", errRefused, err)
		case untrusted(err): // a new process reads the file of authorities again, which may have been replaced
			return work, fmt.Errorf("%w: ask for work: %w: give --ca FILE with the authority of the coordinators; it is read at the start", ErrTemporary, err)
		case runclock.Since(heard) > p.Patience:
			return work, fmt.Errorf("%w for %v: ask for work: %w", ErrTemporary, p.Patience, err)
		default:
			p.Log.Warn("ask for work", "error", err)
			if !has(err, api.Unauthorized, api.Forbidden) {
				denied = time.Time{}
			} else if denied.IsZero() { // a new token may need a moment until it is known
				denied = runclock.Now()
			}
		}
		if !pause(ctx, jitter(wait)) {
			return work, ErrPreempted
		}
		wait = min(2*wait, longestPause)
	}
}

// has reports whether an error is from a coordinator and has one of the codes.
func has(err error, codes ...api.Code) bool {
	e, is := errors.AsType[*api.Error](err)
	return is && slices.Contains(codes, e.Code)
}

// untrusted reports whether every coordinator showed a certificate of an authority that the replica does not know.
func untrusted(err error) bool {
	_, is := errors.AsType[*tls.CertificateVerificationError](err)
	return is
}

func jitter(d time.Duration) time.Duration { return d/2 + rand.N(d/2) }

// hasServerLogin reports whether the replica has its own login for external message servers.
func (p *pool) hasServerLogin() bool { return p.Dial.Credentials != "" || p.Dial.User != "" }

// train works for one experiment.
func (p *pool) train(ctx context.Context, work api.Assignment) error {
	o := p.Options
	o.URL, o.Token, o.Patience = strings.Join(work.NATS, ","), work.Secret, min(o.Patience, workPatience)
	o.look = min(patience, p.Patience)
	o.last = p.Once
	o.Dial.Ordered = !work.ForeignNATS // The leader names its own server first, at which the replicas need no routes.
	if !p.hasServerLogin() {
		o.Dial.User, o.Dial.Secret = work.UID, work.Secret
	}
	if !strings.Contains(o.URL, "tls://") { // the message servers do not need certificates, only the coordinators may
		o.Dial.TLS = nil
	}
	o.Log = o.Log.With("experiment", work.Experiment)
	ctx, stop := p.renewing(ctx)
	defer stop()
	err := p.main(ctx, o)
	if cause := context.Cause(ctx); errors.Is(cause, errRevoked) {
		return cause
	}
	return err
}

// errRevoked ends a replica at work whose token has been revoked.
var errRevoked = fmt.Errorf("%w at work", errRefused)

// renewer renews the credential of a replica without requesting work. [*api.Client] implements it.
type renewer interface {
	Renew(ctx context.Context, id string, incarnation uint64) error
}

// renewing renews the credential regularly until stop is called. The context that it returns ends with errRevoked if the coordinators
// forbid that.
func (p *pool) renewing(ctx context.Context) (_ context.Context, stop func()) {
	r, can := p.Coordinators.(renewer)
	if !can {
		return ctx, func() {}
	}
	ctx, cancel := context.WithCancelCause(ctx)
	var done sync.WaitGroup
	done.Go(func() {
		failing := false
		for pause(ctx, renewEvery) {
			attempt, giveUp := runclock.WithTimeout(ctx, renewEvery)
			err := r.Renew(attempt, p.ask.ID, p.ask.Incarnation)
			giveUp()
			if has(err, api.Forbidden) {
				cancel(fmt.Errorf("%w: %w", errRevoked, err))
			} else if err != nil && !failing && ctx.Err() == nil { // the credential is valid for a day, so the work continues
				p.Log.Warn("renewing the credential failed", "error", err)
			}
			failing = err != nil
		}
	})
	return ctx, func() {
		cancel(nil)
		done.Wait()
	}
}

// over returns why a replica ends if there is no more work for it.
func over(work api.Assignment) error {
	switch work.Exit {
	case 0:
		return nil
	case 143:
		return fmt.Errorf("%w: %s", ErrPreempted, work.Reason)
	}
	return fmt.Errorf("%w: %s", errEnded, work.Reason)
}

// backendCache keeps a backend open for the next experiment that needs the same one. Only one goroutine may use it.
type backendCache struct {
	config backend.Config
	opened *backend.Backend // nil: none
}

// open returns the backend of a configuration. The cache closes it.
func (k *backendCache) open(ctx context.Context, cfg backend.Config, o backend.Options) (*backend.Backend, error) {
	if k.opened != nil && k.config == cfg {
		return k.opened, nil
	}
	if err := k.close(); err != nil {
		return nil, err
	}
	open := func() (*backend.Backend, error) { return backend.Open(ctx, cfg, o) }
	card := ""
	if o.Devices == nil && cfg.Kind != backend.CPU && cfg.Kind != backend.Go { // Devices find their hung cards themselves.
		card = backend.CardName(o.Device)
	}
	b, err := openInTime(card, open)
	if err != nil {
		return nil, err
	}
	k.config, k.opened = cfg, b
	return b, nil
}

func (k *backendCache) close() error {
	if k.opened == nil {
		return nil
	}
	b := k.opened
	k.opened = nil
	return b.Close()
}

// abandon leaves the backend open for good, since closing would wait for its programs.
func (k *backendCache) abandon() { k.opened = nil }

// describe returns the device and the platform for a registration; before a backend is open, only the program.
func (k *backendCache) describe(version string) (device, platform string) {
	if k.opened == nil {
		return "", version
	}
	f := k.opened.Fingerprint()
	return k.opened.Device(), Platform(version, f.String())
}
