//go:build linux

package main

import (
	"bufio"
	"context"
	"fmt"
	"log/slog"
	"math"
	"os"
	"strconv"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

const (
	token = "links"
	port  = ":4222"
	rows  = 16 // of the batch, and ladders, for each shard
)

// member is a process of a training.
type member struct {
	training
	Host int // 0 is the coordinator
}

// width is that of the two hidden layers of the MLP, whose input has two numbers.
func (t training) width() int  { return max(1, int(math.Sqrt(t.Megabytes*1e6/4))) }
func (t training) params() int { return t.width()*(t.width()+5) + 1 }

func (t training) layout() (engine.Layout, averaging.Config, error) {
	l, a := engine.Layout{Placement: "ladder", Split: 1, Rungs: 2, Groups: 1}, averaging.Config{}
	switch t.Layout {
	case "rungs":
		l.Placement, l.Rungs = "rung", t.Replicas
	case "ladders":
		l.Split = t.Replicas
	case "sync":
		l.Groups, a.Outer = t.Replicas, "sync"
	case "sync-pairs":
		l.Split, l.Groups, a.Outer = 2, t.Replicas/2, "sync"
	case "mean":
		l.Groups, a.Every = t.Replicas, 1
	case "mean-pairs":
		l.Split, l.Groups, a.Every = 2, t.Replicas/2, 1
	default:
		return l, a, fmt.Errorf("layout %q, want rungs, ladders, sync, mean, sync-pairs or mean-pairs", t.Layout)
	}
	l.Chains, a.Groups = rows*l.Split, l.Groups
	return l, a.WithDefaults(), nil
}

func (m member) run(ctx context.Context) error {
	if m.Host > 0 {
		return replica.Main(ctx, replica.Options{URL: "nats://" + address(0) + port, Token: token, ID: strconv.Itoa(m.Host), Build: m.build, Patience: time.Minute,
			Backend: backend.Options{NoInstall: true}, Log: slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))})
	}
	layout, averaged, err := m.layout()
	if err != nil {
		return err
	}
	server, err := transport.StartServer(ctx, transport.ServerOptions{Listen: address(0) + port, Insecure: true, Token: token})
	if err != nil {
		return err
	}
	defer server.Close()
	fleet, err := coordinator.New(ctx, coordinator.Config{Server: server, Token: token, Layout: layout, Averaging: averaged, Replicas: m.Replicas, Steps: m.Steps, Every: []int{1},
		Notice: func(text string) { fmt.Fprintln(os.Stderr, text) }})
	if err != nil {
		return err
	}
	defer fleet.Close()
	if err := fleet.Start(); err != nil {
		return err
	}
	for counted := bufio.NewScanner(os.Stdin); fleet.Step() < m.Steps; counted.Scan() {
		start := time.Now()
		if _, err := fleet.TrainStep(); err != nil {
			return err
		}
		if fleet.Lost() > 0 {
			return fmt.Errorf("%d replicas were lost, so the step is not that of all: want faster links", fleet.Lost())
		}
		fmt.Println(time.Since(start).Seconds())
	}
	return nil
}

// build makes the experiment of a replica.
func (m member) build([]byte, string) (replica.Experiment, error) {
	layout, averaged, err := m.layout()
	if err != nil {
		return replica.Experiment{}, err
	}
	network, err := models.Config{Kind: "mlp", Hidden: []int{m.width(), m.width()}}.Build(2)
	if err != nil {
		return replica.Experiment{}, err
	}
	data := make([]float64, 256)
	for i := range data {
		data[i] = math.Sin(float64(i * i))
	}
	q, err := models.FitGaussian(data, 2, 2)
	if err != nil {
		return replica.Experiment{}, err
	}
	cfg := engine.TrainerConfig{
		Spec: engine.Spec{Network: network, Base: &q, Reference: &q, Rungs: layout.Rungs, Chains: layout.Chains, Pool: layout.Chains, Batch: layout.Chains,
			Exchange: "state", Seed: 1, Loss: losses.Config{Kind: "parallel_tempering_cd"},
			Sampler:   samplers.Config{Kind: "mala", Steps: 1, StepSize: schedules.Constant(0.05)}.WithDefaults(),
			Optimizer: learn.OptimizerConfig{Kind: "sgd", LR: schedules.Constant(1e-5), Epsilon: 1e-8}},
		Tempering: tempering.Config{Rungs: layout.Rungs, Chains: layout.Chains, Exchange: "state", AdaptEvery: 1000}.WithDefaults(),
		Buffer:    buffer.Config{Size: layout.Chains, Init: "reference"},
		Layout:    layout, Data: data, Sync: averaged.Outer == "sync" && layout.Groups > 1,
		Positives: func(step int, into []float32) {
			for i := range into {
				into[i] = float32(data[(2*step+i)%len(data)])
			}
		},
	}
	if layout.Split > 1 {
		cfg.GradientOn = "all"
	}
	return replica.Experiment{Backend: backend.Config{Kind: backend.Go, Threads: 1}, Layout: layout, Averaging: averaged,
		Member: func(b *backend.Backend, group int, local []uint32, mesh engine.Mesh) (replica.Member, error) {
			cfg := cfg
			cfg.Group, cfg.Local, cfg.Mesh = group, local, mesh
			trainer, err := engine.NewTrainer(b, cfg)
			return slow{trainer, m.Computing}, err
		}}, nil
}

// slow is a trainer whose steps take a fixed time longer.
type slow struct {
	*engine.Trainer
	computing time.Duration
}

// TrainStep implements [engine.Learner].
func (s slow) TrainStep() (engine.Report, error) {
	time.Sleep(s.computing)
	return s.Trainer.TrainStep()
}
