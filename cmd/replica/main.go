// Command replica works for the coordinators of trainings: it takes shards and trains them with the other replicas.
package main

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	_ "github.com/kelvin-ebm/kelvin/internal/cli/hugepages"
	"github.com/kelvin-ebm/kelvin/internal/cli/process"
	"github.com/kelvin-ebm/kelvin/internal/cluster/runjob"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/datafiles"
	"github.com/kelvin-ebm/kelvin/internal/replica/launch"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/support/certs"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func main() { os.Exit(run(os.Args[1:])) }

func run(args []string) int {
	ctx, stop := process.WatchInterrupts()
	defer stop()
	cmd := newCommand()
	cmd.SetArgs(args)
	cmd.SetErr(usertext.Guard(os.Stderr))
	err := cmd.ExecuteContext(ctx)
	if err != nil {
		fmt.Fprintln(cmd.ErrOrStderr(), "error:", err)
	}
	return replica.ExitCode(err)
}

// indexVariable has the index of the pod in an indexed Job of Kubernetes.
const indexVariable = "JOB_COMPLETION_INDEX"

// options has the values of the command line.
type options struct {
	coordinator, tokenFile, id string
	experiment                 string
	once                       bool
	ca, credentials            string
	natsUser, natsPassword     string // natsPassword is a file
	insecure                   bool
	health, direct, trace      string
	device                     int
	grace, patience            time.Duration
	noInstall                  bool
	cache                      string
	cacheSize                  int64
	logFormat, logLevel        string
}

func newCommand() *cobra.Command {
	var o options
	cmd := &cobra.Command{
		Use:   "replica --coordinator URL --token-file FILE",
		Short: "Train shards of experiments, as their coordinators say",
		Long: `Train shards of experiments for coordinators. With the https URLs of coordinators, the replica works for one experiment
after another, or with --experiment only for that one. With the nats URL of a single training
(` + "`coordinator train --spawn none`" + `), it works for that. After SIGTERM it first hands its shards to other replicas, so that no
step is lost.

Exit codes: 0 the training is completed or cancelled, 42 the experiment cannot run here or has failed, 43 the program,
device or data differ from those of the other replicas, 75 no coordinator can be reached or a card has failed,
143 asked to end. Only after 42 and 43 would another attempt fail again.`,
		Example: `  replica --coordinator https://a:8443,https://b:8443,https://c:8443 --token-file /run/secrets/kelvin --id gpu0
  replica --coordinator https://a:8443 --token-file token --id gpu1 --device 1 --experiment digits --health 127.0.0.1:8081
  replica --coordinator nats://127.0.0.1:4222 --token-file token --id 0`,
		Version: replica.Version(),
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) > 0 {
				return fmt.Errorf("%w: %q: only flags are allowed", replica.ErrConfig, args[0])
			}
			return nil
		},
		SilenceUsage:  true,
		SilenceErrors: true,
		RunE:          func(cmd *cobra.Command, _ []string) error { return o.work(cmd) },
	}
	cmd.SetFlagErrorFunc(func(_ *cobra.Command, err error) error { return fmt.Errorf("%w: %w", replica.ErrConfig, err) })
	f := cmd.Flags()
	f.StringVar(&o.coordinator, "coordinator", "", "`URLs` of coordinators (https, or http on this machine) or of a training run's message server (nats, tls), separated by commas")
	f.StringVar(&o.tokenFile, "token-file", "", "`file` with the token that they ask for (default: the variable "+api.TokenVariable+")")
	f.StringVar(&o.id, "id", os.Getenv(indexVariable), "name of this replica (default: the variable "+indexVariable+", or the rank under srun, mpirun or torchrun)")
	f.StringVar(&o.experiment, "experiment", "", "`name` of the only experiment to work for; the replica ends with it")
	f.BoolVar(&o.once, "once", false, "work for one experiment and end")
	f.Var(experiment.Duration(&o.patience, 0), "patience", "how long to wait for coordinators that are silent (default 10m; of a single training one lease, 5s)")
	f.StringVar(&o.ca, "ca", "", "`file` with the certificates to trust, PEM (default: those of the system)")
	f.BoolVar(&o.insecure, "insecure", os.Getenv(api.InsecureVariable) == "1", "ask coordinators anywhere without TLS, if something else encrypts the network (default: the variable "+api.InsecureVariable+")")
	f.StringVar(&o.credentials, "nats-credentials", "", "`file` with the user's JWT and seed, if the coordinators use your own NATS")
	f.StringVar(&o.natsUser, "nats-user", "", "`name` of the user there, instead of a JWT")
	f.StringVar(&o.natsPassword, "nats-password-file", "", "`file` with that user's password")
	f.StringVar(&o.health, "health", "", "`address` for /livez and /readyz, such as 127.0.0.1:8081")
	f.StringVar(&o.direct, "direct-listen", "", "`address` at which other replicas connect for large gradients and parameters: an IP address or subnet of this machine, :PORT, or both; "+
		"off sends all through the message server (default: the variable "+replica.DirectListenVariable+", or a free port at the address that reaches the message server)")
	f.StringVar(&o.trace, "trace", "", "`file` for a timeline of what the replica computes, sends and waits for, which ui.perfetto.dev opens")
	f.IntVar(&o.device, "device", -1, "number of the GPU to use, among those of CUDA_VISIBLE_DEVICES if that is set; -1 runs a replica ID-0, ID-1, … on each of several, or chooses by the rank if srun, mpirun or torchrun starts several tasks on the node")
	f.Var(experiment.Duration(&o.grace, 25*time.Second), "grace", "how long to wait, when asked to end, until the shards are elsewhere")
	f.StringVar(&o.cache, "data-cache", "", "`folder` for the data of experiments, which the coordinators bring; processes may share one (default: kelvin/data in the user's cache)")
	f.Var(datafiles.Bytes(&o.cacheSize), "data-cache-size", "what that may take, such as 100GiB; the oldest data go first (default: what the disk has)")
	f.BoolVar(&o.noInstall, "no-install", false, "never download the XLA plugin (also KELVIN_NO_INSTALL=1)")
	f.StringVar(&o.logFormat, "log", "auto", "text, json or auto, which is text at a terminal")
	f.StringVar(&o.logLevel, "log-level", "info", "debug, info, warn or error")
	process.WarnOfRepeatedFlags(f, cmd.ErrOrStderr)
	return cmd
}

