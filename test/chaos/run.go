//go:build linux

package chaos

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// Experiment is trained while faults happen.
type Experiment struct {
	Name   string
	YAML   []byte
	Digest string // of its last cut, in a run without faults
	Dir    string // the folder of that run, which an export must equal; "" is not compared
}

// patience is how long an experiment may go without a step after all faults are over.
const patience = time.Minute

// Run trains the experiments in turn, repeatedly if necessary, until all faults have happened, and finishes the current one. The error
// lists everything that went wrong. say is called with a description of what happens.
func (c *Cluster) Run(ctx context.Context, experiments []Experiment, faults []Fault, say func(format string, args ...any)) (*Report, error) {
	r := c.newRun(experiments, say)
	defer r.leave()
	err := r.all(ctx, faults)
	if err != nil && r.watch != nil {
		err = fmt.Errorf("%w\n%s", errors.Join(err, r.unexpected()), r.history(ctx))
	}
	return r.report, err
}

// run is the state of Run.
type run struct {
	*Cluster
	experiments []Experiment
	say         func(format string, args ...any)
	report      *Report
	begun       int // the number of experiments that were started
	at          Experiment
	watch       *watch            // of the current experiment; nil: none
	evaluated   bool              // the replicas were seen to evaluate
	given       int               // the number of quotas that were set, each for another owner
	acked       map[string]uint32 // those that were acknowledged, by owner
}

func (c *Cluster) newRun(experiments []Experiment, say func(format string, args ...any)) *run {
	return &run{Cluster: c, experiments: experiments, report: &Report{}, acked: map[string]uint32{}, say: func(format string, args ...any) {
		say(time.Now().Format(time.TimeOnly)+" "+format, args...)
	}}
}

// all makes the faults happen, one after another.
func (r *run) all(ctx context.Context, faults []Fault) error {
	for i, f := range faults {
		await, suffer := func() error { return r.next(ctx, f.Gap) }, r.suffer
		if f.InEvaluation {
			await, suffer = func() error { return r.evaluates(ctx) }, r.sufferInEvaluation
		}
		if err := await(); err != nil {
			return err
		}
		r.say("%2d/%d %s", i+1, len(faults), f)
		if err := suffer(ctx, f); err != nil {
			return fmt.Errorf("fault %d, %s: %w", i+1, f.Kind, err)
		}
	}
	r.Network.Heal()
	return r.finish(ctx)
}

// history returns what the coordinators report about the current experiment.
func (r *run) history(ctx context.Context) string {
	ctx, cancel := context.WithTimeout(ctx, answers)
	defer cancel()
	events, err := r.client.Events(ctx, r.watch.name)
	if err != nil {
		return fmt.Sprintf("events of %s: %v", r.watch.name, err)
	}
	var b strings.Builder
	for _, e := range events.Items {
		fmt.Fprintf(&b, "%s %5d %-10s %s\n", e.At.Format("15:04:05.000"), e.Index, e.Reason, e.Text)
	}
	return b.String()
}

// leave stops watching the current experiment.
func (r *run) leave() {
	if r.watch != nil {
		r.watch.close()
		r.watch = nil
	}
}

// next waits for gap training steps, in the current experiment or, if that ends first, in the next one.
func (r *run) next(ctx context.Context, gap int) error {
	if r.watch == nil {
		if err := r.begin(ctx); err != nil {
			return err
		}
	}
	start := r.watch.present().exp.Step
	exp, err := r.watch.until(ctx, patience, func(e api.Experiment) bool { return api.Final(e.Phase) || e.Step >= start+uint64(gap) })
	if err != nil || !api.Final(exp.Phase) {
		return err
	}
	if err := r.finish(ctx); err != nil {
		return err
	}
	return r.next(ctx, gap)
}

// whole waits until all replicas are working on shards that a fresh start would put together, or the training has ended.
func (r *run) whole(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	tick := time.NewTicker(look)
	defer tick.Stop()
	for {
		exp := r.watch.present().exp
		if api.Final(exp.Phase) || exp.Evaluation != nil {
			return nil
		}
		replicas, err := r.client.Replicas(ctx, exp.Name)
		active := 0
		for _, replica := range replicas.Items {
			if replica.State == api.Active {
				active++
			}
		}
		all := len(r.replicaIDs())
		if err == nil && len(replicas.Items) == all && active == min(all, int(exp.Shards)) && freshlyPlaced(replicas.Items, int(exp.Shards)) {
			return nil
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("experiment %s: %d of %d replicas are there, %d at work on %d shards, as %+v: %w", exp.Name, len(replicas.Items), all, active, exp.Shards, replicas.Items, ctx.Err())
		case <-tick.C:
		}
	}
}

