package cli

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// program is the coordinator in a process of its own, as signals and child replicas need it.
type program struct {
	*exec.Cmd
	log   string // the file with its output
	ended chan struct{}
}

func startProgram(t *testing.T, env []string, args ...string) *program {
	t.Helper()
	p := &program{Cmd: exec.Command("coordinator", args...), log: filepath.Join(t.TempDir(), "log"), ended: make(chan struct{})}
	log, err := os.Create(p.log)
	must(t, err)
	defer log.Close()
	p.Stdout, p.Stderr, p.Env = log, log, append(os.Environ(), env...)
	must(t, p.Start())
	go func() {
		defer close(p.ended)
		_ = p.Wait() // see ends
	}()
	t.Cleanup(func() {
		_ = p.Process.Kill() // it may have ended
		<-p.ended
	})
	return p
}

func (p *program) output() string {
	text, _ := os.ReadFile(p.log) // startProgram has made it
	return string(text)
}

// ends waits for the end with an exit code, and returns the output.
func (p *program) ends(t *testing.T, code int) string {
	t.Helper()
	<-p.ended
	if got := p.ProcessState.ExitCode(); got != code {
		t.Fatalf("%v: exit code %d, want %d\n%s", p.Args, got, code, p.output())
	}
	return p.output()
}

// until waits for something that must happen while the process runs.
func (p *program) until(t *testing.T, what string, happened func() bool) {
	t.Helper()
	for late := time.After(2 * time.Minute); !happened(); {
		select {
		case <-time.After(2 * time.Millisecond):
		case <-p.ended:
			t.Fatalf("%v has ended before %s\n%s", p.Args, what, p.output())
		case <-late:
			t.Fatalf("%v: still waiting for %s\n%s", p.Args, what, p.output())
		}
	}
}

// killChild kills one of the processes that it has started.
func (p *program) killChild(t *testing.T) {
	t.Helper()
	files, err := filepath.Glob("/proc/[0-9]*/stat")
	must(t, err)
	for _, file := range slices.Backward(files) {
		stat, _ := os.ReadFile(file) // the process may have ended
		_, rest, _ := bytes.Cut(stat, []byte(") "))
		if fields := strings.Fields(string(rest)); len(fields) > 1 && fields[1] == strconv.Itoa(p.Process.Pid) {
			pid, _ := strconv.Atoi(filepath.Base(filepath.Dir(file))) // it is a number
			must(t, syscall.Kill(pid, syscall.SIGKILL))
			return
		}
	}
	t.Fatalf("%v has no child\n%s", p.Args, p.output())
}

var tasksLine = regexp.MustCompile(`tasks done by each replica: \[([\d ]+)\]`)

// tasksIn returns the tasks that each replica has done, according to the output of a command.
func tasksIn(t *testing.T, output string) (tasks []int, sum int) {
	t.Helper()
	found := tasksLine.FindStringSubmatch(output)
	if found == nil || strings.Contains(output, "does not help") {
		t.Fatalf("the replicas have not all helped\n%s", output)
	}
	for _, field := range strings.Fields(found[1]) {
		n, _ := strconv.Atoi(field) // it is a number
		tasks, sum = append(tasks, n), sum+n
	}
	return tasks, sum
}

// checkShares fails unless each of so many replicas has done at least half of its share.
func checkShares(t *testing.T, output string, replicas int) {
	t.Helper()
	if tasks, sum := tasksIn(t, output); len(tasks) != replicas || sum == 0 || 2*replicas*slices.Min(tasks) < sum {
		t.Errorf("tasks %v, want at least half of its share for each of %d replicas", tasks, replicas)
	}
}

func sameFiles(t *testing.T, want, got string) {
	t.Helper()
	a, err := os.ReadFile(want)
	must(t, err)
	b, err := os.ReadFile(got)
	must(t, err)
	if !bytes.Equal(a, b) {
		t.Errorf("%s differs from %s", got, want)
	}
}

func sameResults(t *testing.T, want, got string) {
	t.Helper()
	for _, name := range []string{runs.EvaluationFile, "samples.npz"} {
		sameFiles(t, filepath.Join(want, name), filepath.Join(got, name))
	}
	if _, err := os.Stat(filepath.Join(got, runs.CheckpointFile)); err == nil {
		t.Errorf("%s is left in %s", runs.CheckpointFile, got)
	}
}

