package bench

import (
	"context"
	"crypto/rand"
	"errors"
	"strconv"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Swap measures a swap sweep without the numerics around it. Coordinator, replicas and broker are the real ones; energies come from a table.
type Swap struct {
	Program  string `json:"program"`
	Exchange string `json:"exchange"`
	Rungs    int    `json:"rungs"`
	Chains   int    `json:"chains"`
	Dim      int    `json:"dim"`
	Replicas int    `json:"replicas"`
	Link     string `json:"link"`
	Sweeps   int    `json:"sweeps"`

	MedianMS   float64 `json:"median_ms"`
	P90MS      float64 `json:"p90_ms"`
	P99MS      float64 `json:"p99_ms"`
	DecideMS   float64 `json:"decide_ms"` // median of the part in which a replica decides all swaps
	PerSecond  float64 `json:"sweeps_per_second"`
	Acceptance float64 `json:"acceptance"` // of tried swaps

	// EnergyBytes are the bytes per chain by which the lead informs one other replica, LeadBytes those by which it is informed, over
	// all chains, also its own; RowBytes those of all states that a sweep moves.
	EnergyBytes float64 `json:"energy_bytes_a_chain"`
	LeadBytes   float64 `json:"lead_bytes_a_chain"`
	RowBytes    float64 `json:"row_bytes_a_sweep"`
}

// warmSweeps come before those that are timed.
const warmSweeps = 20

func (r *Swap) layout() engine.Layout {
	return engine.Layout{Placement: "rung", Split: 1, Rungs: r.Rungs, Chains: r.Chains, Groups: 1}
}

// Run starts a broker, a coordinator and the replicas in this process, and times Sweeps sweeps.
func (r *Swap) Run(ctx context.Context) (err error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	token := rand.Text()
	options := transport.ServerOptions{Token: token}
	if r.Link == "tcp" {
		options.Listen = "127.0.0.1:0"
	}
	server, err := transport.StartServer(ctx, options)
	if err != nil {
		return err
	}
	defer server.Close()
	b, err := backend.Open(ctx, backend.Config{Kind: backend.Go, Threads: 1}, backend.Options{NoInstall: true}) // not used for computing
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, b.Close()) }()

	var lead *swapMember
	build := func([]byte, string) (replica.Experiment, error) {
		return replica.Experiment{Layout: r.layout(), Averaging: averaging.Config{}.WithDefaults(),
			Member: func(_ *backend.Backend, _ int, local []uint32, mesh engine.Mesh) (replica.Member, error) {
				m, err := newSwapMember(*r, local, mesh)
				if err == nil && m.Lead() {
					lead = m
				}
				return m, err
			}}, nil
	}
	var wait sync.WaitGroup
	defer wait.Wait()
	for id := range r.Replicas {
		o := replica.Options{Token: token, ID: strconv.Itoa(id), Opened: b, Build: build}
		if r.Link == "tcp" {
			o.URL = server.URL()
		} else {
			o.Server = server
		}
		wait.Go(func() {
			if err := replica.Main(ctx, o); err != nil {
				cancel(err)
			}
		})
	}
	fleet, err := coordinator.New(ctx, coordinator.Config{
		Server: server, Token: token, Layout: r.layout(), Averaging: averaging.Config{}.WithDefaults(), Replicas: r.Replicas, Steps: warmSweeps + r.Sweeps,
	})
	if err != nil {
		cancel(err)
		return err
	}
	defer fleet.Close() // ends the replicas
	if err := fleet.Start(); err != nil {
		return err
	}
	for range warmSweeps + r.Sweeps {
		if err := ctx.Err(); err != nil {
			return context.Cause(ctx)
		}
		if _, err := fleet.TrainStep(); err != nil {
			return err
		}
	}
	r.report(lead, fleet.Moved())
	return nil
}

// report combines the times of the lead, which like all others waits for the slowest, and what all have sent.
func (r *Swap) report(lead *swapMember, moved map[string]replica.Moved) {
	times := lead.times[warmSweeps:]
	total := 0.0
	for _, ms := range times {
		total += ms
	}
	_, r.MedianMS, r.P90MS = quantiles(times)
	_, r.DecideMS, _ = quantiles(lead.deciding[warmSweeps:])
	r.P99MS = times[int(0.99*float64(len(times)-1)+0.5)]
	r.PerSecond = 1e3 * float64(len(times)) / total
	var attempts, accepted uint64
	for _, pair := range lead.ensemble.Stats().Pairs {
		attempts, accepted = attempts+pair.Attempts, accepted+pair.Accepted
	}
	r.Acceptance = float64(accepted) / float64(attempts)
	for _, m := range moved {
		r.EnergyBytes += float64(m.Kinds[engine.GatheredBlob].BytesReceived)
		r.LeadBytes += float64(m.Kinds[engine.EnergiesBlob].BytesReceived)
		r.RowBytes += float64(m.Kinds[engine.RowsBlob].BytesReceived)
	}
	all := float64(warmSweeps + r.Sweeps)
	r.EnergyBytes /= all * float64(r.Rungs*r.Chains*max(1, r.Replicas-1))
	r.LeadBytes /= all * float64(r.Rungs*r.Chains)
	r.RowBytes /= all
}
