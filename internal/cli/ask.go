package cli

import (
	"cmp"
	"encoding/csv"
	"errors"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has what fill, sample and energies share when they ask a model or a product of models.

// productFlags name the further factors of a product.
type productFlags struct {
	times    []string
	weight   float64
	anyUnits bool
}

func (p *productFlags) add(cmd console.Call) {
	f := cmd.Flags()
	f.StringArrayVar(&p.times, "times", nil, "multiply the density by that of another run or model file, `PATH[^WEIGHT]`, such as runs/b or runs/c^-0.5; may be given several times")
	f.Float64Var(&p.weight, "weight", 1, "power of the first model's density in a product")
	f.BoolVar(&p.anyUnits, "any-units", false, "multiply models even if their spreads suggest different units, with --times")
}

// asked reports whether the flags make a product.
func (p *productFlags) asked() bool { return len(p.times) > 0 || p.weight != 1 }

func (p *productFlags) check() error {
	if p.anyUnits && len(p.times) == 0 {
		return console.FlagErrorf("--any-units", "is about a product, use --times with it")
	}
	return nil
}

// read returns the product of the flags, whose first factor is the model.
func (p *productFlags) read(cmd console.Call, m *query.Model) (query.Product, error) {
	product := query.Product{Weight: &p.weight}
	if len(p.times) == 0 {
		return product, nil
	}
	first, err := m.Density()
	if err != nil {
		return product, err
	}
	for _, path := range p.times {
		f := query.Factor{Weight: 1, AnyUnits: p.anyUnits}
		if at := strings.LastIndex(path, "^"); at >= 0 && !exists(path) {
			if f.Weight, err = strconv.ParseFloat(path[at+1:], 64); err != nil {
				return product, console.FlagErrorf("--times", "%q, want a number after ^, such as %s^0.5", path, path[:at])
			}
			path = path[:at]
		}
		if f.Model, err = readFactor(cmd, path, first); err != nil {
			return product, advice.Flagf("--times", "%w", err)
		}
		product.Times = append(product.Times, f)
	}
	return product, nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// readFactor reads a run, or a model file for the kind of states that the first model has.
func readFactor(cmd console.Call, path string, first *ask.Model) (_ *ask.Model, err error) {
	if console.IsFolder(path) {
		run, err := runs.OpenRun(cmd.Context(), path, runs.OpenOptions{Kind: backend.Go, WithoutRows: true}) // only its weights are read
		if err != nil {
			return nil, err
		}
		m, err := run.Ask()
		return m, errors.Join(err, run.Close())
	}
	e, err := readEnergyFile(cmd, path, query.FactorFileOptions(first), len(first.Cells()))
	if err != nil {
		return nil, err
	}
	return ask.Imported(path, e.Energy, e.Spins), nil
}

// source is the model of --run, --model or --energy on its device.
type source struct {
	*query.Model
	close func() error
}

// openRunSource opens a run for questions, or returns that of the session.
func openRunSource(cmd console.Call, dir string, b backendFlags) (*source, error) {
	if k := keptFor(cmd); k != nil {
		return &source{k.asked, func() error { return nil }}, nil
	}
	run, err := openRun(cmd, dir, b)
	if err != nil {
		return nil, err
	}
	m := query.OfRun(run, b.runOptions(cmd))
	m.Notes = cmd.ErrOrStderr()
	return &source{m, func() error {
		m.Close()
		return run.Close()
	}}, nil
}

// openBlendSource is openRunSource for the model that model.blend asks for, if that key is among the overrides.
func openBlendSource(cmd console.Call, dir string, b backendFlags, sets []string) (*source, error) {
	s, err := openRunSource(cmd, dir, b)
	if err != nil {
		return nil, err
	}
	if s.Model, _, err = s.WithBlend(cmd.Context(), sets); err != nil {
		return nil, errors.Join(err, s.close())
	}
	return s, nil
}

// openSource opens the model that exactly one of dir and the flags names. dim is that of the points, for a model that leaves it open; else 0.
// Keys of the sampler in --set are left to the caller.
func openSource(cmd console.Call, dir string, e *energyFlags, b backendFlags, dim int) (*source, error) {
	options, _, err := e.overrides(cmd)
	if err != nil {
		return nil, err
	}
	var file *sampling.FileEnergy
	var analytic models.Energy
	switch {
	case dir != "":
		if delete(options, model.BlendKey); len(options) > 0 || e.dim != 0 {
			return nil, console.FlagErrorf("--set, --dim", "work only with --energy and --model; a run has its own model")
		}
		b.withoutRows = true
		s, err := openBlendSource(cmd, dir, b, e.sets)
		if err == nil {
			warnOfPoorFit(cmd, s.Model)
		}
		return s, err
	case e.model != "":
		file, err = readModel(cmd, e.model, sampling.EnergyFileOptions{Dim: e.dim, Weights: b.params, Settings: options}, dim)
	case b.params != "":
		return nil, console.FlagErrorf("--params", "works only with --run and --model; an analytic energy has no weights")
	default:
		analytic, err = analyticEnergy(cmd, e.name, cmp.Or(e.dim, dim), options)
	}
	if err != nil {
		return nil, err
	}
	device, err := b.open(cmd)
	if err != nil {
		return nil, err
	}
	s := &source{close: func() error { return free(cmd, device) }}
	switch k := keptFor(cmd); {
	case file == nil:
		s.Model = query.OfEnergy(device, "--energy "+e.name, analytic)
	case k != nil:
		s.Model = k.asked
	default:
		s.Model = query.OfFile(device, e.model, file, nil)
	}
	return s, nil
}

// openWithPoints opens a model and reads every row of a file for it. gaps is that of [datasets.View]. Nothing is sampled with the flags of
// a sampler, so --set must have none.
func openWithPoints(cmd console.Call, dir string, e *energyFlags, b backendFlags, path string, readings []string, gaps string) (s *source, points *datasets.Dataset, err error) {
	if at := slices.IndexFunc(e.sets, func(set string) bool { return strings.HasPrefix(set, "sampler.") }); at >= 0 && dir == "" {
		want := "states or values"
		if e.model == "" {
			want = "a parameter of the energy"
		}
		return nil, nil, console.FlagErrorf("--set", "%s: nothing is sampled, want %s", e.sets[at], want)
	} else if at >= 0 {
		return nil, nil, console.FlagErrorf("--set, --dim", "work only with --energy and --model; a run has its own model")
	}
	if dir == "" {
		points, err = readPoints(cmd, path, readings, nil, readFlatRows(gaps))
		if err == nil {
			s, err = openSource(cmd, dir, e, b, points.Dim)
		}
		return s, points, err
	}
	if s, err = openSource(cmd, dir, e, b, 0); err != nil {
		return nil, nil, err
	}
	like, array := s.PointSettings(path)
	points, err = readPointsOr(cmd, path, readings, &like, array, func(f query.RowsFile) (*datasets.Dataset, error) {
		return s.ReadPoints(f, gaps)
	})
	if err != nil {
		return nil, nil, errors.Join(err, s.close())
	}
	return s, points, nil
}

// writeRecords writes a table as CSV with a separator, or as Parquet if the name ends so. header may be nil. In CSV, text that a
// spreadsheet would take for a formula is escaped.
func writeRecords(path string, header []string, records [][]string, separator rune) error {
	return writeRecordsKeeping(path, header, records, separator, nil)
}

// writeRecordsKeeping is writeRecords that does not escape the cells in verbatim.
func writeRecordsKeeping(path string, header []string, records [][]string, separator rune, verbatim map[string]bool) error {
	return files.StreamAtomic(path, 0o666, func(w io.Writer) error {
		if console.FormatOf(path) == "parquet" {
			return datasets.WriteParquet(w, header, textColumns(records), slices.Values(records))
		}
		out := csv.NewWriter(w)
		out.Comma = separator
		if header != nil {
			records = append([][]string{header}, records...)
		}
		for _, record := range records {
			escaped := usertext.EscapeFormulas(record)
			for j, cell := range record {
				if verbatim[cell] {
					escaped[j] = cell
				}
			}
			_ = out.Write(escaped) // Error reports the first one
		}
		out.Flush()
		return out.Error()
	})
}

// textColumns reports for each column whether it has words, codes with a leading zero, or only empty cells.
func textColumns(records [][]string) []bool {
	text := make([]bool, len(records[0]))
	for j := range text {
		empty := !slices.ContainsFunc(records, func(record []string) bool { return record[j] != "" })
		text[j] = empty || slices.ContainsFunc(records, func(record []string) bool {
			cell := record[j]
			_, err := strconv.ParseFloat(cell, 64)
			return cell != "" && err != nil || len(cell) > 1 && cell[0] == '0' && cell[1] != '.'
		})
	}
	return text
}

// textsOf returns the cells of a row as a table has them.
func textsOf(cells []ask.Cell, row []float64) []string {
	out := make([]string, len(cells))
	for j, v := range row {
		out[j] = cells[j].Text(v)
	}
	return out
}

// headerOf returns the names of cells for the header of a table; nil if they are numbers, which would be read as a row.
func headerOf(cells []ask.Cell) (names []string) {
	numbered := true
	for j, c := range cells {
		names, numbered = append(names, c.Name), numbered && c.Name == strconv.Itoa(j+1)
	}
	if numbered {
		return nil
	}
	return names
}

// columnArrays returns the names of the numbers of a row as an npz file of samples has them.
func columnArrays(d *datasets.Dataset) (arrays []datasets.Array) {
	if len(d.Columns) != d.Dim || d.Space.Discrete() {
		return nil
	}
	arrays = append(arrays, datasets.Array{Name: "columns", Shape: []int{d.Dim}, Data: d.Columns})
	if of := make([]string, d.Dim); len(d.Categories) > 0 {
		for _, c := range d.Categories {
			copy(of[c.At:], slices.Repeat([]string{c.Name}, len(c.Values)))
		}
		arrays = append(arrays, datasets.Array{Name: "indicator_of", Shape: []int{d.Dim}, Data: of})
	}
	return arrays
}
