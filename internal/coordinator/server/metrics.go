package server

import (
	"context"
	"fmt"
	"net/http"
	"runtime"
	"strconv"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// metrics has the numbers for Prometheus. Some are counted here; the others are read from their packages at each scrape.
type metrics struct {
	registry *prometheus.Registry
	requests *prometheus.CounterVec
	took     *prometheus.HistogramVec
	panics   prometheus.Counter
}

// latency has the bounds of the histogram in seconds, from a commit on a fast disk to one on a slow network.
var latency = []float64{.0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10}

func newMetrics(s *Server) *metrics {
	m := &metrics{
		registry: prometheus.NewRegistry(),
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "kelvin_http_requests_total", Help: "Requests, by route and status."}, []string{"route", "status"}),
		took:     prometheus.NewHistogramVec(prometheus.HistogramOpts{Name: "kelvin_http_request_seconds", Help: "Time of requests, by route.", Buckets: latency}, []string{"route"}),
		panics:   prometheus.NewCounter(prometheus.CounterOpts{Name: "kelvin_http_panics_total", Help: "Requests that panicked."}),
	}
	m.registry.MustRegister(m.requests, m.took, m.panics, &collector{s},
		collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	return m
}

func (m *metrics) request(route string, status int, took time.Duration) {
	if route == "" {
		route = "none"
	}
	m.requests.WithLabelValues(route, strconv.Itoa(status)).Inc()
	if !strings.HasSuffix(route, "/watch") && !strings.HasSuffix(route, "/metrics") && !strings.HasSuffix(route, "/pool/ask") && !strings.HasSuffix(route, "/live") { // requests for these last as long as the client wants
		m.took.WithLabelValues(route).Observe(took.Seconds())
	}
}

// collector reads the numbers of the consensus, the blob store and the drivers.
type collector struct{ *Server }

func describe(name, help string, labels ...string) *prometheus.Desc {
	return prometheus.NewDesc("kelvin_"+name, help, labels, nil)
}

var (
	leads        = describe("leader", "1 on the coordinator that leads.")
	appliedIndex = describe("raft_applied_index", "Index of the last log entry that is applied.")
	contactAge   = describe("raft_last_contact_seconds", "Time since the last sign of life of the leader.")
	commits      = describe("raft_commit_seconds", "Time from proposing an entry here to its outcome.")
	reigns       = describe("leaderships_total", "Times that this coordinator became the leader.")
	termChanges  = describe("raft_term_changes_total", "Changes of the term since the cluster began.")

	diskFault    = describe("disk_fault", "1 while this coordinator cannot store: its disk lacks room or inodes, is read-only, fails or hangs.")
	blobBytes    = describe("blob_bytes", "Bytes of blobs that are here.")
	blobCount    = describe("blobs", "Blobs that are here.")
	blobMissing  = describe("blobs_missing", "Blobs that the log names and that are missing here.")
	blobCorrupt  = describe("blob_corrupt_total", "Copies of blobs that were found damaged.")
	blobIngested = describe("blob_ingested_bytes_total", "Bytes of blobs that came here.")

	backupTime   = describe("backup_timestamp_seconds", "When the leader made the last good backup by itself; 0: never.")
	backupEvery  = describe("backup_interval_seconds", "Time between two backups that the leader makes by itself.")
	notices      = describe("notices_waiting", "Notices of experiments that have yet to reach a webhook or program.")
	experiments  = describe("experiments", "Experiments, by phase.", "phase")
	generation   = describe("generation", "Generation of an experiment.", "experiment")
	restartCount = describe("restarts_without_progress", "Generations in a row that have ended without a new checkpoint.", "experiment")
	replicas     = describe("replicas", "Replicas with a lease.", "experiment")
	lastCutStep  = describe("last_cut_step", "Step of the last checkpoint.", "experiment")
	step         = describe("step", "Steps that were made.", "experiment")
	stepsRedone  = describe("steps_redone_total", "Steps that were made again after a loss.", "experiment")
	leasesLost   = describe("lease_expired_total", "Leases of replicas that were lost.", "experiment")
	stepSeconds  = describe("step_seconds", "Time of steps.", "experiment")
	cutSeconds   = describe("cut_seconds", "Time from the request for a checkpoint to its commit.", "experiment")
	roundSeconds = describe("avg_round_seconds", "Time of averaging rounds.", "experiment")
	roundsLate   = describe("avg_late_total", "Averaging rounds that waited beyond their deadline.", "experiment")
	attempted    = describe("swap_attempted_total", "Swaps that were tried between the rungs k and k+1.", "experiment", "pair")
	accepted     = describe("swap_accepted_total", "Swaps that were made between the rungs k and k+1.", "experiment", "pair")
	trips        = describe("round_trips_total", "Round trips of walkers.", "experiment")
	loss         = describe("loss", "Loss at the last record.", "experiment")
	lossTrend    = describe("loss_trend", "Mean loss of the last 10 records, minus that of the 10 before.", "experiment")
	trouble      = describe("trouble", "1 while a training shows that it has gone wrong, by what is seen: "+strings.Join(advice.ListCodes(advice.Training), ", ")+".", "experiment", "kind")
	certificate  = describe("certificate_expiry_timestamp_seconds", "When the certificate of this coordinator expires.")
	replicaBusy  = describe("replica_busy_ratio", "Share of its recent time in which a replica waited neither for others nor for the coordinator.", "experiment", "replica")
	cardFault    = describe("card_fault", "1 while the card of a replica is slow, or gets no work because it was broken or hung.", "replica", "card", "fault")
	bufferFill   = describe("buffer_fill", "Part of the replay buffer's columns that were ever drawn.", "experiment")
)

