package clustercmd

import (
	"cmp"
	"crypto/tls"
	"encoding/json"
	"errors"
	"io/fs"
	"log/slog"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cli/process"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/server"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/certs"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// serveFlags are the flags of `serve`.
type serveFlags struct {
	cfg       server.Config
	tls       certs.Files
	clustered string // address for the routes of the other message servers
	routes    []string
	secret    string // file with the secret of the message servers
	blobRate  float64
	readyFile string
	hooks     hookFlags
	people    peopleFlags
	audit     string
	logFormat string
	logLevel  string
}

func newServeCommand(compare dashboard.Comparer) *cobra.Command {
	f := serveFlags{cfg: server.Config{Compare: compare}}
	cmd := &cobra.Command{
		Use:   "serve",
		Short: "Run a coordinator: experiments, leases, checkpoints and the replay buffer, kept by consensus",
		Long: `Run a coordinator. One is enough to start with; a cluster of three loses nothing if one of them is lost.
` + "`coordinator submit`" + ` sends experiments to the cluster, and replicas (the program ` + "`replica`" + `) ask it for work and train them.

The first leader writes a token for its users to admin-token in its data directory. Other coordinators can join later
without a restart of the first one: start them with --join. Replicas and users can connect to any coordinator. Without
certificates, only coordinators of the same user can join: they share ~/.config/kelvin/secret, or the file that
KELVIN_SECRET_FILE names.

Ctrl-C or SIGTERM hands over the leadership and ends the process. Exit code 75 means that it should be started again.`,
		Example: `  coordinator serve
  coordinator serve --name a --listen :8443 --peer-listen :7000 --nats-listen :4222 --tls-cert a.pem --tls-key a.key --tls-ca ca.pem \
      --bootstrap-expect 3 --peers a:7000,b:7000,c:7000 --nats-cluster-listen :6222 --nats-routes a:6222,b:6222,c:6222
  coordinator serve --name a --data-dir a --nats-cluster-listen 127.0.0.1:6222
  coordinator serve --name b --data-dir b --listen 127.0.0.1:8444 --nats-listen 127.0.0.1:4223 --peer-listen 127.0.0.1:7001 \
      --nats-cluster-listen 127.0.0.1:6223 --nats-routes 127.0.0.1:6222 --join 127.0.0.1:7000`,
		Args: console.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return f.serve(cmd) },
	}
	name, err := os.Hostname()
	if err != nil {
		name = "coordinator"
	}
	name, _, _ = strings.Cut(name, ".")
	c, flags := &f.cfg.Consensus, cmd.Flags()
	flags.StringVar(&c.Name, "name", name, "of this coordinator, unique in the cluster and fixed; the default is that of its data directory")
	flags.StringVar(&c.DataDir, "data-dir", "kelvin-data", "`folder` for the log, snapshots and blobs; it belongs to this coordinator alone")
	flags.StringVar(&c.BlobDir, "blob-dir", "", "`folder` for the blobs, on another disk perhaps (default: in the data directory)")
	flags.StringVar(&f.cfg.Listen, "listen", "127.0.0.1:8443", "`address` of the HTTP interface")
	flags.StringVar(&c.API, "advertise", "", "`URL` of --listen for others (default: the address)")
	flags.StringVar(&f.cfg.NATS.Listen, "nats-listen", "127.0.0.1:4222", "`address` of the message server in this process")
	flags.StringVar(&c.NATS, "nats-advertise", "", "`URL` of --nats-listen for replicas (default: the address)")
	flags.StringVar(&f.clustered, "nats-cluster-listen", "", "`address` for the message servers of the other coordinators; give it to the first one too, if others may join later")
	flags.StringSliceVar(&f.routes, "nats-routes", nil, "`addresses` of all coordinators' message servers, for each other")
	flags.StringVar(&f.secret, "nats-cluster-secret-file", "", "`file` with the secret that message servers show each other, instead of certificates")
	flags.StringVar(&f.cfg.NATS.URL, "nats-url", "", "`URLs` of your own NATS, instead of the one in this process")
	flags.StringVar(&f.cfg.NATS.Dial.Credentials, "nats-credentials", "", "`file` with the user's JWT and seed for --nats-url")
	flags.StringVar(&f.cfg.NATS.Dial.User, "nats-user", "", "`name` of the user there, instead of a JWT")
	flags.StringVar(&f.cfg.NATS.Dial.SecretFile, "nats-password-file", "", "`file` with the password of --nats-user")
	flags.StringVar(&c.Peer.Listen, "peer-listen", "127.0.0.1:7000", "`address` of the port of the other coordinators; \"\": this one stays alone")
	flags.StringVar(&c.Peer.Advertise, "peer-advertise", "", "`host:port` of --peer-listen for the others, a name that stays rather than an address")
	flags.IntVar(&c.Expect, "bootstrap-expect", 0, "wait for this many new coordinators, those of --peers, and begin the cluster with them")
	flags.StringSliceVar(&c.Peers, "peers", nil, "`addresses` of their peer ports, with or without this one's")
	flags.StringVar(&c.Join, "join", "", "`address` of the peer port of any coordinator of a cluster to join")
	flags.BoolVar(&c.Nonvoter, "nonvoter", false, "with --join: follow without voting")
	flags.Var(experiment.Duration(&c.Heartbeat, time.Second), "heartbeat", "how long a follower waits for a leader before an election")
	flags.Var(experiment.Duration(&c.Election, time.Second), "election", "how long a candidate waits for votes")
	flags.Var(experiment.Duration(&c.Lease, 0), "lease", "how long a leader continues without a majority; at most --heartbeat (default: half of it)")
	flags.Float64Var(&f.blobRate, "blob-write-rate", 200, "limit for writing blobs, in `MB/s`, since the log uses the same disk")
	flags.StringVar(&f.tls.Cert, "tls-cert", "", "`file` with the certificate, PEM; see coordinator certs")
	flags.StringVar(&f.tls.Key, "tls-key", "", "`file` with its key")
	flags.StringVar(&f.tls.CA, "tls-ca", "", "`file` with the authority that signs those of all coordinators")
	flags.BoolVar(&f.cfg.Insecure, "insecure", false, "listen anywhere without TLS, also with the peer port, if something else encrypts the network")
	flags.BoolVar(&f.cfg.OpenMetrics, "open-metrics", false, "answer /metrics without a token, for scrapers that send none; then everyone who can reach --listen sees the names of experiments")
	flags.BoolVar(&f.cfg.OwnersOnly, "owners-only", false, "let only its owner or an admin change, cancel or delete an experiment; give it to all coordinators")
	flags.BoolVar(&f.cfg.Preempt, "preempt", false, "let running experiments give up replicas, at a checkpoint, for higher priorities and for owners below their share")
	flags.Var(experiment.Duration(&f.cfg.KeepEnded, 0), "keep-ended", "delete experiments so long after their end, unless they say otherwise (default: never)")
	f.hooks.add(flags)
	f.people.add(flags)
	flags.StringVar(&f.cfg.Backups.Dir, "backup-dir", "", "`folder` in which the leader makes backups by itself, on another disk; best one that all coordinators share")
	flags.Var(experiment.Duration(&f.cfg.Backups.Every, 24*time.Hour), "backup-every", "time between two of these backups")
	flags.Var(experiment.Duration(&f.cfg.Backups.Keep, 30*24*time.Hour), "backup-keep", "how long they are kept; the last three always")
	flags.StringVar(&f.audit, "audit-log", "", "`file` that gets a line of JSON for each change that somebody makes or may not make; - is the standard output")
	flags.StringVar(&f.cfg.Admin, "admin-listen", "", "`address` for profiles and metrics, without tokens; keep it to this machine")
	flags.StringVar(&f.cfg.TokenFile, "admin-token-file", "", "`file` for the first token (default: admin-token in the data directory)")
	flags.StringVar(&f.readyFile, "ready-file", "", "`file` to write with the addresses as JSON, once the coordinator is reached and, if it is alone, has its first token")
	flags.StringVar(&f.logFormat, "log", "auto", "text, json or auto, which is text at a terminal")
	flags.StringVar(&f.logLevel, "log-level", "info", "debug, info, warn or error")
	return cmd
}