// For every recipe, the evaluation and the samples are the same on one replica and on four, after the loss of a replica, and after SIGTERM
// with --resume.
func TestReplicasEvaluateAndSampleEveryRecipe(t *testing.T) {
	testlength.Heavy(t)
	kinds := []runKind{
		{name: "a family without a ladder", format: "fasta", cells: 12, data: ", alphabet: protein, duplicates: keep, reweight: 0, split: random", steps: 10,
			experiment: "model: {kind: pairwise}\noptimizer: {centre: true, lr: 0.02}\ntempering: {rungs: 1, chains: 32}"}, // too weak for subfamilies
		{name: "two layers", format: "csv", cells: 4, data: ", states: binary", steps: 10, experiment: "model: {kind: rbm, hidden_units: 30}\ntempering: {rungs: 3, chains: 16}"},
		{name: "rungs that adapt", format: "npz", cells: 16, noise: 0.15, steps: 10,
			experiment: "model: {hidden: [8]}\ntempering: {path: noise, covariance: separable, sigma_min: 0.03, rungs: 3, chains: 16}"},
	}
	for _, r := range recipeCases {
		kinds = append(kinds, r.runKind)
	}
	for _, kind := range kinds {
		t.Run(kind.name, func(t *testing.T) {
			r := &featureRun{runKind: kind, inputs: t.TempDir(), dir: filepath.Join(t.TempDir(), "one")}
			conditional := strings.Contains(kind.data, "context")
			if conditional { // for many batches of test rows
				r.rows = 2500
			}
			r.writeInputs(t)
			settings := []string{"--set", "tempering.split=4", "--set", "evaluate.scans=126", "--set", "evaluate.measure=150", "--set", "evaluate.budget=0"}
			sample := []string{"sample", "--run", r.dir, "--samples", "64", "--burn", "14"}
			if kind.withoutChains {
				settings, sample = []string{"--set", "train.split=4"}, sample[:len(sample)-2]
			}
			switch { // without a ladder, an evaluation needs many parts to be long enough for the faults
			case conditional && kind.withoutChains:
				settings = append(settings, "--set", "evaluate.samples=2000", "--set", "data.test_fraction=0.8", "--set", "sampler.steps=200")
			case conditional:
				settings = []string{"--set", "tempering.split=4", "--set", "evaluate.samples=2000", "--set", "data.test_fraction=0.8", "--set", "evaluate.budget=0"}
			case kind.withoutChains:
				settings = append(settings, "--set", "evaluate.samples=200000", "--set", "sampler.steps=100")
			}
			if kind.name == "table" || kind.name == "conditional" { // a discarded network would leave no ladders to share
				settings = append(settings, "--set", "train.patience=0")
			}
			if kind.format == "fasta" { // with subfamilies, the lead alone would run chains from training rows
				sample = append(sample, "--starts", "reference")
			}
			train := func(dir string, flags ...string) *program {
				return startProgram(t, nil, slices.Concat([]string{"train", r.file(), "--out", dir, "--set", "train.cut_every=10ms"}, settings, flags)...)
			}
			processes := func(n int) []string { return []string{"--replicas", fmt.Sprint(n), "--spawn", "process"} }
			train(r.dir).ends(t, 0)

			four := filepath.Join(t.TempDir(), "four")
			output := train(four, processes(4)...).ends(t, 0)
			sameResults(t, r.dir, four)
			checkShares(t, output, 4)
			if !conditional { // which has no samples without contexts
				alone, shared := filepath.Join(t.TempDir(), "alone.npz"), filepath.Join(t.TempDir(), "shared.npz")
				succeeds(t, append(sample, "--out", alone)...)
				checkShares(t, startProgram(t, nil, append(sample, "--out", shared, "--replicas", "4")...).ends(t, 0), 4)
				sameFiles(t, alone, shared)
			}

			faulty := filepath.Join(t.TempDir(), "faulty")
			saved := func() int { return sampling.SavedScans(filepath.Join(faulty, runs.CheckpointFile)) }
			p := train(faulty, processes(4)...)
			p.until(t, "a checkpoint of the evaluation", func() bool { return saved() > 0 })
			p.killChild(t)
			p.until(t, "the loss", func() bool { return strings.Contains(p.output(), "is lost, and the others do its work") })
			before := saved()
			p.until(t, "the next checkpoint", func() bool { return saved() > before })
			must(t, p.Process.Signal(syscall.SIGTERM))
			p.ends(t, 130)
			if output := train(faulty, append(processes(2), "--resume")...).ends(t, 0); !strings.Contains(output, "the evaluation continues from") {
				t.Errorf("the evaluation has not resumed\n%s", output)
			}
			sameResults(t, r.dir, faulty)
		})
	}
}