// work runs the replica.
func (o *options) work(cmd *cobra.Command) error {
	backend.LimitHeap()
	process.LimitReplicaGarbage()
	token, err := api.ExperimentToken(o.tokenFile)
	if err != nil {
		return fmt.Errorf("%w: %w", replica.ErrConfig, err)
	}
	logs, err := process.LogFlags(cmd.ErrOrStderr(), o.logFormat, o.logLevel)
	if err != nil {
		return fmt.Errorf("%w: %w", replica.ErrConfig, err)
	}
	place, err := launch.Find(os.Getenv)
	if err != nil && o.id == "" {
		return fmt.Errorf("%w: %w", replica.ErrConfig, err)
	} else if err != nil { // the variables may be meant for another program
		place = launch.Place{Local: -1}
	}
	o.id = cmp.Or(o.id, place.Name())
	trust, pooled, err := o.check()
	if err != nil {
		return fmt.Errorf("%w: %w", replica.ErrConfig, err)
	}
	var client *api.Client
	if pooled {
		if client, err = api.New(api.Config{Endpoints: strings.Split(o.coordinator, ","), Token: token, TLS: trust, Insecure: o.insecure}); err != nil {
			return fmt.Errorf("%w: --coordinator: %w", replica.ErrConfig, err)
		}
		defer client.Close()
	}
	cards, err := o.takeCards(place)
	if err != nil {
		return o.cannotStart(cmd.Context(), client, fmt.Errorf("--device: %w", err))
	}
	opts := replica.Options{
		ID: o.id, BuildOffer: runjob.Replicated, Version: replica.Version(), Grace: o.grace, Patience: o.patience, DirectListen: o.direct, Trace: o.trace,
		Dial:    transport.Options{TLS: trust, Credentials: o.credentials, User: o.natsUser, SecretFile: o.natsPassword},
		Backend: backend.Options{NoInstall: o.noInstall, Progress: cmd.ErrOrStderr()},
		Log:     slog.New(process.NewLogHandler(cmd.ErrOrStderr(), logs)),
	}
	if o.device < 0 && place.Size > 1 && place.Local < 0 && cards == nil && len(backend.Cards()) > 1 {
		opts.Log.Warn("the launcher gives no rank on the node, so all replicas here take the first GPU: set --device", "launcher", place.Launcher)
	}
	if o.trace != "" {
		finish, err := replica.CreateTimeline(o.trace)
		if err != nil {
			return o.cannotStart(cmd.Context(), client, fmt.Errorf("--%w", err))
		}
		defer func() { _ = finish() }() // Perfetto opens the file without its end too
	}
	if o.health != "" {
		opts.Status = new(replica.Status)
		closeHealth, err := serveHealth(cmd.Context(), o.health, opts.Status)
		if err != nil {
			return o.cannotStart(cmd.Context(), client, fmt.Errorf("--health: %w", err))
		}
		defer closeHealth()
	}
	all := func(run func(context.Context, replica.Options) error) error {
		if cards == nil {
			return launch.Together(cmd.Context(), []replica.Options{opts}, run)
		}
		return launch.Together(cmd.Context(), opts.OnDevices(cards, cards.Count()), run)
	}
	if !pooled {
		opts.URL, opts.Token = o.coordinator, token
		return all(replica.Main)
	}
	cache := &datafiles.Cache{Dir: o.cache}
	if o.cache == "" {
		if cache, err = datafiles.UserCache(); err != nil {
			return o.cannotStart(cmd.Context(), client, fmt.Errorf("--data-cache: %w", err))
		}
	}
	cache.Most, cache.Log = o.cacheSize, opts.Log
	return all(func(ctx context.Context, one replica.Options) error {
		return replica.Pool(ctx, replica.PoolOptions{Options: one, Coordinators: client, Experiment: o.experiment, Once: o.once, Cache: cache})
	})
}

