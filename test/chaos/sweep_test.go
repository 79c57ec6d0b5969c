//go:build linux

package chaos

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// A sweep's command is killed. The next one loses all coordinators and gives up, as it was told. The third loses them for longer than its
// client's patience, and then a replica. In the end the sweep has the runs and the winner of an undisturbed one.
func TestASweepOutlivesItsCommandAndItsCoordinators(t *testing.T) {
	if os.Getenv("KELVIN_TEST_LONG") != "1" && os.Getenv("KELVIN_CHAOS") != "long" {
		t.Skip("waits through outages for a minute, want KELVIN_TEST_LONG=1")
	}
	t.Parallel()
	const runs = 12
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	dir := t.TempDir()
	must(os.WriteFile(filepath.Join(dir, "x.yaml"), []byte(strings.NewReplacer("STEPS", "50", "test_samples: 0", "test_samples: 20").Replace(ladder)), 0o644))
	cluster, err := Start(t.Context(), ClusterConfig{Dir: t.TempDir(), Programs: programs(t), Coordinators: 3, Replicas: 2})
	must(err)
	defer cluster.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 10*patience)
	defer cancel()
	log, err := os.Create(cluster.path("sweep.log"))
	must(err)
	defer log.Close()
	start := func(out string, flags ...string) *exec.Cmd {
		args := []string{"sweep", "x.yaml", "--set", "optimizer.lr=0.001,0.003,0.01,0.03", "--set", "seed=1,2,3", "--by", "loss", "--out", out}
		cmd := exec.CommandContext(ctx, filepath.Join(programs(t), "coordinator"), append(args, flags...)...)
		cmd.Dir, cmd.Stderr, cmd.Env = dir, log, append(os.Environ(), "GOMAXPROCS=1", "KELVIN_TOKEN="+cluster.token)
		cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
		must(cmd.Start())
		return cmd
	}
	await := func(what string, holds func() bool) {
		t.Helper()
		for !holds() {
			if ctx.Err() != nil {
				t.Fatalf("waited in vain for %s\n%s", what, cluster.Logs(30))
			}
			time.Sleep(time.Millisecond)
		}
	}
	awaitAnotherRun := func() {
		count := func() int {
			found, _ := filepath.Glob(filepath.Join(dir, "there", "[0-9]*"))
			return len(found)
		}
		before := count()
		await("a run", func() bool { return count() > before })
	}
	var urls []string
	for _, co := range cluster.Coordinators {
		urls = append(urls, co.URL)
	}
	everyCoordinator := func(do func(*Place) error) {
		for _, co := range cluster.Coordinators {
			must(do(co.Place))
		}
	}
	submit := []string{"--submit", "--server", strings.Join(urls, ",")}
	must(start("here").Wait())

	killed := start("there", submit...)
	awaitAnotherRun()
	must(killed.Process.Kill())
	_ = killed.Wait()

	impatient := start("there", append(submit, "--patience", "1s")...)
	awaitAnotherRun()
	everyCoordinator((*Place).Kill)
	_ = impatient.Wait()
	if _, err := os.Stat(filepath.Join(dir, "there", "best.yaml")); impatient.ProcessState.ExitCode() != 8 || !errors.Is(err, os.ErrNotExist) {
		t.Fatalf("%v, want the exit code 8 and no best.yaml\n%s", impatient.ProcessState, cluster.Logs(30))
	}
	everyCoordinator((*Place).Start)
	_, err = cluster.client.Experiments(ctx)
	must(err)

	patient := start("there", submit...)
	awaitAnotherRun()
	everyCoordinator((*Place).Kill)
	await("the note", func() bool {
		said, _ := os.ReadFile(log.Name())
		return strings.Contains(string(said), "waiting for the coordinators")
	})
	everyCoordinator((*Place).Start)
	awaitAnotherRun()
	must(errors.Join(cluster.Replicas[0].Kill(), cluster.Replicas[0].Start()))
	if err := patient.Wait(); err != nil {
		t.Fatalf("%v\n%s", err, cluster.Logs(30))
	}

	for i := 1; i <= runs; i++ {
		got, err := runlog.ReadRunInfo(filepath.Join(dir, "there", fmt.Sprintf("%02d", i)))
		want, also := runlog.ReadRunInfo(filepath.Join(dir, "here", fmt.Sprintf("%02d", i)))
		if must(errors.Join(err, also)); got.Digest != want.Digest {
			t.Errorf("run %d has the digest %s, want %s", i, got.Digest, want.Digest)
		}
	}
	must(sameFiles(filepath.Join(dir, "there"), filepath.Join(dir, "here"), "best.yaml"))
	if jobs, err := cluster.client.Experiments(ctx); err != nil || len(jobs.Items) != runs {
		t.Errorf("%d jobs, %v, want %d", len(jobs.Items), err, runs)
	}
}
