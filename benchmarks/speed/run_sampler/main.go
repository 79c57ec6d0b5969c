// Command run_sampler is the Go program of samplers.py. Its argument is a job in JSON. It prints the processor seconds of two calls of
// samplers.Run, of which the first includes opening the backend and building the model.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"syscall"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

type job struct {
	Model       models.Config
	Dim, Chains int
	Sampler     samplers.Config
	StepSize    float64 // 0 for a flow
}

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: run_sampler JOB")
		os.Exit(2)
	}
	if err := timeCalls(context.Background(), os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func timeCalls(ctx context.Context, text string) error {
	var j job
	if err := json.Unmarshal([]byte(text), &j); err != nil {
		return err
	}
	if j.StepSize > 0 {
		j.Sampler.StepSize = schedules.Constant(j.StepSize)
	}
	began := readProcessorTime()
	config := backend.DefaultConfig()
	config.Threads = 1
	b, err := backend.Open(ctx, config, backend.Options{})
	if err != nil {
		return err
	}
	defer b.Close()
	network, err := j.Model.WithDefaults().BuildNetwork(j.Dim, 0)
	if err != nil {
		return err
	}
	o := samplers.RunOptions{Sampler: j.Sampler, Network: network, Params: backend.To32(models.InitParams(network, 1)), Chains: j.Chains}
	for range 2 {
		trace, err := samplers.Run(ctx, b, o)
		if err != nil {
			return err
		}
		if trace.Lost > 0 {
			return fmt.Errorf("%d of %d chains diverged", trace.Lost, trace.Chains)
		}
		ended := readProcessorTime()
		fmt.Println((ended - began).Seconds())
		began = ended
	}
	return nil
}

func readProcessorTime() time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		panic(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