// Describe implements [prometheus.Collector]. It describes nothing, since the metrics depend on the experiments.
func (c *collector) Describe(chan<- *prometheus.Desc) {}

// Collect implements [prometheus.Collector].
func (c *collector) Collect(out chan<- prometheus.Metric) {
	gauge := func(d *prometheus.Desc, v float64, labels ...string) {
		out <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, v, labels...)
	}
	count := func(d *prometheus.Desc, v uint64, labels ...string) {
		out <- prometheus.MustNewConstMetric(d, prometheus.CounterValue, float64(v), labels...)
	}
	timing := func(d *prometheus.Desc, t Timing, labels ...string) {
		out <- prometheus.MustNewConstSummary(d, t.Count, t.Time.Seconds(), nil, labels...)
	}
	var all []ledger.Experiment
	var waiting []ledger.Notice
	index, age, err := c.node.View(context.Background(), consensus.Stale, func(st *ledger.State) {
		all = st.Experiments()
		waiting, _ = st.Notices()
	})
	if err != nil {
		return
	}
	leading := 0.0
	if c.node.Leads() {
		leading = 1
	}
	gauge(leads, leading)
	gauge(appliedIndex, float64(index))
	gauge(contactAge, age.Seconds())
	stats := c.node.Stats()
	timing(commits, Timing{stats.Applies, stats.ApplyTime})
	count(reigns, stats.Reigns)
	count(termChanges, stats.Term)

	if c.expires != nil {
		gauge(certificate, float64(c.expires().Unix()))
	}

	unfit := 0.0
	if stats.Disk != nil {
		unfit = 1
	}
	gauge(diskFault, unfit)
	b := stats.Blobs
	gauge(blobBytes, float64(b.Bytes))
	gauge(blobCount, float64(b.Blobs))
	gauge(blobMissing, float64(b.Missing))
	count(blobCorrupt, b.Corrupt)
	count(blobIngested, b.IngestedBytes)

	gauge(notices, float64(len(waiting)))
	if c.backups.Dir != "" && leading == 1 {
		gauge(backupTime, c.backedUp.seconds())
		gauge(backupEvery, c.backups.Every.Seconds())
	}
	phases := map[ledger.Phase]int{}
	for _, e := range all {
		phases[e.Phase]++
		gauge(generation, float64(e.Generation), e.Name)
		gauge(restartCount, float64(countRestarts(&e)), e.Name)
		gauge(replicas, float64(len(e.Replicas)), e.Name)
		if n := len(e.Cuts); n > 0 {
			gauge(lastCutStep, float64(e.Cuts[n-1].Step), e.Name)
		}
		f, ok := c.work.Facts(e.ID)
		if !ok {
			continue
		}
		gauge(step, float64(f.Step), e.Name)
		count(stepsRedone, f.Redone, e.Name)
		count(leasesLost, f.LeasesLost, e.Name)
		timing(stepSeconds, f.Steps, e.Name)
		timing(cutSeconds, f.Cuts, e.Name)
		timing(roundSeconds, f.Rounds, e.Name)
		count(roundsLate, f.RoundsLate, e.Name)
		for k, p := range f.Pairs {
			count(attempted, p.Attempted, e.Name, strconv.Itoa(k))
			count(accepted, p.Accepted, e.Name, strconv.Itoa(k))
		}
		count(trips, f.RoundTrips, e.Name)
		gauge(bufferFill, f.BufferFill, e.Name)
		for _, r := range e.Replicas {
			if share, known := f.busy[r.Name]; known {
				gauge(replicaBusy, share, e.Name, r.Name)
			}
		}
		if len(f.Losses) > 0 {
			gauge(loss, f.Losses[len(f.Losses)-1], e.Name)
		}
		if trend, known := f.trend(); known {
			gauge(lossTrend, trend, e.Name)
		}
		for _, kind := range f.Troubles {
			gauge(trouble, 1, e.Name, kind)
		}
	}
	for _, r := range c.poolWithSlowCards(all) {
		if r.Fault != "" {
			gauge(cardFault, 1, r.ID, r.Card, r.Fault)
		}
	}
	for p := ledger.Queued; p <= ledger.Degraded; p++ {
		gauge(experiments, float64(phases[p]), p.String())
	}
}

