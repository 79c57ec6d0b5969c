//go:build linux

package chaos

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// upgradeFrom is the oldest revision whose coordinators can be replaced one after another.
const upgradeFrom = "e4d96bfa"

// An upgrade as in docs/operations/recovery.md, with the leader last. The coordinators have certificates, like those on several machines:
// the earlier revision does not know the user's secret, so without them all are replaced at once.
func TestRollingUpgrade(t *testing.T) {
	if os.Getenv("KELVIN_TEST_LONG") != "1" {
		t.Skip("builds the programs of an earlier revision and trains with them, want KELVIN_TEST_LONG=1")
	}
	before, after := programsOf(t, upgradeFrom), programs(t)
	long, short := strings.Replace(ladder, "STEPS", "4000", 1), strings.Replace(ladder, "STEPS", "300", 1)
	// The training of the earlier replicas ends with the digest of their revision. The next one has that of this version.
	t.Run("under a training", func(t *testing.T) {
		old, next := undisturbed(t, before, long), undisturbed(t, after, short)
		old.Dir, next.Dir = "", "" // the digests suffice
		upgradeCluster(t, before, []Experiment{old, next}, func(r *run) error { return r.replaceAll(t.Context(), after) })
	})
	// One coordinator goes back once in between. The result is the same as with this version in one process from the same cut.
	t.Run("in a pause", func(t *testing.T) {
		upgradeCluster(t, before, []Experiment{{Name: "ladder", YAML: []byte(long)}}, func(r *run) error { return r.upgrade(t.Context(), before, after) })
	})
}

// upgradeCluster starts a cluster with the programs of a folder, and calls upgrade with a run of some experiments.
func upgradeCluster(t *testing.T, programs string, experiments []Experiment, upgrade func(*run) error) {
	cluster, err := Start(t.Context(), ClusterConfig{Dir: t.TempDir(), Programs: programs, Coordinators: 3, Replicas: 4, Certificates: true})
	if err != nil {
		t.Fatal(err)
	}
	defer cluster.Close()
	r := cluster.newRun(experiments, t.Logf)
	defer r.leave()
	if err := upgrade(r); err != nil {
		t.Errorf("%v\n%s\n%s", err, r.history(t.Context()), cluster.Logs(30))
	}
}

// replaceAll replaces the coordinators during the first experiment, and the replicas before the second.
func (r *run) replaceAll(ctx context.Context, programs string) error {
	if err := r.begin(ctx); err != nil {
		return err
	}
	leader, followers, err := r.roles(ctx)
	if err != nil {
		return err
	}
	for _, co := range append(followers, leader) {
		if err := r.next(ctx, 100); err != nil {
			return err
		}
		if co == leader {
			if err := r.handOver(ctx, leader, followers[0]); err != nil {
				return err
			}
		}
		if err := r.replace(ctx, co, programs); err != nil {
			return err
		}
	}
	if exp := r.watch.present().exp; r.begun != 1 || api.Final(exp.Phase) {
		return fmt.Errorf("the training ended before all coordinators were replaced: step %d, %s", exp.Step, exp.Phase)
	}
	if err := r.finish(ctx); err != nil {
		return err
	}
	for _, replica := range r.Replicas {
		if err := exchange(replica, filepath.Join(programs, "replica")); err != nil {
			return err
		}
	}
	if err := r.begin(ctx); err != nil {
		return err
	}
	return r.finish(ctx)
}

// programsOf builds the programs of a revision.
func programsOf(t *testing.T, revision string) string {
	t.Helper()
	source, out := t.TempDir(), t.TempDir()
	script := `git -C "$(git rev-parse --show-toplevel)" archive "$1" | tar -x -C "$2"`
	if said, err := exec.CommandContext(t.Context(), "sh", "-c", script, "sh", revision, source).CombinedOutput(); err != nil {
		t.Fatalf("source of %s: %v\n%s", revision, err, said)
	}
	if err := buildFrom(t.Context(), source, out, nil, "-trimpath"); err != nil { // with which builds in different folders share Go's cache
		t.Fatalf("programs of %s: %v", revision, err)
	}
	return out
}

