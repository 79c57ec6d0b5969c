//go:build linux

package chaos

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file has the faults during the evaluation that follows a training.

// savedScans returns the scans in the checkpoint of an experiment's evaluation; 0 before and after it.
func savedScans(e api.Experiment) uint64 {
	if e.Evaluation == nil {
		return 0
	}
	return e.Evaluation.Scans
}

// evaluationDelay is the latency of the replicas' links between faults in an evaluation. A scan that two replicas share crosses four links,
// so a few hundred scans outlast the faults on a machine of any speed.
const evaluationDelay = 10 * time.Millisecond

// slowReplicas sets that latency, until the network is healed.
func (r *run) slowReplicas() {
	for _, replica := range r.Replicas {
		r.Network.Set(replica.Name, Any, Link{Delay: evaluationDelay})
		r.Network.Set(Any, replica.Name, Link{Delay: evaluationDelay})
	}
}

// evaluates waits until the evaluation of the current experiment has saved more scans.
func (r *run) evaluates(ctx context.Context) error {
	r.slowReplicas()
	if r.watch == nil {
		if err := r.begin(ctx); err != nil {
			return err
		}
	}
	before := savedScans(r.watch.present().exp)
	exp, err := r.watch.until(ctx, patience, func(e api.Experiment) bool { return api.Final(e.Phase) || savedScans(e) > before })
	if err == nil && api.Final(exp.Phase) {
		return fmt.Errorf("experiment %s is %s before a fault in its evaluation, want a longer one: %+v", exp.Name, exp.Phase, exp.Evaluation)
	}
	r.evaluated = true
	return err
}

// sufferInEvaluation makes a fault happen and undoes it. The next fault, or the end of the experiment, shows that the evaluation goes on.
func (r *run) sufferInEvaluation(ctx context.Context, f Fault) error {
	whom, heal, err := r.strike(ctx, f)
	if err != nil {
		return err
	}
	r.say("      %s, after %d scans", whom, savedScans(r.watch.present().exp))
	if err := errors.Join(r.command(ctx, f.Hold), heal()); err != nil {
		return err
	}
	r.slowReplicas() // undoing a fault of the network has healed all links
	return errors.Join(r.remembered(ctx), r.watch.faults(), r.unexpected())
}

// results are the metrics and the samples of a run.
type results struct {
	metrics map[string]any
	samples []datasets.Array
}

// readResults leaves out the name of the experiment, which both files contain.
func readResults(dir string) (r results, err error) {
	text, err := os.ReadFile(filepath.Join(dir, "evaluation.json"))
	if err != nil {
		return r, err
	}
	if err := json.Unmarshal(text, &r.metrics); err != nil {
		return r, err
	}
	delete(r.metrics, "name")
	r.samples, err = datasets.ReadNPZ(filepath.Join(dir, "samples.npz"))
	return r, err
}

// sameEvaluation returns an error unless the runs in two folders have the same results.
func sameEvaluation(got, want string) error {
	a, errA := readResults(got)
	b, errB := readResults(want)
	switch err := errors.Join(errA, errB); {
	case err != nil:
		return err
	case !reflect.DeepEqual(a.metrics, b.metrics):
		return fmt.Errorf("the evaluation is %v, and without faults %v", a.metrics, b.metrics)
	case !reflect.DeepEqual(a.samples, b.samples):
		return errors.New("the samples differ from those of the run without faults")
	}
	return nil
}
