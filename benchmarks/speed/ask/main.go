//go:build unix

// Command ask is the side in Go of questions.py. It prints the processor seconds of calls, one on each line:
//
//	ask LIMIT WORK RUN ROWS.npz SIZE...   # the first call with the opening of the run, and then a later one for each size
//	ask LIMIT read FILE                   # two readings
//
// It ends without a further line at a call that takes more than LIMIT seconds.
package main

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strconv"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/kelvin-ebm/kelvin"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

func main() {
	if err := run(context.Background(), os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "ask:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string) error {
	if len(args) < 3 || args[1] != "read" && len(args) < 5 {
		return fmt.Errorf("%q, want LIMIT WORK RUN ROWS.npz SIZE..., or LIMIT read FILE", args)
	}
	limit, err := time.ParseDuration(args[0] + "s")
	if err != nil {
		return err
	}
	c := &clock{}
	go c.exitAfter(limit)
	if args[1] == "read" {
		return timeReading(c, args[2])
	}
	return timeQuestions(ctx, c, args[1], args[2], args[3], args[4:])
}

func timeReading(c *clock, path string) error {
	kind, err := datasets.KindOf(path)
	read := func() error {
		_, err := datasets.ToScore(datasets.Config{Dataset: kind, Path: path}, 0, ".", datasets.View{})
		return err
	}
	for i := 0; i < 2 && err == nil; i++ {
		var spent time.Duration
		if spent, err = c.measure(read, 1); err == nil {
			fmt.Println(spent.Seconds())
		}
	}
	return err
}

func timeQuestions(ctx context.Context, c *clock, work, dir, rowsFile string, sizes []string) error {
	arrays, err := datasets.ReadNPZ(rowsFile)
	if err != nil {
		return err
	}
	rows := slices.Collect(slices.Chunk(arrays[0].Data.([]float64), arrays[0].Shape[1]))
	var model *kelvin.Model
	for i, size := range sizes {
		n, err := strconv.Atoi(size)
		if err != nil || n > len(rows) {
			return fmt.Errorf("size %s, want a whole number up to %d", size, len(rows))
		}
		call := func() (err error) {
			if model == nil {
				if model, err = kelvin.Open(ctx, dir, kelvin.Options{}); err != nil {
					return err
				}
			}
			return ask(ctx, model, work, rows[:n])
		}
		if i == 0 {
			first, err := c.measure(call, 1)
			if err != nil {
				return err
			}
			fmt.Println(first.Seconds())
		}
		later, err := c.measureLater(call)
		if err != nil {
			return err
		}
		fmt.Println(later.Seconds())
	}
	return model.Close()
}

func ask(ctx context.Context, m *kelvin.Model, work string, rows [][]float64) (err error) {
	switch work {
	case "energy", "gaps":
		_, err = m.Energy(ctx, rows)
	case "log_prob":
		_, err = m.LogProb(ctx, rows)
	case "fill":
		_, err = m.Density().Fill(ctx, rows, kelvin.FillOptions{})
	case "sample":
		_, err = m.Sample(ctx, len(rows), kelvin.WithSeed(1))
	case "outlier_score":
		_, err = m.OutlierScores(ctx, rows)
	default:
		err = fmt.Errorf("work %q, want energy, log_prob, gaps, fill, sample, outlier_score or read", work)
	}
	return err
}

// clock measures calls in the processor time of all threads.
type clock struct{ began atomic.Int64 } // of the latest measurement, in nanoseconds

func processorTime() time.Duration {
	var u syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u) // It fails only for wrong arguments.
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// exitAfter ends the process once a measurement has taken longer than the limit.
func (c *clock) exitAfter(limit time.Duration) {
	for range time.Tick(time.Second / 4) {
		if processorTime()-time.Duration(c.began.Load()) > limit {
			os.Exit(0)
		}
	}
}

// measure returns the mean time of so many calls.
func (c *clock) measure(call func() error, repeats int) (time.Duration, error) {
	began := processorTime()
	c.began.Store(int64(began))
	for range repeats {
		if err := call(); err != nil {
			return 0, err
		}
	}
	return (processorTime() - began) / time.Duration(repeats), nil
}

// measureLater measures a call as time_later in questions.py does.
func (c *clock) measureLater(call func() error) (time.Duration, error) {
	const long, repeated = time.Second / 4, time.Second / 20
	spent, err := c.measure(call, 1)
	if err != nil || spent > long {
		return spent, err
	}
	return c.measure(call, 1+int(repeated/max(spent, repeated/1000)))
}
