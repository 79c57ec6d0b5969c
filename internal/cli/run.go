package cli

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net/url"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cli/process"
	"github.com/kelvin-ebm/kelvin/internal/cluster/runjob"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/launch"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// task is one of the processes of `coordinator run`.
type task struct {
	opts     runs.Options
	network  string
	patience time.Duration
	place    launch.Place
	stderr   io.Writer

	saveBefore time.Duration  // the job's time limit; 0: see margin
	leader     *launch.Leader // nil unless this is task 0 of several
	firstStep  int            // that was saved when this attempt began
	firstScans int            // of the evaluation, likewise
	requeue    func() error   // requeues the job, only once
	requeued   atomic.Bool    // requeue was called, which changes the job's state in Slurm
}

func newRunCommand() *cobra.Command {
	var t task
	var b backendFlags
	var detail detailFlags
	var link console.LinkSpeedFlag
	cmd := &cobra.Command{
		Use:   "run FILE",
		Short: "Train an experiment on the tasks of srun, mpirun or torchrun",
		Long: `Train an experiment on all tasks that srun, mpirun or torchrun starts with this command; without them, in this process.
Each task is a replica with a GPU of its own. Task 0 also leads, and writes the same folder as ` + "`coordinator train`" + `, which
all nodes must share. The command starts the run or resumes it, and leaves a complete run as it is. A new run that sets no
shards gets up to one for each task.

SIGUSR1, SIGUSR2, SIGTERM, SIGHUP and Ctrl-C save the run and end all tasks. So does a task that cannot work or stays
missing. A Slurm job that has saved new steps, or new scans of the evaluation, is requeued shortly before its time limit,
after SIGUSR1 or SIGUSR2, and after the loss of a task.`,
		Example: `  srun coordinator run two-moons.yaml --out runs/moons
  mpirun -n 4 coordinator run two-moons.yaml
  torchrun --nproc-per-node 4 --no-python coordinator run two-moons.yaml`,
		Args: console.ExactlyOneFile,
	}
	sets := console.AddSetFlag(cmd)
	cmd.Flags().StringVar(&t.opts.Out, "out", "", "the run's folder (default runs/<name>)")
	cmd.Flags().BoolVar(&t.opts.KeepData, "keep-data", false, "copy the data into the run's folder, so that it is complete; unused columns get placeholders")
	cmd.Flags().Var(experiment.Duration(&t.patience, 10*time.Minute), "patience", "how long a task may be missing, at the start or later")
	cmd.Flags().StringVar(&t.network, "interface", "", "`name` of the network interface on which task 0 listens, such as ib0 (default: all; on one node loopback)")
	cmd.Flags().Var(experiment.Duration(&t.saveBefore, 0), "save-before", "how long before a Slurm job's time limit the run is saved and requeued (default: 2m, at most a quarter of its time)")
	link.Add(cmd, console.LinkSpeedForLayout)
	detail.add(cmd)
	b.add(cmd)
	b.addParams(cmd, "the first weights of a new run")
	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		ctx, stop := launch.Warned(cmd.Context())
		defer stop()
		again := make(chan os.Signal, 1)
		signal.Notify(again, syscall.SIGTERM) // Slurm and a launcher inside its job may both send it: the second must not kill
		signal.Notify(again, syscall.SIGPIPE) // a launcher may end, and close the output, before the run is saved
		defer signal.Stop(again)
		if t.opts.LinkSpeed, err = link.Parse(); err != nil {
			return err
		}
		cfg, _, err := console.Loading{Trains: true, Out: t.opts.Out, Resume: true}.Load(cmd, args[0], *sets)
		if err != nil {
			return err
		}
		if err := b.override(cfg); err != nil {
			return err
		}
		if t.patience <= 0 {
			return console.FlagErrorf("--patience", "%v, want more than 0", t.patience)
		}
		if cmd.Flags().Changed("save-before") && t.saveBefore <= 0 {
			return console.FlagErrorf("--save-before", "%v, want more than 0", t.saveBefore)
		}
		t.stderr = cmd.ErrOrStderr()
		o := &t.opts
		if o.Show, err = detail.show(t.stderr); err != nil {
			return err
		}
		o.Out, o.Params, o.StartOrResume = cmp.Or(o.Out, "runs/"+cfg.Name), b.params, true
		o.Command, o.Version = append([]string{"coordinator", "run"}, commandArgs(cmd, args)...), replica.Version()
		o.Backend, o.Progress = b.options(t.stderr), t.stderr
		if err := t.findPlace(cfg.Backend.Kind); err != nil {
			return err
		}
		process.LimitLargeGarbage()
		t.firstStep, t.firstScans, t.requeue = t.saved().Steps, t.savedScans(), sync.OnceValue(t.requeueNow)
		if t.place.Rank > 0 {
			return t.follow(ctx)
		}
		summary, err := t.lead(ctx, cfg)
		if err != nil {
			return err
		}
		return printSummary(cmd, summary)
	}
	return cmd
}

