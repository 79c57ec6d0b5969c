// This program follows remedies in Go. TestRemediesCanBeFollowed adds the calls.
package main

import (
	"context"
	"fmt"
	"math"
	"os"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin"
)

var (
	ctx   = context.Background()
	small = kelvin.WithSet("sampler.kind=mala", "sampler.steps=2", "tempering.rungs=3", "tempering.chains=4")
	well  = kelvin.EnergyFunc(1, func(x *graph.Node) *graph.Node { return graph.ReduceSum(graph.Square(x), 1) })
	run   *kelvin.Model
)

func show(result any, err error) {
	if err != nil {
		result = fmt.Sprintf("error: %q", err)
	}
	fmt.Println(result)
}

func rowsOf(s *kelvin.Samples, err error) (any, error) {
	if err != nil {
		return nil, err
	}
	return s.Rows, nil
}

func evaluate(o kelvin.EvaluateOptions) (any, error) {
	ev, err := run.Evaluate(ctx, o)
	if err != nil {
		return nil, err
	}
	return ev.Evidence, nil
}

func train(o kelvin.Options) (any, error) {
	rows := make([][]float64, 200)
	for i := range rows {
		rows[i] = []float64{math.Sin(float64(i)), math.Sin(float64(i * i)), math.Sin(float64(i * i * i))}
	}
	o.Steps = 20
	o.Set = append([]string{"data.standardise=false", "model={kind: mlp, hidden: [4], base: gaussian}", "sampler={kind: mala, steps: 2}",
		"tempering={rungs: 3, chains: 4}", "train.batch=16", "evaluate={samples: 16, scans: 20, measure: 20}"}, o.Set...)
	m, err := kelvin.Train(ctx, rows, o)
	if err != nil {
		return nil, err
	}
	defer m.Close()
	return m.Energy(ctx, rows[:4])
}

func main() {
	var err error
	if run, err = kelvin.Open(ctx, os.Args[1]+"/run", kelvin.Options{}); err != nil {
		panic(err)
	}
	// CALLS
}