func (f *serveFlags) serve(cmd *cobra.Command) error {
	cfg := &f.cfg
	flags := cmd.Flags()
	process.LimitGarbage()
	if err := runs.Adopt(cmd.Context(), cfg.Consensus.DataDir); err != nil {
		return advice.Flagf("--data-dir", "%w", err)
	}
	if !flags.Changed("name") { // use the stored name, since a new container with an old volume has another host name
		cfg.Consensus.Name = cmp.Or(consensus.NameIn(cfg.Consensus.DataDir), cfg.Consensus.Name)
	}
	credentials, user := cfg.NATS.Dial.Credentials != "", cfg.NATS.Dial.User != ""
	if user != (cfg.NATS.Dial.SecretFile != "") || user && credentials {
		return console.FlagErrorf("--nats-credentials, --nats-user, --nats-password-file", "want the first alone or the other two")
	}
	if cfg.NATS.URL != "" {
		if flags.Changed("nats-listen") || f.clustered != "" || len(f.routes) > 0 {
			return console.FlagErrorf("--nats-url", "a NATS of your own takes the place of the one in this process, leave out --nats-listen, --nats-cluster-listen, --nats-routes")
		}
		if !credentials && !user {
			return console.FlagErrorf("--nats-url", "use --nats-credentials, or --nats-user and --nats-password-file: the secrets of experiments are not for others' servers")
		}
		cfg.NATS.Listen = ""
	} else if credentials || user {
		return console.FlagErrorf("--nats-credentials, --nats-user", "are for a NATS of your own, use --nats-url")
	}
	if f.clustered == "" && f.secret != "" {
		return console.FlagErrorf("--nats-cluster-secret-file", "is for the message servers of the other coordinators, use --nats-cluster-listen too")
	}
	if f.clustered == "" && len(f.routes) > 0 {
		return console.FlagErrorf("--nats-routes", "the others find this one by its own address, use --nats-cluster-listen too")
	}
	if !(f.blobRate > 0) {
		return console.FlagErrorf("--blob-write-rate", "%g, want a positive number of MB/s", f.blobRate)
	}
	switch f.audit {
	case "":
	case "-":
		cfg.Audit = cmd.OutOrStdout()
	default:
		file := appending(f.audit)
		if _, err := file.Write(nil); err != nil {
			return console.FlagErrorf("--audit-log", "%w", err)
		}
		cfg.Audit = file
	}
	if cfg.KeepEnded < 0 {
		return console.FlagErrorf("--keep-ended", "%v, want 0 or more", cfg.KeepEnded)
	}
	cfg.Consensus.BlobRate = int64(f.blobRate * 1e6)
	if err := f.checkBackups(); err != nil {
		return console.UsageError{Err: err}
	}
	var err error
	if cfg.Log, err = f.log(cmd); err != nil {
		return err
	}
	if f.clustered != "" {
		cfg.NATS.Cluster = &transport.Cluster{Name: "kelvin", Listen: f.clustered, Routes: f.routes}
		// The certificate must cover the name that replicas use.
		if u, err := url.Parse(cfg.Consensus.NATS); err == nil {
			cfg.NATS.Cluster.Advertise = strings.TrimSuffix(u.Host, ":"+u.Port())
		}
		if f.secret != "" {
			text, err := files.ReadText(f.secret)
			if err != nil {
				return console.FlagErrorf("--nats-cluster-secret-file", "%w", err)
			}
			if cfg.NATS.Cluster.Secret = strings.TrimSpace(string(text)); cfg.NATS.Cluster.Secret == "" {
				return console.FlagErrorf("--nats-cluster-secret-file", "%s is empty", f.secret)
			}
		}
	}
	if err := f.secure(); err != nil {
		return console.UsageError{Err: err}
	}
	if err := f.checkCluster(); err != nil {
		return console.UsageError{Err: err}
	}
	if cfg.Notices, err = f.hooks.targets(f.tls.CA, cfg.Insecure); err != nil {
		return console.UsageError{Err: err}
	}
	if cfg.People, err = f.people.people(f.tls.CA, cfg.Log); err != nil {
		return console.UsageError{Err: err}
	}
	for flag, at := range map[string]string{"advertise": cfg.Consensus.API, "nats-advertise": cfg.Consensus.NATS, "nats-url": cfg.NATS.URL} {
		if strings.Contains(at, "@") {
			cfg.Log.Warn("--" + flag + ": everyone who may list the coordinators sees the password in it, use --nats-user and --nats-password-file")
		}
	}
	backend.LimitHeap()
	if info, err := os.Stat(f.readyFile); err == nil && info.Mode().IsRegular() { // from an earlier start
		if err := os.Remove(f.readyFile); err != nil {
			return advice.Flagf("--ready-file", "%w", err)
		}
	}
	cfg.Version = replica.Version()
	cfg.Settings = f.settings(flags)
	cfg.Ready = func(r server.Reached) {
		cfg.Log.Info("coordinator", "name", cfg.Consensus.Name, "api", redacted(r.API), "nats", redacted(r.NATS), "peer", r.Peer, "version", cfg.Version)
		if f.readyFile == "" {
			return
		}
		if err := writeReady(f.readyFile, r); err != nil {
			cfg.Log.Error("--ready-file", "error", err)
		}
	}
	return server.Serve(cmd.Context(), *cfg)
}

