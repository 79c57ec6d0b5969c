package cli

import (
	"errors"
	"fmt"
	"io"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// predictRequest has the settings of the command predict, and of a session's call.
type predictRequest struct {
	contexts, dir, out, levels string
	readings                   []string
	effort                     effortFlags
	backend                    backendFlags
}

func newPredictCommand() *cobra.Command {
	var r predictRequest
	cmd := &cobra.Command{
		Use:   "predict CONTEXTS --run DIR",
		Short: "Summarise a conditional model for each context",
		Long: `Summarise p(y | x) of a run that was trained with data.context, for each context x in a file: the most likely y, the mean,
the standard deviation and quantiles of each column of y, and log Z(x) with its error. Of a table, the columns of the context
are taken by their names; of an npz file, the array that the training took, or the only one.

The table has a row for each context. An npz file has mode, mean and std [n, dim], quantiles [n, levels, dim], levels, and
log_z, log_z_error, ess and note [n]. The note says why a row is not reliable, as when its context is unlike all training
rows. A flow has neither mode nor log Z.

In one or two dimensions the density is integrated on a grid. In more, each context is answered by importance sampling from
the model's mixture where that is precise, and otherwise by its own ladders. --scans asks for ladders everywhere.`,
		Example: `  coordinator predict houses.csv --run runs/prices --out prices.csv
  coordinator predict hands.npy --run runs/arm --quantiles 0.25,0.75 --out joints.npz`,
		Args: console.ExactlyOneFile,
	}
	r.bind(cmd)
	runSummarised(cmd, &r.contexts, r.predict)
	return cmd
}

// bind gives every setting but the contexts its name and its default.
func (r *predictRequest) bind(cmd console.Call) {
	f := cmd.Flags()
	f.StringVar(&r.dir, "run", "", "the folder of a run")
	f.StringVar(&r.out, "out", "predictions.csv", "`file` of the results, .csv or .npz")
	f.StringVar(&r.levels, "quantiles", "0.05,0.5,0.95", "`probabilities` of the quantiles; \"\" for none")
	f.StringArrayVar(&r.readings, "read", nil, "how CONTEXTS are read, a `key=value` of the data section; may be given several times")
	r.effort.add(cmd)
	r.backend.add(cmd)
	r.backend.addParams(cmd, "instead of the run's")
}

func (r *predictRequest) setPoints(file string) { r.contexts = file }

func (r *predictRequest) answer(cmd console.Call) (any, error) { return r.predict(cmd) }

// predictSummary is what the command prints.
type predictSummary struct {
	contextsSummary
	Out string `json:"out"`
}

func (s *predictSummary) print(w io.Writer) error {
	return console.Printf(w, "%s\npredictions for %s → %s\n", console.Wrap("verdict: ", s.Verdict), countOfContexts(s.Contexts), s.Out)
}

// predict writes the summaries of the contexts.
func (r *predictRequest) predict(cmd console.Call) (_ *predictSummary, err error) {
	if r.dir == "" {
		return nil, console.FlagErrorf("--run", "missing, want the folder of a run that was trained with data.context")
	}
	if err := console.CheckOutput("--out", r.out, "csv", "npz"); err != nil {
		return nil, err
	}
	asked := query.PredictRequest{Effort: r.effort.read(cmd), Summary: true}
	if r.levels != "" {
		if asked.Levels, err = numbersIn("quantiles", r.levels, 0); err != nil {
			return nil, err
		}
	}
	s, err := openSource(cmd, r.dir, &energyFlags{}, r.backend, 0)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	x, err := readModelContexts(cmd, s.Model, r.contexts, r.readings)
	if err != nil {
		return nil, err
	}
	got, err := s.Predict(cmd.Context(), x, asked)
	if err != nil {
		return nil, err
	}
	summary := &predictSummary{summariseContexts(console.CallerOf(cmd), got.Integrals, x), r.out}
	if console.FormatOf(r.out) == "npz" || findPipe(cmd, r.out) != nil {
		return summary, writeArrays(cmd, r.out, listPredictionArrays(got, asked.Levels, s.TargetNames()))
	}
	return summary, writePredictionTable(r.out, got, asked.Levels, s.TargetNames())
}

// summaries returns the results that have one value for each column of y, by their names; without those that the model lacks.
func summaries(p *query.Prediction) (names []string, values [][]float64) {
	if p.Mode != nil {
		names, values = []string{"mode"}, [][]float64{p.Mode}
	}
	return append(names, "mean", "std"), append(values, p.Mean, p.Std)
}

func listPredictionArrays(p *query.Prediction, levels []float64, columns []string) []datasets.Array {
	n := len(p.LogZ)
	arrays := append(integralArrays(p.Integrals), datasets.Array{Name: "columns", Shape: []int{p.Dim}, Data: columns})
	names, values := summaries(p)
	for k, name := range names {
		arrays = append(arrays, datasets.Array{Name: name, Shape: []int{n, p.Dim}, Data: values[k]})
	}
	if levels != nil {
		arrays = append(arrays, datasets.Array{Name: "levels", Shape: []int{len(levels)}, Data: levels},
			datasets.Array{Name: "quantiles", Shape: []int{n, len(levels), p.Dim}, Data: p.Quantiles})
	}
	return arrays
}

func writePredictionTable(path string, p *query.Prediction, levels []float64, columns []string) error {
	names, values := summaries(p)
	for _, level := range levels {
		names = append(names, fmt.Sprint("q", level))
	}
	header := []string{"row"}
	for _, column := range columns {
		for _, name := range names {
			header = append(header, column+"_"+name)
		}
	}
	records := make([][]string, len(p.LogZ))
	for i := range records {
		record := []string{strconv.Itoa(i + 1)}
		for j := range p.Dim {
			for _, of := range values {
				record = append(record, cellOf(of[i*p.Dim+j]))
			}
			for k := range levels {
				record = append(record, cellOf(p.Quantiles[(i*len(levels)+k)*p.Dim+j]))
			}
		}
		records[i] = append(record, cellOf(p.LogZ[i]), cellOf(p.LogZError[i]), p.Unreliable[i])
	}
	return writeRecords(path, append(header, "log_z", "log_z_error", "note"), records, ',')
}
