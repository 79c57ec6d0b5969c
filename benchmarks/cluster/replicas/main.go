// Command replicas times the training steps of one experiment in one process without a coordinator, on one replica that has all shards, on
// replicas that are goroutines, and on replicas that are processes. All of them run from the start and take turns of some steps each, since
// the speed of a shared machine drifts; a ratio is the median over the turns. Both wall time and processor time are given, since other
// programs on the machine disturb the processor time less.
package main

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	_ "github.com/kelvin-ebm/kelvin/internal/cli/hugepages" // as Kelvin's programs
	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/offers"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// cases has the experiments and the number of their replicas: one for each shard, and one standby for the experiment that
// has one shard.
var cases = []struct {
	name     string
	sets     []string
	replicas int
}{
	{"1 shard", []string{"tempering.placement=ladder"}, 2},
	{"8 ranges of ladders", []string{"tempering.placement=ladder", "tempering.split=8"}, 8},
	{"8 rungs", []string{"tempering.rungs=8"}, 8},
}

const (
	// asReplica is the environment variable that makes this program a replica of the coordinator at its value.
	asReplica = "KELVIN_BENCH_REPLICA"
	// tokenVariable gives such a replica the token.
	tokenVariable = "KELVIN_BENCH_TOKEN"
)

// token keeps the other users of the machine from the message server.
var token = cmp.Or(os.Getenv(tokenVariable), rand.Text())

func main() {
	if url := os.Getenv(asReplica); url != "" {
		err := replica.Main(context.Background(), replica.Options{URL: url, Token: token, ID: os.Args[1], Build: offers.Replicated})
		if err != nil {
			fmt.Fprintln(os.Stderr, err)
		}
		os.Exit(replica.ExitCode(err))
	}
	turns := flag.Int("turns", 9, "turns of each, the first of which is not timed")
	steps := flag.Int("steps", 40, "training steps a turn")
	file := flag.String("experiment", "examples/replicas.yaml", "experiment; its loss must have chains")
	hidden := flag.Int("hidden", 64, "width of the network's two layers")
	chains := flag.Int("chains", 256, "ladders")
	threads := flag.Int("threads", 2, "threads of XLA in each process")
	only := flag.String("only", "", "experiments whose name holds this text")
	flag.Parse()
	fmt.Println("| experiment | replicas | no replica, ms per step (of processors) | one replica | goroutines | processes | one / none | goroutines / one | processes / one |")
	fmt.Println("|---|---|---|---|---|---|---|---|---|")
	for _, c := range cases {
		if !strings.Contains(c.name, *only) {
			continue
		}
		cfg, err := recipes.Load(*file, append(c.sets, fmt.Sprintf("tempering.chains=%d", *chains), fmt.Sprintf("model.hidden=[%d, %[1]d]", *hidden), fmt.Sprintf("backend={kind: xla:cpu, threads: %d}", *threads)))
		if err == nil {
			err = measure(c.name, cfg, c.replicas, *turns, *steps)
		}
		if err != nil {
			fmt.Fprintf(os.Stderr, "replicas: %s: %v\n", c.name, err)
			os.Exit(1)
		}
	}
}