// patience is how long a health probe waits for the state, which is locked for moments while entries are applied.
const patience = 5 * time.Second

func (c *call) livez() (any, error) {
	ctx, cancel := context.WithTimeout(c.r.Context(), patience)
	defer cancel()
	seen := make(chan struct{})
	go func() {
		_, _, _ = c.node.View(ctx, consensus.Stale, func(*ledger.State) {})
		close(seen)
	}()
	select {
	case <-seen:
		return c.say("ok")
	case <-ctx.Done():
		return nil, api.Errorf(api.Internal, "the state has been held for more than %v", patience)
	}
}

func (c *call) readyz() (any, error) {
	if c.ended.Err() != nil {
		return nil, api.Errorf(api.Unavailable, "the coordinator is shutting down")
	}
	if err := c.node.Ready(); err != nil {
		return nil, api.Errorf(api.Unavailable, "%v", err)
	}
	return c.say("ok")
}

func (c *call) startupz() (any, error) {
	if !c.began.Load() {
		return nil, api.Errorf(api.Unavailable, "no leader was found yet")
	}
	return c.say("ok")
}

func (c *call) say(text string) (any, error) {
	c.w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	fmt.Fprintln(c.w, text)
	return handled{}, nil
}

func (c *call) build() (any, error) {
	out := api.Build{Meta: api.Kind("Build"), Version: c.version, Go: runtime.Version(), Node: c.name, SignIn: c.people.Provider != nil}
	out.Leader, _ = c.node.Leader()
	err := c.view(func(st *ledger.State) {
		if id, _, ok := st.Cluster(); ok {
			out.Cluster = id.String()
		}
		out.Feature = st.Feature()
	})
	return result(out, err)
}

func (c *call) debug() (any, error) {
	out := api.Debug{Meta: api.Kind("Debug"), Node: c.name, Settings: c.settings, Log: []string{}}
	if out.Settings == nil {
		out.Settings = map[string]string{}
	}
	if c.recentLog != nil {
		for _, line := range c.recentLog() {
			out.Log = append(out.Log, api.Redact(line))
		}
	}
	return out, nil
}

func (c *call) prometheus() (any, error) {
	if c.token.Experiments != "" { // the labels contain the names of all experiments
		return nil, &api.Error{Code: api.Forbidden, Message: fmt.Sprintf("token %s is only for the experiments %s, and these numbers are of all", c.token.Name, c.token.Experiments),
			Next: "`coordinator token create prometheus --scope read` makes one for a scraper"}
	}
	c.metricsHandler().ServeHTTP(c.w, c.r)
	return handled{}, nil
}

func (s *Server) metricsHandler() http.Handler {
	return promhttp.HandlerFor(s.metrics.registry, promhttp.HandlerOpts{})
}