// say writes a line for the user. Errors are ignored: a launcher may close the output of a task that still has to save.
func (t *task) say(format string, args ...any) { _ = console.Printf(t.stderr, format+"\n", args...) }

func (t *task) launchOptions() launch.Options {
	return launch.Options{Dir: t.opts.Out, Place: t.place, Interface: t.network, Patience: t.patience, Say: t.say}
}

// findPlace finds out which task this is, and takes its GPUs unless only task 0 can tell which those are. kind is that of the backend.
func (t *task) findPlace(kind string) (err error) {
	if t.place, err = launch.Find(os.Getenv); err != nil {
		return console.UsageError{Err: err}
	}
	if kind == backend.Auto || kind == backend.CUDA {
		t.opts.Backend.Devices = t.place.JointCards()
	}
	if t.place.Launcher == "" {
		if n, _ := strconv.Atoi(os.Getenv("SLURM_NTASKS")); n > 1 {
			t.say("the job has %d tasks, and only this process trains: put srun before the command", n)
		}
		return nil
	}
	if t.place.Rank == 0 {
		t.place.Local = max(t.place.Local, 0)
	}
	if t.place.Local < 0 {
		return nil
	}
	return t.takeGPU()
}

// takeGPU takes the GPU for the task's rank on its node, unless it has several of its own, and says which.
func (t *task) takeGPU() error {
	if t.opts.Backend.Devices != nil {
		t.sayWhere(", GPUs " + strings.Join(backend.Cards(), ", "))
		return nil
	}
	cards := len(backend.Cards())
	_, chosen := os.LookupEnv("CUDA_VISIBLE_DEVICES") // a single card may then be another one for each task
	card, err := t.place.TakeGPU()
	if err != nil {
		return err
	}
	if t.place.Local >= cards && (cards > 1 || cards == 1 && !chosen) {
		t.say("task %d shares GPU %s: its node has more tasks than its %d %s", t.place.Rank, card, cards, console.Plural(cards, "GPU"))
	} else if card != "" {
		t.sayWhere(", GPU " + card)
	} else {
		t.sayWhere("")
	}
	return nil
}

// sayWhere says on which host the task runs, followed by its cards.
func (t *task) sayWhere(cards string) {
	if !t.opts.Show.Quiet {
		host, _ := os.Hostname()
		t.say("task %d of %d (%s) on %s%s", t.place.Rank, t.place.Size, t.place.Launcher, host, cards)
	}
}

// replicasOfEach returns the number of replicas that every task runs: one for each GPU of task 0.
func (t *task) replicasOfEach() int {
	if cards := t.opts.Backend.Devices; cards != nil {
		return cards.Count()
	}
	return 1
}

// follow is the work of all tasks but the first. Task 0 reports how the run has ended, so they end with 0 unless they fail themselves.
func (t *task) follow(ctx context.Context) error {
	backend.LimitHeap()
	member, err := launch.Join(ctx, t.launchOptions())
	if err != nil {
		return err
	}
	if t.place.Local < 0 {
		t.place.Local = member.Local()
		if err := t.takeGPU(); err != nil {
			return err
		}
	}
	err = member.Work(ctx, t.work(member, replica.Options{BuildOffer: runjob.Replicated, Backend: t.opts.Backend}))
	if errors.Is(err, launch.ErrMissing) && t.place.Rank == 1 { // in place of task 0
		return t.requeueAfter(err, !t.place.Restarts)
	}
	return err
}