// upgrade begins a training, pauses it halfway, replaces all programs, and lets it finish.
func (r *run) upgrade(ctx context.Context, before, after string) error {
	if err := r.begin(ctx); err != nil {
		return err
	}
	if _, err := r.watch.until(ctx, patience, func(e api.Experiment) bool { return e.Step >= 500 }); err != nil {
		return err
	}
	if err := r.want(ctx, api.Pause, api.Paused); err != nil {
		return err
	}
	leader, followers, err := r.roles(ctx)
	if err != nil {
		return err
	}
	for _, to := range []string{after, before, after} { // the old version still works, since no new feature has been used yet
		if err := r.replace(ctx, followers[0], to); err != nil {
			return err
		}
	}
	if err := r.replace(ctx, followers[1], after); err != nil {
		return err
	}
	if err := r.handOver(ctx, leader, followers[0]); err != nil {
		return err
	}
	if err := r.replace(ctx, leader, after); err != nil {
		return err
	}
	if r.at.Digest, err = r.alone(ctx, filepath.Join(after, "coordinator")); err != nil {
		return err
	}
	for _, replica := range r.Replicas {
		if err := exchange(replica, filepath.Join(after, "replica")); err != nil {
			return err
		}
	}
	if err := r.want(ctx, api.Run, api.Running); err != nil {
		return err
	}
	return r.finish(ctx)
}

// alone continues the experiment in one process from its last cut, and returns the final digest.
func (r *run) alone(ctx context.Context, coordinator string) (digest string, err error) {
	dir := r.path("alone")
	for _, args := range [][]string{
		{"export", r.watch.name, "--out", dir, "--server", r.Coordinators[0].URL, "--ca", r.path("certs/ca.pem"), "--token-file", r.path("admin-token")},
		{"train", filepath.Join(dir, "experiment.yaml"), "--resume", "--out", dir, "--quiet"},
	} {
		if said, err := exec.CommandContext(ctx, coordinator, args...).CombinedOutput(); err != nil {
			return "", fmt.Errorf("chaos: coordinator %s: %w\n%s", args[0], err, said)
		}
	}
	info, err := runlog.ReadRunInfo(dir)
	return info.Digest, err
}

// want sets the desired state of the experiment, and waits for a phase.
func (r *run) want(ctx context.Context, desired, phase string) error {
	quick, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	if _, err := r.client.Patch(quick, r.watch.name, api.Patch{Desired: desired}, 0); err != nil {
		return err
	}
	_, err := r.watch.until(ctx, patience, func(e api.Experiment) bool { return e.Phase == phase })
	return err
}

// handOver makes another coordinator the leader.
func (r *run) handOver(ctx context.Context, from, to *Coordinator) error {
	ctx, cancel := context.WithTimeout(ctx, answers)
	defer cancel()
	for {
		leader, _, err := r.roles(ctx)
		if err != nil || leader != from {
			return err
		}
		if err := r.client.Lead(ctx, to.Name); err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("chaos: %s leads on, want %s: %w", from.Name, to.Name, ctx.Err())
		case <-time.After(look):
		}
	}
}

// exchange lets a place run another program.
func exchange(p *Place, program string) error {
	_, start, err := end(p)
	if err != nil {
		return err
	}
	p.Use(program)
	return start()
}

// replace restarts a coordinator with the program of a folder, and waits until it answers and the leader reports that all are healthy.
func (r *run) replace(ctx context.Context, co *Coordinator, programs string) error {
	if err := exchange(co.Place, filepath.Join(programs, "coordinator")); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for {
		members, err := co.Client.Members(ctx) // it answers by itself, too
		well := err == nil && len(members.Items) == len(r.Coordinators)
		for _, m := range members.Items {
			well = well && m.Healthy && m.Behind == 0
		}
		if well {
			r.say("%s runs %s", co.Name, programs)
			return nil
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("chaos: %s is not well with the program of %s: %+v: %w", co.Name, programs, members.Items, err)
		case <-time.After(look):
		}
	}
}