// Samples of one label, also by a descent, do not depend on the replicas, and a descent continues from its checkpoint.
func TestReplicasSampleLabelsAndDescents(t *testing.T) {
	testlength.Heavy(t)
	dir := t.TempDir()
	in := func(name string) string { return filepath.Join(dir, name) }
	x, labels := make([]float64, 40*16), make([]int32, 40)
	for i := range x {
		labels[i/16] = int32(i / 16 % 2)
		x[i] = float64(labels[i/16]) + float64(i*i%17)/50
	}
	file, err := os.Create(in("x.npz"))
	must(t, err)
	must(t, datasets.WriteNPZ(file, []datasets.Array{{Name: "x", Shape: []int{40, 4, 4}, Data: x}, {Name: "y", Shape: []int{40}, Data: labels}}))
	must(t, file.Close())
	must(t, os.WriteFile(in("x.yaml"), []byte(`data: {dataset: npz, path: x.npz, array: x, labels: y}
model: {hidden: [8], num_classes: 2}
tempering: {path: noise, covariance: separable, sigma_min: 0.03, rungs: 3, chains: 8}
train: {steps: 4, batch: 8}
evaluate: {samples: 16, scans: 2, measure: 2, figures: false}
backend: go
`), 0o600))
	succeeds(t, "train", in("x.yaml"), "--out", in("run"), "-q")
	sample := func(out string, replicas int, flags ...string) *program {
		return startProgram(t, nil, append([]string{"sample", "--run", in("run"), "--label", "1", "--out", in(out), "--replicas", fmt.Sprint(replicas)}, flags...)...)
	}
	for _, flags := range [][]string{{"--samples", "32", "--burn", "6", "--gap", "2"}, {"--samples", "1000", "--quick"}} {
		sample("one.npz", 1, flags...).ends(t, 0)
		checkShares(t, sample("four.npz", 4, flags...).ends(t, 0), 4)
		sameFiles(t, in("one.npz"), in("four.npz"))
	}

	many := []string{"--samples", "20000", "--quick", "--checkpoint-every", "10ms", "--resume"}
	succeeds(t, "sample", "--run", in("run"), "--label", "1", "--out", in("whole.npz"), "--samples", "20000", "--quick")
	p := sample("resumed.npz", 2, many...)
	p.until(t, "a checkpoint", func() bool { return sampling.SavedScans(in("resumed.npz.checkpoint")) > 0 })
	must(t, p.Process.Signal(syscall.SIGTERM))
	p.ends(t, 130)
	if _, tasks := tasksIn(t, sample("resumed.npz", 3, many...).ends(t, 0)); tasks*256 >= 20000 {
		t.Errorf("%d descents of 256 after the interruption, want fewer than all", tasks)
	}
	sameFiles(t, in("whole.npz"), in("resumed.npz"))
}

const longEvaluation = `data: {dataset: two_moons, samples: 100}
model: {kind: mlp, hidden: [4]}
tempering: {rungs: 3, chains: 8, split: 2}
train: {steps: 4, cut_every: 100ms}
evaluate: {samples: 16, scans: 6, measure: 100000000, budget: 0, figures: false}
backend: go
`

// Attempts of a Slurm job that only evaluate are requeued, and each continues where the last one has ended.
func TestAnEvaluationIsProgressForSlurm(t *testing.T) {
	testlength.Heavy(t)
	dir := t.TempDir()
	in := func(name string) string { return filepath.Join(dir, name) }
	must(t, os.WriteFile(in("x.yaml"), []byte(longEvaluation), 0o600))
	must(t, os.WriteFile(in("squeue"), []byte("#!/bin/sh\ncase \"$*\" in *%L*) echo 10:00:00 ;; *) echo RUNNING None ;; esac\n"), 0o700))
	must(t, os.WriteFile(in("scontrol"), []byte("#!/bin/sh\n"), 0o700))
	saved := func() int { return sampling.SavedScans(filepath.Join(in("run"), runs.CheckpointFile)) }
	for range 2 {
		before := saved()
		p := startProgram(t, []string{"SLURM_JOB_ID=7", "PATH=" + dir + ":" + os.Getenv("PATH")}, "run", in("x.yaml"), "--out", in("run"))
		p.until(t, "a checkpoint", func() bool { return saved() > before })
		must(t, p.Process.Signal(syscall.SIGUSR1))
		output := p.ends(t, 130)
		if !strings.Contains(output, "job 7 is requeued") || before > 0 && !strings.Contains(output, fmt.Sprintf("continues from %d scans", before)) {
			t.Errorf("after %d scans:\n%s", before, output)
		}
	}
}

// A task of a launcher works again after it was started again, and after it has stood still for longer than its lease.
func TestATaskOfASamplingComesBack(t *testing.T) {
	testlength.Heavy(t)
	dir := t.TempDir()
	in := func(name string) string { return filepath.Join(dir, name) }
	must(t, os.WriteFile(in("x.yaml"), []byte(longEvaluation), 0o600))
	succeeds(t, "train", in("x.yaml"), "--out", in("run"), "--set", "evaluate.measure=2", "-q")
	task := func(rank string) *program {
		env := []string{"WORLD_SIZE=2", "LOCAL_WORLD_SIZE=2", "RANK=" + rank, "LOCAL_RANK=" + rank}
		return startProgram(t, env, "sample", "--run", in("run"), "--burn", "2", "--time", "1h", "--replicas", "2", "--checkpoint-every", "100ms", "--out", in("x.npz"))
	}
	lead, other := task("0"), task("1")
	says := func(text string, times int) {
		t.Helper()
		lead.until(t, text, func() bool { return strings.Count(lead.output(), text) >= times })
	}
	lead.until(t, "a checkpoint", func() bool { return sampling.SavedScans(in("x.npz.checkpoint")) > 0 })
	must(t, other.Process.Kill())
	says("replica 1 is lost", 1)
	other = task("1")
	says("replica 1 joins", 1)
	must(t, other.Process.Signal(syscall.SIGSTOP))
	says("replica 1 is lost", 2)
	must(t, other.Process.Signal(syscall.SIGCONT))
	says("replica 1 joins", 2)
	must(t, lead.Process.Signal(syscall.SIGTERM))
	tasksIn(t, lead.ends(t, 130))
	other.ends(t, 0)
}