// work returns the replica of this task.
func (t *task) work(m *launch.Member, o replica.Options) launch.Work {
	o.Version, o.Patience = t.opts.Version, t.patience
	return taskWork(m, t.place.Rank, o)
}

// taskWork returns the work of a launcher's task that is a replica.
func taskWork(m *launch.Member, rank int, o replica.Options) launch.Work {
	o.ID, o.Status = strconv.Itoa(rank), new(replica.Status)
	o.Token, o.Dial.TLS = m.Token, m.TLS
	return launch.Work{
		Do: func(ctx context.Context, address string, start launch.Start) error {
			if o.Opened == nil && start.Backend == backend.CUDA { // if its card fails, it says why instead of using the CPU
				if err := os.Setenv(backend.EnvAuto, start.Backend); err != nil {
					return err
				}
			}
			o.URL = "tls://" + address
			if start.Replicas > 1 { // a task with fewer GPUs than task 0 divides them
				return launch.Together(ctx, o.OnDevices(cmp.Or(o.Backend.Devices, backend.NewDevices(backend.CUDA, 1)), start.Replicas), replica.Main)
			}
			return replica.Main(ctx, o)
		},
		Status: func() (string, bool) {
			doing, _ := o.Status.Live()
			return doing, o.Status.Ready()
		},
	}
}

// lead is the work of task 0.
func (t *task) lead(ctx context.Context, cfg *experiment.Config) (*runs.Summary, error) {
	ctx, stop := t.place.WithDeadline(ctx, t.margin)
	defer stop()
	if t.opts.Backend.Devices != nil {
		t.opts.Replicas, t.opts.Spawn = t.replicasOfEach(), runs.SpawnAuto
	}
	if t.place.Size > 1 {
		leader, led, err := launch.Lead(ctx, t.launchOptions())
		if err != nil {
			if !errors.Is(err, launch.ErrTaken) { // the others find that out themselves
				launch.Abort(ctx, t.launchOptions(), err)
			}
			return nil, err
		}
		defer leader.Close() // last, since a launcher may kill all tasks when the first has ended
		ctx, t.leader = led, leader
		defer context.AfterFunc(led, func() { t.requeueBeforeKill(context.Cause(led)) })()
		o := &t.opts
		o.Replicas, o.Spawn, o.Listen, o.TLS, o.Token = t.place.Size*t.replicasOfEach(), runs.SpawnNone, leader.Listen, leader.TLS, leader.Token
		o.Beside = func(ctx context.Context, own replica.Options) {
			if err := t.beside(ctx, leader, own); err != nil {
				leader.Fail(err)
			}
		}
	}
	summary, err := runs.Train(ctx, cfg, t.opts)
	if why := context.Cause(ctx); why != nil && (errors.Is(err, runs.ErrInterrupted) || errors.Is(err, why)) {
		return nil, t.endEarly(why)
	}
	return summary, err
}

// beside starts all replicas once the training listens, and is the one of task 0. That too connects by the node's address, at which the
// other replicas can reach it.
func (t *task) beside(ctx context.Context, leader *launch.Leader, own replica.Options) error {
	leader.RemoveEarlier() // the training has locked the folder
	at, err := url.Parse(own.URL)
	if err != nil {
		return err
	}
	port, err := strconv.Atoi(at.Port())
	if err != nil {
		return err
	}
	leader.Start(launch.Start{Port: port, Backend: own.Opened.Kind(), Replicas: t.replicasOfEach()})
	member, err := leader.Join(ctx)
	if err != nil {
		return err
	}
	work := t.work(member, own)
	work.Ended = ctx.Done()
	return member.Work(context.Background(), work)
}