// settings are the flags for `coordinator debug bundle`, without secrets. The path of a webhook may be one.
func (f *serveFlags) settings(flags *pflag.FlagSet) map[string]string {
	out := map[string]string{}
	flags.VisitAll(func(flag *pflag.Flag) { out[flag.Name] = api.Redact(flag.Value.String()) })
	out["webhook"] = names(f.cfg.Notices.Targets[:len(f.hooks.webhooks)])
	return out
}

// checkBackups refuses invalid intervals, and a folder that would be lost together with the data.
func (f *serveFlags) checkBackups() error {
	b := &f.cfg.Backups
	b.Rate = f.cfg.Consensus.BlobRate
	if b.Dir == "" {
		return nil
	}
	if b.Every < time.Minute || b.Keep < 0 {
		return advice.Flagf("--backup-every, --backup-keep", "%v and %v, want 1m or more, and 0 or more", b.Every, b.Keep)
	}
	for flag, dir := range map[string]string{"data-dir": f.cfg.Consensus.DataDir, "blob-dir": f.cfg.Consensus.BlobDir} {
		if dir == "" {
			continue
		}
		from, err := filepath.Abs(dir)
		if err != nil {
			return err
		}
		to, err := filepath.Abs(b.Dir)
		if err != nil {
			return err
		}
		if within, err := filepath.Rel(from, to); err == nil && filepath.IsLocal(within) {
			return advice.Flagf("--backup-dir", "%s is in --%s, and would be lost with it", b.Dir, flag)
		}
	}
	return nil
}