// takeCards returns the GPUs if this process uses several; else it chooses one, and returns nil. This must happen before the plugin is
// loaded, when the driver reads the variable.
func (o *options) takeCards(place launch.Place) (*backend.Devices, error) {
	if o.device >= 0 {
		device, err := backend.DeviceNamed(o.device)
		if err != nil {
			return nil, err
		}
		return nil, os.Setenv("CUDA_VISIBLE_DEVICES", device)
	}
	if cards := place.JointCards(); cards != nil {
		return cards, nil
	}
	_, err := place.TakeGPU()
	return nil, err
}

// cannotStart returns the error of a replica that ends before it asks for work. If it is meant for one experiment of the coordinators, it
// tells them, since nobody may read its own output.
func (o *options) cannotStart(ctx context.Context, client *api.Client, why error) error {
	if o.experiment != "" {
		ctx, cancel := context.WithTimeout(ctx, replica.Lease)
		defer cancel()
		text := why.Error()
		text = strings.ToValidUTF8(text[:min(len(text), api.MaxReason)], "")
		_ = client.Prepare(ctx, api.Preparing{ID: o.id, Experiment: o.experiment, Failed: text}) // the user needs why, not this error
	}
	return fmt.Errorf("%w: %w", replica.ErrConfig, why)
}

// check validates the command line. pooled reports whether to ask coordinators for work; trust has the authorities to trust, nil for those
// of the system.
func (o *options) check() (trust *tls.Config, pooled bool, err error) {
	if o.coordinator == "" {
		return nil, false, errors.New("--coordinator: missing, want its URL, such as https://coordinator:8443")
	}
	if o.id == "" {
		return nil, false, fmt.Errorf("--id: missing, and %s is not set, want a name that no other replica has", indexVariable)
	}
	if _, err := transport.ParseToken(o.id); err != nil {
		return nil, false, fmt.Errorf("--id: %w", err)
	}
	if (o.natsUser == "") != (o.natsPassword == "") || o.natsUser != "" && o.credentials != "" {
		return nil, false, errors.New("--nats-credentials, --nats-user, --nats-password-file: want the first alone or the other two")
	}
	if o.patience < 0 {
		return nil, false, fmt.Errorf("--patience: %v, want more than 0", o.patience)
	}
	if o.grace < 0 {
		return nil, false, fmt.Errorf("--grace: %v, want 0 or more", o.grace)
	}
	var first string
	for i, url := range strings.Split(o.coordinator, ",") {
		kind, ok := map[string]string{"http": "http", "https": "http", "nats": "nats", "tls": "nats"}[scheme(url)]
		if !ok {
			return nil, false, fmt.Errorf("--coordinator: %q, want URLs that begin with https, or nats or tls of a single training", url)
		}
		if first = cmp.Or(first, kind); i > 0 && kind != first {
			return nil, false, fmt.Errorf("--coordinator: %q, want URLs of coordinators or of message servers, not of both", o.coordinator)
		}
	}
	if pooled = first == "http"; !pooled && (o.experiment != "" || o.once) {
		return nil, false, fmt.Errorf("--experiment, --once: %s is of a single training, want the https URL of a coordinator with them", o.coordinator)
	}
	if o.ca != "" {
		loaded, err := certs.Load(certs.Files{CA: o.ca}, nil)
		if err != nil {
			return nil, false, fmt.Errorf("--ca: %w", err)
		}
		trust = loaded.Client()
	}
	return trust, pooled, nil
}

func scheme(url string) string {
	s, _, _ := strings.Cut(url, "://")
	return strings.ToLower(s)
}

// serveHealth serves the state of a replica at an address until it is closed.
func serveHealth(ctx context.Context, address string, status *replica.Status) (func(), error) {
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	server := &http.Server{Handler: status.Handler(), ReadHeaderTimeout: 5 * time.Second}
	done := make(chan struct{})
	go func() {
		defer close(done)
		_ = server.Serve(listener) // ends with Close
	}()
	return func() {
		server.Close()
		<-done
	}, nil
}