// measure prints a row of the table.
func measure(name string, cfg *experiment.Config, replicas, turns, steps int) (err error) {
	ctx, cancel := context.WithCancelCause(context.Background())
	defer cancel(nil)
	yaml, err := experiment.Marshal(cfg)
	if err != nil {
		return err
	}
	dir, err := filepath.Abs(cfg.Dir)
	if err != nil {
		return err
	}
	exp, err := offers.Replicated(yaml, dir)
	if err != nil {
		return err
	}
	b, err := backend.Open(ctx, exp.Backend, backend.Options{})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, b.Close()) }()

	defer exp.Close()
	shared := exp
	shared.Close = nil // replicas of this process compile nothing twice, as in train

	alone, err := exp.Member(b, 0, nil, nil)
	if err != nil {
		return err
	}
	defer alone.Close()
	learners := []engine.Learner{alone}
	pids := make(chan int, replicas)
	for _, fleet := range []struct {
		replicas int
		process  bool
	}{{1, false}, {replicas, false}, {replicas, true}} {
		work := func(server *transport.Server, id string) error {
			return replica.Main(ctx, replica.Options{Server: server, Token: token, ID: id, Build: func([]byte, string) (replica.Experiment, error) { return shared, nil }, Opened: b})
		}
		var listen string
		if fleet.process {
			listen = "127.0.0.1:0"
			work = func(server *transport.Server, id string) error {
				cmd := exec.CommandContext(ctx, os.Args[0], id)
				share := fmt.Sprintf("GOMAXPROCS=%d", max(1, runtime.GOMAXPROCS(0)/replicas)) // as in train
				cmd.Env, cmd.Stderr = append(append([]string{share}, os.Environ()...), asReplica+"="+server.URL(), tokenVariable+"="+token), os.Stderr
				if err := cmd.Start(); err != nil {
					return err
				}
				pids <- cmd.Process.Pid
				return cmd.Wait()
			}
		}
		server, err := transport.StartServer(ctx, transport.ServerOptions{Listen: listen, Token: token})
		if err != nil {
			return err
		}
		var wait sync.WaitGroup
		defer func() {
			wait.Wait()
			server.Close()
		}()
		for i := range fleet.replicas {
			wait.Go(func() {
				if err := work(server, strconv.Itoa(i)); err != nil {
					cancel(err)
				}
			})
		}
		learner, err := coordinator.New(ctx, coordinator.Config{Server: server, Token: token, Experiment: replica.Offer{Experiment: yaml, Dir: dir},
			Layout: exp.Layout, Averaging: averaging.Config{}.WithDefaults(), Replicas: fleet.replicas, Steps: turns * steps, Every: []int{steps}})
		if err != nil {
			cancel(err)
			return err
		}
		defer learner.Close() // this ends the replicas
		learners = append(learners, learner)
	}
	programs := []int{os.Getpid()}
	for range replicas {
		programs = append(programs, <-pids)
	}
	times, busy := make([][]float64, len(learners)), make([][]float64, len(learners)) // ms a step, by turn
	for turn := range turns {
		for i, l := range learners {
			if turn == 0 {
				if err := l.Start(); err != nil {
					return err
				}
			}
			start, before := time.Now(), processors(programs)
			for range steps {
				if _, err := l.TrainStep(); err != nil {
					return err
				}
			}
			if turn > 0 {
				times[i] = append(times[i], float64(time.Since(start).Nanoseconds())/1e6/float64(steps))
				busy[i] = append(busy[i], (processors(programs)-before)/float64(steps))
			}
		}
	}
	var digests []string
	for _, l := range learners {
		cut, err := l.Cut()
		if err != nil {
			return err
		}
		digest, err := cut.Sum()
		if err != nil {
			return err
		}
		digests = append(digests, digest)
	}
	if len(slices.Compact(digests)) > 1 {
		return fmt.Errorf("digests without replicas, of one, of goroutines and of processes: %.12s, want them equal", digests)
	}
	fmt.Printf("| %s | %d", name, replicas)
	for i := range learners {
		fmt.Printf(" | %.2f (%.2f)", median(times[i]), median(busy[i]))
	}
	for i, to := range []int{0, 1, 1} {
		fmt.Printf(" | %.2f (%.2f)", ratio(times[i+1], times[to]), ratio(busy[i+1], busy[to]))
	}
	fmt.Println(" |")
	return nil
}

// processors returns the processor time of processes so far, in ms. Linux counts it in hundredths of a second.
func processors(pids []int) (ms float64) {
	for _, pid := range pids {
		stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid)) // a process that has ended counts as 0
		_, stat, _ = bytes.Cut(stat, []byte(") "))
		for i, field := range bytes.Fields(stat) {
			if ticks, err := strconv.Atoi(string(field)); err == nil && (i == 11 || i == 12) { // utime, stime
				ms += 10 * float64(ticks)
			}
		}
	}
	return ms
}

// ratio returns the median over the turns.
func ratio(of, to []float64) float64 {
	out := make([]float64, len(of))
	for i := range of {
		out[i] = of[i] / to[i]
	}
	return median(out)
}

func median(v []float64) float64 {
	v = slices.Sorted(slices.Values(v))
	return v[len(v)/2]
}
