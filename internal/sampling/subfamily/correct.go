package subfamily

import (
	"context"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/support/notice"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// This file changes the fields of a model until each subfamily has the share that it has in the data. The gradient of a training cannot see
// these shares, since its chains do not pass between subfamilies.

// Settings of the rounds.
const (
	maxRounds = 6
	// A cell that is moved by more than farNats is measured again, since each stage only estimates what it has done. If it has a notable
	// share, that is worth another round, which may also uncover a mode that had no cell of its own.
	farNats                       = 1.5
	notableInData, notableInModel = 0.02, 0.1
)

// Settings of the stages of a round.
const (
	maxStages    = 8
	stageBurn    = 2    // scans after a change of the fields
	stageScans   = 3    // whose states are used
	maxSpread    = 1.0  // nats, the standard deviation within a cell of what one stage adds to log p
	closeEnough  = 0.1  // nats by which a further stage would still shift two cells
	ridge        = 0.02 // the penalty on the squared change
	cgIterations = 30
)

// Correct changes the fields in f.Theta until the subfamilies have the shares of the data. Each round divides the family again, and
// checks the one before it. It returns the number of rounds that changed the fields. The error is that of ctx.
func Correct(ctx context.Context, f Family, seed uint64) (rounds int, err error) {
	s, err := Find(ctx, f, seed)
	if s == nil {
		return 0, err
	}
	notice.Say("correcting the shares of the subfamilies")
	for fine := s.byProfile(); ; {
		cells, c, err := fine.anneal(ctx)
		if err != nil || len(cells) < 2 {
			return rounds, err
		}
		rounds++
		notice.Say(fmt.Sprintf("correction %d: the shares of the subfamilies cost %.2f nats before it", rounds, cells.divergence()))
		cells.shrink(floats.Sum(f.Weights))
		moved, notable := cells.farOff()
		change, err := fine.correction(ctx, cells, c)
		if err != nil {
			return rounds, err
		}
		for k, v := range change {
			f.Theta[k] += float32(v)
		}
		if !notable || rounds == maxRounds {
			return rounds, nil
		}
		fine = byNewProfiles(f, seed+uint64(rounds), moved, s.table)
	}
}

// correction returns what to add to the fields, [dim], so that each of the cells gains what it lacks; c are the chains in them. Each stage makes
// a step in a direction that tells cells apart and varies little within them; cells that no such direction separates are corrected only in
// part. New states then show how much the step has changed the mass of each cell. The table has the changed fields afterwards.
func (s *Subfamilies) correction(ctx context.Context, cells correctedCells, c *chains) ([]float64, error) {
	space := s.family.space()
	var visited []uint8
	change, step := make([]float64, space.Dim()), make([]float64, space.Dim())
	for stage := 0; ; stage++ {
		latest, err := c.run(ctx, s.table.Confined(s.partition, nil), stageBurn+stageScans)
		if err != nil {
			return nil, err
		}
		latest = latest[stageBurn*len(c.rows):]
		visited = append(visited, latest...)
		for k, added := range cells.split(project(space, latest, step)) {
			mean, variance := stat.MeanVariance(added, nil)
			cells[k].missing -= mean - variance/2 // to second order, from the states after the step
		}
		step = cells.newtonStep(space, visited, change)
		spread, shifts := maxSpread, []float64(nil)
		for _, added := range cells.split(project(space, latest, step)) {
			mean, deviation := stat.MeanStdDev(added, nil)
			spread, shifts = max(spread, deviation), append(shifts, mean)
		}
		if stage == maxStages || floats.Max(shifts)-floats.Min(shifts) < closeEnough {
			return change, nil
		}
		floats.Scale(maxSpread/spread, step)
		floats.Add(change, step)
		s.table.Set(s.family.model().Plus(change), nil)
	}
}

// byProfile returns the family with a cell for each profile.
func (s *Subfamilies) byProfile() *Subfamilies {
	p := *s.partition
	p.Starts = nil
	for k := range len(p.Priors) + 1 {
		p.Starts = append(p.Starts, k)
	}
	return newSubfamilies(s.family, s.seed, &p, s.table)
}

// correctedCell is the cell of a profile during the correction.
type correctedCell struct {
	rows    []int   // the training rows in it
	chains  int     // that stay in it
	share   float64 // of the data
	missing float64 // nats to add to its log Z, up to a constant for all cells
}

// correctedCells are in the order of their chains.
type correctedCells []correctedCell

// split sorts a number for each chain in some scans, [scans·chains], by cell.
func (cells correctedCells) split(numbers []float64) [][]float64 {
	out := make([][]float64, len(cells))
	for len(numbers) > 0 {
		for k, cell := range cells {
			out[k], numbers = append(out[k], numbers[:cell.chains]...), numbers[cell.chains:]
		}
	}
	return out
}

// residuals returns for each cell the log of the data's share over the model's, and the logarithmic mean of the two shares, whose product is
// their difference.
func (cells correctedCells) residuals() (missing, weights []float64) {
	var logs []float64
	total := 0.0
	for _, cell := range cells {
		logs, total = append(logs, math.Log(cell.share)-cell.missing), total+cell.share
	}
	logZ := floats.LogSumExp(logs) - math.Log(total)
	for _, cell := range cells {
		nats, weight := cell.missing+logZ, cell.share
		if nats != 0 {
			weight *= -math.Expm1(-nats) / nats
		}
		missing, weights = append(missing, nats), append(weights, weight)
	}
	return missing, weights
}

// divergence returns the Kullback–Leibler divergence of the model's shares from the data's: the nats that they add to the NLL.
func (cells correctedCells) divergence() (nats float64) {
	missing, _ := cells.residuals()
	for k, cell := range cells {
		nats += cell.share * missing[k]
	}
	return nats
}

// farOff returns the rows of each cell whose share is wrong by more than farNats, and whether one of these has a notable share. It
// follows [correctedCells.shrink], after which a typical cell lacks nothing.
func (cells correctedCells) farOff() (rows [][]int, notable bool) {
	for _, cell := range cells {
		if math.Abs(cell.missing) > farNats {
			rows = append(rows, cell.rows)
			notable = notable || cell.share > notableInData || cell.share*math.Exp(-cell.missing) > notableInModel
		}
	}
	return rows, notable
}

// newtonStep returns the next step of the fields, [dim], from the states that the chains have visited and the change so far. It minimises
// the divergence of the model's shares from the data's, plus that by which the whole change distorts the cells, to second order.
func (cells correctedCells) newtonStep(space states.Space, visited []uint8, change []float64) []float64 {
	missing, weights := cells.residuals()
	// gradient is that of half the squared error for fields that add v to the states, and should add their means or else shifts to the cells.
	gradient := func(v, shifts []float64) []float64 {
		added := project(space, visited, v)
		means, counts := make([]float64, len(cells)), make([]float64, len(cells))
		for k, of := range cells.split(added) {
			means[k], counts[k] = stat.Mean(of, nil), float64(len(of))
		}
		if shifts == nil {
			shifts = means
		}
		out, common := floats.ScaleTo(make([]float64, len(v)), ridge, v), stat.Mean(shifts, weights)
		for i := 0; i < len(added); {
			for k, cell := range cells {
				for range cell.chains {
					residual := cell.share*(added[i]-means[k]) + weights[k]*(shifts[k]-common)
					addCounts(out, space, visited[i*space.Sites:][:space.Sites], residual/counts[k])
					i++
				}
			}
		}
		return out
	}
	floats.Scale(-1, missing)
	descent := gradient(change, missing)
	floats.Scale(-1, descent)
	return conjugateGradients(func(v []float64) []float64 { return gradient(v, nil) }, descent)
}

// project returns for each row the sum of the numbers [dim] of its values.
func project(space states.Space, rows []uint8, numbers []float64) []float64 {
	out := make([]float64, 0, len(rows)/space.Sites)
	for row := range slices.Chunk(rows, space.Sites) {
		out = append(out, sumAt(numbers, space.Values, row))
	}
	return out
}

// conjugateGradients approximately solves times(x) = b for a positive definite matrix. It overwrites b.
func conjugateGradients(times func([]float64) []float64, b []float64) []float64 {
	x, residual, direction := make([]float64, len(b)), b, slices.Clone(b)
	for range cgIterations {
		squared := floats.Dot(residual, residual)
		if squared == 0 {
			break
		}
		product := times(direction)
		length := squared / floats.Dot(direction, product)
		floats.AddScaled(x, length, direction)
		floats.AddScaled(residual, -length, product)
		floats.AddScaledTo(direction, residual, floats.Dot(residual, residual)/squared, direction)
	}
	return x
}
