//go:build linux

// Command links measures a training over a network: the coordinator and every replica are processes in network namespaces of their own,
// whose links have a limited speed or a delay. The replicas train an MLP on a few rows, and wait for a fixed time in every step in place of
// computing. It prints the time of a step, and the bytes of the busiest links as the kernel counts them. It needs root, iproute2 and unshare.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// memberVariable makes the program a process of a training: it has a [member] in JSON.
const memberVariable = "KELVIN_LINKS_MEMBER"

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	var err error
	if text := os.Getenv(memberVariable); text != "" {
		var m member
		if err = json.Unmarshal([]byte(text), &m); err == nil {
			err = m.run(ctx)
		}
	} else {
		err = run(ctx)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "links:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) error {
	var t training
	var l links
	layouts := flag.String("layouts", "rungs,ladders,sync,mean", "of rungs, ladders, sync, mean (a round at every step), sync-pairs and mean-pairs (groups of two shards)")
	sizes := flag.String("replicas", "2,4,8", "numbers of replicas")
	flag.Float64Var(&t.Megabytes, "megabytes", 2, "size of the parameters, M")
	flag.DurationVar(&t.Computing, "computing", 0, "time in every step that stands for computing")
	flag.IntVar(&t.Steps, "steps", 4, "steps; the first is not measured")
	flag.Float64Var(&l.megabits, "megabits", 0, "speed of every link in each direction, Mbit/s; 0 is no limit")
	flag.DurationVar(&l.roundTrip, "round-trip", 0, "time of a round trip between any two processes; not with -megabits")
	flag.Parse()
	if t.Steps < 2 || t.Megabytes <= 0 || l.megabits > 0 && l.roundTrip > 0 {
		return errors.New("want at least 2 steps, more than 0 megabytes, and either -megabits or -round-trip")
	}
	fmt.Println("| layout | replicas | step, s | computing, % | round trips | busiest replica: sent, received, in M | coordinator |\n|---|---|---|---|---|---|---|")
	for t.Layout = range strings.SplitSeq(*layouts, ",") {
		for size := range strings.SplitSeq(*sizes, ",") {
			var err error
			if t.Replicas, err = strconv.Atoi(size); err != nil || t.Replicas < 2 || t.Replicas > maxHosts-1 {
				return fmt.Errorf("%s replicas, want 2 to %d", size, maxHosts-1)
			}
			if err := measure(ctx, t, l); err != nil {
				return fmt.Errorf("%s on %d replicas: %w", t.Layout, t.Replicas, err)
			}
		}
	}
	return nil
}

// measure runs a training and prints its row. Host 0 is the coordinator, which prints the seconds of each step and then waits for a line,
// so that the bytes are counted between two steps.
func measure(ctx context.Context, t training, l links) error {
	if _, _, err := t.layout(); err != nil {
		return err
	}
	n, err := newNetwork(ctx, 1+t.Replicas, l)
	if err != nil {
		return err
	}
	defer n.close()
	leader := n.command(ctx, 0, member{training: t})
	in, err := leader.StdinPipe()
	if err != nil {
		return err
	}
	out, err := leader.StdoutPipe()
	if err != nil {
		return err
	}
	err = n.start(leader)
	for host := 1; host <= t.Replicas && err == nil; host++ {
		err = n.start(n.command(ctx, host, member{t, host}))
	}
	if err != nil {
		return err
	}
	var seconds []float64
	var counts [][][2]float64 // after each step
	for lines := bufio.NewScanner(out); len(seconds) < t.Steps; fmt.Fprintln(in) {
		if !lines.Scan() {
			return fmt.Errorf("the coordinator ended after %d steps", len(seconds))
		}
		s, err := strconv.ParseFloat(lines.Text(), 64)
		if err != nil {
			return err
		}
		count, err := n.count()
		if err != nil {
			return err
		}
		seconds, counts = append(seconds, s), append(counts, count)
	}
	slices.Sort(seconds[1:])
	step := seconds[1+(t.Steps-1)/2]
	var copies [2][2]float64 // of the coordinator and of the replicas
	for host, last := range counts[t.Steps-1] {
		for way := range last {
			maxCopies := &copies[min(host, 1)][way]
			*maxCopies = max(*maxCopies, (last[way]-counts[0][host][way])/float64(t.Steps-1)/float64(4*t.params()))
		}
	}
	share, trips := "", ""
	if t.Computing > 0 {
		share = fmt.Sprintf("%.0f", 100*t.Computing.Seconds()/step)
	}
	if l.roundTrip > 0 {
		trips = fmt.Sprintf("%.1f; first step %.1f", step/l.roundTrip.Seconds(), seconds[0]/l.roundTrip.Seconds())
	}
	fmt.Printf("| %s | %d | %.2f | %s | %s | %.2f, %.2f | %.2f, %.2f |\n", t.Layout, t.Replicas, step, share, trips, copies[1][0], copies[1][1], copies[0][0], copies[0][1])
	return nil
}

// training describes what is measured.
type training struct {
	Layout    string
	Replicas  int
	Megabytes float64
	Computing time.Duration
	Steps     int
}