// checkCluster refuses flags with which a new coordinator could start a separate cluster by mistake, such as peers without
// --bootstrap-expect or --join. If the coordinator already has state, these flags have no effect and are not checked.
func (f *serveFlags) checkCluster() error {
	c := f.cfg.Consensus
	c.Insecure = f.cfg.Insecure
	if err := c.Validate(); err != nil {
		return err
	}
	if state, err := os.ReadDir(c.DataDir); len(state) > 0 || err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if c.Join == "" && len(c.Peers) > 1 && c.Expect == 0 {
		return advice.Flagf("--peers", "a new coordinator does not wait for them, also give --bootstrap-expect %d, or --join with the address of one", len(c.Peers))
	}
	if c.Join == "" && c.Nonvoter {
		f.cfg.Log.Warn("--nonvoter: a new coordinator without others has to decide; --join with the address of one makes it a non-voter")
	}
	return nil
}

// redacted returns a URL without its password.
func redacted(address string) string {
	if u, err := url.Parse(address); err == nil {
		return u.Redacted()
	}
	return address
}

// writeReady writes the addresses of the coordinator to a file, atomically, so that readers always see a complete file.
func writeReady(path string, r server.Reached) error {
	text, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return runs.WriteFile(path, append(text, '\n'))
}

// secure loads the certificates.
func (f *serveFlags) secure() error {
	if f.tls == (certs.Files{}) {
		return nil
	}
	if f.tls.Cert == "" || f.tls.CA == "" {
		return advice.Flagf("--tls-cert, --tls-key, --tls-ca", "give all three: coordinators show each other who they are")
	}
	loaded, err := certs.Load(f.tls, f.cfg.Log)
	if err != nil {
		return err
	}
	outside, err := loaded.Server()
	if err != nil {
		return err
	}
	peers, err := loaded.Mutual()
	if err != nil {
		return err
	}
	f.cfg.CertificateExpires = loaded.Expires
	f.cfg.CertificateFaults = func() []string {
		var hosts []string
		for _, at := range []string{f.cfg.Consensus.API, f.cfg.Consensus.NATS} {
			if u, err := url.Parse(at); err == nil && f.cfg.NATS.URL == "" {
				hosts = append(hosts, u.Hostname())
			}
		}
		slices.Sort(hosts)
		return loaded.Faults(time.Now(), f.cfg.Consensus.Name, slices.Compact(hosts)...)
	}
	f.cfg.TLS = outside
	f.cfg.Consensus.TLS = &consensus.TLS{Server: peers, Client: func() *tls.Config { return peers }, Expires: loaded.Expires}
	if f.cfg.NATS.URL != "" {
		f.cfg.NATS.TLS = loaded.Client()
	} else {
		f.cfg.NATS.TLS = outside
	}
	if c := f.cfg.NATS.Cluster; c != nil {
		c.TLS = peers
	}
	return nil
}

// appending is a file that is opened for each line, so that other programs can move it away at any time.
type appending string

func (path appending) Write(line []byte) (n int, err error) {
	file, err := os.OpenFile(string(path), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	return file.Write(line)
}

// keptLines is how many lines of the log are kept for `coordinator debug bundle`.
const keptLines = 2000

func (f *serveFlags) log(cmd *cobra.Command) (*slog.Logger, error) {
	out := cmd.ErrOrStderr()
	opts, err := process.LogFlags(out, f.logFormat, f.logLevel)
	if err != nil {
		return nil, console.UsageError{Err: err}
	}
	recent := process.NewRecentLog(keptLines)
	f.cfg.RecentLog = recent.Lines
	return slog.New(slog.NewMultiHandler(process.NewLogHandler(out, opts), process.NewLogHandler(recent, process.LogOptions{Level: opts.Level, JSON: true}))), nil
}