// begin submits the next experiment and waits until all replicas are working.
func (r *run) begin(ctx context.Context) error {
	r.at = r.experiments[r.begun%len(r.experiments)]
	r.begun++
	name := fmt.Sprintf("%s-%d", r.at.Name, r.begun)
	all := uint32(len(r.replicaIDs())) // with more replicas than shards, the others are standbys
	quick, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	if _, err := r.client.Submit(quick, api.Submit{Name: name, YAML: string(r.at.YAML), Replicas: all, MinReplicas: all}); err != nil {
		return err
	}
	r.say("experiment %s", name)
	r.watch = r.observe(ctx, name)
	if _, err := r.watch.until(ctx, patience, func(e api.Experiment) bool { return e.Step > 0 }); err != nil {
		return err
	}
	return r.whole(ctx)
}

// suffer makes a fault happen, and waits until it has ended and the cluster has recovered.
func (r *run) suffer(ctx context.Context, f Fault) error {
	struck := time.Now()
	whom, heal, err := r.strike(ctx, f)
	if err != nil {
		return err
	}
	if err := r.command(ctx, f.Hold); err != nil { // meanwhile the watch checks what happens
		return err
	}
	if slices.Contains(linkKinds, f.Kind) || slices.Contains(diskKinds, f.Kind) {
		if err := r.awaitNewSteps(ctx); err != nil {
			return fmt.Errorf("while it lasts: %w", err)
		}
	}
	if err := heal(); err != nil {
		return err
	}
	healed := time.Now()
	quick, cancel := context.WithTimeout(ctx, answers)
	defer cancel()
	if _, err := r.client.Reading(api.Linearizable).Experiment(quick, r.watch.name); err != nil {
		return fmt.Errorf("no answer %v after it was over: %w", answers, err)
	}
	answered := time.Since(healed)
	if err := r.remembered(ctx); err != nil {
		return err
	}
	if err := r.awaitNewSteps(ctx); err != nil {
		return err
	}
	longest, redone, took := r.watch.standstill(struck, time.Now())
	if err := r.whole(ctx); err != nil {
		return err
	}
	o := Outcome{Fault: f, Whom: whom, Standstill: longest, Answered: answered, Whole: time.Since(healed), Redone: redone, Again: took}
	r.report.add(o)
	r.say("      %s", o)
	if _, err := r.verify(ctx, r.client); err != nil {
		return err
	}
	return errors.Join(r.watch.faults(), r.unexpected())
}

// awaitNewSteps waits until the cluster has recovered: it has repeated the lost steps, and made new ones.
func (r *run) awaitNewSteps(ctx context.Context) error {
	high := r.watch.highest()
	_, err := r.watch.until(ctx, patience, func(e api.Experiment) bool { return api.Final(e.Phase) || e.Step > high+mended })
	return err
}

// command gives the coordinators one command after another for a time, and remembers those that were acknowledged.
func (r *run) command(ctx context.Context, hold time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, hold)
	defer cancel()
	for {
		r.given++
		owner := fmt.Sprintf("owner-%d", r.given)
		if _, err := r.client.PutQuota(ctx, owner, api.PutQuota{Experiments: uint32(r.given)}); err == nil {
			r.acked[owner] = uint32(r.given)
		}
		select {
		case <-ctx.Done():
			if errors.Is(ctx.Err(), context.DeadlineExceeded) { // hold is over
				return nil
			}
			return ctx.Err()
		case <-time.After(betweenCommands):
		}
	}
}

const betweenCommands = 250 * time.Millisecond

// remembered checks that the coordinators have done every command that they acknowledged, and have every experiment.
func (r *run) remembered(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, answers)
	defer cancel()
	sure := r.client.Reading(api.Linearizable)
	quotas, err := sure.Quotas(ctx)
	if err != nil {
		return err
	}
	experiments, err := sure.Experiments(ctx)
	if err != nil {
		return err
	}
	if len(experiments.Items) != r.begun {
		return fmt.Errorf("%d experiments were acknowledged, and there are %d", r.begun, len(experiments.Items))
	}
	has := map[string]uint32{}
	for _, q := range quotas.Items {
		has[q.Owner] = q.Experiments
	}
	for owner, limit := range r.acked {
		if has[owner] != limit {
			return fmt.Errorf("a limit of %d experiments was acknowledged for %s, and it is %d", limit, owner, has[owner])
		}
	}
	return nil
}

// mended is the number of new steps that show that the cluster has recovered.
const mended = 5

// finish waits for the end of the current experiment and compares it, on every coordinator, with the run without faults.
func (r *run) finish(ctx context.Context) error {
	if r.watch == nil {
		return nil
	}
	defer r.leave()
	exp, err := r.watch.until(ctx, patience, func(e api.Experiment) bool { return api.Final(e.Phase) })
	if err != nil {
		return err
	}
	if exp.Phase != api.Completed {
		return fmt.Errorf("experiment %s: %s: %s", exp.Name, exp.Phase, exp.Message)
	}
	if exp.Evaluation != nil && exp.Evaluation.State != api.Completed || exp.Evaluation == nil && r.evaluated {
		return fmt.Errorf("experiment %s: its evaluation is %+v, want it completed by the replicas", exp.Name, exp.Evaluation)
	}
	for _, co := range r.Coordinators {
		if err := r.agrees(ctx, co); err != nil {
			return fmt.Errorf("experiment %s: coordinator %s: %w", exp.Name, co.Name, err)
		}
	}
	if err := errors.Join(r.free(ctx), r.sameExport(ctx, exp.Evaluation != nil)); err != nil {
		return fmt.Errorf("experiment %s: %w", exp.Name, err)
	}
	r.report.finished(exp, r.watch)
	r.say("experiment %s: all %d steps, digest %.12s as without faults", exp.Name, exp.Steps, r.at.Digest)
	return errors.Join(r.watch.faults(), r.unexpected())
}

// free waits until all replicas ask for new work.
func (r *run) free(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	tick := time.NewTicker(look)
	defer tick.Stop()
	for {
		pool, err := r.client.Pool(ctx)
		free := map[string]bool{}
		for _, p := range pool.Items {
			free[p.ID] = p.Experiment == ""
		}
		busy := slices.DeleteFunc(r.replicaIDs(), func(id string) bool { return free[id] })
		if err == nil && len(busy) == 0 {
			return nil
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("it is over, and after %v replica %s asks for no other work: %w", patience, busy[0], errors.Join(err, ctx.Err()))
		case <-tick.C:
		}
	}
}

// agrees checks that a coordinator has the same last cut as the run without faults. A coordinator that was away may need some time, since
// it asks the others for missing parts.
func (r *run) agrees(ctx context.Context, co *Coordinator) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for {
		digest, err := r.verify(ctx, co.Client)
		if err == nil && digest != r.at.Digest {
			return fmt.Errorf("the digest of the last cut is %s, without faults it is %s", digest, r.at.Digest)
		}
		if err == nil {
			return nil
		}
		select {
		case <-ctx.Done():
			return err
		case <-time.After(look):
		}
	}
}

// verify downloads the last cut, checks every byte of it and counts its walkers. It returns the digest of its contents.
func (r *run) verify(ctx context.Context, client *api.Client) (digest string, err error) {
	fail := func(err error) (string, error) {
		return "", fmt.Errorf("experiment %s: last cut: %w", r.watch.name, err)
	}
	sure := client.Reading(api.Linearizable)
	before := r.watch.present().cut
	last, err := sure.LastCut(ctx, r.watch.name)
	if err != nil {
		return fail(err)
	}
	if int64(last.Step) < before {
		return fail(fmt.Errorf("it is of step %d, and that of step %d was acknowledged", last.Step, before))
	}
	digests := []string{last.Manifest}
	for _, p := range last.Parts {
		digests = append(digests, p.Digest)
	}
	defer client.KeepBlobs(ctx, digests)()
	blob := func(digest string) ([]byte, error) {
		var b bytes.Buffer
		_, err := client.Blob(ctx, digest, &b)
		return b.Bytes(), err
	}
	manifest, err := blob(last.Manifest)
	if err != nil {
		return fail(err)
	}
	cut, err := checkpoint.FromBlobs(manifest, func(_ string, sum [sha256.Size]byte) ([]byte, error) { return blob(hex.EncodeToString(sum[:])) })
	if err != nil {
		return fail(err)
	}
	entry, _, err := coordinator.Entry(*cut)
	if err != nil {
		return fail(err)
	}
	counted := entry.Conservation
	if counted != ledger.Conservation(last.Conservation) {
		return fail(fmt.Errorf("step %d: counted %+v, the coordinators say %+v", last.Step, counted, last.Conservation))
	}
	if counted.Labels != counted.Ladders*counted.Rungs || counted.Created-counted.Retired != counted.Live || counted.Live != counted.Labels || counted.Labels == 0 {
		return fail(fmt.Errorf("step %d: counted %+v", last.Step, counted))
	}
	return cut.Digest, nil
}
